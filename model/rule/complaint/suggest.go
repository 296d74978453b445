package complaint

import (
	"cmp"
	_ "embed" // the words are a file of their own
	"slices"

	"gongdi/model/quantity"
)

// Match is a category that the words of a complaint speak for.
type Match struct {
	Category string
	Danger   string // what calls for help at once; empty for none
	Reason   string // the words that speak for it most
	Close    bool   // not the first, but nearly as likely
	score    int
}

const (
	// maxWordGap is how many characters may lie between the words of one term.
	maxWordGap = 16
	// closePercent is how much of the first category's score makes another close to it.
	closePercent = 85
	// shortText is the most characters of a text in which every word is to the point.
	shortText = 40
	// In a longer text a category needs leastScore, and one more for each character up to longText.
	leastScore = 600
	longText   = 500
	// mostRepeats is how many further mentions of a word add to its weight.
	mostRepeats = 4
)

// What a term counts, in per cent of its weight, by where it stands.
const (
	requestPercent = 125 // in a clause that asks for something
	laterPercent   = 80  // after the first sentence, which mostly names the cause
	asidePercent   = 50  // in a clause on what follows, what is feared or who was told
	spreadPercent  = 75  // its words are in several clauses
	chancePercent  = 55  // it rests on a single character, which a letter may hold by chance
	repeatPercent  = 12  // more for each further mention
)

//go:embed cues.txt
var cuesFile string

var cues = loadLexicon(cuesFile, false)

// Suggest finds the categories that words speak for, the likeliest first. What
// names a danger comes before everything else. A letter with only weak words has no category.
// The day of writing tells which years are long past.
func Suggest(words string, written quantity.Date) []Match {
	l := readLetter(words, written)
	matches := l.rankCategories()
	if found := l.findDangers(); len(found) > 0 {
		return putDangerFirst(matches, found[0])
	}
	return l.judgeScores(matches)
}

// SuggestCategories is Suggest as if the text stated no danger.
func SuggestCategories(text string, day quantity.Date) []Match {
	l := readLetter(text, day)
	return l.judgeScores(l.rankCategories())
}

func readLetter(text string, day quantity.Date) *passage {
	l := readPassage(text)
	l.year = day.Start().Year()
	return l
}

// rankCategories gives every category that a word speaks for, the likeliest first.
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

// judgeScores drops all categories if the first is weak, and marks those that are close to it.
func (l *passage) judgeScores(out []Match) []Match {
	if len(out) > 0 && len(l.text) > shortText && out[0].score < leastScore+min(len(l.text), longText) {
		return nil
	}
	for i := 1; i < len(out); i++ {
		out[i].Close = out[i].score*100 >= out[0].score*closePercent
	}
	return out
}

// weighClauses gives for each character what its clause counts, in per cent.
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

// foundTerm is a term that was found, with what it counts there.
type foundTerm struct {
	places []place
	weight int
}

func (f foundTerm) length() (n int) {
	for _, p := range f.places {
		n += p.end - p.start
	}
	return n
}

// findTerm finds the place where a term counts most.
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
		if len(r.text) > shortText && isChance(places) {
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

// isChance reports whether a term is a single character, or has one that stands apart from its other words.
func isChance(places []place) bool {
	const beside = 4
	return slices.ContainsFunc(places, func(p place) bool {
		near := place{p.start - beside, p.end + beside}
		return p.end-p.start == 1 && !slices.ContainsFunc(places, func(o place) bool { return o != p && o.overlaps(near) })
	})
}

// findNearby finds in a part of the text a word of each list, near the first and apart from the
// others; nil when there is none.
func (r *reading) findNearby(lists []int, first, part place) []place {
	part = place{max(part.start, first.start-maxWordGap-2), min(part.end, first.end+maxWordGap+1)}
	found := append(make([]place, 0, 4), first)
	for _, list := range lists {
		near := r.within(list, part)
		i := slices.IndexFunc(near, func(p place) bool { return !slices.ContainsFunc(found, p.overlaps) })
		if i < 0 {
			return nil
		}
		found = append(found, near[i])
	}
	return slices.Clone(found)
}

// weighCategory sums what speaks for a category: the heaviest term whole, each further
// one half of what the last one counted, so that many words are no strong ones.
// A term that has no word of its own beside the heavier ones says nothing new.
func (l *passage) weighCategory(category string, said []foundTerm) Match {
	slices.SortStableFunc(said, func(a, b foundTerm) int { return cmp.Or(b.weight-a.weight, b.length()-a.length()) })
	m := Match{Category: category, Reason: l.quote(said[0].places)}
	var counted []place
	isNew := func(p place) bool { return !slices.ContainsFunc(counted, p.overlaps) }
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
