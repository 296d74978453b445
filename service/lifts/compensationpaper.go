package lifts

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// Errors for entering a home's 补偿协议.
var (
	ErrAnsweredLater   = fault.New(fault.Conflict, "answered_later", "本户在这份协议之后另有答复，以后来的为准")
	ErrAnsweredSameDay = fault.New(fault.Conflict, "answered_same_day", "业主当天在手机上作了相反的答复，请先问清哪一个在后")
)

// CompensationPaper is a home's own 补偿协议, as a clerk enters it.
type CompensationPaper struct {
	CompensationReply
	SignedOn     quantity.Date
	Scans        []string
	IsAfterPhone bool // the clerk states that it was signed after the owner's phone answer of the same day
}

// EnterCompensation stores a home's 补偿协议. It needs no second check, because it binds the home to nothing; the owners
// are told instead, and can deny it.
func (s *Service) EnterCompensation(ctx context.Context, caller model.Caller, planID, propertyID string,
	in CompensationPaper) (*Compensation, error) {
	voteClose, err := s.findVoteCloseFor(ctx, planID, in.CompensationReply)
	if err != nil {
		return nil, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Compensation, error) {
		p, before, err := s.lockCompensation(tx, planID, propertyID, in.Version)
		if err != nil {
			return nil, err
		}
		if err := s.checkPaper(p, before, in); err != nil {
			return nil, err
		}
		row := s.newAnswer(p, before, in.Accept)
		row.EnteredBy = caller.ID
		row.AnsweredOn = in.SignedOn
		switch {
		case before.isRepeatedBy(row):
			row = before.counted
		case in.SignedOn < before.AnsweredOn: // It says the same as the later answer, whose concern it shares.
			row.CaseID = before.counted.CaseID
			err = s.storePaper(tx, p, before, row)
		default:
			home := &registry.BoundHome{PropertyID: propertyID, EstateID: p.Plan.EstateID, Label: before.Label}
			if err = s.followAnswer(ctx, tx, caller, home, row, newConcern(row, "", voteClose)); err == nil {
				err = s.storePaper(tx, p, before, row)
			}
		}
		if err != nil {
			return nil, err
		}
		if err := files.Attach(tx, caller, FilesOf(row.ID), in.Scans, "body.scan_file_ids"); err != nil {
			return nil, err
		}
		err = s.Audit.RecordOn(ctx, tx, caller, model.SignLifts, &p.Plan, "enter_compensation", before.Label)
		if err != nil {
			return nil, err
		}
		return s.FindCompensation(tx, p, propertyID)
	})
}

// checkPaper validates a paper's date, and refuses a paper that contradicts a later answer.
func (s *Service) checkPaper(p *Plan, before *Compensation, in CompensationPaper) error {
	isAfterClose := !before.IsOpen() && in.SignedOn > before.ClosedOn
	switch {
	case in.SignedOn == "":
		return fault.InvalidField("body.signed_on", "请填写签字日期")
	case in.SignedOn > quantity.DateOf(s.Now()):
		return fault.InvalidField("body.signed_on", "签字日期不能在将来")
	case in.SignedOn < quantity.DateOf(p.Plan.CreatedAt).AddDays(-366):
		return fault.InvalidField("body.signed_on", "比方案早一年以上，请核对年份")
	case isAfterClose && !in.Accept:
		return ErrCompensationClosed
	case before.counted == nil || before.counted.Accept == in.Accept:
		return nil
	case isAfterClose:
		return ErrCompensationClosed
	case in.SignedOn < before.AnsweredOn:
		return ErrAnsweredLater.WithDetail("本户" + before.AnsweredOn.Words() + "另有答复，晚于这份协议，以后来的为准")
	case in.SignedOn == before.AnsweredOn && !before.IsOnPaper && !in.IsAfterPhone:
		return ErrAnsweredSameDay
	}
	return nil
}

