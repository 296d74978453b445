package term_test

import (
	"testing"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/term"
)

func TestAConcernIsDueByTheEndOfTheVote(t *testing.T) {
	const layout = "2006-01-02 15:04:05"
	at := func(text string) *time.Time {
		instant, err := time.ParseInLocation(layout, text, quantity.Shanghai)
		if err != nil {
			t.Fatal(err)
		}
		return &instant
	}
	const monday = "2026-10-12 10:00:00"
	calendar := term.NewCalendar(map[int][]term.Day{2026: {{Date: "2026-10-27", Off: true}}})
	for _, c := range []struct {
		name, from string
		closesAt   *time.Time
		want       string
	}{
		{"without a vote it has five working days", monday, nil, "2026-10-19 23:59:59"},
		{"a vote that is over does not count", monday, at("2026-10-12 09:00:00"), "2026-10-19 23:59:59"},
		{"nor does one that closes later", monday, at("2026-10-20 18:00:00"), "2026-10-19 23:59:59"},
		{"an earlier close is the deadline", monday, at("2026-10-15 18:00:00"), "2026-10-15 17:59:59"},
		{"a close at midnight belongs to the day before", monday, at("2026-10-16 00:00:00"), "2026-10-15 23:59:59"},
		{"two working days are the least", monday, at("2026-10-14 18:00:00"), "2026-10-14 23:59:59"},
		{"weekends and holidays are none", "2026-10-23 10:00:00", at("2026-10-25 18:00:00"), "2026-10-28 23:59:59"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := calendar.ConcernDeadline(*at(c.from), c.closesAt, term.OfficeHours{})
			if !got.At.Equal(*at(c.want)) {
				t.Errorf("got %v, want %s", got.At.In(quantity.Shanghai), c.want)
			}
		})
	}
}
