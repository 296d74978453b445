package roll

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
)

const reportAnswer vault.Field = "roll_report.answer"

// Errors for the owners' check of a draft voter roll (名册核对).
var (
	ErrCheckUntil     = fault.New(fault.Invalid, "check_period", "核对截止应在现在之后、六十日之内")
	ErrReportAnswered = fault.New(fault.Conflict, "report_answered", "这条核对意见已经答复")
)

const (
	longestCheck = 60 * 24 * time.Hour

	reportWords vault.Field = "roll_report.words"
)

const ownersInScope = `SELECT DISTINCT b.resident_id FROM ` + registry.ActiveBindings + ` b
JOIN properties p ON p.id = b.property_id WHERE b.relation = 'owner' AND %s = ? AND ` + registry.NotRetired

// OpenCheck starts the check of a draft's voter roll (名册核对), and notifies the owners who have linked an account to a
// home (绑定) in the motion's scope. Until the given time, they can see how their homes will be listed, and report
// errors.
func (s *Service) OpenCheck(ctx context.Context, caller model.Caller, id string,
	until time.Time) (*model.Motion, error) {
	return s.ChangeMotion(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		now := s.Now()
		switch {
		case m.Stage != model.StageDraft:
			return motion.ErrNotDraft
		case !until.After(now) || until.After(now.Add(longestCheck)):
			return ErrCheckUntil.At("body.until", "应在现在之后、六十日之内")
		}
		at := store.Millisecond(until)
		m.CheckUntil, m.UpdatedAt = &at, now
		if err := motion.Save(tx, m); err != nil {
			return err
		}
		var owners []string
		if err := tx.Raw(fmt.Sprintf(ownersInScope, scopeColumn[m.ScopeType]), now,
			m.ScopeID).Scan(&owners).Error; err != nil {
			return fmt.Errorf("find whom to tell of motion %s: %w", id, err)
		}
		notification := messages.Notification{Kind: "roll_check", AboutType: "motion", AboutID: id, Text: "请您看看名册上您家对不对：" +
			m.Title +
			"\n房子、面积、产权人，哪里不对就告诉我们。", Asks: true, PushText: "请您看看名册上您家对不对",
			Fields: map[string]string{"title": m.Title, "estate": m.ScopeLabel}, Until: until}
		if err := messages.Send(tx, owners, notification, now); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.DraftMotions, m, "open_roll_check", "")
	})
}

// Entry shows an owner how a home will appear on the voter roll of a motion that is still a draft (名册核对). It includes
// the same voter's other homes and total floor area.
type Entry struct {
	MotionID, Title string
	Until           time.Time
	Home            model.RollProperty
	OwnersMasked    string
	With            []model.RollProperty // other homes of the same voter
	VoterArea       quantity.Area
	Reports         []model.RollReport // The caller's own reports on this home.
}

const checksOfResident = `SELECT * FROM motions WHERE stage = 'draft' AND check_until > ? AND estate_id IN (
  SELECT b.estate_id FROM ` + registry.ActiveBindings + ` b WHERE b.resident_id = ? AND b.relation = 'owner')
ORDER BY check_until, id`

const ownHomes = "SELECT b.property_id FROM " + registry.ActiveBindings + ` b WHERE b.resident_id = ?
AND b.relation = 'owner'`

// ChecksOf returns the entries for the caller's own homes on all draft voter rolls that are open for checking (名册核对).
func (s *Service) ChecksOf(ctx context.Context, caller model.Caller) ([]Entry, error) {
	db := s.DB.Read(ctx)
	var motions []model.Motion
	var own []string
	err := errors.Join(db.Raw(checksOfResident, s.Now(), s.Now(), caller.ID).Scan(&motions).Error,
		db.Raw(ownHomes, s.Now(), caller.ID).Scan(&own).Error)
	if err != nil {
		return nil, fmt.Errorf("find the rolls to check: %w", err)
	}
	var out []Entry
	for i := range motions {
		entries, err := s.entriesOf(db, caller, &motions[i], own)
		if err != nil {
			return nil, err
		}
		out = append(out, entries...)
	}
	return out, nil
}

