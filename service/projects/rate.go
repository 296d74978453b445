package projects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
	"gongdi/service/surveys"
)

// Rate is an estate's satisfaction rate (满意率), from a survey or from a record of a survey held outside Gongdi (线下登记).
type Rate struct {
	surveys.EstateSurvey // Survey and Rated are nil if the rate comes from an outside record.
	Record               *outside.Record
	EndedOn              quantity.Date
	ByStaff              surveys.EnteredCount // how many responses staff entered; set by AddEntered
	hasSmallerRound      bool                 // a later source of equal rank had too few answers to replace this one
}

func (r *Rate) followsAcceptance(acceptedOn quantity.Date) bool {
	return acceptedOn != "" && r.EndedOn >= acceptedOn
}

// rank returns the priority of a source of an estate's satisfaction rate (满意率); the higher wins. A source without valid
// answers ranks lowest. Surveys with an overall satisfaction question and offline records (线下登记) rank above other
// surveys. Within each of these two groups, a source that ended on or after the final inspection (acceptedOn) ranks
// higher.
func (r *Rate) rank(acceptedOn quantity.Date) int {
	const noRate, other, otherAfter, record, overall, recordAfter, overallAfter = 0, 1, 2, 3, 4, 5, 6
	isAfter := r.followsAcceptance(acceptedOn)
	switch {
	case r.Answered == 0, r.LacksValid, r.LacksPlaces:
		return noRate
	case r.Record != nil && isAfter:
		return recordAfter
	case r.Record != nil:
		return record
	case r.Rated.IsOverall() && isAfter:
		return overallAfter
	case r.Rated.IsOverall():
		return overall
	case isAfter:
		return otherAfter
	}
	return other
}

// findRate picks the survey or offline record (线下登记) that supplies an estate's satisfaction rate (满意率), or returns nil
// if there is none. It ignores any that ended after the date "by". Among sources with valid answers, it prefers those
// that measure overall satisfaction, then those that ended on or after acceptedOn, the day of the works' final
// inspection, and then surveys held in Gongdi (see Rate.rank). Between two equally preferred sources, the later wins if
// it has at least half as many answers as the earlier.
func (r *records) findRate(estateID string, acceptedOn, by quantity.Date) *Rate {
	var counted *Rate
	for _, next := range slices.Backward(r.listRates(estateID)) {
		switch {
		case next.EndedOn > by:
		case counted == nil, next.rank(acceptedOn) > counted.rank(acceptedOn):
			counted = next
		case next.rank(acceptedOn) == counted.rank(acceptedOn) && 2*next.Answered >= counted.Answered:
			counted = next
		case next.rank(acceptedOn) == counted.rank(acceptedOn):
			counted.hasSmallerRound = true
		}
	}
	return counted
}

// listRates returns the satisfaction rates from an estate's closed surveys and then from its confirmed records of
// offline surveys (线下登记), each group latest first.
func (r *records) listRates(estateID string) (rates []*Rate) {
	for _, e := range r.surveys[estateID] {
		if e.Rated != nil && r.isOver(&e) {
			rates = append(rates, &Rate{EstateSurvey: e, EndedOn: quantity.DateOf(e.EndedAt)})
		}
	}
	for i := range r.outside[estateID] {
		if record := &r.outside[estateID][i]; record.Kind == way.SatisfactionRecord && record.IsConfirmedAndPassed() {
			e := surveys.EstateSurvey{EndedAt: record.EndedAt(), Homes: record.Roll.Heads, Answered: record.Participating.Heads}
			e.Grades = opinion.GradeCount{Valid: e.Answered, Satisfied: record.Agree.Heads}
			rates = append(rates, &Rate{EstateSurvey: e, Record: record, EndedOn: record.EndedOn})
		}
	}
	return rates
}

// isEvaluated reports whether an estate has a satisfaction rate (满意率) that allows a project's evaluation step to be
// completed. The survey must have answers, have ended on or after the final inspection (acceptedOn), and have no open
// objection.
func (r *records) isEvaluated(estateID string, acceptedOn quantity.Date) bool {
	rate := r.findRate(estateID, acceptedOn, quantity.DateOf(r.now))
	return rate != nil && rate.Answered > 0 && !rate.LacksPlaces && rate.followsAcceptance(acceptedOn) &&
		!rate.Record.IsObjected()
}

const acceptances = `SELECT e.id, e.accepted_on, d.actual FROM estates e LEFT JOIN projects p ON p.estate_id = e.id
LEFT JOIN project_dates d ON d.project_id = p.id AND d.milestone = ? WHERE e.id IN ? ORDER BY d.actual`

