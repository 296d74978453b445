package address

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	rule "gongdi/model/rule/roster"
)

var (
	// namePart matches the end of a name that marks one part of a larger estate: its buildings (group 1) or its phase.
	namePart = regexp.MustCompile(`\(?(?:([0-9]+(?:[-~—至到、,][0-9]+)*)(?:栋|幢|号楼)|[0-9` + rule.Numerals + `]+期)\)?$`)
	// buildingRange matches one building or a range in such a part.
	buildingRange = regexp.MustCompile(`([0-9]+)(?:[-~—至到]([0-9]+))?`)
	// seat matches the city or county that people leave out of a name such as 市教育局家属院.
	seat = regexp.MustCompile(`^(?:\p{Han}{2,3})?[县市](..)`)

	leadingEnding = regexp.MustCompile(`^(?:` + commonEnding.String() + `)`)
	leadingPhase  = regexp.MustCompile(`^\(?[0-9` + rule.Numerals + `]+期`)
	leadingZone   = regexp.MustCompile(`^\(?[0-9A-Za-z东南西北中前后新老` + rule.Numerals + `]+号?[区院苑片]`)
	leadingDoor   = regexp.MustCompile(`^[\p{P} ]?(?:[0-9A-Za-z]+|[` + rule.Numerals + `]+)(?:[-#栋幢座]|号楼|单元|号[0-9])`)

	// otherPlace matches the end of the name of a road, a community or an organisation.
	otherPlace = regexp.MustCompile(`(?:[路街道巷局厂矿站所校社行队委办会部]|公司|集团|中心|[医法察学剧]院|[中小大]学|[一二三四五]中|社区|政府)$`)
	// continuesOtherPlace matches a text that turns the words before it into such a name.
	continuesOtherPlace = regexp.MustCompile(`^(?:社区|居委|街道|大道|有限|公司|[东南西北中]?[路街](?:$|[0-9与和\p{P}]))`)

	someEstate = regexp.MustCompile(`\p{Han}{2}(?:` + commonEnding.String() + `|花园|家园|新村|苑)`)
	anyEstate  = regexp.MustCompile(`(?:老旧|我们|咱们|整个|这个|所在|[本该我])小区`)
)

// Estates finds the estates that a sentence or an address names, such as a hotline ticket or a transfer's remark. It
// compares names as the search does, so 粮食局家属院 is 粮食局宿舍. A road, a community or a company alone names no estate.
type Estates struct{ all []knownEstate }

type knownEstate struct {
	id        string
	label     string
	name      Name     // without the buildings, the phase or the bracketed part at its end
	words     []string // the distinctive words of name, without a city or county before them
	part      Name     // the buildings, the phase or the bracketed part
	buildings string   // the buildings at the name's end, such as 11-14; empty for none
	needsPart bool     // the name alone is a larger place's, as 政府大院 is for 工程师楼（政府大院27栋）
}

// EstateMention is an estate that a text names.
type EstateMention struct {
	ID, Name   string
	Start, End int // byte offsets of the name in the text
	Fit        NameFit
}

// Add makes an estate known under a current or former name. A name and the second name in its brackets each name the
// estate, and so do both together in either order.
func (e *Estates) Add(id, name string) {
	known := knownEstate{id: id, label: name}
	split := rule.SplitEstateName(name)
	first := split.Names[0]
	if len(split.Names) == 1 {
		e.addName(known, first, split.Part)
		return
	}
	second := split.Names[1]
	e.addName(known, first, "")
	known.needsPart = true
	for _, text := range []string{second, first + "(" + second + ")", second + "(" + first + ")"} {
		e.addName(known, text, "")
	}
}

// addName adds one name of an estate. part is what stood in its brackets and is no name, such as 东院.
func (e *Estates) addName(known knownEstate, name, part string) {
	known.name = ParseName(name)
	known.part = ParseName(part)
	whole := name
	if part != "" {
		whole += "(" + part + ")"
	}
	if m := namePart.FindStringSubmatch(whole); m != nil && len(m[0]) >= len(part) {
		if stem := ParseName(strings.TrimSuffix(whole, m[0])); len(stem.telling) > 0 {
			known.name = stem
			known.part = ParseName(m[0])
			known.buildings = m[1]
		}
	}
	if len(known.name.telling) == 0 {
		return
	}
	known.words = slices.Clone(known.name.telling)
	known.words[0] = seat.ReplaceAllString(known.words[0], "$1")
	e.all = append(e.all, known)
}

// Find returns the estates that a text names, each once, in the order of the text. Where several names fit the same
// words, it returns those that fit best. The text must have standard character widths, as after rule.Fold.
func (e *Estates) Find(text string) []EstateMention {
	s := newSentence(text)
	var all []EstateMention
	for i := range e.all {
		all = append(all, s.findEstate(&e.all[i])...)
	}
	slices.SortStableFunc(all, func(a, b EstateMention) int { return cmp.Compare(a.Start, b.Start) })
	var found []EstateMention
	for _, m := range all {
		isBeaten := slices.ContainsFunc(all, func(other EstateMention) bool { return other.beats(m) })
		isListed := slices.ContainsFunc(found, func(other EstateMention) bool { return other.ID == m.ID })
		if !isBeaten && !isListed {
			found = append(found, m)
		}
	}
	return found
}

// beats reports whether m explains the words of another mention better: it covers more, or fits more closely.
func (m EstateMention) beats(other EstateMention) bool {
	overlaps := m.Start < other.End && other.Start < m.End
	return overlaps && cmp.Or(cmp.Compare(m.End-m.Start, other.End-other.Start), cmp.Compare(m.Fit, other.Fit)) > 0
}

