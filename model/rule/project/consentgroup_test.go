package project

import "testing"

func TestAnEstateIsInOneConsentGroup(t *testing.T) {
	newConsent := func(matter Matter, source Source, outcome Outcome) Consent {
		return Consent{Matter: matter, Source: source, Result: Result{Outcome: outcome}}
	}
	for _, c := range []struct {
		name    string
		consent Consent
		stage   Stage
		want    ConsentGroup
	}{
		{"a vote on the scheme is a decision", newConsent(OnScheme, FromVote, Passed), StageVote, GroupSchemePassed},
		{"so is its outside record", newConsent(OnScheme, FromOutside, Passed), StageDone, GroupSchemePassed},
		{"a poll is not", newConsent(OnWillingness, FromVote, Passed), StageWorks, GroupWillingnessPassed},
		{"nor is a survey", newConsent(OnWillingness, FromSurvey, Passed), StageScheme, GroupWillingnessPassed},
		{"a stopped estate has not passed", newConsent(OnScheme, FromVote, Passed), StageStopped, GroupStopped},
		{"a no stays a no during the works", newConsent(OnScheme, FromVote, NotPassed), StageWorks, GroupNotPassed},
		{"a disputed vote is running", newConsent(OnScheme, FromVote, Undetermined), StageVote, GroupRunning},
		{"an annulled vote is a record", newConsent(OnScheme, FromVote, Annulled), StageWorks, GroupNotAsked},
		{"before the works an estate can still be asked", Consent{}, StageScheme, GroupNotAsked},
		{"a finished one only lacks the record", Consent{}, StageEvaluation, GroupUnrecorded},
	} {
		if got := c.consent.Group(c.stage); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
