package voting

import (
	"cmp"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

const mostQuestions = 12

// fillQuestions validates the questions (议题) in the draft of an owners' assembly (业主大会), and sets them on m. It copies
// the questions' ids from the draft unchecked; assembly.StoreQuestions checks them later.
func (s *Service) fillQuestions(db *gorm.DB, m *model.Motion, d Draft) error {
	if len(d.Motions) == 0 || len(d.Motions) > mostQuestions {
		return fault.InvalidField("body.motions", "一次业主大会应有 1 至 12 项议题")
	}
	m.Method, m.Questions = vote.Assembly, nil
	var agenda []string
	for i, asked := range d.Motions {
		asked.Unfinished = d.Unfinished
		q, err := s.newQuestion(db, m, asked)
		if err != nil {
			return motion.RelocateFieldErrors(err, "body.", fmt.Sprintf("body.motions[%d].", i))
		}
		m.Questions, agenda = append(m.Questions, q), append(agenda, fmt.Sprintf("%d. %s", i+1, q.Title))
	}
	m.Text = cmp.Or(d.Text, strings.Join(agenda, "\n"))
	m.Question = fmt.Sprintf("%s，请您定%d件事", m.Title, len(m.Questions))
	return nil
}

func (s *Service) newQuestion(db *gorm.DB, assembly *model.Motion, d Draft) (model.Question, error) {
	if d.Kind != model.Ordinary && d.Kind != model.Special || d.Method == vote.Assembly {
		return model.Question{}, fault.InvalidField("body.kind", "业主大会的议题须是业主共同决定的事项")
	}
	if err := checkSubject(d); err != nil {
		return model.Question{}, err
	}
	m := &model.Motion{EstateID: assembly.EstateID, ScopeLabel: assembly.ScopeLabel, Kind: d.Kind, Title: d.Title,
		ScopeID: assembly.ScopeID, Subject: cmp.Or(d.Subject, "other")}
	err := s.fillContest(db, m, d)
	return model.Question{ID: d.ID, Kind: m.Kind, Subject: m.Subject, Title: d.Title, Text: d.Text, Summary: d.Summary,
		Question: cmp.Or(d.Question, questionOf(m)), Method: m.Method, Contest: m.Contest}, err
}

// fillContest sets a draft's voting method, options and seats on m, whose scope must already be set.
func (s *Service) fillContest(db *gorm.DB, m *model.Motion, d Draft) error {
	m.Method, m.Contest = cmp.Or(d.Method, vote.YesNo), d.Contest
	if err := s.Assembly.FillContest(db, m, len(d.Items) > 0, d.Unfinished); err != nil {
		return err
	}
	return s.fillReplaces(db, m, d.Replaces)
}

// optionQuestions holds, for some subjects, the default question of a motion that has options.
var optionQuestions = map[model.Subject]string{
	"committee":       "您选谁当业主委员会委员？",
	"hire_manager":    "您选哪一家来管小区？",
	"management_mode": "您选哪一种管理方式？",
	"scheme":          "您选哪一个改造方案？",
	"lift":            "您选哪一个电梯方案？",
}
