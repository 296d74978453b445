package project

import (
	"maps"
	"slices"

	"gongdi/model/rule/way"
)

// IsProjectDue reports whether the next act of the street or the community opens a project for the estate (立项). That is
// so once the residents are willing and a scheme has been begun, or once the owners have passed a scheme.
//
// Choice: an estate that the policy rules out gets no project by itself, because opening one means asking the county.
func (p *Progress) IsProjectDue() bool {
	if p.Project.ID != "" || p.isRuledOut() {
		return false
	}
	_, plannedOn, votedOn := p.findFirstDays()
	hasDraft := p.Plan.ID != "" || slices.ContainsFunc(p.Buildings, func(b Building) bool { return b.Plan.ID != "" })
	hasBegun := hasDraft || plannedOn != "" || votedOn != ""
	isWanted := hasBegun && p.Willing.Outcome == Passed
	return isWanted || p.Scheme.Outcome == Passed
}

// ListDue returns, in order, the steps that the next act of the street or the community completes. A step is due if its
// conditions hold and the work after it has begun.
//
// Choice: the handover (金府办〔2021〕140号 三(四)) is the street's own act, and so is confirming a step that was sent back.
// Nothing is due in a project that was imported when it was already handed over, until somebody works on it.
func (p *Progress) ListDue() []Step {
	isDormant := p.Project.IsImported && !p.Project.IsWorkedOn
	isPast := isDormant && IsHandedOver(p.AcceptedOn, p.HandedOverOn, p.IsRejected)
	if p.Project.ID == "" || p.Project.StoppedOn != "" || isPast {
		return nil
	}
	stage, _ := p.findStage()
	facts := p.Facts
	facts.Done = maps.Clone(p.Done)
	var due []Step
	for _, step := range Steps {
		awaitsWorks := step == Design && stage.Step() == Design
		if facts.Done[step] || p.NeedsStreet(step) || awaitsWorks || len(facts.Missing(step)) > 0 {
			continue
		}
		facts.Done[step] = true
		due = append(due, step)
	}
	return due
}

// NeedsStreet reports whether only the street's own confirmation completes a step.
func (p *Progress) NeedsStreet(step Step) bool { return step == Acceptance || p.isSentBack(step) }

// AssumeDue returns the progress as it will be after the next act of the street or the community. Steps become due
// without such an act when a department enters the works or a period ends, and nobody is asked to confirm them. The
// evaluation is left open, because no later act is to be expected.
func (p *Progress) AssumeDue() Progress {
	after := *p
	after.Done = maps.Clone(p.Done)
	for _, step := range p.ListDue() {
		after.Done[step] = step != Evaluation
	}
	return after
}

func (p *Progress) isSentBack(step Step) bool {
	_, isSentBack := p.Project.SentBack[step]
	return isSentBack && !p.Done[step]
}

// describeSentBack says that a step was sent back, and why. It is empty for any other step.
func (p *Progress) describeSentBack(step Step) string {
	if !p.isSentBack(step) {
		return ""
	}
	return "“" + StepStageNames[step] + "”已退回（" + p.Project.SentBack[step] + "），须由街道重新确认"
}

// confirm returns the street's confirmation of a step whose conditions hold.
func (p *Progress) confirm(step Step) *way.Step {
	detail := "需要的条件已经齐备"
	if p.isSentBack(step) {
		detail = p.describeSentBack(step)
	}
	return &way.Step{Code: CodeComplete, Title: ConfirmWords[step], Detail: detail + "。", Role: way.Street,
		TargetID: p.Project.ID, Button: ConfirmWords[step], Link: p.projectLink(CodeComplete)}
}

// listSentBack returns the steps that were sent back, with their reasons, except one whose confirmation is next.
func (p *Progress) listSentBack(next *way.Step) []Lack {
	var lacking []Lack
	for _, step := range Steps {
		isNext := next != nil && next.Code == CodeComplete && next.Title == ConfirmWords[step]
		if p.isSentBack(step) && !isNext && p.Project.StoppedOn == "" {
			lacking = append(lacking, Lack{Code: codeSentBack, Message: p.describeSentBack(step), Link: p.projectLink(""),
				Stage: lastStageOf[step]})
		}
	}
	return lacking
}
