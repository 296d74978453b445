// Package answercount counts unverified residents' answers ("waiting answers") for the pages and printed reports of
// polls and surveys.
package answercount

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

// SQL fragments on a row w of waiting_answers, an unverified resident's answer.
const (
	// Tables is the FROM clause that joins an answer w to its home p, its estate e, and its poll m or survey q.
	Tables = `waiting_answers w CROSS JOIN properties p ON p.id = w.property_id CROSS JOIN estates e ON e.id = p.estate_id
LEFT JOIN motions m ON m.id = w.motion_id LEFT JOIN surveys q ON q.id = w.survey_id`

	// IsInTime is the SQL condition that it is not too late for a clerk to accept an unverified resident's answer (alias
	// w). A poll's answers can be accepted until its result is final (封存); the planned end of counting is not used,
	// because it may be postponed automatically. A survey's answers can be accepted until its results are published, and
	// at most model.LateAnswerDays after it closes. Use it with Tables and Parameters.
	IsInTime = `(CASE WHEN w.motion_id <> '' THEN m.stage = 'published'
ELSE q.results_open = 0 AND q.closes_at > @late AND (q.closed_at IS NULL OR q.closed_at > @late) END)`
	// IsWaiting is the SQL condition that an unverified resident's answer (alias w) is undecided and a clerk can still
	// decide it. Use it with Tables and Parameters.
	IsWaiting = "(w.state = 'waiting' AND " + IsInTime + ")"

	// IsOverridden is the SQL condition that an unverified resident's answer (alias w) was accepted, and that staff
	// have since retracted or overwritten the resulting ballot or survey response. In a poll, it also holds if the home
	// has been removed from the voter roll.
	IsOverridden = `(w.state = 'accepted' AND NOT EXISTS (` + itsResponse + `) AND NOT EXISTS (` + itsBallot + `
AND NOT EXISTS (` + laterVersions + `c.confirms = b.version AND c.word = 'retract' AND c.standing = 'counted')
AND NOT EXISTS (` + laterVersions + tookItsPlace + `)))`
	// tookItsPlace is the SQL condition that c is a paper ballot that replaced the voter's earlier ballot b. No ballot
	// cast by phone may lie between the two. Unless c counts now, it must not be unconfirmed, retracted or invalidated.
	tookItsPlace = `c.staff_id <> '' AND c.word IN ('', 'neither') AND b.version <> v.current_version
AND (c.sheet_number = b.sheet_number OR c.standing = 'counted' OR c.version = v.current_version)
AND NOT EXISTS (` + versionsSince + `d.version < c.version AND d.staff_id = '' AND d.word = '')
AND (c.version = v.current_version OR (c.standing <> 'unconfirmed'
AND NOT EXISTS (` + versionsSince + `d.confirms = c.version AND d.word IN ('retract', 'strike'))))`
	versionsSince = `SELECT 1 FROM ballots d WHERE d.motion_id = b.motion_id AND d.voter_id = b.voter_id
AND d.version > b.version AND `

	isCounted = "(EXISTS (" + itsResponse + " AND r.channel = 'accepted') OR EXISTS (" + itsBallot +
		" AND b.version = v.current_version))"
	itsResponse = "SELECT 1 FROM survey_responses r WHERE r.id = w.entry_id"
	itsBallot   = `SELECT 1 FROM roll_properties h CROSS JOIN roll_voters v ON v.motion_id = h.motion_id
AND v.id = h.voter_id CROSS JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id
WHERE h.motion_id = w.motion_id AND h.property_id = w.property_id AND b.id = w.entry_id`
	laterVersions = `SELECT 1 FROM ballots c WHERE c.motion_id = b.motion_id AND c.voter_id = b.voter_id
AND c.version > b.version AND `
)

// SQL fragments for counting unverified residents' answers to a willingness poll (意愿征询).
const (
	// VoterHasAnswer is the SQL condition that the waiting answer w cannot be accepted, because its voter on a poll's roll
	// (roll_voters, alias rv) has a disputed ballot, or a valid one that counts or is pending. An owner's waiting answer
	// outranks a tenant's or relative's ballot, so such a ballot does not stand in its way.
	VoterHasAnswer = `(rv.invalid_reason = 'disputed' OR EXISTS (SELECT 1 FROM ballots sb WHERE sb.motion_id = rv.motion_id
AND sb.voter_id = rv.id AND sb.version IN (rv.current_version, rv.unconfirmed)
AND (sb.choice <> 'invalid' OR sb.word = 'neither')
AND (` + presentRelation + " NOT IN " + nonOwners + " OR " + isByNonOwner + ")))"
	// presentRelation is the relation by which the ballot sb ranks now.
	presentRelation = `COALESCE((SELECT sr.relation FROM ballots sr WHERE sr.motion_id = sb.motion_id
AND sr.voter_id = sb.voter_id AND sr.confirms = sb.version AND sr.word = 'rerank' ORDER BY sr.version DESC LIMIT 1),
sb.relation)`
	// CouldCount is an SQL subquery on a willingness poll (motions, alias m). It counts the answers that unverified
	// residents gave by phone and that still await a clerk's decision. Answers are left out if VoterHasAnswer.
	CouldCount = "(SELECT COUNT(*) " + waitingOfVoters + "w.motion_id = m.id AND NOT " + VoterHasAnswer + ")"

	waitingOfVoters = `FROM waiting_answers w CROSS JOIN roll_properties rp ON rp.motion_id = w.motion_id
AND rp.property_id = w.property_id CROSS JOIN roll_voters rv ON rv.motion_id = rp.motion_id AND rv.id = rp.voter_id
WHERE w.state = 'waiting' AND `
)

