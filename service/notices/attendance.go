package notices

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
	"gongdi/service/registry"
)

// Errors that reject a resident's sign-in (签到) at a meeting.
var (
	ErrCodeWrong    = fault.New(fault.Invalid, "sign_in_code_wrong", "没有这个签到码，请看清会场的签到码后重试")
	ErrNotInvited   = fault.New(fault.Forbidden, "not_invited", "这次会议没有请您家，请在纸质签到表上签到")
	ErrSignInClosed = fault.New(fault.Conflict, "sign_in_closed", "签到从会议开始前一小时到会议结束")
)

const attendeeName vault.Field = "attendee.name"

// SignIn records a resident's attendance at a meeting, by the sign-in code displayed in the room. Signing in again
// changes nothing.
func (s *Service) SignIn(ctx context.Context, caller model.Caller, code string) (*model.Meeting, error) {
	code = strings.ToUpper(strings.NewReplacer(" ", "", "-", "").Replace(code))
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Meeting, error) {
		m, err := readMeeting(tx, "SELECT * FROM meetings WHERE code = ?", code)
		if errors.Is(err, fault.ErrNotFound) {
			return nil, ErrCodeWrong
		}
		if err != nil {
			return nil, err
		}
		now := s.Now()
		switch {
		case m.CancelledAt != nil:
			return nil, ErrMeetingCancelled
		case now.Before(m.SignInFrom()) || !now.Before(m.EndsAt):
			return nil, ErrSignInClosed
		}
		homes, err := registry.HomesBoundTo(tx, caller.ID, now)
		if err != nil {
			return nil, err
		}
		invited := slices.IndexFunc(homes, func(h registry.BoundHome) bool {
			return slices.Contains(h.Scopes(), m.AudienceID)
		})
		if invited < 0 {
			return nil, ErrNotInvited
		}
		return m, s.recordAttendance(tx, m, caller.ID, homes[invited], now)
	})
}

func (s *Service) recordAttendance(tx *gorm.DB, m *model.Meeting, residentID string, from registry.BoundHome,
	now time.Time) error {
	name, err := registry.ReadBoundName(tx, s.Vault, from.Name, from.OwnerID)
	if err != nil {
		return fmt.Errorf("read who came to meeting %s: %w", m.ID, err)
	}
	row := model.Attendee{
		ID: store.NewID(), MeetingID: m.ID, Attendee: residentID, ResidentID: residentID, PropertyID: from.PropertyID,
		Name: s.Vault.Encrypt(attendeeName, name), At: now,
	}
	return store.CreateIfMissing(tx, "note who came to meeting "+m.ID, &row)
}

// Signature is one line of a meeting's paper sign-in sheet (签到表).
type Signature struct {
	Name       string `json:"name" minLength:"1" maxLength:"50"`
	PropertyID string `json:"property_id,omitempty" maxLength:"26"`
}

// NoteAttendance records the attendees from a meeting's paper sign-in sheet, and attaches scans of the sheet.
func (s *Service) NoteAttendance(ctx context.Context, caller model.Caller, m *model.Meeting, signed []Signature,
	scans []string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		switch {
		case m.CancelledAt != nil:
			return ErrMeetingCancelled
		case now.Before(m.SignInFrom()):
			return ErrMeetingNotBegun
		}
		ids := slicex.Map(signed, func(line Signature) string { return line.PropertyID })
		var known []string
		query := "SELECT p.id " + registry.HomesJoined + "WHERE p.id IN ? AND " + registry.InAudience[m.AudienceType]
		if err := tx.Raw(query, ids, m.AudienceID).Scan(&known).Error; err != nil {
			return fmt.Errorf("find the homes of who came to meeting %s: %w", m.ID, err)
		}
		rows := make([]model.Attendee, 0, len(signed))
		for i, line := range signed {
			if line.PropertyID != "" && !slices.Contains(known, line.PropertyID) {
				return fault.InvalidField(fmt.Sprintf("body.attendees[%d].property_id", i), "这一户不在会议的范围内")
			}
			name, err := registry.ReadListedName(line.Name, fmt.Sprintf("body.attendees[%d].name", i))
			if err != nil {
				return err
			}
			id := store.NewID()
			rows = append(rows, model.Attendee{
				ID: id, MeetingID: m.ID, Attendee: id, PropertyID: line.PropertyID, Name: s.Vault.Encrypt(attendeeName, name),
				NotedBy: caller.ID, At: now,
			})
		}
		if err := tx.Create(&rows).Error; err != nil {
			return fmt.Errorf("note who came to meeting %s: %w", m.ID, err)
		}
		if err := files.Attach(tx, caller, AttendancePapers(m.ID), scans, "body.file_ids"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, m, "note_attendance", "")
	})
}

