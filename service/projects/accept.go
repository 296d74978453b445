package projects

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// Errors about a project's final inspection (验收).
var (
	ErrNotAccepted  = fault.New(fault.Conflict, "project_not_accepted", "尚未登记验收")
	ErrWorksNotDone = fault.New(fault.Conflict, "works_not_done", "改造内容尚未完成，不能登记为验收合格；确需验收的，由县级写明理由，让“施工”先行通过")

	ErrAcceptanceConfirmed = fault.New(fault.Conflict, "acceptance_confirmed", "验收和移交已经确认完成，验收登记请由街道或社区修改")
)

// Acceptance is the input for recording a project's final inspection (验收), and the report and handover that follow it.
type Acceptance struct {
	On         quantity.Date          `json:"on" format:"date"`
	Result     model.AcceptanceResult `json:"result" enum:"@acceptance_result"`
	Opinion    string                 `json:"opinion,omitempty" maxLength:"2000"`
	ReportedOn quantity.Date          `json:"reported_on,omitempty" format:"date" doc:"the day on which the acceptance was reported to the county government office (县政府办公室)"`
	HandedOn   quantity.Date          `json:"handed_over_on,omitempty" format:"date" doc:"the day on which the estate was handed over to the street"`
	Receiver   string                 `json:"receiver,omitempty" maxLength:"100" doc:"the office or section that took over the estate"`
	Review     *NewReview             `json:"representatives,omitempty" doc:"the residents' representatives at the acceptance and their opinion, which street or community staff enter; unchanged if omitted"`
}

// checkDays rejects an inspection, report or handover date that is in the future or before the inspection.
func (a *Acceptance) checkDays(today quantity.Date) error {
	for at, day := range map[string]quantity.Date{"on": a.On, "reported_on": a.ReportedOn, "handed_over_on": a.HandedOn} {
		if day > today || day != "" && day < a.On {
			return fault.InvalidField("body."+at, "日期不能在将来，也不能早于验收")
		}
	}
	return nil
}

// saveDays stores the dates of the final inspection (验收) and the handover (移交) as the project's actual milestone dates.
func (a *Acceptance) saveDays(tx *gorm.DB, projectID string, today quantity.Date) error {
	dates, err := datesOf(tx, projectID)
	if err != nil {
		return err
	}
	for m, day := range map[model.Milestone]quantity.Date{model.Accepted: a.On, model.HandedOver: a.HandedOn} {
		d := dates[m]
		d.Actual = day
		dates[m] = d
	}
	if err := checkDates(dates, today); err != nil {
		return err
	}
	return saveDates(tx, projectID, dates)
}

// Accept records a project's final inspection (验收) and, if they have happened, the report to the county government
// office and the handover to the street.
func (s *Service) Accept(ctx context.Context, caller model.Caller, p *model.Project, a Acceptance) (*View, error) {
	today := quantity.DateOf(s.Now())
	if err := a.checkDays(today); err != nil {
		return nil, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		held, err := s.lockView(tx, p.ID)
		if err != nil {
			return nil, err
		}
		if err := cmp.Or(refuseConfirmed(caller, held), refuseUnfinished(held, a.Result)); err != nil {
			return nil, err
		}
		if err := s.saveReview(tx, caller, p.ID, a); err != nil {
			return nil, err
		}
		if err := a.saveDays(tx, p.ID, today); err != nil {
			return nil, err
		}
		err = tx.Exec(`UPDATE projects SET result = ?, opinion = ?, reported_on = ?, receiver = ?, updated_at = ?
WHERE id = ?`,
			a.Result, a.Opinion, a.ReportedOn, a.Receiver, s.Now(), p.ID).Error
		if err != nil {
			return nil, fmt.Errorf("note the acceptance of project %s: %w", p.ID, err)
		}
		if err := s.updateEstate(tx, &held.Project); err != nil {
			return nil, err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, rightToRecord(caller), &held.Project, "accept", ""); err != nil {
			return nil, err
		}
		if err := s.notifyOfAcceptance(tx, caller, held, a); err != nil {
			return nil, err
		}
		if _, err := s.recordOverwrite(tx, caller, held, "修改验收登记"); err != nil {
			return nil, err
		}
		return s.advanceAndRead(ctx, tx, caller, p.ID)
	})
}

// notifyOfAcceptance notifies the street and the community when a department enters a new date or result of the final
// inspection (验收).
func (s *Service) notifyOfAcceptance(tx *gorm.DB, caller model.Caller, before *View, a Acceptance) error {
	if caller.Role != model.RoleDepartment || before.Result == a.Result && before.Dates[model.Accepted].Actual == a.On {
		return nil
	}
	n := messages.Notification{Kind: "office_project_accepted", AboutType: "project", AboutID: before.ID,
		PushText: "参与部门登记了工程验收",
		Text:     "参与部门登记了" + before.Name + "的验收：" + a.On.Words() + "，" + ResultWords[a.Result] + "。请登记居民代表参加的情况。"}
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, before.AreaCode, n, s.Now()); err != nil {
		return err
	}
	return messages.NotifyCommunity(tx, before.AreaCode, n, s.Now())
}

