package quantity

import "fmt"

// BasisPoints is a share in hundredths of a percent.
type BasisPoints int64

// ShareOf returns a part of a whole, rounded down so that it never looks as if it reached a line that it missed.
// It is 0 of an empty whole.
func ShareOf[N ~int64](part, whole N) BasisPoints {
	if whole <= 0 {
		return 0
	}
	return BasisPoints(part/whole*10_000 + part%whole*10_000/whole)
}

// FindShare is ShareOf, and nil where the whole is empty: a share of nothing is not 0.
func FindShare[N ~int64](part, whole N) *BasisPoints {
	if whole <= 0 {
		return nil
	}
	return new(ShareOf(part, whole))
}

// String returns 62.50%, or 70% for a whole number.
func (b BasisPoints) String() string {
	if b%100 == 0 {
		return fmt.Sprintf("%d%%", b/100)
	}
	return fmt.Sprintf("%d.%02d%%", b/100, b%100)
}
