package evidence

import (
	"slices"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Lot records the drawing of lots (抽签) that broke a tie. Lots are drawn after the vote's result is final and signed
// (封存), so this record is signed separately and refers to that result by digest. It stores only the number of
// witnesses; their names are in the announcement.
type Lot struct {
	MotionID   string        `json:"motion_id"`
	Result     string        `json:"result_sm3"`
	Drawn      []string      `json:"drawn"`
	DrawnOn    quantity.Date `json:"drawn_on"`
	Witnesses  int           `json:"witnesses"`
	RecordedAt time.Time     `json:"recorded_at"`
	Signature  string        `json:"signature"`
}

// SignLot signs the record of a drawing of lots (抽签) and binds it to the signed text of a result.
func (k *Key) SignLot(l Lot, result string) (_ Lot, err error) {
	l = l.inCanonicalForm()
	l.Result = digestOf([]byte(result))
	l.Signature, err = k.Sign(l.signedText())
	return l, err
}

// IsSigned reports whether the drawing of lots was signed with p for the given result text.
func (l Lot) IsSigned(p *PublicKey, result string) bool {
	return l.Result == digestOf([]byte(result)) && p.Signed(l.signedText(), l.Signature)
}

func (l Lot) signedText() []byte {
	r := newRecord(lotFormat)
	r.addField("motion_id", l.MotionID)
	r.addField("result", l.Result)
	r.addNumber("drawn", int64(len(l.Drawn)))
	for _, code := range l.Drawn {
		r.addField("option", code)
	}
	r.addField("drawn_on", string(l.DrawnOn))
	r.addNumber("witnesses", int64(l.Witnesses))
	r.addInstant("recorded_at", l.RecordedAt)
	return r
}

func (l Lot) inCanonicalForm() Lot {
	l.RecordedAt = toMillisecond(l.RecordedAt)
	return l
}

// SeatingAfter returns the election result after the drawing of lots l (抽签). It reports false if l does not break a tie
// in this signed result.
func (s Sealed) SeatingAfter(l Lot) (vote.Seating, bool) {
	i := slices.IndexFunc(s.Motion.Questions, func(q Question) bool { return q.ID == l.MotionID })
	if i < 0 || s.Motion.Questions[i].Tie != vote.ByLot {
		return vote.Seating{}, false
	}
	q := s.Motion.Questions[i]
	return s.Questions[i].Seating(q).AfterLot(q.Terms(), l.Drawn)
}
