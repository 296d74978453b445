package complaints

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
	"gongdi/service/support/access"
	"gongdi/service/support/calendar"
)

const dueNow = "SELECT id FROM complaints WHERE next_at <= ? ORDER BY next_at, id LIMIT 200"

// HandleDue runs the timed actions on cases: it raises deadline alerts, records that an answer was not rated in time,
// and archives cases. Any replica may call it at any time, since the case's row lock makes each action happen once.
func (s *Service) HandleDue(ctx context.Context) error {
	for ctx.Err() == nil {
		var ids []string
		if err := s.DB.Read(ctx).Raw(dueNow, s.Now()).Scan(&ids).Error; err != nil {
			return fmt.Errorf("find cases that fall due: %w", err)
		}
		for _, id := range ids {
			if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.fallDue(ctx, tx, id) }); err != nil {
				return fmt.Errorf("let case %s fall due: %w", id, err)
			}
		}
		if len(ids) < 200 {
			return nil
		}
	}
	return nil
}

func (s *Service) fallDue(ctx context.Context, tx *gorm.DB, id string) error {
	c, err := s.lockCase(tx, id)
	if err != nil {
		return err
	}
	now := s.Now()
	if c.NextAt == nil || c.NextAt.After(now) {
		return nil // Another replica has handled it.
	}
	if c.Status.Open() {
		return s.raiseAlerts(tx, c, now)
	}
	step := complaint.Archive
	if c.Status == complaint.Answered {
		step = complaint.Lapse
	}
	_, err = s.takeStep(ctx, tx, model.Caller{}, id, StepRequest{Step: step})
	return err
}

// raiseAlerts sends staff the alerts about a case's deadline (催办) that are due. Each kind is sent once per deadline.
func (s *Service) raiseAlerts(tx *gorm.DB, c *model.Complaint, now time.Time) error {
	cal, err := calendar.Load(tx, quantity.DateOf(c.DueFrom))
	if err != nil {
		return err
	}
	for c.Alerts < len(model.AlertKinds) && !alertAt(c, cal).After(now) {
		kind := model.AlertKinds[c.Alerts]
		c.Alerts++
		if kind == model.AlertDueSoon && now.After(c.DueAt) {
			continue // The case is already overdue, so "due soon" is pointless.
		}
		a := model.ComplaintAlert{ComplaintID: c.ID, DueAt: c.DueAt, Kind: kind, DepartmentCode: c.DepartmentCode,
			AreaCode: c.AreaCode, At: now}
		raised, err := store.InsertNew(tx, &a)
		if err != nil {
			return fmt.Errorf("raise an alert: %w", err)
		}
		if !raised {
			continue // Already raised for this deadline before a calendar correction.
		}
		if err := s.sendAlert(tx, c, kind, now); err != nil {
			return err
		}
	}
	scheduleNextCheck(c, cal)
	return s.updateCase(tx, c)
}

// Recompute recalculates the deadlines of open cases after the working-day calendar was corrected. It preserves the
// first promised deadline. If a case's deadline moves, the reason is recorded in its history.
func (s *Service) Recompute(_ context.Context, tx *gorm.DB, cal term.Calendar) error {
	var rows []model.Complaint
	if err := tx.Raw(s.DB.Locked("SELECT * FROM complaints WHERE status IN ? ORDER BY id"),
		openStates()).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find open cases: %w", err)
	}
	for i := range rows {
		c := &rows[i]
		was, provisional := c.DueAt, c.Provisional
		acceptBy := c.AcceptDueAt
		if err := moveMergedDeadline(tx, c, cal); err != nil {
			return err
		}
		renewTerm(c, s.Now(), cal)
		if c.DueAt.Equal(was) && c.Provisional == provisional && c.AcceptDueAt.Equal(acceptBy) {
			continue
		}
		if err := s.updateCase(tx, c); err != nil {
			return err
		}
		if c.DueAt.Equal(was) {
			continue
		}
		detail := "节假日安排更正，办结期限由" + lastDay(was, false) + "改为" + lastDay(c.DueAt, c.Provisional)
		if err := s.insertStep(tx, model.Caller{}, c, &model.ComplaintStep{Step: model.StepRecomputed, Detail: detail,
			OpenToResident: true}, ""); err != nil {
			return err
		}
	}
	return nil
}

// lastDay formats the last day of a time limit for display. A provisional date, which the next holiday announcement may
// move, is labelled as such.
func lastDay(t time.Time, provisional bool) string {
	return quantity.DateOf(t).DeadlineWords(provisional)
}

// AlertedCase is a deadline alert (催办) with the number, department and status of its case.
type AlertedCase struct {
	model.ComplaintAlert
	Number, DepartmentName string
	Status                 complaint.State
}

// Alerts lists the deadline alerts (催办) in the caller's area, the latest first. A department sees only those that were
// raised while it was the case's lead (主办).
func (s *Service) Alerts(ctx context.Context, caller model.Caller, kind model.AlertKind, offset,
	limit int) ([]AlertedCase, int64, error) {
	inArea, args := access.WhereArea("a.area_code", caller.AreaCode)
	from := "FROM complaint_alerts a WHERE " + inArea + " AND (? = '' OR a.kind = ?)"
	args = append(args, kind, kind)
	if caller.Role == model.RoleDepartment {
		from += " AND a.department_code = ? AND EXISTS (SELECT 1 FROM complaints c WHERE c.id = a.complaint_id AND " +
			isGiven + ")"
		args = append(args, caller.Department, proposalStates)
	}
	if caller.Role == model.RoleCommunity {
		from += " AND a.complaint_id NOT IN (" + keptFromCommunity + ")"
		args = append(args, access.Area(caller.AreaCode))
	}
	db := s.DB.Read(ctx)
	alerts, total, err := store.Page[AlertedCase](db, store.List{
		Of: "alerts", Columns: "a.*", From: from, Order: "a.at DESC, a.complaint_id", Args: args,
	}, offset, limit)
	if err != nil || len(alerts) == 0 {
		return nil, total, err
	}
	ids := slicex.Map(alerts, func(a AlertedCase) string { return a.ComplaintID })
	var cases []model.Complaint
	err = db.Raw("SELECT id, number, department_name, status FROM complaints WHERE id IN ?", ids).Scan(&cases).Error
	if err != nil {
		return nil, 0, fmt.Errorf("read the cases of alerts: %w", err)
	}
	for _, c := range cases {
		for i := range alerts {
			if a := &alerts[i]; a.ComplaintID == c.ID {
				a.Number, a.DepartmentName, a.Status = c.Number, c.DepartmentName, c.Status
			}
		}
	}
	return alerts, total, nil
}
