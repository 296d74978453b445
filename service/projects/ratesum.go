package projects

import (
	"fmt"

	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// RateSum adds up the answers of estates by one formula. An estate's own figure is the sum of itself alone.
type RateSum struct {
	opinion.GradeCount
	Homes, Answered         int64
	Entered, Accepted       int64 // in the named surveys
	Estates, Records, Named int   // how many rates were added, and how many of them are of each source

	countingFairly, ofPersons int
}

// SumRates adds up the rates that have a figure. What anonymity hides is in no sum, so no difference reveals it.
func SumRates(rates ...*Rate) RateSum {
	var s RateSum
	for _, r := range rates {
		if r.DescribeLack() != "" {
			continue
		}
		s.Estates++
		s.Homes += r.Homes
		s.Answered += r.Answered
		s.Valid += r.Grades.Valid
		s.Unknown += r.Grades.Unknown
		s.Satisfied += r.Grades.Satisfied
		s.Fairly += r.Grades.Fairly
		s.Entered += r.ByStaff.Entered
		s.Accepted += r.ByStaff.Accepted
		if r.Record != nil {
			s.Records++
			continue
		}
		if r.IsNamed() {
			s.Named++
		}
		if r.Survey.FairlyCounts {
			s.countingFairly++
		}
		if r.Survey.Unit == model.PerPerson {
			s.ofPersons++
		}
	}
	return s
}

// CountsFairly reports whether 基本满意 counts as satisfied: only if every source is a survey that counts it.
func (s RateSum) CountsFairly() bool { return s.Estates > 0 && s.countingFairly == s.Estates }

// Numerator returns how many of Valid are satisfied by the sum's formula.
func (s RateSum) Numerator() int64 {
	if s.CountsFairly() {
		return s.Satisfied + s.Fairly
	}
	return s.Satisfied
}

// Percent returns the rate, rounded half up as in a survey's own figures; nil without a valid answer.
func (s RateSum) Percent() *opinion.Hundredths {
	if s.Valid == 0 {
		return nil
	}
	return new(opinion.Percent(s.Numerator(), s.Valid))
}

// Unit returns what the answers are counted in.
func (s RateSum) Unit() string {
	if s.ofPersons > 0 {
		return "份"
	}
	return "户"
}

// DescribeBase words a part of the valid answers, such as 16/20户.
func (s RateSum) DescribeBase(part int64) string {
	return fmt.Sprintf("%d/%d%s", part, s.Valid, s.Unit())
}

// DescribeFormula says whether 基本满意 counts.
func (s RateSum) DescribeFormula() string {
	switch {
	case s.Records == s.Estates:
		return "按登记的满意户数"
	case s.CountsFairly():
		return "含基本满意"
	}
	return "不含基本满意"
}

// Describe words the base, the formula and what staff entered, for a paper.
func (s RateSum) Describe() string {
	words := s.DescribeBase(s.Numerator()) + "，" + s.DescribeFormula()
	if s.Named > 0 {
		words += fmt.Sprintf("，工作人员录入%d%s", s.Entered, s.Unit())
	}
	if s.Named+s.Records < s.Estates {
		words += "，匿名问卷不记录由谁录入"
	}
	return words
}
