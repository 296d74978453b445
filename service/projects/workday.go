package projects

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// mostDays is how many days ahead a work day (施工安排) can be scheduled.
const mostDays = 60

// dayChange is the kind of change to a scheduled work day. Its value is the wording used in the message to residents.
type dayChange string

const (
	dayEntered   dayChange = "施工"
	dayChanged   dayChange = "施工有改动"
	dayCancelled dayChange = "施工取消了"
)

const (
	sameDay = `SELECT * FROM project_days WHERE project_id = ? AND on_date = ? AND building_id = ?
AND unit_id = ?`
	comingDay = "SELECT * FROM project_days WHERE id = ? AND project_id = ? AND on_date >= ?"
	deleteDay = "DELETE FROM project_days WHERE id = ?"
	dayPlace  = `SELECT CONCAT(e.name, COALESCE(b.label, ''), COALESCE(u.label, '')) FROM estates e
LEFT JOIN buildings b ON b.id = ? LEFT JOIN units u ON u.id = ? WHERE e.id = ?`
	dayResidents = `SELECT DISTINCT b.resident_id FROM ` + registry.ActiveBindings + ` b
JOIN properties p ON p.id = b.property_id AND ` + registry.NotRetired + `
WHERE p.estate_id = ? AND ? IN ('', p.building_id) AND ? IN ('', p.unit_id) ORDER BY b.resident_id`
)

// AnnounceWorkDay schedules the construction work of one day (施工安排) for a stairwell, a building or the whole estate,
// and notifies the residents whose accounts are bound to a home there. It replaces an entry for the same day and place;
// repeating the same text changes nothing and notifies nobody.
func (s *Service) AnnounceWorkDay(ctx context.Context, caller model.Caller, p *model.Project,
	day model.ProjectDay) (*model.ProjectDay, error) {
	if today := quantity.DateOf(s.Now()); day.OnDate < today || day.OnDate > today.AddDays(mostDays) {
		return nil, fault.InvalidField("body.on", "请选择今天起 60 天以内的日期")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.ProjectDay, error) {
		d, change := day, dayEntered
		d.ID, d.ProjectID, d.EstateID, d.StaffID, d.EnteredAt = store.NewID(), p.ID, p.EstateID, caller.ID, s.Now()
		before, err := s.findSameDay(tx, &d)
		if err != nil {
			return nil, err
		}
		if len(before) > 0 {
			if before[0].Words == d.Words {
				return &before[0], nil
			}
			d.ID, change = before[0].ID, dayChanged // Reuse the ID: the inbox shows only the newest message for an ID.
		}
		for _, old := range before {
			if err := tx.Exec(deleteDay, old.ID).Error; err != nil {
				return nil, fmt.Errorf("replace work day %s: %w", old.ID, err)
			}
		}
		if err := tx.Create(&d).Error; err != nil {
			return nil, fmt.Errorf("announce works of project %s: %w", p.ID, err)
		}
		if err := s.notifyOfDay(tx, &d, change); err != nil {
			return nil, err
		}
		return &d, s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, p, "announce", "")
	})
}

// findSameDay returns the stored entries of a project's work schedule that the new entry d replaces: those with the
// same date, building and stairwell. It first locks the project and validates the building and stairwell of d.
func (s *Service) findSameDay(tx *gorm.DB, d *model.ProjectDay) ([]model.ProjectDay, error) {
	if _, err := s.lockProject(tx, d.ProjectID); err != nil {
		return nil, err
	}
	if err := placeDay(tx, d.EstateID, d); err != nil {
		return nil, err
	}
	return store.All[model.ProjectDay](tx, "the work day to replace", s.DB.Locked(sameDay),
		d.ProjectID, d.OnDate, d.BuildingID, d.UnitID)
}

// CheckDay returns a not-found error unless id names a scheduled day of construction work (施工安排) that belongs to the
// project and is today or later.
func (s *Service) CheckDay(ctx context.Context, projectID, id string) error {
	_, err := store.One[model.ProjectDay](s.DB.Read(ctx), "work day "+id, comingDay, id, projectID,
		quantity.DateOf(s.Now()))
	return err
}

// CancelDay deletes a scheduled day of construction work (施工安排), which must not be in the past. It notifies the
// residents whose accounts are linked to a home where the work was to take place.
func (s *Service) CancelDay(ctx context.Context, caller model.Caller, p *model.Project, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		d, err := store.One[model.ProjectDay](tx, "work day "+id, s.DB.Locked(comingDay), id, p.ID,
			quantity.DateOf(s.Now()))
		if err != nil {
			return err
		}
		if err := tx.Exec(deleteDay, id).Error; err != nil {
			return fmt.Errorf("cancel work day %s: %w", id, err)
		}
		if err := s.notifyOfDay(tx, d, dayCancelled); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, p, "cancel", "")
	})
}

// notifyOfDay sends a message about a scheduled work day (施工安排) to the residents whose accounts are bound to a home at
// its place.
func (s *Service) notifyOfDay(tx *gorm.DB, d *model.ProjectDay, change dayChange) error {
	var place string
	if err := tx.Raw(dayPlace, d.BuildingID, d.UnitID, d.EstateID).Scan(&place).Error; err != nil {
		return fmt.Errorf("name the place of work day %s: %w", d.ID, err)
	}
	var residents []string
	if err := tx.Raw(dayResidents, s.Now(), d.EstateID, d.BuildingID, d.UnitID).Scan(&residents).Error; err != nil {
		return fmt.Errorf("find the residents of work day %s: %w", d.ID, err)
	}
	words := strings.Join(strings.Fields(d.Words), " ") // Join the lines: the inbox lists only a message's first line.
	if change == dayCancelled {
		words = "原来的安排（" + words + "）不做了"
	}
	headline := d.OnDate.Words() + string(change)
	return messages.Send(tx, residents, messages.Notification{
		Kind: "work_day", AboutType: "work_day", AboutID: d.ID, PushText: headline,
		Text:   d.OnDate.Words() + "，" + place + string(change) + "：" + words,
		Fields: map[string]string{"title": headline, "category": "施工通知"},
		Until:  d.OnDate.AddDays(1).Start(),
	}, s.Now())
}
