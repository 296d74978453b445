package settlement

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/lifts"
)

// ErrTopUpChanged means that the top-up request (补交) being answered has changed or ended since it was displayed.
var ErrTopUpChanged = fault.New(fault.Conflict, "top_up_changed", "要补的钱有变动，请重新打开看一看")

// ErrOutdated rejects a home's answer to a top-up request (补交), because the lift's settlement is outdated and has to be
// computed again.
var ErrOutdated = fault.New(fault.Conflict, "settlement_outdated", "电梯的账要重新算，现在不用回话，请等新的结算")

// Answer is a home's acceptance or refusal of a request to pay more after a lift's settlement (补交). SettlementID and
// Part say which settlement, and which final share of the cost, the home was shown.
type Answer struct {
	Declines     bool
	SettlementID string
	Part         quantity.Fen
	SignedOn     quantity.Date // the date on a paper answer
	Scans        []string      // the file ids of a paper answer's scans
}

// TopUpFiles returns the key under which the scans of a paper form are attached. On that form, a home accepts or
// declines to pay more than its signed share of a lift (补交).
func TopUpFiles(paperID string) model.About { return model.About{Type: "top_up", ID: paperID} }

// AnswerTopUp records whether a resident agrees to pay more than the lift share that the home signed for (补交). Agreeing
// makes the extra amount a debt. The caller must own the home or, if the sellers kept the share when the home was sold,
// be one of them. A home that has declined can still accept, and repeating an answer changes nothing.
func (s *Service) AnswerTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, in Answer) error {
	switch tie, err := s.FindBinding(ctx, caller, of.PropertyID); {
	case of.KeptBy != "": // Only the sellers who kept the share can act on this pledge.
	case err != nil:
		return err
	case tie.Relation != model.RelationOwner:
		return lifts.ErrOwnersOnly
	case tie.Tenure == model.TenureOrganisation:
		return lifts.ErrWritingRequired
	}
	in.SignedOn = quantity.DateOf(s.Now())
	return s.changeTopUp(ctx, of, func(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine) error {
		_, err := s.insertTopUp(tx, a, line, in, model.TopUp{ID: store.NewID(), ResidentID: caller.ID})
		return err
	})
}

// EnterTopUp records a home's answer to a top-up request (补交) that was given on paper.
func (s *Service) EnterTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, in Answer) error {
	return s.changeTopUp(ctx, of, func(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine) error {
		if in.SignedOn > quantity.DateOf(s.Now()) || in.SignedOn < quantity.DateOf(a.Confirmed.ComputedAt) {
			return fault.InvalidField("body.signed_on", "签字日期不能早于这次结算，也不能在将来")
		}
		id := store.NewID()
		if isNew, err := s.insertTopUp(tx, a, line, in, model.TopUp{ID: id, PaperID: id, EnteredBy: caller.ID}); !isNew {
			return err
		}
		if err := files.Attach(tx, caller, TopUpFiles(id), in.Scans, "body.file_ids"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, funds.AboutPledge(of.ID).In(of.AreaCode),
			"enter_top_up", "")
	})
}

// revokeTopUp is the SQL that revokes a home's answer to a request to pay more for a lift (补交). When a lift's
// settlement (结算) is recomputed, the home's acceptance is copied to the new settlement. The statement therefore also
// revokes the answer in the earlier settlements, because an earlier settlement may come into effect again.
const revokeTopUp = `UPDATE top_ups SET revoked_at = ? WHERE revoked_at IS NULL
AND settlement_id IN (SELECT id FROM lift_settlements WHERE plan_id = ?)
AND pledge_id = ? AND paper_id = ? AND resident_id = ? AND accepted_on = ? AND declined = ? AND part >= ?`

func describeAnswer(t *model.TopUp) string {
	if t.Declined {
		return "不同意"
	}
	return "同意"
}

// RevokeTopUp revokes a home's latest answer to a request to pay more after a lift's final account (补交). It is for an
// answer that was entered or given by mistake. The answer's row is kept and marked as revoked.
func (s *Service) RevokeTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, reason string) error {
	return s.changeTopUp(ctx, of, func(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine) error {
		t := cmp.Or(line.Refusal, line.TopUp)
		if t == nil {
			return ErrTopUpChanged
		}
		err := tx.Exec(revokeTopUp, s.Now(), a.Plan().ID, t.PledgeID, t.PaperID, t.ResidentID, t.AcceptedOn, t.Declined,
			t.Part).Error
		if err != nil {
			return fmt.Errorf("revoke top-up %s: %w", t.ID, err)
		}
		if err := s.NotifyOfBalance(tx, a, line, "社区撤销了您家"+describeAnswer(t)+"补钱的记录："+reason); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, funds.AboutPledge(of.ID).In(of.AreaCode),
			"revoke_top_up", reason)
	})
}

