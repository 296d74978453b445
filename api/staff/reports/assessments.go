package reports

import (
	"context"
	"io"
	"strings"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/assess"
	"gongdi/service/assessment"
)

func (h *handlers) registerAssessments(a *api.API) {
	const tag = "考核"
	api.HandleOn(a, h.onPeriod(staff.GetRoute("/assessments/{period}", tag,
		"the assessment of a month or a quarter; an assessed unit gets only its own row",
		model.ReadAssessments)), h.showAssessment)
	api.HandleOn(a, h.onPeriod(staff.GetRoute("/assessments/{period}/bulletin.pdf", tag,
		"the frozen assessment as a circular", model.ConductAssessments)), h.assessmentBulletin)
	freeze := h.onPeriod(staff.PostRoute("/assessments/{period}/freeze", tag,
		"freeze an assessment's figures; freezing again needs a reason and makes a new version", model.ConductAssessments))
	api.HandleOn(a, freeze, h.freezeAssessment)
	api.HandleOn(a, h.onPeriod(staff.PostRoute("/assessments/{period}/objection", tag,
		"object to one's unit's assessment, once", model.ObjectAssessments)), h.objectAssessment)
	answer := staff.PostRoute("/assessments/{period}/objections/{objection_id}/answer", tag,
		"give the final answer to an objection to an assessment", model.ConductAssessments)
	api.HandleOn(a, api.On(answer, h.findAssessmentObjection), h.answerObjection)
	api.HandleOn(a, h.onPeriod(staff.GetRoute("/assessments/{period}/items", tag,
		"list the points added or deducted by hand, including struck ones", model.ConductAssessments)), h.listItems)
	api.HandleOn(a, h.onPeriod(staff.CreateRoute("/assessments/{period}/items", tag,
		"add or deduct points by hand, with a reason", model.ConductAssessments)), h.addItem)
	api.HandleOn(a, api.On(staff.PostRoute("/assessments/{period}/items/{item_id}/strike", tag,
		"strike points that were added or deducted by hand", model.ConductAssessments), h.findAssessmentItem), h.strikeItem)
	api.Handle(a, staff.GetRoute("/assessment-weights", tag, "list the weights of the indicators, by date",
		model.ReadAssessments), h.listWeights)
	api.Handle(a, staff.PostRoute("/assessment-weights", tag,
		"set the indicators and weights for a kind of unit, from a given day", model.ConductAssessments), h.setWeights)
	api.Handle(a, staff.GetRoute("/assessment-notice", tag,
		"whether to tell the caller that the assessment shows ranks or scores turnout", model.ReadOwnAccount),
		h.showAssessmentNotice)
	api.Handle(a, staff.PostRoute("/assessment-notice/dismiss", tag,
		"dismiss the notice for the caller's role in their street or county", model.ReadOwnAccount),
		h.dismissAssessmentNotice)
}

func (h *handlers) showAssessmentNotice(ctx context.Context, _ *struct{}) (*api.Body[assessment.Notice], error) {
	notice, err := h.Assessment.ReadNotice(ctx, api.Caller(ctx))
	return api.Answer(notice), err
}

func (h *handlers) dismissAssessmentNotice(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.Assessment.DismissNotice(ctx, api.Caller(ctx))
}

func (h *handlers) onPeriod(r api.Route) api.RouteOn[assess.Period] {
	return api.On(r, func(_ context.Context, _ model.Caller, param api.Params) (assess.Period, error) {
		return h.Assessment.Period(param("period"))
	})
}

// PeriodPath is the path parameter that identifies an assessment period (考核): a month or a quarter.
type PeriodPath struct {
	Period string `path:"period" doc:"a month such as 2026-11, or a quarter such as 2026-Q4"`
}

// assessedUnit identifies a community or a department that is assessed (考核).
type assessedUnit struct {
	Kind assess.Kind `json:"kind" enum:"@assessed"`
	Code string      `json:"code" minLength:"1" maxLength:"32"`
	Name string      `json:"name,omitempty" readOnly:"true"`
}

func (b assessedUnit) toUnit() model.Assessed {
	return model.Assessed{UnitKind: b.Kind, UnitCode: b.Code}
}

