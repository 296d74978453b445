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
	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// Retention times of pre-upgrade and hourly backups, which the daily, weekly and monthly rules do not cover.
const (
	upgradeKept = 30 * 24 * time.Hour
	hourlyKept  = 48 * time.Hour
)

// periods defines which backups are retained: the last backup of each of the latest 7 days, 4 weeks and 12 months. A
// day, week or month without a backup is not counted, so that switching a server off for a while makes no backups
// expire.
var periods = []struct {
	count int
	name  func(time.Time) string
}{
	{7, func(t time.Time) string { return t.Format(time.DateOnly) }},
	{4, func(t time.Time) string { return fmt.Sprint(t.ISOWeek()) }},
	{12, func(t time.Time) string { return t.Format("2006-01") }},
}

// selectExpired returns the times of the backups that no daily, weekly or monthly rule retains. All backups of the
// newest day are retained.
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
	return slicex.Filter(times, func(t time.Time) bool {
		return !kept[t] && quantity.DateOf(t) != quantity.DateOf(times[0])
	})
}

// selectRemovable returns the backups that may be removed, newest first. It keeps the newest backup, the newest one
// whose copies of uploads are all present, and backups dated in the future. For each file or record that the newest
// backup could not save, it also keeps the latest older backup with a good copy of that item.
func (p *place) selectRemovable(now time.Time) []StoredBackup {
	past := slices.DeleteFunc(slices.Clone(p.backups), func(b StoredBackup) bool { return b.At.After(now) })
	if len(past) == 0 {
		return nil
	}
	// Also keep the newest backup whose copies of uploads are all still present.
	newest := max(slices.IndexFunc(past, p.hasBlobsOf), 0)
	pinned := map[string]bool{past[0].Name: true, past[newest].Name: true}
	pinLastCopy := func(item string, madeAt time.Time) {
		for _, b := range past[1:] {
			// The time in a backup's name is slightly earlier than its snapshot.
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
	return slices.DeleteFunc(past, func(b StoredBackup) bool { return pinned[b.Name] })
}

func (p *place) hasBlobsOf(b StoredBackup) bool {
	return !slices.ContainsFunc(b.Blobs, func(one blob) bool { return p.objects[one.name()] != one.Size })
}

// planRemoval works out which files to delete when some backups are removed, and returns their names and total size in
// bytes. The argument going lists the backups to remove; their files come first in the result. Then come the supporting
// files that no remaining backup uses: the metadata file of each backup (its index), and the copies of uploaded files
// that incremental backups share. The argument wanted lists copies to keep anyway, because the next backup needs them.
func (p *place) planRemoval(going []StoredBackup, wanted []blob) (names []string, size uint64) {
	names = slicex.Map(going, func(b StoredBackup) string { return b.Name })
	needed, isKnown := map[string]bool{}, true
	for _, b := range slices.Concat([]StoredBackup{{index: index{Blobs: wanted}}}, p.backups, p.others) {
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

// isOwnLeftover reports whether a stored file that no backup references is a leftover of this installation, such as a
// half-written backup or an unused copy of an upload. It returns false whenever the backup location also holds another
// installation's backups. That installation may be a restored copy with the same encryption keys, so the files cannot
// be told apart.
func (p *place) isOwnLeftover(name string) bool {
	whole, isHalf := strings.CutSuffix(name, files.PartialSuffix)
	switch {
	case len(p.others) > 0:
		return false
	case !strings.HasPrefix(name, PoolFolder+"/"):
		return isHalf && len(findBackups(map[string]int64{whole: 0})) > 0
	}
	tag := strings.TrimPrefix(filepath.Ext(whole), ".")
	return p.self.poolKeys[tag] != "" || strings.HasPrefix(name, PoolFolder+"/index/")
}

// removeObjects deletes the named files from a backup location, in order. Callers list a backup before the copies of
// uploads that it needs. It stops at the first error, so that a backup that could not be deleted keeps those copies.
func (p *place) removeObjects(ctx context.Context, names []string) error {
	for _, name := range names {
		if err := p.RemoveObject(ctx, name); err != nil {
			return err
		}
		delete(p.objects, name)
		p.backups = slices.DeleteFunc(p.backups, func(b StoredBackup) bool { return b.Name == name })
	}
	return nil
}

// prune removes this installation's expired backups, and the shared copies of uploaded files that it can tell are no
// longer needed. It does nothing in a location that another installation owns.
func (s *Service) prune(ctx context.Context, storage files.Storage) error {
	p, err := s.readPlace(ctx, storage)
	if err != nil || p.foreign { // Another installation may have taken the location over meanwhile.
		return err
	}
	if err := p.removeExpired(ctx, p.selectRemovable(s.Now()), p.backups, s.Now()); err != nil {
		return err
	}
	return s.pruneSubfolder(ctx, p)
}

// removeExpired deletes the expired backups among the candidates in the argument some. The argument all is the full set
// of backups, from which the daily, weekly and monthly retention rules choose the ones to keep.
func (p *place) removeExpired(ctx context.Context, some, all []StoredBackup, now time.Time) error {
	var times []time.Time
	for _, b := range all {
		if !b.beforeUpgrade && !b.hourly && !b.At.After(now) {
			times = append(times, b.At)
		}
	}
	expired := selectExpired(times)
	names, _ := p.planRemoval(slices.DeleteFunc(slices.Clone(some), func(b StoredBackup) bool {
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

// pruneSubfolder removes the expired backups in this installation's subfolder of the backup folder. An installation
// writes to such a subfolder while the backup folder is marked as belonging to another Gongdi installation. The
// argument top describes the backup folder itself. Nothing is removed until top holds a backup of this installation, or
// while the newest such backup lacks files or records that it could not save.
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

// makeRoom frees disk space for a new backup of need bytes. It removes old backups, hourly ones first, until the new
// one fits, and removes none if the space still would not be enough. It returns how many non-hourly backups it removed,
// and whether the new backup fits. wanted lists the stored copies of uploads that the new backup will reuse; they are
// kept.
//
// If forHourly is true, the new backup is an hourly one. Only hourly backups are then removed, and need is doubled to
// leave room for the nightly backup.
func (s *Service) makeRoom(ctx context.Context, p *place, need uint64, wanted []blob,
	forHourly bool) (removed int, fits bool, _ error) {
	if forHourly {
		need *= 2
	}
	disk, err := s.MeasureFolder(p.folder)
	if need += disk.reserve(); err != nil || disk.Free >= need {
		return 0, err == nil, err
	}
	var hourly, others []StoredBackup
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

// removeLeftovers removes the temporary files of killed backups. A file counts as abandoned once it has not been
// modified for 20 hours.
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
