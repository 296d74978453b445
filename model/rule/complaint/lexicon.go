package complaint

import (
	"fmt"
	"strconv"
	"strings"
	"sync"

	"gongdi/internal/slicex"
)

// term is a rule of one or more keywords that together indicate a complaint's category or a danger. Its slice fields
// hold indexes of the lexicon's word lists:
//   - needs: a word of each list must occur, and these words must be close together.
//   - without: a word of any list cancels a match in the same clause or, for a category, the same sentence.
//   - topics: a word of each list must occur somewhere in the text.
//   - signs: for a danger, a word of each list must be stated nearby, in any clause.
//   - rivals: for a danger, a word of any list that is stated nearby explains the signs, and cancels the match.
type term struct {
	code                   string
	weight                 int
	needs, without, topics []int
	signs, rivals          []int
}

// word is a node in the trie that holds a lexicon's keywords, one character per level. Its text is the keyword that
// ends at this node, or empty if none does.
type word struct {
	next   map[rune]*word
	text   string
	lists  []int
	hiding bool
}

// lexicon is a parsed file of keyword rules. Each of its lists is a set of interchangeable words.
type lexicon struct {
	root   word
	groups map[string][]string
	lists  map[string]int // the index of each word list, by its spelling in the file
	terms  []term
	// crossing allows two keywords that partly overlap in a text to both match.
	crossing bool
}

// loadLexicon returns a function that parses an embedded file of keyword rules on first use, and panics if the file is
// invalid. If crossing is true, two overlapping keywords may both match.
func loadLexicon(text string, crossing bool) func() *lexicon {
	return sync.OnceValue(func() *lexicon {
		l, err := parseLexicon(text)
		if err != nil {
			panic(err)
		}
		l.crossing = crossing
		return l
	})
}

func parseLexicon(text string) (*lexicon, error) {
	l := &lexicon{groups: map[string][]string{}, lists: map[string]int{}}
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || strings.HasPrefix(words[0], "#"):
		case len(words) == 1:
			return nil, fmt.Errorf("a line of one word: %q", line)
		case strings.HasPrefix(words[0], "@"):
			l.groups[words[0]] = append(l.groups[words[0]], expandWords(words[1:])...)
		case words[0] == "hide":
			l.addHiding(words[1:])
		default:
			if err := l.addTerms(words); err != nil {
				return nil, err
			}
		}
	}
	for group := range l.groups {
		l.numberList(group)
	}
	for written, list := range l.lists {
		if err := l.addWords(strings.Split(written, "/"), list); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// addHiding adds words that only look as if they contained a keyword, such as a harmless compound, to the dictionary
// for complaint texts. Where such a word occurs in a text, the shorter keywords inside it do not match.
func (l *lexicon) addHiding(words []string) {
	for _, text := range expandWords(words) {
		l.addWord(text).hiding = true
	}
}

// expandWords expands the shorthand used in the keyword files into plain words. "/" separates alternatives, and "+"
// joins a first part to a second. So 怕/万一+起火/着火 becomes 怕起火, 怕着火, 万一起火 and 万一着火.
func expandWords(words []string) (out []string) {
	for _, written := range words {
		first, second, _ := strings.Cut(written, "+")
		for a := range strings.SplitSeq(first, "/") {
			for b := range strings.SplitSeq(second, "/") {
				out = append(out, a+b)
			}
		}
	}
	return out
}

func (l *lexicon) addTerms(words []string) error {
	head := strings.Split(words[1], "&")
	weight, err := strconv.Atoi(head[0])
	if err != nil {
		return fmt.Errorf("weight of %s: %w", words[0], err)
	}
	t := term{code: words[0], weight: weight}
	for _, condition := range head[1:] {
		switch {
		case strings.HasPrefix(condition, "~"):
			t.signs = append(t.signs, l.numberList(condition[1:]))
		case strings.HasPrefix(condition, "!"):
			t.rivals = append(t.rivals, l.numberList(condition[1:]))
		default:
			t.topics = append(t.topics, l.numberList(condition))
		}
	}
	for _, written := range words[2:] {
		parts := strings.Split(written, "-")
		t.needs = slicex.Map(strings.Split(parts[0], "+"), l.numberList)
		t.without = slicex.Map(parts[1:], l.numberList)
		l.terms = append(l.terms, t)
	}
	return nil
}

func (l *lexicon) numberList(written string) int {
	if _, there := l.lists[written]; !there {
		l.lists[written] = len(l.lists)
	}
	return l.lists[written]
}

// addWords adds keywords to the lexicon's word list that has the index list. An entry that starts with "@" is the name
// of a group of words defined in the keyword file, and all words of that group are added.
func (l *lexicon) addWords(words []string, list int) error {
	for _, text := range words {
		if !strings.HasPrefix(text, "@") {
			if w := l.addWord(text); len(w.lists) == 0 || w.lists[len(w.lists)-1] != list {
				w.lists = append(w.lists, list)
			}
			continue
		}
		if l.groups[text] == nil {
			return fmt.Errorf("no group %s", text)
		}
		if err := l.addWords(l.groups[text], list); err != nil {
			return err
		}
	}
	return nil
}

func (l *lexicon) addWord(text string) *word {
	w := &l.root
	for _, r := range text {
		if w.next == nil {
			w.next = map[rune]*word{}
		}
		if w.next[r] == nil {
			w.next[r] = &word{}
		}
		w = w.next[r]
	}
	w.text = text
	return w
}
