package ballot

import (
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
)

// castBatch stores concurrent ballots with one SQL statement per table, using the same checks as castOne. It handles
// only the common cases: an owner's first ballot, or a change to a phone ballot. For any other request, including one
// that is invalid, repeated or whose row is locked, the result is nil and castOne must handle it.
func (s *Service) castBatch(tx *gorm.DB, requests []castRequest) ([]*savedCast, error) {
	locked, err := s.lockBatch(tx, requests)
	if err != nil {
		return nil, err
	}
	casts := make([]*savedCast, len(requests))
	var versions []newVersion
	var notifications []model.InboxMessage
	for i, r := range requests {
		var isOwner bool
		if r.entitlement, isOwner = locked.bindings.AsOwner(r.residentID, r.MotionID, r.VoterID); !isOwner {
			continue
		}
		m, voter := locked.motions[r.MotionID], locked.voters[r.VoterID]
		delete(locked.voters, r.VoterID) // A second ballot for this voter is handled after the batch.
		if m == nil || !m.isOpen() || voter == nil || voter.row.MotionID != m.ID || r.Form.HasAnswers() {
			continue
		}
		row := &voter.row
		ledger, known := ledgerFromRow(row)
		if !known || m.checkVote(&r.Vote) != nil {
			continue
		}
		if m.checkPhoneBallot(r, row, ledger) != nil || r.repeatsBallot(&voter.standing, row, "") {
			continue
		}
		b := r.newBallot(row, m.now)
		if err := s.checkLimit(tx, b); errors.Is(err, ErrTooManyChanges) {
			continue
		} else if err != nil {
			return nil, err
		}
		applyVersion(ledger, nil, b, row)
		casts[i], versions = new(s.newSavedCast(b, row)), append(versions, newVersion{b, row})
		notifications = append(notifications, newCastNotification(m.ID).For(r.entitlement.Others, m.now)...)
	}
	if err := s.insertVersions(tx, versions...); err != nil {
		return nil, err
	}
	go signReceipts(casts)
	return casts, messages.SendAll(tx, notifications)
}

// signReceipts signs the receipts for newly cast ballots ahead of time, while their transaction commits. It returns
// nothing: each receipt or signing error reaches the voter through Cast, after the commit.
func signReceipts(casts []*savedCast) {
	for _, saved := range casts {
		if saved != nil {
			_, _ = saved.sign()
		}
	}
}

// lockedBatch holds the motions and voters that lockBatch locked for a batch of phone ballots, each keyed by id, and
// the accounts linked to those voters' homes (绑定).
type lockedBatch struct {
	motions  map[string]*lockedMotion
	voters   map[string]*lockedVoter
	bindings authority.Bindings
}

// lockedVoter is a voter's locked row, with the fields of the currently counted ballot that repeatsBallot compares.
type lockedVoter struct {
	row      model.RollVoter
	standing model.Ballot
}

const votersWithBallots = `SELECT v.motion_id, v.id, v.ref, v.area, v.choice, v.channel, v.invalid_reason, v.by_owner,
v.version, v.current_version, v.open_conflict, v.unconfirmed, IFNULL(b.version, 0), IFNULL(b.resident_id, ''), b.items,
IFNULL(b.form_id, ''), IFNULL(b.comment_digest, ''), IFNULL(b.salt, ''), b.marks
FROM roll_voters v /*! FORCE INDEX (PRIMARY) */
LEFT JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version WHERE `

func (l *lockedVoter) listColumns() []any {
	v, b := &l.row, &l.standing
	return []any{&v.MotionID, &v.ID, &v.Ref, &v.Area, &v.Choice, &v.Channel, &v.InvalidReason, &v.ByOwner,
		&v.Version, &v.CurrentVersion, &v.OpenConflict, &v.Unconfirmed, &b.Version, &b.ResidentID, store.JSONColumn(&b.Items),
		&b.FormID, &b.CommentDigest, &b.Salt, store.JSONColumn(&b.Marks)}
}

// lockBatch locks the motions and voters for a batch of ballots, and reads the accounts linked to those voters' homes
// (绑定). The result leaves out rows that another transaction has locked, and motions that have a questionnaire. The
// ballots that need them are stored afterwards, one at a time, by castOne.
func (s *Service) lockBatch(tx *gorm.DB, requests []castRequest) (*lockedBatch, error) {
	n := len(requests)
	motionIDs, voterIDs, keys := make([]string, n), make([]string, n), make([][]any, n)
	for i, r := range requests {
		motionIDs[i], voterIDs[i], keys[i] = r.MotionID, r.VoterID, []any{r.MotionID, r.VoterID}
	}
	locked := &lockedBatch{motions: map[string]*lockedMotion{}, voters: make(map[string]*lockedVoter, n)}
	var motions []*lockedMotion
	var voters []*lockedVoter
	where, args := store.WhereKeys([]string{"v.motion_id", "v.id"}, keys)
	err := store.RunQueries(tx,
		queryMotions(&motions, s.DB.SharedIfFree, motionIDs...),
		store.Query{SQL: s.DB.LockedIfFree(votersWithBallots + where), Args: args,
			NextRow: store.AppendTo(&voters, (*lockedVoter).listColumns)},
		s.Authority.QueryBindings(&locked.bindings, voterIDs...))
	if err != nil {
		return nil, fmt.Errorf("hold %d voters and their motions: %w", n, err)
	}
	now := s.Now()
	for _, m := range motions {
		questionnaire, err := s.QuestionnaireOf(tx, m.ID)
		if err := errors.Join(err, s.loadForm(tx, m)); err != nil {
			return nil, err
		}
		if questionnaire == nil {
			m.now, locked.motions[m.ID] = now, m
		}
	}
	for _, v := range voters {
		if v.standing.Version == v.row.CurrentVersion { // Otherwise another transaction has locked the ballot's row.
			locked.voters[v.row.ID] = v
		}
	}
	return locked, nil
}

// ledgerFromRow rebuilds the state of a voter's ballot (vote.Ledger) from the voter roll row, without reading the
// ballots. known reports whether the row is enough for that. It is enough if the voter has no ballot version. It is
// also enough if the latest version is a counted phone ballot, not cast by an agent (代理人), and no paper ballot is
// pending or in conflict. Otherwise the ledger has only the counted ballot's channel, choice and rank.
func ledgerFromRow(row *model.RollVoter) (ledger vote.Ledger, known bool) {
	if row.CurrentVersion == 0 {
		return ledger, row.Version == 0
	}
	ledger.Apply(vote.Entry{Version: row.CurrentVersion, Channel: row.Channel, Choice: row.Choice, Phone: true,
		NonOwner: !row.ByOwner})
	return ledger, row.CurrentVersion == row.Version && row.Channel == vote.Online && row.Choice != vote.Invalid &&
		row.Unconfirmed == 0 && row.OpenConflict == 0
}
