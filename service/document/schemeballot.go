package document

import (
	"regexp"
	"slices"
	"strings"
)

// The sentences in which the summary of a scheme says in short what its text says in full.
var (
	shortCost  = regexp.MustCompile(`^(预计花[\d.,]+万?元(（[^）]*）)?|费用还没有估算)$`)
	shortDates = regexp.MustCompile(`^\d+年\d+月到(\d+年)?\d+月施工$`)
)

// withoutRestated returns the motion without those sentences in its summary. Whatever else a clerk wrote there stays.
func (m PaperMotion) withoutRestated() PaperMotion {
	if !m.isScheme() {
		return m
	}
	isMissing := func(work string) bool { return !strings.Contains(m.Text, work) }
	var kept []string
	for line := range strings.SplitSeq(m.Summary, "\n") {
		sentences := slices.DeleteFunc(strings.SplitAfter(line, "。"), func(sentence string) bool {
			sentence = strings.TrimRight(sentence, "。…")
			if works, found := strings.CutPrefix(sentence, "改造"); found {
				return !slices.ContainsFunc(strings.Split(works, "、"), isMissing)
			}
			return shortCost.MatchString(sentence) || shortDates.MatchString(sentence) && !isMissing("\n计划工期：")
		})
		kept = append(kept, strings.Join(sentences, ""))
	}
	m.Summary = strings.Join(kept, "\n")
	m.isRestated = true
	return m
}

// isScheme reports whether the text is the one that was drafted from a renewal scheme.
func (m PaperMotion) isScheme() bool { return strings.Contains(m.Text, "\n投资估算：") }
