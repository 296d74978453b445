package model

import "time"

// Provenance is from when the figures of a paper are, and who made it.
type Provenance struct {
	At   time.Time
	By   string
	Unit string // in whose name it goes out, and whose seal it bears: 石岭社区居民委员会
}
