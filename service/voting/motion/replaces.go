package motion

import (
	"strings"

	"gongdi/model"
)

// WithReplaces appends to a text or summary the sentence about the earlier decision that the motion replaces, if there
// is one.
func WithReplaces(text string, c model.Contest) string {
	if c.ReplacesText == "" {
		return text
	}
	return strings.TrimPrefix(text+"\n"+c.ReplacesText, "\n")
}

// DraftedText returns a motion's text as it was drafted. If the motion replaces an earlier decision, publication
// appends a sentence that says so; DraftedText removes that sentence.
func DraftedText(m *model.Motion) string {
	if m.Contest.ReplacesText == "" {
		return m.Text
	}
	return strings.TrimSuffix(m.Text, "\n"+m.Contest.ReplacesText)
}
