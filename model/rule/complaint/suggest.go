package complaint

import (
	"cmp"
	_ "embed" // the words are a file of their own
	"slices"

	"gongdi/internal/slicex"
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
	// maxWordGap is roughly how many characters of a complaint's text may lie between the first keyword of a category
	// rule and each of the rule's other keywords.
	maxWordGap = 16
	// closePercent decides when a category suggested for a complaint is marked as a close alternative (Match.Close). Its
	// score must be at least this percentage of the best category's score.
	closePercent = 85
	// shortText is the length, in characters, up to which a complaint's text counts as short. In a short text, no danger
	// keyword is dismissed as mere background (see isBackground).
	shortText = 40
	// leastScore and longText set the score that the best category must reach before any is suggested for a complaint.
	// That score is leastScore plus the text's length in characters, where the length is capped at longText. There is
	// no minimum for a text of up to shortText characters, or when Suggest finds a danger (险情).
	leastScore = 600
	longText   = 500
	// mostRepeats is the maximum number of repetitions of a keyword in a case's text that still add to the keyword's
	// weight.
	mostRepeats = 4
)

// Percentages that scale a keyword's weight when a case's category is guessed from its text. They depend on where and
// how the keyword occurs.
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
// comes before all others. A long text with no danger and only weak keywords gets no category. The argument written is
// the day of writing, which decides whether a date in the text is past.
func Suggest(words string, written quantity.Date) []Match {
	l := readLetter(words, written)
	matches := l.rankCategories()
	if found := l.findDangers(); len(found) > 0 {
		return putDangerFirst(matches, found[0])
	}
	return l.filterMatches(matches)
}

// SuggestCategories returns the likely categories of a complaint's text. Unlike Suggest, it does not look for dangers
// (险情) in the text.
func SuggestCategories(text string, day quantity.Date) []Match {
	l := readLetter(text, day)
	return l.filterMatches(l.rankCategories())
}

func readLetter(text string, day quantity.Date) *passage {
	l := readPassage(respelling.Replace(text))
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

// filterMatches finishes the ranked list of categories that a complaint's text suggests. It returns nil if the text is
// long and even the best category scores too low. Otherwise it returns the list, and marks the runners-up that score
// nearly as high as the best (Match.Close).
func (l *passage) filterMatches(out []Match) []Match {
	if len(out) > 0 && len(l.text) > shortText && out[0].score < leastScore+min(len(l.text), longText) {
		return nil
	}
	for i := 1; i < len(out); i++ {
		out[i].Close = out[i].score*100 >= out[0].score*closePercent
	}
	return out
}

// weighClauses returns a weight, in per cent, for each character position in a complaint's text. A keyword found at
// that position is scaled by the weight. The weight depends on the clause: for example, a clause that asks for
// something weighs more.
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
	return slicex.Sum(f.places, func(p span) int { return p.end - p.start })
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

// isAccidentalMatch reports whether a keyword rule may have matched a complaint's text by accident. That is so if one
// of the matched words is a single character with no other matched word nearby.
func isAccidentalMatch(places []span) bool {
	const beside = 4
	return slices.ContainsFunc(places, func(p span) bool {
		near := span{p.start - beside, p.end + beside}
		return p.end-p.start == 1 && !slices.ContainsFunc(places, func(o span) bool { return o != p && o.overlaps(near) })
	})
}

// findNearby looks for the remaining keywords of a rule in a complaint's text. Its parameters are:
//   - lists: indexes of the lexicon's word lists; one word of each must be found.
//   - first: the position of the keyword that was already found.
//   - part: the stretch of text to search, within about maxWordGap characters of that keyword.
//
// It returns the positions of all the words, which do not overlap, beginning with first. It returns nil if a list has
// no match.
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

// weighCategory scores a complaint category from the keyword rules that matched a complaint's text. The match with the
// highest weight counts in full, the next counts half, the next a quarter and so on. Many weak keywords therefore score
// less than twice the best of them. A match adds nothing if all its words overlap matches that were already counted.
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
