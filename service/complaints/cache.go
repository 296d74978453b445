package complaints

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"gorm.io/gorm"

	"gongdi/service/changes"
	"gongdi/service/store"
)

// caseCache holds the areas that have cases (docs/adr/0031).
type caseCache struct {
	mu    sync.Mutex
	areas map[string]*cachedArea // by their codes; nil until they were looked for
}

// areasWithin gives an area and its parts. Only the first call looks for them among the cases:
// an area that gets its first case later has a log.
func (c *caseCache) areasWithin(db *gorm.DB, area string, logs map[string]changes.Log) ([]*cachedArea, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var codes []string
	if c.areas == nil {
		if err := db.Raw("SELECT DISTINCT area_code FROM complaints").Scan(&codes).Error; err != nil {
			return nil, fmt.Errorf("find the areas that have cases: %w", err)
		}
		c.areas = map[string]*cachedArea{}
	}
	for _, code := range slices.AppendSeq(codes, maps.Keys(logs)) {
		if c.areas[code] == nil {
			c.areas[code] = &cachedArea{code: code}
		}
	}
	outside := func(a *cachedArea) bool { return !strings.HasPrefix(a.code, area) }
	return slices.DeleteFunc(slices.Collect(maps.Values(c.areas)), outside), nil
}

// cachedArea is the summaries of the cases of exactly one area. Each reader first compares
// them with the log of package changes, so they hold whatever any replica has committed.
type cachedArea struct {
	code    string
	mu      sync.Mutex
	cases   []caseSummary   // readers share it, so it is replaced and never changed
	version int64           // of the area's stored figures: cases holds all changes that these hold
	applied map[string]bool // entries of the log that cases holds, by their ids; nil until it was read
}

// summariesIn gives the summaries of all cases in an area and its parts, as the rows are now.
func (s *Service) summariesIn(db *gorm.DB, area string) ([][]caseSummary, error) {
	logs, err := changes.ReadLogs(db, changes.Cases, area) // the log first: the rows are then at least as new
	if err != nil {
		return nil, err
	}
	areas, err := s.cache.areasWithin(db, area, logs)
	if err != nil {
		return nil, err
	}
	byArea := make([][]caseSummary, len(areas))
	for i, a := range areas {
		if byArea[i], err = s.refreshArea(db, a, logs[a.code]); err != nil {
			return nil, err
		}
	}
	return byArea, nil
}

// mostChangedCases is up to how many changed cases are read by their ids.
const mostChangedCases = 200

// refreshArea reads anew the cases that new entries name in their delta, and all where an entry
// names none or entries may have left the log unseen.
func (s *Service) refreshArea(db *gorm.DB, a *cachedArea, log changes.Log) ([]caseSummary, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	unapplied := slices.DeleteFunc(slices.Clone(log.Entries), func(c changes.Change) bool { return a.applied[c.ID] })
	ids, named := s.casesOfChanges(unapplied)
	switch {
	case a.applied == nil || log.Version > a.version || !named:
		cases, err := readSummaries(db, "c.area_code = ?", a.code)
		if err != nil {
			return nil, err
		}
		a.cases, a.version = cases, max(a.version, log.Version)
	case len(ids) > 0:
		cases, err := withChanged(db, a.cases, ids)
		if err != nil {
			return nil, err
		}
		a.cases = cases
	}
	a.applied = make(map[string]bool, len(log.Entries))
	for _, c := range log.Entries {
		a.applied[c.ID] = true
	}
	return a.cases, nil
}

// casesOfChanges gives the cases that some entries name. It is not ok if they are many,
// or if one names none that can be read.
func (s *Service) casesOfChanges(entries []changes.Change) (ids []string, ok bool) {
	if len(entries) > mostChangedCases {
		return nil, false
	}
	for _, c := range entries {
		id, err := s.Vault.Reveal(changes.DeltaField, c.Delta)
		if err != nil || id == "" {
			return nil, false
		}
		ids = append(ids, id)
	}
	return ids, true
}

// withChanged is a copy of some summaries in which some cases are read anew.
func withChanged(db *gorm.DB, cases []caseSummary, ids []string) ([]caseSummary, error) {
	changed, err := readSummaries(db, "c.id IN ?", ids)
	if err != nil {
		return nil, err
	}
	isChanged := map[[store.IDLength]byte]bool{}
	for _, c := range changed {
		isChanged[c.id] = true
	}
	all := slices.Grow(changed, len(cases))
	for _, c := range cases {
		if !isChanged[c.id] {
			all = append(all, c)
		}
	}
	return all, nil
}

// RefreshCache reads the cases that have changed, at first all, so that no list has to wait for them.
func (s *Service) RefreshCache(ctx context.Context) error {
	_, err := s.summariesIn(s.DB.Read(ctx), "")
	return err
}

// NoteStored says that figures of an area, which this service gave, were stored under a version. The
// entries that left the log with them are in the cache, which so need not be read anew.
func (s *Service) NoteStored(area string, version int64) {
	s.cache.mu.Lock()
	a := s.cache.areas[area]
	s.cache.mu.Unlock()
	if a != nil {
		a.mu.Lock()
		defer a.mu.Unlock()
		a.version = max(a.version, version)
	}
}

// ClearCache has all cases read anew, for rows that were written past the services.
func (s *Service) ClearCache() {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	s.cache.areas = nil
}
