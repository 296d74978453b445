package importing

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
)

// Errors that prevent an import from being reverted.
var (
	ErrImportReverted = fault.New(fault.Conflict, "import_reverted", "这次导入已经撤销")
	ErrImportFollowed = fault.New(fault.Conflict, "import_followed", "之后又导入过同样的房屋，请先撤销后来的导入")
	ErrImportBuiltOn  = fault.New(fault.Conflict, "import_built_on", "已经有表决、更正或者其他业务以这次导入为依据，不能整体撤销；有误的房屋请逐户更正")
)

// reversal holds the state for reverting one import in a single transaction.
type reversal struct {
	*importRun // uses the import's id, so that the import and its revert form a pair in the homes' history
	row        model.RosterImport
	reason     string
}

// RevertImport reverts a whole import (撤销导入). It deletes the homes that the import created, with their bindings and any
// stairwells and buildings left empty. It restores the homes that the import changed or deleted, and their owners'
// bindings. It returns ErrImportFollowed or ErrImportBuiltOn if later work depends on the import.
func (s *Service) RevertImport(ctx context.Context, caller model.Caller, id, reason string) (Import, error) {
	reason, err := registry.CheckReason(reason)
	if err != nil {
		return Import{}, err
	}
	err = store.Tx(store.Alone(ctx), s.DB, func(tx *gorm.DB) error {
		if err := s.lockStreet(tx, caller.AreaCode); err != nil {
			return err
		}
		row, err := readImport(tx, caller, id)
		if err != nil {
			return err
		}
		r := &reversal{importRun: s.newImport(ctx, tx, caller, &parsedList{}, ImportOptions{}), row: *row, reason: reason}
		r.id = id
		return r.runReversal()
	})
	if err != nil {
		return Import{}, err
	}
	return s.ImportOf(ctx, caller, id)
}

func (r *reversal) runReversal() error {
	estates, err := store.All[string](r.tx, "the estates of import "+r.id, estatesTouched, map[string]any{"id": r.id})
	if err != nil {
		return err
	}
	for _, step := range []func() error{
		r.checkReversible, r.restoreHomes, r.withdrawQuestions, r.restoreRemoved, r.restoreYears, r.notifyBound,
		r.removePlaces,
	} {
		if err := step(); err != nil {
			return err
		}
	}
	if _, err := r.followEstates(estates); err != nil {
		return err
	}
	if err := r.tx.Exec("UPDATE roster_imports SET reverted_at = ? WHERE id = ?", r.at, r.id).Error; err != nil {
		return fmt.Errorf("mark import %s as reverted: %w", r.id, err)
	}
	return r.Audit.Record(r.ctx, r.tx, audit.Entry{
		Actor: r.caller, Right: model.ImportRoster, Verb: "revert", ObjectType: "roster_import", ObjectID: r.id,
		AreaCode: r.row.AreaCode, Reason: r.reason,
	})
}

const (
	homesBrought      = "SELECT id FROM properties WHERE first_import = @id"
	homesTouched      = "(property_id IN (" + homesBrought + ") OR property_id IN (" + homesChanged + "))"
	countLaterImports = `SELECT COUNT(*) FROM roster_import_homes WHERE import_id IN
(SELECT id FROM roster_imports WHERE at >= @at AND id <> @id AND reverted_at IS NULL) AND ` + homesTouched
	countLaterRemovals = `SELECT COUNT(*) FROM roster_imports
WHERE at >= @at AND id <> @id AND reverted_at IS NULL AND INSTR(removed, @id) > 0`
	countLaterCorrections = `SELECT COUNT(*) FROM property_changes WHERE at >= @at AND import_id <> @id
AND import_id NOT IN (SELECT id FROM roster_imports WHERE reverted_at IS NOT NULL) AND ` + homesTouched
	countLaterDeaths = `SELECT COUNT(*) FROM deaths d JOIN owners o ON o.id = d.owner_id
JOIN endings n ON n.id = d.ending_id WHERE n.effective_at >= @at AND ` + homesTouched
	homesChanged = "SELECT property_id FROM roster_import_homes WHERE import_id = @id AND changed = 1"

	estatesTouched = `SELECT estate_id FROM properties WHERE first_import = @id
UNION SELECT estate_id FROM properties WHERE id IN (` + homesChanged + ") ORDER BY 1"
)

