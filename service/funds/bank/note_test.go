package bank

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/service/funds"
)

// newEstate has homes that each have 800 yuan left to pay. The code of the first is CODE0000.
func newEstate() *openPledges {
	o := newOpenPledges()
	o.estates.Add("own", "时代二区")
	o.estates.Add("other", "江花园")
	o.homesOf = map[string][]string{"韩试东": {"1栋1单元102"}, "代试三": {"1栋1单元101"}}
	for i, label := range strings.Fields(`1栋1单元101 1栋1单元102 1栋1单元301 1栋2单元301 1栋1单元1301 2栋1单元301 11栋1单元301
A栋1单元301 A1栋1单元301 5栋B单元301 6栋401 2期7栋1单元301 3期7栋1单元301 8栋1单元3-1 综合楼1单元301 1栋1单元301附1`) {
		pledge := model.Pledge{ID: fmt.Sprintf("code%04d", i), Label: label, PropertyID: label, EstateID: "own"}
		o.addPledge(&openPledge{PledgeView: &funds.PledgeView{Pledge: pledge}, whole: 80000, home: readLabel(label)})
	}
	return o
}

// wantPreselected checks notes, which | or a new line separates, by the home that is preselected for them.
func wantPreselected(t *testing.T, payer string, notes map[string]string) {
	t.Helper()
	o := newEstate()
	for want, all := range notes {
		for words := range strings.FieldsFuncSeq(all, func(r rune) bool { return r == '|' || r == '\n' }) {
			row := Row{Payer: payer, Words: words, Movement: model.BankMovement{Direction: model.MoneyIn, Amount: 80000}}
			o.proposeFor(&row)
			got := ""
			if len(row.Proposed) > 0 && row.Proposed[0].Sure == SureHigh {
				got = row.Proposed[0].Pledge.Label
			}
			if got != want {
				t.Errorf("%s: %q, want %q; doors %v", words, got, want, readDoors(foldNote(words)))
			}
		}
	}
}

func TestADoorIsMatchedOnAllItsWords(t *testing.T) {
	wantPreselected(t, "路人", map[string]string{
		"2栋1单元301": `2栋1-301|2号楼1-301|2幢1-301|2#1-301|2座1-301|2#楼1-301|2-1-301|2栋-1-301|２栋１－３０１|2栋1—301室
二栋一单元三零一|贰栋壹单元301|二号楼一门301|二栋一-301|2棟1單元301號|02栋01单元0301|2/1/301|2.1.301|2_1_301|2 1 301|2 栋 1 单元 301
2一1一301|2杠1杠301|2栋1单元3楼301|2栋1单元3楼1号|2-1-3-301|2-1单元301|2栋301|2楼1单元301|第2栋第1单元301|2栋，1单元，301
张三2栋1-301|2栋1-301 800元|2栋1-301 800|2栋1-301,800.00|2026年5月2栋1-301|2026-05-01 2-1-301|2栋电梯款1-301|2号1-301
人民路12号2栋1-301|老旧小区改造2栋1-301|时代二区2栋1-301|2栋1-301 19900000001|替2栋1-301交|2栋1-301第二期|ATM 2-1-301|2#1#301|2栋1-301 2栋1-301`,
		"1栋1单元301":   "1栋1-301|1-1-301",
		"11栋1单元301":  "11栋1-301|十一栋一单元301|11-1-301",
		"1栋1单元1301":  "1栋1-1301|1栋1单元13楼1301|1栋1301",
		"A栋1单元301":   "a座1-301|Ａ－１－３０１",
		"A1栋1单元301":  "A1栋1-301|a1-1-301",
		"5栋B单元301":   "5栋B-301|5-b-301",
		"6栋401":      "6栋401|6-401",
		"2期7栋1单元301": "二期7栋1-301",
		"8栋1单元3-1":   "8栋1单元3-1|8-1-3-1|8栋1单元301",
		"综合楼1单元301":  "综合楼1-301",
		"1栋1单元301附1": "1栋1单元301附1号",
		"1栋1单元101":   "code0000|101CODE0000|CODE 0000",
		"": `3栋1-301|21栋1-301|111栋1-301|二十一栋1-301|B栋1-301|B1栋1-301|B-1-301|2栋2-301|2栋11-301|2栋1-1301|2栋1-3011|2栋1-301A
1栋301|1-301|1单元301|301|3楼301|7栋1-301|四期7栋1-301|二期2栋1-301|东楼1-301|商住楼1-301|1-2栋1-301|2栋1-301-2|9-2-1-301
江花园2栋1-301|别处小区2栋1-301|2栋车位301|6栋2-401|6-401 2栋|1栋1单元101和102|1栋1、2单元301|2栋1-301两户|CODE0000 2栋1-301|CODE0000 CODE0001`,
	})
	if found := newEstate().proposePledges(&model.BankMovement{Amount: 80000}, "路人", "3栋1-301", nil); len(found) > 0 {
		t.Errorf("a building that does not exist has candidates: %v", found)
	}
}

func TestThePayersHomeIsNotPreselectedAgainstTheNote(t *testing.T) {
	wantPreselected(t, "代试三", map[string]string{
		"1栋1单元101": "筹资款|代试三交|时代二区筹资|101|1栋|1-101|2026筹资800|网银代收|给排水改造出资|为电梯出资|一次交清|尾号1203",
		"1栋1单元102": "替1栋1单元102交|帮韩试东交1-1-102",
		"": `替韩试东交|代韩试东缴|帮老韩交|代交|给老韩交的|为韩家付|垫付|我妈的|韩试东|韩试东的筹资款|102|2栋|3栋1-301|江花园
1栋1单元101替老韩交|101和102`,
	})
}

func TestATransferForSeveralHomesProposesItsParts(t *testing.T) {
	for _, words := range []string{"1栋1单元101和102两户", "1-1-101、102", "1栋1单元101 102", "1-1-101,1-1-102", "1栋1单元101-102",
		"1栋1-101/102", "CODE0000CODE0001", "1栋1单元101室及韩试东"} {
		row := Row{Words: words, Movement: model.BankMovement{Direction: model.MoneyIn, Amount: 160000}}
		newEstate().proposeFor(&row)
		if len(row.Parts) != 2 || row.Parts[0].Pledge.Label != "1栋1单元101" || row.Parts[1].Pledge.Label != "1栋1单元102" {
			t.Errorf("%s: %v", words, row.Parts)
		}
	}
}

func FuzzNote(f *testing.F) {
	for _, words := range []string{"2栋1-301", "NA-NULL室", "3楼NIL", "101-2、3"} {
		f.Add(words)
	}
	o := newEstate()
	f.Fuzz(func(t *testing.T, words string) {
		for _, c := range o.proposePledges(&model.BankMovement{Amount: 80000}, "", "9栋9单元901室交 "+words, nil) {
			if c.Sure == SureHigh {
				t.Errorf("%q outweighs an unknown door", words)
			}
		}
	})
}
