package complaints

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// A neighbour who taps 我也遇到 after writing, recording or photographing something is a reporter. Her report is a case of
// her own that is merged into the joined one from the start, so the rules for merged cases decide who reads what of it.

// joinWithReport files the report that came with a 我也遇到 on the case d.c. It returns nil for a repeated request. The
// report is filed as a separate case if d.c has been closed meanwhile, or if it is about the community, which may be
// handling d.c.
func (d *runningStep) joinWithReport(f Filing) (*Filed, error) {
	host := d.c
	same, err := d.findSameReport(f)
	switch {
	case err != nil:
		return nil, err
	case same != nil && addsSecrecy(f, same):
		own := &runningStep{Service: d.Service, ctx: d.ctx, tx: d.tx, caller: d.caller, c: same, at: d.at,
			chain: mergeChain{same, host}}
		return nil, own.markSecret(f.AboutCommunity, "")
	case same != nil:
		return nil, nil
	}
	f.EstateID = host.EstateID
	if host.Status.Open() {
		f.host = host
	}
	filed, err := d.fileAndAlert(d.ctx, d.tx, d.caller, f)
	switch {
	case err != nil:
		return nil, err
	case filed.Case.MergedInto != "":
		return &filed, d.absorbReport(&filed.Case)
	case host.Status.Open():
		return &filed, d.joinCase(d.tx, host, d.caller.ID, model.JoinedByTap)
	}
	return &filed, nil
}

// findSameReport returns the report with the same words that the caller has already added to the case d.c. It returns
// nil if there is none, if f brings a file or a danger, or if d.c is closed.
func (d *runningStep) findSameReport(f Filing) (*model.Complaint, error) {
	if len(f.Files) > 0 || f.Voice != "" || !d.c.Status.Open() {
		return nil, nil
	}
	merged, err := listMergedInto(d.tx, d.c.ID)
	if err != nil {
		return nil, err
	}
	for i := range merged {
		c := &merged[i]
		addsDanger := f.Danger != model.NoDanger && c.Danger == model.NoDanger
		if c.ResidentID != d.caller.ID || addsDanger {
			continue
		}
		own, err := d.decryptMatter(c)
		if err != nil {
			return nil, err
		}
		if own.words == f.Words {
			return c, nil
		}
	}
	return nil, nil
}

// fileIntoHost makes the new case c a merged one, if the filing has a host and is not about the community. It gets the
// host's category, unless that has been retired.
func (f *Filing) fileIntoHost(c *model.Complaint, r *routing) {
	if c.AboutCommunity {
		f.host = nil
	}
	if f.host == nil {
		return
	}
	c.Status = complaint.Merged
	c.MergedInto = f.host.ID
	if _, there := r.findCategory(f.host.CategoryCode); there {
		f.Category = f.host.CategoryCode
	}
}

// absorbReport updates the case d.c after a neighbour's report was filed into it. The case gets the report's danger.
// Unlike in a merge by staff, it does not get the report's deadline: a tap must not cancel an extension.
func (d *runningStep) absorbReport(report *model.Complaint) error {
	host := d.c
	if err := d.joinCase(d.tx, host, d.caller.ID, model.JoinedByMerge); err != nil {
		return err
	}
	host.DangerLowerable = false
	host.Unchecked.Add(report.Unchecked)
	host.UpdatedAt = d.at
	step := &model.ComplaintStep{Step: model.StepJoined, Detail: absorbedPrefix + report.Number}
	if err := d.insertStep(d.tx, d.caller, host, step, ""); err != nil {
		return err
	}
	if report.Danger != model.NoDanger {
		if err := d.passOnDanger(host, report.Danger); err != nil {
			return err
		}
	}
	if err := d.updateCase(d.tx, host); err != nil {
		return err
	}
	if report.ReportHeld {
		return d.notifyOfHeld(d.tx, report)
	}
	return d.notifyOfAbsorbed(host, step.Detail)
}

// addNeighbourTexts adds to each listed case the start of the latest report that a neighbour added to it, as the caller
// may read it.
func (s *Service) addNeighbourTexts(db *gorm.DB, caller model.Caller, rows []ListedCase) error {
	var ids []string
	for i := range rows {
		if rows[i].Joined > 0 {
			ids = append(ids, rows[i].ID)
		}
	}
	if len(ids) == 0 || !caller.May(model.ReadComplaints) {
		return nil
	}
	var reports []model.Complaint
	const query = "SELECT * FROM complaints WHERE merged_into IN ? AND words <> '' ORDER BY filed_at, id"
	if err := db.Raw(query, ids).Scan(&reports).Error; err != nil {
		return fmt.Errorf("read what neighbours added to cases: %w", err)
	}
	reports, err := dropKept(db, caller, reports)
	if err != nil {
		return err
	}
	matters, err := s.readMatters(db, reports, readerOf(caller))
	if err != nil {
		return err
	}
	latest := map[string]string{}
	for i, m := range matters {
		latest[reports[i].MergedInto] = makeGist(caller, m.words, m.summary, reports[i].FiledAt, s.Now())
	}
	for i := range rows {
		rows[i].NeighbourText = latest[rows[i].ID]
	}
	return nil
}
