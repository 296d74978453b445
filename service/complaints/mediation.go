package complaints

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/support/county"
)

const (
	mediationPresent   vault.Field = "mediation.present"
	mediationFacts     vault.Field = "mediation.facts"
	mediationAgreement vault.Field = "mediation.agreement"
	mediationFollowUp  vault.Field = "mediation.follow_up"
)

// Errors that reject printing or following up a mediation (调解).
var (
	ErrNoAgreement = fault.New(fault.Conflict, "mediation_not_agreed", "这次调解没有达成协议")
	ErrFollowedUp  = fault.New(fault.Conflict, "mediation_followed_up", "这次调解的履行情况已经回访")
)

// MediationSession is one mediation session (调解) with its texts in plain form, as input or after decryption.
type MediationSession struct {
	ID         string                 `json:"id"`
	Number     int                    `json:"number"`
	HeldOn     quantity.Date          `json:"held_on" format:"date"`
	Place      string                 `json:"place"`
	Present    []string               `json:"present"`
	Outcome    model.MediationOutcome `json:"outcome" enum:"@mediation"`
	Facts      string                 `json:"facts"`
	Agreement  string                 `json:"agreement,omitempty"`
	DueOn      quantity.Date          `json:"due_on,omitempty"`
	Kept       *bool                  `json:"kept,omitempty"`
	FollowUp   string                 `json:"follow_up,omitempty"`
	FollowedAt *time.Time             `json:"followed_at,omitempty"`
}

// Mediate records a mediation session (调解) for the case with the given ID.
func (s *Service) Mediate(ctx context.Context, caller model.Caller, id string,
	m MediationSession) (MediationSession, error) {
	switch {
	case m.HeldOn > quantity.DateOf(s.Now()):
		return m, fault.ErrInvalid.At("body.held_on", "调解日期不能在将来")
	case m.Outcome == model.MediationAgreed && strings.TrimSpace(m.Agreement) == "":
		return m, fault.ErrInvalid.At("body.agreement", "达成协议的，请填写协议内容")
	}
	var err error
	if m.Present, err = registry.ReadListedNames(m.Present, "body.present"); err != nil {
		return m, err
	}
	row, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (model.Mediation, error) {
		row := model.Mediation{HeldOn: m.HeldOn, Place: m.Place, Outcome: m.Outcome, DueOn: m.DueOn}
		c, err := s.lockCase(tx, id)
		if err != nil {
			return row, err
		}
		if err := checkKnowsReporter(caller, c); err != nil {
			return row, err
		}
		var last int
		if err := tx.Raw("SELECT COALESCE(MAX(number), 0) FROM mediations WHERE complaint_id = ?",
			id).Scan(&last).Error; err != nil {
			return row, fmt.Errorf("count the mediations of case %s: %w", id, err)
		}
		row.ID, row.ComplaintID, row.Number, row.StaffID, row.At = store.NewID(), id, last+1, caller.ID, s.Now()
		row.Present = s.Vault.Encrypt(mediationPresent, strings.Join(m.Present, "\n"))
		row.Facts = s.Vault.Encrypt(mediationFacts, m.Facts)
		row.Agreement = s.Vault.Encrypt(mediationAgreement, m.Agreement)
		if err := tx.Create(&row).Error; err != nil {
			return row, fmt.Errorf("note a mediation of case %s: %w", id, err)
		}
		return row, s.Audit.RecordOn(ctx, tx, caller, model.MediateCases, c, "mediate", "")
	})
	m.ID = row.ID
	m.Number = row.Number
	return m, err
}

// ListMediations returns the mediation sessions (调解) of a case, decrypted, in the order in which they were recorded.
// They name the parties, so a community gets none of a secret case.
func (s *Service) ListMediations(ctx context.Context, caller model.Caller, id string) ([]MediationSession, error) {
	c, err := readCase(s.DB.Read(ctx), id)
	if err != nil || audienceOf(caller, c) != insiders {
		return nil, err
	}
	var rows []model.Mediation
	if err := s.DB.Read(ctx).Raw("SELECT * FROM mediations WHERE complaint_id = ? ORDER BY number",
		id).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the mediations of case %s: %w", id, err)
	}
	out := make([]MediationSession, 0, len(rows))
	for _, row := range rows {
		came, errCame := s.Vault.Decrypt(mediationPresent, row.Present)
		facts, errFacts := s.Vault.Decrypt(mediationFacts, row.Facts)
		agreed, errAgreed := s.Vault.Decrypt(mediationAgreement, row.Agreement)
		followed, errFollowed := s.Vault.Decrypt(mediationFollowUp, row.FollowUp)
		if err := errors.Join(errCame, errFacts, errAgreed, errFollowed); err != nil {
			return nil, fmt.Errorf("read a mediation of case %s: %w", id, err)
		}
		m := MediationSession{
			ID: row.ID, Number: row.Number, HeldOn: row.HeldOn, Place: row.Place, Outcome: row.Outcome, DueOn: row.DueOn,
			Present: strings.Split(came, "\n"), Facts: facts, Agreement: agreed,
			FollowUp: followed, FollowedAt: row.FollowedAt,
		}
		if row.FollowedAt != nil {
			m.Kept = &row.Kept
		}
		out = append(out, m)
	}
	return out, nil
}

// FindMediation returns one mediation session of a case, or fault.ErrNotFound.
func (s *Service) FindMediation(ctx context.Context, caller model.Caller,
	id, mediationID string) (MediationSession, error) {
	all, err := s.ListMediations(ctx, caller, id)
	if err != nil {
		return MediationSession{}, err
	}
	for _, m := range all {
		if m.ID == mediationID {
			return m, nil
		}
	}
	return MediationSession{}, fault.ErrNotFound
}

// FollowUp records whether a mediation agreement was honoured. It returns ErrNoAgreement if none was reached, and
// ErrFollowedUp on a second follow-up.
func (s *Service) FollowUp(ctx context.Context, caller model.Caller, c *model.Complaint, m MediationSession, kept bool,
	words string) error {
	const update = "UPDATE mediations SET kept = ?, follow_up = ?, followed_at = ? WHERE id = ? AND followed_at IS NULL"
	if m.Outcome != model.MediationAgreed {
		return ErrNoAgreement
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := store.ExecOrFail(tx, ErrFollowedUp, "follow a mediation up", update, kept,
			s.Vault.Encrypt(mediationFollowUp, words), s.Now(), m.ID)
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.MediateCases, c, "follow_up", "")
	})
}

// PrintAgreement writes the mediation agreement (人民调解协议书) to w for signing. The printing is recorded in the audit log,
// because the document contains names.
func (s *Service) PrintAgreement(ctx context.Context, caller model.Caller, c *model.Complaint, m MediationSession,
	w io.Writer) error {
	if m.Outcome != model.MediationAgreed {
		return ErrNoAgreement
	}
	err := s.Audit.CommitOn(ctx, caller, model.MediateCases, c, "print", "")
	if err != nil {
		return err
	}
	area, err := county.ReadArea(s.DB.Read(ctx), c.AreaCode)
	if err != nil {
		return err
	}
	return document.WriteMediation(w, document.MediationAgreement{
		Committee: area.Name + "人民调解委员会",
		Number:    fmt.Sprintf("%s-%d", c.Number, m.Number), HeldOn: m.HeldOn, Place: m.Place, Present: m.Present,
		Facts: m.Facts, Terms: m.Agreement, DueOn: m.DueOn,
	})
}
