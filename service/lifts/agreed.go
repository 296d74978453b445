package lifts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/outside"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// State is the progress of the vote and the cost agreement (费用分摊协议) on one version of a lift plan.
type State struct {
	Plan    *Plan
	Verdict voting.Verdict
	Homes   []HomeState // in the order of the plan's shares
	Waiting int         // the number of paper signatures that await a second person's check
	Earlier *State      // the fully signed earlier version, while this version adds later joiners and lacks signatures
	Rival   *Plan       // another lift plan of the stairwell that is in force
	// IsChallenged is true if the owners' vote adopted this version of the lift plan, but is now in doubt: some ballots
	// were later ruled invalid (作废), the outcome would differ without them, and that challenge is still open.
	IsChallenged bool

	Records outside.Records // the offline records (线下登记) on this version, or on a version that it continues
	Record  *outside.Record // the offline record that Verdict comes from; nil if the vote was held in Gongdi

	variants []*State // the stairwell's lift plans: at least the open ones with a vote or a signature
}

// HomeState holds one home's share and signatures on a version of a lift plan.
type HomeState struct {
	Share     model.LiftShare
	Agreement *model.LiftSignature // the latest valid declaration on the cost agreement; nil if there is none
	Consent   *model.LiftSignature
	Paper     *model.LiftSignature // a paper signature that awaits its second check
	Lapsed    *model.LiftSignature // the latest declaration on the agreement that has lapsed (失效)
	IsDenied  bool                 // an owner denies (否认) Agreement or Consent; set by Service.AddRecords

	unchecked []model.LiftPaper // the kinds of all paper signatures that await their second check
}

// HasLapsed reports whether the home's signature on a lift's cost agreement has lapsed (失效), and the home has neither
// signed nor refused since.
func (h *HomeState) HasLapsed() bool { return h.Agreement == nil && h.Lapsed != nil && h.Lapsed.Accept }

// Signed reports whether the home has signed the cost agreement.
func (h *HomeState) Signed() bool { return h.Agreement != nil && h.Agreement.Accept }

// Consents reports whether the home has consented to the lift occupying its property (占用专有部分同意书), or no such consent is
// needed.
func (h *HomeState) Consents() bool {
	return !h.Share.Occupied || h.Consent != nil && h.Consent.Accept
}

// Formed reports whether at least one home has a share to pay, and all such homes have signed the cost agreement.
func (s *State) Formed() bool {
	paying := s.CountPaying()
	return paying > 0 && s.CountSigned() == paying
}

// InForce reports whether the cost agreement binds its signers (生效): the plan is open, the vote passed this version,
// all paying homes have signed, every owner whose property the lift occupies has consented, and no other plan of the
// stairwell is in force. A challenge to the vote does not end the agreement.
func (s *State) InForce() bool { return s.isComplete() && s.Rival == nil }

func (s *State) isComplete() bool {
	isAdopted := s.Verdict == voting.VerdictPassed || s.IsChallenged
	return isAdopted && s.Plan.Plan.Stage == model.LiftOpen && s.isSigned()
}

// isSigned reports whether this version of a lift plan has all the homes' signatures and consents that it needs.
func (s *State) isSigned() bool {
	return s.Formed() && !slices.ContainsFunc(s.Homes, func(h HomeState) bool { return !h.Consents() })
}

const signaturesOfVersion = `SELECT * FROM lift_signatures WHERE plan_id = ? AND version >= ? AND ending_id = ''
ORDER BY at, id`

func readSignatures(tx *gorm.DB, p *Plan) (*State, error) {
	var rows []model.LiftSignature
	if err := tx.Raw(signaturesOfVersion, p.Plan.ID, p.lineage()[0]).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the signatures on lift plan %s: %w", p.Plan.ID, err)
	}
	return newState(p, rows), nil
}

// newState builds the State of a plan version from its signature rows, which must be in chronological order.
func newState(p *Plan, rows []model.LiftSignature) *State {
	out := &State{Plan: p, Homes: make([]HomeState, len(p.Shares))}
	at := map[string]*HomeState{}
	for i, share := range p.Shares {
		out.Homes[i].Share = share
		at[share.PropertyID] = &out.Homes[i]
	}
	for i := range rows {
		row := &rows[i]
		h, there := at[row.PropertyID]
		switch {
		case !there, !p.counts(row), row.LapsedBy != "" && !row.IsConfirmed():
		case row.LapsedBy != "":
			h.Lapsed = row
		case !row.IsConfirmed():
			h.Paper = row
			h.unchecked = append(h.unchecked, row.Kind)
			out.Waiting++
		case row.Kind == model.LiftAgreement:
			h.Agreement = row
		default:
			h.Consent = row
		}
	}
	return out
}

// StateOf returns the state of the vote and the agreement on a version of a lift plan. number 0 means the current
// version.
func (s *Service) StateOf(ctx context.Context, p *model.LiftPlan, number int) (*State, error) {
	return s.StateIn(s.DB.Read(ctx), p.ID, number)
}

// StateIn returns the state of the vote and the agreement on a version of a lift plan, within the caller's transaction.
// number 0 means the current version.
func (s *Service) StateIn(tx *gorm.DB, planID string, number int) (*State, error) {
	p, err := readPlan(tx, planID)
	if err != nil {
		return nil, err
	}
	state, err := s.readState(tx, p, number)
	if err != nil {
		return nil, err
	}
	return state, s.findRival(tx, state)
}

