package motion

import (
	"strings"

	"gongdi/model"
)

// WithReplaces returns a text or summary that ends with the sentence on the decision which the motion replaces.
func WithReplaces(text string, c model.Contest) string {
	if c.ReplacesText == "" {
		return text
	}
	return strings.TrimPrefix(text+"\n"+c.ReplacesText, "\n")
}

// DraftedText returns a motion's text without that sentence, which publication appends.
func DraftedText(m *model.Motion) string {
	if m.Contest.ReplacesText == "" {
		return m.Text
	}
	return strings.TrimSuffix(m.Text, "\n"+m.Contest.ReplacesText)
}
