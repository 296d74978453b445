package funds

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/registry"
)

// Errors returned when a pledge (认缴), which is a promise to contribute money, cannot be made or changed.
var (
	ErrVersionPast     = fault.New(fault.Conflict, "plan_outdated", "方案已有新版本，请看过以后再答应出钱")
	ErrSigned          = fault.New(fault.Conflict, "agreement_signed", "本户已签署费用分摊协议，答应出的钱不能再撤回或更改")
	ErrPledgeOver      = fault.New(fault.Conflict, "pledge_over", "这笔钱已经撤回、失效或退还")
	ErrOwnerHasPledged = fault.New(fault.Conflict, "owner_has_pledged", "产权人已经自己答应出资；如要更改，请由本人办理，或者先代为撤回")
	ErrMoneyCameIn     = fault.New(fault.Conflict, "money_came_in", "这笔钱已有到账登记，请与社区联系办理")
	ErrPledgeConfirmed = fault.New(fault.Conflict, "pledge_confirmed", "这笔钱已经确认")
)

// Draft is the input for a new pledge (认缴).
type Draft struct {
	Purpose     model.Purpose
	Version     int // the version of the lift plan that the pledger saw
	Contributor model.Contributor
	PropertyID  string
	Name        string
	Parts       []model.PledgePart
	Most        *quantity.Fen
	LeastHomes  *int
	DueOn       quantity.Date
	Ground      model.FiscalGround
	Giver       model.Payer // the giver of a gift that staff enter; empty means all living owners
	Offer       model.OfferKind
	Note        string
}

// PledgeView is a pledge (认缴) with its parts and its computed state.
type PledgeView struct {
	model.Pledge
	Parts           []model.PledgePart
	Standing        PledgeState
	ContributorName string // the decrypted name of a contributor that is not a household
	PayTo           model.PayAccount
	Holder          *PayerNames // for staff: the people who owe the pledge and get its refunds
	Own             *OwnView    // set when a resident views the pledge
	signed          bool        // the pledge is a lift share that the home has signed for

	CollectionTitle string
	Advance         quantity.Fen // the part of a lift share that comes back when the subsidy arrives

	Arriving      quantity.Fen // the sum of the receipts that await their second check
	arrivingMoney quantity.Fen // Arriving without goods and labour
}

func sumParts(parts []model.PledgePart) (sum quantity.Fen) {
	return slicex.Sum(parts, func(part model.PledgePart) quantity.Fen { return part.Amount })
}

// author identifies who makes a pledge: a resident, or a member of staff on somebody's behalf.
type author struct {
	resident, staff string
	relation        model.Relation
}

// MakePledge stores a resident's pledge (认缴) to a lift or to the estate's renewal works.
//
// A pledge to a lift must be on the plan's current version, and normally replaces the home's earlier pledge. Once the
// home has signed the cost agreement, its pledge to pay its share of the cost cannot be replaced, though a voluntary
// gift still can.
//
// A pledge to an estate replaces what the same person pledged earlier from the same funding sources, except in a
// fund-raising collection (筹资). An offer of labour or goods replaces only an earlier offer of the same kind.
func (s *Service) MakePledge(ctx context.Context, caller model.Caller, relation model.Relation,
	d Draft) (*PledgeView, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*PledgeView, error) {
		p, err := purposeOf(tx, d.Purpose)
		if err != nil {
			return nil, err
		}
		if p.Type == model.ForLift {
			if err := p.checkVersion(d.Version); err != nil {
				return nil, err
			}
		}
		out, err := s.insertPledge(tx, p, d, author{resident: caller.ID, relation: relation})
		if err != nil {
			return nil, err
		}
		return out, s.moderateNote(tx, caller, out)
	})
}

// checkVersion returns an error unless version is the current version of the lift plan. For an older version the error
// is ErrVersionPast.
func (p *Purpose) checkVersion(version int) error {
	switch {
	case version < 1 || version > p.Version:
		return fault.InvalidField("body.plan_version", "没有这个版本")
	case version < p.Version:
		return ErrVersionPast.WithExtra("version", p.Version)
	}
	return nil
}

// Enter stores a pledge that staff enter on a contributor's behalf, notifies the owners if it is a home's pledge, and
// writes an audit record.
func (s *Service) Enter(ctx context.Context, caller model.Caller, p *Purpose, d Draft) (*PledgeView, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*PledgeView, error) {
		if d.Version != 0 {
			if err := p.checkVersion(d.Version); err != nil {
				return nil, err
			}
		}
		out, err := s.insertPledge(tx, p, d, author{staff: caller.ID, relation: model.RelationOwner})
		if err != nil {
			return nil, err
		}
		if err := s.moderateNote(tx, caller, out); err != nil {
			return nil, err
		}
		if err := s.notifyOfPledge(tx, out); err != nil {
			return nil, err
		}
		return out, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, AboutPledge(out.ID).In(out.AreaCode), "enter", "")
	})
}

