package assessment

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

const (
	meetingPresent vault.Field = "joint_meeting.present"
	meetingMinutes vault.Field = "joint_meeting.minutes"
	decisionWords  vault.Field = "joint_decision.words"
	decisionDone   vault.Field = "joint_decision.done_words"
)

// Meeting is a joint meeting (联席会议) with its decrypted attendees and minutes, and its decisions.
type Meeting struct {
	model.JointMeeting
	Came      []string
	Said      string
	Decisions []Decision
}

// Decision is a decision of a joint meeting (议定事项) with its texts decrypted.
type Decision struct {
	model.JointDecision
	UnitName      string
	MeetingTitle  string
	HeldOn        quantity.Date
	CaseNumber    string
	What, Outcome string
}

// RecordMeeting records a joint meeting (联席会议) with its decisions, notifies the responsible units and returns the
// meeting's ID.
func (s *Service) RecordMeeting(ctx context.Context, caller model.Caller, m Meeting) (string, error) {
	if m.HeldOn > s.today() {
		return "", fault.ErrInvalid.At("body.held_on", "会议日期不能在将来")
	}
	came, err := registry.ReadListedNames(m.Came, "body.present")
	if err != nil {
		return "", err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		row := m.JointMeeting
		row.ID, row.AreaCode, row.StaffID, row.At = store.NewID(), tableArea(caller), caller.ID, s.Now()
		row.Present, row.Minutes = s.Vault.Encrypt(meetingPresent, strings.Join(came, "\n")),
			s.Vault.Encrypt(meetingMinutes, m.Said)
		if err := tx.Create(&row).Error; err != nil {
			return "", fmt.Errorf("note a joint meeting: %w", err)
		}
		for i, d := range m.Decisions {
			if err := s.recordDecision(tx, caller, &row, i+1, d, fmt.Sprintf("body.decisions[%d]", i)); err != nil {
				return "", err
			}
		}
		return row.ID, s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "joint_meeting", ID: row.ID, AreaCode: row.AreaCode}, "meet", "")
	})
}

const caseOfArea = `SELECT COALESCE((SELECT id FROM complaints WHERE (id = ? OR number = ?)
AND +area_code BETWEEN ?), '')`

// recordDecision validates and stores one decision of a joint meeting, with its responsible unit, due date and related
// case, and notifies that unit.
func (s *Service) recordDecision(tx *gorm.DB, caller model.Caller, m *model.JointMeeting, number int, d Decision,
	at string) error {
	if err := s.requireUnitInArea(tx, m.AreaCode, d.Assessed, at+".unit.code"); err != nil {
		return err
	}
	if d.DueOn < m.HeldOn {
		return fault.ErrInvalid.At(at+".due_on", "完成期限不能早于会议日期")
	}
	row := d.JointDecision
	if row.ComplaintID != "" {
		var id string
		if err := tx.Raw(caseOfArea, row.ComplaintID, row.ComplaintID, access.Area(m.AreaCode)).Scan(&id).Error; err != nil {
			return fmt.Errorf("find the case of a decision: %w", err)
		}
		if id == "" {
			return fault.InvalidField(at+".complaint", "没有这件诉求")
		}
		row.ComplaintID = id
	}
	row.ID, row.MeetingID, row.Number, row.AreaCode, row.StaffID, row.At = store.NewID(), m.ID, number, m.AreaCode,
		caller.ID, s.Now()
	row.Words = s.Vault.Encrypt(decisionWords, d.What)
	if err := tx.Create(&row).Error; err != nil {
		return fmt.Errorf("note a decision: %w", err)
	}
	notification := messages.Notification{
		Kind: "joint_decision", AboutType: "joint_decision", AboutID: row.ID, PushText: "联席会议有一项议定事项",
		Text: fmt.Sprintf("联席会议（%s）第%d项由贵单位办理，请于%s前完成", m.HeldOn.Words(), number, row.DueOn.Words()),
	}
	return notifyUnit(tx, row.Assessed, m.AreaCode, notification, row.At)
}

// AddDecision adds a decision (议定事项) to a joint meeting and notifies the responsible community or department.
func (s *Service) AddDecision(ctx context.Context, caller model.Caller, m *Meeting, d Decision) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		// The lock gives concurrent decisions different numbers.
		held, err := store.LockOne[model.JointMeeting](s.DB, tx, "meeting", "joint_meetings", m.ID)
		if err != nil {
			return err
		}
		var numbers int
		const lastNumber = "SELECT COALESCE(MAX(number), 0) FROM joint_decisions WHERE meeting_id = ?"
		if err := tx.Raw(lastNumber, m.ID).Scan(&numbers).Error; err != nil {
			return fmt.Errorf("count the decisions of meeting %s: %w", m.ID, err)
		}
		if err := s.recordDecision(tx, caller, held, numbers+1, d, "body"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "joint_meeting", ID: m.ID, AreaCode: m.AreaCode}, "decide", "")
	})
}

