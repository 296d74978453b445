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
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

const evidenceAnswer vault.Field = "evidence_request.answer"

// Errors for requests for the evidence bundle (证据包). A bundle shows each choice beside its exact area, which can
// identify a home. An owner on the voter roll may download it after the street office has granted their request. An
// owner who is a scrutineer (监票人) needs no request.
var (
	ErrEvidenceNotGranted = fault.New(fault.Forbidden, "evidence_not_granted", "数票的材料要先申请，街道同意后才能下载")
	ErrEvidenceAnswered   = fault.New(fault.Conflict, "evidence_request_answered", "这条申请已经答复")
)

// EraseEvidenceRequests deletes owners' requests for evidence bundles (证据包). The audit log still shows that they were
// made.
var EraseEvidenceRequests = store.DeleteRows("evidence_requests")

const (
	evidenceReason vault.Field = "evidence_request.reason"

	refusalNeedsReason = "不同意提供的，请填写理由"

	ownEvidenceRequest = "SELECT * FROM evidence_requests WHERE motion_id = ? AND resident_id = ?"
	reopenRequest      = `UPDATE evidence_requests SET status = 'open', reason = ?, answer = '', answered_by = '',
answered_at = NULL, at = ? WHERE motion_id = ? AND resident_id = ? AND status = 'refused'`
	answerRequest = `UPDATE evidence_requests SET status = ?, answer = ?, answered_by = ?, answered_at = ?
WHERE id = ? AND status = 'open'`
)

