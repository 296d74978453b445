package model

import (
	"time"

	"gongdi/internal/slicex"
	"gongdi/model/rule/way"
)

// WriteOff records that some papers of a vote's receipt log (收票登记) will not be typed, and why (核销). Its JSON is a
// stored format.
type WriteOff struct {
	ID          string    `json:"id"`
	Sheets      int       `json:"sheets"`
	Reason      string    `json:"reason"` // printed in the result
	StaffID     string    `json:"staff"`
	At          time.Time `json:"at"`
	ConfirmedBy string    `json:"confirmed_by,omitempty"`
}

// WriteOffs lists a vote's write-offs, oldest first.
type WriteOffs []WriteOff

// SumSheets returns the number of papers in the write-offs.
func (all WriteOffs) SumSheets() (sheets int) {
	return slicex.Sum(all, func(w WriteOff) int { return w.Sheets })
}

// IsConfirmed reports whether a clerk's statement on uncounted papers takes effect, given the colleague who confirmed
// it, if any. A poll needs no colleague.
func (m *Motion) IsConfirmed(confirmedBy string) bool { return confirmedBy != "" || !m.IsOwnersVote() }

// ListConfirmedWriteOffs returns the write-offs that take effect.
func (m *Motion) ListConfirmedWriteOffs() (confirmed WriteOffs) {
	return slicex.Filter(m.WriteOffs, func(w WriteOff) bool { return m.IsConfirmed(w.ConfirmedBy) })
}

// FindNoneCame returns the statement that no paper came back (没有纸质的), confirmed or not, or nil. One that was made for
// an early seal lapses at the close, because papers could come until then.
func (m *Motion) FindNoneCame(now time.Time) *way.Tick {
	tick, isTicked := m.Ticks[way.EnterPapers]
	hasLapsed := tick.At.Before(m.ClosesAt) && !now.Before(m.ClosesAt)
	if !isTicked || hasLapsed {
		return nil
	}
	return &tick
}
