package document

import (
	"io"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

// wantSameWords compares a transcript with its PDF, without the tables' heads, which a PDF repeats on each page.
func wantSameWords(t *testing.T, blocks []TextBlock, write func(io.Writer) error, onlyOnPaper ...string) {
	t.Helper()
	printed := body(pagesOf(t, write))
	var shown strings.Builder
	for _, block := range blocks {
		shown.WriteString(block.Text)
		onlyOnPaper = append(onlyOnPaper, strings.Join(block.Columns, ""))
		for _, row := range block.Rows {
			shown.WriteString(strings.Join(row, ""))
		}
	}
	for _, words := range onlyOnPaper {
		printed = strings.ReplaceAll(printed, words, "")
	}
	if got := squeeze(shown.String()); got != printed {
		t.Errorf("on the phone: %s\non paper: %s", got, printed)
	}
}

func TestTheAgreementAsTextIsItsPDF(t *testing.T) {
	p := LiftPaper{
		Unit: "测试小区1栋1单元", Title: "各户均摊", SignedTitle: "各户均滩", CorrectedOn: "2026-03-02", Version: 3, Digest: "9f3c",
		Works: model.LiftWorks{Place: "单元门外"}, Edition: model.NewestEdition, Items: []LiftItem{{"设备", 4_460_784}}, Cost: 4_460_784, ToShare: 4_460_784,
		Sharing: "按楼层系数", Joining: "原有签字继续有效。", Clauses: []string{"<b>一楼</b>免交电费。\n**二楼**减半。"},
	}
	for floor := range 40 {
		p.Homes = append(p.Homes, LiftHome{Label: floorText(&floor) + "01", Floor: &floor, Joins: floor > 0, Weight: "1.00",
			Fen: quantity.Fen(floor * 10_001), Occupied: floor == 0})
	}
	for _, p.Withdrawn = range []bool{false, true} {
		wantSameWords(t, TranscribeAgreement(p), func(w io.Writer) error { return WriteLiftAgreement(w, p) },
			"受委托的建设单位（实施主体）：签名见证（居民委员会）：签名")
	}
}

func TestCertificatesAsTextAreTheirPDF(t *testing.T) {
	share := quantity.Fen(4_460_784)
	all := []Certificate{{Number: "1", Issuer: "测试社区", On: "2026-03-02"}, {
		Number: "2", Owners: []string{"测试甲", "测**"}, Home: "1栋601", Purpose: "加装电梯", Lift: true, Share: &share,
		Parts:     []CertifiedPart{{Source: "自有资金", Pledged: share, Takings: collect.Takings{Received: 100_001, Refunded: 1}}},
		Vouchers:  []CertifiedVoucher{{On: "2026-03-01", Kind: "到账", Source: "自有资金", Reference: "0007", Fen: 100_001}},
		RefundDue: 5, PaidByOthers: 7, Issuer: "测试社区", On: "2026-03-02",
	}}
	wantSameWords(t, TranscribeCertificates(all), func(w io.Writer) error { return WriteCertificates(w, all) },
		"（盖章处）", "经办人：复核人：")
}
