package evidence

import (
	"fmt"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model/rule/vote"
)

// checkQuestions verifies each motion (议题) in an evidence bundle: its counting rule, options and seats must be lawful.
// For an owners' assembly (业主大会), each motion's text must also match the signed digest.
func (c *check) checkQuestions() {
	m := c.sealed.Motion
	for i, q := range m.Questions {
		if !q.isLawful() || !m.IsAssembly() && (i > 0 || q.Kind != m.Kind) {
			c.found.addFinding("question_wrong", resultFile, "第 %d 项议题的规则、选项或名额不合规定", i+1)
		}
		if m.IsAssembly() && digestOf([]byte(c.questionTexts[q.ID])) != q.TextDigest {
			c.found.addFinding("text_changed", questionsFile, "第 %d 项议题的原文与封存结果中的摘要不符", i+1)
		}
		for _, o := range q.Options {
			if o.Withdrawn {
				c.remarked.addFinding("option_withdrawn", resultFile, "第 %d 项议题的“%s”在发布后退出，得票照计，不分配名额", i+1,
					truncatePrintable(o.Label))
			}
		}
	}
}

func (q Question) isLawful() bool {
	codes := slices.Compact(slices.Sorted(slices.Values(q.form().Codes)))
	if !q.VoteRule().Valid() || len(codes) != len(q.Options) {
		return false
	}
	switch q.Method {
	case vote.YesNo:
		return len(codes) == 0 && q.Seats == 0
	case vote.ChooseOne:
		return len(codes) > 1 && q.Seats == 1 && q.Alternates == 0
	case vote.Election:
		return 0 < q.Seats && q.Seats <= len(codes) && 0 <= q.Alternates && q.Alternates <= q.Seats
	case vote.Assembly:
	}
	return false
}

// checkMarks verifies that each ballot version's answers fit the questions and their options. A paper ballot may also
// be recorded as invalid, as a whole or on one question.
func (c *check) checkMarks() {
	form := slicex.Map(c.sealed.Motion.Questions, func(q Question) vote.Question { return q.form() })
	for i := range c.ballots {
		if l := &c.ballots[i]; !marksFit(form, l.Version) {
			c.found.addFinding("marks_wrong", lineName(ballotsFile, c.ballotAt[i]), "%s所选的议题或选项不合规定", voterOf(l))
		}
	}
}

func marksFit(form []vote.Question, v Version) bool {
	if len(v.Marks) > 0 && (len(v.Marks) != len(form) || v.Choice == vote.Invalid) {
		return false
	}
	for i, q := range form {
		mark := vote.MarkOn(q.MotionID, v.Choice, v.Marks)
		spoiled := mark.Choice == vote.Invalid && (v.Choice == vote.Invalid || v.SignedOn != "")
		known := spoiled || slices.Contains([]vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}, mark.Choice)
		if !known || len(v.Marks) > 0 && v.Marks[i].MotionID != q.MotionID || q.FindFlaw(mark) != vote.NoFlaw {
			return false
		}
	}
	return true
}

// checkLots verifies that each drawing of lots is signed for this result and breaks a tie that was to be decided by
// lot. It returns the valid ones.
func (c *check) checkLots(key *PublicKey, counted Sealed) (sound []Lot) {
	for i, lot := range c.lots {
		where := lineName(lotsFile, c.lotAt[i])
		_, fits := counted.SeatingAfter(lot)
		switch {
		case key == nil || !lot.IsSigned(key, string(c.resultText)):
			c.found.addFinding("lot_not_signed", where, "抽签记录的签名不成立，或者不属于这份封存结果")
		case !fits || slices.ContainsFunc(sound, func(l Lot) bool { return l.MotionID == lot.MotionID }):
			c.found.addFinding("lot_wrong", where, "抽中的不是票数相同的候选人，人数与空缺名额不符，或者这项议题不以抽签决定")
		default:
			sound = append(sound, lot)
		}
	}
	return sound
}

func listQuestionFigures(questions []QuestionResult) (all []figure) {
	for i, q := range questions {
		own := slices.Concat(q.Tally.listFigures(), q.Result.listFigures())
		for _, o := range q.Options {
			own = append(own, figure{"选项 " + truncatePrintable(o.Code), o.String() + " " + string(o.Standing)})
		}
		for _, f := range own {
			all = append(all, figure{fmt.Sprintf("第 %d 项议题 %s", i+1, f.name), f.value})
		}
	}
	return all
}
