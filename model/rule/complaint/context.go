package complaint

import "slices"

// Parameters of the danger classifier. Keyword lists miss most wordings that they were not written for, and the
// classifier overlooks a danger mentioned in passing. So the classifier never decides alone: it confirms a keyword that
// is too weak by itself.

const (
	// contextReach is how many characters on each side of a word the classifier reads.
	contextReach = 80
	// dangerScore and calmScore are the thresholds of the classifier that looks for a danger (险情) in a complaint. A score
	// of at least dangerScore indicates a danger, and one of at most calmScore indicates none. Both were chosen by
	// cross-validation.
	dangerScore = 100
	calmScore   = -100
	// hintWeight is the weight of a danger (险情) keyword that names only an object, without saying that the object is in a
	// dangerous condition.
	hintWeight = 1
	// leadInLength is the maximum length, in characters, of a clause that only introduces the next: 宣传单上写着，….
	leadInLength = 14
)

func (m mention) context() span {
	return span{max(0, m.state.start-contextReach), min(len(m.text), m.state.end+contextReach)}
}

// readsLikeDanger reports whether the classifier finds a danger (险情) in the text around the keyword. It is false for a
// short text, which has too few words.
func (m mention) readsLikeDanger() bool {
	return len(m.text) > shortText && m.scoreDanger(m.context()) >= dangerScore
}

// isBackground reports whether a danger keyword in a complaint is only background, such as quoted, in the past or
// hypothetical. This applies only to long texts, and only if the classifier finds the surrounding words clearly calm.
func (m mention) isBackground() bool {
	clause := span{m.before.start, m.after.end}
	if len(m.text) <= shortText || m.holds("@witnessed", clause) || m.holds("@pressing", m.context()) {
		return false
	}
	return m.isDistanced() && m.scoreDanger(m.context()) <= calmScore
}

// isDistanced reports whether nearby words suggest that the mentioned danger (险情) is not happening now, for example
// because it is quoted, supposed or in the past.
func (m mention) isDistanced() bool {
	frame := m.before
	if previous := m.previousClause(); previous.end-previous.start <= leadInLength {
		frame.start = previous.start
	}
	follows := func(group string) bool { return m.follows(group, "@witnessed", frame) }
	switch {
	case follows("@quoted") || m.holds("@document", m.after):
		return true
	case m.holds("@removed", m.state):
		return false // a removed load-bearing wall stays dangerous despite time or other repairs
	case m.holds("@passing", m.state) && (follows("@bygone") || m.follows("@supposing", "@witnessed", m.before)):
		return true
	}
	return (follows("@earlier") || follows("@hearsay")) && m.isSettled()
}

// isSettled reports whether a resident's text says, shortly after mentioning a danger, that it was repaired or is over.
// A wish or somebody else's claim does not count.
func (m mention) isSettled() bool {
	words := m.within(m.lists["@settled"], span{m.state.end, m.state.end + frameReach})
	return slices.ContainsFunc(words, func(word span) bool {
		return !m.holds("@unproven", span{max(m.state.end, m.clause[word.start].start), word.start})
	})
}
