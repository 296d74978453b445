package document

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/service/document/papertest"
)

func TestNoSheetOfATwoSidedPrintHasTwoLetters(t *testing.T) {
	long := papers(papersInPart + 2)
	long.Motions[1].Text = strings.Repeat("是否同意改造方案？", 80)
	for name, p := range map[string]Papers{"long": long, "assembly": firstAssemblyPapers()} {
		p.Mailing = &Mailing{ReturnTo: "临江路1号社区办公室", Unaddressed: []string{"9栋101"}}
		for i := range p.Voters {
			p.Mailing.To = append(p.Mailing.To, Addressee{Number: i + 1, Name: "测试甲", Address: fmt.Sprintf("外地路%d号", i)})
		}
		var file bytes.Buffer
		if err := WriteBallotPapers(&file, p); err != nil {
			t.Fatal(err)
		}
		keep(t, "letters-"+name+".pdf", file.Bytes())
		papertest.CheckPDF(t, name, file.Bytes())
		pages := read(t, file.Bytes())
		if list := body(pages[:1]); !strings.Contains(list, "9栋101") || strings.Contains(list, "外地路") {
			t.Errorf("%s: the list reads %s", name, list)
		}
		for i, to := range p.Mailing.To {
			at := slices.IndexFunc(pages, func(page []placed) bool { return page[0].Text == to.Address })
			if at%2 != 0 {
				t.Fatalf("%s: letter %d begins on page %d", name, i, at+1)
			}
			for _, want := range []string{"寄回地址：临江路1号", squeeze(instantText(p.earliestClose())) + "前", p.Voters[i].Code} {
				if !strings.Contains(body(pages[at:at+2]), want) {
					t.Errorf("%s: letter %d lacks %q", name, i, want)
				}
			}
		}
	}
}

func TestEveryPageOfAnUnsignedServiceListSaysSo(t *testing.T) {
	at := time.Date(2026, 12, 28, 17, 0, 0, 0, time.UTC)
	for mark, l := range map[string]DeliveryList{
		"（暂定）":    {},
		"（未经签署）":  {Period: Period{Sealed: at}},
		"（表决已取消）": {Period: Period{Cancelled: at}},
		"":        {Period: Period{Sealed: at}, DeliveryCounts: DeliveryCounts{Digest: liftMotion().RollDigest}},
	} {
		l.Title, l.From = "改造方案", model.Provenance{At: at, By: "测试甲", Unit: "城北社区居民委员会"}
		l.Rows = slices.Repeat([]DeliveryRow{{Homes: []string{"1栋101"}, State: "已送达", Way: "挂号信", At: &at}}, 40)
		var file bytes.Buffer
		if err := WriteDeliveryList(&file, l); err != nil {
			t.Fatal(err)
		}
		pages := read(t, file.Bytes())
		keepsMargins(t, pages)
		for i, page := range pages {
			if !strings.Contains(squeeze(feet(page)), "送达情况表"+mark+l.Title) ||
				!strings.Contains(body(pages[i:i+1]), "已送达2026年12月29日挂号信") {
				t.Errorf("%s, page %d: %s %s", mark, i+1, feet(page), body(pages[i:i+1]))
			}
		}
	}
}

func TestALetterHasTheFullTextOnce(t *testing.T) {
	single := firstAssemblyPapers()
	single.Title, single.Motions = single.Motions[2].Title, single.Motions[2:3]
	assembly := firstAssemblyPapers()
	assembly.Motions[0].Title, assembly.Motions[1].Title = "议事规则", "管理规约"
	for name, p := range map[string]Papers{"plain": papers(1), "options": single, "assembly": assembly} {
		p.Voters, p.Mailing = p.Voters[:1], &Mailing{ReturnTo: "社区", To: []Addressee{{1, "测试甲", "外地路1号"}}}
		p.IsCompact = true // so that no page break divides a text
		var wanted []string
		for i := range p.Motions {
			m := &p.Motions[i]
			m.Text = strings.Repeat("费用按面积分摊，账目每年公布。", 12) + fmt.Sprintf("第%d项完。", i)
			if wanted = append(wanted, m.Text); m.Selection != nil {
				m.Selection.Options[0].Detail = fmt.Sprintf("从业%d年", i)
				wanted = append(wanted, m.Selection.Options[0].Detail)
			}
		}
		var file bytes.Buffer
		if err := WriteBallotPapers(&file, p); err != nil {
			t.Fatal(err)
		}
		keep(t, "full-text-"+name+".pdf", file.Bytes())
		pages := read(t, file.Bytes())
		for _, want := range wanted {
			if n := strings.Count(body(pages), want); n != 1 || len(pages)%2 != 0 {
				t.Errorf("%s: %d pages have %q %d times", name, len(pages), want, n)
			}
		}
	}
}

func TestTheWorkbookEndsWithTheSignedService(t *testing.T) {
	r := liftMotion()
	_, before := workbook(t, r, nil)
	for want, c := range map[string]DeliveryCounts{
		"[已送达 3 240.50] [已公告 2 160.00] [未送达 1 80.00] [送达方式：挂号信 3]": {
			Served: Figure{3, 24050}, Announced: Figure{2, 16000}, Unserved: Figure{1, 8000}, Ways: []Item{{"挂号信", 3}}},
		"面积（㎡）] [说明 送达记录与封存时签署的不符": {Broken: true},
	} {
		r.Service = &c
		_, f := workbook(t, r, nil)
		rows, err := f.GetRows("送达情况")
		if err != nil || !strings.Contains(fmt.Sprint(rows), want) ||
			!slices.Equal(f.GetSheetList(), append(before.GetSheetList(), "送达情况")) {
			t.Errorf("%v: %v, %v", f.GetSheetList(), rows, err)
		}
	}
}
