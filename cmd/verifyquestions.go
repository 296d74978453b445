package cmd

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

func printCount(out *printer, t evidence.Tally, agreeing, opposing string) {
	out.printLine("参与 %d 人 %s ㎡；%s %d 人 %s ㎡；%s %d 人 %s ㎡；弃权 %d 人 %s ㎡；无效 %d 人 %s ㎡",
		t.Participating.Heads, t.Participating.Area, agreeing, t.Agree.Heads, t.Agree.Area,
		opposing, t.Oppose.Heads, t.Oppose.Area, t.Abstain.Heads, t.Abstain.Area, t.Invalid.Heads, t.Invalid.Area)
}

// printQuestions prints the recount of each question on the ballot, with its options and any drawing of lots (抽签).
func printQuestions(out *printer, r evidence.Report) {
	for i, counted := range r.Questions {
		q := r.Sealed.Motion.Questions[i]
		if r.Sealed.Motion.IsAssembly() {
			out.printLine("议题 %d：%s（%s）", i+1, q.Title, q.ID)
		}
		if q.Method.HasOptions() {
			printCount(out, counted.Tally, "有所选", "都不同意")
		} else {
			printCount(out, counted.Tally, "同意", "反对")
		}
		for n, o := range counted.Options {
			out.printLine("  %s %d 人 %s ㎡ %s", q.Options[n].Label, o.Heads, o.Area, evidenceWords[string(o.Standing)])
		}
		out.printLine("重新计算的结论：%s", evidenceWords[string(counted.Result.Outcome)])
		for _, lot := range r.Lots {
			if lot.MotionID == q.ID {
				out.printLine("%s 抽签，%d 人见证，抽中：%s", lot.DrawnOn, lot.Witnesses, labelsOf(q, lot.Drawn))
			}
		}
	}
}

func labelsOf(q evidence.Question, codes []string) string {
	var labels []string
	for _, o := range q.Options {
		if slices.Contains(codes, o.Code) {
			labels = append(labels, o.Label)
		}
	}
	return strings.Join(labels, "、")
}

// describeBallot returns the choice of a ballot version in Chinese, for each question if there are several.
func describeBallot(m evidence.Motion, v *evidence.Version) string {
	if len(m.Questions) == 0 {
		return evidenceWords[string(v.Choice)]
	}
	answers := make([]string, len(m.Questions))
	for i, q := range m.Questions {
		switch mark := vote.MarkOn(q.ID, v.Choice, v.Marks); {
		case len(mark.Options) > 0:
			answers[i] = labelsOf(q, mark.Options)
		case mark.Choice == vote.Oppose && q.Method.HasOptions():
			answers[i] = "都不同意"
		default:
			answers[i] = evidenceWords[string(mark.Choice)]
		}
		if m.IsAssembly() {
			answers[i] = fmt.Sprintf("议题 %d %s", i+1, answers[i])
		}
	}
	return strings.Join(answers, "；")
}
