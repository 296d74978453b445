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

// PaperState is what became of a paper that was entered.
type PaperState string

// The states. A paper is replaced when something later stands in its place.
const (
	PaperCounted     PaperState = "counted"
	PaperUnconfirmed PaperState = "unconfirmed" // see PaperWaits
	PaperConflict    PaperState = "conflict"    // the owner has yet to choose between it and the phone
	PaperInvalid     PaperState = "invalid"
	PaperReplaced    PaperState = "replaced"
	PaperRetracted   PaperState = "retracted" // it was entered for the wrong voter
)

// EnteredPaper is the latest paper of a voter and how it stands. What it says
// is there only for who typed it; what was cast on the phone never is.
type EnteredPaper struct {
	model.Ballot
	State PaperState
	Waits PaperWaits
	Own   bool     // the caller entered it
	Scans []string // for whoever enters or checks it
}

// PaperOf finds the latest paper that was entered for a voter; not found where
// none was.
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

// scanIDs are the scans of a ballot's version: its own, and those of the
// printed sheet that it stands on with others.
func scanIDs(db *gorm.DB, b *model.Ballot) ([]string, error) {
	ids := []string{}
	for _, about := range ListScanHolders(b.ID, b.SheetID) {
		scans, err := files.List(db, about)
		if err != nil {
			return nil, err
		}
		for _, f := range scans {
			ids = append(ids, f.ID)
		}
	}
	return ids, nil
}

// voterFile is a voter with all versions of their ballot.
type voterFile struct {
	row      *model.RollVoter
	versions []model.Ballot
	sealed   bool // the motion's result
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

// showsScans reports whether somebody who checks papers may see this one, and so its choice:
// before the seal only while it waits for a decision, or who entered or checked it.
func (f voterFile) showsScans(caller model.Caller, paper *model.Ballot) bool {
	if f.sealed || paper.Version == f.row.Unconfirmed || paper.Version == f.row.OpenConflict {
		return true
	}
	return slices.ContainsFunc(f.versions, func(b model.Ballot) bool {
		about := b.Version == paper.Version || b.Confirms == paper.Version
		return about && (b.StaffID == caller.ID || b.ResidentID == caller.ID)
	})
}

// Scan is the file that a voter's paper was scanned into, whichever version it
// came with; not found when it belongs to anything else, or is not shown to the caller.
func (s *Service) Scan(ctx context.Context, caller model.Caller, motionID, voterID,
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

// scansOf is what the scans of one ballot version belong to.
func scansOf(ballotID string) model.About { return model.About{Type: "ballot", ID: ballotID} }

func scansOfSheet(id string) model.About { return model.About{Type: "sheet", ID: id} }

// ListScanHolders returns what the scans of a paper are attached to: its version, and its printed sheet if any.
func ListScanHolders(ballotID, sheetID string) []model.About {
	if sheetID == "" {
		return []model.About{scansOf(ballotID)}
	}
	return []model.About{scansOf(ballotID), scansOfSheet(sheetID)}
}
