package motion

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// ErrDenialOpen is returned when a vote cannot be finalised (封存), resumed or extended, because an owner has denied
// casting a ballot (否认) and staff have not yet ruled on it.
var ErrDenialOpen = fault.New(fault.Conflict, "denial_open", "有业主否认代录的票，请先在“待核实”中作出结论")

// ErrEvidenceBroken is returned when a vote's stored records fail the integrity check, and so may have been altered
// directly in the database.
var ErrEvidenceBroken = fault.New(fault.Conflict, "evidence_broken",
	"这项表决有记录未通过校验，可能在数据库中被直接改动过，须由街道处理")

const motionMAC vault.Field = "motion.mac"

// History holds a motion's events, voter roll corrections and voided ballots. They are part of the input to the
// motion's MAC.
type History struct {
	Events      []model.MotionEvent
	Corrections []model.RollCorrection // Only the applied corrections.
	Voided      []model.VoidedBallot   // Without the archived ballot versions.
}

const (
	eventsOfMotion      = "SELECT * FROM motion_events WHERE motion_id = ? ORDER BY at, id"
	correctionsOfMotion = "SELECT * FROM roll_corrections WHERE motion_id = ? AND status = 'applied' ORDER BY number, id"
	voidedOfMotion      = `SELECT id, voter_id, ref, reason, voided_at FROM voided_ballots WHERE motion_id = ?
ORDER BY voided_at, ref, id`
)

// ReadHistory reads a motion's events, applied voter roll corrections and voided ballots.
func ReadHistory(tx *gorm.DB, motionID string) (h History, err error) {
	err = errors.Join(
		tx.Raw(eventsOfMotion, motionID).Scan(&h.Events).Error,
		tx.Raw(correctionsOfMotion, motionID).Scan(&h.Corrections).Error,
		tx.Raw(voidedOfMotion, motionID).Scan(&h.Voided).Error,
	)
	if err != nil {
		return h, fmt.Errorf("read the history of motion %s: %w", motionID, err)
	}
	return h, nil
}

// MAC returns a motion's authentication code, which covers its text, rule and dates, the voter roll's digest, and its
// history. So that stored MACs stay valid, a field that is added later may be included only when its value is not zero.
//
// The MAC does not cover a suspension of sealing (暂缓封存) that was caused by a failed integrity check. The motion's
// stored MAC may be invalid when such a suspension is recorded. It must become valid again once the damaged rows are
// repaired, which it could not if the suspension were covered.
func MAC(v *vault.Vault, m *model.Motion, h History) string {
	parts := []any{
		m.ID, m.EstateID, m.ScopeType, m.ScopeID, m.ScopeLabel, m.Kind, m.Subject, m.Convener, m.Title, m.Text,
		m.Question, m.Summary, m.VersionDigest, m.QuorumNum, m.QuorumDen, m.ApprovalNum, m.ApprovalDen, m.AgreeBase,
		m.LiveTally, m.PaperCheck, m.DemandProof, m.Stage, m.BeforeLog, m.ClosedEarly, m.UpgradedBallots,
		millis(m.PublishedAt), millis(&m.OpensAt), millis(&m.ClosesAt), millis(&m.CountUntil),
		m.RollDigest, m.RollHeads, int64(m.RollArea),
	}
	for _, item := range m.Items {
		parts = append(parts, []any{"item", item.Code, item.Label})
	}
	if !m.IsPlain() {
		parts = append(parts, []any{"method", m.Method, m.Contest, m.Questions})
	}
	if m.Contest.ReplacesID != "" || m.OtherMatter {
		parts = append(parts, []any{"earlier", m.Contest.ReplacesID, m.Contest.ReplacesText, m.OtherMatter})
	}
	if m.DoorList {
		parts = append(parts, []any{"door_list"})
	}
	if s := m.Silence; s != nil {
		parts = append(parts, []any{"silence", s.Rule, s.Clause, s.Quote, string(s.AdoptedOn)})
	}
	if m.HoldReason != "" && m.HoldReason != model.HoldEvidenceBroken {
		parts = append(parts, []any{"hold", m.HoldReason, millis(m.HoldFrom), millis(m.HoldUntil)})
	}
	for _, e := range h.Events {
		if e.Kind != model.EventHeld || !strings.HasPrefix(e.Detail, string(model.HoldEvidenceBroken)) {
			parts = append(parts, []any{"event", e.Kind, e.StaffID, e.Reason, e.Detail, millis(&e.At)})
		}
	}
	for _, c := range h.Corrections {
		parts = append(parts, []any{"correction", c.Number, c.Reason, c.LinesBefore, c.LinesAfter, c.DigestBefore,
			c.DigestAfter, millis(c.DecidedAt)})
	}
	for _, b := range h.Voided {
		parts = append(parts, []any{"voided", b.VoterID, b.Ref, b.Reason, millis(&b.VoidedAt)})
	}
	text, err := json.Marshal(parts)
	if err != nil {
		panic(err) // Cannot happen: the parts are plain data that JSON can always encode.
	}
	return v.Index(motionMAC, string(text))
}

func millis(t *time.Time) int64 {
	if t == nil {
		return 0
	}
	return t.UnixMilli()
}

// IsAuthentic reports whether a published motion and its history match the stored MAC, which shows that the fields it
// covers were not altered outside this program.
func IsAuthentic(tx *gorm.DB, v *vault.Vault, m *model.Motion) (bool, error) {
	h, err := ReadHistory(tx, m.ID)
	return err == nil && m.MAC == MAC(v, m, h), err
}

// Authenticate computes a motion's MAC from its current rows and stores it. The caller must have locked the motion's
// row in tx.
//
// A new MAC would hide earlier tampering, so the caller must have checked the old one before changing the motion. No
// check is needed for a motion's first MAC, at publication or in the one-time upgrade.
func Authenticate(tx *gorm.DB, v *vault.Vault, id string) error {
	m, err := Read(tx, id)
	if err != nil {
		return err
	}
	h, err := ReadHistory(tx, id)
	if err != nil {
		return err
	}
	return store.Exec(tx, "authenticate motion "+id, "UPDATE motions SET mac = ? WHERE id = ?", MAC(v, m, h), id)
}

// KeepAuthentic runs change on a locked motion. If the motion is published and not yet ended, it also recomputes its
// MAC. It returns ErrEvidenceBroken if such a motion fails the MAC check beforehand, because a new MAC would then cover
// altered data.
func KeepAuthentic(tx *gorm.DB, v *vault.Vault, m *model.Motion, change func() error) error {
	if m.Stage != model.StagePublished {
		return change()
	}
	authentic, err := IsAuthentic(tx, v, m)
	if err != nil {
		return err
	}
	if !authentic {
		return ErrEvidenceBroken
	}
	if err := change(); err != nil {
		return err
	}
	return Authenticate(tx, v, m.ID)
}

// ForceChange is like ChangeMotion, but also works on a motion that fails its MAC check, because staff must still be
// able to suspend or cancel it. Such a motion gets no new MAC.
func (s *Base) ForceChange(ctx context.Context, id string,
	fn func(tx *gorm.DB, m *model.Motion) error) (*model.Motion, error) {
	return s.changeLocked(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		authentic, err := IsAuthentic(tx, s.Vault, m)
		if err != nil {
			return err
		}
		if err := fn(tx, m); err != nil || !authentic {
			return err
		}
		return Authenticate(tx, s.Vault, id)
	})
}
