package importing

import (
	"cmp"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

func storedIDs(lines []match) []string {
	return slicex.Map(lines, func(l match) string { return l.stored.ID })
}

// updateHomes compares a batch of imported rows with the stored homes that they match, and adds the differences to the
// import report. Unless this is a dry run, it also stores the changes.
func (s *estateImport) updateHomes(lines []match) error {
	ids := storedIDs(lines)
	homes, owners, err := s.lockHomes(ids)
	if err != nil {
		return err
	}
	past, err := s.readEdits(ids)
	if err != nil {
		return err
	}
	sellers, err := s.readSellers(lines)
	if err != nil {
		return err
	}
	revisions, failures := make([]*registry.Revision, len(lines)), make([]error, len(lines))
	registry.RunParallel(len(lines), func(i int) {
		lines[i].line = new(*lines[i].line) // compareLine changes it, and a retried import reads the list's lines again
		revisions[i], failures[i] = s.compareLine(lines[i], homes[ids[i]], owners[ids[i]], past[ids[i]], sellers[ids[i]])
	})
	if err := cmp.Or(failures...); err != nil {
		return err
	}
	if s.dead, err = registry.ReadDeaths(s.tx, ids); err != nil {
		return err
	}
	for i, r := range revisions {
		was := homes[ids[i]]
		s.found = append(s.found, model.RosterImportHome{
			ImportID: s.id, PropertyID: was.ID, Changed: r.Entry.ID != "",
			ImportBefore: was.ImportID, DigestBefore: was.ListDigest, PrintedBefore: was.LabelPrinted,
		})
		s.count.addRow(&r.Property, r.Owners)
		if r.Entry.ID == "" {
			s.changes.Unchanged++
		} else if err := s.reportUpdated(r); err != nil {
			return err
		}
		if len(past[was.ID]) > 0 {
			s.reportKept(lines[i].line, r)
		}
	}
	if !s.isStoring() {
		return nil
	}
	if _, err := s.ChangeOwners(s.ctx, s.tx, s.caller, revisions); err != nil {
		return err
	}
	s.changedNumbers = append(s.changedNumbers, registry.ListChangedNumbers(revisions...)...)
	return registry.SaveRevisions(s.tx, revisions)
}

// compareLine merges an imported row into its stored home in memory, and returns the home's states before and after. If
// no value changes, the result has no history entry. The argument past is the home's change history, which keeps an old
// list from undoing clerks' edits. The argument sellers is its history of owners, which keeps the list from restoring a
// former owner's phone numbers.
func (s *estateImport) compareLine(l match, p model.Property, owners []model.Owner,
	past history, sellers registry.OwnerHistory) (*registry.Revision, error) {
	r, err := s.NewRevision(p, owners)
	if err != nil {
		return nil, err
	}
	before := r.Before
	l.dropSellersPhones(before, sellers)
	if l.commonRoom != "" && before.Use == model.UseCommon { // staff have already classified it as a common room
		l.home.Use = model.UseCommon
	}
	if l.isCommonByWords && (l.stored.IsNoCommonRoom || hasOwnOwner(before)) { // the row alone is not enough then
		l.home.Use = before.Use
	}
	if l.commonRoom != "" || l.home.Use != model.UseUnknown {
		r.Property.UsePrinted = l.usePrinted()
	}
	reason := "导入名册"
	switch {
	case len(past) > 0 && slices.Contains(s.Overrule, p.ID):
		r.After, reason = mergeHome(before, l.home), "导入名册，经办人选择以表格为准，覆盖手工登记的内容"
	case p.ListDigest != l.digest:
		r.After = mergeHome(before, past.dropOutdated(before, l.home))
	}
	if r.Property.ListDigest = l.digest; s.stock.homes[l.homeKey()] == l.stored { // the row does not use a former label
		r.Property.LabelPrinted = l.printed
	}
	if len(registry.ChangedFields(r.Before, r.After)) == 0 {
		return r, nil
	}
	r.Property.ImportID, r.Property.SortKey = s.id, registry.HomeSortKey(l.stored.place(), r.After.Floor)
	if err := s.ReviseHome(r); err != nil {
		return nil, err
	}
	r.Entry.ImportID, r.Entry.StaffID, r.Entry.Reason = s.id, s.caller.ID, reason
	return r, nil
}

// hasOwnOwner reports whether a home is stored with an owner other than 全体业主.
func hasOwnOwner(h registry.HomeState) bool {
	return slices.ContainsFunc(h.Owners, func(p registry.Person) bool {
		return !rule.IsAllOwners(p.Name) && !rule.NamesNobody(p.Name)
	})
}
