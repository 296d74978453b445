package corrections

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
)

const (
	filesInput = "files"
	mostAdded  = 20 // maximum number of files added in one correction
)

// Files returns the field for the files attached to an object. Its value is the file IDs, separated by spaces.
func Files(name, label string, about model.About) Field {
	ids := new(string)
	f := newField(name, label, filesInput, ids)
	f.about = about
	f.normalize = func(value string) (string, string) {
		added := subtractIDs(value, *ids)
		if len(added) > mostAdded {
			return "", fmt.Sprintf("一次最多补传 %d 份", mostAdded)
		}
		if len(added) == 0 && len(subtractIDs(*ids, value)) == 0 {
			return *ids, ""
		}
		return value, ""
	}
	return f
}

func subtractIDs(from, others string) []string {
	known := strings.Fields(others)
	return slices.DeleteFunc(strings.Fields(from), func(id string) bool { return slices.Contains(known, id) })
}

func (f Field) loadFiles(db *gorm.DB) error {
	if f.Input != filesInput {
		return nil
	}
	ids, err := files.IDsOf(db, f.about.Type, []string{f.about.ID})
	f.set(strings.Join(ids[f.about.ID], " "))
	return err
}

func (f Field) describeFiles(before, after string) Change {
	c := Change{Field: f.Name, Label: f.Label, RemovedFiles: subtractIDs(before, after),
		Before: fmt.Sprintf("%d 份", len(strings.Fields(before))), After: fmt.Sprintf("%d 份", len(strings.Fields(after)))}
	if added := len(subtractIDs(after, before)); added > 0 {
		c.After += fmt.Sprintf("（补传 %d 份）", added)
	}
	return c
}

// removedFiles returns the reference under which the files that this correction removed from its record are stored.
func (e Entry) removedFiles() model.About { return model.About{Type: "record_correction", ID: e.id} }

func saveFiles(tx *gorm.DB, caller model.Caller, r *Record, e *Entry) error {
	for _, f := range r.Fields {
		if f.Input != filesInput || !e.Has(f.Name) {
			continue
		}
		ids := strings.Fields(f.get())
		if err := files.Attach(tx, caller, f.about, ids, "body.values."+f.Name); err != nil {
			return err
		}
		if err := files.Move(tx, f.about, e.removedFiles(), ids...); err != nil {
			return err
		}
	}
	return nil
}

// LocateFile returns the object that a file is attached to, if one of the fields or history entries lists the file, and
// otherwise fault.ErrNotFound.
func LocateFile(fields []Field, history []Entry, id string) (model.About, error) {
	for _, f := range fields {
		if f.Input == filesInput && slices.Contains(strings.Fields(f.Value), id) {
			return f.about, nil
		}
	}
	for _, e := range history {
		if slices.ContainsFunc(e.Changes, func(c Change) bool { return slices.Contains(c.RemovedFiles, id) }) {
			return e.removedFiles(), nil
		}
	}
	return model.About{}, fault.ErrNotFound
}
