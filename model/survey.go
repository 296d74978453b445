package model

import (
	"time"

	"gongdi/model/rule/way"
)

// Survey is a questionnaire (问卷) for the homes of an area, about residents' wishes (意愿调查) or their satisfaction
// (满意度调查).
type Survey struct {
	ID            string `gorm:"primaryKey"`
	AreaCode      string
	Title         string
	Intro         string
	AudienceType  AudienceType
	AudienceID    string
	AudienceLabel string
	Unit          SurveyUnit
	Anonymous     bool
	ByDoor        bool // the introduction tells residents that answers are exported with their door numbers
	FairlyCounts  bool // 基本满意 counts as satisfied; this is stated with every statistic
	OpensAt       time.Time
	ClosesAt      time.Time
	Questions     string // the questions as JSON, in the format of package rule/opinion
	Stage         SurveyStage
	Version       int    // version of the questionnaire; changing a published one creates a new survey
	FollowsID     string // the earlier survey of which this is a new version or the next round
	MotionID      string // the willingness poll that shares one paper and one submission with the survey; empty for none
	Open          bool   `gorm:"column:results_open"` // residents may read the results
	Base          int64  // homes in the audience; see SurveyHome
	HasPapers     bool   // a form was printed or typed, or an answer on consent waited; see IsCounting
	// ClosedAt is when staff closed the survey or ended its counting (出结果). It may lie after ClosesAt.
	ClosedAt    *time.Time
	PublishedAt *time.Time
	CreatedBy   string
	CreatedAt   time.Time
	UpdatedAt   time.Time

	// AnonymousYesCounts lets an anonymous survey's answers count as residents' consent to the renewal (改造意愿), which they
	// normally cannot. It is set for surveys that ended under an old release, which counted such answers.
	AnonymousYesCounts bool
	// EndedUncounted is set for surveys that ended under a release up to 0.8.0, which had no counting. They keep its
	// rules: late papers on consent only below the quorum, and no rate if many phone answers are left out.
	EndedUncounted bool

	Reached string     // the last resident notified of the survey so far
	Told    int        // number of residents notified
	ToldAt  *time.Time // when all residents had been notified

	Ticks way.Ticks `gorm:"serializer:json"` // the office's checklist
}

// SurveyUnit says whether a survey takes one response per household or per person.
type SurveyUnit string

// The settings for who may hand in one response to a survey: each household or each person.
const (
	PerHousehold SurveyUnit = "household" // 一户一表
	PerPerson    SurveyUnit = "person"
)

// SurveyStage is the stored state of a survey. Whether a published survey is open depends on its period.
type SurveyStage string

// The stages of a survey.
const (
	SurveyDraft     SurveyStage = "draft"
	SurveyPublished SurveyStage = "published"
)

// SurveyStatus is the status of a survey at a given time.
type SurveyStatus string

// The statuses of a survey.
const (
	SurveyUnpublished SurveyStatus = "draft"
	SurveyScheduled   SurveyStatus = "scheduled"
	SurveyOpen        SurveyStatus = "open"
	SurveyClosed      SurveyStatus = "closed"
)

// StatusAt returns the survey's status at the given time. It is open from OpensAt inclusive to ClosesAt exclusive,
// unless it was closed earlier.
func (s *Survey) StatusAt(now time.Time) SurveyStatus {
	switch {
	case s.Stage == SurveyDraft:
		return SurveyUnpublished
	case s.ClosedAt != nil || !now.Before(s.ClosesAt):
		return SurveyClosed
	case now.Before(s.OpensAt):
		return SurveyScheduled
	default:
		return SurveyOpen
	}
}

// EndsAt returns ClosesAt, or the time of closing if the survey was closed earlier.
func (s *Survey) EndsAt() time.Time {
	if s.ClosedAt != nil && s.ClosedAt.Before(s.ClosesAt) {
		return *s.ClosedAt
	}
	return s.ClosesAt
}

// CountUntil returns the time at which the counting ends by itself.
func (s *Survey) CountUntil() time.Time { return s.ClosesAt.Add(LateAnswerDays * 24 * time.Hour) }

// IsCounting reports whether the survey has reached its scheduled end and staff still type its papers. The counting
// ends when they close the survey (出结果), or at CountUntil. A vote's questionnaire is counted with its vote instead.
func (s *Survey) IsCounting(now time.Time) bool {
	return s.HasPapers && s.MotionID == "" && s.ClosedAt == nil && s.StatusAt(now) == SurveyClosed &&
		now.Before(s.CountUntil())
}

// HasResult reports whether the survey has closed and is not being counted. Only then does it give a consent, an
// estate's rate, public results or, if it is anonymous, any figures.
func (s *Survey) HasResult(now time.Time) bool {
	return s.StatusAt(now) == SurveyClosed && !s.IsCounting(now)
}

// CanGiveConsent reports whether the survey's answers can count as residents' consent to the renewal (改造意愿). Anonymous
// answers cannot, because nobody can verify or deny them, unless AnonymousYesCounts is set.
func (s *Survey) CanGiveConsent() bool { return !s.Anonymous || s.AnonymousYesCounts }

// SurveyHome is a home in a survey's audience, with the result of visits to it. The homes are fixed at publication,
// with two exceptions. A survey with a consent question follows the registry until it has its result, and one that is
// handed out with a motion's ballot follows that motion's voter roll.
type SurveyHome struct {
	SurveyID   string `gorm:"primaryKey"`
	PropertyID string `gorm:"primaryKey"`
	EstateID   string
	BuildingID string
	UnitID     string
	FloorGroup string
	Visit      SurveyVisit
	VisitedBy  string
	VisitedAt  *time.Time
	IsAdded    bool // the home joined the audience after publication
}

