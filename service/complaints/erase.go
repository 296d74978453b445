package complaints

import "gongdi/internal/store"

// Erasure rules for the personal data of a case. The case's number, category, dates and star rating remain for the
// statistics.
var (
	EraseCase = store.EmptyColumns("complaints", "resident_id", "words", "place", "rating_words", "contact_name",
		"contact_phone", "summary", "visit_home_id", "outward_text", "outward_place")
	EraseStepText   = store.EmptyColumns("complaint_steps", "words", "outward_text")
	EraseStepAuthor = store.EmptyColumns("complaint_steps", "actor_id", "actor_name")
	EraseJoinText   = store.EmptyColumns("complaint_joins", "rating_words").By("complaint_id")
	UnlinkJoins     = store.UnlinkColumn("complaint_joins", "complaint_id", "resident_id")
)
