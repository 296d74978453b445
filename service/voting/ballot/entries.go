package ballot

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// PaperWaits gives the reasons why a paper ballot in the state "unconfirmed" does not count yet.
type PaperWaits struct {
	CheckMissing   bool `json:"check_missing,omitempty" doc:"true if a second person has yet to check the paper ballot"`
	ReceiptMissing bool `json:"receipt_missing,omitempty" doc:"true if the paper was entered after voting closed and has no entry in the receipt log (收票登记)"`
	Late           bool `json:"late,omitempty" doc:"true if the paper was entered as handed in after voting closed; such a paper gets no entry in the receipt log"`
}

func waitsOf(b *model.Ballot, ledger vote.Ledger) PaperWaits {
	sheet := ledger.Sheet(b.SheetNumber)
	if unlogged := sheet.Unlogged; unlogged.Version == b.Version {
		return PaperWaits{CheckMissing: unlogged.Double, ReceiptMissing: true, Late: b.InvalidReason == model.InvalidLate}
	}
	return PaperWaits{CheckMissing: sheet.Waiting.Version == b.Version}
}

func isPaperEntry(b *model.Ballot) bool {
	return b.StaffID != "" && b.Confirms == 0 && b.Word == vote.Ballot
}

// PaperStatus is the status of one of a voter's sheets, without its choice.
type PaperStatus struct {
	VoterID string     `json:"voter_id"`
	Sheet   int        `json:"sheet" doc:"which of the voter's sheets this is, from 1"`
	Homes   []string   `json:"homes"`
	Codes   []string   `json:"codes" doc:"the printed codes under which the sheet was entered and not retracted"`
	State   PaperState `json:"state" enum:"@paper_state"`
	PaperWaits

	EnteredAt   time.Time `json:"entered_at"`
	ScanMissing bool      `json:"scan_missing,omitempty" doc:"true if the paper ballot stands or is pending, and has no photo or scan"`
	AcceptedMark
}

// AcceptedMark flags a ballot that an unverified resident sent by phone and a clerk then accepted, as opposed to a
// paper ballot that a clerk entered.
type AcceptedMark struct {
	Accepted      bool `json:"accepted,omitempty" doc:"true if the ballot is an unverified resident's phone answer that a clerk accepted"`
	OwnAcceptance bool `json:"own_acceptance,omitempty" doc:"true if the caller accepted the answer, and therefore cannot take the acceptance back"`
}

// MarkAccepted returns two flags: whether a ballot is an unverified resident's phone answer that a clerk accepted, and
// whether the caller is that clerk.
func MarkAccepted(b *model.Ballot, caller model.Caller) AcceptedMark {
	isAccepted := b.Proof == model.ProofAccepted
	return AcceptedMark{Accepted: isAccepted, OwnAcceptance: isAccepted && b.StaffID == caller.ID}
}

const (
	withPapers     = "(SELECT voter_id FROM ballots WHERE motion_id = @motion AND staff_id <> '')"
	votersOfPapers = "SELECT * FROM roll_voters WHERE motion_id = @motion AND id IN " + withPapers + " ORDER BY position"
	ofTheseVoters  = " WHERE motion_id = @motion AND voter_id IN " + withPapers
	sheetsEntered  = "SELECT id, code FROM sheets WHERE id IN (SELECT sheet_id FROM ballots WHERE motion_id = @motion)"
)

// ListEntries returns the status of each sheet, in door-to-door order. Voters without a paper ballot are left
// out. A retracted paper is used only if the voter has no other.
func (s *Service) ListEntries(ctx context.Context, caller model.Caller, motionID string) ([]PaperStatus, error) {
	var voters []model.RollVoter
	var ballots []model.Ballot
	var homes []model.RollProperty
	var sheets []model.Sheet
	var papers []StaffPaper
	err := s.DB.ReadSnapshot(ctx, func(db *gorm.DB) (err error) {
		for query, into := range map[string]any{
			votersOfPapers: &voters, sheetsEntered: &sheets,
			"SELECT * FROM ballots" + ofTheseVoters + " ORDER BY voter_id, version":              &ballots,
			"SELECT voter_id, label FROM roll_properties" + ofTheseVoters + " ORDER BY position": &homes,
		} {
			if err := db.Raw(query, map[string]any{"motion": motionID}).Scan(into).Error; err != nil {
				return fmt.Errorf("list the papers of motion %s: %w", motionID, err)
			}
		}
		papers, err = ListStaffPapers(db, motionID)
		return err
	})
	if err != nil {
		return nil, err
	}
	versions := slicex.GroupBy(ballots, func(b model.Ballot) string { return b.VoterID })
	homesOf := slicex.GroupBy(homes, func(h model.RollProperty) string { return h.VoterID })
	codes := slicex.ToMap(sheets, func(sheet model.Sheet) (string, string) { return sheet.ID, sheet.Code })
	lacksScan := slicex.ToMap(papers, func(p StaffPaper) (motion.VoterSheet, bool) { return p.VoterSheet, !p.HasScan })
	var out []PaperStatus
	for _, v := range voters {
		sheets := listSheets(versions[v.ID])
		if retracted := latestPaper(versions[v.ID]); len(sheets) == 0 && retracted != nil {
			sheets = append(sheets, retracted)
		}
		for _, b := range sheets {
			status := statusOf(b, &v, versions[v.ID], codes)
			status.Homes = slicex.Map(homesOf[v.ID], func(h model.RollProperty) string { return h.Label })
			status.AcceptedMark = MarkAccepted(b, caller)
			status.ScanMissing = lacksScan[sheetOf(b)] && !status.Accepted
			out = append(out, status)
		}
	}
	return out, nil
}

func statusOf(paper *model.Ballot, row *model.RollVoter, versions []model.Ballot, codes map[string]string) PaperStatus {
	status := PaperStatus{VoterID: row.ID, Sheet: paper.Sheet(), State: stateOfPaper(paper, row, versions),
		PaperWaits: waitsOf(paper, replayVersions(versions)), EnteredAt: paper.CastAt}
	retracted := retractedVersions(versions)
	for _, b := range versions {
		isOfSheet := b.SheetNumber == paper.SheetNumber && !retracted[b.Version]
		if code := codes[b.SheetID]; code != "" && isOfSheet && !slices.Contains(status.Codes, code) {
			status.Codes = append(status.Codes, code)
		}
	}
	return status
}

// latestPaper returns the latest paper ballot among a voter's ballot versions, preferring one that was not retracted.
// It returns nil if there is no paper ballot.
func latestPaper(versions []model.Ballot) (latest *model.Ballot) {
	retracted := retractedVersions(versions)
	for i := range versions {
		if b := &versions[i]; isPaperEntry(b) && (latest == nil || !retracted[b.Version] || retracted[latest.Version]) {
			latest = b
		}
	}
	return latest
}