func (s *Service) changeTopUp(ctx context.Context, of *model.Pledge,
	change func(*gorm.DB, *funds.LiftAccount, *funds.SettledLine) error) error {
	if of.PurposeType != model.ForLift {
		return ErrTopUpChanged
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		a, err := s.LockLiftAccount(tx, of.PurposeID)
		if err != nil {
			return err
		}
		line := a.FindPledge(of.ID).Standing.Line()
		if line == nil {
			return ErrTopUpChanged
		}
		return change(tx, a, line)
	})
}

// insertTopUp stores whether a home accepts the extra payment (补交) that a lift's final account (结算) asks of it, and
// notifies the residents who owe the pledge. If the home accepts and its pledge is already overdue, the due date moves
// to a week from today.
func (s *Service) insertTopUp(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine, in Answer,
	row model.TopUp) (isNew bool, err error) {
	switch {
	case a.Confirmed.Outdated:
		return false, ErrOutdated
	case a.IsSuspended():
		return false, lifts.ErrSuspended
	case in.SettlementID != a.Confirmed.ID, in.Part != line.Part, in.Declines && line.Requested() == 0:
		return false, ErrTopUpChanged
	case line.Requested() == 0, in.Declines && line.Refusal != nil:
		return false, nil
	}
	row.Declined = in.Declines
	row.SettlementID, row.PledgeID, row.Part, row.AcceptedOn = in.SettlementID, line.PledgeID, in.Part, in.SignedOn
	if err := tx.Create(&row).Error; err != nil {
		return false, fmt.Errorf("store a top-up of pledge %s: %w", row.PledgeID, err)
	}
	if row.Declined {
		err = s.NotifyOfBalance(tx, a, line,
			fmt.Sprintf("记下了，您家不同意为电梯多出%s元。改了主意还可以同意；记得不对请找社区", line.Requested()))
		return err == nil, err
	}
	today := quantity.DateOf(s.Now())
	err = tx.Exec("UPDATE pledges SET due_on = ? WHERE id = ? AND due_on <> '' AND due_on < ?",
		today.AddDays(funds.DueSoon), row.PledgeID, today).Error
	if err != nil {
		return false, fmt.Errorf("move the due date of pledge %s: %w", row.PledgeID, err)
	}
	err = s.notifyOfTopUp(tx, a, line, &row)
	return err == nil, err
}

func (s *Service) notifyOfTopUp(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine, row *model.TopUp) error {
	promise := fmt.Sprintf("同意为电梯多出%s元", line.Requested())
	if row.EnteredBy == "" {
		return s.NotifyOfBalance(tx, a, line, "记下了，您家"+promise+"。不对的话请找社区")
	}
	p := &a.FindPledge(line.PledgeID).Pledge
	return s.NotifyHolders(tx, p, funds.DescribeEntry(p, promise))
}

// carryTopUps copies the homes' agreements to pay more than their signed shares (补交) from a lift's previous settlement
// (结算) to the next one, as far as they still apply.
func carryTopUps(tx *gorm.DB, before *funds.LiftAccount, next *funds.Settlement) error {
	for i := range next.Homes {
		row := before.CarryTopUp(&next.Homes[i])
		if row == nil {
			continue
		}
		row.ID = store.NewID()
		row.SettlementID = next.ID
		if err := tx.Create(row).Error; err != nil {
			return fmt.Errorf("carry over the top-up of pledge %s: %w", row.PledgeID, err)
		}
	}
	return nil
}

// TopUpScans returns the scans of the paper forms on which homes answered a request for an extra payment (补交) in a
// lift's final account (结算). It maps each form's id to the file ids of its scans.
func (s *Service) TopUpScans(ctx context.Context, of *funds.Settlement) (map[string][]string, error) {
	papers := []string{""}
	for i := range of.Homes {
		papers = append(papers, of.Homes[i].ListPapers()...)
	}
	return files.IDsOf(s.DB.Read(ctx), TopUpFiles("").Type, papers)
}
