package vote

import (
	"slices"
	"time"
)

// A ReceiptLine is an entry in the receipt log of paper ballots (收票登记), with the data needed to accept a ballot that is
// entered after voting closed.
type ReceiptLine struct {
	ReceivedAt time.Time // when the papers were received
	NotedAt    time.Time // when the entry was recorded
	Sheets     int       // number of papers
	Collectors int       // number of named collectors
	Struck     bool      // the entry was invalidated (作废)
}

// ProvesTimely reports whether this entry in the log of received paper ballots (收票登记) proves that a ballot arrived
// before voting closed, although it was typed in later. The argument others is the number of ballots that already rely
// on the entry. All of these must hold:
//   - the entry is not struck out, and its number of papers is greater than that argument;
//   - the papers were received before the close;
//   - the papers were logged before the close, or were collected by at least two people.
func (l ReceiptLine) ProvesTimely(closes time.Time, others int) bool {
	noted := l.NotedAt.Before(closes) || l.Collectors >= 2
	return !l.Struck && noted && l.ReceivedAt.Before(closes) && others < l.Sheets
}

// A Batch is a number of logged papers, none of which can have been typed before From.
type Batch struct {
	Sheets int
	From   time.Time
}

// CountUntyped returns how many logged papers are not accounted for by the papers typed at the given times. A paper
// accounts for one sheet, and never for a batch that came after it was typed. So papers that were typed without being
// logged do not hide a later batch that nobody has typed.
func CountUntyped(batches []Batch, typed []time.Time) (untyped int) {
	batches = slices.SortedFunc(slices.Values(batches), func(a, b Batch) int { return a.From.Compare(b.From) })
	typed = slices.SortedFunc(slices.Values(typed), time.Time.Compare)
	for _, batch := range batches {
		first, _ := slices.BinarySearchFunc(typed, batch.From, time.Time.Compare)
		matched := min(batch.Sheets, len(typed)-first)
		untyped += batch.Sheets - matched
		typed = typed[first+matched:]
	}
	return untyped
}
