package surveys

import (
	"context"
	"fmt"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
)

// TextAnswer is one free-text answer to a survey question.
type TextAnswer struct {
	Question string `json:"question"`
	Building string `json:"building,omitempty" doc:"the name of the respondent's building; omitted for an anonymous survey"`
	Text     string `json:"text"`

	buildingID string
}

// Texts returns a page of a survey's free-text answers. If the argument question is not empty, it returns only the
// answers to the question with that code. The argument holds is a search string that each answer must contain. It
// returns no answers for an anonymous survey that is running or has too few. Free text is stored encrypted, so every
// response that has any is decrypted.
func (s *Service) Texts(ctx context.Context, caller model.Caller, v *model.Survey, question, holds string,
	p registry.Page) ([]TextAnswer, int64, error) {
	questions, err := Questions(v)
	if err != nil {
		return nil, 0, err
	}
	var found []TextAnswer
	err = s.eachReadable(s.DB.Read(ctx), caller, v, " AND sealed <> ''", func(one reply) {
		for _, q := range questions {
			value, given := one.answers[q.Code]
			if q.Type != opinion.Text || !given || question != "" && q.Code != question || !strings.Contains(value.Text, holds) {
				continue
			}
			said := TextAnswer{Question: q.Code, Text: value.Text}
			if !v.Anonymous {
				said.buildingID = one.sliceKey(ByBuilding)
			}
			found = append(found, said)
		}
	})
	if err != nil {
		return nil, 0, err
	}
	page := found[min(p.Offset, len(found)):min(p.Offset+p.Limit, len(found))]
	return page, int64(len(found)), s.nameBuildings(ctx, page)
}

const buildingNames = `SELECT b.id, CONCAT(e.name, b.label) AS label FROM buildings b
JOIN estates e ON e.id = b.estate_id WHERE b.id IN ?`

func (s *Service) nameBuildings(ctx context.Context, answers []TextAnswer) error {
	ids := slicex.Map(answers, func(a TextAnswer) string { return a.buildingID })
	names, err := store.ReadNames(s.DB.Read(ctx), buildingNames, ids)
	if err != nil {
		return fmt.Errorf("name the buildings of answers: %w", err)
	}
	for i, a := range answers {
		answers[i].Building = names[a.buildingID]
	}
	return nil
}
