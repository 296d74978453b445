package casebody

import (
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
)

// UncheckedReports summarises the recordings and photos of a case that came without text (待听, 待看), which a clerk must
// check for danger.
type UncheckedReports struct {
	Kind  model.UncheckedKind `json:"kind" enum:"@unchecked_kind" doc:"voice if there is a recording among them"`
	Count int                 `json:"count" doc:"reports and additions, also of merged cases"`
	Since time.Time           `json:"since" doc:"when the first arrived"`
	DueOn quantity.Date       `json:"due_on" format:"date" doc:"the day on which a clerk must say whether it is a danger"`
}

func newUncheckedReports(u model.Unchecked) *UncheckedReports {
	return &UncheckedReports{Kind: u.Kind, Count: u.Count, Since: *u.Since, DueOn: u.DueOn()}
}
