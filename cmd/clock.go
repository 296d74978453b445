package cmd

import (
	"log/slog"
	"os"
	"strings"
	"time"
)

// newClock returns the program's clock. For browser tests that let weeks pass, GONGDI_TEST_CLOCK names a file with
// a duration such as 72h, which is added to the time. That works only where GONGDI_ENV is set to development.
func newClock(getenv func(string) string) func() time.Time {
	path := getenv("GONGDI_TEST_CLOCK")
	if path == "" || getenv("GONGDI_ENV") != "development" {
		return time.Now
	}
	return func() time.Time {
		ahead, err := readDuration(path)
		if err != nil {
			slog.Error("the test clock cannot be read", "error", err)
		}
		return time.Now().Add(ahead)
	}
}

func readDuration(path string) (time.Duration, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}
	return time.ParseDuration(strings.TrimSpace(string(text)))
}