var firstHomeOnRoll = "SELECT p.label FROM " + registry.ResidentLinks(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id
WHERE p.motion_id = ? AND ` + roll.IsOwner + " ORDER BY p.position LIMIT 1"

// FindEvidenceRequest returns the caller's request for a motion's evidence bundle (证据包). If there is none, the status
// is model.EvidenceNotAsked. For a scrutineer it always returns a granted request, even if none was filed.
func (s *Service) FindEvidenceRequest(ctx context.Context, caller model.Caller,
	motionID string) (*model.EvidenceRequest, error) {
	if err := s.RequireScrutineer(ctx, caller, motionID); !errors.Is(err, fault.ErrNotFound) {
		return &model.EvidenceRequest{Status: model.EvidenceGranted}, err
	}
	r, err := store.One[model.EvidenceRequest](s.DB.Read(ctx), "a request for evidence", ownEvidenceRequest,
		motionID, caller.ID)
	if errors.Is(err, fault.ErrNotFound) {
		return &model.EvidenceRequest{Status: model.EvidenceNotAsked}, nil
	}
	return r, err
}

// MayTakeEvidence checks that the caller may download a motion's evidence bundle (证据包). The caller must be an owner on
// the voter roll. It returns ErrEvidenceNotGranted for an owner who is not a scrutineer and has no granted request.
func (s *Service) MayTakeEvidence(ctx context.Context, caller model.Caller, motionID string) error {
	if err := s.RequireOwnerOnRoll(ctx, caller, motionID); err != nil {
		return err
	}
	r, err := s.FindEvidenceRequest(ctx, caller, motionID)
	if err == nil && r.Status != model.EvidenceGranted {
		return ErrEvidenceNotGranted
	}
	return err
}

// RequestEvidence files an owner's request for the evidence bundle (证据包) of a sealed motion. An open or granted request
// is left unchanged; a refused one is reopened.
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
			Reason: s.Vault.Encrypt(evidenceReason, reason), Status: model.EvidenceOpen, At: s.Now()}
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

// ListEvidenceRequests returns a page of owners' requests for a motion's evidence bundle (证据包), with their reasons
// decrypted. Unanswered requests come first.
func (s *Service) ListEvidenceRequests(ctx context.Context, motionID string,
	offset, limit int) ([]model.EvidenceRequest, int64, error) {
	rows, total, err := store.Page[model.EvidenceRequest](s.DB.Read(ctx), store.List{
		Of: "requests for evidence", Columns: "*", From: "FROM evidence_requests WHERE motion_id = ?",
		Order: "status <> 'open', at, id", Args: []any{motionID},
	}, offset, limit)
	for i := 0; i < len(rows) && err == nil; i++ {
		rows[i].Reason, err = s.Vault.Decrypt(evidenceReason, rows[i].Reason)
	}
	return rows, total, err
}

// AnswerEvidenceRequest grants or refuses an owner's request for the evidence bundle (证据包), and notifies the owner. A
// refusal needs a reason in answer. It returns ErrEvidenceAnswered if the request was already answered.
func (s *Service) AnswerEvidenceRequest(ctx context.Context, caller model.Caller, m *model.Motion, id string,
	status model.EvidenceStatus, answer string) error {
	answer = strings.TrimSpace(answer)
	verb := "grant_request"
	if status == model.EvidenceRefused {
		verb = "refuse_request"
		if answer == "" {
			return fault.InvalidField("body.answer", refusalNeedsReason)
		}
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := store.One[model.EvidenceRequest](tx, "request "+id,
			"SELECT * FROM evidence_requests WHERE id = ? AND motion_id = ?", id, m.ID)
		if err != nil {
			return err
		}
		err = store.ExecOrFail(tx, ErrEvidenceAnswered, "answer request "+id, answerRequest, status,
			s.Vault.Encrypt(evidenceAnswer, answer), caller.ID, s.Now(), id)
		if err != nil {
			return err
		}
		if err := s.notifyOfAnswer(tx, m, r, evidenceHeadlines[status]); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.AnswerEvidence, m, verb, strings.TrimSpace(r.Home+" "+answer))
	})
}

var evidenceHeadlines = map[model.EvidenceStatus]string{
	model.EvidenceGranted: "街道同意给您数票的材料了",
	model.EvidenceRefused: "街道没有同意给您数票的材料",
}

func (s *Service) notifyOfAnswer(tx *gorm.DB, m *model.Motion, r *model.EvidenceRequest, headline string) error {
	return messages.Send(tx, []string{r.ResidentID}, messages.Notification{Kind: "evidence_request",
		AboutType: "motion", AboutID: m.ID, Text: headline + "\n" + m.Title, PushText: headline}, s.Now())
}

// EvidenceRequestRecord returns the office's answer to an evidence request as a record that staff can correct (更正).
func (s *Service) EvidenceRequestRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	q, err := store.One[model.EvidenceRequest](db, "request "+id, "SELECT * FROM evidence_requests WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	m, err := motion.Read(db, q.MotionID)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Row: q, Audited: m,
		Note: "核验材料可能认出具体住户，已经下载的无法收回，是否下载过见操作记录。申请人可在手机的“消息”里看到更正。",
		Fields: []corrections.Field{
			corrections.OneOf("outcome", "结果", &q.Status,
				corrections.Choice{Value: string(model.EvidenceGranted), Label: "同意提供"},
				corrections.Choice{Value: string(model.EvidenceRefused), Label: "不予提供"}),
			corrections.Text("answer", "答复内容", &q.Answer, 500).Optional(),
		},
		Apply: func(made corrections.Correction) error {
			if q.Status == model.EvidenceRefused && q.Answer == "" {
				return corrections.Invalid("answer", refusalNeedsReason)
			}
			if q.Answer != "" && !made.Has("answer") {
				return corrections.Invalid("answer", "结果改了，请一并修改或删去原来的答复内容")
			}
			now := s.Now()
			q.AnsweredBy, q.AnsweredAt = caller.ID, &now
			return s.notifyOfAnswer(db, m, q, "答复改了："+evidenceHeadlines[q.Status])
		},
	}
	if q.Status == model.EvidenceOpen {
		r.Final = "尚未答复"
	}
	return r, registry.CheckArea(caller, m.AreaCode)
}
