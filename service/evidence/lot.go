package evidence

import (
	"slices"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Lot is a lot that ended a tie (抽签). It is drawn after the seal, so it is signed apart and names its
// result by digest. It counts the witnesses; the announcement names them.
type Lot struct {
	MotionID   string        `json:"motion_id"`
	Result     string        `json:"result_sm3"`
	Drawn      []string      `json:"drawn"`
	DrawnOn    quantity.Date `json:"drawn_on"`
	Witnesses  int           `json:"witnesses"`
	RecordedAt time.Time     `json:"recorded_at"`
	Signature  string        `json:"signature"`
}

// SignLot signs a lot for the signed text of a result.
func (k *Key) SignLot(l Lot, result string) (_ Lot, err error) {
	l = l.inCanonicalForm()
	l.Result = digestOf([]byte(result))
	l.Signature, err = k.Sign(l.signedText())
	return l, err
}

// IsSigned reports whether the office signed the lot for this text of a result.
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

// SeatingAfter returns a question's seats after a lot, or false if the lot does not end a tie of this result.
func (s Sealed) SeatingAfter(l Lot) (vote.Seating, bool) {
	i := slices.IndexFunc(s.Motion.Questions, func(q Question) bool { return q.ID == l.MotionID })
	if i < 0 || s.Motion.Questions[i].Tie != vote.ByLot {
		return vote.Seating{}, false
	}
	q := s.Motion.Questions[i]
	return s.Questions[i].Seating(q).AfterLot(q.Terms(), l.Drawn)
}
