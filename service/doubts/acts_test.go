package doubts

import (
	"slices"
	"strings"
	"testing"

	"gongdi/internal/store/dbtest"
)

// holdsNoAct says why a table in which a resident acts, or staff do so for one, has no entry in actQueries.
var holdsNoAct = map[string]string{
	"it says who an account is, or may act for": `bindings binding_tries former_owners grants representations scrutineers
		seller_accounts privacy_acceptances wechat_accounts lift_organisers`,
	"it binds nobody": `complaints complaint_joins data_requests evidence_requests lift_campaigns lift_intents
		meeting_attendees objections roll_reports suggestions begun_responses replaced_responses survey_papers`,
	"listAnswers reads it, because only some surveys ask consent": "survey_responses",
	"it becomes an act as the ballot that a clerk accepts":        "waiting_answers",
	"it is about messages":              "consent_entries resident_tidings sms_refusals template_consents",
	"it is a word on an act":            "disputes doubts paper_readings seen_entries",
	"it records money, and not consent": "vouchers pay_account_changes fund_raises",
}

func TestEveryTableOfActsHasAnEntry(t *testing.T) {
	var tables []string
	err := dbtest.SQLite(t).Read(t.Context()).Raw(`SELECT DISTINCT m.name FROM sqlite_master m
JOIN pragma_table_info(m.name) c WHERE m.type = 'table' AND c.name IN ('resident_id', 'entered_by', 'signed_on')`).Scan(&tables).Error
	if err != nil {
		t.Fatal(err)
	}
	if len(enteredTables) != len(actQueries) {
		t.Error("each table of acts needs an element in enteredTables")
	}
	var known []string
	for table := range actQueries {
		known = append(known, table)
	}
	for _, names := range holdsNoAct {
		known = append(known, strings.Fields(names)...)
	}
	for _, table := range tables {
		if !slices.Contains(known, table) {
			t.Errorf("%s may store an act: add its query, or say why not", table)
		}
	}
	for _, table := range known {
		if !slices.Contains(tables, table) {
			t.Errorf("%s is listed, but names no resident or signer", table)
		}
	}
}
