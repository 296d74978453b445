package document

import "strings"

// schemeFormTop is the top margin of a scheme's ballot, in points.
const schemeFormTop = 36.0

// A schemeForm holds the state for drawing one voter's ballot on a renewal scheme (改造方案). It has the type sizes and
// tick boxes of a poll's form.
type schemeForm struct{ pollForm }

func (p Papers) hasSchemeForms() bool {
	return len(p.Motions) == 1 && p.Motions[0].IsScheme && !p.IsFullLength
}

// drawSchemeForm draws the ballot in the largest font size that fits on one page. A longer one goes on further pages.
func (s *sheet) drawSchemeForm(p Papers, v *PaperVoter) {
	const largest, onSeveralPages = 15.0, 14.0
	f := &schemeForm{pollForm{sheet: s, p: p, v: v, x: pollLeft, width: pollWidth}}
	f.beginSubdocument(p.Estate + p.ballotName() + "　" + v.Code)
	f.y = schemeFormTop
	f.drawHead()
	for f.textSize = largest; f.textSize >= bodySize; f.textSize-- {
		if f.measure(f.drawMatter)+f.measure(f.drawAnswer) <= f.heightLeft() {
			break
		}
	}
	if f.textSize < bodySize {
		f.textSize = onSeveralPages
	}
	page := f.pages
	f.continued = f.drawHead
	f.drawMatter()
	f.keepTogether(f.measure(f.drawAnswer))
	if f.pages > page { // The boxes never appear without their subject.
		f.write(f.width, textStyle{size: f.textSize, shade: bold}, "（接上页）"+p.Motions[0].heading())
	}
	f.drawAnswer()
	f.continued = nil
	f.missing = nil
	f.y = pageHeight
}

// drawHead draws the ballot's name, and below it the home and its owners. Those stay level with the clerk's code,
// because the console looks for them there on a scan.
func (f *schemeForm) drawHead() {
	wasHalf := f.isHalf
	f.isHalf = true // The head of a further page must not start another.
	f.write(f.width, textStyle{size: 15, shade: bold}, f.p.Estate+f.p.ballotName())
	from := f.y
	width := f.drawClerkCode()
	f.write(width, textStyle{size: 22, shade: bold}, shorten(joinLabels(f.v.homeLabels()), 80))
	owners := "产权人：" + orUnknown(joinLabels(f.v.Owners))
	f.write(width, textStyle{size: bodySize}, owners+"　专有部分面积："+f.v.totalArea())
	f.drawRuleBelow(from)
	f.isHalf = wasHalf
}

// drawMatter draws what is voted on, without the lines that belong beside the tick boxes.
func (f *schemeForm) drawMatter() {
	m := f.p.Motions[0]
	if len(f.v.Homes) > 1 {
		f.write(f.width, textStyle{size: bodySize}, "房屋："+strings.ReplaceAll(f.v.homesText(), "\n", "、"))
	}
	above, _ := m.explanation()
	f.write(f.width, textStyle{size: f.textSize, shade: bold}, m.heading())
	f.write(f.width, textStyle{size: f.textSize}, above)
}

// drawAnswer draws the part that stays on the signed page: the money, the question, the tick boxes and the signature.
func (f *schemeForm) drawAnswer() {
	m := f.p.Motions[0]
	_, atBoxes := m.explanation()
	f.write(f.width, textStyle{size: f.textSize, shade: bold}, atBoxes)
	f.y += 8
	endBand := f.measureBand("question:0")
	f.write(f.width, f.questionStyle(m.Question), m.Question)
	f.write(f.width, textStyle{size: f.textSize}, strings.TrimSpace(f.v.Notes[0]+"\n"+m.Replaces))
	f.drawChoiceBoxes(m, f.width)
	endBand()
	f.drawSignature()
	f.drawInstructions()
}

func (f *schemeForm) drawSignature() {
	endBand := f.measureBand("signature")
	f.y += 12
	f.write(f.width, textStyle{size: 16}, "产权人签名＿＿＿＿＿＿＿＿＿＿　日期＿＿＿＿年＿＿月＿＿日")
	f.y += 8
	f.write(f.width, textStyle{size: 11}, "代理人签名（附授权委托书）＿＿＿＿＿＿＿＿　监护人签名（未成年人等）＿＿＿＿＿＿＿＿")
	f.y += 6
	f.write(f.width, textStyle{size: smallSize}, "产权人是单位的，请盖章。　经办人：＿＿＿＿＿＿　见证人：＿＿＿＿＿＿　收到时间：＿＿＿＿＿＿＿＿")
	endBand()
}

// drawInstructions draws when and how to hand the ballot in, beside the QR code that opens the vote on a phone. The
// layout is the same without that code.
func (f *schemeForm) drawInstructions() {
	f.y += 3
	f.drawStroke(0.5, f.x, f.y, f.x+f.width, f.y)
	f.y += 3
	codeEnd := f.drawPhoneCode(f.p, f.x+f.width-phoneCodeSide, f.y, "也可以用手机投票")
	width := f.width - phoneCodeSide - 12
	deadline := "交回截止：" + instantText(f.p.earliestClose()) + "　召集人：" + f.p.Convener
	f.write(width, textStyle{size: bodySize, shade: bold}, deadline)
	f.write(width, textStyle{size: 10.5}, strings.Join(f.p.fillingInstructions(), ""))
	note := f.p.privacyText(f.p.Privacy)
	if len(f.missing) > 0 {
		note += missingNote(f.missing)
	}
	f.write(width, textStyle{size: smallSize}, note)
	f.y = max(f.y, codeEnd)
}
