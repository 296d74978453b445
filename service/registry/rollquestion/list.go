package rollquestion

import (
	"context"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/service/registry"
)

// Service lists the questions of the roll and stores answers to them.
type Service struct{ *registry.Service }

// RollQuestion is a question of the roll about one home, or for the kind same_owner about several.
type RollQuestion struct {
	Kind        model.RollQuestionKind `json:"kind" enum:"@roll_question"`
	PropertyIDs []string               `json:"property_ids" doc:"the homes in question. Of homes that an earlier answer has joined, only the first is listed"`
	Homes       []AskedHome            `json:"homes" doc:"the same homes, for display"`
}

// AskedHome is a home of a RollQuestion, as a clerk sees it.
type AskedHome struct {
	PropertyID   string `json:"property_id"`
	Label        string `json:"label"`
	OwnersMasked string `json:"owners_masked" doc:"the masked names of the owners; in an open is_owner question, of those in question"`
	Words        string `json:"words,omitempty" doc:"for common_room: the words that suggest a common room, such as 配电室"`
}

// AnsweredQuestion is a question with the answer that holds at present.
type AnsweredQuestion struct {
	RollQuestion
	Yes bool `json:"yes"`
}

// RollQuestions holds a whole estate's open questions and present answers.
type RollQuestions struct {
	Questions []RollQuestion     `json:"questions"`
	Answers   []AnsweredQuestion `json:"answers"`
}

// ReadQuestions returns an estate's open questions and present answers.
func (s *Service) ReadQuestions(ctx context.Context, estateID string) (RollQuestions, error) {
	e, err := ReadEstate(s.DB.Read(ctx), s.Vault, estateID, nil)
	if err != nil {
		return RollQuestions{}, err
	}
	voting := slices.DeleteFunc(slices.Clone(e.ids), func(id string) bool { return e.homes[id].Use.Accessory() })
	o := RollQuestions{Questions: e.ListQuestions(voting), Answers: e.listAnswers()}
	for _, id := range e.ids { // a questioned owner cannot be verified, whether or not her property votes
		if h := e.homes[id]; h.Use.Accessory() && len(h.listQuestioned()) > 0 {
			o.Questions = append(o.Questions, e.newQuestion(model.AskIsOwner, id))
		}
	}
	return o, nil
}

// ListQuestions returns the open questions of a roll that consists of the given homes. Those about single homes come
// first, because their answers can settle the others.
func (e *Estate) ListQuestions(roll []string) (open []RollQuestion) {
	for _, id := range roll {
		h := e.homes[id]
		if _, isAnswered := h.findCommonAnswer(); !isAnswered && !h.Use.Accessory() && h.findCommonWords() != "" {
			open = append(open, e.newQuestion(model.AskCommonRoom, id))
		}
		if len(h.listQuestioned()) > 0 {
			open = append(open, e.newQuestion(model.AskIsOwner, id))
		}
	}
	for _, ids := range e.ListOpen(roll) {
		open = append(open, e.newQuestion(model.AskSameOwner, ids...))
	}
	return open
}

func (e *Estate) listAnswers() (answers []AnsweredQuestion) {
	for _, id := range e.ids {
		if a, isAnswered := e.homes[id].findCommonAnswer(); isAnswered {
			answers = append(answers, AnsweredQuestion{RollQuestion: e.newQuestion(a.Kind, id), Yes: a.Yes})
		}
		if a, isAnswered := e.homes[id].findOwnerAnswer(); isAnswered {
			answers = append(answers, AnsweredQuestion{RollQuestion: e.newQuestion(a.Kind, id), Yes: a.Yes})
		}
	}
	for _, ids := range e.ListJoined(e.ids) {
		answers = append(answers, AnsweredQuestion{RollQuestion: e.newQuestion(model.AskSameOwner, ids...), Yes: true})
	}
	for _, ids := range e.ListApart(e.ids) {
		answers = append(answers, AnsweredQuestion{RollQuestion: e.newQuestion(model.AskSameOwner, ids...)})
	}
	return answers
}

func (e *Estate) newQuestion(kind model.RollQuestionKind, ids ...string) RollQuestion {
	q := RollQuestion{Kind: kind, PropertyIDs: ids}
	for _, id := range ids {
		h := e.homes[id]
		showsAll := kind != model.AskIsOwner || len(h.listQuestioned()) == 0
		var names []string
		for _, o := range h.owners {
			if showsAll || o.IsQuestioned {
				names = append(names, o.NameMasked)
			}
		}
		asked := AskedHome{PropertyID: id, Label: h.Label, OwnersMasked: strings.Join(names, "、")}
		if kind == model.AskCommonRoom {
			asked.Words = h.findCommonWords()
		}
		q.Homes = append(q.Homes, asked)
	}
	return q
}
