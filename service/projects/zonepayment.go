package projects

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/access"
)

// NotGiven stands in reports for a figure that nobody has given.
const NotGiven = "未填"

// findPaid returns the share paid of a zone's budget: the one that was given, or else the one on which its projects
// agree. Stopped projects count only if all are stopped. It is nil if they differ.
func (z zone) findPaid() *int {
	if z.shared.Paid != nil || len(z.members) == 0 {
		return z.shared.Paid
	}
	counted := slices.DeleteFunc(slices.Clone(z.members), func(m zoneMember) bool { return m.StoppedOn != "" })
	if len(counted) == 0 {
		counted = z.members
	}
	if slices.ContainsFunc(counted, func(m zoneMember) bool { return m.Paid != counted[0].Paid }) {
		return nil
	}
	return &counted[0].Paid
}

// FindZonePaid returns the share paid of the budget of the project's zone, in hundredths of a percent; nil if unknown.
func (v *View) FindZonePaid() *int { return v.zone.findPaid() }

// MaySetZonePaid reports whether a caller may give that share.
func (v *View) MaySetZonePaid(caller model.Caller) bool {
	return caller.May(model.KeepProjects) && v.zone.liesWithin(caller.AreaCode)
}

// SetZonePaid gives the share paid of the budget of a project's zone; nil takes it back. The project may be stopped,
// since a zone's bills outlast its works.
func (s *Service) SetZonePaid(ctx context.Context, caller model.Caller, id string, paid *int) (*View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		if _, err := store.HoldOne[model.Project](s.DB, tx, "project", "projects", id); err != nil {
			return nil, err
		}
		held, err := s.readView(tx, id)
		switch {
		case err != nil:
			return nil, err
		case held.Shared.Total == 0:
			return nil, fault.InvalidField("body.paid_bp", "这个项目没有片区共用的投资")
		case !held.MaySetZonePaid(caller):
			return nil, errZoneOfOthers
		}
		const update = "UPDATE zone_budgets SET paid = ? WHERE zone = ? AND street_code = ?"
		if err := tx.Exec(update, paid, held.Zone, held.StreetCode).Error; err != nil {
			return nil, fmt.Errorf("store the share paid of a zone: %w", err)
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.KeepProjects, &held.Project, "change", ""); err != nil {
			return nil, err
		}
		return s.recordOverwrite(tx, caller, held, "填写片区支付进度")
	})
}

// SharedZone is a zone with a shared budget, as an area sees it.
type SharedZone struct {
	Name      string
	ProjectID string // of one of its projects
	Estate    string // of that project
	Total     quantity.Fen
	Paid      *int // in hundredths of a percent; nil if unknown
	IsWithin  bool // all its projects lie in the area
}

// ListSharedZones lists the zones with a shared budget that have a project in an area.
func (s *Service) ListSharedZones(ctx context.Context, areaCode string) ([]SharedZone, error) {
	const query = `SELECT zone, street_code FROM projects WHERE area_code BETWEEN ? AND zone <> ''
GROUP BY street_code, zone ORDER BY street_code, zone`
	db := s.DB.Read(ctx)
	var keys []zoneKey
	if err := db.Raw(query, access.Area(areaCode)).Scan(&keys).Error; err != nil {
		return nil, fmt.Errorf("list the zones of area %s: %w", areaCode, err)
	}
	var names []string
	for _, key := range keys {
		names = append(names, key.Zone)
	}
	zones, err := readZones(db, names)
	var listed []SharedZone
	for _, key := range keys {
		if z := zones[key]; z.shared.Total > 0 && len(z.members) > 0 {
			listed = append(listed, SharedZone{Name: key.Zone, ProjectID: z.members[0].ID, Estate: z.members[0].Estate,
				Total: z.shared.Total, Paid: z.findPaid(), IsWithin: z.liesWithin(areaCode)})
		}
	}
	return listed, err
}
