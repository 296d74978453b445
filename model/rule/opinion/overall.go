package opinion

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// IsOverall reports whether the question is marked as the overall rating of the renewal.
func (q *Question) IsOverall() bool { return q.Overall != nil && *q.Overall }

// FindOverall returns the index of the survey question that is marked as the overall rating of the renewal, or -1.
func FindOverall(questions []Question) int {
	return slices.IndexFunc(questions, func(q Question) bool { return q.IsOverall() })
}

// FindSatisfaction returns the index of a survey's overall satisfaction question. If there is none, it returns the
// index of the first satisfaction question, or else -1.
func FindSatisfaction(questions []Question) int {
	if i := FindOverall(questions); i >= 0 {
		return i
	}
	return slices.IndexFunc(questions, func(q Question) bool { return q.Type == Satisfaction })
}

// AsksConsent reports whether a questionnaire asks residents to consent to the renewal (改造意愿), whether or not their
// answers will count as consent. It looks for a question with the Consent flag or with the built-in template's wording,
// because a copy of the template can lack the flag, as in a survey answered per person.
func AsksConsent(questions []Question) bool {
	return slices.ContainsFunc(questions, func(q Question) bool { return q.Consent || q.Label == templateConsentLabel })
}

func (c *checker) checkOverall(all []Question, i int) {
	place := fmt.Sprintf("[%d].overall", i)
	if all[i].Type != Satisfaction {
		c.addFinding(place, "总体评价题应为满意度题")
	} else if first := FindOverall(all); first != i {
		c.addFinding(place, "一份问卷只能有一道总体评价题，第 "+Numbers(all)[first]+" 题已经是了")
	}
}

var (
	asAWhole      = regexp.MustCompile(`[总整]体`)
	beforeRenewal = regexp.MustCompile(`改造[之以]?前|目前|现状`)
	renewalItself = regexp.MustCompile(`改造(?:工作|工程|项目|效果)?的?(?:[总整]体(?:上|效果|情况)?)?(?:是否|满意|评价|感|$)`)
)

// MarkOverall sets Overall on the satisfaction question that best asks about the renewal as a whole, and reports
// whether it did. It does nothing if a question is flagged already, and skips one whose Overall is explicitly false.
func MarkOverall(title string, questions []Question) bool {
	if FindOverall(questions) >= 0 {
		return false
	}
	var best *Question
	bestFit := 0
	for i := range questions {
		if fit := questions[i].rateAsOverall(title); fit > bestFit {
			best = &questions[i]
			bestFit = fit
		}
	}
	if best != nil {
		best.Overall = new(true)
	}
	return best != nil
}

// rateAsOverall scores how clearly a survey question asks about satisfaction with the renewal as a whole; 0 means that
// it does not, or that its Overall is already set. title is the survey's title. In a matrix question (矩阵题) all rows
// share the question text, so a word like 总体 must be in the row's own label.
func (q *Question) rateAsOverall(title string) int {
	switch {
	case q.Type != Satisfaction, q.Overall != nil, !asAWhole.MatchString(q.Label), beforeRenewal.MatchString(q.Title()):
		return 0
	case renewalItself.MatchString(q.Label):
		return 3
	case strings.Contains(q.Title(), "改造"):
		return 2
	case strings.Contains(title, "改造") && !beforeRenewal.MatchString(title):
		return 1
	}
	return 0
}

// GradeCount holds the answer counts of a satisfaction question. Valid excludes "don't know" (不清楚).
type GradeCount struct {
	Valid, Unknown int64
	Satisfied      int64 // the two best grades
	Fairly         int64 // 基本满意
}

// CountGrades returns the grouped answer counts of a satisfaction question.
func (f *Figure) CountGrades() GradeCount {
	satisfied := f.Satisfied(false)
	return GradeCount{Valid: f.Valid, Unknown: f.Unknown, Satisfied: satisfied, Fairly: f.Satisfied(true) - satisfied}
}
