package evidence

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Version is one version of one voter's ballot, as written in the evidence bundle (表决票的一个版本). It contains no names.
// Times are in UTC to the millisecond.
type Version struct {
	MotionID      string              `json:"motion_id"`
	Ref           string              `json:"ref"`     // random reference to the voter
	Version       int                 `json:"version"` // from 1, without gaps
	Channel       vote.Channel        `json:"channel"`
	Choice        vote.Choice         `json:"choice"`
	Items         []string            `json:"items"`
	CommentDigest string              `json:"comment_digest"`
	InvalidReason model.InvalidReason `json:"invalid_reason"`
	SignedOn      quantity.Date       `json:"signed_on"`   // signing date of a paper ballot
	ReceivedAt    *time.Time          `json:"received_at"` // when a paper ballot was received, if recorded
	CastAt        time.Time           `json:"cast_at"`     // when the version was recorded
	Relation      model.Relation      `json:"relation"`
	Proof         model.Proof         `json:"proof"`
	DoubleCheck   bool                `json:"double_check"`
	Confirms      int                 `json:"confirms"` // the earlier version that this one confirms or decides on, or 0
	Word          vote.EntryKind      `json:"word,omitempty"`
	Standing      vote.Standing       `json:"standing"` // the version's status when it was recorded
	Area          Area                `json:"area_m2"`  // the voter's floor area when the version was recorded
	Salt          string              `json:"salt"`

	// Receipt is the ID of the entry in the log of received papers (收票登记) which proves that this paper ballot arrived
	// in time. It is set only if staff entered the ballot after voting closed. If there is no such entry, the field
	// Unlogged is true instead, and the ballot does not count.
	Receipt  string `json:"receipt,omitempty"`
	Unlogged bool   `json:"unlogged,omitempty"`

	// Outranks marks an owner's paper that replaces a tenant's or relative's phone ballot. A result with such a version
	// requires ownerFirstFeature.
	Outranks bool `json:"outranks,omitempty"`

	// Sheet numbers a voter's further sheets from 2, on each of their versions. A result with such a version requires
	// severalSheetsFeature.
	Sheet int `json:"sheet,omitempty"`

	// Marks are the ticked options, or the answers to an assembly's questions.
	Marks []vote.Mark `json:"marks,omitempty"`
}

// BallotLine is a ballot version with the digest that was recorded with it and appears on its receipt. If the version's
// computed digest differs, it was changed afterwards.
type BallotLine struct {
	Version
	Recorded string `json:"digest"`
}

// NewSalt returns a random salt of 32 hexadecimal digits for a ballot version, so that nobody can guess a choice from
// its digest.
func NewSalt() string { return randomText(16) }

// NewRef returns a random voter reference of 24 hexadecimal digits, for use in the evidence.
func NewRef() string { return randomText(12) }

func randomText(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never fails since Go 1.24
	return hex.EncodeToString(b)
}

// CommentDigest returns a salted digest that commits to a ballot's comment without revealing it, or "" for an empty
// comment.
func CommentDigest(comment, salt string) string {
	if comment == "" {
		return ""
	}
	r := newRecord(commentFormat)
	r.addField("salt", salt)
	r.addField("comment", comment)
	return r.sumDigest()
}

// Digest returns the SM3 digest of all fields of the ballot version.
func (v Version) Digest() string {
	format := ballotFormat
	if v.Receipt != "" || v.Unlogged {
		format = lateFormat
	}
	if len(v.Marks) > 0 {
		format = marksFormat
	}
	r := newRecord(format)
	r.addField("motion_id", v.MotionID)
	r.addField("ref", v.Ref)
	r.addNumber("version", int64(v.Version))
	r.addField("channel", string(v.Channel))
	r.addField("choice", string(v.Choice))
	r.addNumber("items", int64(len(v.Items)))
	for _, item := range v.Items {
		r.addField("item", item)
	}
	r.addField("comment_digest", v.CommentDigest)
	r.addField("invalid_reason", string(v.InvalidReason))
	r.addField("signed_on", string(v.SignedOn))
	if v.ReceivedAt != nil {
		r.addInstant("received_at", *v.ReceivedAt)
	}
	r.addInstant("cast_at", v.CastAt)
	r.addField("relation", string(v.Relation))
	r.addField("proof", string(v.Proof))
	r.addBool("double_check", v.DoubleCheck)
	r.addNumber("confirms", int64(v.Confirms))
	if v.Word != vote.Ballot { // omitted for ordinary ballots, so that their stored digests stay valid
		r.addField("word", string(v.Word))
	}
	r.addField("standing", string(v.Standing))
	r.addField("area_m2", v.Area.String())
	r.addField("salt", v.Salt)
	if format != ballotFormat {
		r.addField("receipt", v.Receipt)
		r.addBool("unlogged", v.Unlogged)
	}
	for _, m := range v.Marks {
		r.addField("question", m.MotionID)
		r.addField("mark", string(m.Choice))
		for _, code := range m.Options {
			r.addField("option", code)
		}
	}
	if v.Outranks {
		r.addBool("outranks", true)
	}
	if v.Sheet != 0 {
		r.addNumber("sheet", int64(v.Sheet))
	}
	return r.sumDigest()
}

// Entry converts the ballot version to a vote.Entry, so that the ballot's history can be replayed. It derives two
// fields:
//   - Phone is true for an online ballot. It is also true for a proxy's (代理人) ballot without a signing date, because
//     only papers have that date.
//   - ConfirmedByOwner is true if an owner, rather than a second clerk (复核), confirms an earlier version. That is how
//     an owner chooses a paper ballot over their differing online ballot.
func (v Version) Entry() vote.Entry {
	return vote.Entry{
		Phone:            v.Channel == vote.Online || v.Channel == vote.Proxy && v.SignedOn == "",
		Kind:             v.Word,
		Version:          v.Version,
		Channel:          v.Channel,
		Choice:           v.Choice,
		Marks:            vote.KeyOf(v.Marks),
		Reason:           string(v.InvalidReason),
		Double:           v.DoubleCheck,
		Unlogged:         v.Unlogged,
		NonOwner:         v.Relation.IsNonOwner(),
		Outranks:         v.Outranks,
		Sheet:            v.Sheet,
		Items:            strings.Join(slices.Sorted(slices.Values(v.Items)), "\n"),
		SignedOn:         string(v.SignedOn),
		Accepted:         v.Proof == model.ProofAccepted,
		Confirms:         v.Confirms,
		ConfirmedByOwner: v.Confirms > 0 && v.Relation == model.RelationOwner,
	}
}

// Compare orders ballot versions as in the hash chain: by time of casting, then reference, then version.
func (v Version) Compare(o Version) int {
	return cmp.Or(v.CastAt.Compare(o.CastAt), cmp.Compare(v.Ref, o.Ref), cmp.Compare(v.Version, o.Version))
}

func (l BallotLine) inCanonicalForm() BallotLine {
	l.CastAt = toMillisecond(l.CastAt)
	if l.ReceivedAt != nil {
		l.ReceivedAt = new(toMillisecond(*l.ReceivedAt))
	}
	if l.Items == nil {
		l.Items = []string{}
	}
	return l
}
