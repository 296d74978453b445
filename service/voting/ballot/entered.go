package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// PaperState is the status of an entered paper ballot.
type PaperState string

// The states of an entered paper ballot. PaperReplaced means that something else stands in its place, such as a later
// paper or the voter's phone ballot.
const (
	PaperCounted     PaperState = "counted"
	PaperUnconfirmed PaperState = "unconfirmed" // Not counted yet; PaperWaits has the reason.
	PaperConflict    PaperState = "conflict"    // The owner has yet to choose between the paper and the phone ballot.
	PaperInvalid     PaperState = "invalid"
	PaperReplaced    PaperState = "replaced"
	PaperRetracted   PaperState = "retracted" // The paper was entered for the wrong voter.
)

// EnteredPaper is a voter's latest paper ballot with its status. The paper's choice is included only for the clerk who
// entered it. A phone ballot's choice is never included.
type EnteredPaper struct {
	model.Ballot
	State PaperState
	Waits PaperWaits
	Own   bool     // True if the caller entered the paper.
	Scans []string // The scans' file ids; set only for the clerk who entered the paper and for checkers.
}

// PaperOf returns the latest paper ballot entered for a voter, or fault.ErrNotFound if there is none.
func (s *Service) PaperOf(ctx context.Context, caller model.Caller, motionID, voterID string) (*EnteredPaper, error) {
	db := s.DB.Read(ctx)
	file, err := readVoterFile(db, motionID, voterID)
	if err != nil {
		return nil, err
	}
	row, versions := file.row, file.versions
	for _, b := range slices.Backward(versions) {
		if !isPaperEntry(&b) {
			continue
		}
		isOwn := b.StaffID == caller.ID && b.Proof != model.ProofAccepted
		p := &EnteredPaper{Ballot: b, Own: isOwn, State: stateOfPaper(&b, row, versions),
			Waits: waitsOf(&b, replayVersions(versions))}
		if p.Own || caller.Role.May(model.CheckPaper) && file.showsScans(caller, &b) {
			if p.Scans, err = scanIDs(db, &b); err != nil {
				return nil, fmt.Errorf("find the scans of voter %s: %w", voterID, err)
			}
		}
		if !p.Own {
			p.Choice, p.Items, p.Marks, p.InvalidReason = "", nil, nil, ""
		}
		return p, nil
	}
	return nil, fault.ErrNotFound
}

func stateOfPaper(b *model.Ballot, row *model.RollVoter, versions []model.Ballot) PaperState {
	stands := row.CurrentVersion == b.Version || row.CurrentVersion > 0 &&
		versions[row.CurrentVersion-1].Confirms == b.Version
	switch {
	case retractedVersions(versions)[b.Version]:
		return PaperRetracted
	case row.Unconfirmed == b.Version, replayVersions(versions).Unlogged().Version == b.Version:
		return PaperUnconfirmed
	case row.OpenConflict == b.Version:
		return PaperConflict
	case stands && b.Choice == vote.Invalid:
		return PaperInvalid
	case stands:
		return PaperCounted
	}
	return PaperReplaced
}

// scanIDs returns the file ids of a paper ballot's scans. A scan is attached either to the ballot version or to its
// printed sheet of paper, which other ballots may share.
func scanIDs(db *gorm.DB, b *model.Ballot) ([]string, error) {
	return files.ListIDs(db, ListScanHolders(b.ID, b.SheetID)...)
}

// voterFile is a voter's row with all versions of the voter's ballot.
type voterFile struct {
	row      *model.RollVoter
	versions []model.Ballot
	sealed   bool // True if the motion's result is sealed.
}

func readVoterFile(db *gorm.DB, motionID, voterID string) (voterFile, error) {
	m, err := motion.Read(db, motionID)
	if err != nil {
		return voterFile{}, err
	}
	row, err := roll.FindVoter(db, motionID, voterID)
	if err != nil {
		return voterFile{}, err
	}
	versions, err := readBallots(db, motionID, voterID)
	return voterFile{row, versions, m.Stage == model.StageSealed}, err
}

// showsScans reports whether the caller may see the scans of a paper ballot, which reveal its choice. It is true if any
// of these holds:
//   - the vote's result is final (封存);
//   - the paper is the voter's unconfirmed ballot, such as one that awaits its second check (复核);
//   - the paper conflicts with another ballot, and the conflict is undecided;
//   - the caller entered the paper, or added a ballot version that refers to it, such as its confirmation.
func (f voterFile) showsScans(caller model.Caller, paper *model.Ballot) bool {
	if f.sealed || paper.Version == f.row.Unconfirmed || paper.Version == f.row.OpenConflict {
		return true
	}
	return slices.ContainsFunc(f.versions, func(b model.Ballot) bool {
		about := b.Version == paper.Version || b.Confirms == paper.Version
		return about && (b.StaffID == caller.ID || b.ResidentID == caller.ID)
	})
}

// AuthorizeScan authorizes access to a scan of any version of a voter's paper ballot, and returns the object that the
// file is attached to. It returns fault.ErrNotFound if the file belongs to anything else or the caller may not see it.
func (s *Service) AuthorizeScan(ctx context.Context, caller model.Caller, motionID, voterID,
	fileID string) (model.About, error) {
	db := s.DB.Read(ctx)
	about, err := files.AboutOf(db, fileID)
	if err != nil {
		return model.About{}, err
	}
	file, err := readVoterFile(db, motionID, voterID)
	if err != nil {
		return model.About{}, err
	}
	for _, b := range file.versions {
		if (about == scansOf(b.ID) || about == scansOfSheet(b.SheetID)) && file.showsScans(caller, &b) {
			return about, nil
		}
	}
	return model.About{}, fault.ErrNotFound
}

// scansOf returns the reference under which the scans of a ballot version are attached.
func scansOf(ballotID string) model.About { return model.About{Type: "ballot", ID: ballotID} }

func scansOfSheet(id string) model.About { return model.About{Type: "sheet", ID: id} }

// ListScanHolders returns the keys under which the scans of a paper ballot are attached. One key is for the stored
// ballot version. If sheetID is not empty, a second key is for the record of the printed ballot paper.
func ListScanHolders(ballotID, sheetID string) []model.About {
	if sheetID == "" {
		return []model.About{scansOf(ballotID)}
	}
	return []model.About{scansOf(ballotID), scansOfSheet(sheetID)}
}
