package complaints

import (
	"strings"
	"testing"
)

func TestStaffWordsLoseTheReporterAndKeepSumsAndNumbersToRing(t *testing.T) {
	r := staffRedaction{owners: []string{"李试梅"}, redaction: redaction{hidesPerson: true, doors: hideOwnDoor,
		rooms: []string{"301"}, knowsHome: true, numbers: []string{"19900000771", "0857-7200771"}}}
	for marked := range strings.SplitSeq("已到{301}和楼上{401}，{李试梅}在场|致电{199 0000 0771}、{7200771}和{199****0771}|"+
		"打+{86 19900000771}|有事打19900000999|有事打199 0000 0999或0857-7200123|打7200123、400-820-0123或95598|"+
		"共1200000元|共1,200,000元，每户1200.50元|约120万，￥3500|{19900000771}元|身份证{52242419500101002X}|"+
		"护照E{52345678}|{19900000771}、19900000999|{301 1301}都看过", "|") {
		text, want := hideBraces(marked)
		if got := r.apply(text); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
	r.doors = keepDoors
	if got := r.apply("请到301找李试梅"); got != "请到301找××" {
		t.Errorf("a reader who is denied no door reads %s", got)
	}
}
