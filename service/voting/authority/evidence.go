package authority

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/messages"
	"gongdi/service/registry"
)

// In a bundle each choice stands beside its exact area, which can identify a home. Scrutineers
// get it as of right, other owners once the street has granted their request.
var (
	ErrEvidenceNotGranted = fault.New(fault.Forbidden, "evidence_not_granted", "核验材料要先申请，街道同意后才能下载")
	ErrEvidenceAnswered   = fault.New(fault.Conflict, "evidence_request_answered", "这条申请已经答复")
)

// EraseEvidenceRequests erases requests for bundles. The audit log keeps that they were made.
var EraseEvidenceRequests = store.DeleteRows("evidence_requests")

const (
	evidenceReason vault.Field = "evidence_request.reason"

	ownEvidenceRequest = "SELECT * FROM evidence_requests WHERE motion_id = ? AND resident_id = ?"
	reopenRequest      = `UPDATE evidence_requests SET status = 'open', reason = ?, answer = '', answered_by = '',
answered_at = NULL, at = ? WHERE motion_id = ? AND resident_id = ? AND status = 'refused'`
	answerRequest = `UPDATE evidence_requests SET status = ?, answer = ?, answered_by = ?, answered_at = ?
WHERE id = ? AND status = 'open'`
)

var firstHomeOnRoll = "SELECT p.label FROM " + registry.Ties(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id
WHERE p.motion_id = ? AND t.relation = 'owner' ORDER BY p.position LIMIT 1`

// FindEvidenceRequest returns how an owner's request stands. A scrutineer's is granted without asking.
func (s *Service) FindEvidenceRequest(ctx context.Context, caller model.Caller,
	motionID string) (*model.EvidenceRequest, error) {
	if err := s.Scrutinises(ctx, caller, motionID); !errors.Is(err, fault.ErrNotFound) {
		return &model.EvidenceRequest{Status: model.EvidenceGranted}, err
	}
	r, err := store.One[model.EvidenceRequest](s.DB.Read(ctx), "a request for evidence", ownEvidenceRequest,
		motionID, caller.ID)
	if errors.Is(err, fault.ErrNotFound) {
		return &model.EvidenceRequest{Status: model.EvidenceNotAsked}, nil
	}
	return r, err
}

// MayTakeEvidence refuses who is no owner on the roll, and with ErrEvidenceNotGranted an owner
// who is no scrutineer and has no granted request.
func (s *Service) MayTakeEvidence(ctx context.Context, caller model.Caller, motionID string) error {
	if err := s.OnRoll(ctx, caller, motionID); err != nil {
		return err
	}
	r, err := s.FindEvidenceRequest(ctx, caller, motionID)
	if err == nil && r.Status != model.EvidenceGranted {
		return ErrEvidenceNotGranted
	}
	return err
}

// RequestEvidence files the request of an owner on the roll of a sealed motion. One that is open or
// granted stays as it is; a refused one is opened again.
func (s *Service) RequestEvidence(ctx context.Context, caller model.Caller, m *model.Motion, reason string) error {
	if reason = strings.TrimSpace(reason); reason == "" {
		return fault.InvalidField("body.reason", "请写一写为什么要")
	}
	before, err := s.FindEvidenceRequest(ctx, caller, m.ID)
	if err != nil || before.Status == model.EvidenceOpen || before.Status == model.EvidenceGranted {
		return err
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r := model.EvidenceRequest{ID: store.NewID(), MotionID: m.ID, ResidentID: caller.ID,
			Reason: s.Vault.Seal(evidenceReason, reason), Status: model.EvidenceOpen, At: s.Now()}
		err := errors.Join(
			tx.Raw(firstHomeOnRoll, caller.ID, r.At, caller.ID, m.ID).Scan(&r.Home).Error,
			tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&r).Error,
			tx.Exec(reopenRequest, r.Reason, r.At, m.ID, caller.ID).Error)
		if err != nil {
			return fmt.Errorf("store a request for the evidence of motion %s: %w", m.ID, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ExportEvidence, m, "request", "")
	})
}

// ListEvidenceRequests returns a page of a motion's requests with their reasons decrypted, the open ones first.
func (s *Service) ListEvidenceRequests(ctx context.Context, motionID string,
	offset, limit int) ([]model.EvidenceRequest, int64, error) {
	rows, total, err := store.Page[model.EvidenceRequest](s.DB.Read(ctx), store.List{
		Of: "requests for evidence", Columns: "*", From: "FROM evidence_requests WHERE motion_id = ?",
		Order: "status <> 'open', at, id", Args: []any{motionID},
	}, offset, limit)
	for i := 0; i < len(rows) && err == nil; i++ {
		rows[i].Reason, err = s.Vault.Reveal(evidenceReason, rows[i].Reason)
	}
	return rows, total, err
}

// AnswerEvidenceRequest grants or refuses an open request and tells the owner. A refusal needs its reason.
func (s *Service) AnswerEvidenceRequest(ctx context.Context, caller model.Caller, m *model.Motion, id string,
	status model.EvidenceStatus, answer string) error {
	answer = strings.TrimSpace(answer)
	verb, text := "grant_request", "街道同意给您核验材料了"
	if status == model.EvidenceRefused {
		verb, text = "refuse_request", "街道没有同意给您核验材料"
		if answer == "" {
			return fault.InvalidField("body.answer", "不同意提供的，请填写理由")
		}
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := store.One[model.EvidenceRequest](tx, "request "+id,
			"SELECT * FROM evidence_requests WHERE id = ? AND motion_id = ?", id, m.ID)
		if err != nil {
			return err
		}
		done := tx.Exec(answerRequest, status, answer, caller.ID, s.Now(), id)
		if done.Error != nil {
			return fmt.Errorf("answer request %s: %w", id, done.Error)
		}
		if done.RowsAffected == 0 {
			return ErrEvidenceAnswered
		}
		err = messages.Send(tx, []string{r.ResidentID}, messages.Notification{Kind: "evidence_request",
			AboutType: "motion", AboutID: m.ID, Text: text + "\n" + m.Title, PushText: text}, s.Now())
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.AnswerEvidence, m, verb, strings.TrimSpace(r.Home+" "+answer))
	})
}
