package ballot

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// Voiding says what became of the rest of a voter's history when a ballot was voided.
type Voiding struct {
	HasPaper      bool // a paper or an accepted answer stays
	HasLostOthers bool // another account's phone ballot went too, so the papers may not be the owner's last word
}

// VoidStruck voids a voter's ballot because the versions with the given IDs were ruled invalid (作废); see Void. If those
// came from a phone, the voter's papers and accepted answers are then stored again, as if they had been entered
// afterwards. So it does not matter whether the ruling or the entry came first.
func (s *Service) VoidStruck(tx *gorm.DB, voided model.VoidedBallot, row *model.RollVoter,
	ballotIDs []string) (Voiding, error) {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return Voiding{}, err
	}
	struckEarlier, err := s.listStruckEarlier(tx, row.MotionID, versions)
	if err != nil {
		return Voiding{}, err
	}
	if err := s.Void(tx, voided, true); err != nil {
		return Voiding{}, err
	}
	if !canKeepPapers(versions, ballotIDs) {
		return Voiding{}, nil
	}
	setCurrentBallot(row, &model.Ballot{})
	retracted := retractedVersions(versions)
	renumbered := map[int]int{}
	var stored []model.Ballot
	for _, b := range versions {
		isGone := retracted[b.Version] || slices.Contains(struckEarlier, b.Version)
		isPaper := isPaperEntry(&b) && !isGone
		isAboutPaper := renumbered[b.Confirms] > 0 && isOfficeDecision(&b, stored)
		if !isPaper && !isAboutPaper {
			continue
		}
		renumbered[b.Version] = len(stored) + 1
		b.Version = len(stored) + 1
		b.Confirms = renumbered[b.Confirms]
		if err := s.appendVersion(tx, stored, &b, row); err != nil {
			return Voiding{}, err
		}
		stored = append(stored, b)
	}
	voiding := Voiding{HasPaper: len(stored) > 0, HasLostOthers: hasOthersBallot(versions, ballotIDs)}
	return voiding, s.followAccepted(tx, stored, 0, row.CurrentVersion)
}

// hasOthersBallot reports whether an account other than the authors of the given versions has voted by phone.
func hasOthersBallot(versions []model.Ballot, ballotIDs []string) bool {
	var authors []string
	for _, b := range versions {
		if slices.Contains(ballotIDs, b.ID) {
			authors = append(authors, b.ResidentID)
		}
	}
	return slices.ContainsFunc(versions, func(b model.Ballot) bool {
		return entryOf(&b).Phone && b.Confirms == 0 && !slices.Contains(authors, b.ResidentID)
	})
}

// canKeepPapers reports whether the given versions are phone ballots, and no co-owner has disputed the voter's ballot.
func canKeepPapers(versions []model.Ballot, ballotIDs []string) bool {
	return !slices.ContainsFunc(versions, func(b model.Ballot) bool {
		isStruckPaper := slices.Contains(ballotIDs, b.ID) && !entryOf(&b).Phone
		return isStruckPaper || b.Word == vote.Dispute
	})
}

// isOfficeDecision reports whether b is a paper's second check, the loss of its receipt line, a change of its rank, or
// the office's decision between sheets that differ among the stored versions. A decision from a phone may be the
// impostor's.
func isOfficeDecision(b *model.Ballot, stored []model.Ballot) bool {
	if b.Word == vote.Choose || b.Word == vote.Neither {
		return b.StaffID != "" && len(replayVersions(stored).DifferingSheets()) > 0
	}
	isCheck := b.Word == vote.Ballot && !entryOf(b).ConfirmedByOwner
	return isCheck || b.Word == vote.Strike || b.Word == vote.Rerank
}
