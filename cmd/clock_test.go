package cmd

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestTheTestClockMovesOnlyInDevelopment(t *testing.T) {
	path := filepath.Join(t.TempDir(), "clock")
	if err := os.WriteFile(path, []byte("2400h\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for env, moves := range map[string]bool{"development": true, "production": false, "": false} {
		settings := map[string]string{"GONGDI_ENV": env, "GONGDI_TEST_CLOCK": path}
		now := newClock(func(name string) string { return settings[name] })
		if got := time.Until(now()) > 24*time.Hour; got != moves {
			t.Errorf("with GONGDI_ENV=%q the clock moved: %v", env, got)
		}
	}
}
