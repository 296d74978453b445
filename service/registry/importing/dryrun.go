package importing

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry/roster"
	"gongdi/service/support/access"
)

// ErrRosterApplied is returned when the dry run of an owners' list has already been applied.
var ErrRosterApplied = fault.New(fault.Conflict, "roster_applied", "这份名册已经导入过了")

// dryRunKept is how long a saved dry run of an import can still be applied.
const dryRunKept = 24 * time.Hour

const dryRunOptions vault.Field = "roster.options"

// savedOptions holds the import options that are stored with a dry run.
type savedOptions struct {
	FileName string            `json:"file_name"`
	Estate   string            `json:"estate"`
	Building string            `json:"building"`
	Columns  map[string]string `json:"columns,omitempty"`
	Overrule []string          `json:"overrule,omitempty"`

	Communities map[string]string `json:"communities,omitempty"`
	Sheets      map[string]string `json:"sheets"`

	OmitCommonRooms bool `json:"omit_common_rooms,omitempty"`
	Outlined        int  `json:"outlined,omitempty"`
}

func fileOfDryRun(id string) model.About { return model.About{Type: "roster_dry_run", ID: id} }

// saveDryRun stores a dry run and its file, encrypted like other uploads, until it is applied or a day has passed. The
// row is written first, because a file that no row refers to would never be found again.
func (s *Service) saveDryRun(
	ctx context.Context, caller model.Caller, src io.ReaderAt, size int64, o ImportOptions, report Report,
) (Report, error) {
	at := s.Now()
	expires := at.Add(dryRunKept)
	report.ID, report.ExpiresAt = store.NewID(), &expires
	text, err := report.toJSON()
	if err != nil {
		return Report{}, err
	}
	estate := cmp.Or(o.placedIn, o.Estate)
	options, err := json.Marshal(savedOptions{FileName: o.FileName, Estate: estate, Building: o.Building,
		Columns: o.Columns, Overrule: o.Overrule, Communities: o.Communities, OmitCommonRooms: o.OmitCommonRooms,
		Outlined: o.outlined, Sheets: pinSheets(o.Sheets, report.Sheets)})
	if err != nil {
		return Report{}, fmt.Errorf("write the options of a dry run: %w", err)
	}
	row := model.RosterDryRun{
		ID: report.ID, StaffID: caller.ID, AreaCode: caller.AreaCode,
		Options: s.Vault.Encrypt(dryRunOptions, string(options)),
		Report:  text, At: at, ExpiresAt: expires,
	}
	if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Create(&row).Error }); err != nil {
		return Report{}, fmt.Errorf("keep a dry run: %w", err)
	}
	content, err := io.ReadAll(io.NewSectionReader(src, 0, size))
	if err != nil {
		return Report{}, fmt.Errorf("read the list of a dry run: %w", err)
	}
	_, err = s.Files.Store(ctx, files.NewFile{
		OwnerID: caller.ID, About: fileOfDryRun(row.ID), MediaType: "application/octet-stream",
		Content: content,
	})
	if err != nil {
		return Report{}, err
	}
	return report, nil
}

// pinSheets returns the estate of each worksheet, to be saved with a dry run, so that an estate created later cannot
// change the assignment. It merges the user's choices (answers) with what the dry run reported (shown). If answers is
// nil, the import proposes no estates from worksheet names, and the result is nil too.
func pinSheets(answers map[string]string, shown []roster.SheetEstate) map[string]string {
	if answers == nil {
		return nil
	}
	pinned := maps.Clone(answers)
	for _, s := range shown {
		pinned[s.Sheet] = s.Estate
	}
	return pinned
}

const dryRunOf = "SELECT * FROM roster_dry_runs WHERE id = ? AND area_code BETWEEN ? AND expires_at > ?"

// dryRun returns a saved dry run in the caller's area that has not expired.
func (s *Service) dryRun(ctx context.Context, caller model.Caller, id string) (*model.RosterDryRun, error) {
	return store.One[model.RosterDryRun](s.DB.Read(ctx), "dry run "+id, dryRunOf, id, access.Area(caller.AreaCode),
		s.Now())
}

// ApplyDryRun imports the file of a saved dry run, with the area and column settings of that run. The registry may have
// changed since, so the report is computed again and the errors are those of ImportRoster. The import gets the id of
// its dry run.
func (s *Service) ApplyDryRun(ctx context.Context, caller model.Caller, id string, o ImportOptions) (Report, error) {
	row, err := s.dryRun(ctx, caller, id)
	if errors.Is(err, fault.ErrNotFound) {
		if _, err := s.ImportOf(ctx, caller, id); err != nil {
			return Report{}, err
		}
		return Report{}, ErrRosterApplied
	}
	if err != nil {
		return Report{}, err
	}
	options, err := s.Vault.Decrypt(dryRunOptions, row.Options)
	if err != nil {
		return Report{}, fmt.Errorf("read dry run %s: %w", id, err)
	}
	var then savedOptions
	if err := json.Unmarshal([]byte(options), &then); err != nil {
		return Report{}, fmt.Errorf("read dry run %s: %w", id, err)
	}
	kept, err := s.Files.IDs(ctx, fileOfDryRun(id))
	if err != nil {
		return Report{}, err
	}
	if len(kept) == 0 { // the file is still being stored, or the server stopped before storing it
		return Report{}, fault.ErrNotFound
	}
	content, err := s.Files.ReadAll(ctx, fileOfDryRun(id), kept[0])
	if err != nil {
		return Report{}, err
	}
	o.FileName, o.Estate, o.Building, o.Columns, o.dryRun = then.FileName, then.Estate, then.Building, then.Columns, id
	o.Overrule = append(then.Overrule, o.Overrule...)
	o.Communities = then.Communities
	o.Sheets = then.Sheets
	o.outlined = then.Outlined
	o.OmitCommonRooms = o.OmitCommonRooms || then.OmitCommonRooms
	caller.AreaCode = row.AreaCode
	return s.ImportRoster(ctx, caller, bytes.NewReader(content), int64(len(content)), o)
}

// endDryRun deletes the saved preview (dry run) of an import of an owners' list, and discards its file. It returns
// ErrRosterApplied if the preview no longer exists.
func (s *Service) endDryRun(tx *gorm.DB, id string) error {
	err := store.ExecOrFail(tx, ErrRosterApplied, "forget dry run "+id, "DELETE FROM roster_dry_runs WHERE id = ?", id)
	if err != nil {
		return err
	}
	return files.Discard(tx, fileOfDryRun(id))
}

// ForgetDryRuns deletes the expired dry runs of imports. The clean-up of uploads later removes their files.
func (s *Service) ForgetDryRuns(ctx context.Context) error {
	var ids []string
	if err := s.DB.Read(ctx).Raw("SELECT id FROM roster_dry_runs WHERE expires_at <= ?",
		s.Now()).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find dry runs that expired: %w", err)
	}
	for _, id := range ids {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.endDryRun(tx, id) })
		if err != nil && !errors.Is(err, ErrRosterApplied) {
			return err
		}
	}
	return nil
}
