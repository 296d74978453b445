package staff

import (
	"time"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
)

// EndingPath holds the path and query parameters of a route that creates or acts on a change record (变更登记), such as a
// sale or a death. The route's input embeds it.
type EndingPath struct {
	ID     string `path:"id"`
	DryRun bool   `query:"dry_run" doc:"if true, returns the consequences and stores nothing"`
}

// EndingFields holds the common request body fields of a change record (变更登记), such as a sale or a death: reason, date
// and files.
type EndingFields struct {
	Reason  string        `json:"reason" minLength:"1" maxLength:"500"`
	On      quantity.Date `json:"on,omitempty" format:"date" doc:"the day on which the event happened; today if omitted"`
	FileIDs []string      `json:"file_ids,omitempty" maxItems:"20"`
}

// ToRequest converts the fields to a request that creates a change record (变更登记) of the given kind. The argument input
// holds the data specific to that kind, and may be nil.
func (f EndingFields) ToRequest(kind, subjectID, cause string, input any) endings.Request {
	return endings.Request{Kind: kind, SubjectID: subjectID, Cause: cause, On: f.On, Reason: f.Reason,
		FileIDs: f.FileIDs, Input: input}
}

// EndingBody is a recorded change (变更登记), such as a sale, death or annulment, with its history.
type EndingBody struct {
	ID           string             `json:"id"`
	Kind         string             `json:"kind" doc:"the kind of ending (变更登记), such as binding_end or death; new kinds may be added"`
	Title        string             `json:"title"`
	SubjectID    string             `json:"subject_id"`
	Label        string             `json:"label"`
	PageType     string             `json:"page_type" doc:"the type of object on whose console page the ending is listed: property, estate, motion, project or staff"`
	PageID       string             `json:"page_id"`
	Cause        string             `json:"cause" doc:"the code of the ending's cause; the possible codes depend on kind. May be empty"`
	CauseWords   string             `json:"cause_words"`
	On           quantity.Date      `json:"on" format:"date"`
	Status       model.EndingStatus `json:"status" enum:"@ending_status"`
	NeedsSecond  bool               `json:"needs_second" doc:"true if the ending, or its reversal, needs confirmation by a second person (复核人)"`
	Consequences []string           `json:"consequences" doc:"sentences in Chinese that describe the effects of this request"`
	Steps        []endingStep       `json:"steps"`
	Allowed      []string           `json:"allowed" doc:"the actions that the caller may take on the ending, among confirm, decline and revert"`
	FileIDs      []string           `json:"file_ids,omitempty" doc:"the ids of the attached files; returned in lists"`
	Tasks        []endingTask       `json:"tasks,omitempty" doc:"the follow-up tasks that the street has yet to settle; returned in lists"`
}

type endingStep struct {
	Action       string         `json:"action" enum:"@ending_action"`
	By           *api.StaffName `json:"by,omitempty"`
	At           time.Time      `json:"at"`
	Reason       string         `json:"reason"`
	Consequences []string       `json:"consequences"`
}

type endingTask struct {
	ID   string `json:"id"`
	Text string `json:"text"`
	Link string `json:"link" doc:"the path of the console page for the task"`
}

// NewEndingBody converts a change record (变更登记), such as a sale or a death, to its response body.
func NewEndingBody(v endings.View) EndingBody {
	body := EndingBody{ID: v.ID, Kind: v.Kind, Title: v.Title, SubjectID: v.SubjectID, Label: v.Label,
		PageType: v.PageType, PageID: v.PageID, Cause: v.Cause, CauseWords: v.CauseWords, On: v.HappenedOn,
		Status: v.Status, NeedsSecond: v.NeedsSecond, Consequences: v.Consequences, Allowed: v.Allowed, FileIDs: v.FileIDs}
	for _, s := range v.Steps {
		body.Steps = append(body.Steps, endingStep{s.Action, api.StaffOf(s.StaffID), s.At, s.Reason, s.Consequences})
	}
	body.Tasks = slicex.Map(v.Tasks, func(t model.EndingTask) endingTask { return endingTask{t.ID, t.Text, t.Link} })
	return body
}

// AnswerWithEnding converts a change record (变更登记) to a response, or returns err if it is not nil.
func AnswerWithEnding(v *endings.View, err error) (*api.Body[EndingBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(NewEndingBody(*v)), nil
}
