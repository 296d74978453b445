package project

import "gongdi/model/quantity"

// Renewal holds the facts about an estate and its projects that the cumulative completion rate (应改造户数累计完成率) needs.
type Renewal struct {
	Verdict Verdict // the eligibility verdict
	// Entered is true if the estate was eligible for renewal when the first step (摸底调查) of one of its projects was
	// completed. It stays true if the estate later stops meeting the criteria.
	Entered bool
	// RenewedOn is the earliest Course.RenewedOn among the estate's projects; empty if none is complete.
	RenewedOn quantity.Date
}

// Course holds the days that a project's works have reached. A day that is not recorded is empty.
type Course struct {
	Started, Finished, Accepted, HandedOver quantity.Date
	Confirmed                               quantity.Date // the day on which staff completed the acceptance step
	IsRejected                              bool          // the acceptance is to be repeated (整改后复验)
}

// StartedOn returns the day from which the project counts as started: the first day that shows that it had begun. A
// project that was entered when it was long finished (早已完工) has only its acceptance.
func (c Course) StartedOn() quantity.Date {
	return quantity.Earliest(c.Started, c.Finished, c.Accepted, c.HandedOver, c.Confirmed)
}

// RenewedOn returns the day from which the project counts as complete (完工), or "" if it is not. That is the later of
// acceptance and handover. Where the county waived either, the completed step stands in for it. No fact counts before
// its own day, so a later one never changes an earlier month.
func (c Course) RenewedOn() quantity.Date {
	if c.IsRejected {
		return ""
	}
	if c.Accepted == "" {
		return c.Confirmed
	}
	handed := quantity.Earliest(c.HandedOver, c.Confirmed)
	if handed == "" {
		return ""
	}
	return max(c.Accepted, handed)
}

// IsHandedOver reports whether the works have passed their final inspection (验收) and been handed over, even if
// documents or confirmations are missing. It needs both dates and no recorded rejection. It does not need a recorded
// pass, because an imported project ledger has only the dates.
func IsHandedOver(acceptedOn, handedOverOn quantity.Date, isRejected bool) bool {
	return acceptedOn != "" && handedOverOn != "" && !isRejected
}

// Counts returns whether the estate's homes count as due for renewal (应改造户数), and if so the day from which they count
// as renewed (完成户数).
//
// Law: 金府办〔2021〕140号 一(三), 「全力提高城镇老旧小区应改造户数累计完成率」; 二(一) defines which estates are due, and 三(四) when one is done,
// 「验收合格后…验收完成的小区应及时交付鼓场街道办事处接管」.
//
// Choice: the policy defines neither number, so these rules apply.
//   - An estate that is ineligible or excluded normally does not count, even if the county let its project go ahead
//     (放行).
//   - An estate whose eligibility is not fully checked counts, so that leaving it unchecked never improves the
//     completion rate. If staff have checked nothing, only its year of construction can rule it out.
//   - The rate is cumulative (累计). An estate that was eligible when its project's first step was completed stays
//     counted, even if it later fails a criterion, such as having enough recent complaints. It drops out only if it is
//     excluded before it is renewed.
func (r Renewal) Counts() (due bool, done quantity.Date) {
	switch {
	case r.Entered && r.RenewedOn != "":
	case r.Verdict == Excluded:
		return false, ""
	case r.Entered:
	case r.Verdict != Eligible && r.Verdict != Incomplete:
		return false, ""
	}
	return true, r.RenewedOn
}
