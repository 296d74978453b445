package surveys

import (
	"cmp"
	"context"
	_ "embed" // the templates
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/service/document"
	"gongdi/service/support/identity"
	"gongdi/service/waiting/answercount"
)

//go:embed templates.json
var templateData []byte

// Template is a built-in questionnaire from which staff can start a new survey.
type Template struct {
	Code      string             `json:"code"`
	Title     string             `json:"title"`
	Intro     string             `json:"intro"`
	Unit      model.SurveyUnit   `json:"unit"`
	Questions []opinion.Question `json:"questions"`
}

// Templates returns the built-in questionnaires: the door-to-door survey of wishes (入户意愿调查表), satisfaction (改造满意度调查),
// long-term management (长效管理模式意愿), and one-page satisfaction (改造满意度问卷).
func Templates() ([]Template, error) {
	var out []Template
	if err := json.Unmarshal(templateData, &out); err != nil {
		return nil, fmt.Errorf("read the questionnaires: %w", err)
	}
	return out, nil
}

// newSurveyReport converts survey results to their printed form, with the comparison to an earlier round if there is
// one.
func newSurveyReport(r *Results, earlier *Comparison) document.SurveyReport {
	v := r.Survey
	out := document.SurveyReport{
		Title: v.Title, Audience: v.AudienceLabel, Base: r.Base, Responses: r.Responses, Rate: rateText(r.Rate),
		Withheld: sayWithheld(r),
		Period:   periodOf(v),
		Unit:     map[model.SurveyUnit]string{model.PerHousehold: "一户一表", model.PerPerson: "按人"}[v.Unit],
		Rule:     sayRateRule(r.Questions), Entered: sayEntered(r),
	}
	if v.Anonymous {
		out.Unit += "，匿名"
	}
	out.Earlier = earlierRound(earlier)
	questions := slicex.Map(r.Questions, func(f opinion.Figure) opinion.Question { return *f.Question })
	for i, f := range r.Questions {
		q := document.SurveyQuestion{Code: f.Question.Code, Type: typeWord(f.Question), Label: f.Question.Title(),
			Matrix: f.Question.Matrix, Row: f.Question.Label, Inline: f.Question.Inline,
			HasUnknownOption: f.Question.UnknownOption != "", IsGraded: f.Question.Type == opinion.Satisfaction,
			Valid: f.Valid, Unknown: f.Unknown, Missing: f.Missing, Condition: opinion.FormatCondition(questions, i)}
		for _, c := range f.Counts {
			if c.N == 0 && f.Question.IsWideScale() {
				continue
			}
			q.Options = append(q.Options, document.SurveyOption{Code: c.Code, Label: c.Label, N: c.N, Share: int64(c.Share)})
		}
		for _, m := range []struct {
			name, unit string
			value      *opinion.Hundredths
		}{{"满意率", "%", f.Rate}, {"满意度得分", "", f.Score}, {"平均数", f.Question.Unit, f.Mean},
			{"中位数", f.Question.Unit, f.Median}} {
			if m.value != nil {
				q.Marks = append(q.Marks, document.SurveyMark{Name: m.name, Value: decimalText(*m.value) + m.unit})
			}
		}
		if r.LacksRate && q.IsGraded {
			q.Marks = []document.SurveyMark{{Name: "满意率", Value: "不计算"}}
		}
		if f.Question.GradeConflict() != "" {
			q.Marks = []document.SurveyMark{{Name: "满意率", Value: "分级有误"}}
		}
		for i, p := range f.Places {
			if p.Named > 0 {
				q.Marks = append(q.Marks, document.SurveyMark{Name: fmt.Sprintf("排序第 %d", i+1),
					Value: fmt.Sprintf("%s（%d 分，首选 %d 次）", p.Label, p.Points, p.First)})
			}
		}
		out.Questions = append(out.Questions, q)
	}
	return out
}

// rateText returns a rate of response as it is printed, or "" for nil.
func rateText(rate *opinion.Hundredths) string {
	if rate == nil {
		return ""
	}
	return decimalText(*rate) + "%"
}

