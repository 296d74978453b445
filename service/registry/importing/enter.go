package importing

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// estateImport holds the state of an import while it processes one estate.
type estateImport struct {
	*importRun
	site    *listedEstate
	stock   *storedEstate
	count   count
	changes Changes
	told    differences
	homes   []HomeChange
	dead    map[string]quantity.Date // dates of death, by owner id, for the batch of homes being compared
	found   []model.RosterImportHome
}

// enterSite imports the rows of one estate: it creates new homes, updates changed ones and counts unchanged ones.
func (e *importRun) enterSite(site *listedEstate) error {
	st, err := readStoredEstate(e.tx, site.estate.ID)
	if err != nil {
		return err
	}
	s := &estateImport{importRun: e, site: site, stock: st}
	if err := s.setBuiltYear(); err != nil {
		return err
	}
	if l := site.byFormerName; l != nil {
		s.warn(l, "former_label", fmt.Sprintf("%s现为%s，按现在的小区核对", l.community+l.estate, site.community+site.estate.Name))
	}
	known, fresh, err := s.matchLines()
	if err != nil {
		return err
	}
	if err := s.questionNonOwners(known); err != nil {
		return err
	}
	site.added = fresh
	differing := s.countUnchanged(known)
	replaced, err := s.findReplaced(fresh)
	if err != nil {
		return err
	}
	s.reportReplaced(replaced)
	s.reportMissing()
	if err := s.collectPastHoldings(); err != nil {
		return err
	}
	s.told.compareStock(st, site.lines, fresh)
	s.reportUnmatchedDoors(fresh)
	if err := s.enterPlaces(fresh); err != nil {
		return err
	}
	if err := s.createHomes(fresh); err != nil {
		return err
	}
	if err := s.removeReplaced(replaced); err != nil {
		return err
	}
	for some := range slices.Chunk(differing, registry.BatchSize) {
		if err := s.updateHomes(some); err != nil {
			return err
		}
	}
	if err := insertRows(s.importRun, s.found); err != nil {
		return fmt.Errorf("note what the import found: %w", err)
	}
	figures := s.count.toFigures(site, e.isStoring())
	figures.Changes, figures.Largest, figures.Homes = s.changes, s.told.largestChanges(), s.homes
	if finding := s.told.checkBelongsToEstate(site.estate.Name); finding != nil {
		e.strange = append(e.strange, *finding)
	}
	e.report.Estates = append(e.report.Estates, figures)
	e.report.Changes.addChanges(s.changes)
	site.seen = nil // no longer needed
	if !e.isStoring() {
		return nil
	}
	if len(differing) > 0 {
		if err := registry.OutdateOrder(e.tx, site.estate.ID); err != nil {
			return err
		}
	}
	return figurelog.Record(e.tx, figurelog.Estate, site.estate.ID)
}

// countUnchanged counts as unchanged each matched home whose imported row is the same as last time, unless the home is
// marked Edited. It returns the other matches, which must be compared in detail. If the list was generated from an
// outline of the buildings, every matched home counts as unchanged.
func (s *estateImport) countUnchanged(known []match) (differing []match) {
	for _, m := range known {
		h := m.stored
		s.matched[h.ID], s.matched[h.UnitID], s.matched[h.BuildingID] = true, true, true
		// an import generated from an outline never changes a stored home
		if s.outlined == 0 && (h.ListDigest != m.digest || h.Edited) {
			differing = append(differing, m)
			continue
		}
		s.changes.Unchanged++
		s.count.addStocked(h)
		s.found = append(s.found, model.RosterImportHome{ImportID: s.id, PropertyID: h.ID})
	}
	return differing
}

const dateEstate = "UPDATE estates SET built_year = ? WHERE id = ? AND built_year IS NULL"

// setBuiltYear stores the list's year of construction for an existing estate that has none.
func (s *estateImport) setBuiltYear() error {
	year := s.site.builtYear()
	if s.site.fresh || year == nil || s.site.estate.BuiltYear != nil || !s.isStoring() {
		return nil
	}
	s.report.Dated = append(s.report.Dated, s.site.estate.ID)
	s.report.DatedYears = append(s.report.DatedYears, *year)
	return s.tx.Exec(dateEstate, *year, s.site.estate.ID).Error
}

