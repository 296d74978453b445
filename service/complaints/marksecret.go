package complaints

import (
	"context"

	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// MarkSecret makes a stored case secret (改为保密), or marks it as about the community, which makes it secret too. Neither
// can be taken back. Repeating the call changes nothing.
func (s *Service) MarkSecret(ctx context.Context, caller model.Caller, id string, isAboutCommunity bool,
	words string) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error { return d.markSecret(isAboutCommunity, words) })
}

func (d *runningStep) markSecret(isAboutCommunity bool, words string) error {
	c := d.c
	addsCommunity := isAboutCommunity && !c.AboutCommunity
	if c.Secret && !addsCommunity {
		return nil
	}
	if !c.Secret {
		if err := d.makeSecret(d.tx, c); err != nil {
			return err
		}
	}
	if err := d.reloadSecrecy(); err != nil {
		return err
	}
	detail := ""
	if addsCommunity {
		c.AboutCommunity = true
		detail = aboutCommunityWords
		handled := d.chain.handled()
		if err := d.updateCase(d.tx, c); err != nil {
			return err
		}
		if err := d.takeFromCommunity(handled); err != nil {
			return err
		}
	}
	c.UpdatedAt = d.at
	d.act = StepRequest{Step: model.StepMarkSecret, Words: words}
	d.step = model.ComplaintStep{Step: model.StepMarkSecret, Detail: detail}
	return d.saveStep()
}

// followLaterWish hides the reporter as far as the words of the current step ask.
func (d *runningStep) followLaterWish() error {
	if err := d.followWish(d.tx, d.c, d.act.Words); err != nil {
		return err
	}
	return d.reloadSecrecy()
}

// reloadSecrecy reads again what is hidden in the cases into which the current one is merged. They follow its wish if
// one was split from the other, and the step may yet store them.
func (d *runningStep) reloadSecrecy() error {
	for _, host := range d.chain {
		if host.ID == d.c.ID {
			continue
		}
		stored, err := readCase(d.tx, host.ID)
		if err != nil {
			return err
		}
		host.Secret = stored.Secret
		host.Anonymous = stored.Anonymous
		host.OutwardText = stored.OutwardText
		host.OutwardPlace = stored.OutwardPlace
	}
	return nil
}

// takeFromCommunity returns an open case to the street if the community leads it although it is about the community.
// The case awaits its assignment again, and keeps its deadline.
func (d *runningStep) takeFromCommunity(c *model.Complaint) error {
	if !c.Status.Open() || !model.IsCommunityHandler(c.DepartmentCode) {
		return nil
	}
	if isAbout, err := isAboutCommunity(d.tx, c); err != nil || !isAbout {
		return err
	}
	if err := d.notifyOfRecall(c); err != nil {
		return err
	}
	taken := &runningStep{Service: d.Service, tx: d.tx, c: c, at: d.at}
	if err := taken.prepareStep(StepRequest{}); err != nil {
		return err
	}
	c.Status = complaint.Accepted
	clearAssignment(c)
	setLead(c, taken.r.departments[model.StreetDepartment]) // in case its category is retired
	if err := taken.releaseDirectAnswer(); err != nil {
		return err
	}
	step := &model.ComplaintStep{Step: model.StepRecall, OpenToResident: true, Detail: "由街道重新安排，期限不变"}
	return d.insertStep(d.tx, d.caller, c, step, "")
}

// notifyOfRecall tells the community to stop working on a case, without saying why.
func (d *runningStep) notifyOfRecall(c *model.Complaint) error {
	return messages.NotifyCommunity(d.tx, c.AreaCode, messages.Notification{Kind: "case_transferred",
		AboutType: "former_complaint", AboutID: c.ID, PushText: "一件诉求已由街道收回",
		Text: "诉求 " + c.Number + " 已由街道收回，社区不用再办理"}, d.at)
}
