package model

import (
	"strings"

	"gongdi/model/rule/committee"
	"gongdi/model/rule/vote"
)

// Contest is the options of a motion and the terms on which they win. It is stored as JSON, and a
// motion's MAC covers that text: a new member must be left out where it is zero.
type Contest struct {
	Options    []Option      `json:"options,omitempty"` // in printed order
	Seats      int           `json:"seats,omitempty"`   // 1 where one option is chosen
	Alternates int           `json:"alternates,omitempty"`
	Order      vote.Order    `json:"order,omitempty"`
	Tie        vote.TieBreak `json:"tie,omitempty"`
	FollowsID  string        `json:"follows_id,omitempty"` // the motion whose run-off this is

	// Purpose is what an election is for. The result does not sign it.
	Purpose committee.Purpose `json:"purpose,omitempty"`
	// PurposeGuessed says that none was stated at publication, so the office may correct it.
	PurposeGuessed bool `json:"purpose_guessed,omitempty"`

	// The decision that ends if this motion passes, and the sentence that says so on the ballot.
	ReplacesID   string `json:"replaces_id,omitempty"`
	ReplacesText string `json:"replaces_text,omitempty"`
}

// Terms returns the terms as the rule takes them.
func (c Contest) Terms() vote.Seats {
	return vote.Seats{Seats: c.Seats, Alternates: c.Alternates, Order: c.Order}
}

// Option is a candidate (候选人), or one of several schemes, companies or modes.
type Option struct {
	Code   string `json:"code"`
	Label  string `json:"label"`
	Detail string `json:"detail,omitempty"`

	// A candidate's line of the owners' list. Of it residents are shown the Building alone.
	OwnerID    string `json:"owner_id,omitempty"`
	PropertyID string `json:"property_id,omitempty"`
	Home       string `json:"home,omitempty"`
	Building   string `json:"building,omitempty"`
	Consented  bool   `json:"consented,omitempty"` // to what is shown of them

	Withdrawn bool       `json:"withdrawn,omitempty"` // after publication
	Ref       *OptionRef `json:"ref,omitempty"`
	Financing string     `json:"financing,omitempty"` // who would pay for the scheme that Ref names, in sentences
}

// FullDetail returns what voters read of an option beside its label.
func (o Option) FullDetail() string {
	if o.Financing == "" {
		return o.Detail
	}
	return strings.TrimSpace(o.Financing + "\n" + o.Detail)
}

// OptionRef is what an option stands for, so that what follows from the vote can hang on the winner.
type OptionRef struct {
	Type    RefType `json:"type"`
	ID      string  `json:"id,omitempty"`
	Version int     `json:"version,omitempty"`
	Digest  string  `json:"sm3,omitempty"` // of that version
}

// RefType is the kind of thing that an option stands for.
type RefType string

// The kinds. A company is known by the option's label; the ID of a mode is a ManagementMode.
const (
	RefScheme   RefType = "scheme"
	RefLiftPlan RefType = "lift_plan"
	RefCompany  RefType = "company"
	RefMode     RefType = "mode"
)

// Question is one motion of an assembly (议题), stored in the assembly's row as Contest is.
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

// AssemblyMotion leads from a question's id to its assembly.
type AssemblyMotion struct {
	ID         string `gorm:"primaryKey"`
	AssemblyID string
}

// MotionLot is a lot that ended a tie (抽签), beside the sealed count.
type MotionLot struct {
	MotionID  string `gorm:"primaryKey"`
	VoteID    string // the motion or assembly whose result it belongs to
	Record    string // what the office signed, with the signature
	Witnesses string // names; sealed
}

// EventWithdrawn is a withdrawal after publication. Its detail is the motion's id and the option's code.
const EventWithdrawn MotionEventKind = "withdrawn"

// IsAssembly reports whether the motion is an assembly (业主大会): a roll, a period and a ballot for its Questions.
func (m *Motion) IsAssembly() bool { return m.Method == vote.Assembly }

// HasOptions reports whether voters name options.
func (m *Motion) HasOptions() bool { return m.Method.HasOptions() }

// IsPlain reports whether a ballot is one choice of yes or no, without marks.
func (m *Motion) IsPlain() bool { return !m.IsAssembly() && !m.HasOptions() }

// VoteID returns the id under which the motion's roll, ballots and result are stored.
func (m *Motion) VoteID() string {
	if m.AssemblyID != "" {
		return m.AssemblyID
	}
	return m.ID
}

// Motions returns what is counted: an assembly's questions, each with the assembly's scope, dates and
// stage, or else the motion itself. Changing a question's copy changes nothing stored.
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

// FindMotion returns the one of Motions that has an id; nil for none.
func (m *Motion) FindMotion(id string) *Motion {
	for _, one := range m.Motions() {
		if one.ID == id {
			return one
		}
	}
	return nil
}

// Form returns what may be marked on the motion's ballot.
func (m *Motion) Form() (form []vote.Question) {
	for _, one := range m.Motions() {
		q := vote.Question{MotionID: one.ID, Seats: one.Contest.Seats}
		for _, o := range one.Contest.Options {
			q.Codes = append(q.Codes, o.Code)
		}
		form = append(form, q)
	}
	return form
}
