package privacy

import (
	"context"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/corrections"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
	"gongdi/service/surveys"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/reach"
	"gongdi/service/waiting"
)

// Every table that holds a resident's ID is listed in one of records, shortLived and expired. The privacy notice
// (service/support/identity/privacy.md) states the same rules to residents.

// records lists the tables whose rows never expire, such as ballots, signatures, objections, pledges and the audit log.
// This package erases nothing in them but the free-text note of a pledge.
var records = []string{
	"ballots", "scrutineers", "former_owners", // who voted, who scrutinised, who was entitled to vote
	"lift_signatures", "lift_compensations", "top_ups",
	"objections", "disputes", "roll_reports", "doubts",
	"seen_entries", // otherwise the home screen would ask again
	"sms_refusals", // until the refusal is lifted
	"pledges", "seller_accounts",
	"audit_log",
}

// shortLived lists the tables to which the general retention period (Service.Retention) does not apply. The package
// that owns each table erases its personal data on its own schedule, as when a session expires.
var shortLived = []string{
	"residents", "wechat_accounts", // when the resident closes the account
	"sessions",      // when they expire
	"binding_tries", // after 60 days
}

// eraser removes personal data from the rows of one table, a limited number of rows per call. store.Erasure and
// store.Unlinking implement it.
type eraser interface {
	Table() string
	EraseSome(ctx context.Context, db *store.DB, where string, args map[string]any, most int) (more bool, _ error)
}

// expiry pairs an eraser, defined by the package that owns the table, with the condition that selects its expired rows.
type expiry struct {
	eraser
	where string
}

var eraseRequests = store.DeleteRows("data_requests")

const (
	// caseIsOver selects the finished cases last updated before @before. Cases of the practice estate (体验小区) count as
	// finished, because nobody closes them.
	caseIsOver = "(status IN ('archived', 'refused', 'merged') OR area_code" + access.InPractice +
		") AND updated_at < @before"
	oldCases    = " IN (SELECT id FROM complaints WHERE " + caseIsOver + ")"
	oldSurveys  = "survey_id IN (SELECT id FROM surveys WHERE COALESCE(closed_at, closes_at) < @before)"
	isAResident = " IN (SELECT id FROM residents)"
)

// hasNoRecords returns an SQL condition that the given resident has left no permanent record, such as a ballot,
// signature, objection or pledge.
func hasNoRecords(resident string) string {
	condition := "1 = 1"
	for _, table := range []string{"ballots", "lift_signatures", "objections", "disputes", "roll_reports", "pledges",
		"top_ups", "doubts", "lift_compensations"} {
		condition += " AND " + resident + " NOT IN (SELECT resident_id FROM " + table + ")"
	}
	return condition
}

// isNoPayer is an SQL condition on a resident's link to a home (绑定): the resident is not the payer of a pledge or
// payment for that home. It keeps a payer's name from being erased from the link, because contribution certificates
// (出资证明) take the name from there.
const isNoPayer = ` AND NOT EXISTS (SELECT 1 FROM pledges g LEFT JOIN vouchers v ON v.pledge_id = g.id
WHERE g.property_id = bindings.property_id
AND (INSTR(g.payer, bindings.resident_id) > 0 OR INSTR(v.payer, bindings.resident_id) > 0))`

// titlePhotoDays is how many days the photos of a binding request (绑定申请) are stored after its decision or withdrawal.
const titlePhotoDays = 30

// expiredTitlePhotos erases the photos, such as title deeds, that were sent with a request to link an account to a home
// (绑定申请), titlePhotoDays after the request's decision or withdrawal. Staff can reopen a decided request to verify it
// again. A photo that the resident adds then is kept until titlePhotoDays after the next decision.
var expiredTitlePhotos = expiry{files.EraseFile, `about_type = 'binding' AND NOT EXISTS (SELECT 1 FROM bindings b
WHERE b.id = files.about_id AND (b.status = 'pending' OR b.decided_at > @before)
AND (b.answered_at IS NULL OR b.answered_at > @before OR b.answered_at < files.created_at))`}

// lapsedAnswerDays is how many days the content of an unverified resident's answer is stored if no clerk accepted or
// refused it. The days count from the end of the vote or survey, or from when the answer lapsed if that is earlier.
const lapsedAnswerDays = 30

var lapsedAnswers = expiry{waiting.EraseContent, `state = 'lapsed' AND content <> '' AND (decided_at <= @before
OR motion_id IN (SELECT id FROM motions WHERE COALESCE(sealed_at, cancelled_at) <= @before)
OR ` + oldSurveys + ")"}

