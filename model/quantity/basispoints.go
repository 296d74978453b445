package quantity

import "fmt"

// BasisPoints is a ratio in hundredths of a percent.
type BasisPoints int64

// ShareOf returns part ÷ whole in basis points, rounded down so that a missed threshold never looks reached. It returns
// 0 if whole is not positive.
func ShareOf[N ~int64](part, whole N) BasisPoints {
	if whole <= 0 {
		return 0
	}
	return BasisPoints(part/whole*10_000 + part%whole*10_000/whole)
}

// FindShare is like ShareOf, but returns nil instead of 0 if whole is not positive.
func FindShare[N ~int64](part, whole N) *BasisPoints {
	if whole <= 0 {
		return nil
	}
	return new(ShareOf(part, whole))
}

// String formats the ratio as "62.50%", or as "70%" for a whole number.
func (b BasisPoints) String() string {
	if b%100 == 0 {
		return fmt.Sprintf("%d%%", b/100)
	}
	return fmt.Sprintf("%d.%02d%%", b/100, b%100)
}