func (s *Service) entriesOf(db *gorm.DB, caller model.Caller, m *model.Motion, own []string) ([]Entry, error) {
	r, err := BuildFromRegistry(db, s.Vault, m)
	if err != nil {
		return nil, err
	}
	var reports []model.RollReport
	if err := db.Raw("SELECT * FROM roll_reports WHERE motion_id = ? AND resident_id = ? ORDER BY at, id", m.ID,
		caller.ID).Scan(&reports).Error; err != nil {
		return nil, fmt.Errorf("read the reports on motion %s: %w", m.ID, err)
	}
	byVoter := slicex.GroupBy(r.Properties, func(p model.RollProperty) string { return p.VoterID })
	voters := slicex.KeyBy(r.Voters, func(v model.RollVoter) string { return v.ID })
	var out []Entry
	for _, p := range r.Properties {
		if !slices.Contains(own, p.PropertyID) {
			continue
		}
		e := Entry{MotionID: m.ID, Title: m.Masked().Title, Until: *m.CheckUntil, Home: p,
			OwnersMasked: voters[p.VoterID].OwnersMasked, VoterArea: voters[p.VoterID].Area}
		e.With = slicex.Filter(byVoter[p.VoterID], func(h model.RollProperty) bool { return h.PropertyID != p.PropertyID })
		e.Reports = slicex.Filter(reports, func(report model.RollReport) bool { return report.PropertyID == p.PropertyID })
		out = append(out, e)
	}
	return out, nil
}

// RequireOpenCheck returns fault.ErrNotFound unless the draft's voter roll is open for checking (名册核对) and the caller
// is an owner in its estate.
func (s *Service) RequireOpenCheck(ctx context.Context, caller model.Caller, motionID string) error {
	var motions []model.Motion
	if err := s.DB.Read(ctx).Raw(checksOfResident, s.Now(), s.Now(), caller.ID).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the rolls to check: %w", err)
	}
	if !slices.ContainsFunc(motions, func(m model.Motion) bool { return m.ID == motionID }) {
		return fault.ErrNotFound
	}
	return nil
}

// Report stores an owner's report of an error in their own home's entry on a draft voter roll. The caller must first
// make sure, with RequireOpenCheck, that the roll is open for checking.
func (s *Service) Report(ctx context.Context, caller model.Caller, motionID, propertyID, words string,
	pictures []string) (*model.RollReport, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.RollReport, error) {
		m, err := motion.Read(tx, motionID)
		if err != nil {
			return nil, err
		}
		if err := ownHomeIn(tx, caller, m, propertyID, s.Now()); err != nil {
			return nil, err
		}
		r := &model.RollReport{
			ID: store.NewID(), MotionID: motionID, PropertyID: propertyID, ResidentID: caller.ID,
			Words: s.Vault.Encrypt(reportWords, strings.TrimSpace(words)), Status: model.ReportOpen, At: s.Now(),
		}
		if err := files.Attach(tx, caller, PictureOf(r.ID), pictures, "body.file_ids"); err != nil {
			return nil, err
		}
		if err := tx.Create(r).Error; err != nil {
			return nil, fmt.Errorf("keep a report on motion %s: %w", motionID, err)
		}
		return r, messages.MarkAnswered(tx, caller.ID, "motion", motionID)
	})
}

// ownHomeIn returns an error unless the caller owns the home and it lies in the motion's scope.
func ownHomeIn(tx *gorm.DB, caller model.Caller, m *model.Motion, propertyID string, now time.Time) error {
	query := fmt.Sprintf(ownHomes+" AND property_id IN (SELECT p.id FROM properties p WHERE p.id = ? AND %s = ?)",
		scopeColumn[m.ScopeType])
	var own []string
	if err := tx.Raw(query, now, caller.ID, propertyID, m.ScopeID).Scan(&own).Error; err != nil {
		return fmt.Errorf("find a resident's homes: %w", err)
	}
	if len(own) == 0 {
		return fault.InvalidField("body.property_id", "这不是您已核实的房屋，或者不在这次表决的范围内")
	}
	return nil
}

// PictureOf returns the key under which the pictures of an owner's report of an error on a voter roll are attached.
func PictureOf(id string) model.About { return model.About{Type: "roll_report", ID: id} }

// ReportView is an owner's report of an error on a voter roll, with the decrypted text and pictures shown to staff.
type ReportView struct {
	ID         string             `json:"id"`
	PropertyID string             `json:"property_id"`
	Label      string             `json:"label"`
	Words      string             `json:"words"`
	Files      []string           `json:"file_ids"`
	Status     model.ReportStatus `json:"status" enum:"@report_status"`
	Answer     string             `json:"answer,omitempty"`
	At         time.Time          `json:"at"`
	AnsweredAt *time.Time         `json:"answered_at,omitempty"`
}

