package document

// phoneCodeSide is the size of the code that opens a vote on the phone. The code takes only room that a paper
// without it leaves empty, so MeasureBallot holds for papers with and without it.
const phoneCodeSide = 66.0

// drawPhoneCode sets the code in the top left corner of a paper, outside the text and far from the paper's own.
func (s *sheet) drawPhoneCode(p Papers) {
	const inset = 17.0 // what a printer leaves blank
	draw := s.newPictureSquare(p.PhoneCode)
	if draw == nil {
		return
	}
	side := phoneCodeSide
	if s.newMeasure(22, 0, 0).textLength(s.printableText(p.Estate+p.ballotName())) > pageWidth-2*(inset+side) {
		side = top - inset // above a title that fills its line
	}
	draw(inset, inset, side)
	words := "微信扫左边的码，也可以在手机上看全文、投票。"
	if len(p.Motions) > 1 {
		words += "其余事项在手机首页。"
	}
	s.drawLine(inset+side+6, inset+12, bodyLead, words, textStyle{size: adviceSize})
}

// drawPhoneCodeAtFoot sets the code beside the places to sign, and returns the width that it takes.
func (b questionBallot) drawPhoneCodeAtFoot() float64 {
	const width = 88.0
	draw := b.newPictureSquare(b.papers.PhoneCode)
	if draw == nil {
		return 0
	}
	centre := ballotRight - width/2 + 6
	draw(centre-phoneCodeSide/2, signingTop+4, phoneCodeSide)
	b.drawCentred(centre, signingTop+6+phoneCodeSide, "微信扫码投票", textStyle{size: bodySize})
	return width
}
