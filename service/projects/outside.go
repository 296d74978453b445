package projects

import (
	"cmp"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

var recordsOn = map[project.Matter]way.RecordKind{project.OnWillingness: way.WillingnessRecord,
	project.OnScheme: way.SchemeRecord}

// addRecord sets s.Outside to the estate's record of an offline vote or survey (线下登记) on s.Matter, which is willingness
// to renew or the renewal scheme. It does nothing if there is no such record.
//
// A finished vote or answered survey in Gongdi on the same matter can cast doubt on that record. So addRecord sets
// s.IsOpposed if, in any of them, over a third of those asked were against, or the counts are hidden or unreadable.
func (r *records) addRecord(s *project.Sources, estateID string) error {
	record := r.outside[estateID].Find(recordsOn[s.Matter])
	if record == nil {
		return nil
	}
	s.Outside = NewRecordResult(record)
	votes := r.votes[estateID]
	for _, m := range slices.Concat(votes.Motions, votes.OfBuildings) {
		if m.Stage != model.StageSealed || !motionsOn[s.Matter](m) {
			continue
		}
		totals, err := votes.TotalsOf(m)
		if err != nil {
			return err
		}
		isUnreadable := totals.Roll.Heads == 0
		s.IsOpposed = s.IsOpposed || isUnreadable || project.IsOverAThird(totals.Oppose.Heads, totals.Roll.Heads)
	}
	for _, e := range r.surveys[estateID] {
		if s.Matter == project.OnWillingness && e.Consent != nil && e.Answered > 0 {
			s.IsOpposed = s.IsOpposed || e.Consent.IsHidden || project.IsOverAThird(e.Consent.Oppose, e.Homes)
		}
	}
	return nil
}

var recordApprovals = map[string]vote.Fraction{vote.DefaultWillingness.Code: vote.DefaultWillingness.Approval,
	vote.Ordinary.Code: vote.Ordinary.Approval, vote.Special.Code: vote.Special.Approval}

// NewRecordResult converts a record of a vote held outside Gongdi (线下登记) to a project.Result. A withdrawn record counts
// as annulled. A vote that passed counts as undetermined while an objection to its record is open.
func NewRecordResult(record *outside.Record) project.Result {
	result := project.Result{ID: record.ID, Outcome: project.NotPassed, EndedAt: record.EndedAt(),
		HasQuorum: record.HasQuorum, Roll: record.Roll.Heads, Participating: record.Participating.Heads,
		Agree: record.Agree.Heads, Approval: project.Approval(recordApprovals[record.RuleCode])}
	if record.Kind.IsOwnersVote() {
		result.RollArea = record.Roll.Area
		result.ParticipatingArea = record.Participating.Area
		result.AgreeArea = record.Agree.Area
	}
	switch {
	case record.IsWithdrawn():
		result.Outcome = project.Annulled
	case record.IsObjected():
		result.Outcome = project.Undetermined
	case record.IsPassed:
		result.Outcome = project.Passed
	}
	return result
}

// addOutside adds to an estate's progress the dates of votes and publicity periods (公示) that were held offline (线下登记).
// An offline publicity period counts only where none was held in Gongdi.
func (r *records) addOutside(p *project.Progress) {
	all := r.outside[p.EstateID]
	beganOn := func(kind way.RecordKind) quantity.Date {
		if record := all.Find(kind); record != nil && !record.IsWithdrawn() {
			return record.BeganOn
		}
		return ""
	}
	p.Outside = project.Outside{OpenRecords: all.FindOpen(), AskedOn: beganOn(way.WillingnessRecord),
		ShownOn: beganOn(way.PublicityRecord), VotedOn: beganOn(way.SchemeRecord)}
	if shown := all.Find(way.PublicityRecord); shown.CanBeReliedOn() && p.Shown.Until == "" {
		p.Shown.Until = shown.EndedOn
		p.Plan.ShownUntil = shown.EndedOn
		for i := range p.Buildings {
			b := &p.Buildings[i]
			b.Shown.Until = cmp.Or(b.Shown.Until, shown.EndedOn)
			b.Plan.ShownUntil = cmp.Or(b.Plan.ShownUntil, shown.EndedOn)
		}
	}
}

// outranksHire reports whether d, a vote held in Gongdi, overrides an offline vote (线下登记) to hire a property company. A
// sealed vote on hiring a company always does. Any other vote does if it passed, and dismissed the estate's property
// company, chose a particular company or chose to do without one.
func outranksHire(d voting.Decided) bool {
	switch {
	case d.Motion.Stage != model.StageSealed:
		return false
	case d.Motion.Subject == "hire_manager":
		return true
	case d.OutcomeFor(nil) != vote.Passed:
		return false
	}
	chosen := newChosen(&d)
	return d.Motion.Subject == "dismiss_manager" || chosen != nil && (chosen.Hired || chosen.Mode != model.CompanyManaged)
}

// citeRecord links an estate's property management record to the record of the offline vote (线下登记) that hired its
// company. It returns an error if there is no such passed vote, or if it has an open objection or names another
// company.
func (k *Management) citeRecord(m *model.EstateManagement) error {
	switch {
	case !k.hire.IsConfirmedAndPassed():
		return ErrNotHired
	case k.hire.IsObjected():
		return outside.ErrObjected
	case k.hire.Company != "" && roster.Fold(k.hire.Company) != roster.Fold(m.Company):
		return ErrNotChosen.At("body.company", "线下登记的表决选聘的是“"+k.hire.Company+"”")
	}
	m.OutsideRecordID = k.hire.ID
	return nil
}

// whyRecordFails checks the record of the offline vote (线下登记) on which an estate's property management is based. It
// returns a message if that record has been withdrawn, superseded or objected to, and "" otherwise.
func (k *Management) whyRecordFails() string {
	switch {
	case k.Management == nil || k.Management.OutsideRecordID == "":
		return ""
	case !k.hire.IsConfirmedAndPassed() || k.hire.ID != k.Management.OutsideRecordID:
		return "登记所依据的线下登记已撤回，或者已有新的表决，须重新确定管理方式"
	case k.hire.IsObjected():
		return outside.ObjectedText
	}
	return ""
}

var stepsOfRecords = map[way.RecordKind]project.Step{way.WillingnessRecord: project.Survey,
	way.SchemeRecord: project.Design, way.PublicityRecord: project.Design, way.ManagerRecord: project.Evaluation,
	way.SatisfactionRecord: project.Evaluation}

// FollowRecord runs when an estate's record of an offline vote, survey or publicity period (线下登记) is confirmed or
// withdrawn. On confirmation, it warns if another result takes precedence, and does what is due. On withdrawal of a
// record that had passed, it adds tasks for the street office to review the work that relied on that outcome.
func (s *Service) FollowRecord(r *endings.Run, record *outside.Record) error {
	switch {
	case record.ScopeType != model.ScopeEstate:
		return nil
	case !record.IsWithdrawn():
		if err := s.warnIfOutranked(r, record); err != nil {
			return err
		}
		return s.FollowAct(r.Ctx, r.Tx, r.Caller, record.EstateID)
	case !record.IsPassed:
		return nil
	case record.Kind == way.ManagerRecord:
		return r.AddTask("选聘物业的线下登记已撤回，请核查物业服务合同和登记的内容", "/estates/"+record.EstateID)
	}
	return reviewSteps(r, stepsOfRecords[record.Kind], record.ConfirmedAt)
}

func (s *Service) warnIfOutranked(r *endings.Run, record *outside.Record) error {
	isOutranked, err := s.IsOutranked(r.Tx, record)
	if isOutranked {
		r.Describe("%s", outside.OutrankedText)
	}
	return err
}

// IsOutranked reports whether an estate's record of an offline vote or survey (线下登记) has no effect because another
// vote, survey or record supersedes it.
func (s *Service) IsOutranked(tx *gorm.DB, record *outside.Record) (bool, error) {
	switch record.Kind {
	case way.ManagerRecord:
		k, err := s.readManagement(tx, record.EstateID)
		return err == nil && (k.hire == nil || k.hire.ID != record.ID), err
	case way.WillingnessRecord, way.SchemeRecord:
		all, err := s.readConsents(tx, []string{record.EstateID})
		if err != nil {
			return false, err
		}
		c, err := all.findConsents(record.EstateID)
		return c.Willing.ID != record.ID && c.Scheme.ID != record.ID, err
	case way.SatisfactionRecord:
		rates, err := s.readRates(tx, []string{record.EstateID}, s.Now())
		rate := rates[record.EstateID]
		isCounted := rate != nil && rate.Record != nil && rate.Record.ID == record.ID
		return err == nil && !isCounted, err
	default:
		return false, nil
	}
}