// HomeHasResponse is to a survey what VoterHasAnswer is to a poll: the SQL condition that the home of the waiting
// answer w has a response which w does not outrank.
const HomeHasResponse = `EXISTS (SELECT 1 FROM survey_responses sr WHERE sr.survey_id = w.survey_id
AND sr.party_id = w.property_id AND (sr.relation NOT IN ` + nonOwners + " OR " + isByNonOwner + "))"

// IsInSurvey is the SQL condition that the home of the waiting answer w is in the audience of its survey.
const IsInSurvey = `EXISTS (SELECT 1 FROM survey_homes sh WHERE sh.survey_id = w.survey_id
AND sh.property_id = w.property_id)`

const (
	nonOwners    = "('tenant', 'family')"
	isByNonOwner = "EXISTS (SELECT 1 FROM bindings wb WHERE wb.id = w.binding_id AND wb.relation IN " + nonOwners + ")"
)

// CountUndecided returns the number of waiting answers that a clerk can still accept and that would then count in the
// survey.
func CountUndecided(db *gorm.DB, surveyID string, now time.Time) (int, error) {
	const query = "SELECT COUNT(*) FROM " + Tables + " WHERE w.survey_id = @id AND " + IsWaiting + " AND " + IsInSurvey +
		" AND NOT " + HomeHasResponse
	values := Parameters(now)
	values["id"] = surveyID
	return store.Value[int](db, "the undecided answers of survey "+surveyID, query, values)
}

// WaitsFor reports whether an unverified resident has answered a poll for the given voter's home, and the answer still
// awaits a clerk's decision.
func WaitsFor(db *gorm.DB, m *model.Motion, voterID string) (waits bool, _ error) {
	if !m.TakesWaitingAnswers() {
		return false, nil
	}
	const query = "SELECT EXISTS (SELECT 1 " + waitingOfVoters + "w.motion_id = ? AND rv.id = ?)"
	return store.Value[bool](db, "the waiting answers of voter "+voterID, query, m.ID, voterID)
}

// ListEntriesOf returns the ids of the ballots and survey responses that were created when clerks accepted answers that
// the resident gave while unverified.
func ListEntriesOf(db *gorm.DB, residentID string) (ids []string, _ error) {
	const query = "SELECT entry_id FROM waiting_answers WHERE resident_id = ? AND +entry_id <> ''"
	return store.All[string](db, "a resident's accepted answers", query, residentID)
}

// IsAuthor reports whether the ballot or survey response entryID was created from an answer that the resident gave
// while unverified and that a clerk accepted.
func IsAuthor(db *gorm.DB, residentID, entryID string) (bool, error) {
	ids, err := ListEntriesOf(db, residentID)
	return slices.Contains(ids, entryID), err
}

// Parameters returns the named parameters for the SQL condition IsInTime: @now, and @late, which is
// model.LateAnswerDays days earlier. If a survey closed at or before @late, a clerk can no longer accept unverified
// residents' answers to it.
func Parameters(now time.Time) map[string]any {
	return map[string]any{"now": now, "late": now.AddDate(0, 0, -model.LateAnswerDays)}
}

// PhoneAnswers counts, by outcome, the answers that unverified residents gave to a poll or survey. These counts are not
// part of the signed result.
type PhoneAnswers struct {
	Counted    int64  `json:"counted" doc:"the number of accepted answers that count now; in a poll they are included in the channel paper"`
	Accepted   int64  `json:"accepted"`
	Unmatched  int64  `json:"unmatched" doc:"the number of answers that were accepted although no living owner on the owners' list had the applicant's name"`
	Refused    int64  `json:"refused" doc:"the number of refused answers, including those whose binding request was refused or withdrawn"`
	Undecided  int64  `json:"undecided"`
	Overridden int64  `json:"overridden" doc:"the number of accepted answers that staff later retracted or overwrote"`
	Flagged    *int64 `json:"flagged,omitempty" doc:"the number of answers that were accepted although not preselected for the clerk; omitted unless that fact is stored for every accepted answer"`
	Waiting    int64  `json:"-"` // undecided answers that a clerk can still decide
}

