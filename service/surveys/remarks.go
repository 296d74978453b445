package surveys

import (
	"context"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
)

// Remark is a survey response as listed for its dissatisfaction or free text, with its home's door number. A Remark
// without text may also stand for an unchecked danger (险情) whose answer was replaced or erased.
type Remark struct {
	PropertyID   string   `json:"property_id" doc:"the id of the home; empty in an anonymous survey"`
	EstateID     string   `json:"estate_id"`
	Estate       string   `json:"estate" doc:"the name of the estate or, in an anonymous survey, of the audience"`
	Label        string   `json:"label"`
	Grade        string   `json:"grade,omitempty" doc:"the label of the grade chosen in the overall question or, if there is none, in the first satisfaction question"`
	Dissatisfied bool     `json:"dissatisfied,omitempty"`
	Words        []string `json:"words" doc:"the free-text answers, in the order of their questions"`
	Danger       bool     `json:"danger,omitempty" doc:"true if the free-text answers may describe a danger (险情)"`
	Waiting      bool     `json:"waiting,omitempty" doc:"true if this is an unverified resident's answer that awaits a decision; such an answer is listed only for a danger and has no grade"`
	Replaced     bool     `json:"replaced,omitempty" doc:"true if the response no longer counts, and is listed because nobody had read its words by then; it has no grade"`
	CaseID       string   `json:"complaint_id,omitempty" doc:"the id of the case that the author or a clerk filed from this remark"`
	CaseNumber   string   `json:"complaint_number,omitempty"`
	Digest       string   `json:"digest,omitempty" doc:"a hash that identifies the remark's text; send it as digest when deciding on the remark"`
	NoDanger     bool     `json:"no_danger,omitempty" doc:"true if the street has ruled out a danger in this remark"`
	IsTask       bool     `json:"task,omitempty" doc:"true if the remark is an open task for staff, which ends when a case is filed from it or its danger is ruled out"`
	UnreadKey    string   `json:"unread_key,omitempty" doc:"set until a clerk has been through this remark or filed a case from it; send it in unread_keys"`
	Secret       bool     `json:"secret,omitempty" doc:"true if the home's words have asked for secrecy or become a secret case; only the street reads them and decides on them"`
	Hidden       bool     `json:"hidden,omitempty" doc:"true if the words are secret from the caller; words then holds a sentence that says so, and the remark has no case, danger, digest or unread_key"`
	Handled      bool     `json:"handled,omitempty" doc:"true if the remark is hidden and has been dealt with"`

	AnsweredAt    time.Time       `json:"-"`
	Stairwell     string          `json:"-"`
	AuthorID      string          `json:"-"` // empty for a paper
	IsOwnersPaper bool            `json:"-"`
	answers       opinion.Answers // all answers of the form
	homeHasTask   bool
	responseID    string // empty for a waiting or replaced answer
}

// Remarks is a page of the survey responses that express dissatisfaction or have free text. Those that mention a danger
// (险情) come first, then the dissatisfied, then the rest, each in door-to-door order.
type Remarks struct {
	Items        []Remark `json:"items"`
	Total        int      `json:"total"`
	Dissatisfied int      `json:"dissatisfied" doc:"the number of remarks, out of total, whose grade is dissatisfied or very dissatisfied"`
	Unread       int      `json:"unread,omitempty" doc:"the number of remarks, out of total, that have an unread_key"`
	FirstUnread  int      `json:"first_unread,omitempty" doc:"the position of the first such remark in the whole list, counted from 1"`
	Graded       string   `json:"graded,omitempty" doc:"the code of the question from which each item's grade is taken"`
	Erased       []Remark `json:"erased_dangers,omitempty" doc:"the homes whose remark mentioned a danger and was replaced or erased before staff decided on it"`

	outcomes map[string]model.SurveyRemark // by digest
	unsorted []Remark                      // in door-to-door order, with the homes that are not listed
}

// WaitingForm is the content of a survey answer from an unverified resident, which no clerk has accepted or rejected.
type WaitingForm struct {
	AuthorID   string
	Answers    opinion.Answers
	AnsweredAt time.Time
}

