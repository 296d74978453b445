package importing

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// Staff may generate an estate's homes from an outline of its buildings. If an owners' list that is imported later has
// other door numbers, the import deletes the unused generated homes that the list lacks (see findReplaced). Such an
// import requires a reason, and stores the deleted rows so that it can be reverted.

// removedRows holds the homes that an import deleted and the stairwells left empty. They contain no personal data.
type removedRows struct {
	Homes []model.Property
	Units []model.Unit
}

func isDwelling(use model.Use) bool { return !use.Accessory() && !isBusiness(use) }

// findReplaced returns the placeholder dwellings that an imported owners' list makes obsolete. Staff generate
// placeholders when an estate has no owners' list yet. A placeholder is obsolete if the list lacks it, nobody has
// edited it and no other record refers to it. A building keeps all its placeholders if the list has fewer dwellings for
// it than the registry. The parameter "fresh" holds the list's rows for new homes.
func (s *estateImport) findReplaced(fresh []*line) ([]*storedHome, error) {
	if s.outlined > 0 || len(s.stock.byID) == 0 {
		return nil, nil
	}
	surplus := map[string]int{} // by building id: dwellings in the list minus dwellings stored
	for _, l := range fresh {
		if isDwelling(l.home.Use) {
			surplus[s.stock.buildings[l.place.Building]]++
		}
	}
	var lacking []*storedHome
	for _, h := range s.stock.byID {
		if !h.said && !h.Retired && isDwelling(h.Use) {
			surplus[h.BuildingID]--
			lacking = append(lacking, h)
		}
	}
	lacking = slices.DeleteFunc(lacking, func(h *storedHome) bool {
		return !h.isOutlined() || h.Edited || surplus[h.BuildingID] < 0
	})
	slices.SortFunc(lacking, func(a, b *storedHome) int { return cmp.Compare(a.SortKey, b.SortKey) })
	referred, err := s.findReferred(idsOf(lacking), "property_id")
	return slices.DeleteFunc(lacking, func(h *storedHome) bool { return referred[h.ID] }), err
}

func idsOf(homes []*storedHome) (ids []string) {
	return slicex.Map(homes, func(h *storedHome) string { return h.ID })
}

// findReferred returns which of the given ids of homes, stairwells or buildings are still referenced in the database.
// It searches the given column and the general columns scope_id, audience_id, subject_id and place_id. The tables of
// import and change history are not searched.
func (e *importRun) findReferred(ids []string, column string) (map[string]bool, error) {
	referred := map[string]bool{}
	for some := range slices.Chunk(ids, placesAtOnce) {
		for _, column := range []string{column, "scope_id", "audience_id", "subject_id", "place_id"} {
			found, err := e.DB.ListReferred(e.tx, column, some, "roster_import_homes", "property_changes")
			if err != nil {
				return nil, err
			}
			for _, id := range found {
				referred[id] = true
			}
		}
	}
	return referred, nil
}

// reportReplaced adds to the import's report the homes that it deletes. These were generated from a description of the
// buildings (按楼栋建立), and match no door number in the imported owners' list.
func (s *estateImport) reportReplaced(replaced []*storedHome) {
	for _, h := range replaced {
		h.replaced = true
		s.changes.Removed++
		s.listHome(HomeRemoved, "", h.label(), registry.HomeState{}, registry.HomeState{})
	}
	if len(replaced) > 0 {
		s.told.outline = append(s.told.outline, fmt.Sprintf("表格的门牌与按楼栋建立的房屋对不上，存入后将删除对不上的 %d 户，如%s",
			len(replaced), replaced[0].label()))
	}
}

// removeReplaced deletes the generated placeholder homes that an imported owners' list replaces. It also deletes their
// stairwells if nothing else refers to them.
func (s *estateImport) removeReplaced(replaced []*storedHome) error {
	if !s.isStoring() {
		return nil
	}
	var units []string
	for some := range slices.Chunk(idsOf(replaced), registry.BatchSize) {
		homes, _, err := s.lockHomes(some)
		if err != nil {
			return err
		}
		for _, p := range homes {
			s.removed.Homes = append(s.removed.Homes, p)
			units = append(units, p.UnitID)
		}
		// Any history that these homes have comes from reverted imports.
		for _, rows := range []string{"property_changes WHERE property_id", "properties WHERE id"} {
			if err := s.tx.Exec("DELETE FROM "+rows+" IN ?", some).Error; err != nil {
				return fmt.Errorf("remove outlined homes: %w", err)
			}
		}
	}
	return s.removeUnused(slicex.SortUnique(units))
}

func (s *estateImport) removeUnused(units []string) error {
	referred, err := s.findReferred(units, "unit_id")
	units = slices.DeleteFunc(units, func(id string) bool { return referred[id] })
	if err != nil || len(units) == 0 {
		return err
	}
	var rows []model.Unit
	if err := s.tx.Raw("SELECT * FROM units WHERE id IN ?", units).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read outlined stairwells: %w", err)
	}
	s.removed.Units = append(s.removed.Units, rows...)
	return store.Exec(s.tx, "remove outlined stairwells", "DELETE FROM units WHERE id IN ?", units)
}

// toJSON returns the deleted rows as JSON, or nil if nothing was deleted.
func (r removedRows) toJSON() (*string, error) {
	if len(r.Homes) == 0 {
		return nil, nil
	}
	text, err := json.Marshal(r)
	if err != nil {
		return nil, fmt.Errorf("keep the removed homes: %w", err)
	}
	return new(string(text)), nil
}

const livingUnit = `SELECT b.label AS building, u.label AS unit FROM units u JOIN buildings b ON b.id = u.building_id
JOIN estates e ON e.id = u.estate_id WHERE u.id = ? AND e.retired_at IS NULL`

// restoreRemoved restores the homes that the import deleted, under the current labels of their buildings and
// stairwells.
func (r *reversal) restoreRemoved() error {
	if r.row.Removed == nil {
		return nil
	}
	var rows removedRows
	if err := json.Unmarshal([]byte(*r.row.Removed), &rows); err != nil {
		return fmt.Errorf("read what import %s removed: %w", r.id, err)
	}
	if err := reinsert(r.tx, rows.Units); err != nil {
		return err
	}
	for i := range rows.Homes {
		p := &rows.Homes[i]
		var places []rule.Home
		if err := r.tx.Raw(livingUnit, p.UnitID).Scan(&places).Error; err != nil {
			return fmt.Errorf("find the stairwell of home %s: %w", p.ID, err)
		}
		if len(places) == 0 {
			return ErrImportBuiltOn
		}
		places[0].Room = p.Room
		p.Label = places[0].Label()
		p.SortKey = registry.HomeSortKey(places[0], p.Floor)
	}
	return reinsert(r.tx, rows.Homes)
}

// reinsert inserts the rows of previously deleted homes or stairwells again. It returns ErrImportBuiltOn on a duplicate
// key, as when another home or stairwell has since taken the same number.
func reinsert[T any](tx *gorm.DB, rows []T) error {
	err := store.InsertAll(tx, rows)
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrImportBuiltOn
	}
	return err
}
