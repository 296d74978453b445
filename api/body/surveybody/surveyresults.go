package surveybody

import (
	"time"

	"gongdi/internal/slicex"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

// FigureBody holds the statistics of one survey question.
type FigureBody struct {
	Code     string                        `json:"code"`
	Type     opinion.Type                  `json:"type" enum:"@question_type"`
	Label    string                        `json:"label"`
	Matrix   string                        `json:"matrix,omitempty" doc:"for a row of a matrix question: the stem (题干) that the rows share"`
	Row      string                        `json:"row,omitempty" doc:"for a row of a matrix question: the row's label without the stem"`
	Section  string                        `json:"section,omitempty"`
	Valid    int64                         `json:"valid" doc:"the number of valid answers, which is the base of the question's shares, rates and averages"`
	Unknown  int64                         `json:"unknown"`
	Missing  int64                         `json:"missing" doc:"the number of respondents who were shown the question and left it blank"`
	NotShown int64                         `json:"not_shown"`
	Counts   map[string]int64              `json:"counts"`
	Shares   map[string]opinion.Hundredths `json:"shares" doc:"each option's count as a percentage of valid, by option code"`
	Labels   map[string]string             `json:"labels"`
	Rate     *opinion.Hundredths           `json:"satisfaction_rate,omitempty" doc:"the satisfaction rate (满意率), in per cent"`
	Score    *opinion.Hundredths           `json:"satisfaction_score,omitempty" doc:"the satisfaction score (满意度得分): the mean of the five grades, counted as 100, 80, 60, 40 and 20"`
	Mean     *opinion.Hundredths           `json:"mean,omitempty"`
	Median   *opinion.Hundredths           `json:"median,omitempty"`
	Ranking  []opinion.RankedOption        `json:"ranking,omitempty"`

	RateFormula   string `json:"rate_formula,omitempty" example:"（满意＋比较满意）÷有效回答" doc:"the formula of satisfaction_rate, written with the question's own grade labels"`
	GradeConflict string `json:"grade_conflict,omitempty" doc:"a warning that option labels contradict their grades; satisfaction_rate and satisfaction_score are then wrong"`

	WithoutFairly *SatisfiedBody `json:"without_fairly,omitempty" doc:"the count and rate of answers in the two best grades, very_satisfied and satisfied"`
	WithFairly    *SatisfiedBody `json:"with_fairly,omitempty" doc:"the count and rate of answers in the two best grades and the middle grade, fairly (基本满意)"`

	ConsentRate *opinion.Hundredths `json:"consent_rate,omitempty" doc:"for the consent question (改造意愿): those who agree, as a percentage of valid plus unknown"`
}

// SatisfiedBody is the number and percentage of satisfied answers to a survey question, counted either with or without
// the middle grade (基本满意).
type SatisfiedBody struct {
	Count int64              `json:"count"`
	Rate  opinion.Hundredths `json:"rate" doc:"count as a percentage of the question's valid answers"`
}

func newSatisfiedBody(count, valid int64) *SatisfiedBody {
	return &SatisfiedBody{Count: count, Rate: opinion.Percent(count, valid)}
}

// Figures converts the statistics of a survey's questions to their response bodies.
func Figures(figures []opinion.Figure) []FigureBody {
	out := make([]FigureBody, 0, len(figures))
	for _, f := range figures {
		b := FigureBody{
			Code: f.Question.Code, Type: f.Question.Type, Label: f.Question.Title(), Section: f.Question.Section,
			Valid: f.Valid, Unknown: f.Unknown, Missing: f.Missing, NotShown: f.NotShown,
			Counts: map[string]int64{}, Shares: map[string]opinion.Hundredths{}, Labels: map[string]string{},
			Rate: f.Rate, Score: f.Score, Mean: f.Mean, Median: f.Median, Ranking: f.Places,
			GradeConflict: f.Question.GradeConflict(), RateFormula: f.RateFormula(),
		}
		if f.Question.Matrix != "" {
			b.Matrix, b.Row = f.Question.Matrix, f.Question.Label
		}
		if f.Rate != nil {
			b.WithoutFairly = newSatisfiedBody(f.Satisfied(false), f.Valid)
			b.WithFairly = newSatisfiedBody(f.Satisfied(true), f.Valid)
		}
		if participating, agree := f.CountConsent(); f.Question.Consent && participating > 0 {
			b.ConsentRate = new(opinion.Percent(agree, participating))
		}
		for _, c := range f.Counts {
			b.Counts[c.Code], b.Shares[c.Code], b.Labels[c.Code] = c.N, c.Share, c.Label
		}
		out = append(out, b)
	}
	return out
}

// SliceBody holds a survey's statistics for one subgroup of its audience, such as a building.
type SliceBody struct {
	Key        string              `json:"key"`
	Label      string              `json:"label"`
	Base       *int64              `json:"base,omitempty"`
	Responses  *int64              `json:"responses,omitempty"`
	Rate       *opinion.Hundredths `json:"response_rate,omitempty"`
	Suppressed bool                `json:"suppressed" doc:"true if an anonymous survey withholds this group's figures because fewer than five answered, or subtraction would reveal such a group"`
	Questions  []FigureBody        `json:"questions"`
}

// ResultsBody holds the statistics of a survey.
type ResultsBody struct {
	Base          int64               `json:"base" doc:"the number of homes in the survey's audience"`
	Responses     int64               `json:"responses" doc:"the number of responses; in an anonymous survey, phone answers are included from five on"`
	Rate          *opinion.Hundredths `json:"response_rate,omitempty" doc:"responses as a percentage of base; omitted if there are more responses than homes"`
	Counted       int64               `json:"counted" doc:"the number of responses included in the figures; equal to responses, but 0 until an anonymous survey has closed and its counting has ended"`
	Suppressed    bool                `json:"suppressed" doc:"true if the figures are withheld: in an anonymous survey until it has its result with five counted responses, and in public results with fewer than five"`
	PhonesLeftOut bool                `json:"phones_left_out,omitempty" doc:"true if an anonymous survey closed with fewer than five phone answers, which are in no figure"`
	PapersOnly    bool                `json:"papers_only,omitempty" doc:"true if phone answers are left out, and the figures are those of the papers alone"`
	LacksRate     bool                `json:"lacks_rate,omitempty" doc:"true if the survey ended under a release up to 0.8.0, and the phone answers left out are over a tenth of all answers; the questions then have no satisfaction rate or score"`
	FairlyCounts  bool                `json:"fairly_counts" doc:"whether 基本满意 counts as satisfied"`
	Weights       map[string]int64    `json:"weights" doc:"the points of each grade in the satisfaction score, by grade code"`
	Channels      map[string]int64    `json:"channels,omitempty" doc:"the number of responses by channel; an anonymous survey has door for its papers, and mini_program once phone answers count"`
	Visits        map[string]int64    `json:"visits,omitempty" doc:"the number of homes by the outcome of their latest door visit"`
	Questions     []FigureBody        `json:"questions"`
	By            surveys.Slicing     `json:"by,omitempty" enum:"@survey_slice"`
	SlicesKept    bool                `json:"slices_kept" doc:"true if the breakdown requested with by is available; an anonymous survey has only those by estate and building that a release up to 0.7.0 stored"`
	Slices        []SliceBody         `json:"slices,omitempty"`
	Compared      *ComparedBody       `json:"compared,omitempty" doc:"for staff: the comparison with the previous round, or with the survey named in the parameter compare"`
	Consent       *SurveyConsentBody  `json:"consent,omitempty" doc:"for staff: the result of the consent question (改造意愿), if the survey has one"`
}

// SurveyResults converts a survey's statistics to their response body.
func SurveyResults(r *surveys.Results, by surveys.Slicing) ResultsBody {
	body := ResultsBody{
		Base: r.Base, Responses: r.Responses, Rate: r.Rate, Counted: r.Counted, Suppressed: r.Hidden,
		FairlyCounts: r.Survey.FairlyCounts,
		Weights:      map[string]int64{}, Channels: r.Channels, Visits: r.Visits, Questions: Figures(r.Questions),
		By:         by,
		SlicesKept: r.Kept, PhonesLeftOut: r.PhonesLeftOut, PapersOnly: r.IsPapersOnly, LacksRate: r.LacksRate,
	}
	for i, g := range opinion.Grades {
		body.Weights[g.Code] = opinion.Weights[i]
	}
	for _, s := range r.Slices {
		b := SliceBody{Key: s.Key, Label: s.Label, Suppressed: s.Hidden, Questions: Figures(s.Questions)}
		if s.Base > 0 {
			b.Base = &s.Base
		}
		if !s.Hidden {
			b.Responses = &s.Responses
			if s.Base > 0 {
				b.Rate = s.Rate
			}
		}
		body.Slices = append(body.Slices, b)
	}
	return body
}

// ChangeBody compares the statistics of one question between two rounds of a survey.
type ChangeBody struct {
	Code        string                  `json:"code"`
	Type        opinion.Type            `json:"type" enum:"@question_type"`
	Label       string                  `json:"label"`
	Valid       int64                   `json:"valid"`
	ValidBefore int64                   `json:"valid_before"`
	Rate        *opinion.Pair           `json:"satisfaction_rate,omitempty" doc:"the satisfaction rate in both rounds; omitted if 基本满意 counts as satisfied in only one of them"`
	Score       *opinion.Pair           `json:"satisfaction_score,omitempty"`
	Mean        *opinion.Pair           `json:"mean,omitempty"`
	Shares      map[string]opinion.Pair `json:"shares,omitempty"`
}

// ComparedBody compares a survey with another one, usually its previous round.
type ComparedBody struct {
	SurveyID     string              `json:"survey_id"`
	Title        string              `json:"title"`
	OpensAt      time.Time           `json:"opens_at"`
	ClosesAt     time.Time           `json:"closes_at"`
	Base         int64               `json:"base" doc:"the number of homes in the earlier round's audience"`
	Responses    int64               `json:"responses"`
	Rate         *opinion.Hundredths `json:"response_rate,omitempty"`
	FairlyCounts bool                `json:"fairly_counts"`
	Suppressed   bool                `json:"suppressed" doc:"true if the comparison is withheld because one of the surveys is anonymous and withholds its figures"`
	Questions    []ChangeBody        `json:"questions" doc:"the comparison of the questions that both rounds have, matched by code, type and scale; questions with a grade_conflict are left out"`
}

// Compared converts the comparison of two survey rounds to its response body. It returns nil for nil.
func Compared(c *surveys.Comparison) *ComparedBody {
	if c == nil {
		return nil
	}
	v := c.Earlier.Survey
	body := &ComparedBody{
		SurveyID: v.ID, Title: v.Title, OpensAt: v.OpensAt, ClosesAt: v.ClosesAt, Base: c.Earlier.Base,
		Responses: c.Earlier.Responses,
		Rate:      c.Earlier.Rate, FairlyCounts: v.FairlyCounts, Suppressed: c.Hidden,
		Questions: make([]ChangeBody, 0, len(c.Changes)),
	}
	for _, change := range c.Changes {
		b := ChangeBody{
			Code: change.Question.Code, Type: change.Question.Type, Label: change.Question.Title(), Valid: change.Valid,
			ValidBefore: change.ValidBefore,
			Rate:        change.Rate, Score: change.Score, Mean: change.Mean,
			Shares: map[string]opinion.Pair{},
		}
		for _, s := range change.Shares {
			b.Shares[s.Code] = s.Pair
		}
		body.Questions = append(body.Questions, b)
	}
	return body
}

// WishPartBody ranks the renewal work that a survey's audience, or one subgroup of it, asked for.
type WishPartBody struct {
	Key        string              `json:"key,omitempty"`
	Label      string              `json:"label"`
	Base       int64               `json:"base" doc:"the number of surveyed homes in this place"`
	Responses  *int64              `json:"responses,omitempty"`
	Rate       *opinion.Hundredths `json:"response_rate,omitempty" doc:"responses as a percentage of base"`
	Suppressed bool                `json:"suppressed"`
	Wishes     []opinion.Wish      `json:"wishes" doc:"the kinds of renewal work, the most wanted first; those that nobody chose are omitted"`
}

// WishesBody ranks the renewal work that a survey's respondents asked for, in total and by subgroup.
type WishesBody struct {
	Whole WishPartBody    `json:"whole"`
	By    surveys.Slicing `json:"by,omitempty" enum:"estate,building,unit"`
	Parts []WishPartBody  `json:"parts,omitempty"`
}

// SurveyWishes converts the ranking of renewal work wanted in a survey to its response body.
func SurveyWishes(w *surveys.Wishes, by surveys.Slicing) WishesBody {
	body := WishesBody{Whole: wishPart(w.Whole), By: by}
	body.Parts = slicex.Map(w.Parts, wishPart)
	return body
}

func wishPart(p surveys.WishPart) WishPartBody {
	b := WishPartBody{Key: p.Key, Label: p.Label, Base: p.Base, Suppressed: p.Hidden, Wishes: p.Wishes}
	if !p.Hidden {
		b.Responses, b.Rate = &p.Responses, p.Rate
	}
	return b
}
