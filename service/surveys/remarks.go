package surveys

import (
	"context"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
)

// Remark is an answer that is dissatisfied or has words, with its door.
type Remark struct {
	PropertyID   string   `json:"property_id"`
	EstateID     string   `json:"estate_id"`
	Estate       string   `json:"estate"`
	Label        string   `json:"label"`
	Grade        string   `json:"grade,omitempty" doc:"in the words of the overall question, else of the first satisfaction question"`
	Dissatisfied bool     `json:"dissatisfied,omitempty"`
	Words        []string `json:"words" doc:"the written answers, in the order of their questions"`
	Danger       bool     `json:"danger,omitempty" doc:"the words may name a danger"`
	Waiting      bool     `json:"waiting,omitempty" doc:"a waiting answer, which is listed only for a danger and has no grade"`
	CaseID       string   `json:"complaint_id,omitempty" doc:"a case that was filed since at this door, or with these words in its stairwell"`
	CaseNumber   string   `json:"complaint_number,omitempty"`

	AnsweredAt time.Time `json:"-"`
	dangerAt   *time.Time
}

// Remarks is a page of remarks: dangers, the dissatisfied, then the others, each in walking order.
type Remarks struct {
	Items        []Remark `json:"items"`
	Total        int      `json:"total"`
	Dissatisfied int      `json:"dissatisfied" doc:"of the total"`
	Graded       string   `json:"graded,omitempty" doc:"the code of the question that the grades answer"`
	Erased       []Remark `json:"erased_dangers,omitempty" doc:"homes whose words named a danger, and were replaced or erased unread; returned once"`
}

// WaitingForm is the content of a waiting answer.
type WaitingForm struct {
	Answers    opinion.Answers
	AnsweredAt time.Time
}

// WaitingReader returns a survey's waiting answers by home.
type WaitingReader func(db *gorm.DB, surveyID string) (map[string][]WaitingForm, error)

// ListRemarks returns a page of a survey's remarks and logs that. It ends the tasks of the dangers that it returns.
func (s *Service) ListRemarks(ctx context.Context, caller model.Caller, v *model.Survey, readWaiting WaitingReader,
	p registry.Page) (Remarks, error) {
	if !isReadByDoor(v) {
		return Remarks{}, errNotByDoor
	}
	asked, err := Questions(v)
	if err != nil {
		return Remarks{}, err
	}
	questions := listReadByDoor(asked)
	var all []Remark
	err = s.DB.ReadAtOnce(ctx, func(db *gorm.DB) error {
		waiting, err := readWaiting(db, v.ID)
		if err == nil {
			all, err = s.readRemarks(db, v, questions, waiting)
		}
		return err
	})
	if err != nil {
		return Remarks{}, err
	}
	list := sortRemarks(all)
	list.Graded = findGraded(questions).Code
	list.Items = list.Items[min(p.Offset, list.Total):min(p.Offset+p.Limit, list.Total)]
	noted := map[string]time.Time{}
	for _, r := range slices.Concat(list.Items, list.Erased) {
		if r.dangerAt != nil {
			noted[r.PropertyID] = *r.dangerAt
		}
	}
	return list, store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := markDangersRead(tx, v.ID, noted); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ExportSurveys, v, "read response", "不满意和留了话的各户，含房号")
	})
}

// readRemarks returns a row for each response, each home without one, and each waiting answer that names a danger.
func (s *Service) readRemarks(db *gorm.DB, v *model.Survey, questions []opinion.Question,
	waiting map[string][]WaitingForm) ([]Remark, error) {
	graded := findGraded(questions)
	doors, err := s.readDoorAnswers(db, v.ID)
	if err != nil {
		return nil, err
	}
	var all []Remark
	for _, d := range doors {
		for _, form := range waiting[d.PropertyID] {
			if r := d.newRemark(questions, form.Answers, form.AnsweredAt); r.Danger {
				r.Waiting = true
				all = append(all, r)
			}
		}
		var answers opinion.Answers
		if d.ID != "" {
			if answers, err = s.answersOf(&d.SurveyResponse); err != nil {
				return nil, err
			}
		}
		r := d.newRemark(questions, answers, d.AnsweredAt)
		if grade, isGiven := answers[graded.Code]; isGiven {
			r.Grade = opinion.Say(&graded, grade)
			r.Dissatisfied = grade.Text == "dissatisfied" || grade.Text == "very_dissatisfied"
		}
		all = append(all, r)
	}
	return all, nil
}

// findGraded returns the question that tells who is dissatisfied, or the zero value.
func findGraded(questions []opinion.Question) opinion.Question {
	i := opinion.FindSatisfaction(questions)
	if i < 0 || questions[i].GradeConflict() != "" {
		return opinion.Question{}
	}
	return questions[i]
}

func (d *doorAnswer) newRemark(questions []opinion.Question, answers opinion.Answers, written time.Time) Remark {
	r := Remark{PropertyID: d.PropertyID, EstateID: d.EstateID, Estate: d.Estate, Label: d.Door,
		Danger: namesDanger(questions, answers, written), AnsweredAt: written, dangerAt: d.DangerAt}
	for _, q := range questions {
		if text := strings.TrimSpace(answers[q.Code].Text); q.Type == opinion.Text && text != "" {
			r.Words = append(r.Words, text)
		}
	}
	return r
}

// sortRemarks orders and counts the rows that have something to say.
func sortRemarks(all []Remark) (list Remarks) {
	var dangers, dissatisfied, others []Remark
	showsDanger := map[string]bool{}
	for _, r := range all {
		if r.Dissatisfied {
			list.Dissatisfied++
		}
		switch {
		case r.Danger:
			dangers = append(dangers, r)
			showsDanger[r.PropertyID] = true
		case r.Dissatisfied:
			dissatisfied = append(dissatisfied, r)
		case len(r.Words) > 0:
			others = append(others, r)
		}
	}
	for _, r := range all {
		if r.dangerAt != nil && !showsDanger[r.PropertyID] {
			list.Erased = append(list.Erased, r)
			showsDanger[r.PropertyID] = true
		}
	}
	list.Items = slices.Concat(dangers, dissatisfied, others)
	list.Total = len(list.Items)
	return list
}
