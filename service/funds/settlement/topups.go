package settlement

import (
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
	"gongdi/service/messages"
)

// ErrTopUpChanged refuses an answer to a request that no longer stands as it was read.
var ErrTopUpChanged = fault.New(fault.Conflict, "top_up_changed", "要补的钱有变动，请重新打开看一看")

// Acceptance is a home's yes to the part that it has read in a settlement.
type Acceptance struct {
	SettlementID string
	Part         quantity.Fen
	SignedOn     quantity.Date // of a paper
	Scans        []string      // of a paper
}

// TopUpFiles is what the scans of an acceptance belong to.
func TopUpFiles(paperID string) model.About { return model.About{Type: "top_up", ID: paperID} }

// AcceptTopUp makes what lies above the signed share owed. Only an owner can accept; a repeat changes nothing.
func (s *Service) AcceptTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, in Acceptance) error {
	switch tie, err := s.TieTo(ctx, caller, of.PropertyID); {
	case of.KeptBy != "": // only the sellers who keep the share can act on it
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

// EnterTopUp records an acceptance on paper.
func (s *Service) EnterTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, in Acceptance) error {
	return s.changeTopUp(ctx, of, func(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine) error {
		if in.SignedOn > quantity.DateOf(s.Now()) || in.SignedOn < quantity.DateOf(a.Current.ComputedAt) {
			return fault.InvalidField("body.signed_on", "签字日期不能早于这次结算，也不能在将来")
		}
		id := store.NewID()
		if isNew, err := s.insertTopUp(tx, a, line, in, model.TopUp{ID: id, PaperID: id, EnteredBy: caller.ID}); !isNew {
			return err
		}
		if err := files.Attach(tx, caller, TopUpFiles(id), in.Scans, "body.file_ids"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.KeepFunds, funds.AboutPledge(of.ID).In(of.AreaCode),
			"enter_top_up", "")
	})
}

// RevokeTopUp takes back an acceptance that was entered or given by mistake; its row stays.
func (s *Service) RevokeTopUp(ctx context.Context, caller model.Caller, of *model.Pledge, reason string) error {
	return s.changeTopUp(ctx, of, func(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine) error {
		if line.TopUp == nil {
			return ErrTopUpChanged
		}
		if err := tx.Exec("UPDATE top_ups SET revoked_at = ? WHERE id = ?", s.Now(), line.TopUp.ID).Error; err != nil {
			return fmt.Errorf("revoke top-up %s: %w", line.TopUp.ID, err)
		}
		if err := s.notifyOfBalance(tx, a, line, "社区撤销了您家同意补钱的记录："+reason); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.KeepFunds, funds.AboutPledge(of.ID).In(of.AreaCode),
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
		line := a.FindPledge(of.ID).Standing.Settled
		if line == nil {
			return ErrTopUpChanged
		}
		return change(tx, a, line)
	})
}

// insertTopUp stores an acceptance and tells the owners. A due date that has passed moves a week ahead.
func (s *Service) insertTopUp(tx *gorm.DB, a *funds.LiftAccount, line *funds.SettledLine, in Acceptance,
	row model.TopUp) (isNew bool, err error) {
	if in.SettlementID != a.Current.ID || in.Part != line.Part {
		return false, ErrTopUpChanged
	}
	if line.Requested() == 0 {
		return false, nil
	}
	row.SettlementID, row.PledgeID, row.Part, row.AcceptedOn = in.SettlementID, line.PledgeID, in.Part, in.SignedOn
	if err := tx.Create(&row).Error; err != nil {
		return false, fmt.Errorf("store a top-up of pledge %s: %w", row.PledgeID, err)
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
		return s.notifyOfBalance(tx, a, line, "记下了，您家"+promise+"。不对的话请找社区")
	}
	p := a.FindPledge(line.PledgeID).Pledge
	residents, err := s.ResidentsToTell(tx, []model.Pledge{p})
	if err != nil {
		return err
	}
	return messages.Send(tx, residents[p.ID], funds.DescribeEntry(&p, promise), s.Now())
}

// carryTopUps keeps acceptances for the next settlement, up to the lower of the two parts.
func carryTopUps(tx *gorm.DB, before *funds.LiftAccount, next *funds.Settlement) error {
	for i := range next.Homes {
		line := &next.Homes[i]
		p := before.FindPledge(line.PledgeID)
		if p == nil || p.Standing.Settled == nil || p.Standing.Settled.TopUp == nil || line.Part <= line.Share {
			continue
		}
		row := *p.Standing.Settled.TopUp
		row.ID, row.SettlementID, row.Part = store.NewID(), next.ID, min(row.Part, line.Part)
		if err := tx.Create(&row).Error; err != nil {
			return fmt.Errorf("carry over the top-up of pledge %s: %w", p.ID, err)
		}
	}
	return nil
}

// TopUpScans returns the file ids of a settlement's acceptances on paper, by paper.
func (s *Service) TopUpScans(ctx context.Context, of *funds.Settlement) (map[string][]string, error) {
	papers := []string{""}
	for i := range of.Homes {
		if t := of.Homes[i].TopUp; t != nil {
			papers = append(papers, t.PaperID)
		}
	}
	return files.IDsOf(s.DB.Read(ctx), TopUpFiles("").Type, papers)
}
