package assessment

import (
	"context"
	"errors"
	"fmt"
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
	"gongdi/model/rule/assess"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

const (
	visitFindings vault.Field = "supervision_visit.findings"
	visitDone     vault.Field = "supervision_visit.done_words"
)

// ErrDone is returned when a joint meeting's decision or a supervision finding is already marked as done.
var ErrDone = fault.New(fault.Conflict, "already_done", "这一事项已经完成")

// Visit is a supervision visit (督查) with its texts decrypted.
type Visit struct {
	model.SupervisionVisit
	UnitName    string
	Found, Said string   // the findings; the description of the remedy
	Files       []string `gorm:"-"`
}

// VisitPictures returns the key under which a supervision visit's photos are attached. Anybody who may see the visit
// may see the photos.
func VisitPictures(id string) model.About { return model.About{Type: "supervision_visit", ID: id} }

// notifyUnit puts a notification into the inboxes of the staff of an assessed community or department.
func notifyUnit(tx *gorm.DB, unit model.Assessed, area string, notification messages.Notification, at time.Time) error {
	if unit.UnitKind == assess.Community {
		return messages.NotifyCommunity(tx, unit.UnitCode, notification, at)
	}
	return messages.NotifyDesks(tx, []string{unit.UnitCode}, area, notification, at)
}

// RecordVisit records a supervision visit (督查) with its photos, and notifies the inspected unit of the visit and of any
// deadline for rectification.
func (s *Service) RecordVisit(ctx context.Context, caller model.Caller, v model.SupervisionVisit, found string,
	pictures []string) (*Visit, error) {
	switch {
	case v.HeldOn > s.today():
		return nil, fault.ErrInvalid.At("body.held_on", "督查日期不能在将来")
	case v.DueOn != "" && v.DueOn < v.HeldOn:
		return nil, fault.ErrInvalid.At("body.due_on", "整改期限不能早于督查日期")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Visit, error) {
		area := tableArea(caller)
		if err := s.requireUnitInArea(tx, area, v.Assessed, "body.unit.code"); err != nil {
			return nil, err
		}
		v.ID, v.AreaCode, v.StaffID, v.At = store.NewID(), area, caller.ID, s.Now()
		v.Findings = s.Vault.Encrypt(visitFindings, found)
		if err := tx.Create(&v).Error; err != nil {
			return nil, fmt.Errorf("note a visit: %w", err)
		}
		if err := files.Attach(tx, caller, VisitPictures(v.ID), pictures, "body.file_ids"); err != nil {
			return nil, err
		}
		text := "督查（" + v.HeldOn.Words() + "）已登记"
		if v.DueOn != "" {
			text += "，请于" + v.DueOn.Words() + "前整改"
		}
		notification := messages.Notification{Kind: "supervision_visit", AboutType: "supervision_visit", AboutID: v.ID,
			Text:     text,
			PushText: "有一项督查整改事项"}
		if err := notifyUnit(tx, v.Assessed, area, notification, v.At); err != nil {
			return nil, err
		}
		return &Visit{SupervisionVisit: v, Found: found, Files: pictures},
			s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
				model.Object{Type: "supervision_visit", ID: v.ID, AreaCode: area}, "visit", "")
	})
}

// Filter selects the supervision visits or joint meeting decisions to list.
type Filter struct {
	id          string        // selects a single record
	Unit        string        // code of the responsible community or department
	From, Until quantity.Date // range of the due date
	Open        bool          // only items that have a due date and are not done
	Overdue     bool          // only items that are not done and past their due date
	Offset      int
	Limit       int
}

// withUnit selects a row's columns plus unit_name: the name of a community, or the code of a department, which
// Directory.NameOf turns into a name.
const withUnit = `x.*, COALESCE((SELECT a.name FROM areas a WHERE x.unit_kind = 'community' AND a.code = x.unit_code),
x.unit_code) AS unit_name`

