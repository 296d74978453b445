package api

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/internal/files"
)

func TestTheCauseOfEveryServerErrorIsLoggedAndNotShown(t *testing.T) {
	var log strings.Builder
	before := slog.Default()
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	defer slog.SetDefault(before)
	cause := errors.New("Access Denied")
	for err, logged := range map[error]bool{
		fmt.Errorf("%w: %w", files.ErrUnavailable, cause): true, cause: true,
		fmt.Errorf("%w: %w", fault.ErrNotFound, cause): false,
	} {
		log.Reset()
		p := problemOf(t.Context(), err)
		if strings.Contains(log.String(), "Access Denied") != logged || strings.Contains(p.Detail, "Denied") {
			t.Errorf("%v: answered %q, logged %q", err, p.Detail, log.String())
		}
	}
}
