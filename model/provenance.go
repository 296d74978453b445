package model

import "time"

// Provenance says when a document's data was taken, who produced the document and which office issues it.
type Provenance struct {
	At   time.Time
	By   string
	Unit string // the issuing office, whose stamp the document bears, such as 石岭社区居民委员会
}
