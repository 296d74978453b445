package document

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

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
		if err := BallotPapers(&file, p); err != nil {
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
	for mark, l := range map[string]ServiceList{
		"（暂定）":    {},
		"（未经签署）":  {Period: Period{Sealed: at}},
		"（表决已取消）": {Period: Period{Cancelled: at}},
		"":        {Period: Period{Sealed: at}, ServiceCounts: ServiceCounts{Digest: liftMotion().RollDigest}},
	} {
		l.Title, l.From = "改造方案", Provenance{At: at, By: "测试甲", Unit: "城北社区居民委员会"}
		l.Rows = slices.Repeat([]ServiceRow{{Homes: []string{"1栋101"}, State: "已送达", Way: "挂号信", At: &at}}, 40)
		var file bytes.Buffer
		if err := WriteServiceList(&file, l); err != nil {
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