const (
	// fromReports is the FROM clause for the errors that owners reported when checking the voter roll of a draft motion
	// (名册核对). If staff have since changed the draft's estate, the reports about homes of the previous estate are excluded.
	fromReports = ` FROM roll_reports r JOIN properties p ON p.id = r.property_id
JOIN motions m ON m.id = r.motion_id AND m.estate_id = p.estate_id WHERE r.motion_id = ?`
	reportsOfMotion = "SELECT r.*, p.label" + fromReports + " ORDER BY r.at, r.id"
)

// CloseReports closes owners' open reports of errors in a draft motion's voter roll, when the draft moves to another
// estate. Each reporter is sent a standard answer.
func (s *Service) CloseReports(tx *gorm.DB, caller model.Caller, m *model.Motion) error {
	const answer = "这次投票不在您的小区办了，名册没有改动。如果还有不对，请联系社区。"
	var open []model.RollReport
	if err := tx.Where("motion_id = ? AND status = 'open'", m.ID).Find(&open).Error; err != nil {
		return fmt.Errorf("list the open reports on motion %s: %w", m.ID, err)
	}
	for _, r := range open {
		encrypted := s.Vault.Encrypt(reportAnswer, answer)
		if err := tx.Exec(answerReport, model.ReportKept, encrypted, caller.ID, s.Now(), r.ID).Error; err != nil {
			return fmt.Errorf("answer report %s: %w", r.ID, err)
		}
		n := messages.Notification{Kind: "roll_report", AboutType: "motion", AboutID: m.ID,
			Text: "您说名册不对，有答复了：" + m.Title + "\n" + answer, PushText: "您说名册不对，有答复了"}
		if err := messages.Send(tx, []string{r.ResidentID}, n, s.Now()); err != nil {
			return err
		}
	}
	return nil
}

// ReportsOn returns owners' reports of errors on a motion's voter roll, oldest first. If the draft has moved to another
// estate, reports about the previous estate are left out.
func (s *Service) ReportsOn(ctx context.Context, motionID string) ([]ReportView, error) {
	db := s.DB.Read(ctx)
	var rows []struct {
		model.RollReport
		Label string
	}
	if err := db.Raw(reportsOfMotion, motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the reports on motion %s: %w", motionID, err)
	}
	out := make([]ReportView, 0, len(rows))
	for _, r := range rows {
		words, err := s.Vault.Decrypt(reportWords, r.Words)
		if err != nil {
			return nil, fmt.Errorf("read report %s: %w", r.ID, err)
		}
		pictures, err := files.ListIDs(db, PictureOf(r.ID))
		if err != nil {
			return nil, err
		}
		out = append(out, ReportView{ID: r.ID, PropertyID: r.PropertyID, Label: r.Label, Words: words, Files: pictures,
			Status: r.Status, Answer: r.Answer, At: r.At, AnsweredAt: r.AnsweredAt})
	}
	return out, nil
}

// HasReport returns fault.ErrNotFound unless the voter roll report belongs to the motion.
func (s *Service) HasReport(ctx context.Context, motionID, id string) error {
	_, err := store.One[model.RollReport](s.DB.Read(ctx), "report "+id, "SELECT r.id"+fromReports+" AND r.id = ?",
		motionID, id)
	return err
}

const answerReport = `UPDATE roll_reports SET status = ?, answer = ?, answered_by = ?, answered_at = ?
WHERE id = ? AND status = 'open'`

// AnswerReport stores the answer to a voter roll report, and notifies the owner that the registry was corrected or why
// it was not.
func (s *Service) AnswerReport(ctx context.Context, caller model.Caller, m *model.Motion, id string,
	outcome model.ReportStatus, answer string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		err := store.ExecOrFail(tx, ErrReportAnswered, "answer report "+id, answerReport, outcome,
			s.Vault.Encrypt(reportAnswer, answer), caller.ID, now, id)
		if err != nil {
			return err
		}
		var resident string
		if err := tx.Raw("SELECT resident_id FROM roll_reports WHERE id = ?", id).Scan(&resident).Error; err != nil {
			return fmt.Errorf("find who reported %s: %w", id, err)
		}
		words := map[model.ReportStatus]string{model.ReportMended: "已更正", model.ReportKept: "经核对未作更改"}[outcome]
		notification := messages.Notification{Kind: "roll_report", AboutType: "motion", AboutID: m.ID, Text: "您说名册不对，有答复了：" +
			words +
			"\n" + answer, PushText: "您说名册不对，有答复了"}
		if err := messages.Send(tx, []string{resident}, notification, now); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.DraftMotions, m, "answer_report", string(outcome))
	})
}