// readAcceptances returns, for each estate, the latest date of a project's final inspection (验收), or else the
// inspection date stored on the estate itself.
func readAcceptances(db *gorm.DB, estateIDs []string) (map[string]quantity.Date, error) {
	var rows []struct {
		ID                 string
		AcceptedOn, Actual quantity.Date
	}
	if err := db.Raw(acceptances, model.Accepted, estateIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read when estates were accepted: %w", err)
	}
	days := make(map[string]quantity.Date, len(rows))
	for _, row := range rows {
		days[row.ID] = cmp.Or(row.Actual, row.AcceptedOn)
	}
	return days, nil
}

// ReadRates returns the estates' satisfaction rates (满意率), keyed by estate ID. It ignores surveys that ended on a later
// day than the argument at. Estates without a survey are left out. It loads up to mostRows estates together, not with a
// query for each.
func (s *Service) ReadRates(ctx context.Context, estateIDs []string, at time.Time) (map[string]*Rate, error) {
	return s.readRates(s.DB.Read(ctx), estateIDs, at)
}

func (s *Service) readRates(db *gorm.DB, estateIDs []string, at time.Time) (map[string]*Rate, error) {
	rates := map[string]*Rate{}
	for some := range slices.Chunk(estateIDs, mostRows) {
		acceptedOn, err := readAcceptances(db, some)
		if err != nil {
			return nil, err
		}
		r := &records{now: s.Now()}
		if r.surveys, err = s.Surveys.ListRated(db, some); err != nil {
			return nil, err
		}
		if r.outside, err = outside.ListByScope(db, some...); err != nil {
			return nil, err
		}
		for _, id := range some {
			if rate := r.findRate(id, acceptedOn[id], quantity.DateOf(at)); rate != nil {
				rates[id] = rate
			}
		}
	}
	return rates, nil
}

// AddEntered fills in how many responses staff entered (ByStaff), for each satisfaction rate that comes from a
// non-anonymous survey. Printed documents state that number.
func (s *Service) AddEntered(ctx context.Context, rates map[string]*Rate) error {
	var ids []string
	for _, r := range rates {
		if r.IsNamed() {
			ids = append(ids, r.Survey.ID)
		}
	}
	counts, err := s.Surveys.CountEntered(ctx, ids)
	for _, c := range counts {
		if r := rates[c.EstateID]; r != nil && r.IsNamed() && r.Survey.ID == c.SurveyID {
			r.ByStaff = c
		}
	}
	return err
}

// IsNamed reports whether the rate comes from a non-anonymous survey, the only source that records who entered its
// responses.
func (r *Rate) IsNamed() bool { return r.Survey != nil && !r.Survey.Anonymous }

// HasAnswers reports whether a satisfaction rate is based on at least one answer. A rate that is hidden to protect
// anonymity is assumed to have answers. r may be nil.
func (r *Rate) HasAnswers() bool {
	if r == nil {
		return false
	}
	return r.Answered > 0 || r.IsHidden || r.LacksPlaces
}

// DescribeLack returns the reason why a satisfaction rate has no figure to show, or "" if it has one. r may be nil.
func (r *Rate) DescribeLack() string {
	switch {
	case r == nil:
		return "没有已出结果的满意度调查"
	case r.GradeConflict != "":
		return "分级有误"
	case r.LacksPlaces:
		return "匿名问卷没有各小区完整的数字"
	case r.IsHidden:
		return "为保护匿名不公布"
	case r.LacksPhones:
		return "匿名问卷的手机作答不足5份，未能计入"
	case r.Grades.Valid == 0:
		return "没有有效回答"
	}
	return ""
}

// DescribeRound returns a note that the satisfaction rate comes from an earlier survey, because a later one of equal
// rank (see Rate.rank) had under half as many answers. It returns "" if that is not the case.
func (r *Rate) DescribeRound() string {
	if !r.hasSmallerRound {
		return ""
	}
	return "最近一轮作答不到" + r.EndedOn.Words() + "那一轮的一半，未予采用"
}

// DescribeSource returns a note on where a satisfaction rate comes from, such as an offline record (线下登记). It returns
// "" in the normal case: the rate comes from a survey's overall satisfaction question, and DescribePapers and
// DescribeRound have nothing to add.
func (r *Rate) DescribeSource() string {
	notes := []string{r.describeKind(), r.DescribePapers(), r.DescribeRound()}
	return strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), "；")
}

// DescribePapers returns a note that the satisfaction rate is that of an anonymous survey's papers alone, or "" if it
// is not. r may be nil.
func (r *Rate) DescribePapers() string {
	if r.DescribeLack() != "" || !r.IsPapersOnly {
		return ""
	}
	return "仅按纸质问卷统计"
}

func (r *Rate) describeKind() string {
	switch {
	case r.Record.IsObjected():
		return way.OutsideMark + "，有异议待答复"
	case r.Record != nil:
		return way.OutsideMark
	case r.Rated.IsOverall():
		return ""
	}
	return "按“" + r.Rated.Title() + "”一题统计"
}
