package surveys

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/service/document"
	"gongdi/service/support/identity"
)

// byDoorNotice tells residents that staff read the answers by door number. It is appended to the survey's introduction,
// which every mini-program release shows and the paper form prints.
const byDoorNotice = "本问卷记名，工作人员会按房号查看、导出回答，以便处理。"

var errNotByDoor = fault.New(fault.Conflict, "survey_not_by_door", "这份问卷没有告知居民会按户导出，不能导出房号")

func (d Draft) completeIntro() string {
	intro := strings.TrimSpace(strings.ReplaceAll(d.Intro, byDoorNotice, ""))
	if d.ByDoor {
		intro += "\n" + byDoorNotice
	}
	return strings.TrimSpace(intro)
}

const answersByDoor = `SELECT e.name AS estate, p.label AS door, r.id, r.relation, r.channel, r.answers, r.sealed,
r.answered_at, r.version, r.unread_since, h.property_id, p.estate_id, h.danger_at,
CONCAT(b.label, u.label) AS stairwell,
CASE WHEN r.channel = 'accepted' THEN (SELECT w.resident_id FROM waiting_answers w WHERE w.entry_id = r.id)
ELSE r.resident_id END AS author_id
FROM survey_homes h JOIN properties p ON p.id = h.property_id JOIN estates e ON e.id = p.estate_id
JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id
LEFT JOIN survey_responses r%s ON r.survey_id = h.survey_id AND r.property_id = h.property_id
WHERE h.survey_id = @survey%s ORDER BY e.name, e.id, b.sort_key, u.sort_key, p.sort_key, p.id, r.id`

type doorAnswer struct {
	model.SurveyResponse
	Estate, Door, Stairwell string
	AuthorID                string // the account that answered on a phone
	DangerAt                *time.Time
	IsReplaced              bool
}

// replacedByDoor selects, like answersByDoor, the replaced responses whose words stay in the list of remarks. Their
// homes may have left the survey.
const replacedByDoor = `SELECT e.name AS estate, p.label AS door, r.response_id AS id, r.relation, r.channel, r.answers,
r.sealed, r.answered_at, r.version, r.unread_since, r.property_id, p.estate_id, h.danger_at, 1 AS is_replaced,
CONCAT(b.label, u.label) AS stairwell,
CASE WHEN r.channel = 'accepted' THEN (SELECT w.resident_id FROM waiting_answers w WHERE w.entry_id = r.response_id)
ELSE r.resident_id END AS author_id
FROM replaced_responses r JOIN properties p ON p.id = r.property_id JOIN estates e ON e.id = p.estate_id
JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id
LEFT JOIN survey_homes h ON h.survey_id = r.survey_id AND h.property_id = r.property_id
WHERE r.survey_id = @survey AND r.is_listed = 1 AND @home IN ('', r.property_id) ORDER BY r.answered_at, r.id`

func readReplacedWords(db *gorm.DB, surveyID, home string) ([]doorAnswer, error) {
	return store.All[doorAnswer](db, "the replaced remarks of survey "+surveyID, replacedByDoor,
		map[string]any{"survey": surveyID, "home": home})
}

// mergeDoors puts each replaced response before the first row of its home in doors, or at the end if there is none.
func mergeDoors(doors, replaced []doorAnswer) []doorAnswer {
	byHome := slicex.GroupBy(replaced, func(d doorAnswer) string { return d.PropertyID })
	all := make([]doorAnswer, 0, len(doors)+len(replaced))
	for _, d := range doors {
		all = append(all, byHome[d.PropertyID]...)
		all = append(all, d)
		delete(byHome, d.PropertyID)
	}
	return append(all, slicex.Filter(replaced, func(d doorAnswer) bool { return byHome[d.PropertyID] != nil })...)
}

// readDoorAnswers returns a survey's homes in the order of their addresses: one row for each response, and one for a
// home without any. If home is not empty, it returns only that home.
func (s *Service) readDoorAnswers(db *gorm.DB, surveyID, home string) ([]doorAnswer, error) {
	only := ""
	if home != "" {
		only = " AND h.property_id = @home"
	}
	// SQLite would otherwise read all of the survey's responses for each home.
	query := fmt.Sprintf(answersByDoor, s.DB.ForceIndex("survey_responses_property"), only)
	return store.All[doorAnswer](db, "the doors of survey "+surveyID, query,
		map[string]any{"survey": surveyID, "home": home})
}

// isReadByDoor reports whether staff may read a survey's answers by door number, which requires that its introduction
// told residents so.
func isReadByDoor(v *model.Survey) bool {
	return v.ByDoor && !v.Anonymous && strings.Contains(v.Intro, byDoorNotice)
}

// listReadByDoor returns the survey questions whose answers staff may see home by home. It omits sensitive questions,
// and questions whose display depends on the answer to an omitted one.
func listReadByDoor(all []opinion.Question) (questions []opinion.Question) {
	isLeftOut := map[string]bool{}
	for _, q := range all {
		followsLeftOut := q.ShowIf != nil && isLeftOut[q.ShowIf.Question]
		isLeftOut[q.Code] = q.Sensitive || followsLeftOut
		if !isLeftOut[q.Code] {
			questions = append(questions, q)
		}
	}
	return questions
}

// ExportByDoor writes each home's answers to w as a spreadsheet (逐户答卷), as text and in door-to-door order. Sensitive
// questions are left out. It records the export in the audit log.
func (s *Service) ExportByDoor(ctx context.Context, caller model.Caller, v *model.Survey, w io.Writer) error {
	if !isReadByDoor(v) {
		return errNotByDoor
	}
	all, err := Questions(v)
	if err != nil {
		return err
	}
	heads := []document.Head{{Name: "小区", Width: 18}, {Name: "房屋", Width: 18}, {Name: "填写人", Width: 10},
		{Name: "填写方式", Width: 12}, {Name: "填写日期", Width: 16}}
	questions := listReadByDoor(all)
	for i, number := range opinion.Numbers(all) {
		q := all[i]
		if slices.ContainsFunc(questions, func(read opinion.Question) bool { return read.Code == q.Code }) {
			heads = append(heads, document.Head{Name: number + " " + q.Title(), Width: 28})
		}
	}
	doors, err := s.readDoorAnswers(s.DB.Read(ctx), v.ID, "")
	if err != nil {
		return err
	}
	k, err := s.readSecrets(s.DB.Read(ctx), v, "")
	if err != nil {
		return err
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	err = document.WriteList(w, "逐户答卷", from, heads,
		func(add func(...any)) error { return s.addDoorRows(add, caller, k, doors) })
	if err != nil {
		return err
	}
	return s.recordAccess(ctx, caller, v, "export", "逐户答卷，含房号")
}

func (s *Service) addDoorRows(add func(...any), caller model.Caller, k *secrets, doors []doorAnswer) error {
	questions := listReadByDoor(k.questions)
	for _, d := range doors {
		if d.ID == "" {
			add(d.Estate, d.Door, "无答卷")
			continue
		}
		answers, err := s.answersOf(&d.SurveyResponse)
		if err != nil {
			return err
		}
		answers, _ = k.show(caller, d.PropertyID, answers)
		row := []any{d.Estate, d.Door, sliceWords[string(d.Relation)], sliceWords[string(d.Channel)],
			quantity.DateOf(d.AnsweredAt)}
		for _, q := range questions {
			words := answers[q.Code].Text
			if value, given := answers[q.Code]; given && q.Type != opinion.Text {
				words = opinion.FormatAnswer(&q, value)
			}
			row = append(row, words)
		}
		add(row...)
	}
	return nil
}
