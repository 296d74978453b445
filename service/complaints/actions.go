package complaints

import (
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// RelatedCase identifies a case that is linked to another by a merge (并案) or a split.
type RelatedCase struct {
	ID, Number, Relation string
}

// addActions adds to a case's detail view the actions that the caller may take and the cases linked to it by a merge or
// split.
func (s *Service) addActions(db *gorm.DB, caller model.Caller, o *CaseView, hasOtherStreets bool) (err error) {
	c := &o.Complaint
	if o.Related, err = s.listRelated(db, caller, c); err != nil {
		return err
	}
	chain, err := loadChain(db, c, readCase)
	if err != nil {
		return err
	}
	if len(chain) > 1 {
		o.Host = chain.handled()
	}
	o.offer("message", chain.handled().Status.Open() && c.Channel == model.ByMiniProgram && c.Words != "")
	if caller.Kind == model.StaffSession {
		return s.addStaffActions(db, caller, o, chain, hasOtherStreets)
	}
	o.Question = findDangerQuestion(c)
	if o.Host != nil {
		return s.addProgress(db, caller, o, chain)
	}
	o.Allowed = slices.DeleteFunc(o.Allowed, func(step complaint.Step) bool {
		return step != complaint.Rate && step != complaint.Reopen
	})
	return nil
}

func (o *CaseView) offer(action string, isPossible bool) {
	if isPossible {
		o.Actions = append(o.Actions, action)
	}
}

func (s *Service) addStaffActions(db *gorm.DB, caller model.Caller, o *CaseView, chain mergeChain,
	hasOtherStreets bool) (err error) {
	c := &o.Complaint
	if o.Merged, err = s.readMergedReports(db, caller, c.ID); err != nil {
		return err
	}
	if caller.Role == model.RoleCommunity && c.Status.Open() {
		if o.StreetOnly, err = explainStreetOnly(db, c); err != nil {
			return err
		}
	}
	if checkKnowsReporter(caller, c) != nil {
		o.Allowed = slices.DeleteFunc(o.Allowed, func(step complaint.Step) bool { return step == complaint.CallBack })
	}
	if c.AwaitsCheck() {
		refusal, err := findRuleOutRefusal(db, caller, c)
		if err != nil {
			return err
		}
		o.offer(string(model.StepRuleOutDanger), refusal == nil)
	}
	if o.Untold, err = s.listUntold(db, caller, o); err != nil {
		return err
	}
	if err := s.addContractors(db, caller, o); err != nil {
		return err
	}
	o.offer(string(model.StepSummarize), o.Wordless && checkKnowsReporter(caller, c) == nil)
	o.offer("direct-answer", isFreeToAnswer(caller, c) && o.StreetOnly == "")
	if o.WithoutAccount, err = listPaperHandlers(db, c); err != nil {
		return err
	}
	if !caller.May(model.ConductCases) {
		return s.offerMerges(db, caller, o, chain)
	}
	if err := s.addForStreet(db, caller, o, chain.handled()); err != nil {
		return err
	}
	o.offer(string(model.StepMarkSecret), !c.AboutCommunity && c.Words != "")
	o.offer(string(model.StepPassOn), c.Anonymous && c.Words != "")
	o.offer("record-reply", slices.ContainsFunc(o.WithoutAccount, func(h PaperHandler) bool { return !h.Answered }))
	o.offer("handover", c.Status.IsAssigned() && (c.DepartmentCode != model.StreetDepartment || len(o.WithoutAccount) > 0))
	o.offer("transfer", c.Status.Open() && hasOtherStreets && c.OutsideRecordID == "")
	if err := s.offerMerges(db, caller, o, chain); err != nil {
		return err
	}
	o.offer("split", c.Status.Open())
	o.offer("withdraw-answer", c.Status.HasAnswer() && c.Words != "")
	if slices.Contains(o.Allowed, complaint.Assign) {
		o.Community, _, err = findAssignableCommunity(db, c)
	}
	return err
}

// addForStreet adds the outward texts and, in a danger, the reporters' homes to a case and to those merged into it.
func (s *Service) addForStreet(db *gorm.DB, caller model.Caller, o *CaseView, handled *model.Complaint) (err error) {
	if err := s.addOutward(db, o, handled); err != nil {
		return err
	}
	if o.ReporterHomes, err = s.listReporterHomes(db, caller, &o.Complaint, handled); err != nil {
		return err
	}
	for i := range o.Merged {
		if err := s.addForStreet(db, caller, &o.Merged[i], handled); err != nil {
			return err
		}
	}
	return nil
}

const relatedCases = `SELECT c.*, 'merged_into' AS relation FROM complaints c WHERE id = ?
UNION ALL SELECT c.*, 'split_from' FROM complaints c WHERE id = ?
UNION ALL SELECT c.*, 'absorbed' FROM complaints c WHERE merged_into = ?
UNION ALL SELECT c.*, 'split_off' FROM complaints c WHERE split_from = ?`

// listRelated returns the cases that are related to c by a merge (并案) or a split, leaving out those that the caller may
// not open.
func (s *Service) listRelated(db *gorm.DB, caller model.Caller, c *model.Complaint) (related []RelatedCase, _ error) {
	var rows []struct {
		model.Complaint
		Relation string
	}
	if err := db.Raw(relatedCases, c.MergedInto, c.SplitFrom, c.ID, c.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the cases related to %s: %w", c.ID, err)
	}
	for _, row := range rows {
		err := (&runningStep{Service: s, tx: db, caller: caller, c: &row.Complaint}).checkOwnCase()
		if errors.Is(err, fault.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		related = append(related, RelatedCase{ID: row.ID, Number: row.Number, Relation: row.Relation})
	}
	return related, nil
}
