package privacy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/vote"
)

// motionForm selects the formColumns of the motion with the alias m.
const motionForm = "m.items AS form_items, m.contest AS form_contest, m.questions AS form_motions"

// formColumns hold what a ballot or survey asked. They are read to put the answers into words, and are no part of the
// copy.
var formColumns = []string{"form_items", "form_contest", "form_motions", "form_questions"}

// filledForm is what a resident marked on a ballot or answered in a survey, with the questions.
type filledForm struct {
	Choice  vote.Choice
	Items   []string
	Answers opinion.Answers

	marks     []vote.Mark
	motion    model.Motion
	questions []opinion.Question
}

// takeAnswers describes the marks and answers in a record. It also returns the record without the columns that they
// came from.
func takeAnswers(row record) ([]Fact, record, error) {
	var f filledForm
	parts := map[string]any{"content": &f, "items": &f.Items, "marks": &f.marks, "form_items": &f.motion.Items,
		"form_contest": &f.motion.Contest, "form_motions": &f.motion.Questions, "form_questions": &f.questions}
	columns := slices.Sorted(maps.Keys(parts))
	if _, isResponse := row["answers"]; isResponse {
		// The encrypted words are decoded last, because answers holds only placeholders for them.
		parts["answers"] = &f.Answers
		parts["words"] = &f.Answers
		columns = append(columns, "answers", "words")
	}
	rest := maps.Clone(row)
	for _, column := range columns {
		delete(rest, column)
		text := readText(row, column)
		if text == "" {
			continue
		}
		if err := json.Unmarshal([]byte(text), parts[column]); err != nil {
			return nil, nil, fmt.Errorf("decode %s: %w", column, err)
		}
	}
	if f.Choice != "" {
		rest["choice"] = f.Choice
	}
	if len(f.marks) > 0 {
		delete(rest, "choice")
	}
	return slices.Concat(f.describeMarks(), f.describeItems(), f.describeAnswers()), rest, nil
}

func (f *filledForm) describeMarks() (facts []Fact) {
	for _, mark := range f.marks {
		asked := model.Question{Contest: f.motion.Contest}
		for _, q := range f.motion.Questions {
			if q.ID == mark.MotionID {
				asked = q
			}
		}
		var chosen []string
		for _, option := range asked.Contest.Options {
			if slices.Contains(mark.Options, option.Code) {
				chosen = append(chosen, option.Label)
			}
		}
		said := cmp.Or(strings.Join(chosen, "、"), ownWords["choice"][string(mark.Choice)], UnknownCode)
		if asked.Title != "" {
			said = asked.Title + "：" + said
		}
		facts = append(facts, Fact{"选的", roster.MaskNumbersIn(said)})
	}
	return facts
}

func (f *filledForm) describeItems() []Fact {
	var chosen []string
	for _, item := range f.motion.Items {
		if slices.Contains(f.Items, item.Code) {
			chosen = append(chosen, item.Label)
		}
	}
	if len(chosen) == 0 {
		return nil
	}
	return []Fact{{"勾选的", strings.Join(chosen, "、")}}
}

func (f *filledForm) describeAnswers() (facts []Fact) {
	for _, q := range f.questions {
		if value, isGiven := f.Answers[q.Code]; isGiven {
			said := cmp.Or(opinion.FormatAnswer(&q, value), "（已经删除）")
			facts = append(facts, Fact{"问", q.Title()}, Fact{"答", said})
		}
	}
	return facts
}