func unitOf(u model.Assessed, name string) assessedUnit {
	return assessedUnit{Kind: u.UnitKind, Code: u.UnitCode, Name: name}
}

type evidenceBody struct {
	Num      int64    `json:"numerator"`
	NumIs    string   `json:"numerator_is"`
	Den      int64    `json:"denominator"`
	DenIs    string   `json:"denominator_is"`
	NoData   bool     `json:"no_data" doc:"true if there is no data for the indicator, which then scores no points"`
	ShownBy  []string `json:"shown_by" doc:"the API requests that return the data that was counted"`
	Rounding string   `json:"rounding"`
	Note     string   `json:"note,omitempty" doc:"for the satisfaction rate: its formula, and the estates that are left out"`
}

type indicatorBody struct {
	Code     string          `json:"code" enum:"@indicator"`
	Label    string          `json:"label"`
	Weight   int64           `json:"weight" doc:"the indicator's weight, in points"`
	Value    *api.Hundredths `json:"value" nullable:"true" doc:"the indicator's value in per cent, rounded as evidence.rounding says; null if there is no data"`
	Score    api.Hundredths  `json:"score" doc:"the points scored on the indicator, rounded half up"`
	Evidence evidenceBody    `json:"evidence"`
}

type handItemBody struct {
	Points api.Hundredths `json:"points"`
	Reason string         `json:"reason"`
}

type objectionOfUnit struct {
	ID         string     `json:"id"`
	Text       string     `json:"text"`
	At         time.Time  `json:"at"`
	Answer     string     `json:"answer,omitempty"`
	Upheld     bool       `json:"upheld"`
	AnsweredAt *time.Time `json:"answered_at"`
}

type assessedBody struct {
	Unit       assessedUnit     `json:"unit"`
	Score      api.Hundredths   `json:"score"`
	Reached    *api.Hundredths  `json:"reached_percent" nullable:"true" doc:"the score as a percentage of the points that could be reached (得分率), by which units are ranked; null if there is no data or ranks_hidden is true"`
	Rank       *int             `json:"rank" doc:"the unit's rank, shared by units with equal score rates; null if there is no data or ranks_hidden is true, and for departments in a street's table"`
	Measured   int64            `json:"measured_weight" doc:"the total weight of the indicators that have data"`
	Indicators []indicatorBody  `json:"indicators"`
	Items      []handItemBody   `json:"items" doc:"the points that staff added or deducted by hand"`
	Objection  *objectionOfUnit `json:"objection,omitempty"`
}

type assessmentBody struct {
	Period  string         `json:"period"`
	From    quantity.Date  `json:"from" format:"date"`
	Until   quantity.Date  `json:"until" format:"date"`
	Area    string         `json:"area"`
	Frozen  bool           `json:"frozen"`
	Version int            `json:"version" doc:"the version number of the frozen (定稿) assessment; 0 if it is not frozen"`
	Reason  string         `json:"reason,omitempty"`
	AsOf    time.Time      `json:"as_of"`
	Ranked  int            `json:"ranked"`
	Hidden  bool           `json:"ranks_hidden" doc:"true if the county hides ranks and points; ranks are then null, and scores and weights are 0"`
	Units   []assessedBody `json:"units"`
}

const (
	roundingRule   = "得分＝权重×分子÷分母，四舍五入到0.01分；百分率向下取到0.01%"
	roundingHalfUp = "得分＝权重×分子÷分母，四舍五入到0.01分；百分率四舍五入到0.01%"
)