// AboutPledge returns the reference to a pledge that is used in the audit log.
func AboutPledge(id string) model.About { return model.About{Type: "pledge", ID: id} }

func (s *Service) insertPledge(tx *gorm.DB, p *Purpose, d Draft, by author) (*PledgeView, error) {
	if err := d.validateOffer(p.Type); err != nil {
		return nil, err
	}
	if err := CheckYear("body.due_on", d.DueOn); err != nil {
		return nil, err
	}
	if err := s.LockLedger(tx, p.Purpose); err != nil {
		return nil, err
	}
	row := s.newPledge(p, d, by)
	state, err := s.stateOf(tx, &row)
	if err != nil {
		return nil, err
	}
	if err := state.refuseEnded(); err != nil {
		return nil, err
	}
	if row.Label, err = labelOf(tx, p, d.PropertyID); err != nil {
		return nil, err
	}
	if d.PropertyID != "" {
		if err := registry.CheckNotRetired(s.DB, tx, d.PropertyID); err != nil {
			return nil, err
		}
	}
	if !state.joinsLift(d.PropertyID) {
		return nil, lifts.ErrNotJoined
	}
	parts := joinParts(d.Parts)
	if by.staff != "" {
		if err := s.checkNotDeclined(tx, &row, parts, state); err != nil {
			return nil, err
		}
	}
	before, err := s.replacePledge(tx, &row, parts, state, by)
	if err != nil {
		return nil, err
	}
	out := &PledgeView{Pledge: row, Parts: parts, ContributorName: d.Name, signed: state.binds(&row)}
	if err := s.checkSourceLimits(tx, out, state, by.relation); err != nil {
		return nil, err
	}
	if err := s.writePledge(tx, out, before); err != nil {
		return nil, err
	}
	if p.Type == model.ForLift && !out.IsGift() && by.relation == model.RelationOwner {
		if err := DropDeclineNote(tx, d.PropertyID, p.ID, p.Version); err != nil {
			return nil, err
		}
	}
	got, err := sumsOf(tx, []string{out.ID})
	if err != nil {
		return nil, err
	}
	out.Standing = computePledgeState(&out.Pledge, out.Parts, state, got[out.ID])
	if out.Standing.Received > 0 { // a lapsed gift counts again
		return out, s.reviewLedger(tx, p.Purpose)
	}
	return out, nil
}

func (s *Service) newPledge(p *Purpose, d Draft, by author) model.Pledge {
	now := s.Now()
	row := model.Pledge{
		ID: store.NewID(), PurposeType: p.Type, PurposeID: p.ID, EstateID: p.EstateID, AreaCode: p.AreaCode,
		PlanVersion: p.Version, Payer: d.Giver, Offer: d.Offer, Note: d.Note,
		Contributor: d.Contributor, PropertyID: d.PropertyID, ResidentID: by.resident, Most: d.Most, LeastHomes: d.LeastHomes,
		DueOn: d.DueOn, Ground: d.Ground, AsOwner: by.resident != "" && by.relation == model.RelationOwner,
		Stage: model.PledgeMade, CreatedBy: by.staff, CreatedAt: now, UpdatedAt: now,
	}
	if d.Name != "" {
		row.Name = s.Vault.Encrypt(PledgeName, d.Name)
	}
	return row
}

// joinParts merges the entries of a pledge (认缴) that have the same source of money, such as the housing fund, by adding
// up their amounts.
func joinParts(parts []model.PledgePart) []model.PledgePart {
	var out []model.PledgePart
	for _, p := range parts {
		at := slices.IndexFunc(out, func(o model.PledgePart) bool { return o.Source == p.Source })
		if at < 0 {
			out = append(out, p)
		} else {
			out[at].Amount += p.Amount
		}
	}
	return out
}

func (s *Service) writePledge(tx *gorm.DB, p *PledgeView, before bool) error {
	if err := s.setPledgePayer(tx, &p.Pledge); err != nil {
		return err
	}
	var err error
	if p.PayTo, err = ReadPayAccount(tx, p.PurposeID); err != nil {
		return err
	}
	if due := p.PayTo.DueOn; p.DueOn == "" && p.PropertyID != "" && due >= quantity.DateOf(p.UpdatedAt) {
		p.DueOn = due
	}
	save := tx.Create
	if before {
		save = tx.Save
	}
	if err := save(&p.Pledge).Error; err != nil {
		return fmt.Errorf("keep a pledge: %w", err)
	}
	return storeParts(tx, p.ID, p.Parts)
}