const meetingsIn = "FROM joint_meetings m WHERE m.area_code BETWEEN ?"

// Meetings lists joint meetings, the latest first, without their decisions.
func (s *Service) Meetings(ctx context.Context, caller model.Caller, offset, limit int) ([]Meeting, int64, error) {
	rows, total, err := store.Page[model.JointMeeting](s.DB.Read(ctx), store.List{
		Of: "joint meetings", Columns: "m.*", From: meetingsIn, Order: "m.held_on DESC, m.id DESC",
		Args: []any{access.Area(tableArea(caller))},
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	out := make([]Meeting, 0, len(rows))
	for _, row := range rows {
		m, err := s.openMeeting(row)
		if err != nil {
			return nil, 0, err
		}
		out = append(out, m)
	}
	return out, total, nil
}

func (s *Service) openMeeting(row model.JointMeeting) (Meeting, error) {
	came, errCame := s.Vault.Decrypt(meetingPresent, row.Present)
	said, errSaid := s.Vault.Decrypt(meetingMinutes, row.Minutes)
	if err := errors.Join(errCame, errSaid); err != nil {
		return Meeting{}, fmt.Errorf("read meeting %s: %w", row.ID, err)
	}
	m := Meeting{JointMeeting: row, Said: said, Came: []string{}}
	if came != "" {
		m.Came = strings.Split(came, "\n")
	}
	return m, nil
}

// MeetingOf returns a joint meeting in the caller's area, with its decisions.
func (s *Service) MeetingOf(ctx context.Context, caller model.Caller, id string) (*Meeting, error) {
	db := s.DB.Read(ctx)
	row, err := readInArea[model.JointMeeting](db, caller, "joint_meetings", id)
	if err != nil {
		return nil, err
	}
	m, err := s.openMeeting(*row)
	if err != nil {
		return nil, err
	}
	m.Decisions, _, err = s.listDecisions(db, "x.meeting_id = ?", []any{id}, 0, mostDecisions)
	return &m, err
}

// mostDecisions is the maximum number of decisions that are read for one joint meeting.
const mostDecisions = 100

// Decisions lists the decisions of joint meetings by due date. A community or department sees only its own.
func (s *Service) Decisions(ctx context.Context, caller model.Caller, n Filter) ([]Decision, int64, error) {
	where, args := s.visibleTo(caller, n)
	return s.listDecisions(s.DB.Read(ctx), where, args, n.Offset, n.Limit)
}

const decisionColumns = `(SELECT m.title FROM joint_meetings m WHERE m.id = x.meeting_id) AS meeting_title,
(SELECT m.held_on FROM joint_meetings m WHERE m.id = x.meeting_id) AS held_on,
COALESCE((SELECT c.number FROM complaints c WHERE c.id = x.complaint_id), '') AS case_number`

func (s *Service) listDecisions(db *gorm.DB, where string, args []any, offset, limit int) ([]Decision, int64, error) {
	rows, total, err := store.Page[Decision](db, store.List{
		Of: "decisions", Columns: withUnit + ", " + decisionColumns, From: "FROM joint_decisions x WHERE " + where,
		Order: "x.due_on, x.id", Args: args,
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	directory, err := county.ReadDirectory(db)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		rows[i].UnitName = directory.NameOf(rows[i].AreaCode, rows[i].UnitName)
		what, errWhat := s.Vault.Decrypt(decisionWords, rows[i].Words)
		outcome, errOutcome := s.Vault.Decrypt(decisionDone, rows[i].DoneWords)
		if err := errors.Join(errWhat, errOutcome); err != nil {
			return nil, 0, fmt.Errorf("read a decision: %w", err)
		}
		rows[i].What, rows[i].Outcome = what, outcome
	}
	return rows, total, nil
}

// DecisionOf returns a joint meeting's decision by ID, if the caller may see it.
func (s *Service) DecisionOf(ctx context.Context, caller model.Caller, id string) (*Decision, error) {
	return onlyRow(s.Decisions(ctx, caller, Filter{id: id, Limit: 1}))
}

// CompleteDecision marks a joint meeting's decision as done today and stores the description of the outcome. It returns
// ErrDone if the decision is already done.
func (s *Service) CompleteDecision(ctx context.Context, caller model.Caller, d *Decision, words string) error {
	const fulfil = "UPDATE joint_decisions SET done_on = ?, done_words = ?, done_by = ? WHERE id = ? AND done_on = ''"
	return s.markDone(ctx, caller, "joint_decision", d.ID, d.AreaCode, fulfil, s.Vault.Encrypt(decisionDone, words))
}
