package voting

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
)

const (
	unservedKind = "office_unserved"
	closingSoon  = `SELECT id, area_code, stage, closes_at FROM motions WHERE stage = 'published' AND count_until > ?
AND closes_at < ? AND kind <> 'willingness'`
)

// WarnOfUnserved warns the street office and the community if some voters of an owners' vote have not been given their
// ballot (未送达). It does so three days before voting closes, again after an extension, and after the close. Staff might
// otherwise not notice before the result becomes final automatically (封存).
func (s *Service) WarnOfUnserved(ctx context.Context) error {
	db := s.DB.Read(ctx)
	var motions []model.Motion
	if err := db.Raw(closingSoon, s.Now(), s.Now().Add(doors.UnservedNotice)).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the votes that close soon: %w", err)
	}
	var failures []error
	for i := range motions {
		heads, err := s.countToWarnOf(db, &motions[i])
		if err == nil && heads > 0 {
			err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.notifyOfUnserved(tx, motions[i].ID) })
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// countToWarnOf returns the number of voters whose ballot has not been delivered (未送达), if it is time to warn the
// office about them. It returns 0 if it is too early, or the office has already been warned.
func (s *Service) countToWarnOf(db *gorm.DB, m *model.Motion) (int, error) {
	due := m.ClosesAt
	if s.Now().Before(due) {
		due = due.Add(-doors.UnservedNotice)
	}
	history, err := motion.ReadHistory(db, m.ID)
	for _, e := range history.Events {
		if e.Kind == model.EventExtended && e.At.After(due) {
			due = e.At
		}
	}
	if err != nil || m.Stage != model.StagePublished || !s.Now().After(due) {
		return 0, err
	}
	if told, err := messages.OfficeWasTold(db, m.AreaCode, unservedKind, m.ID, due); err != nil || told {
		return 0, err
	}
	voters, err := s.Doors.ListUnserved(db, m)
	return len(voters), err
}

func (s *Service) notifyOfUnserved(tx *gorm.DB, id string) error {
	m, err := s.LockMotion(tx, id)
	if err != nil {
		return err
	}
	heads, err := s.countToWarnOf(tx, m)
	if err != nil || heads == 0 {
		return err
	}
	return s.notifyOffice(tx, m, messages.Notification{Kind: unservedKind, PushText: "表决票尚未送达全体业主",
		Text: "“" + m.Title + "”：" + s.describeUnserved(m, heads) + "。"})
}

func (s *Service) describeUnserved(m *model.Motion, heads int) string {
	advice := "投票已截止；截止前已送达的请在封存前补登，收到的纸质票请录入"
	if s.Now().Before(m.ClosesAt) {
		advice = "请在" + quantity.InstantWords(m.ClosesAt) + "截止前送达，无法送达的发布未送达公告"
	}
	return fmt.Sprintf("%d 位业主的表决票未送达，也未公告，封存时将记入结果。%s", heads, advice)
}

// WarnOfUndelivered returns a warning before sealing that lists the homes whose ballot has not been delivered (未送达), if
// there are any.
func (s *Service) WarnOfUndelivered(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	db := s.DB.Read(ctx)
	voters, err := s.Doors.ListUnserved(db, m)
	if err != nil || len(voters) == 0 {
		return nil, err
	}
	homes, err := doors.ListHomes(db, m.ID, voters)
	matter := SealWarning{Code: "unserved", Message: s.describeUnserved(m, len(voters))}
	matter.Homes = slicex.Map(homes, func(h model.RollProperty) string { return h.Label })
	return []SealWarning{matter}, err
}

// ErrNoServiceRecord is returned for a vote that an earlier release sealed without a signed record of ballot delivery
// (送达记录).
var ErrNoServiceRecord = fault.New(fault.Conflict, "no_service_record", "这项表决封存时系统尚不签署送达记录，事后不能补签")

// WriteServiceRecord writes a sealed vote's signed record of ballot delivery (送达记录) as JSON.
func (s *Service) WriteServiceRecord(ctx context.Context, caller model.Caller, id string, w io.Writer) error {
	if _, err := s.EnsureSealed(ctx, id); err != nil {
		return err
	}
	record, err := s.Doors.ReadServiceRecord(s.DB.Read(ctx), id)
	if err != nil {
		return err
	}
	if record == nil {
		return ErrNoServiceRecord
	}
	if err := s.recordExport(ctx, caller, id, model.ExportResult, "export", "送达记录"); err != nil {
		return err
	}
	out := json.NewEncoder(w)
	out.SetIndent("", "  ")
	return out.Encode(record)
}
