package assessment

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/support/messages"
)

const (
	objectionWords  vault.Field = "assessment_objection.words"
	objectionAnswer vault.Field = "assessment_objection.answer"
)

// Errors returned when a community or department objects twice to one assessment table (考核), or when an objection is
// answered twice.
var (
	ErrObjected = fault.New(fault.Conflict, "objection_made", "贵单位本期已经提出过异议")
	ErrAnswered = fault.New(fault.Conflict, "objection_answered", "这一异议已经答复")
)

// Objection is a community's or department's objection (异议) to its assessment, with its text and the reply decrypted.
type Objection struct {
	model.AssessmentObjection
	Said, Reply string
}

// FileObjection files an objection of the caller's community or department to its own assessment, after the period has
// ended. A unit may object once to each assessment table.
func (s *Service) FileObjection(ctx context.Context, caller model.Caller, p assess.Period, words string) error {
	if !p.Over(s.today()) {
		return ErrRunning
	}
	unit, _ := ownUnit(caller)
	area := tableArea(caller)
	o := model.AssessmentObjection{
		ID: store.NewID(), Period: p.Name, AreaCode: area, Assessed: unit, Words: s.Vault.Encrypt(objectionWords, words),
		StaffID: caller.ID, At: s.Now(),
	}
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Create(&o).Error; err != nil {
			return err
		}
		notification := messages.Notification{Kind: "assessment_objection", AboutType: "assessment", AboutID: p.Name,
			Text: p.Words() + "考核：有单位提出异议，请答复", PushText: "考核有一件异议"}
		if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, area, notification, o.At); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ObjectAssessments,
			model.Object{Type: "assessment_objection", ID: o.ID, AreaCode: area}, "", "")
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrObjected
	}
	return err
}

// withObjections attaches each community's or department's objection to its row of the assessment table (考核).
func (s *Service) withObjections(db *gorm.DB, t *Table) error {
	rows, err := s.objectionsOf(db, t.Period, t.AreaCode)
	if err != nil {
		return err
	}
	for i := range rows {
		for j := range t.Lines {
			if t.Lines[j].Assessed == rows[i].Assessed {
				t.Lines[j].Objection = &rows[i]
			}
		}
	}
	return nil
}

func (s *Service) objectionsOf(db *gorm.DB, period, area string) ([]Objection, error) {
	var rows []model.AssessmentObjection
	if err := db.Raw("SELECT * FROM assessment_objections WHERE period = ? AND area_code = ? ORDER BY at, id", period,
		area).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the objections of %s: %w", period, err)
	}
	out := make([]Objection, 0, len(rows))
	for _, r := range rows {
		said, errSaid := s.Vault.Decrypt(objectionWords, r.Words)
		reply, errReply := s.Vault.Decrypt(objectionAnswer, r.Answer)
		if err := errors.Join(errSaid, errReply); err != nil {
			return nil, fmt.Errorf("read an objection of %s: %w", period, err)
		}
		out = append(out, Objection{r, said, reply})
	}
	return out, nil
}

// ObjectionOf returns an objection to the period's assessment in the caller's area, or fault.ErrNotFound.
func (s *Service) ObjectionOf(ctx context.Context, caller model.Caller, p assess.Period,
	id string) (*Objection, error) {
	rows, err := s.objectionsOf(s.DB.Read(ctx), p.Name, tableArea(caller))
	if err != nil {
		return nil, err
	}
	for i := range rows {
		if rows[i].ID == id {
			return &rows[i], nil
		}
	}
	return nil, fault.ErrNotFound
}

// Answer stores the reply to an objection against an assessment (考核), and notifies the community or department that
// objected. It returns ErrAnswered if there is a reply already. It changes no points: staff adjust those by hand, and
// the adjustment counts when the assessment is next finalised (定稿).
func (s *Service) Answer(ctx context.Context, caller model.Caller, o *Objection, words string, upheld bool) error {
	const answer = `UPDATE assessment_objections SET answer = ?, upheld = ?, answered_by = ?, answered_at = ?
WHERE id = ? AND answered_at IS NULL`
	p, err := assess.ParsePeriod(o.Period)
	if err != nil {
		return fmt.Errorf("answer objection %s: %w", o.ID, err)
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := store.ExecOrFail(tx, ErrAnswered, "answer objection "+o.ID, answer, s.Vault.Encrypt(objectionAnswer, words),
			upheld, caller.ID, s.Now(), o.ID)
		if err != nil {
			return err
		}
		notification := messages.Notification{Kind: "assessment_answer", AboutType: "assessment", AboutID: o.Period,
			Text: p.Words() +
				"考核：贵单位的异议已答复", PushText: "考核异议已答复"}
		if err := notifyUnit(tx, o.Assessed, o.AreaCode, notification, s.Now()); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "assessment_objection", ID: o.ID, AreaCode: o.AreaCode}, "answer_objection", "")
	})
}