func newAssessedBody(l assessment.Line) assessedBody {
	b := assessedBody{Unit: unitOf(l.Assessed, l.UnitName), Score: api.Hundredths(l.Score), Measured: l.Measured}
	if l.Place > 0 {
		b.Rank = &l.Place
	}
	if l.Measured > 0 {
		b.Reached = new(api.Hundredths(l.Result().Percent()))
	}
	for _, m := range l.Marks {
		if m.Indicator == "" {
			b.Items = append(b.Items, handItemBody{api.Hundredths(m.Score), m.Label})
			continue
		}
		share := assess.Share{Num: m.Num, Den: m.Den}
		one := indicatorBody{Code: m.Indicator, Label: m.Label, Weight: m.Weight, Score: api.Hundredths(m.Score),
			Evidence: evidenceBody{
				Num: m.Num, NumIs: m.NumLabel, Den: m.Den, DenIs: m.DenLabel, NoData: !share.Known(),
				Rounding: roundingRule, Note: m.Note,
			}}
		if m.RoundsHalfUp {
			one.Evidence.Rounding = roundingHalfUp
		}
		if m.Routes != "" {
			one.Evidence.ShownBy = strings.Split(m.Routes, "\n")
		}
		if share.Known() {
			one.Value = new(api.Hundredths(m.Percent()))
		}
		b.Indicators = append(b.Indicators, one)
	}
	if o := l.Objection; o != nil {
		b.Objection = &objectionOfUnit{ID: o.ID, Text: o.Said, At: o.At, Answer: o.Reply, Upheld: o.Upheld,
			AnsweredAt: o.AnsweredAt}
	}
	return b
}

func (h *handlers) showAssessment(ctx context.Context, period assess.Period, in *struct {
	PeriodPath
	Version int `query:"version" minimum:"0" maximum:"10000" doc:"the number of an earlier frozen version to return"`
}) (*api.Body[assessmentBody], error) {
	return h.assessmentOf(ctx, period, in.Version)
}

func (h *handlers) assessmentOf(ctx context.Context, period assess.Period,
	version int) (*api.Body[assessmentBody], error) {
	t, err := h.Assessment.Table(ctx, api.Caller(ctx), period, version)
	if err != nil {
		return nil, err
	}
	body := assessmentBody{
		Period: t.Period, From: t.Span.From, Until: t.Span.Until, Area: t.AreaCode, Frozen: t.Version > 0,
		Version: t.Version, Reason: t.Reason,
		AsOf: t.AsOf, Ranked: t.Ranked, Hidden: t.Hidden, Units: slicex.Map(t.Lines, newAssessedBody),
	}
	return api.Answer(body), nil
}

func (h *handlers) assessmentBulletin(ctx context.Context, p assess.Period, in *struct {
	PeriodPath
	Version int `query:"version" minimum:"0" maximum:"10000"`
}) (*api.File, error) {
	return api.NewDownload("application/pdf", "assessment-"+p.Name+".pdf", func(w io.Writer) error {
		return h.Assessment.Bulletin(ctx, api.Caller(ctx), p, in.Version, w)
	})
}

func (h *handlers) freezeAssessment(ctx context.Context, period assess.Period, in *struct {
	PeriodPath
	Body *struct {
		Reason string `json:"reason,omitempty" maxLength:"500" doc:"the reason for freezing the assessment again; required if a frozen version exists"`
	}
}) (*api.Body[assessmentBody], error) {
	reason := ""
	if in.Body != nil {
		reason = in.Body.Reason
	}
	if err := h.Assessment.Freeze(ctx, api.Caller(ctx), period, reason); err != nil {
		return nil, err
	}
	return h.assessmentOf(ctx, period, 0)
}

func (h *handlers) objectAssessment(ctx context.Context, period assess.Period, in *struct {
	PeriodPath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000"`
	}
}) (*api.Nothing, error) {
	return nil, h.Assessment.FileObjection(ctx, api.Caller(ctx), period, in.Body.Text)
}

func (h *handlers) answerObjection(ctx context.Context, objection *assessment.Objection, in *struct {
	PeriodPath
	ObjectionID string `path:"objection_id"`
	Body        struct {
		Text   string `json:"text" minLength:"1" maxLength:"2000"`
		Upheld bool   `json:"upheld"`
	}
}) (*api.Nothing, error) {
	return nil, h.Assessment.Answer(ctx, api.Caller(ctx), objection, in.Body.Text,
		in.Body.Upheld)
}

type enteredItem struct {
	ID           string         `json:"id"`
	Unit         assessedUnit   `json:"unit"`
	Points       api.Hundredths `json:"points"`
	Reason       string         `json:"reason"`
	At           time.Time      `json:"at"`
	StruckAt     *time.Time     `json:"struck_at"`
	StruckReason string         `json:"struck_reason,omitempty"`
}

