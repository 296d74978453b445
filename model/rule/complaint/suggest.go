package complaint

import (
	"cmp"
	_ "embed" // the words are a file of their own
	"slices"

	"gongdi/model/quantity"
)

// Match is a category suggested by the text of a complaint.
type Match struct {
	Category string
	Danger   string // the kind of emergency (险情); empty for none
	Reason   string // the keywords that support the category most
	Close    bool   // not the first match, but nearly as likely
	score    int
}

const (
	// maxWordGap is how many characters may lie between the words of one term.
	maxWordGap = 16
	// closePercent is the percentage of the best category's score from which another category counts as close.
	closePercent = 85
	// shortText is the maximum length, in characters, of a text in which every word is assumed to be relevant.
	shortText = 40
	// leastScore is the base score that a category needs in a text longer than shortText. One point is added for each
	// character, up to longText.
	leastScore = 600
	longText   = 500
	// mostRepeats is how many further mentions of a word add to its weight.
	mostRepeats = 4
)

// Percentages by which a term's weight is scaled, depending on where it occurs.
const (
	requestPercent = 125 // in a clause that asks for something
	laterPercent   = 80  // after the first sentence, which mostly names the cause
	asidePercent   = 50  // in a clause about consequences, fears or who was informed
	spreadPercent  = 75  // the term's words are spread over several clauses
	chancePercent  = 55  // the term depends on a single character, which may occur by chance
	repeatPercent  = 12  // added for each further mention
)

//go:embed cues.txt
var cuesFile string

var cues = loadLexicon(cuesFile, false)

// Suggest returns the categories that a complaint's text suggests, the likeliest first. A match with a danger (险情)
// comes before all others. A long text with only weak keywords gets no category. The argument written is the day of
// writing, which decides whether a date in the text is past.
func Suggest(words string, written quantity.Date) []Match {
	l := readLetter(words, written)
	matches := l.rankCategories()
	if found := l.findDangers(); len(found) > 0 {
		return putDangerFirst(matches, found[0])
	}
	return l.filterMatches(matches)
}

// SuggestCategories is like Suggest, but ignores dangers.
func SuggestCategories(text string, day quantity.Date) []Match {
	l := readLetter(text, day)
	return l.filterMatches(l.rankCategories())
}

func readLetter(text string, day quantity.Date) *passage {
	l := readPassage(text)
	l.written = day.Start()
	return l
}

// rankCategories returns every category that a keyword in the text suggests, the likeliest first.
func (l *passage) rankCategories() []Match {
	r, spoken := l.findWords(cues()), map[string][]foundTerm{}
	emphasis := r.weighClauses()
	for i := range r.terms {
		if t := &r.terms[i]; r.mayHold(t) {
			if found := r.findTerm(t, emphasis); found.weight > 0 {
				spoken[t.code] = append(spoken[t.code], found)
			}
		}
	}
	out := make([]Match, 0, len(spoken))
	for category, said := range spoken {
		out = append(out, l.weighCategory(category, said))
	}
	slices.SortFunc(out, func(a, b Match) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(len(b.Reason), len(a.Reason)),
			cmp.Compare(a.Category, b.Category))
	})
	return out
}

// filterMatches returns nil if the text is long and its best category match is too weak. Otherwise it returns the
// matches, with Close set on those that score nearly as high as the best.
func (l *passage) filterMatches(out []Match) []Match {
	if len(out) > 0 && len(l.text) > shortText && out[0].score < leastScore+min(len(l.text), longText) {
		return nil
	}
	for i := 1; i < len(out); i++ {
		out[i].Close = out[i].score*100 >= out[0].score*closePercent
	}
	return out
}

// weighClauses returns, for each character, the weight of its clause in per cent.
func (r *reading) weighClauses() []int {
	out := make([]int, 0, len(r.text))
	for len(out) < len(r.text) {
		clause, percent := r.clause[len(out)], 100
		switch {
		case r.holds("@request", clause):
			percent = requestPercent
		case r.holds("@aside", clause):
			percent = asidePercent
		case r.sentence[clause.start].start > 0:
			percent = laterPercent
		}
		out = append(out, slices.Repeat([]int{percent}, clause.end-clause.start)...)
	}
	return out
}

// foundTerm is an occurrence of a term in the text, with its weight at that position.
type foundTerm struct {
	places []span
	weight int
}

func (f foundTerm) length() (n int) {
	for _, p := range f.places {
		n += p.end - p.start
	}
	return n
}

// findTerm returns the highest-weighted match of keyword rule t in the text.
func (r *reading) findTerm(t *term, emphasis []int) (best foundTerm) {
	for _, first := range r.found[t.needs[0]] {
		weight := t.weight * emphasis[first.start]
		if weight <= best.weight || r.excludes(t, r.sentence[first.start]) {
			continue
		}
		places := r.findNearby(t.needs[1:], first, r.clause[first.start])
		if places == nil {
			places, weight = r.findNearby(t.needs[1:], first, r.sentence[first.start]), weight*spreadPercent/100
		}
		if len(r.text) > shortText && isAccidentalMatch(places) {
			weight = weight * chancePercent / 100
		}
		if places != nil && weight > best.weight {
			best = foundTerm{places, weight}
		}
	}
	if len(best.places) == 1 && best.length() > 1 && len(r.text) > shortText {
		best.weight += best.weight * min(len(r.found[t.needs[0]])-1, mostRepeats) * repeatPercent / 100
	}
	return best
}

// isAccidentalMatch reports whether a match may be accidental: it is a single character, or includes one that is far
// from its other words.
func isAccidentalMatch(places []span) bool {
	const beside = 4
	return slices.ContainsFunc(places, func(p span) bool {
		near := span{p.start - beside, p.end + beside}
		return p.end-p.start == 1 && !slices.ContainsFunc(places, func(o span) bool { return o != p && o.overlaps(near) })
	})
}

// findNearby returns the span first together with one word from each of the word lists. The words must lie within part,
// near first, and must not overlap. It returns nil if a list has no such word.
func (r *reading) findNearby(lists []int, first, part span) []span {
	part = span{max(part.start, first.start-maxWordGap-2), min(part.end, first.end+maxWordGap+1)}
	found := append(make([]span, 0, 4), first)
	for _, list := range lists {
		near := r.within(list, part)
		i := slices.IndexFunc(near, func(p span) bool { return !slices.ContainsFunc(found, p.overlaps) })
		if i < 0 {
			return nil
		}
		found = append(found, near[i])
	}
	return slices.Clone(found)
}

// weighCategory scores a category from its matched keyword rules. The heaviest counts in full, the next half, the next
// a quarter and so on, so that many weak words do not equal a strong one. A match whose words all overlap heavier
// matches adds nothing.
func (l *passage) weighCategory(category string, said []foundTerm) Match {
	slices.SortStableFunc(said, func(a, b foundTerm) int { return cmp.Or(b.weight-a.weight, b.length()-a.length()) })
	m := Match{Category: category, Reason: l.quote(said[0].places)}
	var counted []span
	isNew := func(p span) bool { return !slices.ContainsFunc(counted, p.overlaps) }
	halved := 0
	for _, s := range said {
		if slices.ContainsFunc(s.places, isNew) {
			m.score += s.weight >> halved
			halved++
			counted = append(counted, s.places...)
		}
	}
	return m
}