// expired lists the erasures of personal data that run about once an hour, in this order. They erase data older than
// @before.
//
// Ended bindings (绑定) and proxy grants (委托) lose their names and verified phone numbers, unless a legal record depends
// on that data. An ended binding loses its contact phone number in either case. Files attached to erased rows are
// detached, and later deleted as unused.
var expired = []expiry{
	{messages.EraseMessages, "at < @before"},
	{messages.EraseConsentEntries, "at < @before"},
	{messages.EraseConsents, "updated_at < @before"},

	{complaints.EraseCase, caseIsOver + ` AND (resident_id <> '' OR words <> '' OR place <> '' OR rating_words <> ''
OR contact_name <> '' OR contact_phone <> '' OR summary <> '' OR visit_home_id <> '')`},
	{corrections.EraseHistory, "record_id" + oldCases},
	{corrections.EraseHistory, "parent_id" + oldCases},
	{corrections.EraseHistory, "record_id IN (SELECT id FROM complaint_steps WHERE complaint_id" + oldCases + ")"},
	{complaints.EraseStepText, "words <> '' AND complaint_id" + oldCases},
	{complaints.EraseStepAuthor, "actor_kind = 'resident' AND actor_id <> '' AND complaint_id" + oldCases},
	{complaints.EraseJoinText, "rating_words <> '' AND complaint_id" + oldCases},
	{complaints.UnlinkJoins, "resident_id" + isAResident + " AND complaint_id" + oldCases},
	{files.EraseLink, "about_type = 'complaint' AND about_id" + oldCases},
	{files.EraseLink, "about_type = 'complaint_step' AND about_id IN (SELECT id FROM complaint_steps WHERE complaint_id" +
		oldCases + ")"},

	{surveys.EraseForm, "laid_at < @before AND sealed <> ''"},
	{surveys.EraseDraft, "updated_at < @before"},
	{surveys.EraseRemarkOutcome, oldSurveys + " OR complaint_id" + oldCases},
	{surveys.EraseReplaced, oldSurveys},
	{surveys.EraseRespondent, "resident_id <> '' AND " + oldSurveys},
	{surveys.UnlinkRespondents, "party_id" + isAResident + " AND " + oldSurveys},
	{surveys.UnlinkParticipants, "party_id" + isAResident + " AND " + oldSurveys},

	{waiting.EraseAuthor, "resident_id <> '' AND decided_at < @before"},

	{notices.EraseAttendee, "at < @before AND (name <> '' OR resident_id <> '')"},
	{corrections.EraseHistory, "record_id IN (SELECT a.id FROM meeting_attendees a WHERE a.at < @before)"},
	{notices.UnlinkAttendees, "at < @before AND attendee" + isAResident},
	{notices.EraseSuggestions, "COALESCE(answered_at, at) < @before"},
	{corrections.EraseHistory, `kind = 'meeting_attendees' AND at < @before OR kind = 'suggestions'
AND NOT EXISTS (SELECT 1 FROM suggestions g WHERE g.id = record_corrections.record_id)`},
	{files.EraseLink, `about_type = 'record_correction' AND created_at < @before
AND NOT EXISTS (SELECT 1 FROM record_corrections c WHERE c.id = files.about_id)`},
	{safety.EraseChecks, `about_type = 'suggestion' AND made_at < @before
AND NOT EXISTS (SELECT 1 FROM suggestions g WHERE g.id = safety_checks.about_id)`},
	{safety.EraseCheckedText, "state IN ('pass', 'refused') AND made_at < @before AND (words <> '' OR author_id <> '')"},

	{funds.EraseNote, "note <> '' AND updated_at < @before"},
	{safety.EraseChecks, "about_type = 'pledge' AND made_at < @before"},

	{projects.EraseRepresentatives, "entered_at < @before AND names <> ''"},

	{lifts.EraseIntents, "at < @before"},
	{funds.EraseNotedDeclines, "noted_at < @before"},
	{lifts.EraseCampaignStarter, "started_at < @before AND resident_id <> ''"},
	{lifts.EraseOrganiser, `volunteered_at < @before
AND NOT EXISTS (SELECT 1 FROM bindings b WHERE b.id = lift_organisers.binding_id AND NOT ` +
		registry.UnverifiedBinding + ")"},

	{corrections.EraseHistory, "record_id IN (SELECT id FROM data_requests WHERE answered_at < @before)"},
	{eraseRequests, "status <> 'open' AND answered_at < @before"},
	{authority.EraseEvidenceRequests, "COALESCE(answered_at, at) < @before"},
	{corrections.EraseHistory, `kind = 'evidence_requests' AND at < @before
AND NOT EXISTS (SELECT 1 FROM evidence_requests q WHERE q.id = record_corrections.record_id)`},
	{reach.EraseCalls, "at < @before"},
	{reach.EraseSessions, "ends_at < @before"},
	{doors.EraseDeliveryReason, "withdrawn_at < @before AND withdrawn_reason <> ''"},
	{doors.EraseVisitNote, "at < @before AND note <> ''"},
	{identity.EraseAcceptances, "resident_id IN (SELECT id FROM residents WHERE left_at < @before) AND " +
		hasNoRecords("privacy_acceptances.resident_id")},
	{registry.EraseBindingContact, `status IN ('ended', 'rejected') AND decided_at < @before
AND (name <> '' OR phone <> '' OR reason <> '') AND ` + hasNoRecords("bindings.resident_id") + isNoPayer},
	{registry.EraseBindingDetails, `status IN ('ended', 'rejected') AND decided_at < @before
AND (contact_phone <> '' OR came_for <> '')`},
	{authority.EraseGrantNames, `COALESCE(ended_at, until_at) < @before
AND (agent_name <> '' OR principal_name <> '' OR reason <> '')
AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.grant_id = grants.id)`},
	{registry.EraseWrongNumbers, "at < @before AND owner_id NOT IN (SELECT id FROM owners)"},
	{registry.EraseRepresentative,
		`status IN ('refused', 'ended') AND COALESCE(ended_at, decided_at) < @before
AND (until_at IS NULL OR until_at < @before)
AND (name <> '' OR reason <> '')
AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.representation_id = representations.id)`},
	{files.EraseLink,
		`created_at < @before AND (about_type = 'data_request' AND NOT EXISTS (SELECT 1 FROM data_requests r
WHERE r.id = files.about_id)
OR about_type = 'survey_response'
OR about_type = 'grant' AND EXISTS (SELECT 1 FROM grants g
WHERE g.id = files.about_id AND (g.status IN ('revoked', 'refused') OR g.until_at < @before) AND g.agent_name = '')
OR about_type = 'representation' AND EXISTS (SELECT 1 FROM representations r
WHERE r.id = files.about_id AND r.name = ''))`},
}