// NamesSomeEstate reports whether a text has words that look like the name of an estate, known or not.
func NamesSomeEstate(text string) bool {
	return someEstate.MatchString(anyEstate.ReplaceAllString(text, ","))
}

// sentence is a text in which names are looked for. Positions are byte offsets in spelt.
type sentence struct {
	text    string
	spelt   string // the text in the spelling of Name.telling
	offsets []int  // for each position, the byte offset in text
}

func newSentence(text string) *sentence {
	s := &sentence{text: text}
	var spelt strings.Builder
	for at, r := range text {
		letter := asNumerals.Replace(string(unicode.ToLower(r)))
		spelt.WriteString(letter)
		s.offsets = append(s.offsets, slices.Repeat([]int{at}, len(letter))...)
	}
	s.spelt = spelt.String()
	s.offsets = append(s.offsets, len(text))
	return s
}

func (s *sentence) before(at int) string { return s.text[:s.offsets[at]] }
func (s *sentence) after(at int) string  { return s.text[s.offsets[at]:] }

func (s *sentence) findEstate(e *knownEstate) (found []EstateMention) {
	for from := 0; ; {
		at := strings.Index(s.spelt[from:], e.words[0])
		if at < 0 {
			return found
		}
		if m, isNamed := s.readName(e, from+at); isNamed {
			found = append(found, m)
		}
		from += at + len(e.words[0])
	}
}

// skipWords returns the position after the given words, if they stand at position at. Punctuation and generic endings
// may stand before each.
func (s *sentence) skipWords(at int, words []string) (int, bool) {
	isGap := func(r rune) bool { return unicode.IsPunct(r) || r == ' ' || r == '~' }
	for _, word := range words {
		rest := strings.TrimLeftFunc(leadingEnding.ReplaceAllString(s.spelt[at:], ""), isGap)
		if !strings.HasPrefix(rest, word) {
			return 0, false
		}
		at = len(s.spelt) - len(rest) + len(word)
	}
	return at, true
}

// readName reports whether the words from position start on name the estate e.
func (s *sentence) readName(e *knownEstate, start int) (EstateMention, bool) {
	wordsEnd, hasWords := s.skipWords(start, e.words)
	if !hasWords || s.splitsNumber(start) {
		return EstateMention{}, false
	}
	end := wordsEnd + len(leadingEnding.FindString(s.spelt[wordsEnd:]))
	start -= len(s.findSeat(e, start))
	m := EstateMention{ID: e.id, Name: e.label, Start: s.offsets[start], End: s.offsets[end]}
	m.Fit = ParseName(s.text[m.Start:m.End]).Compare(e.name)
	if m.Fit == OtherName {
		return m, false
	}
	// A single building belongs to the door too, so it is left to fitPart.
	part := e.part.telling
	if partEnd, hasPart := s.skipWords(end, part); hasPart && len(part) > 0 && !isDecimal(e.buildings) {
		m.End = s.offsets[partEnd]
		return m, true
	}
	isEstate := end > wordsEnd || leadingDoor.MatchString(s.after(end)) || s.standsAlone(e, m)
	fitsPart := e.fitPart(&m, s.after(end))
	return m, isEstate && fitsPart
}

// splitsNumber reports whether a position lies inside a number, as 3号院 does in 13号院.
func (s *sentence) splitsNumber(at int) bool {
	startsWithDigit := strings.IndexFunc(s.after(at), isDigit) == 0
	return startsWithDigit && strings.TrimRightFunc(s.before(at), isDigit) != s.before(at)
}

// findSeat returns the words for a city or county that stand before position at, if any.
func (s *sentence) findSeat(e *knownEstate, at int) string {
	own := strings.TrimSuffix(e.name.telling[0], e.words[0])
	if own == "" {
		return ""
	}
	for _, words := range []string{own, "市", "县"} {
		if strings.HasSuffix(s.spelt[:at], words) {
			return words
		}
	}
	return ""
}

// standsAlone reports whether words without an ending such as 小区, and without a door after them, name the estate.
// Two characters may be an ordinary word, unless they are the estate's whole name or the whole text.
func (s *sentence) standsAlone(e *knownEstate, m EstateMention) bool {
	words := s.text[m.Start:m.End]
	isDistinct := len([]rune(words)) > 2 || words == s.text || rule.Fold(words) == e.name.text
	return isDistinct && !otherPlace.MatchString(words) && !continuesOtherPlace.MatchString(s.text[m.End:])
}

// fitPart compares the buildings, phase or zone at the end of the estate's name with the text after a mention. It
// reports false if that text names another, and lowers the mention's fit if it names none.
func (e *knownEstate) fitPart(m *EstateMention, rest string) bool {
	if len(e.part.telling) == 0 {
		return true
	}
	for _, kind := range []*regexp.Regexp{leadingPhase, leadingZone} {
		if kind.MatchString(e.part.text) && kind.MatchString(rest) {
			return false
		}
	}
	if homes := FindMentions(rest); e.buildings != "" && len(homes) > 0 && leadingDoor.MatchString(rest) {
		m.Fit = sameBuilding
		return e.hasBuilding(homes[0].Building)
	}
	m.Fit = SimilarName
	return !e.needsPart
}

func (e *knownEstate) hasBuilding(label string) bool {
	number, err := strconv.Atoi(strings.TrimSuffix(label, "栋"))
	if err != nil {
		return false
	}
	return slices.ContainsFunc(buildingRange.FindAllStringSubmatch(e.buildings, -1), func(bounds []string) bool {
		first, firstErr := strconv.Atoi(bounds[1])
		last, lastErr := strconv.Atoi(cmp.Or(bounds[2], bounds[1]))
		return firstErr == nil && lastErr == nil && first <= number && number <= last
	})
}
