package evidence

import (
	"slices"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
)

// Motion is the data of a motion in the signed result. Its text is in a separate file, bound here by digest. Times are
// in UTC to the millisecond.
type Motion struct {
	ID          string    `json:"id"`
	Title       string    `json:"title"`
	TextDigest  string    `json:"text_sm3"`
	Kind        string    `json:"kind"`
	Subject     string    `json:"subject"`
	ScopeLabel  string    `json:"scope"`
	Convener    string    `json:"convener"`
	Items       []Item    `json:"items"`
	PublishedAt time.Time `json:"published_at"`
	OpensAt     time.Time `json:"opens_at"`
	ClosesAt    time.Time `json:"closes_at"`
	CountUntil  time.Time `json:"count_until"`
	SealedAt    time.Time `json:"sealed_at"`
	ClosedEarly bool      `json:"closed_early"` // 提前截止
	Events      []Event   `json:"events"`

	// Question and Summary are the text above the tick boxes, and VersionDigest identifies the scheme or lift plan version
	// that was decided. They exist since gongdi-result/2, and are omitted if empty.
	Question      string `json:"question,omitempty"`
	Summary       string `json:"summary,omitempty"`
	VersionDigest string `json:"version_sm3,omitempty"`

	// Voided records each occasion on which ballots were voided (作废): when, why and for which voters. It exists since
	// the format gongdi-result/3. It and the following fields are omitted where they do not apply.
	Voided []Voiding `json:"voided,omitempty"`
	// AuthenticatedAtUpgrade is the number of ballot versions that predate ballot MACs and were given one during an
	// upgrade.
	AuthenticatedAtUpgrade int64 `json:"authenticated_at_upgrade,omitempty"`
	// BeforeLog marks an old vote in which staff entered paper ballots after voting closed. Such ballots need an entry in
	// the log of received papers (收票登记), but this vote predates that rule, so they count without an entry.
	BeforeLog bool `json:"before_receipt_log,omitempty"`
	// Questions lists the motions of an owners' assembly (业主大会). For a single motion with options, such as an election,
	// it has one entry. It is empty for a single yes-or-no motion.
	Questions []Question `json:"questions,omitempty"`
}

// Item is one kind of renewal work (改造内容) that voters could tick as wanted.
type Item struct {
	Code  string `json:"code"`
	Label string `json:"label"`
}

// Event is one entry in the motion's history, such as an extension or an automatic hold (暂缓封存), with any reason given.
type Event struct {
	Kind   string    `json:"kind"`
	At     time.Time `json:"at"`
	Reason string    `json:"reason"`
	Detail string    `json:"detail"`
}

// MotionOf returns the signed form of a motion that is being sealed (封存) at sealedAt.
func MotionOf(m *model.Motion, events []model.MotionEvent, sealedAt time.Time) Motion {
	facts := Motion{
		ID: m.ID, Title: m.Title, TextDigest: digestOf([]byte(m.Text)),
		Kind: string(m.Kind), Subject: string(m.Subject),
		ScopeLabel: m.ScopeLabel, Convener: m.Convener,
		OpensAt: m.OpensAt, ClosesAt: m.ClosesAt, CountUntil: m.CountUntil,
		SealedAt: sealedAt, ClosedEarly: m.ClosedEarly,
		Question: m.Question, Summary: m.Summary, VersionDigest: m.VersionDigest, BeforeLog: m.BeforeLog,
		AuthenticatedAtUpgrade: m.UpgradedBallots, Questions: questionsOf(m),
	}
	if m.PublishedAt != nil {
		facts.PublishedAt = *m.PublishedAt
	}
	facts.Items = slicex.Map(m.Items, func(i model.Item) Item { return Item(i) })
	for _, e := range events {
		facts.Events = append(facts.Events, Event{Kind: string(e.Kind), At: e.At, Reason: e.Reason, Detail: e.Detail})
	}
	return facts.inCanonicalForm()
}

func (m Motion) inCanonicalForm() Motion {
	for _, t := range []*time.Time{&m.PublishedAt, &m.OpensAt, &m.ClosesAt, &m.CountUntil, &m.SealedAt} {
		*t = toMillisecond(*t)
	}
	m.Items = append([]Item{}, m.Items...)
	m.Events = append([]Event{}, m.Events...)
	for i := range m.Events {
		m.Events[i].At = toMillisecond(m.Events[i].At)
	}
	m.Voided = slices.Clone(m.Voided)
	for i := range m.Voided {
		m.Voided[i].At = toMillisecond(m.Voided[i].At)
	}
	return m
}

// HasText reports whether a text is the one that was put to the vote.
func (m Motion) HasText(text string) bool { return m.TextDigest == digestOf([]byte(text)) }
