package capacity

import (
	"errors"
	"io"
	"strings"
	"testing"
)

func TestRunBothReturnsAnErrorAndAPanic(t *testing.T) {
	err := RunBoth(func() error { panic("19900000001") }, func() error { return io.EOF })
	if !errors.Is(err, io.EOF) || !strings.Contains(err.Error(), "panic of kind string") || strings.Contains(err.Error(), "19900000001") {
		t.Error(err)
	}
}
