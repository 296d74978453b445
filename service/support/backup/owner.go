package backup

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"slices"

	"gongdi/internal/files"
)

// markName is the file that says whose a place is. It is hidden from scripts that copy the newest file.
const markName = ".gongdi-owner.json"

var errForeign = errors.New("the place belongs to another installation; " +
	"name another, or take it over on the status page of the console")

type mark struct {
	Owner  string   `json:"installation"`
	Former []string `json:"former,omitempty"` // the owners that it was taken from
}

// readMark returns a zero mark where it is missing or damaged.
func readMark(ctx context.Context, from files.Objects) (m mark, _ error) {
	content, err := files.ReadObject(ctx, from, markName)
	if isOutage(from, err) {
		return m, err
	}
	if err == nil {
		err = json.Unmarshal(content, &m)
	}
	if err != nil {
		slog.DebugContext(ctx, "a place of backups has no readable mark", "error", err)
		m = mark{}
	}
	return m, nil
}

// findOwner returns the id that the mark names, or else the newest backup that names one.
func (m mark) findOwner(backups []Stored) string {
	i := slices.IndexFunc(backups, func(b Stored) bool { return b.writer != "" })
	if m.Owner != "" || i < 0 {
		return m.Owner
	}
	return backups[i].writer
}

// Ownership says whose a folder or a bucket is, and whose the backups in it are.
type Ownership struct {
	Foreign   bool // it belongs to another installation
	Displaced bool // which took it from this one
	Rehearsal bool // this one was restored from the owner's backup, and did not replace it
	// Own and Others are the newest first. Others are never changed or removed.
	Own, Others []Stored

	mark mark
}

// readOwnership writes nothing. For known see listWithHeaders.
func (n *installation) readOwnership(ctx context.Context, in files.Objects,
	known map[recordedFile]header) (o Ownership, _ error) {
	all, err := listWithHeaders(ctx, in, known)
	if err != nil {
		return o, err
	}
	if o.mark, err = readMark(ctx, in); err != nil {
		return o, err
	}
	for _, b := range all {
		if n.ownsBackup(b) {
			o.Own = append(o.Own, b)
		} else {
			o.Others = append(o.Others, b)
		}
	}
	owner := o.mark.findOwner(all)
	o.Displaced = owner != n.id && slices.Contains(o.mark.Former, n.id)
	o.Foreign = o.Displaced || !n.isOrReplaces(owner)
	if owner == "" { // it is empty, or an earlier release wrote it
		wroteHere := slices.ContainsFunc(all, func(b Stored) bool { return n.isOrReplaces(n.findWriter(b)) })
		o.Foreign = len(o.Others) > 0 && !wroteHere
	}
	o.Rehearsal = o.Foreign && !o.Displaced && len(n.replaced) == 0 && n.isOfAncestor(o)
	return o, nil
}

// isOfAncestor reports whether a server that this installation was restored from has used a place.
func (n *installation) isOfAncestor(o Ownership) bool {
	return slices.ContainsFunc(slices.Concat(o.Own, o.Others), func(b Stored) bool {
		return slices.Contains(n.ancestors, n.findWriter(b))
	})
}

// writeMark makes a place this installation's.
func (n *installation) writeMark(ctx context.Context, to files.Objects, o Ownership) error {
	if o.mark.Owner == n.id {
		return nil
	}
	m := mark{Owner: n.id, Former: o.mark.Former}
	if last := o.mark.findOwner(o.Others); last != "" && !slices.Contains(m.Former, last) {
		m.Former = append(m.Former, last)
	}
	content, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return to.WriteObject(ctx, markName, bytes.NewReader(content), int64(len(content)))
}

// claimPlace marks a place before it is written to, or returns errForeign.
func (n *installation) claimPlace(ctx context.Context, storage files.Objects) error {
	o, err := n.readOwnership(ctx, storage, nil)
	if err != nil {
		return err
	}
	if o.Foreign || n.restoring {
		return errForeign
	}
	// A full disk must not stop the backup that makes room on it. Until then the headers name the owner.
	if err := n.writeMark(ctx, storage, o); err != nil {
		slog.WarnContext(ctx, "a place of backups was not marked as this installation's", "error", err)
	}
	return nil
}

// openOwnFolder opens the backups' folder or, if that is another installation's, a subfolder.
func (s *Service) openOwnFolder(ctx context.Context, path string) (*files.Folder, error) {
	self, err := s.readInstallation(ctx)
	if err != nil {
		return nil, err
	}
	folder, err := files.OpenFolder("file:" + path)
	if err != nil {
		return nil, folderError(err)
	}
	refusal := self.claimPlace(ctx, folder)
	if refusal == nil {
		return folder, nil
	}
	if err := folder.Close(); err != nil || !errors.Is(refusal, errForeign) {
		return nil, errors.Join(refusal, err)
	}
	slog.WarnContext(ctx, "the backup goes into a subfolder", "folder", self.subfolderIn(path), "cause", refusal)
	if folder, err = files.OpenFolder("file:" + self.subfolderIn(path)); err != nil {
		return nil, folderError(err)
	}
	return folder, nil
}

// ReadFolderOwnership says whose a folder is, without making it. It returns ErrFolder if that cannot be read.
func (s *Service) ReadFolderOwnership(ctx context.Context, path string) (o Ownership, _ error) {
	if isMissing(path) {
		return o, nil
	}
	self, err := s.readInstallation(ctx)
	if err != nil {
		return o, err
	}
	folder, err := files.OpenFolder("file:" + path)
	if err == nil {
		o, err = self.readOwnership(ctx, folder, nil)
		err = errors.Join(err, folder.Close())
	}
	if err != nil {
		return o, errors.Join(ErrFolder, err)
	}
	return o, nil
}

func isMissing(path string) bool {
	_, err := os.Stat(path)
	return errors.Is(err, fs.ErrNotExist)
}