// AttendancePapers returns the key under which the scans of a meeting's sign-in sheets are attached.
func AttendancePapers(id string) model.About { return model.About{Type: "meeting", ID: id} }

// AttendeeView is an attendee of a meeting, with the decrypted name and the label of the home.
type AttendeeView struct {
	ID         string    `json:"id"`
	Name       string    `json:"name"`
	PropertyID string    `json:"property_id,omitempty"`
	Label      string    `json:"label,omitempty" doc:"the label of the attendee's home"`
	Channel    string    `json:"channel" enum:"@channel"`
	At         time.Time `json:"at" doc:"the time when the attendance was recorded"`
}

// AttendanceOf lists who came to a meeting, sorted by the time at which their attendance was recorded. Names that were
// entered together from a paper sheet are in no particular order.
func (s *Service) AttendanceOf(ctx context.Context, meetingID string, l Listing) ([]AttendeeView, int64, error) {
	const columns = `a.id, a.name, a.property_id, a.at, COALESCE(p.label, '') AS label,
CASE WHEN a.noted_by = '' THEN 'phone' ELSE 'paper' END AS channel`
	rows, total, err := store.Page[AttendeeView](s.DB.Read(ctx), store.List{
		Of: "who came to meeting " + meetingID, Columns: columns, Order: "a.at, a.id",
		From: "FROM meeting_attendees a LEFT JOIN properties p ON p.id = a.property_id WHERE a.meeting_id = ?",
		Args: []any{meetingID},
	}, l.Offset, l.Limit)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		if rows[i].Name, err = s.Vault.Decrypt(attendeeName, rows[i].Name); err != nil {
			return nil, 0, fmt.Errorf("read who came to meeting %s: %w", meetingID, err)
		}
	}
	return rows, total, nil
}

// AttendanceCount returns the number of a meeting's attendees. Other residents may see only this number.
func (s *Service) AttendanceCount(ctx context.Context, meetingID string) (count int64, err error) {
	return store.Value[int64](s.DB.Read(ctx), "the count of who came to meeting "+meetingID,
		"SELECT COUNT(*) FROM meeting_attendees WHERE meeting_id = ?", meetingID)
}

// meetingsForHomes is the FROM and WHERE clause for the meetings that residents may see, given audience ids and the
// current time. A meeting is visible once its notice has been published, even if the notice was withdrawn later.
const meetingsForHomes = `FROM meetings WHERE audience_id IN ? AND EXISTS (SELECT 1 FROM notices n
WHERE n.id = notice_id
AND n.published_at <= ? AND (n.withdrawn_at IS NULL OR n.withdrawn_at >= n.published_at))`

// MeetingsForResident lists the meetings to which the caller's homes are invited, the latest first.
func (s *Service) MeetingsForResident(ctx context.Context, caller model.Caller,
	l Listing) ([]model.Meeting, int64, error) {
	audiences, err := s.audiencesOf(s.DB.Read(ctx), caller.ID)
	if err != nil || len(audiences) == 0 {
		return nil, 0, err
	}
	return s.listMeetings(ctx, meetingsForHomes, []any{audiences, s.Now()}, l)
}

// FindMeetingForResident returns a meeting if one of the resident's homes is invited and its notice has been shown.
// Otherwise it returns fault.ErrNotFound.
func (s *Service) FindMeetingForResident(ctx context.Context, caller model.Caller, id string) (*model.Meeting, error) {
	m, err := readMeeting(s.DB.Read(ctx), meetingByID, id)
	if err != nil {
		return nil, err
	}
	audiences, err := s.audiencesOf(s.DB.Read(ctx), caller.ID)
	if err != nil {
		return nil, err
	}
	n, err := readNotice(s.DB.Read(ctx), noticeByID, m.NoticeID)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(audiences, m.AudienceID) || !wasShown(n, s.Now()) {
		return nil, fault.ErrNotFound
	}
	return m, nil
}

// FindSignInTime returns when a resident signed in to a meeting by phone, or nil if there is no such record.
func (s *Service) FindSignInTime(ctx context.Context, residentID, meetingID string) (*time.Time, error) {
	var rows []model.Attendee
	err := s.DB.Read(ctx).Raw("SELECT * FROM meeting_attendees WHERE meeting_id = ? AND attendee = ?", meetingID,
		residentID).Scan(&rows).Error
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	return &rows[0].At, nil
}