// refuseUnfinished returns ErrWorksNotDone if a passed inspection (验收合格) is entered although the project, or a work
// item with a planned quantity, shows no progress. It returns nil if the county has waived the construction step's
// conditions.
func refuseUnfinished(v *View, result model.AcceptanceResult) error {
	if result != model.Qualified {
		return nil
	}
	untouched, _ := v.listUndoneWorks()
	if v.WorksDone > 0 && len(untouched) == 0 || slices.ContainsFunc(v.Steps,
		func(d model.ProjectStep) bool { return d.PassReason != "" && d.Step == project.Construction }) {
		return nil
	}
	refused := ErrWorksNotDone
	for _, item := range untouched {
		refused = refused.At("works", item+"的完成量为0（由街道或社区登记）")
	}
	return refused
}

// listUndoneWorks returns the names of the work items with no progress, split into those with and without a planned
// quantity.
func (v *View) listUndoneWorks() (planned, unplanned []string) {
	for _, w := range v.Works {
		switch {
		case w.Done > 0:
		case w.Quantity > 0:
			planned = append(planned, w.Item)
		default:
			unplanned = append(unplanned, w.Item)
		}
	}
	return planned, unplanned
}

// PrintAcceptance writes the final inspection report (验收情况的报告) for the county government office, as an A4 PDF. It
// returns ErrNotAccepted if no inspection has been recorded.
func (s *Service) PrintAcceptance(ctx context.Context, caller model.Caller, v *View, w io.Writer) error {
	paper, err := s.newProjectPaper(ctx, caller, v)
	if err != nil {
		return err
	}
	return document.AcceptanceReport(w, paper)
}

// PrintHandover writes the record of the project's handover to the street office, as an A4 PDF.
func (s *Service) PrintHandover(ctx context.Context, caller model.Caller, v *View, w io.Writer) error {
	paper, err := s.newProjectPaper(ctx, caller, v)
	if err != nil {
		return err
	}
	return document.HandoverRecord(w, paper)
}

// HasInspection reports whether a final inspection (验收) has been recorded, with a date and a result, whether or not it
// passed.
func (v *View) HasInspection() bool {
	return v.Dates[model.Accepted].Actual != "" && v.Result != model.NotAccepted
}

func (s *Service) newProjectPaper(ctx context.Context, caller model.Caller, v *View) (document.ProjectPaper, error) {
	accepted := v.Dates[model.Accepted].Actual
	if err := refuseUnaccepted(v); err != nil {
		return document.ProjectPaper{}, err
	}
	papers, err := s.Papers(ctx, caller, v.ID)
	if err != nil {
		return document.ProjectPaper{}, err
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return document.ProjectPaper{}, err
	}
	division, err := county.ReadDivision(s.DB.Read(ctx))
	if err != nil {
		return document.ProjectPaper{}, err
	}
	profile, err := county.ReadProfile(s.DB.Read(ctx))
	if err != nil {
		return document.ProjectPaper{}, err
	}
	street, _ := division.FindStreet(v.AreaCode)
	stands, warranty := v.EffectiveRegister(), project.WarrantyFrom(accepted)
	p := document.ProjectPaper{
		Number: v.Number, Name: v.Name, Estate: v.Estate, Community: v.Community, Address: v.Address, Office: street.Office(),
		County: division.County.Name, Policy: profile.Policy.Cite(), Issuer: cmp.Or(v.ResponsibleUnit, street.Office()),
		Buildings: stands.Buildings, Units: stands.Units, Households: stands.Households, Area: stands.Area, Total: v.Total,
		Party: v.PartyName, Contractor: v.Contractor, Supervisor: v.Supervisor, Designer: v.Designer,
		Started: v.Dates[model.Started].Actual, Finished: v.Dates[model.Finished].Actual,
		Accepted: accepted, Qualified: v.Result == model.Qualified, Opinion: v.Opinion,
		HandedOver: v.Dates[model.HandedOver].Actual, Receiver: v.Receiver,
		Waterproofing: warranty.Waterproofing, Equipment: warranty.Equipment, OpenProblems: v.OpenProblems,
		WithoutArea: stands.WithoutArea,
		SharedWith:  v.SharedWith, ZoneMoney: v.DescribeShared(), WrittenOn: quantity.DateOf(s.Now()), From: from,
	}
	if paid := v.FindPaid(); paid != nil {
		p.Paid = new(quantity.BasisPoints(*paid))
	}
	review, err := s.ReadReview(ctx, caller, v)
	if err != nil {
		return document.ProjectPaper{}, err
	}
	if review != nil {
		p.Review = review.Summary
	}
	for _, work := range v.Works {
		p.Works = append(p.Works, document.ProjectWork{Class: model.WorkClasses[work.Class], Item: work.Item,
			Planned: work.Planned(), Done: work.Finished()})
	}
	for _, g := range model.MoneyGroups {
		takings, isBooked := v.Takings[g.Group]
		received := takings.Unrefunded()
		if planned := v.Planned(g.Group); planned != 0 || received != 0 {
			p.Money = append(p.Money, document.ProjectMoney{Name: g.Name, Planned: planned, Received: received,
				IsBooked: isBooked})
		}
	}
	p.Papers = slicex.Map(papers, func(one Paper) string { return one.Title })
	for _, d := range v.ListWaivers() {
		word := document.CountyWaiver{Step: project.StepNames[d.Step], On: quantity.DateOf(d.DoneAt), Reason: d.PassReason}
		word.Lacked = slicex.Map(d.Lacked, func(gap project.Gap) string { return gap.Message })
		p.CountyWords = append(p.CountyWords, word)
	}
	return p, nil
}