// checkReversible returns an error if the import is already reverted, or if certain later work depends on it, such as
// another import or a correction of its homes. Other references to the homes that it created are found when they are
// deleted.
func (r *reversal) checkReversible() error {
	switch {
	case r.row.RevertedAt != nil:
		return ErrImportReverted
	case !r.row.Traced: // an old import that did not record which homes it touched
		return ErrImportBuiltOn
	}
	named := map[string]any{"id": r.id, "at": r.row.At}
	for _, query := range []string{countLaterImports, countLaterRemovals} {
		if later, err := r.countRows(query, named); err != nil {
			return err
		} else if later > 0 {
			return ErrImportFollowed
		}
	}
	corrections, err := r.countRows(countLaterCorrections, named)
	if err != nil {
		return err
	}
	var changed []string
	if err := r.tx.Raw(homesChanged, named).Scan(&changed).Error; err != nil {
		return fmt.Errorf("find what import %s changed: %w", r.id, err)
	}
	voted, err := r.Voted(r.tx, changed, r.row.At)
	if err != nil {
		return err
	}
	deaths, err := r.countRows(countLaterDeaths, named)
	if err != nil {
		return err
	}
	if corrections+deaths > 0 || voted {
		return ErrImportBuiltOn
	}
	return nil
}

func (r *reversal) countRows(query string, named map[string]any) (n int64, err error) {
	return store.Value[int64](r.tx, "what rests on import "+r.id, query, named)
}

// restoreHomes restores the previous state of the homes that the import changed.
func (r *reversal) restoreHomes() error {
	var changed []model.RosterImportHome
	if err := r.tx.Raw("SELECT * FROM roster_import_homes WHERE import_id = ? AND changed = 1 ORDER BY property_id",
		r.id).Scan(&changed).Error; err != nil {
		return fmt.Errorf("find what import %s changed: %w", r.id, err)
	}
	for some := range slices.Chunk(changed, registry.BatchSize) {
		if err := r.restoreBatch(some); err != nil {
			return err
		}
	}
	return r.RevertSales(r.ctx, r.tx, r.caller, r.id, r.reason)
}

func (r *reversal) withdrawQuestions() error { return r.WithdrawQuestions(r.tx, r.id) }

func (r *reversal) restoreBatch(changed []model.RosterImportHome) error {
	ids := slicex.Map(changed, func(c model.RosterImportHome) string { return c.PropertyID })
	homes, owners, err := r.lockHomes(ids)
	if err != nil {
		return err
	}
	var past []model.PropertyChange
	if err := r.tx.Raw("SELECT * FROM property_changes WHERE import_id = ? AND property_id IN ?", r.id,
		ids).Scan(&past).Error; err != nil {
		return fmt.Errorf("read what import %s changed: %w", r.id, err)
	}
	before := slicex.ToMap(past, func(c model.PropertyChange) (string, string) { return c.PropertyID, c.BeforeState })
	revisions := make([]*registry.Revision, 0, len(changed))
	var estates []string
	for _, c := range changed {
		v, err := r.reverseHome(homes[c.PropertyID], owners[c.PropertyID], before[c.PropertyID])
		if err != nil {
			return err
		}
		v.Property.ImportID, v.Property.ListDigest, v.Property.LabelPrinted = c.ImportBefore, c.DigestBefore, c.PrintedBefore
		revisions, estates = append(revisions, v), append(estates, v.Property.EstateID)
	}
	if err := figurelog.Record(r.tx, figurelog.Estate, estates...); err != nil {
		return err
	}
	if err := registry.OutdateOrder(r.tx, estates...); err != nil {
		return err
	}
	if err := r.RestoreOwners(r.tx, revisions); err != nil {
		return err
	}
	if err := registry.SaveRevisions(r.tx, revisions); err != nil {
		return err
	}
	for _, c := range changed {
		if err := r.RestoreReopened(r.tx, c.Reopened); err != nil {
			return err
		}
	}
	return nil
}