// enterPlaces creates the buildings and stairwells that new homes need.
func (s *estateImport) enterPlaces(lines []*line) error {
	for _, l := range lines {
		s.stock.addPlace(l.place)
	}
	s.changes.Buildings = len(s.stock.newBuildings)
	s.changes.Units = len(s.stock.newUnits)
	if !s.isStoring() {
		return nil
	}
	return s.stock.insertPlaces(s.tx)
}

// encryptBatchSize is the number of new homes in one batch, which is encrypted while the previous batch is being
// inserted.
const encryptBatchSize = 100

// homeRows holds the database rows of a batch of new homes and their owners.
type homeRows struct {
	homes  []model.Property
	owners []model.Owner
}

// createHomes adds new homes with their owners.
func (s *estateImport) createHomes(lines []*line) (err error) {
	s.changes.Created += len(lines)
	for _, l := range lines {
		s.listHome(HomeCreated, "", l.place.Label(), registry.HomeState{},
			registry.HomeState{Area: l.home.Area, Owners: l.home.Owners, Occupancy: l.home.Occupancy, Note: l.home.Note})
	}
	ready := make(chan homeRows, 2)
	go func() {
		defer close(ready)
		for some := range slices.Chunk(lines, encryptBatchSize) {
			ready <- s.newHomes(some)
		}
	}()
	for rows := range ready { // drain the channel, so that the goroutine ends
		if err == nil {
			err = insertRows(s.importRun, rows.homes)
		}
		if err == nil {
			err = insertRows(s.importRun, rows.owners)
		}
	}
	if err != nil {
		return fmt.Errorf("add homes and owners: %w", err)
	}
	return nil
}

// newHomes builds and counts the database rows for new homes. It sorts them by primary key, so that the database can
// append them.
func (s *estateImport) newHomes(lines []*line) (rows homeRows) {
	for _, l := range lines {
		home, owners := s.newHome(l)
		s.count.addRow(&home, owners)
		rows.homes, rows.owners = append(rows.homes, home), append(rows.owners, owners...)
	}
	slices.SortFunc(rows.homes, func(a, b model.Property) int { return strings.Compare(a.ID, b.ID) })
	slices.SortFunc(rows.owners, func(a, b model.Owner) int { return strings.Compare(a.ID, b.ID) })
	return rows
}

func (s *estateImport) newHome(l *line) (model.Property, []model.Owner) {
	p := model.Property{
		ID: store.NewID(), EstateID: s.site.estate.ID, BuildingID: s.stock.buildings[l.place.Building],
		UnitID: s.stock.units[[2]string{l.place.Building, l.place.Unit}], Room: l.place.Room,
		Label: l.place.Label(), LabelPrinted: l.printed, UsePrinted: l.usePrinted(),
		SortKey:  registry.HomeSortKey(l.place, l.home.Floor),
		ImportID: s.id, FirstImport: s.id, ListDigest: l.digest, Version: 1, CreatedAt: s.at, UpdatedAt: s.at,
	}
	return p, s.EncryptHome(&p, l.home)
}

// lockHomes returns the given homes and their owners, keyed by home id. Except in a dry run, it locks the homes' rows.
func (e *importRun) lockHomes(ids []string) (map[string]model.Property, map[string][]model.Owner, error) {
	query := registry.HomesByID
	if e.isStoring() {
		query = e.DB.Locked(registry.HomesByID)
	}
	var rows []model.Property
	if err := e.tx.Raw(query, ids).Scan(&rows).Error; err != nil {
		return nil, nil, fmt.Errorf("hold homes: %w", err)
	}
	homes := slicex.KeyBy(rows, func(p model.Property) string { return p.ID })
	owners, err := registry.ReadOwners(e.tx, ids)
	return homes, owners, err
}
