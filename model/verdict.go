package model

import (
	"slices"
	"strings"

	"gongdi/model/rule/vote"
)

// Caveat says why the signed outcome of a vote is not in force today. It is empty while the outcome is in force.
type Caveat string

// The caveats in addition to the values of Ended. Only an assembly can be partly challenged.
const (
	Challenged       Caveat = "challenged"
	PartlyChallenged Caveat = "partly_challenged"
)

// CaveatWords maps each Caveat to its Chinese label.
var CaveatWords = map[Caveat]string{
	Caveat(Annulled): Annulled.Words(), Caveat(Replaced): Replaced.Words(), Caveat(PartlyEnded): PartlyEnded.Words(),
	Challenged: "待定", PartlyChallenged: "有议题待定",
}

// Words returns the caveat's Chinese label.
func (c Caveat) Words() string { return CaveatWords[c] }

// Caveat returns why a sealed (封存) decision is not in force, or "" if it is. Every page, document, message and payment
// request that uses a signed outcome must also call this, directly or through Verdict; test/architecture checks that.
//
// Choice: a challenged rejection stays a rejection, because neither annulling nor upholding it adopts anything.
func (m *Motion) Caveat() Caveat {
	isSuspended := func(c Challenge) bool { return m.isUndecided(c) && !c.OfRejection }
	switch {
	case !slices.ContainsFunc(m.Ends.Challenges, isSuspended):
		return Caveat(m.Ended())
	case m.IsAssembly():
		return PartlyChallenged
	}
	return Challenged
}

// Verdict returns the vote's effective outcome today: the signed outcome, or else undetermined, annulled or replaced.
func (m *Motion) Verdict(signed vote.Outcome) vote.Outcome {
	switch caveat := m.Caveat(); caveat {
	case Challenged, PartlyChallenged:
		return vote.Undetermined
	case Caveat(Annulled), Caveat(Replaced):
		return vote.Outcome(caveat)
	}
	return signed
}

// CaveatText returns the Chinese warning shown before a result that is challenged, annulled or replaced: one line, or
// one for each affected question.
func (m *Motion) CaveatText() string {
	switch m.Caveat() {
	case Challenged:
		return Challenged.Words() + "：计票结束后查实作废的票足以改变结论，等待街道撤销或维持。"
	case PartlyChallenged:
		return m.describeQuestions((*Motion).CaveatText)
	}
	return m.EndedText()
}

func (m *Motion) describeQuestions(describe func(*Motion) string) string {
	var lines []string
	for _, q := range m.Motions() {
		if text := describe(q); text != "" {
			lines = append(lines, "议题“"+q.Title+"”"+text)
		}
	}
	return strings.Join(lines, "\n")
}
