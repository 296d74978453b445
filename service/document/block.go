package document

import "strings"

// drawTitle draws the document's title, large and centred. If the title does not fit on one line, each part starts a
// new line and is wrapped into lines of similar length.
func (s *sheet) drawTitle(parts ...string) {
	whole := s.printableText(strings.Join(parts, ""))
	size := 22.0
	if len(s.newMeasure(size, textWidth, 0).wrapText(whole)) > 3 {
		size = 18
	}
	m := s.newMeasure(size, textWidth, 0)
	if m.textLength(whole) <= textWidth {
		parts = []string{whole}
	}
	for _, part := range parts {
		for _, l := range balanceLines(m, s.printableText(part)) {
			s.needHeight(size * 1.5)
			s.drawLine(left+(textWidth-m.textLength(l.text))/2, s.y, size*1.5, l.text, textStyle{size: size})
			s.y += size * 1.5
		}
	}
	s.y += bodyLead
}

// balanceLines wraps text into lines of similar length, by narrowing the width as far as possible without adding a
// line. It avoids breaking a line inside a word.
func balanceLines(m measure, text string) []line {
	lines := m.wrapPhrases(text)
	if len(lines) == strings.Count(text, "\n")+1 {
		return lines
	}
	narrowest := max(m.widestPhrase(text), 40)
	if narrowest > m.width { // The widest phrase has to be split anyway.
		narrowest = m.width / 2
	}
	for {
		m.width -= 4
		next := m.wrapPhrases(text)
		if len(next) > len(lines) || m.width < narrowest {
			return lines
		}
		lines = next
	}
}

// drawHeading draws a numbered section heading (一、), and keeps it on the same page as the lines that follow.
func (s *sheet) drawHeading(text string) {
	s.section++
	s.part = 0
	s.skipHeight(bodyLead * 0.45)
	s.needHeight(bodyLead * 6.5)
	s.drawHead(chineseNumeral(int64(s.section))+"、"+text, 15)
}

// headingHeight returns the height of text when drawHeading draws it without zoom, including the gap above it.
func (s *sheet) headingHeight(text string) float64 {
	lines := s.newMeasure(15, textWidth, 0).wrapPhrases(s.printableText(chineseNumeral(int64(s.section+1)) + "、" + text))
	return bodyLead*0.45 + 24*float64(len(lines)) + 3
}

// notes draws each of the lines as a paragraph of small print.
func (s *sheet) notes(lines []string) {
	for _, l := range lines {
		s.drawNote(l)
	}
}

// noteHeight returns the height of text when drawn by drawNote.
func (s *sheet) noteHeight(text string) float64 {
	return (smallLead + 1.5) * float64(len(s.newMeasure(smallSize, textWidth, 0).wrapText(s.printableText(text))))
}

// drawSubheading draws a numbered subsection heading, such as （一）.
func (s *sheet) drawSubheading(text string) {
	s.part++
	s.skipHeight(bodyLead * 0.2)
	s.needHeight(bodyLead * 5)
	s.drawHead("（"+chineseNumeral(int64(s.part))+"）"+text, 13)
}

func (s *sheet) drawHead(text string, size float64) {
	zoom := min(s.zoom, 1.35) // Keep headings smaller than the title.
	size *= zoom
	lead := 24 * zoom
	for _, l := range s.newMeasure(size, textWidth, 0).wrapPhrases(s.printableText(text)) {
		s.needHeight(lead)
		s.placeLine(left, lead, l.text, textStyle{size: size}, true)
		s.y += lead
	}
	s.y += 3
}

// drawParagraph draws body text. Each newline starts a paragraph, whose first line is indented by two characters.
func (s *sheet) drawParagraph(text string) {
	s.drawLines(left, s.newMeasure(s.size(), textWidth, 2*s.size()), text, s.lead())
}

// drawPlain draws body text without an indent, such as the address of a letter.
func (s *sheet) drawPlain(text string) {
	s.drawLines(left, s.newMeasure(s.size(), textWidth, 0), text, s.lead())
}

