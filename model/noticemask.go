package model

// Masked returns a copy of the notice for residents, with full ID numbers masked in its texts. The copy must not be
// stored.
func (n *Notice) Masked() *Notice {
	masked := *n
	maskTexts(&masked.Title, &masked.Reference, &masked.Body, &masked.HTML, &masked.WithdrawnReason)
	return &masked
}

// Masked returns a copy of the notice's version for residents, like Notice.Masked.
func (v *NoticeVersion) Masked() *NoticeVersion {
	masked := *v
	maskTexts(&masked.Title, &masked.Reference, &masked.Body, &masked.HTML, &masked.Reason)
	return &masked
}

// Masked returns a copy of the meeting for residents. Its texts are those of its notice, and are masked alike.
func (m *Meeting) Masked() *Meeting {
	masked := *m
	maskTexts(&masked.Title, &masked.Place, &masked.CancelledReason)
	return &masked
}