func enteredItemOf(i model.AssessmentItem) enteredItem {
	return enteredItem{
		ID: i.ID, Unit: unitOf(i.Assessed, ""), Points: api.Hundredths(i.Points), Reason: i.Reason, At: i.At,
		StruckAt: i.StruckAt, StruckReason: i.StruckReason,
	}
}

func (h *handlers) listItems(ctx context.Context, period assess.Period,
	_ *PeriodPath) (*api.Body[api.List[enteredItem]], error) {
	rows, err := h.Assessment.Items(ctx, api.Caller(ctx), period)
	return api.ConvertAll(rows, err, enteredItemOf)
}

func (h *handlers) addItem(ctx context.Context, period assess.Period, in *struct {
	PeriodPath
	Body struct {
		Unit   assessedUnit   `json:"unit"`
		Points api.Hundredths `json:"points" doc:"the points to add (positive) or deduct (negative), with at most two decimals; a unit's total for a period must be between -10 and 10"`
		Reason string         `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[enteredItem], error) {
	if strings.TrimSpace(in.Body.Reason) == "" {
		return nil, fault.ErrInvalid.At("body.reason", "请填写理由")
	}
	item, err := h.Assessment.AddItem(ctx, api.Caller(ctx), period, model.AssessmentItem{
		Assessed: in.Body.Unit.toUnit(), Points: assess.Hundredths(in.Body.Points), Reason: in.Body.Reason,
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(enteredItemOf(*item)), nil
}

func (h *handlers) strikeItem(ctx context.Context, item *model.AssessmentItem, in *struct {
	PeriodPath
	ItemID string `path:"item_id"`
	Body   struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Nothing, error) {
	return nil, h.Assessment.StrikeItem(ctx, api.Caller(ctx), item, in.Body.Reason)
}

type weightBody struct {
	Kind      assess.Kind   `json:"kind" enum:"@assessed"`
	Indicator string        `json:"indicator" enum:"@indicator"`
	Label     string        `json:"label"`
	Weight    int64         `json:"weight"`
	From      quantity.Date `json:"from" format:"date"`
	Until     quantity.Date `json:"until,omitempty" doc:"the last day on which the weight applies; omitted if no end is set"`
}

func (h *handlers) listWeights(ctx context.Context, _ *struct{}) (*api.Body[api.List[weightBody]], error) {
	rows, err := h.Assessment.Weights(ctx, api.Caller(ctx))
	if err != nil {
		return nil, err
	}
	labels := map[string]string{}
	for _, kind := range assess.Kinds {
		for _, i := range assess.ListIndicators(kind) {
			labels[i.Code] = i.Label
		}
	}
	return api.Answer(api.AllOf(rows, func(w model.AssessmentWeight) weightBody {
		return weightBody{Kind: w.UnitKind, Indicator: w.Indicator, Label: labels[w.Indicator], Weight: w.Weight,
			From: w.ValidFrom, Until: w.ValidUntil}
	})), nil
}

func (h *handlers) setWeights(ctx context.Context, in *struct {
	Body struct {
		Kind    assess.Kind      `json:"kind" enum:"@assessed"`
		From    string           `json:"from" format:"date" doc:"the weights apply to periods that begin on or after this day, which must not be before today"`
		Weights map[string]int64 `json:"weights" maxProperties:"40" doc:"the weight of every indicator for this kind of unit, by indicator code; the weights must add up to 100"`
	}
}) (*api.Nothing, error) {
	from, err := staff.ParseDate("body.from", in.Body.From)
	if err != nil {
		return nil, err
	}
	return nil, h.Assessment.SetWeights(ctx, api.Caller(ctx), in.Body.Kind, from, in.Body.Weights)
}

func (h *handlers) findAssessmentObjection(ctx context.Context, caller model.Caller,
	param api.Params) (*assessment.Objection, error) {
	p, err := h.Assessment.Period(param("period"))
	if err != nil {
		return nil, err
	}
	return h.Assessment.ObjectionOf(ctx, caller, p, param("objection_id"))
}

func (h *handlers) findAssessmentItem(ctx context.Context, caller model.Caller,
	param api.Params) (*model.AssessmentItem, error) {
	p, err := h.Assessment.Period(param("period"))
	if err != nil {
		return nil, err
	}
	return h.Assessment.ItemOf(ctx, caller, p, param("item_id"))
}
