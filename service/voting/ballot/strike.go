package ballot

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// ErrRevivesStruck is returned when a paper ballot cannot be taken out of the count, because an earlier ballot that
// staff have ruled invalid (作废) would then count in its place.
var ErrRevivesStruck = fault.New(fault.Conflict, "revives_struck_ballot",
	"这样会让本户已经作废的票重新计入；请把现在这张票改录为无效票，或者登记业主否认后作废")

// StrikePlan describes how to remove some versions of a voter's ballot from the count. If Retract is empty and MustVoid
// is false, nothing needs to be done.
type StrikePlan struct {
	Retract  []int // The paper ballot versions to retract, in this order.
	MustVoid bool  // True if a version that was ruled invalid cannot be retracted, so the whole ballot must be voided.
}

// PlanStrike works out how to remove from the count the given versions of a voter's ballot, which were ruled invalid
// (作废). Removing a version can make an older version count again. If that older version was itself ruled invalid
// earlier, the plan removes it too. PlanStrike changes nothing.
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
	earlier, err := s.listStruckEarlier(tx, motionID, versions)
	if err != nil {
		return plan, err
	}
	struck = append(struck, earlier...)
	ledger := replayVersions(versions)
	for {
		i := slices.IndexFunc(struck, ledger.Retractable)
		if i < 0 {
			break
		}
		plan.Retract = append(plan.Retract, struck[i])
		ledger.Apply(vote.Entry{Kind: vote.Retract, Confirms: struck[i]})
	}
	standing := ledger.ListLive()
	// Withdrawing the dispute would make the disputed ballot count again.
	if dispute := ledger.OpenDispute(); dispute.Version > 0 {
		ledger.Apply(vote.Entry{Kind: vote.Withdraw, Confirms: dispute.Version})
		standing = append(standing, ledger.Current())
	}
	plan.MustVoid = slices.ContainsFunc(standing, func(e vote.Entry) bool { return slices.Contains(struck, e.Version) })
	return plan, nil
}

// listStruckEarlier returns the version numbers of a voter's ballots that staff have already ruled invalid (作废), on the
// ground that somebody other than the owner may have cast them. A ruling does not cover a ballot that was entered after
// it, even one with the same content.
func (s *Service) listStruckEarlier(tx *gorm.DB, motionID string, versions []model.Ballot) ([]int, error) {
	const query = "SELECT acts, decided_at FROM doubts WHERE motion_id = ? AND status = 'struck'"
	var doubts []model.Doubt
	if err := tx.Raw(query, motionID).Scan(&doubts).Error; err != nil {
		return nil, fmt.Errorf("read the struck ballots of motion %s: %w", motionID, err)
	}
	var all []int
	for _, d := range doubts {
		known := slices.DeleteFunc(slices.Clone(versions), func(b model.Ballot) bool {
			return !b.CastAt.Before(*d.DecidedAt) && !slices.Contains(d.ListActIDs(), b.ID)
		})
		struck, err := s.listStruckVersions(known, d.ListActIDs())
		if err != nil {
			return nil, err
		}
		all = append(all, struck...)
	}
	return all, nil
}

// retractRevived stops a ballot that staff ruled invalid (作废) from counting again. When a voter's paper ballot is taken
// out of the count, the voter's previous ballot takes its place, because vote.Ledger knows nothing of such rulings. If
// that previous ballot was ruled invalid, retractRevived retracts it too, or returns ErrRevivesStruck if it cannot.
//
// The invalid ballot could not be retracted while a later one replaced it. vote.Ledger does not allow that, and its
// rules are part of the signed evidence.
func (s *Service) retractRevived(tx *gorm.DB, staffID string, row *model.RollVoter) error {
	plan, err := s.PlanStrike(tx, row.MotionID, row.ID, nil)
	if err != nil {
		return err
	}
	if plan.MustVoid {
		return ErrRevivesStruck
	}
	return s.RetractStruck(tx, staffID, row, plan, "这张票先前已经查实作废")
}

// listStruckVersions returns the version numbers of a voter's ballot that must be invalidated (作废), the latest first.
// They are the versions with the given ids, and any others that record the same paper ballot.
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
			arePapers := isPaperEntry(&b) && isPaperEntry(&named[i])
			isSameSheet := isSame && arePapers && b.SheetNumber == named[i].SheetNumber
			if b.ID == named[i].ID || isSameSheet {
				struck = append(struck, b.Version)
			}
		}
	}
	return struck, nil
}

// RetractStruck retracts (录错撤回) the paper ballot versions in plan.Retract, which PlanStrike computed, so that they no
// longer count. The caller must have locked the motion and the voter. RetractStruck does not notify the owners.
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

// RetractPapers retracts, as far as the ledger allows, the papers of a voter whose homes pass to another voter. A paper
// names no signer, so it may be the other voter's. It is then untyped again, and the seal waits for it.
func (s *Service) RetractPapers(tx *gorm.DB, staffID string, row *model.RollVoter) error {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return err
	}
	var paperIDs []string
	for _, b := range versions {
		if isPaperEntry(&b) && b.Proof != model.ProofAccepted {
			paperIDs = append(paperIDs, b.ID)
		}
	}
	if len(paperIDs) == 0 {
		return nil
	}
	plan, err := s.PlanStrike(tx, row.MotionID, row.ID, paperIDs)
	if err != nil {
		return err
	}
	return s.RetractStruck(tx, staffID, row, plan, "名册已更正，照原件重新录入")
}

// CheckAuthentic returns motion.ErrEvidenceBroken if any version of a voter's ballot fails IsAuthentic, a sign of
// tampering. Call it before voiding the ballot (作废), because voiding would hide the tampering.
func (s *Service) CheckAuthentic(tx *gorm.DB, row *model.RollVoter) error {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if slices.ContainsFunc(versions, func(b model.Ballot) bool { return !IsAuthentic(s.Vault, &b, row.Ref) }) {
		return motion.ErrEvidenceBroken
	}
	return err
}
