package reporting

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/support/figurelog"
)

// figureCache is an in-memory copy of the database table "figures", which holds the precomputed statistics of the
// overview (总览). Each write to that table gives its rows a higher version number. The cache remembers the highest one
// that it has loaded, so that a refresh reads only newer rows.
type figureCache struct {
	mu        sync.Mutex
	version   int64
	bySubject map[figurelog.Subject]*figures
	byStreet  figuresByStreet
}

// snapshot is a copy of the precomputed statistics of the overview (总览), by street. It includes every change up to
// asOf.
type snapshot struct {
	streets figuresByStreet
	asOf    time.Time
}

// readStored refreshes the cached overview statistics (总览) from the database. It returns two views of the cache: all
// statistics grouped by street, and the statistics of each requested subject, such as a motion or an estate.
func (c *figureCache) readStored(db *gorm.DB,
	subjects []figurelog.Subject) (figuresByStreet, map[figurelog.Subject]*figures, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.loadNewer(db); err != nil {
		return nil, nil, err
	}
	asked := make(map[figurelog.Subject]*figures, len(subjects))
	for _, subject := range subjects {
		asked[subject] = c.figuresOf(subject)
	}
	return c.byStreet, asked, nil
}

// figuresOf returns the cached overview statistics of a subject, such as a motion or an estate, or empty ones if it has
// none.
func (c *figureCache) figuresOf(subject figurelog.Subject) *figures {
	return cmp.Or(c.bySubject[subject], &figures{subject: subject})
}

func (c *figureCache) loadNewer(db *gorm.DB) error {
	var rows []model.Figure
	if err := db.Raw("SELECT * FROM figures WHERE version > ? ORDER BY version", c.version).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read the stored figures: %w", err)
	}
	if len(rows) == 0 {
		return nil
	}
	var older, newer []*figures
	for _, row := range rows {
		f := &figures{subject: figurelog.Subject{Kind: figurelog.Kind(row.Kind), ID: row.SubjectID}}
		if err := json.Unmarshal([]byte(row.Body), f); err != nil {
			return fmt.Errorf("read the figures of %s %s: %w", row.Kind, row.SubjectID, err)
		}
		older, newer = append(older, c.figuresOf(f.subject)), append(newer, f)
	}
	if c.bySubject == nil {
		c.bySubject = map[figurelog.Subject]*figures{}
	}
	for _, f := range newer {
		c.bySubject[f.subject] = f
	}
	c.version, c.byStreet = rows[len(rows)-1].Version, c.byStreet.withReplaced(older, newer)
	return nil
}

// figuresByStreet holds the precomputed statistics of the overview (总览) by street code. Readers share it, so it is
// never modified: an update makes a copy that reuses the unaffected streets and their summaries.
type figuresByStreet map[string]*streetFigures

// streetCode returns the code of the street that these statistics belong to, or their own area code if they belong to
// no street.
func (f *figures) streetCode() string { return cmp.Or(model.StreetOf(f.Area), f.Area) }

// withReplaced returns a copy of the per-street overview statistics (总览) without the entries listed in older, and with
// the entries listed in newer added. Entries without an area are left out.
func (streets figuresByStreet) withReplaced(older, newer []*figures) figuresByStreet {
	gone, touched := map[*figures]bool{}, map[string][]*figures{}
	for _, f := range older {
		gone[f], touched[f.streetCode()] = true, nil
	}
	for _, f := range newer {
		code := f.streetCode()
		touched[code] = append(touched[code], f)
	}
	delete(touched, "") // Figures without an area are not counted.
	replaced := figuresByStreet{}
	maps.Copy(replaced, streets)
	for code, all := range touched {
		if before := streets[code]; before != nil {
			all = slices.DeleteFunc(append(all, before.all...), func(f *figures) bool { return gone[f] })
		}
		replaced[code] = newStreetFigures(all)
	}
	return replaced
}

// withinArea returns only the overview statistics that belong to the given county, street or community.
func (streets figuresByStreet) withinArea(area string) figuresByStreet {
	within := figuresByStreet{}
	for code, street := range streets {
		if strings.HasPrefix(code, area) {
			within[code] = street
		} else if code == model.StreetOf(area) {
			outside := func(f *figures) bool { return !f.liesIn(area) }
			within[code] = newStreetFigures(slices.DeleteFunc(slices.Clone(street.all), outside))
		}
	}
	return within
}

func (streets figuresByStreet) countEstates() (n int) {
	for _, street := range streets {
		n += street.estates
	}
	return n
}

// validUntil returns when the first of the cached overview statistics expires, but no later than the argument latest.
// The argument criteria identifies the current settings for renewal eligibility. If an estate was evaluated with other
// settings, the cache is already outdated and the result is the zero time.
func (streets figuresByStreet) validUntil(latest time.Time, criteria string) time.Time {
	for _, s := range streets {
		if s.hasOtherCriteria(criteria) {
			return time.Time{}
		}
		if !s.expires.IsZero() && s.expires.Before(latest) {
			latest = s.expires
		}
	}
	return latest
}

type streetFigures struct {
	all           []*figures
	estates       int
	expires       time.Time // the earliest expiry among all; zero if none expires
	criteria      []string  // the distinct eligibility criteria with which the street's estates were evaluated
	summary       atomic.Pointer[summary]
	sortedEstates func() []*figures // returns the estates' figures, sorted on the first call
}

func newStreetFigures(all []*figures) *streetFigures {
	s := &streetFigures{all: all, sortedEstates: sync.OnceValue(func() []*figures { return sortEstates(all) })}
	for _, f := range all {
		if !f.Expires.IsZero() && (s.expires.IsZero() || f.Expires.Before(s.expires)) {
			s.expires = f.Expires
		}
		if f.Estate == nil {
			continue
		}
		s.estates++
		s.criteria = slicex.AppendNew(s.criteria, f.Estate.Criteria)
	}
	return s
}

func (s *streetFigures) hasOtherCriteria(criteria string) bool {
	return slices.ContainsFunc(s.criteria, func(c string) bool { return c != criteria })
}

func (s *streetFigures) listExpired(now time.Time, criteria string) []*figures {
	if !s.hasOtherCriteria(criteria) && (s.expires.IsZero() || now.Before(s.expires)) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.all), func(f *figures) bool { return !f.hasExpired(now, criteria) })
}

func (s *streetFigures) summaryAt(now time.Time) *summary {
	sum := s.summary.Load()
	if sum == nil || now.Before(sum.from) || !now.Before(sum.until) {
		sum = summarizeFigures(s.all, now)
		s.summary.Store(sum)
	}
	return sum
}
