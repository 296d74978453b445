package evidence

import (
	"cmp"
	"slices"
)

// Presence says whether the ballot version named by a receipt is in a bundle, unchanged.
type Presence string

// The results of looking up a voter's ballot receipt (回执) in a vote's evidence bundle (证据包). If both the bundle and the
// receipt's signature are valid, Absent proves that the office left out a ballot that it had accepted. Altered means
// that the ballot differs from the receipt. The difference may lie in the receipt's salt, which the signature does not
// cover.
const (
	Present   Presence = "present"
	Absent    Presence = "absent"
	Altered   Presence = "altered"
	Voided    Presence = "voided"       // the street voided the ballot, and the result says so
	Elsewhere Presence = "other_motion" // the receipt is for another motion
)

// ReceiptReport is the result of checking a voter's receipt against an evidence bundle.
type ReceiptReport struct {
	Presence Presence
	Signed   error    // nil if the receipt's signature is valid
	Version  *Version // the ballot version in the bundle; nil unless Present or Altered
	Current  bool     // this is the version that counts
	Message  string   // in Chinese
}

// CheckReceipt looks up a receipt's ballot version in the bundle and verifies the receipt's signature, using the
// trusted key or else the bundle's own. It does not check the rest of the bundle; Verify does.
func (b *Bundle) CheckReceipt(r Receipt, trusted *PublicKey) ReceiptReport {
	report := ReceiptReport{Signed: ErrReceiptForeign}
	if key := cmp.Or(trusted, b.key); key != nil {
		report.Signed = r.Verify(key)
	}
	b.lookUp(r, &report)
	report.Message = messages[report.Presence]
	if report.Signed != nil {
		report.Message += "；但回执的签名没有核对成功，不能作为证明"
	}
	return report
}

var messages = map[Presence]string{
	Present:   "证据包里有这张票，内容与回执一致",
	Absent:    "证据包里没有这张票",
	Altered:   "证据包里这张票的内容与回执不一致",
	Voided:    "这张票已被街道作废，理由见封存结果",
	Elsewhere: "这份回执属于另一个事项",
}

func (b *Bundle) lookUp(r Receipt, report *ReceiptReport) {
	if r.MotionID != b.sealed.Motion.ID {
		report.Presence = Elsewhere
		return
	}
	i := slices.IndexFunc(b.ballots, func(l BallotLine) bool {
		return l.Ref == r.Ref && l.Version.Version == r.Version
	})
	at, voided := b.sealed.Motion.voidedRefs()[r.Ref]
	if voided && !r.CastAt.After(at) && (i < 0 || b.ballots[i].Recorded != r.Digest) {
		report.Presence = Voided
		return
	}
	if i < 0 {
		report.Presence = Absent
		return
	}
	l := b.ballots[i]
	report.Version = &l.Version
	_, current := replayVersions(b.ballots, byVoter(b.ballots)[r.Ref])
	report.Current = current == &b.ballots[i]
	report.Presence = Altered
	if b.matchesReceipt(r, l) {
		report.Presence = Present
	}
}

// matchesReceipt reports whether a ballot in the evidence bundle matches the voter's receipt (回执). The floor area on
// the receipt must also be the voter's area on the voter roll, either before or after a correction of the roll.
func (b *Bundle) matchesReceipt(r Receipt, l BallotLine) bool {
	onRoll := slices.Contains(b.areasOverTime()[r.Ref], r.Area)
	return onRoll && r.Heads == 1 && l.Digest() == r.Digest && l.Area == r.Area &&
		l.CastAt.Equal(toMillisecond(r.CastAt)) && (r.Salt == "" || r.Salt == l.Salt)
}