// Filter selects the unverified residents' answers to count: those to the poll MotionID, or else those to the survey
// SurveyID. AreaCode and EstateID optionally narrow the count.
type Filter struct{ MotionID, SurveyID, AreaCode, EstateID string }

const countAnswers = `SELECT COUNT(CASE WHEN ` + isCounted + ` THEN 1 END) AS counted,
COUNT(CASE WHEN w.state = 'accepted' THEN 1 END) AS accepted,
COUNT(CASE WHEN w.state = 'accepted' AND NOT w.name_matched THEN 1 END) AS unmatched,
CASE WHEN COUNT(w.was_flagged) > 0 AND COUNT(w.was_flagged) = COUNT(CASE WHEN w.state = 'accepted' THEN 1 END)
THEN COUNT(CASE WHEN w.was_flagged THEN 1 END) END AS flagged,
COUNT(CASE WHEN w.state IN ('refused', 'withdrawn') THEN 1 END) AS refused,
COUNT(CASE WHEN w.state IN ('waiting', 'lapsed') THEN 1 END) AS undecided,
COUNT(CASE WHEN ` + IsOverridden + ` THEN 1 END) AS overridden, COUNT(CASE WHEN ` + IsWaiting + ` THEN 1 END) AS waiting
FROM ` + Tables + " WHERE @estate IN ('', e.id) AND e.area_code BETWEEN @area AND "

// Count counts, by outcome, the answers that unverified residents gave to a poll or survey.
func Count(db *gorm.DB, f Filter, now time.Time) (counts PhoneAnswers, _ error) {
	subject := "w.motion_id = @id"
	if f.MotionID == "" {
		subject = "w.survey_id = @id"
	}
	values := Parameters(now)
	values["id"] = cmp.Or(f.MotionID, f.SurveyID)
	values["area"] = access.Area(f.AreaCode)
	values["estate"] = f.EstateID
	if err := db.Raw(countAnswers+subject, values).Scan(&counts).Error; err != nil {
		return counts, fmt.Errorf("count the waiting answers of %s: %w", values["id"], err)
	}
	return counts, nil
}

// CountInPoll counts, by outcome, the unverified residents' answers to a motion. It runs no query if the motion does
// not take such answers.
func CountInPoll(db *gorm.DB, m *model.Motion, now time.Time) (PhoneAnswers, error) {
	if !m.TakesWaitingAnswers() {
		return PhoneAnswers{}, nil
	}
	return Count(db, Filter{MotionID: m.ID}, now)
}

// EstateCount is the number of unverified residents' answers to one survey, from one estate, that still await a clerk's
// decision.
type EstateCount struct {
	SurveyID, EstateID string
	Waiting            int64
}

const waitingByEstate = "SELECT w.survey_id, e.id AS estate_id, COUNT(*) AS waiting FROM " + Tables +
	" WHERE w.survey_id IN @ids AND " + IsWaiting + " GROUP BY w.survey_id, e.id"

// CountByEstate returns, for each of the given surveys and each estate, the number of unverified residents' answers
// that still await a clerk's decision. Zero counts are omitted.
func CountByEstate(db *gorm.DB, surveyIDs []string, now time.Time) (counts []EstateCount, _ error) {
	values := Parameters(now)
	values["ids"] = surveyIDs
	return store.All[EstateCount](db, fmt.Sprintf("the count of the waiting answers of %d surveys", len(surveyIDs)),
		waitingByEstate, values)
}

// Describe returns the counts as Chinese sentences for a printed report, or "" if there are no answers.
func (a PhoneAnswers) Describe() string {
	if a == (PhoneAnswers{}) {
		return ""
	}
	text := model.AcceptedWords + fmt.Sprintf("后计入%d份。核对通过的%d份中，姓名与名册对不上的%d份，后被工作人员撤回或改录的%d份",
		a.Counted, a.Accepted, a.Unmatched, a.Overridden)
	if replaced := a.Accepted - a.Counted - a.Overridden; replaced > 0 {
		text += fmt.Sprintf("，后由已核实的住户更改的%d份", replaced)
	}
	text += fmt.Sprintf("；另有不予计入或本人撤回的%d份，未核对的%d份。", a.Refused, a.Undecided)
	if a.Flagged != nil {
		text += fmt.Sprintf("系统提示有疑点或无法比对，工作人员仍予通过的%d份。", *a.Flagged)
	}
	return text
}
