package ballot

import (
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/support/figurelog"
)

const ballotReason vault.Field = "ballot.reason"

const ballotComment vault.Field = "ballot.comment"

const ballotVersion = "SELECT * FROM ballots WHERE motion_id = ? AND voter_id = ? AND version = ?"

func readBallot(tx *gorm.DB, motionID, voterID string, version int) (*model.Ballot, error) {
	var b model.Ballot
	if err := tx.Raw(ballotVersion, motionID, voterID, version).Take(&b).Error; err != nil {
		return nil, fmt.Errorf("read version %d of voter %s: %w", version, voterID, err)
	}
	return &b, nil
}

const intoBallots = `ballots (motion_id, voter_id, version, id, channel, choice, items, comment, comment_digest,
invalid_reason, signed_on, received_at, cast_at, resident_id, staff_id, relation, proof, proxy, double_check, confirms,
word, sheet_id, receipt_id, unlogged, grant_id, form_id, representation_id, witnesses, standing, reason, area, salt,
digest, early_receipt_id, mac, marks, outranks, sheet_number)`

var voterColumns = []string{"choice", "channel", "invalid_reason", "by_owner", "version", "current_version",
	"open_conflict", "unconfirmed"}

// newVersion is a ballot version that is yet to be stored, with the voter's row as updated by it.
type newVersion struct {
	ballot *model.Ballot
	voter  *model.RollVoter
}

// insertVersions inserts ballot versions, at most one per voter, and updates the voters' rows with the ballot that now
// counts.
func (s *Service) insertVersions(tx *gorm.DB, versions ...newVersion) error {
	ballots, voters := make([][]any, len(versions)), make([]store.RowUpdate, len(versions))
	motions := make([]string, len(versions))
	for i, v := range versions {
		b, row := v.ballot, v.voter
		motions[i] = b.MotionID
		items, err := json.Marshal(append([]string{}, b.Items...))
		if err != nil {
			return fmt.Errorf("write the items of a ballot: %w", err)
		}
		var marks any // NULL for none
		if len(b.Marks) > 0 {
			text, err := json.Marshal(b.Marks)
			if err != nil {
				return fmt.Errorf("write the marks of a ballot: %w", err)
			}
			marks = string(text)
		}
		ballots[i] = []any{b.MotionID, b.VoterID, b.Version, b.ID, b.Channel, b.Choice, string(items),
			s.Vault.Encrypt(ballotComment, b.Comment), b.CommentDigest, b.InvalidReason, b.SignedOn, b.ReceivedAt, b.CastAt,
			b.ResidentID, b.StaffID, b.Relation, b.Proof, b.Proxy, b.DoubleCheck, b.Confirms,
			b.Word, b.SheetID, b.ReceiptID, b.Unlogged, b.GrantID, b.FormID, b.RepresentationID, b.Witnesses, b.Standing,
			s.Vault.Encrypt(ballotReason, b.Reason), b.Area, b.Salt, b.Digest, b.EarlyReceiptID, MAC(s.Vault, b), marks,
			b.Outranks, b.SheetNumber}
		voters[i] = store.RowUpdate{ParentID: row.MotionID, ID: row.ID, Values: []any{row.Choice, row.Channel,
			row.InvalidReason, row.ByOwner, row.Version, row.CurrentVersion, row.OpenConflict, row.Unconfirmed}}
	}
	if err := store.InsertRows(tx, intoBallots, ballots); err != nil {
		return fmt.Errorf("write %d ballots, the first of voter %s: %w", len(ballots), voters[0].ID, err)
	}
	if err := store.UpdateRows(tx, "roll_voters", "motion_id", voterColumns, voters); err != nil {
		return fmt.Errorf("update %d voters, the first %s: %w", len(voters), voters[0].ID, err)
	}
	return figurelog.Record(tx, figurelog.Motion, motions...)
}

// newDecisionOn returns a new ballot version that copies the answers of version b and refers to it. The caller
// completes it to record an action on b, such as its second check (复核) or its retraction.
func newDecisionOn(b *model.Ballot, row *model.RollVoter, now time.Time) model.Ballot {
	return model.Ballot{
		MotionID: b.MotionID, VoterID: b.VoterID, Version: row.Version + 1, ID: store.NewID(),
		Channel: b.Channel, Choice: b.Choice, Items: b.Items, Marks: b.Marks, InvalidReason: b.InvalidReason,
		SignedOn: b.SignedOn, ReceivedAt: b.ReceivedAt, CastAt: now, Confirms: b.Version, FormID: b.FormID, Area: row.Area,
	}
}

func signBy(b *model.Ballot, caller model.Caller) {
	if caller.Kind == model.StaffSession {
		b.StaffID = caller.ID
		return
	}
	b.ResidentID = caller.ID
}

// ledgerOf returns a voter's ballot versions and the ballot history (vote.Ledger) that replaying them produces.
func ledgerOf(tx *gorm.DB, row *model.RollVoter) ([]model.Ballot, vote.Ledger, error) {
	if row.Version == 0 { // The voter has no ballot yet.
		return nil, vote.Ledger{}, nil
	}
	versions, err := readBallots(tx, row.MotionID, row.ID)
	return versions, replayVersions(versions), err
}