// listsRemarks reports whether a survey has a list of remarks. That of a poll's questionnaire or of an anonymous survey
// has only the dangers (险情).
func listsRemarks(v *model.Survey) bool {
	return isReadByDoor(v) || v.MotionID != "" || v.Anonymous
}

// ListRemarks returns a page of a survey's dissatisfied homes and free-text remarks, and records the reading in the
// audit log.
func (s *Service) ListRemarks(ctx context.Context, caller model.Caller, v *model.Survey,
	p registry.Page) (list Remarks, err error) {
	if !listsRemarks(v) {
		return Remarks{}, errNotByDoor
	}
	var k *secrets
	err = s.DB.ReadSnapshot(ctx, func(db *gorm.DB) (err error) {
		list, k, err = s.readRemarksAndSecrets(db, v)
		return err
	})
	if err != nil {
		return Remarks{}, err
	}
	list = k.showRemarks(caller, list)
	list.Items = list.Items[min(p.Offset, list.Total):min(p.Offset+p.Limit, list.Total)]
	for i := range list.Items {
		r := &list.Items[i]
		r.CaseNumber = k.cases[r.CaseID].Number
		if readsSecrets(caller) && len(r.Words) > 0 {
			r.Secret = k.isSecret(r.PropertyID, r.answers)
		}
	}
	switch {
	case isReadByDoor(v):
		return list, s.recordAccess(ctx, caller, v, "read response", "不满意和留了话的各户，含房号")
	case list.Total+len(list.Erased) > 0:
		return list, s.recordAccess(ctx, caller, v, "read response", "可能有险情的留言")
	}
	return list, nil
}

// readRemarks returns all remarks of a survey with their outcomes, or those of one home if home is not empty.
func (s *Service) readRemarks(db *gorm.DB, v *model.Survey, home string) (Remarks, error) {
	asked, err := Questions(v)
	if err != nil {
		return Remarks{}, err
	}
	questions := listReadByDoor(asked)
	var all []Remark
	switch {
	case v.Anonymous:
		all, err = s.readAnonymousDangers(db, v, questions)
	case v.MotionID != "":
		all, err = s.readPollDangers(db, v, home, questions)
	default:
		all, err = s.readWritten(db, v, home, questions)
	}
	if err != nil {
		return Remarks{}, err
	}
	outcomes, err := readOutcomes(db, v.ID, home)
	if err != nil {
		return Remarks{}, err
	}
	for i := range all {
		r := &all[i]
		if len(r.Words) == 0 {
			continue
		}
		r.Digest = s.digestRemark(v.ID, r.PropertyID, r.Words)
		outcome, isStored := outcomes[r.Digest]
		isSettled := isStored && outcome.DangerAt == nil
		r.CaseID = outcome.ComplaintID
		r.NoDanger = outcome.NoDanger
		r.IsTask = r.Danger && r.homeHasTask && !isSettled
	}
	list := sortRemarks(all)
	if v.Anonymous {
		list.Erased = listWordlessTasks(v, all, outcomes)
	} else {
		list.Erased = s.listErasedDangers(v.ID, all)
	}
	if isReadByDoor(v) {
		list.Graded = findGraded(questions).Code
	}
	list.outcomes = outcomes
	list.unsorted = all
	return list, nil
}

