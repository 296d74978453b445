// Package project holds the rules of renewal projects (改造项目): which estates are eligible, the conditions of the five
// steps, and the warranty periods. It is pure and reads no clock.
package project

import "fmt"

// Aspect is one of the policy's eligibility criteria for an estate.
type Aspect string

// The criteria that decide whether an estate is eligible for renewal: first the qualifying conditions, then the
// exclusions.
const (
	BuiltBefore       Aspect = "built_before"       // 2000年以前建成
	PoorConditions    Aspect = "poor_conditions"    // 居住环境条件差
	FacilitiesMissing Aspect = "facilities_missing" // 基础配套设施缺失
	Worn              Aspect = "worn"               // 住宅老旧或破损严重
	ManagementMissing Aspect = "management_missing" // 管理服务机制不健全
	StrongComplaints  Aspect = "strong_complaints"  // 群众反映强烈
	ShantyTown        Aspect = "shanty_town"        // 已纳入棚户区改造计划
	Rebuilding        Aspect = "rebuilding"         // 拟拆除新建
	SelfBuilt         Aspect = "self_built"         // 以居民自建住房为主
	UrbanVillage      Aspect = "urban_village"      // 城中村
)

// Rule is an eligibility criterion with its name and the policy's wording.
type Rule struct {
	Aspect   Aspect
	Name     string
	Clause   string
	Excludes bool // an estate that meets this criterion is excluded
}

const (
	scopeClause = "金府办〔2021〕140号 二(一)：“县城（鼓场街道办事处）范围内2000年以前建成的居住环境条件差、基础配套设施缺失、" +
		"住宅老旧或破损严重、管理服务机制不建全、群众反映强烈，且不宜整体拆除重建的住宅小区”"
	exclusionClause = "金府办〔2021〕140号 二(一)：“已纳入城镇棚户区改造计划、拟通过拆除新建（改建、扩建、翻建）实施改造的棚户区（居民住房），以及以居民自建住房为主的区域和城中村等，不属于城镇老旧小区范畴”"
)

// Rules lists the policy's eligibility criteria in its order.
//
// Law: 金府办〔2021〕140号 二(一).
var Rules = []Rule{
	{BuiltBefore, "2000年以前建成", scopeClause, false},
	{PoorConditions, "居住环境条件差", scopeClause, false},
	{FacilitiesMissing, "基础配套设施缺失", scopeClause, false},
	{Worn, "住宅老旧或破损严重", scopeClause, false},
	{ManagementMissing, "管理服务机制不健全", scopeClause, false},
	{StrongComplaints, "群众反映强烈", scopeClause, false},
	{ShantyTown, "已纳入棚户区改造计划", exclusionClause, true},
	{Rebuilding, "拟整体拆除重建", exclusionClause, true},
	{SelfBuilt, "以居民自建住房为主", exclusionClause, true},
	{UrbanVillage, "城中村", exclusionClause, true},
}

// Answer is the finding on one eligibility criterion: yes, no or unknown.
type Answer string

// The answers to whether an estate meets one criterion of eligibility for renewal. The zero value means that the
// criterion has not been checked.
const (
	Unknown Answer = ""
	Yes     Answer = "yes"
	No      Answer = "no"
)

// Estate holds the data from which an estate's eligibility is decided.
type Estate struct {
	BuiltYear *int
	// BuiltUntil is the latest year of construction that is eligible for renewal. It is how the settings interpret
	// “2000年以前建成” (built before 2000).
	BuiltUntil int
	// Cases is the number of the estate's complaints and requests for help in one year. Strong is a threshold: with at
	// least that many cases, the estate meets the criterion "residents complain strongly" (群众反映强烈).
	Cases, Strong int64
	Found         map[Aspect]Answer
}

// Verdict is the result of an estate's eligibility check.
type Verdict string

// The results of checking whether an estate is eligible for renewal.
const (
	Eligible    Verdict = "eligible"
	Incomplete  Verdict = "incomplete" // something is not known yet
	NotEligible Verdict = "not_eligible"
	Excluded    Verdict = "excluded" // covered by another programme, or outside the policy's scope
)

// Point says whether an estate meets one eligibility criterion for renewal, and why.
type Point struct {
	Rule
	Answer Answer
	Why    string
}

// Met reports whether this criterion favours the estate's eligibility for renewal. A criterion is either a requirement,
// which must be answered Yes, or a ground for exclusion, which must be answered No.
func (p Point) Met() bool { return p.Answer == Yes && !p.Excludes || p.Answer == No && p.Excludes }

// CheckEligibility returns whether an estate is eligible for renewal, and the result for each criterion.
//
// Choice: the policy lists its conditions without saying "and" or "or", and we require all of them. An unchecked
// criterion makes the verdict incomplete, not negative. An estate with few cases (诉求) in this system can still meet the
// criterion of strong complaints. Its residents may have complained elsewhere, which staff can record as a finding.
func CheckEligibility(e Estate) (Verdict, []Point) {
	points := make([]Point, 0, len(Rules))
	verdict := Eligible
	for _, r := range Rules {
		p := e.judgePoint(r)
		points = append(points, p)
		switch {
		case r.Excludes && p.Answer == Yes:
			verdict = Excluded
		case !r.Excludes && p.Answer == No && verdict != Excluded:
			verdict = NotEligible
		case p.Answer == Unknown && verdict == Eligible:
			verdict = Incomplete
		}
	}
	return verdict, points
}

func (e Estate) judgePoint(r Rule) Point {
	p := Point{Rule: r, Answer: e.Found[r.Aspect]}
	switch r.Aspect {
	case BuiltBefore:
		p.Answer, p.Why = e.judgeYear()
		if e.BuiltUntil != 1999 && e.BuiltUntil != 2000 {
			p.Name = fmt.Sprintf("%d年底前建成", e.BuiltUntil)
		}
	case StrongComplaints:
		p.Why = fmt.Sprintf("近一年有效诉求 %d 件，%d 件以上为反映强烈", e.Cases, e.Strong)
		if e.Cases >= e.Strong {
			p.Answer = Yes
		}
	case PoorConditions, FacilitiesMissing, Worn, ManagementMissing, ShantyTown, Rebuilding, SelfBuilt, UrbanVillage:
		p.Why = map[Answer]string{Unknown: "尚未排查", Yes: "排查属实", No: "排查不属实"}[p.Answer]
	}
	return p
}

// judgeYear checks the year of construction, and returns the answer with its reason. The county's or the server's
// setting decides whether 2000 itself counts as “2000年以前”: BuiltUntil 1999 excludes it, 2000 includes it.
func (e Estate) judgeYear() (Answer, string) {
	switch {
	case e.BuiltYear == nil:
		return Unknown, "名册没有建成年份"
	case *e.BuiltYear <= e.BuiltUntil:
		return Yes, fmt.Sprintf("%d 年建成，本街道计至 %d 年", *e.BuiltYear, e.BuiltUntil)
	default:
		return No, fmt.Sprintf("%d 年建成，晚于本街道计至的 %d 年", *e.BuiltYear, e.BuiltUntil)
	}
}

// DescribeObstacle returns a Chinese explanation of why this criterion makes the estate ineligible or excluded, or ""
// if it does not.
func (p Point) DescribeObstacle() string {
	switch {
	case p.Met() || p.Answer == Unknown:
		return ""
	case p.Aspect == BuiltBefore:
		return p.Why
	case p.Excludes:
		return "“" + p.Name + "”排查为“是”，属于政策排除的情形"
	}
	return "“" + p.Name + "”排查为“不是”"
}
