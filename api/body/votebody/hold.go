package votebody

import (
	"time"

	"gongdi/api"
	"gongdi/model"
)

// Hold says why a vote is not sealed until the street decides.
type Hold struct {
	Reason model.HoldReason `json:"reason" enum:"@hold_reason"`
	From   time.Time        `json:"from" doc:"the backup's instant, the outage's start, or when the mismatch was found"`
	Until  time.Time        `json:"until" doc:"the restore, the outage's end, or when the mismatch was found"`
}

// HoldOf is null for a motion that is not on hold.
func HoldOf(m *model.Motion) api.Maybe[Hold] {
	h := m.Hold()
	if h == nil {
		return api.Maybe[Hold]{}
	}
	return api.Some(NewHold(*h))
}

// NewHold shapes a hold.
func NewHold(h model.Hold) Hold {
	return Hold{Reason: h.Reason, From: api.Time(h.From), Until: api.Time(h.Until)}
}
