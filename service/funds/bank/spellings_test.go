package bank

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/funds"
	"gongdi/service/registry/address"
	"gongdi/service/registry/roster"
)

// spellings are stored homes with the ways in which people write them, separated by | or a new line.
var spellings = map[[3]string]string{
	{"2栋", "1单元", "302"}: `2栋1单元302|2栋1单元3层02号|2-1-3-2|2-1-302|2-1-3-302|2-1-3楼2号|2栋1-3-2|2栋1单元3-02|2栋1单元3F02
二栋一单元三楼二号|贰栋壹单元三零二|2号楼1门302|2号楼一门3层2号|2幢1梯302室|2#1-302|2#1#302|2座1门洞302|2号栋1号单元302
2/1/302|2.1.302|2_1_302|2 1 302|2栋 1 302|2.1.3.2|2 1 3 2|２－１－３０２|2——1——302|2杠1杠302|2一1一302|2棟1單元3樓2號
第2栋第1单元302|2栋，1单元，302|2楼1单元302|2-1单元302|02栋01单元0302|2栋幺单元302|2栋1单元3楼302房`,
	{"2栋", "2单元", "3-2"}:   "2-2-302|2-2-3-2|2栋2-3-2|2栋2单元3楼2号|2号楼2门302室|二栋二单元三〇二|2栋2单元3楼302",
	{"12栋", "1单元", "302"}:  "12-1-3-2|十二号楼一门302",
	{"2栋", "1单元", "1302"}:  "2-1-13-2|2栋1单元13层02|2栋1单元十三楼二号",
	{"2栋", "1单元", "312"}:   "2-1-3-12|2栋1单元3楼12号",
	{"2栋", "1单元", "4楼1"}:   "2-1-401|2-1-4-1|2栋1单元4层01室|2栋1单元四零幺",
	{"1栋", "西单元", "301"}:   "1号楼西单元301|1栋西单元3楼1号|一号楼 西单元 301室|1#西单元3-1|1号楼西门301",
	{"1栋", "东单元", "301"}:   "1号楼东单元301",
	{"1栋", "2单元", "301"}:   "1号楼2门301|1号楼2号门301|1楼2单元301",
	{"3栋", "1单元", "3楼西户"}:  "3栋1单元3楼西户|三栋一单元三层西|3-1-3-西户|3-1-3楼西|3号楼1门3楼西边|3栋1-3楼西户",
	{"3栋", "1单元", "3楼东户"}:  "3栋1单元3层东",
	{"6栋", "", "401"}:      "6栋401|6-401|6号楼4层1号|6栋4-1",
	{"A栋", "B单元", "501"}:   "A座B单元501|a-b-501|A栋B-5-1",
	{"综合楼", "1单元", "201"}:  "综合楼1单元201|综合楼一单元2楼1号",
	{"2期7栋", "1单元", "301"}: "二期7栋1单元3楼1号|2期7号楼1-301",
	{}:                     "2-1-2|2-1-02|2栋1单元32|2-3-302|2-1-3-3|22-1-302|1号楼南单元301|1号楼2门面301|3栋1单元2楼西户",
}

func TestSearchListAndNoteReadADoorAlike(t *testing.T) {
	pledges := newOpenPledges()
	var homes []address.Home
	for parts := range spellings {
		if label := strings.Join(parts[:], ""); label != "" {
			homes = append(homes, address.Home{Building: parts[0], Unit: parts[1], Room: parts[2], Label: label})
			pledge := model.Pledge{ID: "pledge" + label, Label: label, PropertyID: label}
			pledges.addPledge(&openPledge{PledgeView: &funds.PledgeView{Pledge: pledge}, whole: 80000, home: readLabel(label)})
		}
	}
	for parts, all := range spellings {
		want := strings.Join(parts[:], "")
		for typed := range strings.FieldsFuncSeq(all, func(r rune) bool { return r == '|' || r == '\n' }) {
			got := []string{findBySearch(typed, homes), findByList(t, typed, homes), findByNote(typed, pledges)}
			if !slices.Equal(got, []string{want, want, want}) {
				t.Errorf("%s: search, list and note find %q, want %q", typed, got, want)
			}
		}
	}
}

func findBySearch(typed string, homes []address.Home) string {
	matcher := address.Parse(typed).MatcherFor()
	slices.SortFunc(homes, func(a, b address.Home) int { return int(matcher.Compare(b) - matcher.Compare(a)) })
	if address.IsCertain(matcher.Compare(homes[0]), matcher.Compare(homes[1])) {
		return homes[0].Label
	}
	return ""
}

func findByList(t *testing.T, typed string, homes []address.Home) (label string) {
	list := []byte("小区,房号,面积,产权人\n东试小区," + typed + ",80,测试甲\n")
	file := bytes.NewReader(list)
	_, err := roster.Read(t.Context(), file, file.Size(), roster.Options{}, func(row roster.Row) error {
		for _, h := range homes {
			if h.Building == row.Building && h.Unit == row.Unit && rule.ReadDoor(h.Room).Key() == rule.ReadDoor(row.Room).Key() {
				label = h.Label
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return label
}

func findByNote(typed string, pledges *openPledges) string {
	found := pledges.proposePledges(&model.BankMovement{Amount: 80000}, "路人", "电梯款 "+typed+" 已交", nil)
	if len(found) > 0 && found[0].Sure == SureHigh {
		return found[0].Pledge.Label
	}
	return ""
}
