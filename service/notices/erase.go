package notices

import "gongdi/internal/store"

// Erasure rules for the personal data of meetings and suggestions.
var (
	EraseAttendee    = store.EmptyColumns("meeting_attendees", "name", "resident_id")
	UnlinkAttendees  = store.UnlinkColumn("meeting_attendees", "meeting_id", "attendee")
	EraseSuggestions = store.DeleteRows("suggestions")
)
