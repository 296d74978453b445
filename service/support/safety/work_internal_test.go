package safety

import (
	"testing"
	"time"

	"gongdi/model"
)

func TestThePlatformIsAskedAgainEverMoreSeldomUntilTheTimeIsOver(t *testing.T) {
	made := time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		name   string
		tries  int
		since  time.Duration // the check was made
		next   time.Duration
		person bool // may look as well
	}{
		{"after the first try", 1, 0, 15 * time.Second, false},
		{"after the second", 2, time.Minute, 2 * time.Minute, false},
		{"after the third a person may look", 3, 5 * time.Minute, 8 * time.Minute, true},
		{"the last pause repeats", 9, 10 * time.Minute, 15 * time.Minute, true},
		{"never after the end", 12, 28 * time.Minute, VerdictWithin, true},
	} {
		s := &Service{Clock: func() time.Time { return made.Add(c.since) }}
		check := &model.SafetyCheck{State: model.SafetyPending, Tries: c.tries, MadeAt: made}
		s.scheduleRetry(check)
		if !check.NextAt.Equal(made.Add(c.next)) || (check.Cause == model.CauseDown) != c.person {
			t.Errorf("%s: next after %s, cause %q", c.name, check.NextAt.Sub(made), check.Cause)
		}
	}
}
