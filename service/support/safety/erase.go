package safety

import "gongdi/internal/store"

// How checks of content are erased: whole, with their thing, or only the copy of the text and its author.
var (
	EraseChecks      = store.DeleteRows("safety_checks")
	EraseCheckedText = store.EmptyColumns("safety_checks", "words", "author_id")
)
