package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
	"gongdi/service/projects"
	"gongdi/service/voting"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

// Agreement is the API view of whether an estate's residents have consented to its renewal, its renewal scheme or a
// lift, with the source and the counts. A field that is hidden or does not apply is null or omitted.
type Agreement struct {
	Matter  project.Matter   `json:"matter" enum:"willingness,scheme,lift"`
	Source  project.Source   `json:"source" enum:"vote,buildings,survey,outside"`
	Outcome *project.Outcome `json:"outcome" nullable:"true" doc:"the outcome, such as pending, passed, not_passed, undetermined, annulled, replaced, or not_counted if an anonymous survey was in favour; null if the outcome is hidden to protect anonymity"`

	Roll          *int64 `json:"roll_heads" nullable:"true" doc:"the number of voters on the roll or, for a survey, of the estate's homes; null if source is buildings, whose votes are never added up"`
	Participating *int64 `json:"participating_heads" nullable:"true"`
	Agree         *int64 `json:"agree_heads" nullable:"true" doc:"the number of voters who agreed; null until the seal"`

	ParticipatingRate *quantity.BasisPoints `json:"participating_bp,omitempty" doc:"the share of the roll that took part, in basis points. This field, agree_bp and the two area shares are omitted until the result is counted"`
	AgreeRate         *quantity.BasisPoints `json:"agree_bp,omitempty" doc:"the share of the participants who agreed, in basis points"`
	ParticipatingArea *quantity.BasisPoints `json:"participating_area_bp,omitempty" doc:"for an owners' vote: the share of the roll's area that took part, in basis points"`
	AgreeArea         *quantity.BasisPoints `json:"agree_area_bp,omitempty"`

	Buildings       *int `json:"buildings" nullable:"true" doc:"the number of buildings with dwellings, if source is buildings"`
	BuildingsPassed *int `json:"buildings_passed" nullable:"true"`

	MotionID        string `json:"motion_id,omitempty" doc:"the motion's id; in an assembly, the id of the question's own motion"`
	SurveyID        string `json:"survey_id,omitempty"`
	OutsideRecordID string `json:"outside_record_id,omitempty"`
	Headline        string `json:"headline" example:"入户问卷通过" doc:"the source and the outcome, as Chinese text"`
	Words           string `json:"words" example:"同意 68/81 户" doc:"the figures, as Chinese text"`
}

// NewAgreement converts a consent to its API view. It returns nil if the consent has no source, such as when the
// residents were not asked. turnouts holds the turnout of running votes, by motion ID.
func NewAgreement(c project.Consent, turnouts map[string]vote.Count) *Agreement {
	if c.Source == "" {
		return nil
	}
	a := &Agreement{Matter: c.Matter, Source: c.Source, Headline: c.Headline(), Words: c.DescribeFigures()}
	if c.Outcome != project.Hidden {
		a.Outcome = &c.Outcome
	}
	switch c.Source {
	case project.FromBuildings:
		a.Buildings = &c.Buildings
		a.BuildingsPassed = &c.BuildingsPassed
	case project.FromSurvey:
		a.SurveyID = c.ID
	case project.FromVote:
		a.MotionID = c.ID
	case project.FromOutside:
		a.OutsideRecordID = c.ID
	}
	if c.Roll > 0 {
		a.Roll = &c.Roll
	}
	if c.HasCount() {
		a.Participating = &c.Participating
		a.Agree = &c.Agree
		rates := findRates(c)
		a.ParticipatingRate = toBasisPoints(rates.participating)
		a.AgreeRate = toBasisPoints(rates.agree)
		a.ParticipatingArea = toBasisPoints(rates.participatingArea)
		a.AgreeArea = toBasisPoints(rates.agreeArea)
	}
	if turnout, isRunning := turnouts[a.MotionID]; isRunning {
		a.Participating = &turnout.Heads
	}
	return a
}

