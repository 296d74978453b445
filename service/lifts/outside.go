package lifts

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting"
)

// FindRecordedPlan implements outside.PlanFinder. It links a stairwell's offline record (线下登记) to the current version
// of the lift plan that the record names, or of the stairwell's only open plan.
func FindRecordedPlan(tx *gorm.DB, record *model.OutsideRecord) error {
	var plans []model.LiftPlan
	if err := tx.Raw(openPlansOfUnit, record.ScopeID).Scan(&plans).Error; err != nil {
		return fmt.Errorf("list the variants of a stairwell: %w", err)
	}
	plans = slices.DeleteFunc(plans, func(p model.LiftPlan) bool { return record.PlanID != "" && p.ID != record.PlanID })
	switch {
	case len(plans) > 1:
		return fault.InvalidField("body.lift_plan_id", "本单元有几个方案，请写明是哪一个")
	case len(plans) == 1:
		record.PlanID = plans[0].ID
		record.PlanVersion = plans[0].Version
	case record.PlanID != "":
		return fault.InvalidField("body.lift_plan_id", "本单元没有这个方案，或者方案已经撤回")
	}
	return nil
}

// applyRecords sets whether a lift plan version passed, from the record of a vote held offline (线下登记), if there is one.
// The version may also have a vote in Gongdi, given as d. If that vote has a final result (封存), the offline record is
// ignored. If that vote is still running, the offline record is used only if it says that the plan passed. Another lift
// vote of the stairwell can also override the record; see findOutranking.
func (s *Service) applyRecords(tx *gorm.DB, state *State, d voting.Decided, ofUnit outside.Records) error {
	p := state.Plan
	state.Records = ofUnit.Where(func(r *outside.Record) bool {
		return r.PlanID == p.Plan.ID && p.Continues(r.PlanVersion)
	})
	record := state.Records.Find(way.LiftRecord)
	if record == nil || d.Motion != nil && d.Motion.Stage == model.StageSealed {
		return nil
	}
	outrankedAt, err := s.findOutranking(tx, &p.Plan)
	if err != nil {
		return err
	}
	verdict := voting.VerdictPassed
	switch {
	// The record was overridden before it was confirmed, so it never counted.
	case !outrankedAt.IsZero() && outrankedAt.Before(*record.ConfirmedAt):
		return nil
	case record.IsWithdrawn():
		verdict = voting.VerdictAnnulled
	case !record.IsPassed:
		verdict = voting.VerdictNotPassed
	case !outrankedAt.IsZero():
		verdict = voting.VerdictReplaced
	}
	if verdict == voting.VerdictPassed || state.Verdict != voting.VerdictPending {
		state.Verdict = verdict
		state.Record = record
	}
	return nil
}

const motionsOfUnit = `SELECT DISTINCT v.motion_id FROM lift_plans p JOIN lift_plan_versions v ON v.plan_id = p.id
WHERE p.unit_id = ? AND v.motion_id <> ''`

// findOutranking returns the time from which the records of offline lift votes (线下登记) in the stairwell of plan p no
// longer count, or zero if they still do. That is when the stairwell's first lift vote in Gongdi got its final result
// (封存). A vote that passed but is linked to no lift plan is ignored: it approves a lift without choosing a plan, so it
// does not contradict a plan that was approved offline.
func (s *Service) findOutranking(tx *gorm.DB, p *model.LiftPlan) (first time.Time, _ error) {
	var linked []string
	if err := tx.Raw(motionsOfUnit, p.UnitID).Scan(&linked).Error; err != nil {
		return first, fmt.Errorf("list the votes on the lift of unit %s: %w", p.UnitID, err)
	}
	votes, err := voting.ListSealedLiftVotes(tx, s.Key, p.EstateID, p.UnitID, linked)
	for _, d := range votes {
		if slices.Contains(linked, d.Motion.ID) || d.OutcomeFor(nil) != vote.Passed {
			return *d.Motion.SealedAt, nil
		}
	}
	return first, err
}

// IsOutranked reports whether another vote or a newer plan version has replaced the record of an offline vote or
// publicity period (线下登记) on this lift plan. It is also true for any other record of a vote that is not s.Record.
func (s *State) IsOutranked(record *outside.Record) bool {
	if record.Kind == way.PublicityRecord {
		return !s.Plan.Continues(record.PlanVersion)
	}
	return s.Record == nil || s.Record.ID != record.ID || s.Verdict == voting.VerdictReplaced
}

// ListRecords returns the records of votes and other steps held offline (线下登记) for this version of a lift plan. It
// fills in each record's IsOutranked field; see State.IsOutranked.
func (s *State) ListRecords() outside.Records {
	all := slices.Clone(s.Records)
	for i := range all {
		all[i].IsOutranked = s.IsOutranked(&all[i])
	}
	return all
}

