package ballot

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// marking is the content of a ballot before validation. It holds the voter's choice, such as agree, and either the
// options ticked on a single motion or the answers to each motion of an owners' assembly (业主大会).
type marking struct {
	choice  vote.Choice
	options []string
	marks   []vote.Mark
	onPaper bool // On paper, a question may be blank or spoiled.
}

var flawWords = map[vote.Flaw]string{
	vote.NothingTicked:        "请至少选一项",
	vote.TickedTwice:          "同一项不能选两次",
	vote.UnknownOption:        "没有这一项",
	vote.TicksWithoutAgreeing: "都不同意、弃权或无效时不能再选其他项",
}

// loadForm loads the questions and options of a locked motion's ballot into m.form. It does nothing for a single motion
// without options.
func (s *Service) loadForm(tx *gorm.DB, m *lockedMotion) (err error) {
	if !m.IsPlain() {
		m.form, err = s.FormOf(tx, m.ID)
	}
	return err
}

// checkMarks validates what was marked on a ballot and returns it in its stored form: an overall choice and a list of
// answers. For an owners' assembly (业主大会) the list has one answer per question, in order, and the overall choice is
// only a placeholder, "abstain". If the whole ballot is invalid or every answer is spoiled, the choice is "invalid" and
// the list is empty.
func (m *lockedMotion) checkMarks(in marking) (vote.Choice, []vote.Mark, error) {
	switch {
	case m.IsAssembly() && in.choice == vote.Invalid:
		return vote.Invalid, nil, nil
	case m.IsAssembly() && (in.marks == nil || len(in.options) > 0):
		return "", nil, motion.ErrPartOfAssembly
	case m.IsAssembly():
		return m.checkAnswers(in)
	case len(in.marks) > 0:
		return "", nil, fault.InvalidField("body.marks", "这项表决不是业主大会，没有多项议题")
	}
	var q vote.Question
	if m.HasOptions() {
		q = m.form[0]
	}
	mark, err := checkMark(q, vote.Mark{Choice: in.choice, Options: in.options}, "body.options")
	if err != nil || len(mark.Options) == 0 {
		return in.choice, nil, err
	}
	return in.choice, []vote.Mark{mark}, nil
}

func (m *lockedMotion) checkAnswers(in marking) (vote.Choice, []vote.Mark, error) {
	marks := make([]vote.Mark, len(m.form))
	for i, given := range in.marks {
		location := fmt.Sprintf("body.marks[%d].", i)
		at := slices.IndexFunc(m.form, func(q vote.Question) bool { return q.MotionID == given.MotionID })
		switch {
		case at < 0:
			return "", nil, fault.InvalidField(location+"motion_id", "这次业主大会没有这项议题")
		case marks[at].Choice != "":
			return "", nil, fault.InvalidField(location+"motion_id", "这项议题填了两次")
		case given.Choice == "" || given.Choice == vote.Invalid && !in.onPaper:
			return "", nil, fault.InvalidField(location+"choice", "请选同意、不同意或弃权")
		}
		var err error
		if marks[at], err = checkMark(m.form[at], given, location+"options"); err != nil {
			return "", nil, err
		}
	}
	for i, q := range m.form {
		switch {
		case marks[i].Choice != "":
		case in.onPaper:
			marks[i] = vote.Mark{MotionID: q.MotionID, Choice: vote.Abstain}
		default:
			return "", nil, fault.InvalidField("body.marks", fmt.Sprintf("第%d题还没有回答", i+1))
		}
	}
	if !slices.ContainsFunc(marks, func(mark vote.Mark) bool { return mark.Choice != vote.Invalid }) {
		return vote.Invalid, nil, nil
	}
	return vote.Abstain, marks, nil
}

func checkMark(q vote.Question, mark vote.Mark, location string) (vote.Mark, error) {
	flaw := q.FindFlaw(mark)
	if flaw == vote.TooManyTicks {
		return mark, fault.InvalidField(location, fmt.Sprintf("最多选%d项", q.Seats))
	}
	if flaw == vote.UnknownOption {
		return mark, fault.UnknownCode(location, flawWords[flaw], q.Codes)
	}
	if flaw != vote.NoFlaw {
		return mark, fault.InvalidField(location, flawWords[flaw])
	}
	return vote.Mark{MotionID: q.MotionID, Choice: mark.Choice, Options: q.InPrintedOrder(mark.Options)}, nil
}

// checkVote validates a phone ballot's content and normalises it in place to its stored form.
func (m *lockedMotion) checkVote(v *Vote) (err error) {
	if v.Marks != nil && !m.IsAssembly() {
		return fault.ErrNotFound // The request used the endpoint for assemblies.
	}
	v.Choice, v.Marks, err = m.checkMarks(marking{choice: v.Choice, options: v.Options, marks: v.Marks})
	return err
}

// checkPaperMarks validates a paper ballot's content and normalises it in place to its stored form.
func (m *lockedMotion) checkPaperMarks(p *Paper) (err error) {
	p.Choice, p.Marks, err = m.checkMarks(marking{choice: p.Choice, options: p.Options, marks: p.Marks, onPaper: true})
	if p.Choice == vote.Invalid && p.InvalidReason == model.InvalidNone {
		p.InvalidReason = model.InvalidSpoiled
	}
	return err
}

func sameMarks(a, b []vote.Mark) bool { return vote.KeyOf(a) == vote.KeyOf(b) }
