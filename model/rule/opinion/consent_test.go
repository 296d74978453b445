package opinion

import (
	"strings"
	"testing"
)

func newTemplateConsent(change func(*Question)) Question {
	q := Question{Code: "agree", Type: Single, Label: templateConsentLabel,
		Options: []Option{{Code: "agree", Label: "同意"}, {Code: "oppose", Label: "不同意"}}}
	change(&q)
	return q
}

func TestOnlyTheTemplatesQuestionIsConsentWithoutAMark(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Question)
		want   int
	}{
		"the template's question is":           {func(*Question) {}, 0},
		"a sign-up with its code is not":       {func(q *Question) { q.Label = "您是否同意参加重阳节活动" }, -1},
		"a marked one is, whatever its words":  {func(q *Question) { q.Label, q.Consent = "愿意改造吗", true }, 0},
		"one that only some are asked is not":  {func(q *Question) { q.ShowIf = &Condition{Question: "q1"} }, -1},
		"one whose agree means no is not":      {func(q *Question) { q.Options[0].Label = "不同意" }, -1},
		"one with other codes is not":          {func(q *Question) { q.Code = "q1" }, -1},
		"one turned into many choices is none": {func(q *Question) { q.Type = Multiple }, -1},
	} {
		if got := FindConsent([]Question{newTemplateConsent(c.change)}); got != c.want {
			t.Errorf("%s: found %d", name, got)
		}
	}
}

func TestAnUnfitConsentQuestionIsRefused(t *testing.T) {
	for want, change := range map[string]func(first, q *Question){
		"只能有一道":   func(first, _ *Question) { first.Consent = true },
		"是否题或单选题": func(_, q *Question) { q.Type = Multiple },
		"agree":   func(_, q *Question) { q.Options[0].Code = "yes" },
		"显示条件":    func(_, q *Question) { q.ShowIf = &Condition{Question: "q1", Equals: Value{Kind: Flag}} },
		"矩阵":      func(_, q *Question) { q.Matrix = "是否同意" },
		"敏感信息":    func(_, q *Question) { q.Sensitive = true },
	} {
		first := Question{Code: "q1", Type: YesNo, Label: "是否自住"}
		q := newTemplateConsent(func(q *Question) { q.Consent = true })
		change(&first, &q)
		got := Check([]Question{first, q}, "")
		if len(got) != 1 || got[0].Location != "[1].consent" || !strings.Contains(got[0].Message, want) {
			t.Errorf("%s: %v", want, got)
		}
	}
}

func TestConsentNeedsTwoThirdsOfTwoThirds(t *testing.T) {
	for _, c := range []struct {
		name                        string
		homes, participating, agree int64
		hasQuorum, isAgreed         bool
	}{
		{"exactly two thirds is enough", 9, 6, 4, true, true},
		{"one agreeing home fewer is not", 9, 6, 3, true, false},
		{"all of too few is not", 9, 5, 5, false, false},
		{"no homes agree to nothing", 0, 0, 0, false, false},
	} {
		if quorum, agreed := DecideConsent(c.homes, c.participating, c.agree); quorum != c.hasQuorum || agreed != c.isAgreed {
			t.Errorf("%s: %v, %v", c.name, quorum, agreed)
		}
	}
}
