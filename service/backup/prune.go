package backup

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
)

// The names of automatic backups, as layouts of Beijing time. No file of another name is ever removed.
const (
	nightlyName = "gongdi-2006-01-02-150405.age"
	upgradeName = "gongdi-before-upgrade-2006-01-02-150405.age"
)

// upgradeKept is how long what was saved before an upgrade stays.
const upgradeKept = 30 * 24 * time.Hour

// periods say of how many days, weeks and months the last backup is kept. Periods without a
// backup do not count, so that a server that was off loses none.
var periods = []struct {
	count int
	name  func(time.Time) string
}{
	{7, func(t time.Time) string { return t.Format(time.DateOnly) }},
	{4, func(t time.Time) string { return fmt.Sprint(t.ISOWeek()) }},
	{12, func(t time.Time) string { return t.Format("2006-01") }},
}

// selectExpired returns the times of the backups that no period keeps. All of the newest day stay.
func selectExpired(times []time.Time) []time.Time {
	slices.SortFunc(times, func(a, b time.Time) int { return b.Compare(a) })
	kept := map[time.Time]bool{}
	for _, period := range periods {
		seen := map[string]bool{}
		for _, t := range times {
			if name := period.name(t); !seen[name] && len(seen) < period.count {
				seen[name], kept[t] = true, true
			}
		}
	}
	var expired []time.Time
	for _, t := range times {
		if !kept[t] && quantity.DateOf(t) != quantity.DateOf(times[0]) {
			expired = append(expired, t)
		}
	}
	return expired
}

// prune removes the automatic backups that have expired.
func prune(folder string, now time.Time) error {
	entries, err := os.ReadDir(folder)
	var times []time.Time
	for _, entry := range entries {
		if t, bad := time.ParseInLocation(nightlyName, entry.Name(), quantity.Shanghai); bad == nil && !t.After(now) {
			times = append(times, t)
		}
		if t, bad := time.ParseInLocation(upgradeName, entry.Name(), quantity.Shanghai); bad == nil &&
			now.Sub(t) > upgradeKept {
			err = errors.Join(err, os.Remove(filepath.Join(folder, entry.Name())))
		}
	}
	for _, t := range selectExpired(times) {
		err = errors.Join(err, os.Remove(filepath.Join(folder, t.Format(nightlyName))))
	}
	return err
}

// removeLeftovers removes what killed backups left; a day later none of them can be running.
func removeLeftovers(folder string, now time.Time) error {
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), draftPrefix) && !strings.HasPrefix(entry.Name(), rehearsalPrefix) {
			continue
		}
		if info, gone := entry.Info(); gone == nil && now.Sub(info.ModTime()) > 20*time.Hour {
			err = errors.Join(err, os.RemoveAll(filepath.Join(folder, entry.Name())))
		}
	}
	return err
}
