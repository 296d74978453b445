package complaints

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/county"
)

// constructionAgentCode is the code of the construction agent (代建), the department that handles cases under warranty.
const constructionAgentCode = "construction_group"

// routing holds the data for assigning complaint cases: the categories, and the departments responsible for them as of
// a given day.
type routing struct {
	day         quantity.Date
	categories  []model.Category
	departments map[string]model.Department // active departments only
	directory   *county.Directory
}

const (
	validOnDay   = "valid_from <= ? AND (valid_until = '' OR valid_until >= ?)"
	categoriesOn = "SELECT * FROM complaint_categories WHERE " + validOnDay + " ORDER BY sort, code"
)

// routingOn returns the case categories and responsible departments of an area on a day.
//
// Law: 金府办〔2021〕140号 四. Matters that this policy assigns to no department fall to the street office,
// 「作为辖区内老旧小区改造工作的责任主体，协调处理老旧小区改造中的各类群众问题」.
func routingOn(db *gorm.DB, area string, day quantity.Date) (*routing, error) {
	directory, err := county.ReadDirectory(db)
	if err != nil {
		return nil, err
	}
	r := &routing{day: day, departments: map[string]model.Department{}, directory: directory}
	for _, d := range directory.ListOn(area, day) {
		if directory.IsActive(d.Code) {
			r.departments[d.Code] = d
		}
	}
	if err := db.Raw(categoriesOn, day, day).Scan(&r.categories).Error; err != nil {
		return nil, fmt.Errorf("read who handles what: %w", err)
	}
	if !directory.HasSeveral() {
		return r, nil
	}
	own, err := ownCategories.Read(db, area)
	for i, shared := range r.categories {
		if c, isSet := own[shared.Code]; isSet && c.ValidFrom <= day {
			c.Label = shared.Label // Use the county's label, so that the streets' statistics add up.
			r.categories[i] = c
		}
	}
	return r, err
}

// routingFor returns the case categories and departments that would apply to a case that the caller filed now, and the
// code of that case's area. findPlace derives the area from the caller, estateID and street.
func (s *Service) routingFor(db *gorm.DB, caller model.Caller,
	estateID, street string) (_ *routing, area string, _ error) {
	area, _, err := findPlace(db, caller, estateID, street)
	if errors.Is(err, errNoEstate) { // Unknown estate or street: the county's routing and numbers are better than none.
		err = nil
	}
	if err != nil {
		return nil, "", err
	}
	r, err := routingOn(db, area, quantity.DateOf(s.Now()))
	return r, area, err
}

func (r *routing) findCategory(code string) (model.Category, bool) {
	i := slices.IndexFunc(r.categories, func(c model.Category) bool { return c.Code == code })
	if i < 0 {
		return model.Category{}, false
	}
	return r.categories[i], true
}

func (r *routing) refuseCategory() error {
	codes := slicex.Map(r.categories, func(c model.Category) string { return c.Code })
	return fault.UnknownCode("body.category", "没有这个分类", codes)
}

func (r *routing) refuseDepartment(location string) error {
	return fault.UnknownCode(location, "没有这个部门", slices.Sorted(maps.Keys(r.departments)))
}

// leadOf returns the lead department (主办) of a category, or the street if that department is not active.
func (r *routing) leadOf(c model.Category) model.Department {
	d, there := r.departments[c.DepartmentCode]
	if !there {
		d = r.departments[model.StreetDepartment]
	}
	return d
}

func (r *routing) findClause(c model.Category) string {
	if d, there := r.departments[c.ClauseOf]; there {
		return d.Clause
	}
	return r.leadOf(c).Clause
}

// helpersOf returns the active co-handling departments (协办) of a category.
func (r *routing) helpersOf(c model.Category) []model.Department {
	out := []model.Department{}
	for code := range strings.FieldsSeq(c.Co) {
		if d, there := r.departments[code]; there && code != c.DepartmentCode {
			out = append(out, d)
		}
	}
	return out
}

// Suggestion is a case category proposed from a text, with the keyword that matched.
type Suggestion struct {
	Category   model.Category
	Department model.Department
	Clause     string
	Word       string
	Close      bool // this is not the top suggestion, but is nearly as likely
}

// Proposal holds the case categories and the danger that were detected in a text.
type Proposal struct {
	Categories []Suggestion // the likeliest first
	Danger     model.Danger // the detected danger, regardless of category
}

// mostSuggestions is the maximum number of categories proposed for a text.
const mostSuggestions = 5

// suggestCategories returns up to mostSuggestions current categories that match a text, and any danger detected in it.
func (r *routing) suggestCategories(words string) Proposal {
	return r.newProposal(complaint.Suggest(words, r.day))
}

func (r *routing) newProposal(matches []complaint.Match) (p Proposal) {
	p.Danger = dangerOf(matches)
	for _, m := range matches {
		if c, there := r.findCategory(m.Category); there && len(p.Categories) < mostSuggestions {
			p.Categories = append(p.Categories, Suggestion{Category: c, Department: r.leadOf(c), Clause: r.findClause(c),
				Word: m.Reason, Close: m.Close && len(p.Categories) > 0})
		}
	}
	return p
}

