package ballot

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// StrikePlan is how some versions of a voter's ballot leave the count. With neither, they no longer count anyway.
type StrikePlan struct {
	Retract  []int // papers, in this order
	MustVoid bool  // one stands that the ledger does not let go
}

// PlanStrike asks a voter's ledger what striking some versions takes. It changes nothing.
func (s *Service) PlanStrike(tx *gorm.DB, motionID, voterID string, ballotIDs []string) (StrikePlan, error) {
	var plan StrikePlan
	versions, err := readBallots(tx, motionID, voterID)
	if err != nil {
		return plan, err
	}
	struck, err := s.listStruckVersions(versions, ballotIDs)
	if err != nil {
		return plan, err
	}
	ledger := replayVersions(versions)
	for {
		i := slices.IndexFunc(struck, ledger.Retractable)
		if i < 0 {
			break
		}
		plan.Retract = append(plan.Retract, struck[i])
		ledger.Apply(vote.Entry{Kind: vote.Retract, Confirms: struck[i]})
	}
	standing := []vote.Entry{ledger.Current(), ledger.Unconfirmed(), ledger.OpenConflict()}
	if dispute := ledger.OpenDispute(); dispute.Version > 0 { // withdrawing it would bring back what it disputes
		standing = append(standing, replayVersions(versions[:dispute.Version-1]).Current())
	}
	plan.MustVoid = slices.ContainsFunc(standing, func(e vote.Entry) bool { return slices.Contains(struck, e.Version) })
	return plan, nil
}

// listStruckVersions returns the named versions and other entries of the same papers, the latest first.
func (s *Service) listStruckVersions(versions []model.Ballot, ballotIDs []string) ([]int, error) {
	named := slices.DeleteFunc(slices.Clone(versions), func(b model.Ballot) bool {
		return !slices.Contains(ballotIDs, b.ID)
	})
	var struck []int
	for _, b := range slices.Backward(versions) {
		for i := range named {
			isSame, err := s.samePaper(&named[i], &b)
			if err != nil {
				return nil, err
			}
			if b.ID == named[i].ID || isSame && isPaperEntry(&b) && isPaperEntry(&named[i]) {
				struck = append(struck, b.Version)
			}
		}
	}
	return struck, nil
}

// RetractStruck retracts the papers of a plan. The caller has locked the motion and the voter, and tells the owners.
func (s *Service) RetractStruck(tx *gorm.DB, staffID string, row *model.RollVoter, plan StrikePlan,
	reason string) error {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return err
	}
	for _, version := range plan.Retract {
		b := newRetraction(&versions[version-1], row, staffID, reason, s.Now())
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return err
		}
		versions = append(versions, b)
	}
	return nil
}

// CheckAuthentic refuses a voter's ballot of which a version fails its MAC, so that voiding hides no tampering.
func (s *Service) CheckAuthentic(tx *gorm.DB, row *model.RollVoter) error {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if slices.ContainsFunc(versions, func(b model.Ballot) bool { return MAC(s.Vault, &b) != b.MAC }) {
		return motion.ErrEvidenceBroken
	}
	return err
}