// ReadAgreements returns, in the API's format, how far an estate's residents agree to its renewal. willing is the
// result on their willingness to renew (改造意愿). shown is the result to display as the estate's consent. That is the
// result on the renewal scheme (改造方案) if there is one to show, and otherwise the same as willing.
func (s *Service) ReadAgreements(ctx context.Context, c *projects.Consents) (willing, shown *Agreement, err error) {
	var turnouts map[string]vote.Count
	if len(c.Running) > 0 {
		turnouts, err = count.ReadTurnouts(s.DB.Read(ctx), c.Running)
	}
	return NewAgreement(c.Willing, turnouts), NewAgreement(c.Shown(), turnouts), err
}

// readAgreementPart returns the report section on whether an estate's residents consent to the renewal (改造意愿) and to
// its scheme (改造方案), with the participation and approval rates.
func (s *Service) readAgreementPart(ctx context.Context, said *projects.Consents) (document.ReportPart, error) {
	part := document.ReportPart{Title: "全小区的结论",
		Heads: []document.WorkHead{{Name: "事项", Share: 5}, {Name: "依据和结果", Share: 8}, {Name: "同意情况", Share: 8},
			{Name: "参与率", Share: 5}, {Name: "同意率", Share: 5}, {Name: "面积参与率", Share: 6}, {Name: "面积同意率", Share: 6}},
		Note: "依次取全小区的表决、各栋的表决、入户问卷、线下登记中最先有的一种；各栋的表决不相加。入户问卷只用于改造意愿。" +
			"参与不足的意愿征询，只在没有其他依据，或者超过三分之一的住户不同意时才算数。参与率以全体为基数，同意率以参与者为基数。"}
	turnouts, err := count.ReadTurnouts(s.DB.Read(ctx), said.Running)
	if err != nil {
		return part, err
	}
	turned, err := s.Voting.ListChangedByStaffEntries(s.DB.Read(ctx), said.Sealed)
	if err != nil {
		return part, err
	}
	addRow := func(name string, c project.Consent) {
		row := []any{name, "无记录", "—"}
		if c.Source != "" {
			row = []any{name, c.Headline(), c.DescribeFigures()}
		}
		if slices.ContainsFunc(turned, c.RestsOn) {
			row[1] = c.Headline() + "。须核查：" + doubtedWords
		}
		r := findRates(addTurnout(c, said.Running, turnouts))
		part.Rows = append(part.Rows, append(row, r.participating, r.agree, r.participatingArea, r.agreeArea))
	}
	addRow("改造意愿", *cmp.Or(said.Asking, &said.Willing))
	addRow("改造方案", said.Scheme)
	return part, nil
}

// describeSurvey returns a Chinese note on how reliable the survey is that asked whether an estate's residents want
// renewal (改造意愿), such as how many answers staff entered. said holds the estate's consent results. It returns "" if the
// result on that question does not come from a survey.
func (s *Service) describeSurvey(ctx context.Context, estateID string, said *projects.Consents) (string, error) {
	c := said.Willing
	switch {
	case c.Source != project.FromSurvey:
		return "", nil
	case c.IsVoid():
		return c.DescribeLack() + "。", nil
	case said.WillingSurvey.Anonymous:
		return "“" + said.WillingSurvey.Title + "”是匿名问卷，各户的回答无法核对。", nil
	}
	entered, err := s.Surveys.CountEnteredConsents(ctx, said.WillingSurvey, estateID)
	if err != nil {
		return "", err
	}
	doubted, err := s.Doubts.DescribeAnswers(s.DB.Read(ctx), c.ID, estateID)
	if err != nil {
		return "", err
	}
	words := fmt.Sprintf("“%s”的 %d 份回答中，由工作人员代为录入 %d 份。", said.WillingSurvey.Title, c.Participating,
		min(entered, c.Participating))
	phoned, err := s.describePhoneAnswers(ctx, said.WillingSurvey.Title,
		answercount.Filter{SurveyID: c.ID, EstateID: estateID})
	return words + doubted + phoned, err
}

