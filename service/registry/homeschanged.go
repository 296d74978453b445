package registry

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/endings"
)

// HomesChange says that an estate's homes, their areas or their owners have changed.
type HomesChange struct {
	EstateID string
	Caller   model.Caller
	AuthorID string // the staff member who entered the change; the caller may only have confirmed it
}

// RollProposal is a correction of a running vote's roll (名册更正) that a change of the registry has caused.
type RollProposal struct {
	MotionID string `json:"motion_id"`
	Title    string `json:"title"`
	Homes    int    `json:"homes" doc:"the number of homes that the correction changes"`
	Message  string `json:"message"`
}

// FollowHomes calls the hook HomesChanged for a change that the caller entered.
func (s *Service) FollowHomes(ctx context.Context, tx *gorm.DB, caller model.Caller,
	estateID string) ([]RollProposal, error) {
	return s.HomesChanged(ctx, tx, HomesChange{EstateID: estateID, Caller: caller, AuthorID: caller.ID})
}

// FollowHomesInRecord returns the step that calls the hook HomesChanged for a change record (变更登记) or its reversal.
func (s *Service) FollowHomesInRecord() endings.Consequence {
	follow := func(r *endings.Run, authorID string) error {
		proposals, err := s.HomesChanged(r.Ctx, r.Tx, HomesChange{EstateID: r.EstateID, Caller: r.Caller, AuthorID: authorID})
		for _, p := range proposals {
			r.Describe("%s", p.Message)
		}
		return err
	}
	return endings.Consequence{
		Tables: "motions roll_properties",
		Apply:  func(r *endings.Run) error { return follow(r, r.ProposedBy) },
		Revert: func(r *endings.Run) error { return follow(r, r.ReversalBy) },
	}
}

// FollowSaleRevert returns the step that calls the hook HomesChanged when a change of owners is reverted. The change
// itself needs none, and neither does the reversal of an import: they call the hook once all their homes are stored.
func (s *Service) FollowSaleRevert() endings.Consequence {
	step := s.FollowHomesInRecord()
	return endings.Consequence{Tables: step.Tables, Revert: func(r *endings.Run) error {
		if r.Cause == CauseImport {
			return nil
		}
		return step.Revert(r)
	}}
}

// concernsRolls reports whether the revision changes something from which a voter roll is built.
func (r *Revision) concernsRolls() bool {
	was := r.Before
	is := r.After
	hasSameOwners := slices.EqualFunc(was.Owners, is.Owners, func(a, b Person) bool {
		return a.ID == b.ID && a.Name == b.Name && a.Document == b.Document && a.Sound == b.Sound
	})
	return !hasSameOwners || !EqualValues(was.Area, is.Area) || was.Use != is.Use || was.Tenure != is.Tenure
}
