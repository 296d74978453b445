package document

import "slices"

// A flowLine is a line of running text that has its place, and is drawn as soon as anything else is. Until then a
// signature block that needs a new page can take it along.
type flowLine struct {
	x, y, height float64
	text         string
	style        textStyle
	starts       bool // its paragraph
}

// placeLine sets a line of running text at the present height.
func (s *sheet) placeLine(x, height float64, text string, k textStyle, starts bool) {
	s.lastLines = append(s.lastLines, flowLine{x: x, y: s.y, height: height, text: text, style: k, starts: starts})
}

// flushLines draws the lines that were only placed.
func (s *sheet) flushLines() {
	lines := s.lastLines
	s.lastLines = nil
	for _, l := range lines {
		s.drawLine(l.x, l.y, l.height, l.text, l.style)
	}
}

// needClosing is needHeight for signatures and seals. They never begin a page: the last paragraph moves with them.
func (s *sheet) needClosing(height float64) {
	if s.heightLeft() >= height {
		return
	}
	first := findCarried(s.lastLines)
	if first == len(s.lastLines) || s.y-s.lastLines[first].y+height > bottom-top {
		s.newPage()
		return
	}
	carried := slices.Clone(s.lastLines[first:])
	end := s.y
	s.lastLines = s.lastLines[:first]
	s.newPage()
	shift := s.y - carried[0].y
	for i := range carried {
		carried[i].y += shift
	}
	s.lastLines = append(s.lastLines, carried...)
	s.y = end + shift
}

// drawLastNotes sets the small print before a signature block of the given height, on the block's page.
func (s *sheet) drawLastNotes(block float64, notes ...string) {
	for _, note := range notes {
		block += s.noteHeight(note)
	}
	s.needClosing(block)
	s.notes(notes)
}

// findCarried returns the index of the first line that moves with a signature block: the small print and at least two
// lines of body text, from the start of their paragraph unless that is long, and the heading right above them.
func findCarried(lines []flowLine) int {
	const least, most = 2, 6
	first := len(lines)
	for body := 0; first > 0 && body < most && (body < least || !lines[first].starts); {
		first--
		sharesLine := first+1 < len(lines) && lines[first].y == lines[first+1].y // a fact's name and its value
		if lines[first].style.size >= bodySize && !sharesLine {
			body++
		}
	}
	for first > 0 && (lines[first-1].y == lines[first].y || lines[first-1].style.size > bodySize) {
		first--
	}
	return first
}