// reverseHome returns the revision that restores a home's earlier state. The argument before is that state, encrypted
// as in the home's history.
func (r *reversal) reverseHome(p model.Property, owners []model.Owner, before string) (*registry.Revision, error) {
	v, err := r.NewRevision(p, owners)
	if err != nil {
		return nil, err
	}
	if v.After, err = registry.DecryptState(r.Vault, before); err != nil {
		return nil, err
	}
	if !registry.EqualValues(v.Before.Floor, v.After.Floor) {
		if v.Property.SortKey, err = r.SortKeyOf(r.tx, &p, v.After.Floor); err != nil {
			return nil, err
		}
	}
	if err := r.ReviseHome(v); err != nil {
		return nil, err
	}
	v.Entry.ImportID, v.Entry.StaffID, v.Entry.Reason = r.id, r.caller.ID, store.FitColumn("撤销导入："+r.reason, 500)
	return v, nil
}

// restoreYears clears the years of completion that the import filled in. It keeps a year that was corrected since,
// provided that the import's report recorded the original year (DatedYears).
func (r *reversal) restoreYears() error {
	i, err := importOf(r.row)
	if err != nil || len(i.Dated) == 0 {
		return err
	}
	for n, id := range i.Dated {
		statement, args := "UPDATE estates SET built_year = NULL WHERE id = ?", []any{id}
		if n < len(i.DatedYears) {
			statement, args = statement+" AND built_year = ?", append(args, i.DatedYears[n])
		}
		if err := r.tx.Exec(statement, args...).Error; err != nil {
			return fmt.Errorf("forget years of completion: %w", err)
		}
	}
	return figurelog.Record(r.tx, figurelog.Estate, i.Dated...)
}

func (r *reversal) notifyBound() error { return registry.NotifyHomesGone(r.tx, r.id, r.at) }

// removePlaces deletes the homes that the import created, and the stairwells and buildings that this leaves empty. If
// there were such homes, it also deletes the import's new estates and communities that are now empty and unused.
func (r *reversal) removePlaces() error {
	remove := removal{r.Service, r.tx, ErrImportBuiltOn}
	estates, err := remove.deleteHomes("first_import", r.id, ofHomes...)
	if err != nil || len(estates) == 0 {
		return err
	}
	var made []string
	if err := r.tx.Raw("SELECT id FROM estates WHERE id IN ? AND created_at = ?", estates,
		r.row.At).Scan(&made).Error; err != nil {
		return fmt.Errorf("find the estates of import %s: %w", r.id, err)
	}
	if err := remove.deleteEmpty("estates", "estate_id", "buildings", made); err != nil {
		return err
	}
	return r.removeCommunities()
}

// removeCommunities deletes the communities that the import created, unless an estate, an account or another record
// refers to one. Audit entries, change records (变更登记) and daily statistics do not prevent the deletion.
func (r *reversal) removeCommunities() error {
	var made []string
	if err := r.tx.Raw("SELECT code FROM areas WHERE type = 'community' AND created_at = ? AND code BETWEEN ?",
		r.row.At, access.Area(r.row.AreaCode)).Scan(&made).Error; err != nil {
		return fmt.Errorf("find the communities of import %s: %w", r.id, err)
	}
	for _, code := range made {
		table, err := r.DB.FindReferringTable(r.tx, "area_code", "@code", map[string]any{"code": code},
			"audit_log", "endings", "overview_days")
		if err == nil && table == "" {
			err = county.DeleteArea(r.tx, code)
		}
		if err != nil {
			return fmt.Errorf("remove community %s: %w", code, err)
		}
	}
	return nil
}
