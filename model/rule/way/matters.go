package way

import (
	"slices"
	"strings"

	"gongdi/internal/slicex"
)

// MatterCode identifies a kind of open matter.
type MatterCode string

// The kinds of open matter.
const (
	PapersUnentered   MatterCode = "papers_unentered"
	PapersUntyped     MatterCode = "papers_untyped"
	ReceiptMissing    MatterCode = "receipt_missing"
	PaperUnconfirmed  MatterCode = "paper_unconfirmed"
	PaperNoLongerLate MatterCode = "paper_no_longer_late"
	SheetsDiffer      MatterCode = "sheets_differ"
	AnswersWaiting    MatterCode = "answers_waiting"
	CorrectionWaiting MatterCode = "correction_waiting"
	DenialOpen        MatterCode = "denial_open"
	DoubtOpen         MatterCode = "doubt_open"
	CandidateInDoubt  MatterCode = "candidate_in_doubt"
	EndingWaiting     MatterCode = "ending_waiting"
	OwnerQuestioned   MatterCode = "owner_questioned"
)

// Matter is one kind of unfinished work that could change a vote's count. A vote is not sealed (封存) while it has one.
// Whether a matter is open never depends on which way the ballots go.
type Matter struct {
	Code     MatterCode
	Count    int
	Message  string
	Homes    []string // labels, where the homes are known
	StaffIDs []string // those who typed the papers or proposed the changes, and so cannot confirm them
}

// Matters holds what a vote's seal waits for.
type Matters struct {
	Open []Matter
	// NoneTyped is true if no paper is typed or logged, and nobody has said that none came. That is an open matter only
	// if papers were printed.
	NoneTyped bool
}

// AreOpen reports whether the seal must wait.
func (m Matters) AreOpen() bool { return len(m.Open) > 0 }

// Count returns the number of papers, answers or the like in the open matters of the given kinds.
func (m Matters) Count(codes ...MatterCode) (count int) {
	for _, matter := range m.Open {
		if slices.Contains(codes, matter.Code) {
			count += matter.Count
		}
	}
	return count
}

// NeedsTyping reports whether staff should still type in answers given on paper before the result is produced.
func (m Matters) NeedsTyping() bool { return m.NoneTyped || m.Count(PapersUnentered) > 0 }

// Describe names the open matters in Chinese, or returns "" if there are none.
func (m Matters) Describe() string {
	messages := slicex.Map(m.Open, func(matter Matter) string { return matter.Message })
	return strings.Join(messages, "；")
}

// Uncounted returns the counts of a poll's open matters.
func (m Matters) Uncounted() Uncounted {
	return Uncounted{
		Typed:     int64(m.Count(ReceiptMissing, PaperUnconfirmed, SheetsDiffer)),
		Declared:  int64(m.Count(PapersUnentered)),
		NoneTyped: m.NoneTyped,
		Printed:   m.Count(PapersUntyped) > 0,
		Answers:   int64(m.Count(AnswersWaiting)),
	}
}