// labelOf returns the label of a pledging home, or "" if propertyID is empty. It returns a validation error if the home
// does not belong to the lift plan or estate.
func labelOf(tx *gorm.DB, p *Purpose, propertyID string) (string, error) {
	if propertyID == "" {
		return "", nil
	}
	query, args := "SELECT label FROM properties WHERE id = ? AND estate_id = ?", []any{propertyID, p.EstateID}
	if p.Type == model.ForLift {
		query, args = `SELECT p.label FROM lift_shares s JOIN properties p ON p.id = s.property_id
WHERE s.property_id = ? AND s.plan_id = ? AND s.version = ?`,
			[]any{propertyID, p.ID, p.Version}
	}
	label, err := store.First[string](tx, "home "+propertyID, query, args...)
	if label == nil {
		return "", cmp.Or[error](err, fault.InvalidField("body.property_id", "这一户不属于这个项目"))
	}
	return *label, nil
}

const pledgeByID = "SELECT * FROM pledges WHERE id = ?"

func readPledge(tx *gorm.DB, query, id string) (*model.Pledge, error) {
	return store.One[model.Pledge](tx, "pledge "+id, query, id)
}

// PledgeOf returns a pledge by id. It returns fault.ErrNotFound if the pledge lies outside the caller's area.
func (s *Service) PledgeOf(ctx context.Context, caller model.Caller, id string) (*model.Pledge, error) {
	p, err := readPledge(s.DB.Read(ctx), pledgeByID, id)
	if err == nil && !caller.Covers(p.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return p, err
}

// CheckWithdrawal returns nil if the pledge can be withdrawn. It returns ErrSigned for a share of a lift's cost that
// the home has signed for, and ErrMoneyCameIn for a pledge to an estate's works that still holds money.
func (p *PledgeView) CheckWithdrawal() error {
	switch {
	case p.Standing.isOver():
		return ErrPledgeOver
	case p.signed:
		return ErrSigned
	case p.PurposeType == model.ForEstate && p.Standing.Received > p.Standing.Refunded:
		return ErrMoneyCameIn
	}
	return nil
}

// Withdraw withdraws a pledge (认缴) if CheckWithdrawal allows it. Money already received for a lift normally becomes
// refundable, unless it has been spent.
func (s *Service) Withdraw(ctx context.Context, caller model.Caller, of *model.Pledge) (*PledgeView, error) {
	return s.changePledge(ctx, caller, of, "withdraw", func(p *PledgeView) error {
		if err := p.CheckWithdrawal(); err != nil {
			return err
		}
		p.Stage = model.PledgeWithdrawn
		p.SaidPaidOn = ""
		return nil
	})
}

// Confirm records that staff have confirmed a pledge with the person who made it, and sets its due date unless dueOn is
// empty.
func (s *Service) Confirm(ctx context.Context, caller model.Caller, of *model.Pledge,
	dueOn quantity.Date) (*PledgeView, error) {
	if err := CheckYear("body.due_on", dueOn); err != nil {
		return nil, err
	}
	return s.changePledge(ctx, caller, of, "confirm", func(p *PledgeView) error {
		switch {
		case p.Standing.isOver():
			return ErrPledgeOver
		case p.Stage == model.PledgeConfirmed:
			return ErrPledgeConfirmed
		}
		p.Stage = model.PledgeConfirmed
		p.DueOn = cmp.Or(dueOn, p.DueOn)
		return nil
	})
}

// SetFiscalGround stores the policy ground (政策依据) on which the treasury may pay a pledge.
func (s *Service) SetFiscalGround(ctx context.Context, caller model.Caller, of *model.Pledge,
	ground model.FiscalGround) (*PledgeView, error) {
	return s.changePledge(ctx, caller, of, "ground", func(p *PledgeView) error {
		if p.Standing.Ended {
			return ErrPledgeOver
		}
		p.Ground = ground
		return nil
	})
}

func (s *Service) changePledge(ctx context.Context, caller model.Caller, of *model.Pledge, verb string,
	change func(*PledgeView) error) (*PledgeView, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*PledgeView, error) {
		if err := s.LockLedger(tx, model.Purpose{Type: of.PurposeType, ID: of.PurposeID}); err != nil {
			return nil, err
		}
		row, err := readPledge(tx, s.DB.Locked(pledgeByID), of.ID)
		if err != nil {
			return nil, err
		}
		p, _, err := s.readPledgeState(tx, row)
		if err != nil {
			return nil, err
		}
		stage := p.Stage
		if err := change(p); err != nil {
			return nil, err
		}
		p.UpdatedAt = s.Now()
		if err := tx.Save(&p.Pledge).Error; err != nil {
			return nil, fmt.Errorf("%s pledge %s: %w", verb, p.ID, err)
		}
		if err := s.reviewLedger(tx, model.Purpose{Type: p.PurposeType, ID: p.PurposeID}); err != nil {
			return nil, err
		}
		if p, _, err = s.readPledgeState(tx, &p.Pledge); err != nil {
			return nil, err
		}
		if caller.Kind != model.StaffSession {
			p.hideNoteFrom(caller.ID)
			return p, nil
		}
		if err := s.notifyOfAnswer(tx, p, stage); err != nil {
			return nil, err
		}
		return p, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, AboutPledge(p.ID).In(p.AreaCode), verb, "")
	})
}