// readWritten returns a Remark for every response to a survey, even a response without free text or a satisfaction
// grade. It also returns a Remark without text for every home that has not responded. An unverified resident's
// undecided answer is included only if it mentions a danger (险情), and a replaced one only if its words were unread.
// A non-empty home limits the result to that home.
func (s *Service) readWritten(db *gorm.DB, v *model.Survey, home string,
	questions []opinion.Question) ([]Remark, error) {
	waiting, err := s.ReadWaiting(db, v)
	if err != nil {
		return nil, err
	}
	doors, err := s.readDoorAnswers(db, v.ID, home)
	if err != nil {
		return nil, err
	}
	replaced, err := readReplacedWords(db, v.ID, home)
	if err != nil {
		return nil, err
	}
	var all []Remark
	for _, d := range mergeDoors(doors, replaced) {
		for _, form := range waiting[d.PropertyID] {
			if r := d.newRemark(questions, form.Answers, form.AnsweredAt); r.Danger {
				r.Waiting = true
				r.AuthorID = form.AuthorID
				all = append(all, r)
			}
		}
		delete(waiting, d.PropertyID) // A home may have further rows.
		r, err := s.readDoorRemark(questions, &d)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	return all, nil
}

func (s *Service) readDoorRemark(questions []opinion.Question, d *doorAnswer) (_ Remark, err error) {
	var answers opinion.Answers
	if d.ID != "" {
		if answers, err = s.answersOf(&d.SurveyResponse); err != nil {
			return Remark{}, err
		}
	}
	r := d.newRemark(questions, answers, d.AnsweredAt)
	r.AuthorID = d.AuthorID
	r.IsOwnersPaper = d.Channel == model.SurveyAtDoor && d.Relation == model.RelationOwner
	r.UnreadKey = newUnreadKey(&d.SurveyResponse)
	r.Replaced = d.IsReplaced
	if !r.Replaced {
		r.responseID = d.ID
		r.setGrade(findGraded(questions), answers)
	}
	return r, nil
}

func (r *Remark) setGrade(graded opinion.Question, answers opinion.Answers) {
	if grade, isGiven := answers[graded.Code]; isGiven {
		r.Grade = opinion.FormatAnswer(&graded, grade)
		r.Dissatisfied = grade.Text == "dissatisfied" || grade.Text == "very_dissatisfied"
	}
}

// findGraded returns the satisfaction question that identifies dissatisfied respondents, or the zero value if there is
// no usable one.
func findGraded(questions []opinion.Question) opinion.Question {
	i := opinion.FindSatisfaction(questions)
	if i < 0 || questions[i].GradeConflict() != "" {
		return opinion.Question{}
	}
	return questions[i]
}

func (d *doorAnswer) newRemark(questions []opinion.Question, answers opinion.Answers, written time.Time) Remark {
	return Remark{PropertyID: d.PropertyID, EstateID: d.EstateID, Estate: d.Estate, Label: d.Door,
		Stairwell: d.Stairwell, Words: listWords(questions, answers), AnsweredAt: written, answers: answers,
		Danger: len(listDangerWords(questions, answers, written)) > 0, homeHasTask: d.DangerAt != nil}
}

func listWords(questions []opinion.Question, answers opinion.Answers) (words []string) {
	for _, q := range questions {
		if text := strings.TrimSpace(answers[q.Code].Text); q.Type == opinion.Text && text != "" {
			words = append(words, text)
		}
	}
	return words
}

// sortRemarks selects, orders and counts the survey responses that staff should read. Responses that mention a danger
// (险情) come first, then those that express dissatisfaction, then the others that have free text. The remaining
// responses are dropped.
func sortRemarks(all []Remark) (list Remarks) {
	var dangers, dissatisfied, others []Remark
	for _, r := range all {
		if r.Dissatisfied {
			list.Dissatisfied++
		}
		switch {
		case r.Danger:
			dangers = append(dangers, r)
		case r.Dissatisfied:
			dissatisfied = append(dissatisfied, r)
		case len(r.Words) > 0:
			others = append(others, r)
		}
	}
	list.Items = slices.Concat(dangers, dissatisfied, others)
	list.Total = len(list.Items)
	for i, r := range slices.Backward(list.Items) {
		if r.UnreadKey != "" {
			list.Unread++
			list.FirstUnread = i + 1
		}
	}
	return list
}

// listErasedDangers returns a Remark without text for each home where staff must still check a danger (险情), but no
// remark shows that task. This happens when the answer that reported the danger was replaced or erased. The Remark
// keeps the task listed.
func (s *Service) listErasedDangers(surveyID string, all []Remark) (erased []Remark) {
	isListed := map[string]bool{}
	for _, r := range all {
		if r.IsTask {
			isListed[r.PropertyID] = true
		}
	}
	for _, r := range all {
		if r.homeHasTask && !isListed[r.PropertyID] {
			erased = append(erased, Remark{PropertyID: r.PropertyID, EstateID: r.EstateID, Estate: r.Estate,
				Label: r.Label, Digest: s.digestRemark(surveyID, r.PropertyID, nil), IsTask: true})
			isListed[r.PropertyID] = true
		}
	}
	return erased
}
