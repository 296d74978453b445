package vote

import (
	"testing"
	"time"
)

func TestServiceIsTheStrongestValidWayBeforeTheClose(t *testing.T) {
	closes := time.Date(2026, 10, 1, 0, 0, 0, 0, time.UTC)
	none, announced := Service{Attempt: -1}, Attempt{Way: ByAnnouncement, Published: true}
	late, justInTime := Attempt{Way: ByHand, At: closes}, Attempt{Way: ByHand, At: closes.Add(-time.Millisecond)}
	for _, c := range []struct {
		name     string
		attempts []Attempt
		want     Service
	}{
		{"nothing is no service", nil, none},
		{"a message is no service", []Attempt{{Way: "message", ByOwner: true, Picture: true}}, none},
		{"an owner's opening is", []Attempt{{Way: ByOpening, ByOwner: true}}, Service{Way: ByOpening}},
		{"anybody else's is not", []Attempt{{Way: ByOpening}}, none},
		{"a letterbox with a picture is", []Attempt{{Way: ByLetterbox, Picture: true}}, Service{Way: ByLetterbox}},
		{"one without is not", []Attempt{{Way: ByLetterbox}}, none},
		{"a letter needs its number", []Attempt{{Way: ByLetter}}, none},
		{"a returned letter is not", []Attempt{{Way: ByLetter, Numbered: true, Withdrawn: true}}, none},
		{"an announcement must be published", []Attempt{{Way: ByAnnouncement}}, none},
		{"a letter outranks it", []Attempt{announced, {Way: ByLetter, Numbered: true}}, Service{Way: ByLetter, Attempt: 1}},
		{"the last instant is in time", []Attempt{justInTime}, Service{Way: ByHand}},
		{"the close is too late", []Attempt{late}, Service{Attempt: -1, Late: true}},
		{"a late try undoes nothing", []Attempt{announced, late}, Service{Way: ByAnnouncement}},
		{"of two the earlier is shown", []Attempt{justInTime, {Way: ByHand}}, Service{Way: ByHand, Attempt: 1}},
	} {
		if got := DecideService(false, false, c.attempts, closes); got != c.want {
			t.Errorf("%s: %+v", c.name, got)
		}
		if got := DecideService(true, true, c.attempts, closes); got != (Service{Way: ByTakingPart, Attempt: -1}) {
			t.Errorf("%s, having taken part: %+v", c.name, got)
		}
	}
}
