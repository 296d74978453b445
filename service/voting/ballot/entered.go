package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/roster"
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
	PaperConflict    PaperState = "conflict"    // The paper differs from the phone ballot or from another sheet.
	PaperInvalid     PaperState = "invalid"
	PaperReplaced    PaperState = "replaced"
	PaperRetracted   PaperState = "retracted" // The paper was entered for the wrong voter.
	PaperSetAside    PaperState = "set_aside" // The paper is valid, but another of the voter's sheets prevails.
)

// EnteredPaper is a paper ballot with its status. The paper's choice is included only for the clerk who
// entered it, and for checkers while it differs from another sheet. A phone ballot's choice is never included.
type EnteredPaper struct {
	model.Ballot
	State PaperState
	Waits PaperWaits
	Own   bool     // True if the caller entered the paper.
	Scans []string // The scans' file ids; set only for the clerk who entered the paper and for checkers.

	Agent   *Proxy          // The power of attorney that came with the paper, with the agent's name masked.
	Answers opinion.Answers // The answers to the questionnaire; included with the choice.
}

// PaperOf returns the latest paper ballot entered for a voter, or fault.ErrNotFound if there is none. It also returns
// the latest version of each sheet that was not retracted.
func (s *Service) PaperOf(ctx context.Context, caller model.Caller, motionID,
	voterID string) (latest *EnteredPaper, sheets []*EnteredPaper, _ error) {
	db := s.DB.Read(ctx)
	file, err := readVoterFile(db, motionID, voterID)
	if err != nil {
		return nil, nil, err
	}
	for _, b := range listSheets(file.versions) {
		sheet, err := s.describeEntered(db, caller, file, b)
		if err != nil {
			return nil, nil, err
		}
		sheets = append(sheets, sheet)
	}
	last := file.findLastEntered()
	if last == nil {
		return nil, nil, fault.ErrNotFound
	}
	if i := slices.IndexFunc(sheets, func(p *EnteredPaper) bool { return p.Version == last.Version }); i >= 0 {
		return sheets[i], sheets, nil
	}
	latest, err = s.describeEntered(db, caller, file, last)
	return latest, sheets, err
}

// findLastEntered returns the voter's latest paper ballot, or nil. A retracted further sheet does not hide the others.
func (f voterFile) findLastEntered() *model.Ballot {
	if slices.ContainsFunc(f.versions, func(b model.Ballot) bool { return b.SheetNumber > 0 }) {
		return latestPaper(f.versions)
	}
	for i := range slices.Backward(f.versions) {
		if isPaperEntry(&f.versions[i]) {
			return &f.versions[i]
		}
	}
	return nil
}

func (s *Service) describeEntered(db *gorm.DB, caller model.Caller, file voterFile,
	b *model.Ballot) (_ *EnteredPaper, err error) {
	ledger := replayVersions(file.versions)
	isOwn := b.StaffID == caller.ID && b.Proof != model.ProofAccepted
	p := &EnteredPaper{Ballot: *b, Own: isOwn, State: stateOfPaper(b, file.row, file.versions),
		Waits: waitsOf(b, ledger)}
	mayCheck := caller.Role.May(model.CheckPaper) && file.showsScans(caller, b)
	if isOwn || mayCheck {
		if p.Scans, err = scanIDs(db, b); err != nil {
			return nil, fmt.Errorf("find the scans of voter %s: %w", b.VoterID, err)
		}
	}
	if p.Agent, err = s.readProxy(b); err != nil {
		return nil, err
	}
	if p.Agent != nil {
		p.Agent.Agent = roster.MaskName(roster.Person, p.Agent.Agent)
	}
	differs := slices.ContainsFunc(ledger.DifferingSheets(), func(e vote.Entry) bool { return e.Version == b.Version })
	mustTellApart := mayCheck && differs
	if !isOwn && !mustTellApart {
		p.Choice, p.Items, p.Marks, p.InvalidReason = "", nil, nil, ""
		return p, nil
	}
	p.Answers, err = s.Surveys.AnswersOnForm(db, caller, b.FormID)
	return p, err
}

func stateOfPaper(b *model.Ballot, row *model.RollVoter, versions []model.Ballot) PaperState {
	ledger := replayVersions(versions)
	sheet := ledger.Sheet(b.SheetNumber)
	stands := row.CurrentVersion == b.Version || row.CurrentVersion > 0 &&
		versions[row.CurrentVersion-1].Confirms == b.Version
	isRanked := ledger.HasFurtherSheets() && sheet.Taken.Version == b.Version
	switch {
	case retractedVersions(versions)[b.Version]:
		return PaperRetracted
	case sheet.Waiting.Version == b.Version, sheet.Unlogged.Version == b.Version:
		return PaperUnconfirmed
	case isInConflict(b, ledger):
		return PaperConflict
	case isRanked && (b.Choice == vote.Invalid || ledger.Current().Kind == vote.Neither):
		return PaperInvalid
	case stands && b.Choice == vote.Invalid:
		return PaperInvalid
	case stands:
		return PaperCounted
	case isRanked && !ledger.Current().Phone:
		return PaperSetAside
	}
	return PaperReplaced
}

// isInConflict reports whether a paper ballot has an open conflict with the phone ballot or with another sheet.
func isInConflict(b *model.Ballot, ledger vote.Ledger) bool {
	return slices.ContainsFunc(append(ledger.DifferingSheets(), ledger.OpenConflict()),
		func(e vote.Entry) bool { return e.Version == b.Version })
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
	if f.sealed || paper.Version == f.row.Unconfirmed || isInConflict(paper, replayVersions(f.versions)) {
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