func replayVersions(versions []model.Ballot) vote.Ledger {
	entries := make([]vote.Entry, 0, len(versions))
	for i := range versions {
		entries = append(entries, entryOf(&versions[i]))
	}
	return vote.Replay(entries)
}

const ballotsOfVoter = "SELECT * FROM ballots WHERE motion_id = ? AND voter_id = ? ORDER BY version"

func readBallots(tx *gorm.DB, motionID, voterID string) ([]model.Ballot, error) {
	return store.All[model.Ballot](tx, "the ballot versions of voter "+voterID, ballotsOfVoter, motionID, voterID)
}

// appendVersion stores b as the newest version of a voter's ballot. It derives b's status from the earlier versions,
// and updates the voter's row on the voter roll.
func (s *Service) appendVersion(tx *gorm.DB, versions []model.Ballot, b *model.Ballot, row *model.RollVoter) error {
	before := row.CurrentVersion
	b.Outranks = outranksPhone(b, versions)
	applyVersion(replayVersions(versions), versions, b, row)
	if err := s.saveVersion(tx, b, row); err != nil {
		return err
	}
	return s.followAccepted(tx, versions, before, row.CurrentVersion)
}

// saveVersion stores a ballot version that applyVersion has processed, and updates the household's questionnaire
// answers.
func (s *Service) saveVersion(tx *gorm.DB, b *model.Ballot, row *model.RollVoter) error {
	if err := s.checkLimit(tx, b); err != nil {
		return err
	}
	if err := s.insertVersions(tx, newVersion{b, row}); err != nil {
		return err
	}
	return s.updateAnswers(tx, row)
}

// applyVersion applies the new ballot version b to a copy of ledger, the history of one voter's ballots. It sets b's
// status and digest, and updates the voter's row in memory. The argument versions holds the voter's earlier ballot
// versions. It is needed only if b can make an earlier version count, as when b confirms or retracts a paper ballot.
func applyVersion(ledger vote.Ledger, versions []model.Ballot, b *model.Ballot, row *model.RollVoter) {
	b.Standing = ledger.Apply(entryOf(b))
	row.Version = b.Version
	row.OpenConflict, row.Unconfirmed = ledger.OpenConflict().Version, ledger.Unconfirmed().Version
	if current := ledger.Current().Version; current != row.CurrentVersion || b.Word == vote.Rerank {
		standing := b
		switch {
		case current == 0:
			standing = &model.Ballot{}
		case current <= len(versions):
			standing = &versions[current-1]
		}
		setCurrentBallot(row, standing)
		row.ByOwner = row.ByOwner && !ledger.Current().IsDemoted
	}
	digestVersion(b, row.Ref)
}

// setCurrentBallot sets b as the counted ballot in the voter's row. A zero Ballot means that none counts.
func setCurrentBallot(row *model.RollVoter, b *model.Ballot) {
	row.Choice, row.Channel, row.InvalidReason = b.Choice, b.Channel, b.InvalidReason
	row.ByOwner, row.CurrentVersion = b.Relation == model.RelationOwner || b.Relation == model.RelationAgent, b.Version
}

// digestVersion sets a ballot version's salt and digests before it is stored.
func digestVersion(b *model.Ballot, ref string) {
	b.Salt = evidence.NewSalt()
	b.CommentDigest = evidence.CommentDigest(b.Comment, b.Salt)
	b.Digest = VersionOf(b, ref).Digest()
}

// VersionOf converts a ballot version to its form in the signed evidence, which omits who cast it.
func VersionOf(b *model.Ballot, ref string) evidence.Version {
	return evidence.Version{
		MotionID: b.MotionID, Ref: ref, Version: b.Version, Channel: b.Channel, Choice: b.Choice, Items: b.Items,
		CommentDigest: b.CommentDigest, InvalidReason: b.InvalidReason, SignedOn: b.SignedOn, ReceivedAt: b.ReceivedAt,
		CastAt: b.CastAt, Relation: b.Relation, Proof: b.Proof, DoubleCheck: b.DoubleCheck, Confirms: b.Confirms,
		Word:     b.Word,
		Standing: b.Standing, Area: evidence.Area(b.Area), Salt: b.Salt,
		Receipt: b.ReceiptID, Unlogged: b.Unlogged, Outranks: b.Outranks, Sheet: b.SheetNumber, Marks: b.Marks,
	}
}

func entryOf(b *model.Ballot) vote.Entry { return VersionOf(b, "").Entry() }

// castOf returns a ballot together with its receipt (回执), signed with the office's key.
func (s *Service) castOf(b *model.Ballot, ref string) (Cast, error) {
	receipt, err := s.Key.Receipt(VersionOf(b, ref), b.Digest)
	if err != nil {
		return Cast{}, err
	}
	return Cast{VoterID: b.VoterID, Choice: b.Choice, Marks: b.Marks, CastAt: b.CastAt, Receipt: receipt,
		ResidentID: b.ResidentID, Relation: b.Relation, IsAccepted: b.Proof == model.ProofAccepted}, nil
}
