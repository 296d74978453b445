package bench

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
)

// BenchmarkAssembly compares an assembly of 12 questions, four of each method, with one yes/no motion before
// 2,000 voters. A submission is to cost at most 4 ballots (a ratio of 0.25), and the seal at most 12 seals.
func BenchmarkAssembly(b *testing.B) {
	const voters = 2_000
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, voters, 2)
		submitTo := func(m *model.Motion) func(int64) error {
			return func(i int64) error { return t.submit("assemblies", m.ID, answersOf(m, i)) }
		}
		sealed := t.open(twelveQuestions())
		castAll(b, voters, func(i int64) error { return t.cast(t.motions[0], i) })
		castAll(b, voters, submitTo(sealed))
		one, twelve := t.timeSeal(t.motions[0]), t.timeSeal(sealed.ID)
		submit := submitTo(t.open(twelveQuestions()))
		compare(b, 16,
			arm{"ballot", func(_ int, i int64) error { return t.cast(t.motions[1], i) }},
			arm{"submission", func(_ int, i int64) error { return submit(i) }})
		b.ReportMetric(twelve.Seconds(), "s/seal")
		b.ReportMetric(twelve.Seconds()/one.Seconds(), "×one-seal")
	})
}

func twelveQuestions() voting.Draft {
	var options []model.Option
	for _, code := range strings.Split("ABCDEFG", "") {
		options = append(options, model.Option{Code: code, Label: "选项" + code})
	}
	d := voting.Draft{Method: vote.Assembly, Title: "业主大会"}
	for i := range 12 {
		q := voting.Draft{Kind: model.Ordinary, Title: fmt.Sprint("议题", i+1), Text: "请选择"}
		switch i % 3 {
		case 1:
			q.Method, q.Contest = vote.ChooseOne, model.Contest{Options: options[:3]}
		case 2:
			q.Method, q.Contest = vote.Election, model.Contest{Options: options, Seats: 5}
		}
		d.Motions = append(d.Motions, q)
	}
	return d
}

// answersOf is the body of a submission; its comment makes each a new version.
func answersOf(m *model.Motion, i int64) string {
	var answers []string
	for _, q := range m.Motions() {
		var ticks []string
		for n := range q.Contest.Seats {
			ticks = append(ticks, `"`+q.Contest.Options[(int(i)+n)%len(q.Contest.Options)].Code+`"`)
		}
		answers = append(answers,
			fmt.Sprintf(`{"motion_id":%q,"choice":"agree","options":[%s]}`, q.ID, strings.Join(ticks, ",")))
	}
	return fmt.Sprintf(`{"comment":"%d","answers":[%s]}`, i, strings.Join(answers, ","))
}