// visibleTo returns the SQL conditions that select the supervision visits (督查) or joint meeting decisions (议定事项) that
// match the filter and that the caller may see. An account of the whole county sees all of them. An account of a street
// sees those recorded by the street, and the county's records about departments or about the street's communities. An
// account of a community or department sees only records for which that unit is responsible.
func (s *Service) visibleTo(caller model.Caller, n Filter) (conditions string, args []any) {
	area := tableArea(caller)
	parts := []string{"(x.area_code BETWEEN ? OR SUBSTR(?, 1, LENGTH(x.area_code)) = x.area_code)"}
	args = []any{access.Area(area), area}
	add := func(part string, values ...any) {
		parts, args = append(parts, part), append(args, values...)
	}
	if unit, all := ownUnit(caller); !all {
		add("x.unit_kind = ? AND x.unit_code = ?", unit.UnitKind, unit.UnitCode)
	} else {
		add("(x.unit_kind = 'department' OR x.unit_code BETWEEN ?)", access.Area(area))
	}
	if n.id != "" {
		add("x.id = ?", n.id)
	}
	if n.Unit != "" {
		add("x.unit_code = ?", n.Unit)
	}
	if n.From != "" {
		add("x.due_on >= ?", n.From)
	}
	if n.Until != "" {
		add("x.due_on <> '' AND x.due_on <= ?", n.Until)
	}
	if n.Open || n.Overdue {
		add("x.due_on <> '' AND x.done_on = ''")
	}
	if n.Overdue {
		add("x.due_on < ?", s.today())
	}
	return strings.Join(parts, " AND "), args
}

// Visits lists the supervision visits (督查) that the caller may see, the latest first.
func (s *Service) Visits(ctx context.Context, caller model.Caller, n Filter) ([]Visit, int64, error) {
	db := s.DB.Read(ctx)
	where, args := s.visibleTo(caller, n)
	rows, total, err := store.Page[Visit](db, store.List{
		Of: "visits", Columns: withUnit, From: "FROM supervision_visits x WHERE " + where, Order: "x.held_on DESC, x.id DESC",
		Args: args,
	}, n.Offset, n.Limit)
	if err != nil {
		return nil, 0, err
	}
	directory, err := county.ReadDirectory(db)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		rows[i].UnitName = directory.NameOf(rows[i].AreaCode, rows[i].UnitName)
		found, errFound := s.Vault.Decrypt(visitFindings, rows[i].Findings)
		said, errSaid := s.Vault.Decrypt(visitDone, rows[i].DoneWords)
		if err := errors.Join(errFound, errSaid); err != nil {
			return nil, 0, fmt.Errorf("read a visit: %w", err)
		}
		rows[i].Found, rows[i].Said = found, said
	}
	return rows, total, withPictures(db, rows)
}

func withPictures(db *gorm.DB, visits []Visit) error {
	ids := slicex.Map(visits, func(v Visit) string { return v.ID })
	pictures, err := files.IDsOf(db, VisitPictures("").Type, ids)
	for i := range visits {
		visits[i].Files = pictures[visits[i].ID]
	}
	return err
}

// VisitOf returns a supervision visit by ID, if the caller may see it.
func (s *Service) VisitOf(ctx context.Context, caller model.Caller, id string) (*Visit, error) {
	return onlyRow(s.Visits(ctx, caller, Filter{id: id, Limit: 1}))
}

// onlyRow returns the first row of a list that was filtered by ID, or fault.ErrNotFound if the list is empty.
func onlyRow[T any](rows []T, _ int64, err error) (*T, error) {
	if err == nil && len(rows) == 0 {
		err = fault.ErrNotFound
	}
	if err != nil {
		return nil, err
	}
	return &rows[0], nil
}

// ErrNothingToRectify is returned when a supervision visit set no deadline for rectification (整改).
var ErrNothingToRectify = fault.New(fault.Conflict, "nothing_to_mend", "这次督查没有需要整改的问题")

// RecordRectification marks the findings of a supervision visit as rectified (整改) today and stores the description. It
// returns ErrNothingToRectify if the visit set no deadline, and ErrDone if it is already marked.
func (s *Service) RecordRectification(ctx context.Context, caller model.Caller, v *Visit, words string) error {
	const mend = "UPDATE supervision_visits SET done_on = ?, done_words = ?, done_by = ? WHERE id = ? AND done_on = ''"
	if v.DueOn == "" {
		return ErrNothingToRectify
	}
	return s.markDone(ctx, caller, "supervision_visit", v.ID, v.AreaCode, mend, s.Vault.Encrypt(visitDone, words))
}

func (s *Service) markDone(ctx context.Context, caller model.Caller, what, id, area, update, sealed string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := store.ExecOrFail(tx, ErrDone, "note that "+what+" "+id+" is done", update, s.today(), sealed, caller.ID, id)
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.FollowDecisions, model.Object{Type: what, ID: id, AreaCode: area},
			"done", "")
	})
}