// BuildReport returns the printable report of a survey's results, with the caller as its author. It includes the
// comparison to an earlier round if there is one.
func (s *Service) BuildReport(ctx context.Context, caller model.Caller, r *Results,
	earlier *Comparison) (document.SurveyReport, error) {
	out := newSurveyReport(r, earlier)
	consent, err := s.ReadConsent(ctx, r, Unsliced)
	if err != nil {
		return out, err
	}
	out.Consent = newConsentReport(r.Survey, consent)
	phoned, err := answercount.Count(s.DB.Read(ctx),
		answercount.Filter{MotionID: r.Survey.MotionID, SurveyID: r.Survey.ID}, s.Now())
	if err != nil {
		return out, err
	}
	out.PhoneAnswers = phoned.Describe()
	late, err := describeLate(s.DB.Read(ctx), r.Survey.ID)
	if err != nil {
		return out, err
	}
	out.Entered += late
	if r.Survey.IsCounting(s.Now()) && !r.Survey.Anonymous {
		out.Entered += "纸质问卷还在录入，还没有出结果，数字会变。"
	}
	if out.Estates, err = s.nameEstates(ctx, r.Survey); err != nil {
		return out, err
	}
	out.From, err = identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	return out, err
}

// Report writes a survey's results to w as an A4 PDF. It compares them with the survey whose ID is compare or, if that
// is empty, with the previous round.
func (s *Service) Report(ctx context.Context, caller model.Caller, v *model.Survey, compare string, w io.Writer) error {
	r, err := s.Results(ctx, v, Unsliced)
	if err != nil {
		return err
	}
	earlier, err := s.Compare(ctx, caller, r, compare)
	if err != nil {
		return err
	}
	report, err := s.BuildReport(ctx, caller, r, earlier)
	if err != nil {
		return err
	}
	return document.SurveyPDF(w, report)
}

func earlierRound(c *Comparison) *document.SurveyRound {
	if c == nil {
		return nil
	}
	v := c.Earlier.Survey
	out := &document.SurveyRound{
		Title: v.Title, Period: periodOf(v), Base: c.Earlier.Base, Responses: c.Earlier.Responses,
		Rate: rateText(c.Earlier.Rate), Few: c.Hidden,
	}
	if !c.SameRule {
		out.Rule = "两轮对中间一级是否计入满意的口径不同，不比较满意率。"
	}
	for _, change := range c.Changes {
		for _, m := range []struct {
			name, unit string
			pair       *opinion.Pair
		}{{"满意率", "%", change.Rate}, {"满意度得分", "", change.Score}, {"平均数", change.Question.Unit, change.Mean}} {
			if m.pair != nil {
				out.Changes = append(out.Changes, changeOf(change, m.name, m.unit, *m.pair))
			}
		}
		for _, s := range change.Shares {
			out.Changes = append(out.Changes, changeOf(change, s.Label, "%", s.Pair))
		}
	}
	return out
}

func changeOf(c opinion.Change, name, unit string, p opinion.Pair) document.SurveyChange {
	return document.SurveyChange{
		Code: c.Question.Code, Label: c.Question.Title(), Name: name, Valid: c.Valid, ValidBefore: c.ValidBefore,
		Now: decimalText(p.Now) + unit, Before: decimalText(p.Before) + unit, Change: int64(p.Change),
	}
}

func periodOf(v *model.Survey) string {
	period := quantity.DateOf(v.OpensAt).Words() + "至" + quantity.DateOf(v.EndsAt()).Words()
	if v.EndsAt().Before(v.ClosesAt) {
		period += "（提前截止）"
	}
	return period
}

func decimalText(h opinion.Hundredths) string {
	sign := ""
	if h < 0 {
		sign, h = "-", -h
	}
	return fmt.Sprintf("%s%d.%02d", sign, h/100, h%100)
}

