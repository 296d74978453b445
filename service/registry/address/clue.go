package address

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	rule "gongdi/model/rule/roster"
)

// Clue is a set of words, separated by spaces, to look for in a home's label. A search compares only the homes whose
// label contains all the words of at least one Clue, so the database can skip most homes.
type Clue string

var (
	typedFloor = regexp.MustCompile(`(?:负|地下)?[0-9` + rule.Numerals + `]+[楼层]|[0-9]F|无单元`)
	clueWord   = regexp.MustCompile(`[0-9]+|[A-Z]+|[^0-9A-Z` + rule.Numerals + `]+`)
	placeEnd   = regexp.MustCompile(`[0-9A-Z` + rule.Numerals + `](?:栋|幢|座|号?楼|层|单元)$`)
	numberEnd  = regexp.MustCompile(`([0-9]+)[号室房户#]*$`)
)

func (c Clue) holdsFor(label string) bool {
	isMissing := func(word string) bool { return !strings.Contains(label, word) }
	return !slices.ContainsFunc(strings.Fields(string(c)), isMissing)
}

// findClues turns a typed door number into sets of search words, used to narrow down the homes to compare it with. A
// home's label is a candidate if it contains every word of one set. The words are in reverse order, because the last
// one typed is usually the rarest. A room number such as 302 also yields sets for other spellings, such as 3-2 and 3楼2.
func findClues(text string) []Clue {
	isOptional := func(r rune) bool { return strings.ContainsRune(separators+counters+"第门洞梯房户边侧套", r) }
	var words []string
	for _, field := range strings.FieldsFunc(typedFloor.ReplaceAllString(text, "-"), isOptional) {
		if number := rule.Room(field); isDecimal(number) {
			field = number
		}
		for _, word := range clueWord.FindAllString(field, -1) {
			if word = strings.TrimLeft(word, "0"); word != "" && !slices.Contains(words, word) {
				words = append(words, word)
			}
		}
	}
	slices.Reverse(words)
	clues := []Clue{Clue(strings.Join(words, " "))}
	if len(words) == 0 {
		return clues
	}
	if d := rule.ReadDoor(words[0]); d.Form == rule.Coded {
		for _, mark := range "-楼层F" {
			clues = append(clues, Clue(fmt.Sprintf("%d%c %s %s", d.Floor, mark, d.Name, strings.Join(words[1:], " "))))
		}
	}
	return clues
}

// Clues returns sets of words that let SQL skip most homes in an address search. A home is worth comparing with the
// typed text only if its label contains all the words of one set. The parameter named above is the level that a match
// must exceed; homes that cannot exceed it may be skipped.
func (m Matcher) Clues(above MatchLevel) []Clue {
	q := m.query
	if above == Exact || above >= Around && placeEnd.MatchString(string(q.text)) {
		return nil
	}
	var clues []Clue
	for _, s := range m.starts {
		if above < Around || s.at < len(q.text) {
			clues = append(clues, q.clues[s.at]...)
		}
	}
	if above == None {
		for _, literal := range slices.Concat(q.literals, m.rests) {
			if !slices.ContainsFunc(clues, func(c Clue) bool { return c.holdsFor(literal) }) {
				clues = append(clues, Clue(literal))
			}
		}
	}
	return slicex.SortUnique(clues)
}

// LastNumbers returns the room numbers that the end of a typed address may mean, such as "2" and "302" for the text
// 3-2. It returns nil if the text ends in no number, ignoring a suffix such as 室. A search that needs the room to match
// can skip the homes whose label ends in none of these numbers.
func (q *Query) LastNumbers() []string {
	m := numberEnd.FindStringSubmatch(string(q.text))
	if m == nil {
		return nil
	}
	numbers := []string{rule.WithoutZeros(m[1])}
	for _, r := range q.rooms {
		if r.Form != rule.NoFloor && isDecimal(r.Name) {
			numbers = append(numbers, r.Name, fmt.Sprintf("%d%02s", r.Floor, r.Name))
		}
	}
	return slicex.SortUnique(numbers)
}
