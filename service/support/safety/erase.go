package safety

import "gongdi/internal/store"

// The operations that erase moderation checks: whole rows, when the checked object is erased, or only the copied text
// and its author.
var (
	EraseChecks      = store.DeleteRows("safety_checks")
	EraseCheckedText = store.EmptyColumns("safety_checks", "words", "author_id")
)
