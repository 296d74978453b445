package complaints

import (
	"regexp"
	"strings"
	"testing"
)

func hideAll(names ...string) redaction {
	r := redaction{hidesPerson: true, doors: hideAllDoors}
	r.addNames(names...)
	return r
}

// hideBraces returns a text without its braces, and the same with what stands in them hidden.
func hideBraces(marked string) (text, want string) {
	return strings.NewReplacer("{", "", "}", "").Replace(marked),
		regexp.MustCompile(`\{[^}]*\}`).ReplaceAllString(marked, redacted)
}

func TestANumberIsHiddenInAnySpelling(t *testing.T) {
	for marked := range strings.SplitSeq("打{199 0000 0771}|打{199-0000-0771}|打{１９９００００0771}|打{199，0000，0771}|"+
		"打{199/0000/0771}|打+{86 199 0000 0771}|打{一九九 零零零零 零七七一}|打{199****0771}|打{0857 7200123}|打{7200123}|"+
		"{19900000771}、{19900000772}|证号{522424 19500101 002X}|301、302、303都没水|12-2-1301漏水|"+
		"2026-10-12 14:30停的水|打过12345和119", "|") {
		text, want := hideBraces(marked)
		if got := redactReporter(text, redaction{hidesPerson: true}); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
	const listed = "199 0000 0771，工单20260101，0857-7200000"
	if got := redactReporter(listed, redaction{}); got != "199****0771，工单20260101，0857-7200000" {
		t.Errorf("a list shows %s", got)
	}
}

func TestASecretCaseLosesHerDoorAndKeepsTheMatter(t *testing.T) {
	unknown := redaction{hidesPerson: true, doors: hideOwnDoor}
	bound := redaction{hidesPerson: true, doors: hideOwnDoor, rooms: []string{"301"}, knowsHome: true}
	for texts, r := range map[string]redaction{
		"住3栋2单元{301}，楼上401在楼顶搭棚|市民反映3-2-{301}漏水|我是楼上{501}的|我住他隔壁{302}|举报3栋2单元401违建|" +
			"{401}漏水，楼下{301}被泡了|三楼{一}号，三单元{西户}|2单元{301}天天漏水|2026-10-12打了110": unknown,
		"401在楼顶搭棚，{301}漏水|{三零一}、{0301}、{3-1}|{301}多次反映|楼上{301}|我妈住{502}，{502}没水|花了301元": bound,
	} {
		for marked := range strings.SplitSeq(texts, "|") {
			text, want := hideBraces(marked)
			r := r
			r.learnFrom(text)
			if got := redactReporter(text, r); got != want {
				t.Errorf("%s becomes %s, want %s", text, got, want)
			}
		}
	}
}

func TestTheContractorsTextLosesNamesNumbersAndDoors(t *testing.T) {
	for text, want := range map[string]string{
		"我是3栋2单元501的王桂芳，电话19900000302":    "我是3栋2单元××的××，电话××",
		"打199 0000 0302或0857-7200123找王阿姨": "打××或××找××",
		"电话１９９－００００－０３０２，住５０１室":           "电话××，住××室",
		"幺九九零零零零零三零二，五零一的桂芳":              "××，××的××",
		"2-1-501楼下的路挖开了":                  "2-1-××楼下的路挖开了",
		"3栋2单元5-1门口，还有2单元12号":             "3栋2单元××门口，还有2单元××号",
		"我是2栋501的李明，路挖开了":                 "我是2栋××的××，路挖开了",
		"五楼东户，我叫李明。":                      "五楼××，我叫××。",
		"我是李明，身份证52242419500101002X":      "我是××，身份证××",
		"老王说3栋一直没水，沟有200米，挖了2-3天":         "××说3栋一直没水，沟有200米，挖了2-3天",
		"12号楼1单元5楼的灯，10月8号就坏了，打过12345":    "12号楼1单元5楼的灯，10月8号就坏了，打过12345",
	} {
		if got := redactReporter(text, hideAll("", "王桂芳")); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
}

func TestANameAfterALabelIsHidden(t *testing.T) {
	// The name stands in braces.
	for text := range strings.SplitSeq("屋顶漏水。反映人：{周试兰}|本人{周试兰}，住2栋|本人{李明}住2栋，屋顶漏水|本人{周试兰}家里漏水|"+
		"市民{吴试明}（要求保密）反映路灯不亮|{吴试明}（要求保密）反映路灯不亮|市民{张先生}来电|投诉人 {欧阳试兰}|举报人:{和试兰}|"+
		"落款：{周试兰}、{吴明}|我是2栋业主{郑试华}，路挖开了|本人系2栋住户{高试兰}|我叫{周试兰}住2栋|我叫{门试}，路灯坏了|我是{房试明}，路灯坏了|我姓{周}，路灯坏了|"+
		"联系人{王试英}电话见上|姓名：{阿依古丽·买买提}|路灯坏了——{周试兰}|来电人：{周一鸣}|报修人{方试}，{方试}白天在家|业主代表{孙试文}反映|"+
		"我儿子{周试国}白天在家|找我女儿{李试}，她在家|老伴叫{王试根}", "|") {
		text, want := hideBraces(text)
		if got := redactReporter(text, hideAll("保密")); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
}

func TestOrdinaryWordsAfterALabelStay(t *testing.T) {
	for text := range strings.FieldsSeq("本人认为不合理 本人多次反映，没人管 本人周末在家 本人高血压，爬不了楼 本人常年在外 本人曾多次投诉 " +
		"本人向物业反映过 本人于昨日发现漏水 本人行动不便 本人家里漏水 本人白天不在家 本人郑重声明 市民反映路灯不亮 居民安全没保障 " +
		"居民房屋开裂 业主和物业吵架 住户门口有坑 业主要求整改 反映人要求保密 反映人：不详 反映人：全体业主 反映人：屋顶漏水严重 " +
		"联系人电话打不通 我是业主，路挖开了 我是残疾人，出不了门 我叫了物业，没人来 我是2栋的住户，停水了 居民楼外墙脱落 居民于3月反映 " +
		"本人马桶堵了 业主任意停车 本人腿脚不好 本人姓名保密 本人房屋，漏水 儿子白天不在家 女儿周末回来 老伴高血压 居民车辆，被划") {
		if got := redactReporter(text, hideAll()); got != text {
			t.Errorf("%s becomes %s", text, got)
		}
	}
}
