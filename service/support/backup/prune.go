package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongdi/internal/files"
	"gongdi/model/quantity"
)

// How long the backups stay that no period counts.
const (
	upgradeKept = 30 * 24 * time.Hour
	hourlyKept  = 48 * time.Hour
)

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

// selectRemovable returns the backups that may go, the newest first: neither the newest one, nor
// one from the future, nor the last with a good copy of something that the newest has lost.
func (p *place) selectRemovable(now time.Time) []Stored {
	past := slices.DeleteFunc(slices.Clone(p.backups), func(b Stored) bool { return b.At.After(now) })
	if len(past) == 0 {
		return nil
	}
	// A file that has lost its uploads since it was verified does not count as the newest.
	newest := max(slices.IndexFunc(past, p.hasBlobsOf), 0)
	pinned := map[string]bool{past[0].Name: true, past[newest].Name: true}
	pinLastCopy := func(item string, madeAt time.Time) {
		for _, b := range past[1:] {
			// A backup is named a little before its instant.
			if _, lost := b.Lost[item]; !lost && b.At.Add(time.Hour).After(madeAt) {
				if pinned[b.Name] = true; !b.doubtful {
					return
				}
			}
		}
	}
	for item, madeAt := range past[0].Lost {
		pinLastCopy(item, madeAt)
	}
	if past[0].doubtful {
		pinLastCopy("", time.Time{})
	}
	return slices.DeleteFunc(past, func(b Stored) bool { return pinned[b.Name] })
}

func (p *place) hasBlobsOf(b Stored) bool {
	return !slices.ContainsFunc(b.Blobs, func(one blob) bool { return p.objects[one.name()] != one.Size })
}

// planRemoval returns what goes with some backups, their files first, and its size in bytes. That
// includes this installation's objects in the pool that neither another backup nor wanted names.
func (p *place) planRemoval(going []Stored, wanted []blob) (names []string, size uint64) {
	for _, b := range going {
		names = append(names, b.Name)
	}
	needed, isKnown := map[string]bool{}, true
	for _, b := range slices.Concat([]Stored{{index: index{Blobs: wanted}}}, p.backups, p.others) {
		if slices.Contains(names, b.Name) {
			continue
		}
		needed[indexName(b.Name)], isKnown = true, isKnown && !b.indexLost
		for _, one := range b.Blobs {
			needed[one.name()] = true
		}
	}
	released := map[string]bool{}
	for _, b := range going {
		released[indexName(b.Name)] = true
		for _, one := range b.Blobs {
			released[one.name()] = true
		}
	}
	for name := range p.objects {
		mayBeNeeded := needed[name] || !isKnown && strings.HasPrefix(name, PoolFolder+"/")
		if !mayBeNeeded && (released[name] || p.isOwnLeftover(name)) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		size += uint64(p.objects[name])
	}
	return names, size
}

// isOwnLeftover reports whether an object that no backup names is this installation's. Beside another's
// backups that cannot be told: a restored database has the same pool keys.
func (p *place) isOwnLeftover(name string) bool {
	whole, isHalf := strings.CutSuffix(name, files.HalfSuffix)
	switch {
	case len(p.others) > 0:
		return false
	case !strings.HasPrefix(name, PoolFolder+"/"):
		return isHalf && len(findBackups(map[string]int64{whole: 0})) > 0
	}
	tag := strings.TrimPrefix(filepath.Ext(whole), ".")
	return p.self.poolKeys[tag] != "" || strings.HasPrefix(name, PoolFolder+"/index/")
}

// removeObjects stops at the first error, so that no backup stays without its blobs.
func (p *place) removeObjects(ctx context.Context, names []string) error {
	for _, name := range names {
		if err := p.RemoveObject(ctx, name); err != nil {
			return err
		}
		delete(p.objects, name)
		p.backups = slices.DeleteFunc(p.backups, func(b Stored) bool { return b.Name == name })
	}
	return nil
}

// prune removes this installation's backups that have expired, and the blobs that no other names.
func (s *Service) prune(ctx context.Context, storage files.Storage) error {
	p, err := s.readPlace(ctx, storage)
	if err != nil || p.foreign { // it was taken over meanwhile
		return err
	}
	if err := p.removeExpired(ctx, p.selectRemovable(s.Now()), p.backups, s.Now()); err != nil {
		return err
	}
	return s.pruneSubfolder(ctx, p)
}

// removeExpired removes those of some backups that no period keeps among all.
func (p *place) removeExpired(ctx context.Context, some, all []Stored, now time.Time) error {
	var times []time.Time
	for _, b := range all {
		if !b.beforeUpgrade && !b.hourly && !b.At.After(now) {
			times = append(times, b.At)
		}
	}
	expired := selectExpired(times)
	names, _ := p.planRemoval(slices.DeleteFunc(slices.Clone(some), func(b Stored) bool {
		if b.beforeUpgrade {
			return now.Sub(b.At) <= upgradeKept
		}
		if b.hourly {
			return now.Sub(b.At) <= hourlyKept
		}
		return !slices.Contains(expired, b.At)
	}), nil)
	return p.removeObjects(ctx, names)
}

// pruneSubfolder lets the backups expire that this installation made before it took a folder over.
// They stay while the newest backup lacks something.
func (s *Service) pruneSubfolder(ctx context.Context, top *place) error {
	path := top.self.subfolderIn(top.folder)
	if top.folder == "" || isMissing(path) || len(top.backups) == 0 || len(top.backups[0].Lost) > 0 {
		return nil
	}
	folder, err := files.OpenFolder("file:" + path)
	if err != nil {
		return err
	}
	p, err := s.readPlace(ctx, folder)
	if err == nil {
		err = p.removeExpired(ctx, p.backups, slices.Concat(top.backups, p.backups), s.Now())
	}
	return errors.Join(err, folder.Close())
}

func (s *Service) pruneFolder(ctx context.Context, path string) error {
	folder, err := files.OpenFolder("file:" + path)
	if err != nil {
		return err
	}
	return errors.Join(s.prune(ctx, folder), folder.Close())
}

// makeRoom removes the fewest of the oldest backups that leave room for so many bytes, and none if
// that would not be enough. The wanted blobs stay. Hourly backups go first and are not counted.
// For an hourly one no other kind goes, and as much room again stays for the night's.
func (s *Service) makeRoom(ctx context.Context, p *place, need uint64, wanted []blob,
	forHourly bool) (removed int, fits bool, _ error) {
	if forHourly {
		need *= 2
	}
	disk, err := s.MeasureFolder(p.folder)
	if need += disk.reserve(); err != nil || disk.Free >= need {
		return 0, err == nil, err
	}
	var hourly, others []Stored
	for _, b := range slices.Backward(p.selectRemovable(s.Now())) {
		if b.hourly {
			hourly = append(hourly, b)
		} else if !forHourly {
			others = append(others, b)
		}
	}
	removable := slices.Concat(hourly, others)
	for n := range len(removable) + 1 {
		if names, size := p.planRemoval(removable[:n], wanted); disk.Free+size >= need {
			slog.WarnContext(ctx, "the oldest backups are removed to make room", "folder", p.folder, "backups", names[:n])
			return max(n-len(hourly), 0), true, p.removeObjects(ctx, names)
		}
	}
	return 0, false, nil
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
