package vote

import "time"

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