// Export returns a survey's results, and its responses as rows of answer codes with free text verbatim. It records the
// export in the audit log, and calls progress after each response. For an anonymous survey, the rows name no estate or
// building. An anonymous survey yields no rows until it has closed with at least five responses.
func (s *Service) Export(ctx context.Context, caller model.Caller, v *model.Survey,
	progress func(done, total int64)) (*Results, document.CodedAnswers, error) {
	r, err := s.Results(ctx, v, Unsliced)
	if err != nil {
		return nil, document.CodedAnswers{}, err
	}
	questions, err := Questions(v)
	if err != nil {
		return nil, document.CodedAnswers{}, err
	}
	coded := document.CodedAnswers{}
	if !v.Anonymous {
		coded.Head = []string{"building", "unit", "floor_group", "relation", "channel"}
	}
	for _, q := range questions {
		coded.Head = append(coded.Head, q.Code)
	}
	names, err := s.placeNames(ctx, v.ID)
	if err != nil {
		return nil, coded, err
	}
	if !r.Hidden {
		err = s.eachReadable(s.DB.Read(ctx), caller, v, "", func(one reply) {
			coded.Rows = append(coded.Rows, codedRow(v, questions, names, one))
			progress(int64(len(coded.Rows)), max(int64(len(coded.Rows)), r.Counted))
		})
	}
	return r, coded, errors.Join(err, s.recordAccess(ctx, caller, v, "export", ""))
}

// homeWords maps the export columns that describe the respondent to their Chinese headings.
var homeWords = map[string]string{"building": "楼栋", "unit": "单元", "floor_group": "楼层", "relation": "填写人",
	"channel": "填写方式"}

// WriteBook writes a survey's figures, responses and code book as .xlsx. The columns about the respondent are in
// Chinese text; the answers use the code book's codes.
func WriteBook(w io.Writer, r document.SurveyReport, c document.CodedAnswers) error {
	worded := document.CodedAnswers{Head: slices.Clone(c.Head)}
	for i, head := range c.Head {
		worded.Head[i] = cmp.Or(homeWords[head], head)
	}
	for _, row := range c.Rows {
		row = slices.Clone(row)
		for i, head := range c.Head {
			if homeWords[head] != "" {
				row[i] = cmp.Or(sliceWords[row[i]], row[i])
			}
		}
		worded.Rows = append(worded.Rows, row)
	}
	return document.SurveyBook(w, r, worded)
}

const partNames = `SELECT DISTINCT h.building_id AS id, CONCAT(e.name, b.label) AS label FROM survey_homes h
JOIN buildings b ON b.id = h.building_id
JOIN estates e ON e.id = h.estate_id WHERE h.survey_id = @id UNION SELECT DISTINCT u.id, u.label FROM survey_homes h
JOIN units u ON u.id = h.unit_id WHERE h.survey_id = @id`

func (s *Service) placeNames(ctx context.Context, surveyID string) (map[string]string, error) {
	names, err := store.ReadNames(s.DB.Read(ctx), partNames, map[string]any{"id": surveyID})
	if err != nil {
		return nil, fmt.Errorf("name the parts of survey %s: %w", surveyID, err)
	}
	return names, nil
}

func codedRow(v *model.Survey, questions []opinion.Question, names map[string]string, one reply) []string {
	var row []string
	if !v.Anonymous {
		row = append(row, names[one.sliceKey(ByBuilding)], names[one.sliceKey(ByUnit)], one.sliceKey(ByFloorGroup),
			one.sliceKey(ByRelation), one.sliceKey(ByChannel))
	}
	shown := opinion.Shown(questions, one.answers)
	for i, q := range questions {
		value, given := one.answers[q.Code]
		switch {
		case !shown[i]:
			row = append(row, "NA")
		case !given:
			row = append(row, "")
		case value.Kind == opinion.List:
			row = append(row, strings.Join(value.Codes, "|"))
		case value.Kind == opinion.Numeral:
			row = append(row, value.Number.String())
		case value.Kind == opinion.Flag:
			row = append(row, fmt.Sprint(value.Yes))
		default:
			row = append(row, value.Text)
		}
	}
	return row
}