// RecordedPublicity returns the valid offline record (线下登记) of the plan version's publicity period (公示), or nil if
// there is none.
func (s *State) RecordedPublicity() *outside.Record {
	if record := s.Records.Find(way.PublicityRecord); record.IsConfirmedAndPassed() {
		return record
	}
	return nil
}

// AwaitsPaperSignatures reports whether the owners voted on the lift offline (线下登记) and no paying home has a valid
// signature on the cost agreement yet. The homes may have signed it on paper long ago, so none is asked to sign it
// before staff enter those papers.
func (s *State) AwaitsPaperSignatures() bool {
	return s.Record != nil && s.Earlier == nil && s.CountSigned() == 0
}

// checkSigningDay validates the date on which a lift plan's paper was signed, and rejects an impossible one. isOutside
// is true if the date is before the plan version was created. The paper is then an agreement that the owners wrote
// themselves, not the text that Gongdi generates.
func (s *State) checkSigningDay(day, today quantity.Date) (isOutside bool, _ error) {
	switch {
	case day > today:
		return false, fault.InvalidField("body.signed_on", "签署日期不能在将来")
	case day >= quantity.DateOf(s.Plan.As.CreatedAt):
		return false, nil
	case !s.Record.IsConfirmedAndPassed():
		return false, fault.InvalidField("body.signed_on", "签署日期应在这一版方案编制之后；以前在线下表决、签字的，请先办理线下登记")
	case s.Record.IsObjected():
		return false, outside.ErrObjected
	case day < s.Record.BeganOn.AddDays(-366):
		return false, fault.InvalidField("body.signed_on", "比线下表决早一年以上，请核对年份")
	}
	return true, nil
}

// describeOutside returns the Chinese note for a lift's printed documents that says that the vote was held offline
// (线下登记), or that some homes signed the owners' own paper agreement. It returns "" if neither is the case.
func (s *State) describeOutside() string {
	var text string
	if s.Record != nil {
		text = "本方案的表决为" + s.Record.Cite() + "。"
	}
	if slices.ContainsFunc(s.Homes, hasSignedOutside) {
		text += "签署日期早于本方案编制日期的住户，签的是另行订立的纸质协议，其内容以原件为准，不是本系统的协议文本。"
	}
	return text
}

// FollowRecord updates a lift plan's signatures and pledges after the record of a vote held offline (线下登记) is stored or
// withdrawn. Withdrawing the record by which the plan passed has the same effect as annulling the vote's decision.
func (s *Service) FollowRecord(r *endings.Run, record *outside.Record) error {
	if record.ScopeType != model.ScopeUnit || record.PlanID == "" {
		return nil
	}
	if err := s.reconcileUnit(r.Tx, record.ScopeID); err != nil {
		return err
	}
	state, err := s.StateIn(r.Tx, record.PlanID, 0)
	if err != nil {
		return err
	}
	p := state.Plan
	switch {
	case !p.Continues(record.PlanVersion):
		r.Describe("电梯方案“%s”在登记以后修改过，这项登记不适用于现行版本", p.As.Title)
	case record.Kind == way.PublicityRecord:
	case record.IsWithdrawn() && state.Record != nil && state.Verdict == voting.VerdictAnnulled:
		return addReviewTask(r, votedPlan{ID: p.Plan.ID, UnitID: p.Plan.UnitID, UnitLabel: p.Plan.UnitLabel,
			Title: p.As.Title})
	case record.IsWithdrawn():
	case state.IsOutranked(record):
		r.Describe("%s", outside.OutrankedText)
	case record.IsPassed:
		r.Describe("作为电梯方案“%s”第 %d 版的表决。各户的签字可以按真实日期登记；没有签字的户不欠款", p.As.Title, p.As.Version)
	default:
		r.Describe("电梯方案“%s”不能再签署，已有的签署和答应的出资失效", p.As.Title)
	}
	return nil
}

// reconcileUnit stores which of a stairwell's lift plans is in force, and which signatures and pledges have lapsed
// (失效); see reconcile. For each plan that has an offline record (线下登记), it also marks the figures on the overview page
// (总览) as out of date.
func (s *Service) reconcileUnit(tx *gorm.DB, unitID string) error {
	records, err := outside.ListByScope(tx, unitID)
	if err != nil {
		return err
	}
	for _, record := range records[unitID].Where(func(r *outside.Record) bool { return r.PlanID != "" }) {
		if err := figurelog.RecordPurpose(tx, model.Purpose{Type: model.ForLift, ID: record.PlanID}); err != nil {
			return err
		}
	}
	return s.reconcile(tx, unitID, "")
}
