package ballot

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// VoidStruck voids a voter's ballot because the versions with the given IDs were ruled invalid (作废); see Void. If those
// came from a phone, the voter's papers are then stored again, as if they had been typed without them. So it does not
// matter whether the ruling or the typing came first. It reports whether any paper stays.
func (s *Service) VoidStruck(tx *gorm.DB, voided model.VoidedBallot, row *model.RollVoter,
	ballotIDs []string) (bool, error) {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return false, err
	}
	struckEarlier, err := s.listStruckEarlier(tx, row.MotionID, versions)
	if err != nil {
		return false, err
	}
	if err := s.Void(tx, voided, true); err != nil {
		return false, err
	}
	if !hasOnlyPapersBeside(versions, ballotIDs) {
		return false, nil
	}
	setCurrentBallot(row, &model.Ballot{})
	retracted := retractedVersions(versions)
	renumbered := map[int]int{}
	var stored []model.Ballot
	for _, b := range versions {
		isGone := retracted[b.Version] || slices.Contains(struckEarlier, b.Version)
		isPaper := isPaperEntry(&b) && b.Proof != model.ProofAccepted && !isGone
		isAboutPaper := renumbered[b.Confirms] > 0 && isOfficeDecision(&b)
		if !isPaper && !isAboutPaper {
			continue
		}
		renumbered[b.Version] = len(stored) + 1
		b.Version = len(stored) + 1
		b.Confirms = renumbered[b.Confirms]
		if err := s.appendVersion(tx, stored, &b, row); err != nil {
			return false, err
		}
		stored = append(stored, b)
	}
	return len(stored) > 0, nil
}

// hasOnlyPapersBeside reports whether the given versions are phone ballots, and no other account has voted or disputed.
// Otherwise a paper may have been overruled by somebody who was entitled to.
func hasOnlyPapersBeside(versions []model.Ballot, ballotIDs []string) bool {
	var authors []string
	for _, b := range versions {
		if !slices.Contains(ballotIDs, b.ID) {
			continue
		}
		if !entryOf(&b).Phone {
			return false
		}
		authors = append(authors, b.ResidentID)
	}
	return !slices.ContainsFunc(versions, func(b model.Ballot) bool {
		isOthersBallot := entryOf(&b).Phone && b.Confirms == 0 && !slices.Contains(authors, b.ResidentID)
		return isOthersBallot || b.Word == vote.Dispute
	})
}

// isOfficeDecision reports whether b is a paper's second check, the loss of its receipt line, or a change of its rank.
func isOfficeDecision(b *model.Ballot) bool {
	isCheck := b.Word == vote.Ballot && !entryOf(b).ConfirmedByOwner
	return isCheck || b.Word == vote.Strike || b.Word == vote.Rerank
}