// writeInSize draws text in the given font size, without an indent.
func (s *sheet) writeInSize(size float64, text string) {
	s.drawLines(left, s.newMeasure(size, textWidth, 0), text, size*leadOfSize)
}

// sizedHeight returns the height of text when drawn by writeInSize.
func (s *sheet) sizedHeight(size float64, text string) float64 {
	return size * leadOfSize * float64(len(s.newMeasure(size, textWidth, 0).wrapText(s.printableText(text))))
}

const leadOfSize = 1.55 // line height as a multiple of the font size

// drawNote draws text in small print.
func (s *sheet) drawNote(text string) {
	s.drawLines(left, s.newMeasure(smallSize, textWidth, 0), text, smallLead+1.5)
}

// drawListing draws a list of labels in small print. It breaks lines between labels where it can.
func (s *sheet) drawListing(labels []string) {
	m := s.newMeasure(smallSize, textWidth, 2*smallSize)
	m.separator = '、'
	s.drawLines(left, m, joinLabels(labels), smallLead+1.5)
	s.y += smallLead / 2
}

// drawLines draws justified lines of text starting at x. The font size is taken from m: a Chinese character is as wide
// as its font size.
func (s *sheet) drawLines(x float64, m measure, text string, lead float64) {
	size := m.of('一')
	starts := true
	for _, l := range m.wrapText(s.printableText(text)) {
		indent := 0.0
		if starts {
			indent = m.indent
		}
		s.needHeight(lead)
		s.placeLine(x+indent, lead, l.text, textStyle{size: size, spacing: letterSpacing(m, l, indent)}, starts)
		s.y += lead
		starts = l.ends
	}
}

// letterSpacing returns the space to add after each character so that a line reaches the right margin. It returns 0 for
// a line that should not be stretched, such as a paragraph's last line or one that is far too short.
func letterSpacing(m measure, l line, indent float64) float64 {
	gaps := len([]rune(l.text)) - 1
	lacking := m.width - indent - m.textLength(l.text)
	if l.ends || m.separator != 0 || gaps < 1 || lacking < 0 || lacking > m.width/6 {
		return 0
	}
	return lacking / float64(gaps)
}

// A fact is a labelled value, printed as 「name：value」. drawFacts leaves out a fact with an empty value.
type fact struct{ name, value string }

// drawFacts draws labelled values in two columns: the names on the left and the values beside them.
func (s *sheet) drawFacts(facts ...fact) { s.drawFactsAt(left, textWidth, facts...) }

func (s *sheet) drawFactsAt(x, width float64, facts ...fact) {
	m := s.newMeasure(bodySize, width, 0)
	column := 0.0
	for _, f := range facts {
		if f.value != "" {
			column = max(column, m.textLength(f.name+"："))
		}
	}
	m.width = width - column
	for _, f := range facts {
		if f.value == "" {
			continue
		}
		lines := len(m.wrapText(s.printableText(f.value)))
		s.needHeight(bodyLead * float64(min(lines, 3))) // Keep a short value on one page.
		s.placeLine(x, bodyLead, s.printableText(f.name)+"：", textStyle{size: bodySize}, true)
		s.drawLines(x+column, m, f.value, bodyLead)
	}
}

// drawVerdict draws a prominent text, such as a vote's outcome, in a frame across the page.
func (s *sheet) drawVerdict(text string) {
	const size, lead = 16.0, 26.0
	m := s.newMeasure(size, textWidth-24, 0)
	lines := m.wrapText(s.printableText(text))
	height := lead*float64(len(lines)) + 14
	s.needHeight(height + bodyLead)
	s.y += 4
	s.drawFrame(left, s.y, textWidth, height, 1.2)
	for i, l := range lines {
		s.drawLine(left+(textWidth-m.textLength(l.text))/2, s.y+7+lead*float64(i), lead, l.text, textStyle{size: size})
	}
	s.y += height + 8
}

// joinLabels joins labels with the Chinese enumeration comma (、).
func joinLabels(labels []string) string { return strings.Join(labels, "、") }
