package model

import (
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model/rule/committee"
	"gongdi/model/rule/vote"
)

// Contest holds the options or candidates of a motion, and the rules for winning. It is stored as JSON. The motion's
// MAC covers that JSON unless the motion is a plain yes-or-no question, so a new field must be omitted when it is zero.
type Contest struct {
	Options    []Option      `json:"options,omitempty"` // in printed order
	Seats      int           `json:"seats,omitempty"`   // 1 if a single option is chosen
	Alternates int           `json:"alternates,omitempty"`
	Order      vote.Order    `json:"order,omitempty"`
	Tie        vote.TieBreak `json:"tie,omitempty"`
	FollowsID  string        `json:"follows_id,omitempty"` // the motion whose run-off this is

	// Purpose says what an election is held for (选举用途), such as a by-election. It is not part of the vote's signed result.
	Purpose committee.Purpose `json:"purpose,omitempty"`
	// PurposeGuessed is true if Purpose (选举用途, such as a by-election) was filled in later, because the election was
	// published without one. The office can correct a purpose only if this is true.
	PurposeGuessed bool `json:"purpose_guessed,omitempty"`

	// ReplacesID identifies an earlier decision that ceases to apply if this motion passes. ReplacesText is the sentence
	// that tells voters so on the ballot.
	ReplacesID   string `json:"replaces_id,omitempty"`
	ReplacesText string `json:"replaces_text,omitempty"`
}

// Terms returns the rules that decide who wins, as package vote needs them: the numbers of seats and of alternates
// (候补), and the method of ranking the options.
func (c Contest) Terms() vote.Seats {
	return vote.Seats{Seats: c.Seats, Alternates: c.Alternates, Order: c.Order}
}

// Option is a candidate (候选人), or one of several schemes, companies or modes.
type Option struct {
	Code   string `json:"code"`
	Label  string `json:"label"`
	Detail string `json:"detail,omitempty"`

	// OwnerID, PropertyID, Home and Building say which owner the candidate is and where the candidate's home is. Of
	// these four, only Building is shown to voters.
	OwnerID    string `json:"owner_id,omitempty"`
	PropertyID string `json:"property_id,omitempty"`
	Home       string `json:"home,omitempty"`
	Building   string `json:"building,omitempty"`
	Consented  bool   `json:"consented,omitempty"` // the candidate agreed to the publication of these details

	Withdrawn bool       `json:"withdrawn,omitempty"` // withdrawn after publication
	Ref       *OptionRef `json:"ref,omitempty"`
	Financing string     `json:"financing,omitempty"` // text that describes who would pay for the scheme that Ref names
}

// FullDetail returns the text shown to voters beside the option's label: the financing, then the detail.
func (o Option) FullDetail() string {
	if o.Financing == "" {
		return o.Detail
	}
	return strings.TrimSpace(o.Financing + "\n" + o.Detail)
}

// OptionRef refers to the scheme, lift plan, company or management mode that a ballot option stands for, so that the
// winning option can be put into effect.
type OptionRef struct {
	Type    RefType `json:"type"`
	ID      string  `json:"id,omitempty"`
	Version int     `json:"version,omitempty"`
	Digest  string  `json:"sm3,omitempty"` // digest of the referenced version
}

// RefType is the kind of thing that an option stands for.
type RefType string

// The kinds of thing that a ballot option can stand for, such as a renewal scheme. For RefCompany, the option's label
// names the company. For RefMode, OptionRef.ID is a ManagementMode.
const (
	RefScheme   RefType = "scheme"
	RefLiftPlan RefType = "lift_plan"
	RefCompany  RefType = "company"
	RefMode     RefType = "mode"
)

// Question is one motion (议题) of an owners' assembly (业主大会). It is stored as JSON in the assembly's row.
type Question struct {
	ID            string      `json:"id"`
	Kind          MotionKind  `json:"kind"`
	Subject       Subject     `json:"subject"`
	Title         string      `json:"title"`
	Text          string      `json:"text"`
	Question      string      `json:"question"`
	Summary       string      `json:"summary,omitempty"`
	VersionDigest string      `json:"version_sm3,omitempty"`
	Method        vote.Method `json:"method"`
	Contest       Contest     `json:"contest,omitzero"`
}

// AssemblyMotion maps the ID of one motion (议题) of an owners' assembly (业主大会) to the ID of that assembly.
type AssemblyMotion struct {
	ID         string `gorm:"primaryKey"`
	AssemblyID string
}

// MotionLot records the drawing of lots (抽签) that broke a tie. It is stored separately from the sealed result.
type MotionLot struct {
	MotionID  string `gorm:"primaryKey"`
	VoteID    string // the motion or assembly whose result had the tie
	Record    string // the record that the office signed, with the signature
	Witnesses string // the witnesses' names; encrypted
}

// EventWithdrawn records that an option was withdrawn after publication. Its detail is the motion's ID and the option's
// code.
const EventWithdrawn MotionEventKind = "withdrawn"

// IsAssembly reports whether the motion is an assembly (业主大会), whose Questions share one voter roll, voting period and
// ballot.
func (m *Motion) IsAssembly() bool { return m.Method == vote.Assembly }

// HasOptions reports whether voters choose among the motion's own options, such as candidates. It is false for an
// assembly (业主大会), even if its Questions have options.
func (m *Motion) HasOptions() bool { return m.Method.HasOptions() }

// IsPlain reports whether the motion is a single yes-or-no question, without options or assembly questions.
func (m *Motion) IsPlain() bool { return !m.IsAssembly() && !m.HasOptions() }

// VoteID returns the ID under which the motion's voter roll, ballots and result are stored: that of its owners'
// assembly (业主大会) if it belongs to one, otherwise its own.
func (m *Motion) VoteID() string {
	if m.AssemblyID != "" {
		return m.AssemblyID
	}
	return m.ID
}

// Motions returns the motions to be counted. For an owners' assembly (业主大会) these are its motions (议题), each with the
// assembly's scope, dates and stage; otherwise it is m alone. An assembly's motions are shallow copies, so setting
// their fields does not change m.
func (m *Motion) Motions() []*Motion {
	if !m.IsAssembly() {
		return []*Motion{m}
	}
	motions := make([]*Motion, len(m.Questions))
	for i, q := range m.Questions {
		one := *m
		one.ID, one.AssemblyID, one.AssemblyTitle, one.Questions = q.ID, m.ID, m.Title, nil
		one.Kind, one.Subject, one.Title, one.Text, one.Question = q.Kind, q.Subject, q.Title, q.Text, q.Question
		one.Summary, one.VersionDigest, one.Method, one.Contest = q.Summary, q.VersionDigest, q.Method, q.Contest
		motions[i] = &one
	}
	return motions
}

// FindMotion returns the element of Motions with the given ID, or nil.
func (m *Motion) FindMotion(id string) *Motion {
	for _, one := range m.Motions() {
		if one.ID == id {
			return one
		}
	}
	return nil
}

// Form returns the ballot's questions, each with its number of seats and the option codes that may be marked.
func (m *Motion) Form() (form []vote.Question) {
	for _, one := range m.Motions() {
		q := vote.Question{MotionID: one.ID, Seats: one.Contest.Seats}
		q.Codes = slicex.Map(one.Contest.Options, func(o Option) string { return o.Code })
		form = append(form, q)
	}
	return form
}
