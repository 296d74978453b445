package funds

import (
	"errors"
	"testing"
)

// TestAPaperHasAnEnd refuses what no file can hold, and nothing smaller.
func TestAPaperHasAnEnd(t *testing.T) {
	if err := CheckRowCount(MaxPrintedRows, MaxPrintedRows); err != nil {
		t.Error(err)
	}
	if err := CheckRowCount(MaxPrintedRows+1, MaxPrintedRows); !errors.Is(err, ErrExportTooLarge) {
		t.Error(err)
	}
}
