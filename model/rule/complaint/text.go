package complaint

import (
	"slices"
	"sort"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"
)

// place is where a word or a clause stands, in characters; end is behind it.
type place struct{ start, end int }

func (p place) overlaps(o place) bool { return p.start < o.end && o.start < p.end }

// passage is a resident's text without its spaces, divided into sentences and clauses.
type passage struct {
	text             []rune
	clause, sentence []place   // of each character
	scores           []int     // the classifier's running total, once it is needed
	written          time.Time // the start of that day
}

func readPassage(words string) *passage {
	size := utf8.RuneCountInString(words) + 1
	l := &passage{text: make([]rune, 0, size), clause: make([]place, 0, size), sentence: make([]place, 0, size)}
	closeAt := func(places []place) []place {
		p := place{len(places), len(l.text)}
		for len(places) < p.end {
			places = append(places, p)
		}
		return places
	}
	for _, r := range strings.ToLower(width.Fold.String(words)) + "。" {
		if !unicode.IsSpace(r) {
			l.text = append(l.text, r)
		}
		if strings.ContainsRune("。!?;", r) {
			l.clause, l.sentence = closeAt(l.clause), closeAt(l.sentence)
		} else if r == ',' || r == '…' || unicode.IsSpace(r) {
			l.clause = closeAt(l.clause)
		}
	}
	return l
}

// textAt is empty for a place that ends before it starts, as the rest of a clause does after a word with a space in it.
func (l *passage) textAt(p place) string { return string(l.text[p.start:max(p.start, p.end)]) }

// quote gives the words at some places in the order of the text.
func (l *passage) quote(places []place) string {
	var words []string
	for _, p := range slices.SortedFunc(slices.Values(places), func(a, b place) int { return a.start - b.start }) {
		words = append(words, l.textAt(p))
	}
	return strings.Join(words, "、")
}

// reading is a letter with the words of one lexicon found in it.
type reading struct {
	*passage
	*lexicon
	found    [][]place      // of each list, by start
	covering [][]*foundWord // the words that hold each character, the longest first
}

// foundWord is a word at its place.
type foundWord struct {
	place
	*word
	hidden bool
}

// findWords finds whole words. Of two that cross, the longer or else the first stands:
// 一楼下水道 speaks of 下水道, not of 楼下.
func (l *passage) findWords(x *lexicon) *reading {
	all := l.scanWords(x)
	covering := make([][]*foundWord, len(l.text))
	const usual = 2 // words that hold one character
	room := make([]*foundWord, usual*len(l.text))
	for i := range covering {
		covering[i] = room[usual*i : usual*i : usual*(i+1)]
	}
	for _, w := range longestFirst(all) {
		hides := func(longer *foundWord) bool { return x.hides(longer, w) }
		w.hidden = slices.ContainsFunc(covering[w.start], hides) || slices.ContainsFunc(covering[w.end-1], hides)
		for i := w.start; i < w.end && !w.hidden; i++ {
			covering[i] = append(covering[i], w)
		}
	}
	r := &reading{l, x, make([][]place, len(x.lists)), covering}
	for _, w := range all {
		if w.hidden {
			continue
		}
		for _, list := range w.lists {
			r.found[list] = append(r.found[list], w.place)
		}
	}
	return r
}

// scanWords finds every word of a lexicon, in the order of the text.
func (l *passage) scanWords(x *lexicon) []foundWord {
	all := make([]foundWord, 0, len(l.text)/2)
	for start := range l.text {
		w := &x.root
		for end := start; end < len(l.text); end++ {
			if w = w.next[l.text[end]]; w == nil {
				break
			}
			if w.text != "" {
				all = append(all, foundWord{place: place{start, end + 1}, word: w})
			}
		}
	}
	return all
}

// longestFirst keeps the order of words of one length. Words are short, so a pass for each length beats a sort.
func longestFirst(words []foundWord) []*foundWord {
	longest := 0
	for _, w := range words {
		longest = max(longest, w.end-w.start)
	}
	out := make([]*foundWord, 0, len(words))
	for length := longest; length > 0; length-- {
		for i := range words {
			if words[i].end-words[i].start == length {
				out = append(out, &words[i])
			}
		}
	}
	return out
}

// hides reports whether a longer word takes the place of one that it overlaps.
func (l *lexicon) hides(longer, w *foundWord) bool {
	within := longer.start <= w.start && w.end <= longer.end
	isResult := l.crossing && longer.end == w.end && strings.Contains("断裂破塌垮", w.text) // 刮断 is 断
	return !within && !l.crossing || longer.hiding || w.end-w.start == 1 && !isResult && !longer.isSynonym(w.word)
}

// isSynonym reports whether a word means what one character of it does: 坏了 is 坏, and
// 漏水 can stand for 漏, but 水管 is no 水.
func (w *word) isSynonym(character *word) bool {
	rest, begins := strings.CutPrefix(w.text, character.text)
	return begins && strings.Trim(rest, "了子头起到在住掉得") == "" ||
		slices.ContainsFunc(w.lists, func(list int) bool { return slices.Contains(character.lists, list) })
}

// within gives the words of a list that begin in a part of the text.
func (r *reading) within(list int, part place) []place {
	all := r.found[list]
	all = all[sort.Search(len(all), func(i int) bool { return all[i].start >= part.start }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].start >= part.end })]
}

// holds reports whether a word of a group begins in a part of the text.
func (r *reading) holds(group string, part place) bool {
	return len(r.within(r.lists[group], part)) > 0
}

// mayHold reports whether the letter has a word of each list that a term needs.
func (r *reading) mayHold(t *term) bool {
	absent := func(list int) bool { return len(r.found[list]) == 0 }
	return !slices.ContainsFunc(t.needs, absent) && !slices.ContainsFunc(t.topics, absent)
}

// excludes reports whether a part of the text has a word that a term must be without.
func (r *reading) excludes(t *term, part place) bool {
	return slices.ContainsFunc(t.without, func(list int) bool { return len(r.within(list, part)) > 0 })
}