// describePhoneAnswers returns a sentence on the answers to a poll or survey that unverified residents gave on their
// phones, and that needed a clerk's check. It returns "" if there were none.
func (s *Service) describePhoneAnswers(ctx context.Context, title string, f answercount.Filter) (string, error) {
	counts, err := answercount.Count(s.DB.Read(ctx), f, s.Now())
	if err != nil || counts.Describe() == "" {
		return "", err
	}
	return "“" + title + "”中，" + counts.Describe(), nil
}

// describeStruck returns a sentence on a vote's ballots that were ruled invalid after its seal (封存), or "" if there are
// none.
func (s *Service) describeStruck(ctx context.Context, motionID string) (string, error) {
	m, err := motion.Read(s.DB.Read(ctx), motionID)
	if err != nil {
		return "", err
	}
	doubts, err := s.Doubts.Summarize(ctx, m)
	if err != nil || doubts == nil || doubts.Struck == 0 {
		return "", err
	}
	return fmt.Sprintf("“%s”有%d张票在封存后查实作废，表中仍是封存的票数。", m.Title, doubts.Struck), nil
}

// readEntriesPart returns the report section on ballots entered by staff (工作人员录入的情况). For each of an estate's votes and
// polls, it shows three counts: paper ballots that staff entered and that count, residents' phone answers that staff
// replaced or retracted, and ballots that an owner denied having cast (否认).
func (s *Service) readEntriesPart(ctx context.Context, votes []*figures) (document.ReportPart, error) {
	part := document.ReportPart{Title: "工作人员录入的情况", Heads: workHeads("事项", "工作人员录入", "改录或撤回手机作答", "业主否认"),
		Note: "单位为份。录入为计入的纸面回答，不含社区核对的手机作答；否认含已经核实的。"}
	for _, f := range votes {
		e, err := voting.CountStaffEntries(s.DB.Read(ctx), f.Motion.MotionID, s.Now())
		if err != nil {
			return part, err
		}
		part.Rows = append(part.Rows, []any{f.Motion.Title, int64(e.Counted), int64(e.Replaced), int64(e.AllDenied)})
	}
	return part, nil
}

const cancelledVotes = `SELECT m.title, m.cancelled_at, m.cancel_reason, m.roll_heads,
(SELECT COUNT(DISTINCT b.voter_id) FROM ballots b WHERE b.motion_id = m.id) AS voters
FROM motions m WHERE m.estate_id = ? AND +m.stage = 'cancelled' ORDER BY m.cancelled_at, m.id`

// readCancelledPart returns the report section that lists the votes cancelled after ballots had been cast, so that no
// vote can be dropped unnoticed before its count.
func (s *Service) readCancelledPart(ctx context.Context, estateID string) (document.ReportPart, error) {
	part := document.ReportPart{Title: "收到票以后取消的", Note: "取消的表决和意愿征询不计票，不作为依据。",
		Heads: []document.WorkHead{{Name: "事项", Share: 4}, {Name: "名册", Share: 1}, {Name: "已交票", Share: 1.2},
			{Name: "取消日期", Share: 3.2}, {Name: "取消原因", Share: 4}}}
	var votes []struct {
		Title, CancelReason string
		CancelledAt         time.Time
		RollHeads, Voters   int64
	}
	if err := s.DB.Read(ctx).Raw(cancelledVotes, estateID).Scan(&votes).Error; err != nil {
		return part, fmt.Errorf("list the cancelled votes of estate %s: %w", estateID, err)
	}
	for _, v := range votes {
		if v.Voters > 0 {
			part.Rows = append(part.Rows, []any{v.Title, v.RollHeads, v.Voters, quantity.DateOf(v.CancelledAt), v.CancelReason})
		}
	}
	return part, nil
}