// SurveyVisit is the result of a home visit for a survey (入户结果).
type SurveyVisit string

// The results of a staff member's visit to a home for a survey (入户结果).
const (
	NotVisited      SurveyVisit = ""
	VisitAnswered   SurveyVisit = "answered"
	VisitNobodyHome SurveyVisit = "nobody_home"
	VisitRefused    SurveyVisit = "refused"
)

// SurveyResponse holds the answers of a household or person to a survey that is not anonymous (答卷). If a later response
// is accepted, it replaces this one.
type SurveyResponse struct {
	ID         string `gorm:"primaryKey"`
	SurveyID   string
	PartyID    string // the home's ID or the resident's ID; each has one response
	PropertyID string
	ResidentID string // empty if staff entered the response
	EstateID   string
	BuildingID string
	UnitID     string
	FloorGroup string
	Relation   Relation // the respondent's relation to the home; empty if staff did not record it
	Channel    SurveyChannel
	Answers    string // coded answers; for free text, only the fact that there is some
	Sealed     string // free text and sensitive answers; encrypted
	Version    int    // starts at 1 and increases with each replacement
	Late       bool   // entered or accepted after the survey closed
	EnteredBy  string
	AnsweredAt time.Time
	UpdatedAt  time.Time

	// UnreadSince is set while the response is in its survey's list of remarks and no clerk has been through it.
	UnreadSince *time.Time
	// EntryID identifies these answers, whereas ID may pass on to the answers that replace them. It is empty in a vote's
	// questionnaire, and in a survey that ended under a release up to 0.8.0.
	EntryID string
}

// ReplacedResponse is a survey response that another has replaced, or that was removed. A replaced one is restored if
// its successor is taken back or removed.
type ReplacedResponse struct {
	ID         string `gorm:"primaryKey"` // the response's EntryID, or else its ID
	SurveyID   string
	PropertyID string
	ResponseID string
	ResidentID string
	Relation   Relation
	Channel    SurveyChannel
	Answers    string // as in SurveyResponse
	Sealed     string
	Version    int
	Late       bool
	EnteredBy  string
	AnsweredAt time.Time
	ScanIDs    []string `gorm:"serializer:json"`

	// RemovedBy is the change record (变更登记) that struck the response, or found its author to be an impostor.
	RemovedBy string
	// IsListed keeps the response's words in the survey's list of remarks, because nobody had read them when they were
	// replaced. UnreadSince is set until somebody has.
	IsListed    bool
	UnreadSince *time.Time
}

// SurveyRemark stores what staff decided about a remark that a home wrote in a survey (问卷留言): it became a case (诉求件),
// or it reports no real danger (险情). A row may have neither decision. Release 0.6.0 stored such rows when a clerk
// merely read a remark about a danger.
type SurveyRemark struct {
	ID          string `gorm:"primaryKey"` // an HMAC of the survey, the home and the words
	SurveyID    string
	PropertyID  string
	ComplaintID string
	NoDanger    bool // the street has ruled the danger out
	// DangerAt is set while words of an anonymous survey are a task that awaits either decision. They have no home.
	DangerAt *time.Time
}

// SurveyTally caches the statistics of a survey, or of one group of its responses, such as a building's. For a survey
// that is not anonymous, missing rows are recomputed from the responses.
type SurveyTally struct {
	ID       string `gorm:"primaryKey"` // made of the survey's ID and the group: "all", or a grouping and its key
	SurveyID string
	State    string // tally state of package rule/opinion; encrypted, because a group may be one household
}

// SurveyForm holds a household's answers to the questionnaire that is submitted together with its ballot (一户一表). Each
// different set of answers gets its own row. The row that counts is the row to which the household's counted ballot
// refers.
type SurveyForm struct {
	ID         string `gorm:"primaryKey"`
	SurveyID   string
	PropertyID string
	Answers    string // as in SurveyResponse
	Sealed     string
	LaidAt     time.Time
}

// BegunResponse is a resident's draft answers to a survey that is not anonymous. It is deleted when the resident
// submits them or the survey ends.
type BegunResponse struct {
	ID         string `gorm:"primaryKey"`
	SurveyID   string
	ResidentID string
	Content    string // the answers and the home that they are for; encrypted
	UpdatedAt  time.Time
}

// SurveyChannel is the channel through which a survey response arrived.
type SurveyChannel string

// The ways in which a survey response can arrive: through the mini-program, entered by staff (for example at a
// door-to-door visit or from a paper form), or as an unverified resident's answer that a clerk accepted.
const (
	SurveyByPhone  SurveyChannel = "mini_program"
	SurveyAtDoor   SurveyChannel = "door"
	SurveyAccepted SurveyChannel = "accepted" // a WaitingAnswer that a clerk accepted
)

// SurveyParticipant records only that a household or person has answered an anonymous survey by phone. It stores
// neither the answers nor the time, and staff never read it.
type SurveyParticipant struct {
	SurveyID string `gorm:"primaryKey"`
	PartyID  string `gorm:"primaryKey"`
}

// SurveyAnswer is one phone answer to an anonymous survey. Its ID is random, and is replaced as further answers arrive,
// so that the IDs do not reveal who answered when.
type SurveyAnswer struct {
	ID       int64 `gorm:"primaryKey;autoIncrement:false"`
	SurveyID string
	Content  string // the answers only, padded to hide their length; encrypted
	// Released makes the answer count even if fewer than five came by phone. It is set only on answers from releases up
	// to 0.7.0, which stored papers here too.
	Released bool
}

// SurveyPaper is a paper of an anonymous survey that staff entered. It has no door.
type SurveyPaper struct {
	ID        string `gorm:"primaryKey"`
	SurveyID  string
	Content   string // as in SurveyAnswer; empty after the retention period
	EnteredBy string
	EnteredAt time.Time
}
