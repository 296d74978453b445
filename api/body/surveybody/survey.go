// Package surveybody holds the HTTP request and response bodies of surveys and their results that several API packages
// share.
package surveybody

import (
	"slices"
	"time"

	"gongdi/api/body/noticebody"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
	"gongdi/service/waiting/answercount"
)

// QuestionsOf returns a copy of a survey's questions in which each satisfaction question has its options filled in.
func QuestionsOf(questions []opinion.Question) []opinion.Question {
	shown := slices.Clone(questions)
	for i := range shown {
		if q := &shown[i]; q.Type == opinion.Satisfaction {
			q.Options = q.Choices()
		}
	}
	return shown
}

// SurveyBody is a survey without its questions.
type SurveyBody struct {
	ID           string                  `json:"id"`
	Title        string                  `json:"title"`
	Intro        string                  `json:"intro,omitempty"`
	Audience     noticebody.AudienceBody `json:"audience"`
	Unit         model.SurveyUnit        `json:"unit" enum:"@survey_unit"`
	Anonymous    bool                    `json:"anonymous"`
	ByDoor       bool                    `json:"by_door,omitempty" doc:"true if answers can be exported with their door numbers, which intro tells respondents"`
	FairlyCounts bool                    `json:"fairly_counts"`
	OpensAt      time.Time               `json:"opens_at"`
	ClosesAt     time.Time               `json:"closes_at"`
	ClosedAt     *time.Time              `json:"closed_at,omitempty" doc:"the time when staff closed the survey, if that was before closes_at"`
	Status       model.SurveyStatus      `json:"status" enum:"@survey_status"`
	Counting     bool                    `json:"counting" doc:"true if the survey has reached closes_at and staff still type its papers; it has no result until they close it, or 30 days have passed"`
	Version      int                     `json:"version"`
	FollowsID    string                  `json:"follows_id,omitempty" doc:"the id of the earlier survey of which this survey is a new version or the next round"`
	MotionID     string                  `json:"motion_id,omitempty"`
	ResultsOpen  bool                    `json:"results_open" doc:"whether the survey's results are public"`

	LateUntil      *time.Time `json:"late_until,omitempty" doc:"for staff: the deadline for typing papers, in the counting or as late papers (补录); returned while the closed survey still accepts them"`
	GradeConflicts []string   `json:"grade_conflicts,omitempty" doc:"for staff: warnings about option labels that contradict the satisfaction grades they are counted as"`
}

// Survey converts a survey to its response body, with its status at the given time.
func Survey(v *model.Survey, now time.Time) SurveyBody {
	var closedAt *time.Time
	if v.EndsAt().Before(v.ClosesAt) {
		closedAt = v.ClosedAt
	}
	return SurveyBody{
		ID: v.ID, Title: v.Title, Intro: v.Intro, Unit: v.Unit,
		Audience:  noticebody.AudienceBody{Type: v.AudienceType, ID: v.AudienceID, Label: v.AudienceLabel},
		ByDoor:    v.ByDoor,
		Anonymous: v.Anonymous, FairlyCounts: v.FairlyCounts, OpensAt: v.OpensAt, ClosesAt: v.ClosesAt,
		Status: v.StatusAt(now), Counting: v.IsCounting(now), ClosedAt: closedAt,
		Version: v.Version, FollowsID: v.FollowsID, MotionID: v.MotionID, ResultsOpen: v.Open,
	}
}

// OpenedSurvey is a survey with its questions.
type OpenedSurvey struct {
	SurveyBody
	Questions []opinion.Question `json:"questions"`
	Warnings  []SurveyWarning    `json:"warnings,omitempty" doc:"for staff: warnings about the survey"`
}

// WaitingCounts counts, for staff, the answers to a poll or survey that unverified residents sent from the
// mini-program: those that still await a clerk's decision, and the totals accepted, refused and so on.
type WaitingCounts struct {
	WaitingAnswers int64                    `json:"waiting_answers,omitempty" doc:"for staff: the number of unverified residents' answers that wait to be accepted or refused; omitted in lists"`
	PhoneAnswers   answercount.PhoneAnswers `json:"phone_answers,omitzero" doc:"for staff: the numbers of unverified residents' answers, by outcome; omitted in lists"`
}

// NewWaitingCounts converts the counts of unverified residents' answers to a poll or survey to their response body.
func NewWaitingCounts(a answercount.PhoneAnswers) WaitingCounts { return WaitingCounts{a.Waiting, a} }

// WholeSurvey converts a survey with its questions to the response body.
func WholeSurvey(v *model.Survey, now time.Time) (OpenedSurvey, error) {
	questions, err := surveys.Questions(v)
	return OpenedSurvey{SurveyBody: Survey(v, now), Questions: QuestionsOf(questions)}, err
}

// Questionnaire is the survey that is answered together with a motion's ballot (一户一表).
type Questionnaire struct {
	ID        string             `json:"id"`
	Title     string             `json:"title"`
	Intro     string             `json:"intro,omitempty"`
	Questions []opinion.Question `json:"questions"`
}

// QuestionnaireOf converts the survey attached to a motion to its response body. It returns nil if v is nil.
func QuestionnaireOf(v *model.Survey) (*Questionnaire, error) {
	if v == nil {
		return nil, nil
	}
	questions, err := surveys.Questions(v)
	return &Questionnaire{ID: v.ID, Title: v.Title, Intro: v.Intro, Questions: QuestionsOf(questions)}, err
}

// FilledIn holds the questionnaire answers and sensitive-data consents that a request sends with a ballot.
type FilledIn struct {
	Answers opinion.Answers `json:"answers,omitempty" doc:"the answers to the motion's attached questionnaire; they are stored together with the ballot's choice or not at all"`
	Ticked  []string        `json:"sensitive_consents,omitempty" maxItems:"100" doc:"the codes of the sensitive questions that the respondent agreed to answer, each with a separate tick"`
}

// ToForm converts the answers and consents to a surveys.FilledForm.
func (f FilledIn) ToForm() surveys.FilledForm {
	return surveys.FilledForm{Answers: f.Answers, Ticked: f.Ticked}
}

// ResponseReceipt describes a stored response to a survey (答卷), or a staff visit to a home that brought no answer.
type ResponseReceipt struct {
	SurveyID   string              `json:"survey_id"`
	PropertyID string              `json:"property_id"`
	Anonymous  bool                `json:"anonymous"`
	Visit      model.SurveyVisit   `json:"visit,omitempty" enum:"@survey_visit"`
	Relation   model.Relation      `json:"relation,omitempty" enum:"@relation"`
	Channel    model.SurveyChannel `json:"channel,omitempty" enum:"@survey_channel"`
	Version    int                 `json:"version,omitempty" doc:"the version of the response: 1 at first, increased by one each time a new response replaces it"`
	AnsweredAt *time.Time          `json:"answered_at,omitempty"`
	Answers    opinion.Answers     `json:"answers,omitempty" doc:"the answers in the response; omitted for an anonymous survey"`
}

// Receipt converts a stored survey response to its receipt body. It omits the answers of an anonymous survey.
func Receipt(v *model.Survey, r *surveys.Receipt, answers opinion.Answers) ResponseReceipt {
	body := ResponseReceipt{
		SurveyID: v.ID, PropertyID: r.PropertyID, Anonymous: r.Anonymous, Visit: r.Visit,
		Relation: r.Relation,
		Channel:  r.Channel, Version: r.Version, AnsweredAt: r.At,
	}
	if !r.Anonymous {
		body.Answers = answers
	}
	return body
}
