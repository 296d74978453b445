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
	"gongdi/internal/vault"
	"gongdi/model"
)

// ErrDenialOpen refuses the seal while an owner's denial is undecided, and all else on the hold that follows.
var ErrDenialOpen = fault.New(fault.Conflict, "denial_open", "有业主否认代录的票，请先在“待核实”中作出结论")

// ErrEvidenceBroken refuses to build on records that this program did not write.
var ErrEvidenceBroken = fault.New(fault.Conflict, "evidence_broken",
	"这项表决有记录未通过校验，可能在数据库中被直接改动过，须由街道处理")

const motionMAC vault.Field = "motion.mac"

// History is the rows that a motion's MAC covers beside the motion's own.
type History struct {
	Events      []model.MotionEvent
	Corrections []model.RollCorrection // applied ones
	Voided      []model.VoidedBallot   // without their versions
}

const (
	eventsOfMotion      = "SELECT * FROM motion_events WHERE motion_id = ? ORDER BY at, id"
	correctionsOfMotion = "SELECT * FROM roll_corrections WHERE motion_id = ? AND status = 'applied' ORDER BY number, id"
	voidedOfMotion      = `SELECT id, voter_id, ref, reason, voided_at FROM voided_ballots WHERE motion_id = ?
ORDER BY voided_at, ref, id`
)

// ReadHistory reads what was done to a motion.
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

// MAC authenticates a motion: its text, rule and dates, the roll's digest, and its history.
// Stored MACs rest on this layout, so a new field may be added only where it is not zero.
//
// A hold for broken evidence is left out: it is placed on a motion whose MAC may not
// hold, and must not keep it from holding once the rows are repaired.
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
		panic(err) // texts, whole numbers and booleans only
	}
	return v.Index(motionMAC, string(text))
}

func millis(t *time.Time) int64 {
	if t == nil {
		return 0
	}
	return t.UnixMilli()
}

// IsAuthentic reports whether a published motion and its history are as this program wrote them.
func IsAuthentic(tx *gorm.DB, v *vault.Vault, m *model.Motion) (bool, error) {
	h, err := ReadHistory(tx, m.ID)
	return err == nil && m.MAC == MAC(v, m, h), err
}

// Authenticate stores the MAC of a locked motion as it is stored now. The caller has
// frozen it in this transaction, or found it authentic before changing it.
func Authenticate(tx *gorm.DB, v *vault.Vault, id string) error {
	m, err := Read(tx, id)
	if err != nil {
		return err
	}
	h, err := ReadHistory(tx, id)
	if err != nil {
		return err
	}
	if err := tx.Exec("UPDATE motions SET mac = ? WHERE id = ?", MAC(v, m, h), id).Error; err != nil {
		return fmt.Errorf("authenticate motion %s: %w", id, err)
	}
	return nil
}

// KeepAuthentic runs a change of a locked motion and renews its MAC. A published motion that is not
// authentic is refused with ErrEvidenceBroken, because a new MAC would cover what somebody else wrote.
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

// ForceChange is ChangeMotion for what must be possible on a motion that is not authentic: holding and
// cancelling it. Such a motion gets no new MAC.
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
