package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// DangerAnswer is a reporter's answer when asked whether the danger (险情) in their complaint still exists.
type DangerAnswer string

// The reporter's answers to the question whether a danger (险情) still exists. Only DangerPast, which says that it is
// over, can downgrade the danger.
const (
	DangerPresent DangerAnswer = "yes"
	DangerUnsure  DangerAnswer = "unsure"
	DangerAbsent  DangerAnswer = "no"
	DangerPast    DangerAnswer = "past"
)

// DangerQuestion is the follow-up question that asks a reporter whether the reported danger (险情) still exists.
type DangerQuestion struct {
	Text    string
	Hint    string
	Answers []DangerOption
}

// DangerOption is one answer, with its label, to the question whether a reported danger (险情) still exists.
type DangerOption struct {
	Code  DangerAnswer
	Label string
}

var errNotAsked = fault.New(fault.Conflict, ErrStep.Code, "这件事现在不按急事办。还有危险的，请先打电话，再点“补充情况”")

var dangerQuestions = map[model.Danger]struct{ text, hint, yes, no string }{
	model.GasDanger:      {"现在还闻得到煤气味吗？", "安全了再答，不要回去闻", "闻得到", "闻不到"},
	model.ElectricDanger: {"现在还漏电、冒火花吗？", "离远了再答，不要去试", "还有", "没看到"},
	model.FallingDanger:  {"现在还有要掉、要倒的吗？", "离远了再答，不要走近看", "还有", "没看到"},
	model.TrappedInLift:  {"现在还有人困在电梯里吗？", "打完电话再答", "还有人", "没有人"},
	model.FireDanger:     {"现在还看得到火或烟吗？", "安全了再答，不要回去看", "看得到", "看不到"},
	model.ShaftDanger:    {"现在口子还敞着吗？", "不要走到边上去看", "还敞着", "盖上了"},
	model.InjuryDanger:   {"现在还有人等着救吗？", "打完电话再答", "还有人", "没有人"},
}

func newDangerQuestion(kind model.Danger, offersPast bool) *DangerQuestion {
	words := dangerQuestions[kind]
	answers := []DangerOption{{DangerPresent, words.yes}, {DangerUnsure, "说不准"}, {DangerAbsent, words.no}}
	if offersPast {
		answers = append(answers, DangerOption{DangerPast, "是以前的事，已经没事了"})
	}
	return &DangerQuestion{Text: words.text, Hint: words.hint, Answers: answers}
}

// findDangerQuestion returns the follow-up question about a danger that the case's reporter has not yet answered, or
// nil.
func findDangerQuestion(c *model.Complaint) *DangerQuestion {
	if !c.DangerAsked || c.Danger == model.NoDanger {
		return nil
	}
	return newDangerQuestion(c.Danger, c.DangerLowerable)
}

// mayBePast reports whether a resident may answer that a danger (险情) detected in their complaint's text is already
// over. tapped is the danger that the resident selected on the form, if any. The result is false if they selected a
// danger, or if a danger of gas, fire or injury is detected in the text.
func mayBePast(tapped model.Danger, text string, written time.Time) bool {
	isGrave := func(kind string) bool {
		return slices.Contains([]model.Danger{model.GasDanger, model.FireDanger, model.InjuryDanger}, model.Danger(kind))
	}
	return tapped == model.NoDanger && !slices.ContainsFunc(complaint.FindDangers(text, quantity.DateOf(written)), isGrave)
}

// isUntouched reports whether a case's history shows that it never left the status Submitted, and that no other case
// was merged into it.
func isUntouched(history []model.ComplaintStep) bool {
	return !slices.ContainsFunc(history, func(step model.ComplaintStep) bool {
		return step.Status != complaint.Submitted || isAbsorption(step)
	})
}

// formatDangerAnswer builds the text of a resident's message that answers the follow-up question about a danger (险情) in
// their complaint. The text is the question, the chosen answer and then the resident's own words.
func formatDangerAnswer(c *model.Complaint, m Message) (string, error) {
	kind := cmp.Or(c.Danger, c.SuspectedDanger)
	if kind == model.NoDanger {
		return "", errNotAsked
	}
	question := newDangerQuestion(kind, true)
	var offered []DangerAnswer
	for _, option := range question.Answers {
		offered = append(offered, option.Code)
		if option.Code == m.Answer {
			return strings.TrimSpace(question.Text + "答：" + option.Label + "\n" + m.Text), nil
		}
	}
	return "", fault.UnknownCode("body.danger_answer", "没有这个回答", offered)
}

// applyDangerAnswer applies a reporter's answer to the question of whether there is a danger (险情) now.
//   - DangerPresent confirms the danger. If the danger was only suspected (c.SuspectedDanger), the case is now marked
//     as a real danger.
//   - DangerPast turns the danger into a merely suspected danger (疑似险情), but only if c.DangerLowerable is set. That
//     flag means that the danger was detected from the reporter's text alone.
func (d *runningStep) applyDangerAnswer(answer DangerAnswer) error {
	c := d.c
	c.DangerAsked = false
	switch {
	case answer == DangerPresent && c.Danger == model.NoDanger:
		return d.raiseReportedDanger(c.SuspectedDanger)
	case answer == DangerPresent:
		c.DangerLowerable = false
	case answer == DangerPast && c.DangerLowerable:
		return d.lowerDanger()
	}
	return d.updateCase(d.tx, c)
}

// lowerDanger downgrades a case's danger to a suspected danger (疑似险情), and notifies the staff who were alerted to it.
func (d *runningStep) lowerDanger() error {
	c := d.c
	alarmed := *c
	holdMissedDeadline(c, d.at)
	clearDanger(c)
	cancelRobot(c)
	c.SuspectedDanger = alarmed.Danger
	if err := d.proposeWithoutDanger(); err != nil {
		return err
	}
	renewTerm(c, d.at, d.cal)
	if err := d.updateCase(d.tx, c); err != nil {
		return err
	}
	step := &model.ComplaintStep{Step: model.StepClearDanger, OpenToResident: true,
		Detail: "反映人说是以前的事，改为疑似险情，" + describeDue(c, d.at)}
	if err := d.insertStep(d.tx, d.caller, c, step, ""); err != nil {
		return err
	}
	return d.notifyOffice(d.tx, &alarmed, model.StepClearDanger, step.Detail, d.at)
}

// proposeWithoutDanger proposes a case's category from its text again, ignoring the keywords for dangers (险情). It does
// nothing if the category was chosen by hand at filing.
func (d *runningStep) proposeWithoutDanger() error {
	c := d.c
	if c.ProposedCategory == "" {
		return nil
	}
	words, err := d.Vault.Decrypt(caseWords, c.Words)
	if err != nil {
		return fmt.Errorf("read case %s: %w", c.ID, err)
	}
	estate, err := d.findEstate()
	if err != nil {
		return err
	}
	setProposal(c, d.r.newProposal(complaint.SuggestCategories(words, d.r.day)))
	return d.r.followCategory(c, estate)
}

// findDangerToCall returns the kind of danger (险情) for which a case's page shows emergency telephone numbers. The
// numbers are still shown if the reporter has since said that there is no danger.
func findDangerToCall(o *CaseView) model.Danger {
	wasLowered := slices.ContainsFunc(o.Steps, func(step StepView) bool {
		return step.Step == model.StepClearDanger && step.ActorKind == string(model.ResidentSession)
	})
	if wasLowered {
		return cmp.Or(o.Danger, o.SuspectedDanger)
	}
	return o.Danger
}