// storePaper stores a paper and tells the home's owners of it.
func (s *Service) storePaper(tx *gorm.DB, p *Plan, c *Compensation, row *model.LiftCompensation) error {
	if err := store.Create(tx, "store a paper on compensation", row); err != nil {
		return err
	}
	n := messages.Notification{Kind: messages.SignatureEntered, AboutType: "lift_plan", AboutID: p.Plan.ID,
		PushText: "社区录入了您家的签字，请看一看",
		Text: "社区录入了您家的补偿协议：" + DescribeAnswer(row) + "\n" + c.Label + "，" + row.AnsweredOn.Words() + "签的。" +
			messages.DenialAdvice}
	if err := registry.SendToOwners(tx, row.PropertyID, n, row.At); err != nil {
		return err
	}
	return s.TextOwners(tx, &p.Plan, row.PropertyID)
}

// DescribeAnswer returns an answer on a compensation in everyday Chinese, such as 接受10,000元.
func DescribeAnswer(row *model.LiftCompensation) string {
	if row.Accept {
		return "接受" + row.Amount.Words()
	}
	return "不接受" + row.Amount.Words()
}

const paperOnCompensation = `SELECT * FROM lift_compensations WHERE id = ? AND plan_id = ? AND property_id = ?
AND entered_by <> ''`

// TakeBackCompensation invalidates a 补偿协议 that was entered by mistake, so that the home's earlier answer counts again.
// The row stays, because a denial may cite it, and gets its own id as EndingID. A repeat changes nothing.
func (s *Service) TakeBackCompensation(ctx context.Context, caller model.Caller, planID, propertyID,
	paperID string) (*Compensation, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Compensation, error) {
		held, err := s.lockAnyPlan(tx, planID)
		if err != nil {
			return nil, err
		}
		row, err := store.One[model.LiftCompensation](tx, "a paper on compensation", paperOnCompensation, paperID, planID,
			propertyID)
		if err != nil {
			return nil, err
		}
		p, err := readVersion(tx, held, 0)
		if err != nil {
			return nil, err
		}
		if row.EndingID == "" {
			if err := s.takeBackPaper(ctx, tx, caller, p, row); err != nil {
				return nil, err
			}
		}
		c, err := s.FindCompensation(tx, p, propertyID)
		if err == nil && c == nil {
			return nil, ErrNotCompensated
		}
		return c, err
	})
}

func (s *Service) takeBackPaper(ctx context.Context, tx *gorm.DB, caller model.Caller, p *Plan,
	row *model.LiftCompensation) error {
	if err := s.invalidateAnswer(ctx, tx, caller, row, row.ID); err != nil {
		return err
	}
	label := p.shareOrNone(row.PropertyID).Label
	n := messages.Notification{Kind: messages.SignatureEntered, AboutType: "lift_plan", AboutID: p.Plan.ID,
		PushText: "社区撤回了录错的签字",
		Text:     "社区录错了您家的补偿协议，已经撤回\n" + label + "，“" + DescribeAnswer(row) + "”不算数。"}
	if err := registry.SendToOwners(tx, row.PropertyID, n, s.Now()); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.SignLifts, &p.Plan, "take_back_compensation", label)
}

// invalidateAnswer ends an answer that was not the home's, and undoes what it did to the home's concern: one that only
// this answer opened is closed, and one that it closed awaits its answer again.
func (s *Service) invalidateAnswer(ctx context.Context, tx *gorm.DB, caller model.Caller, row *model.LiftCompensation,
	endingID string) error {
	if err := markAnswers(tx, []string{row.ID}, endingID); err != nil || row.CaseID == "" {
		return err
	}
	answers, err := readAnswers(tx, row.PlanID)
	if err != nil {
		return err
	}
	var last storedAnswer
	isRaised := false
	for _, a := range answers {
		if a.PropertyID == row.PropertyID {
			last = a
			isRaised = isRaised || a.CaseID == row.CaseID
		}
	}
	switch {
	case !row.Accept && !isRaised:
		_, err = s.Complaints.CloseConcern(ctx, tx, caller, row.CaseID, "“不接受补偿”登记有误，已撤回")
	case row.Accept && !last.Accept && last.CaseID == row.CaseID:
		err = s.Complaints.ResumeConcern(ctx, tx, caller, row.CaseID, "“接受补偿”的登记不算数，继续办理")
	}
	return err
}

func markAnswers(tx *gorm.DB, ids []string, endingID string) error {
	if len(ids) == 0 {
		return nil
	}
	return store.Exec(tx, "mark answers on compensation", "UPDATE lift_compensations SET ending_id = ? WHERE id IN ?",
		endingID, ids)
}