// routeCase sets the category, the danger and the lead department of a new case.
func (r *routing) routeCase(c *model.Complaint, f Filing, estate *model.Estate) error {
	p := r.suggestCategories(f.Words)
	c.Danger, c.SuspectedDanger = decideDanger(f.Danger, p.Danger, f.NoDanger)
	if c.SuspectedDanger != model.NoDanger { // A danger that the resident denied must not decide the category.
		p = r.newProposal(complaint.SuggestCategories(f.Words, r.day))
	}
	c.CategoryCode = f.Category
	if f.Category == "" {
		setProposal(c, p)
	}
	return r.followCategory(c, estate)
}

// setProposal sets a case's category to the top suggestion of p, or to unclassified if there is none.
func setProposal(c *model.Complaint, p Proposal) {
	c.CategoryCode = model.UnclassifiedCategory
	c.CategoryBy = ""
	c.CloseCategory = ""
	if len(p.Categories) > 0 {
		c.CategoryCode = p.Categories[0].Category.Code
		c.CategoryBy = p.Categories[0].Word
	}
	if i := slices.IndexFunc(p.Categories, func(s Suggestion) bool { return s.Close }); i >= 0 {
		c.CloseCategory = p.Categories[i].Category.Code
	}
	c.ProposedCategory = c.CategoryCode
}

// resetLead resets a case's lead department to that of its category, if the category still exists. The case's time
// limit is unchanged.
func (r *routing) resetLead(c *model.Complaint, estate *model.Estate) {
	if category, there := r.findCategory(c.CategoryCode); there {
		r.setCategory(c, keepTerm(category, c), estate)
	}
}

// followCategory sets a case's lead department and time limit from its category. It rejects an unknown category.
func (r *routing) followCategory(c *model.Complaint, estate *model.Estate) error {
	category, there := r.findCategory(c.CategoryCode)
	if !there {
		return r.refuseCategory()
	}
	r.setCategory(c, category, estate)
	return nil
}

// setCategory sets a case's category, its lead department (主办), the policy clause that makes that department
// responsible, and its time limit in days. If the estate's works are under warranty for this category, the construction
// agent (代建) is the lead, unless that department is retired.
//
// Law: 建设工程质量管理条例 art. 40: the warranty lasts five years for waterproofing and two for equipment, counted from the
// acceptance (验收).
func (r *routing) setCategory(c *model.Complaint, category model.Category, estate *model.Estate) {
	d := r.leadOf(category)
	c.CategoryCode, c.Clause, c.Warranty = category.Code, r.findClause(category), false
	if estate != nil && underWarranty(category, estate.AcceptedOn, r.day) {
		if b, there := r.departments[constructionAgentCode]; there {
			d, c.Clause, c.Warranty = b, b.Clause, true
		}
	}
	c.DepartmentCode, c.DepartmentName = d.Code, d.Name
	c.ResolveDays, c.Closes = category.ResolveDays, category.Closes
}

// underWarranty reports whether the works are under warranty on a day, for cases of category c. The warranty runs from
// the acceptance of the works (验收) up to and including the same date c.WarrantyYears years later.
func underWarranty(c model.Category, acceptedOn, day quantity.Date) bool {
	if acceptedOn == "" || c.WarrantyYears == 0 || day < acceptedOn {
		return false
	}
	return day <= quantity.DateOf(acceptedOn.Start().AddDate(c.WarrantyYears, 0, 0))
}

// RoutedCategory is a case category with its lead department (主办), its co-handling departments (协办), and the clause of
// government policy that says who is responsible for such cases.
type RoutedCategory struct {
	Category   model.Category
	Department model.Department
	Co         []model.Department
	Clause     string
}

// Categories lists the categories under which a case can be filed today. Each comes with the departments that handle
// it, and the clause of government policy that says who is responsible.
func (s *Service) Categories(ctx context.Context, caller model.Caller, estateID string) ([]RoutedCategory, error) {
	r, _, err := s.routingFor(s.DB.Read(ctx), caller, estateID, "")
	if err != nil {
		return nil, err
	}
	return slicex.Map(r.categories, func(c model.Category) RoutedCategory {
		return RoutedCategory{Category: c, Department: r.leadOf(c), Co: r.helpersOf(c), Clause: r.findClause(c)}
	}), nil
}

// Suggest proposes case categories for a text, each with the keyword that matched. If the text mentions a danger, it
// also returns the emergency numbers to call.
func (s *Service) Suggest(ctx context.Context, caller model.Caller,
	estateID, street, words string) (Proposal, []model.EmergencyNumber, error) {
	db := s.DB.Read(ctx)
	r, area, err := s.routingFor(db, caller, estateID, street)
	if err != nil {
		return Proposal{}, nil, err
	}
	found := r.suggestCategories(words)
	numbers, err := numbersFor(db, area, found.Danger)
	return found, numbers, err
}

// describeTerm returns the Chinese text of a case's promised time limit, which is stored in the case.
func describeTerm(c *model.Complaint) string {
	if isUrgent(c) {
		return "险情，2小时内处置"
	}
	isTakenOver := isSameInstant(c.MergedDueAt, &c.DueAt) || c.MissedDueAt != nil
	if c.Danger != model.NoDanger || c.HasConcernTerm || isTakenOver {
		return "最迟" + lastDay(c.DueAt, c.Provisional) + "办结并答复"
	}
	if c.CentreDueAt != nil && c.ExtensionDays == 0 {
		return "按12345中心的时限办结并答复，最迟" + quantity.InstantWords(c.DueAt)
	}
	return fmt.Sprintf("%d个工作日内办结并答复，最迟%s", c.ResolveDays+c.ExtensionDays, lastDay(c.DueAt, c.Provisional))
}
