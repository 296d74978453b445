package complaints

import (
	"cmp"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// hidesDoor reports whether the outward text of a case lacks its reporter's door. A secret case has it only in a danger
// that she or the street stated, because help must find it.
func hidesDoor(c *model.Complaint) bool {
	isNeeded := c.Danger != model.NoDanger && c.DangerShowsDoor
	return c.Secret && !isNeeded
}

// HidesDoor reports whether the outward text of the case lacks its reporter's door.
func (o *CaseView) HidesDoor() bool { return hidesDoor(&o.Complaint) }

// mayShowDoor reports whether a danger that the caller marks on the current case brings out its reporter's door. That
// is so for her own words and for the street. Anybody else could mark a danger in order to learn the door. A step
// without a caller marks a danger in her words as a clerk wrote them down.
func (d *runningStep) mayShowDoor() bool {
	switch d.caller.Kind {
	case model.ResidentSession:
		return d.caller.ID == d.c.ResidentID
	case model.StaffSession:
		return d.caller.Role == model.RoleStreet
	default:
		return !d.isForMerged
	}
}

// hideMergedDoors runs when the street clears the danger of a case. Help no longer needs the doors of the cases that
// are merged into it.
func (d *runningStep) hideMergedDoors() error {
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil || len(merged) == 0 {
		return err
	}
	ids := slicex.Map(merged, func(c model.Complaint) string { return c.ID })
	const hide = "UPDATE complaints SET danger_shows_door = ? WHERE id IN ?"
	return store.Exec(d.tx, "hide the doors of the cases merged into "+d.c.ID, hide, false, ids)
}

// listReporterHomes returns, for the street, where the reporter of an open danger lives. She may have written 我家 and no
// door. handled is the case itself, or the one into which it is merged.
func (s *Service) listReporterHomes(db *gorm.DB, caller model.Caller, c, handled *model.Complaint) ([]string, error) {
	if caller.Role != model.RoleStreet || cmp.Or(c.Danger, handled.Danger) == model.NoDanger || !handled.Status.Open() {
		return nil, nil
	}
	var ids []string
	if c.VisitHomeID != "" {
		ids = append(ids, c.VisitHomeID)
	}
	if c.ResidentID != "" {
		homes, err := registry.HomesBoundTo(db, c.ResidentID, s.Now())
		if err != nil {
			return nil, err
		}
		for _, home := range homes {
			if caller.Covers(home.AreaCode) {
				ids = slicex.AppendNew(ids, home.PropertyID)
			}
		}
	}
	var doors []string
	for _, id := range ids {
		door, err := store.Value[string](db, "a door of the reporter of case "+c.ID, doorOfHome, id)
		if err != nil {
			return nil, err
		}
		doors = append(doors, door)
	}
	return doors, nil
}