// readState returns the state of one version of a lift plan: its signatures, its vote and its offline records (线下登记).
// Unlike StateIn, it does not check whether another plan of the stairwell is in force.
func (s *Service) readState(tx *gorm.DB, p *model.LiftPlan, number int) (*State, error) {
	as, err := readVersion(tx, p, number)
	if err != nil {
		return nil, err
	}
	out, err := readSignatures(tx, as)
	if err != nil {
		return nil, err
	}
	d, err := s.readVote(tx, as)
	if err != nil {
		return nil, err
	}
	out.applyVote(d)
	records, err := outside.ListByScope(tx, p.UnitID)
	if err != nil {
		return nil, err
	}
	if err := s.applyRecords(tx, out, d, records[p.UnitID]); err != nil {
		return nil, err
	}
	return out, findEarlier(tx, out)
}

// lockState locks a lift plan and returns the state of its current version.
func (s *Service) lockState(tx *gorm.DB, planID string) (*State, error) {
	if _, err := s.lockPlan(tx, planID); err != nil {
		return nil, err
	}
	return s.StateIn(tx, planID, 0)
}

// Home returns the state of one home, or nil if the plan version does not include that home.
func (s *State) Home(propertyID string) *HomeState {
	for i := range s.Homes {
		if s.Homes[i].Share.PropertyID == propertyID {
			return &s.Homes[i]
		}
	}
	return nil
}

// LinkMotion records which owners' motion (表决事项) votes on the current version of a lift plan. The motion must be a
// special one (特别事项) without options, have the subject "lift", and be put to the owners of the plan's stairwell,
// building or estate. It returns ErrVoted if the motion already linked to this version currently counts as passed or
// is suspended, and voting.ErrStaleShares if the motion is running and the registry has outdated the plan's shares.
func (s *Service) LinkMotion(ctx context.Context, caller model.Caller, planID, motionID string) error {
	return s.LinkMotionKeeping(ctx, caller, planID, motionID, "")
}

// LinkMotionKeeping is like LinkMotion, but keeps the outdated shares whose differences the digest names.
func (s *Service) LinkMotionKeeping(ctx context.Context, caller model.Caller, planID, motionID, digest string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		held, err := s.lockPlan(tx, planID)
		if err != nil {
			return err
		}
		m, err := motion.Read(tx, motionID)
		if err != nil && !errors.Is(err, fault.ErrNotFound) {
			return err
		}
		if m != nil && m.HasOptions() {
			return fault.InvalidField("body.motion_id", "多选一的表决请在选项中指定方案，发布时自动对应")
		}
		p, err := s.linkVersion(tx, held, m, "body.motion_id")
		if err != nil {
			return err
		}
		if m.Stage == model.StagePublished {
			if err := s.keepSharesFor(ctx, tx, caller, held, digest); err != nil {
				return err
			}
		}
		if err := voting.BindVersion(s.DB, tx, s.Vault, motionID, p.As.Digest); err != nil {
			return err
		}
		if err := s.reconcile(tx, held.UnitID, ""); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, held, "tie_motion", "")
	})
}

// LinkOption records m as the motion that votes on the current version of the lift plan named by ref. It runs when a
// motion that offers lift plans as options is published, unless the vote is on the maintenance fund (维修资金). The
// argument at is the request field to name in validation errors.
func (s *Service) LinkOption(tx *gorm.DB, m *model.Motion, ref *model.OptionRef, at string) error {
	held, err := s.lockPlan(tx, ref.ID)
	if err != nil {
		return err
	}
	if held.Version != ref.Version {
		return fault.InvalidField(at, "加装电梯方案在起草表决之后修改过，请重新选择")
	}
	if _, err := s.linkVersion(tx, held, m, at); err != nil {
		return err
	}
	return s.reconcile(tx, held.UnitID, "")
}

// linkVersion records that motion m is the vote on the current version of a lift plan, and returns that version. The
// plan must be locked. If m is nil or not a suitable vote on a lift, it returns a validation error for the request
// field named by at.
func (s *Service) linkVersion(tx *gorm.DB, held *model.LiftPlan, m *model.Motion, at string) (*Plan, error) {
	var building string
	if err := tx.Raw("SELECT building_id FROM units WHERE id = ?", held.UnitID).Scan(&building).Error; err != nil {
		return nil, fmt.Errorf("find the building of unit %s: %w", held.UnitID, err)
	}
	if m == nil || m.Kind != model.Special || m.Subject != "lift" || m.Stage == model.StageCancelled ||
		!m.HasScope(held.EstateID, building, held.UnitID) {
		return nil, fault.InvalidField(at, "应为本单元业主的加装电梯表决（特别事项）")
	}
	p, err := readVersion(tx, held, held.Version)
	if err != nil {
		return nil, err
	}
	d, err := s.readVote(tx, p)
	if err != nil {
		return nil, err
	}
	if err := refuseDecided(p.findVerdict(d), d.IsSuspendedFor(p.asOption())); err != nil {
		return nil, err
	}
	err = tx.Exec("UPDATE lift_plan_versions SET motion_id = ?, voted_version = 0 WHERE plan_id = ? AND version = ?",
		m.ID, held.ID, held.Version).Error
	if err != nil {
		return nil, fmt.Errorf("tie motion %s to lift plan %s: %w", m.ID, held.ID, err)
	}
	return p, figurelog.RecordPurpose(tx, model.Purpose{Type: model.ForLift, ID: held.ID})
}

// ErrVoted means that the owners have already voted on this version of the lift plan.
var ErrVoted = fault.New(fault.Conflict, "plan_voted", "这一版方案已经表决，如需重新表决请先修改方案")
