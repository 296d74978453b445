package importing

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// Import is a past import of an owners' list: its report, its time and the member of staff who ran it.
type Import struct {
	Report
	StaffID    string
	At         time.Time
	RevertedAt *time.Time
}

const importsFrom = "FROM roster_imports WHERE area_code BETWEEN ?"

// ImportsOf returns a page of the imports in the caller's area, the latest first, and their total number.
func (s *Service) ImportsOf(ctx context.Context, caller model.Caller, p registry.Page) ([]Import, int64, error) {
	rows, total, err := store.Page[model.RosterImport](s.DB.Read(ctx), store.List{
		Of: "imports", Columns: "*", From: importsFrom, Order: "at DESC, id DESC", Args: []any{access.Area(caller.AreaCode)},
	}, p.Offset, p.Limit)
	if err != nil {
		return nil, 0, err
	}
	imports := make([]Import, 0, len(rows))
	for _, row := range rows {
		i, err := importOf(row)
		if err != nil {
			return nil, 0, err
		}
		imports = append(imports, i)
	}
	return imports, total, nil
}

// ImportOf returns one import in the caller's area with its report, or a saved dry run that can still be applied.
func (s *Service) ImportOf(ctx context.Context, caller model.Caller, id string) (Import, error) {
	row, err := readImport(s.DB.Read(ctx), caller, id)
	if errors.Is(err, fault.ErrNotFound) {
		d, err := s.dryRun(ctx, caller, id)
		if err != nil {
			return Import{}, err
		}
		return importOf(model.RosterImport{ID: d.ID, StaffID: d.StaffID, Report: d.Report, At: d.At})
	}
	if err != nil {
		return Import{}, err
	}
	return importOf(*row)
}

// readImport returns the row of an import in the caller's area, or fault.ErrNotFound.
func readImport(db *gorm.DB, caller model.Caller, id string) (*model.RosterImport, error) {
	const query = "SELECT * " + importsFrom + " AND id = ?"
	return store.One[model.RosterImport](db, "import "+id, query, access.Area(caller.AreaCode), id)
}

func importOf(row model.RosterImport) (Import, error) {
	i := Import{StaffID: row.StaffID, At: row.At, RevertedAt: row.RevertedAt}
	if err := json.Unmarshal([]byte(row.Report), &i.Report); err != nil {
		return Import{}, fmt.Errorf("read the report of import %s: %w", row.ID, err)
	}
	return i, nil
}
