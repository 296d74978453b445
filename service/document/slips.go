package document

import (
	"io"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Slips holds the data for printing the payment slips (交款通知单) of one fundraising collection.
type Slips struct {
	Title, Scope, Basis   string
	DueOn                 quantity.Date
	Holder, Bank, Account string // the bank account to pay into; empty until the office has entered one
	Address, Telephone    string // address and telephone of the office that accepts cash; may be empty
	Homes                 []Slip
	From                  model.Provenance
}

// Slip is one home's payment slip (交款通知单): the amount requested and the amount paid.
type Slip struct {
	Home, Code  string
	Area        *quantity.Area
	Asked, Paid quantity.Fen
	Arriving    quantity.Fen // the part of Paid that still awaits verification
	InKind      quantity.Fen // the part of Paid that is booked labour and goods
	Corrected   bool         // the amount was set individually, not computed from the collection's basis
}

// slipsInPart is how many payment slips are rendered in memory as one chunk of a PDF before they are written out. Each
// chunk embeds its own subset of the font.
const slipsInPart = 200

// WriteSlips writes the payment slips (交款通知单) as an A4 PDF. Each home's slip starts a new page.
func WriteSlips(w io.Writer, all *Slips) error {
	const name = "交款通知单"
	var missing []rune
	return writeInParts(w, name, len(all.Homes), slipsInPart, func(s *sheet, from, to int) {
		s.missing = missing
		for _, home := range all.Homes[from:to] {
			s.beginPage()
			s.beginSubdocument(name + "　" + home.Home)
			s.drawTitle(all.Scope, name)
			s.drawSlip(all, home)
		}
		if to < len(all.Homes) { // only the file's last page names the unprintable characters
			missing = s.missing
			s.missing = nil
		}
	})
}

func (s *sheet) drawSlip(all *Slips, home Slip) {
	basis, area, paid := all.Basis, "", ""
	if home.Corrected {
		basis += "（本户金额另经核定）"
	}
	if home.Area != nil {
		area = home.Area.Grouped() + " 平方米"
	}
	verdict := "您家应出 " + home.Asked.String()
	if home.Paid > 0 {
		paid = home.Paid.String() + " 元，应出总额 " + home.Asked.String() + " 元"
		verdict = "您家还需交 " + (home.Asked - home.Paid).String()
	}
	if home.InKind > 0 {
		paid += "（已交含出工、出物折价 " + home.InKind.String() + " 元）"
	}
	if home.Arriving > 0 {
		paid += "（已交的款项中，" + home.Arriving.String() + " 元正在核对）"
	}
	s.drawFacts(fact{"房屋", home.Home}, fact{"筹资事项", all.Title}, fact{"筹资标准", basis},
		fact{"建筑面积", area}, fact{"交款期限", dayText(all.DueOn)}, fact{"已交", paid})
	s.drawVerdict(verdict + " 元　汇款码 " + home.Code)
	s.drawPlain("到社区交款：请带上本单，收款人填好下面的收据后交还给您。")
	s.drawFacts(fact{"地址", all.Address}, fact{"电话", all.Telephone})
	if all.Account != "" {
		s.drawPlain("银行转账：请在附言里写上汇款码。")
		s.drawFacts(fact{"户名", all.Holder}, fact{"开户行", all.Bank}, fact{"账号", all.Account})
	}
	s.drawPlain("只转到社区公布的账户，不要转给个人。")
	s.endingSealed("通知单不是欠款凭据。金额有误或者交款有困难，请联系社区。筹资结束后的余款按各户所交比例退还。",
		all.From.Unit, dayText(quantity.DateOf(all.From.At)))
	s.drawReceiptStub(all, home)
}

// stubHeight is the height in points of the receipt at the foot of a payment slip.
const stubHeight = 132

// drawReceiptStub draws the receipt (收据) that whoever takes the cash fills in.
func (s *sheet) drawReceiptStub(all *Slips, home Slip) {
	s.needHeight(stubHeight)
	s.setPen(0.6, 0)
	s.pdf.SetLineType("dashed")
	s.pdf.Line(left, s.y+6, right, s.y+6)
	s.drawCentred((left+right)/2, s.y+12, "收　据", textStyle{size: 15, shade: bold})
	s.y += 36
	s.drawNote(all.Scope + "　" + home.Home + "　汇款码 " + home.Code + "。收款人签名、盖章后有效，请住户保存。")
	s.drawBlanks("今收到（元）", "大写")
	s.drawBlanks("收据号", "收款人", "日期")
}

// drawBlanks draws a row of equally wide fields, each a name and a line to write on.
func (s *sheet) drawBlanks(names ...string) {
	width := textWidth / float64(len(names))
	m := s.newMeasure(bodySize, 0, 0)
	s.y += signatureLead
	for i, name := range names {
		x := left + float64(i)*width
		s.drawLine(x, s.y-bodyLead, bodyLead, name, textStyle{size: bodySize})
		s.drawStroke(0.6, x+m.textLength(name)+4, s.y-3, x+width-10, s.y-3)
	}
}
