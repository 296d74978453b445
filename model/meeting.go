package model

import "time"

// Meeting is a meeting of residents with the committee or the street. It is announced by a notice, attendees sign in on
// site, and minutes are written afterwards.
type Meeting struct {
	ID              string `gorm:"primaryKey"`
	AreaCode        string
	Kind            MeetingKind
	Title           string
	Place           string
	AudienceType    AudienceType
	AudienceID      string
	AudienceLabel   string
	StartsAt        time.Time
	EndsAt          time.Time
	Code            string // the sign-in code that attendees scan or type on site
	NoticeID        string // the notice that announces the meeting
	MinutesID       string // the notice that contains the minutes; empty until they are written
	CancelledAt     *time.Time
	CancelledReason string
	CreatedBy       string
	CreatedAt       time.Time
}

// MeetingKind is the type of a residents' meeting.
type MeetingKind string

// The kinds of meeting.
const (
	Mobilisation MeetingKind = "mobilisation" // 动员会
	Council      MeetingKind = "council"      // 居民议事会
)

// MeetingStatus is the status of a meeting at a given time.
type MeetingStatus string

// The statuses of a meeting.
const (
	MeetingCalled    MeetingStatus = "called"
	MeetingUnderWay  MeetingStatus = "under_way"
	MeetingOver      MeetingStatus = "over"
	MeetingCancelled MeetingStatus = "cancelled"
)

// StatusAt returns the meeting's status at the given time.
func (m *Meeting) StatusAt(now time.Time) MeetingStatus {
	switch {
	case m.CancelledAt != nil:
		return MeetingCancelled
	case now.Before(m.StartsAt):
		return MeetingCalled
	case now.Before(m.EndsAt):
		return MeetingUnderWay
	}
	return MeetingOver
}

// signInBefore is how long before a meeting starts that sign-in opens.
const signInBefore = time.Hour

// SignInFrom returns the time at which sign-in opens. Sign-in on the phone closes at EndsAt.
func (m *Meeting) SignInFrom() time.Time { return m.StartsAt.Add(-signInBefore) }

// Attendee is somebody who came to a meeting.
type Attendee struct {
	ID         string `gorm:"primaryKey"`
	MeetingID  string
	Attendee   string // the resident's ID, or this row's ID for a person who signed in on paper
	ResidentID string // empty for a person who signed in on paper
	PropertyID string // the home; empty where it is not known
	Name       string // stored encrypted
	NotedBy    string // the member of staff who entered the paper sign-in sheet; empty for the phone
	At         time.Time
}

// TableName returns the table name for GORM.
func (Attendee) TableName() string { return "meeting_attendees" }
