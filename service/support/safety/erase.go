package safety

import "gongdi/internal/store"

// The operations that erase records of content moderation (内容审核). EraseChecks deletes whole records, for use when the
// moderated content itself is erased. EraseCheckedText clears only a record's copy of the text and its author.
var (
	EraseChecks      = store.DeleteRows("safety_checks")
	EraseCheckedText = store.EmptyColumns("safety_checks", "words", "author_id")
)
