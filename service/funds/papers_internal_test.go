package funds

import (
	"errors"
	"testing"
)

// TestAPaperHasAnEnd refuses what no file can hold, and nothing smaller.
func TestAPaperHasAnEnd(t *testing.T) {
	if err := CheckRowCount(MostPrinted, MostPrinted); err != nil {
		t.Error(err)
	}
	if err := CheckRowCount(MostPrinted+1, MostPrinted); !errors.Is(err, ErrPaperTooLong) {
		t.Error(err)
	}
}
