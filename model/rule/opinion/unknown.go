package opinion

import (
	"maps"
	"regexp"
	"slices"
)

var dontKnow = regexp.MustCompile(`不清楚|不知道|说不清`)

// MarkUnknownOptions finds choice questions that already list a "don't know" (不清楚) option, and stores its code in
// UnknownOption. It skips questions that require several choices. The option then replaces the built-in answer Unknown.
// It is counted like any other option, because next to 很清楚 it is a real opinion. Call it only on a questionnaire that
// nobody has answered.
func MarkUnknownOptions(questions []Question) {
	recoded := map[string]map[string]string{}
	for i := range questions {
		q := &questions[i]
		if q.ShowIf != nil {
			q.ShowIf.recode(recoded[q.ShowIf.Question])
		}
		q.UnknownOption = ""
		at := slices.IndexFunc(q.Options, func(o Option) bool {
			return isNoOpinion(o.Label) && dontKnow.MatchString(o.Label)
		})
		if at >= 0 && (q.Type == Single || q.Type == Multiple && q.Least <= 1) {
			q.UnknownOption = q.Options[at].Code
			recoded[q.Code] = map[string]string{Unknown: q.UnknownOption}
		}
	}
}

// foldUnknown returns a copy of answers in which Unknown is replaced by the question's own "don't know" option, if it
// has one.
func foldUnknown(questions []Question, answers Answers) Answers {
	folded := maps.Clone(answers)
	for _, q := range questions {
		switch v := answers[q.Code]; {
		case q.UnknownOption == "" || v.Kind != Word || v.Text != Unknown:
		case q.Type == Multiple:
			folded[q.Code] = Value{Kind: List, Codes: []string{q.UnknownOption}}
		default:
			folded[q.Code] = Value{Kind: Word, Text: q.UnknownOption}
		}
	}
	return folded
}
