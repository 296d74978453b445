package schemes

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/scheme"
	"gongdi/service/notices"
	"gongdi/service/support/county"
)

// Difference lists the changes in works and funding between two versions of a scheme.
type Difference struct {
	From, To *Version
	Lines    []LineChange
	Funds    []FundChange
}

// LineChange is one kind of work (改造内容) on which two scheme versions differ. Before or After is nil if that version
// does not include it.
type LineChange struct {
	Code          string
	Before, After *model.SchemeLine
}

// FundChange is a difference between two scheme versions in the amount from one source, for one kind of work or for the
// whole scheme.
type FundChange struct {
	Source        model.Source
	Content       string
	Before, After quantity.Fen
}

// Compare returns the differences in works and funding between two versions of a scheme.
func Compare(from, to *Version) Difference {
	d := Difference{From: from, To: to}
	for _, c := range scheme.Diff(from.toLines(), to.toLines()) {
		d.Lines = append(d.Lines, LineChange{c.Code, from.findLine(c.Code), to.findLine(c.Code)})
	}
	type place struct {
		source  model.Source
		content string
	}
	var order []place
	sums := map[place]*FundChange{}
	add := func(f model.SchemeFund) *FundChange {
		at := place{f.Source, f.Content}
		if sums[at] == nil {
			sums[at] = &FundChange{Source: f.Source, Content: f.Content}
			order = append(order, at)
		}
		return sums[at]
	}
	for _, f := range to.Funds {
		add(f).After += f.Amount
	}
	for _, f := range from.Funds {
		add(f).Before += f.Amount
	}
	for _, at := range order {
		if c := sums[at]; c.Before != c.After {
			d.Funds = append(d.Funds, *c)
		}
	}
	return d
}

func (v *Version) findLine(code string) *model.SchemeLine {
	at := slices.IndexFunc(v.Lines, func(l model.SchemeLine) bool { return l.Code == code })
	if at < 0 {
		return nil
	}
	return &v.Lines[at]
}

// Warning reports that a renewal scheme has its priorities in the wrong order: it plans to spend on comfort works (提升类)
// while safety or underground works are unresolved. Early names the comfort works, and Open the unresolved works. It is
// built from the result of scheme.CheckPriority.
type Warning struct {
	Early  []string
	Open   []OpenContent
	Policy model.Policy
}

// OpenContent names a safety or underground work that a renewal scheme (改造方案) should deal with before comfort works,
// but does not. Cause says whether the work is not assessed, deferred or unfunded.
type OpenContent struct {
	Code, Name string
	Cause      scheme.Cause
}

// Words returns the warning as Chinese text for display.
func (w *Warning) Words() string {
	words := map[scheme.Cause]string{scheme.NotAssessed: "未摸底", scheme.IsDeferred: "暂缓", scheme.WithoutMoney: "未安排资金"}
	open := slicex.Map(w.Open, func(o OpenContent) string { return o.Name + "（" + words[o.Cause] + "）" })
	text := "提升类内容（" + strings.Join(w.Early, "、") + "）已安排资金，而下列房屋安全、地下管线内容尚未落实：" + strings.Join(open, "、")
	text += "。应当先地下后地上，先解决房屋安全、后考虑功能提升"
	if w.Policy == model.DefaultPolicy { // Only the default policy is known to contain this rule.
		text += "（" + w.Policy.Number + "）"
	}
	return text + "。"
}

// WarningOn returns a warning if a scheme version funds comfort works (提升类) while safety or underground works, which
// should come first, are still outstanding. Works are not outstanding if the scheme of the enclosing building or estate
// deals with them. It returns nil if there is nothing to warn of.
func (s *Service) WarningOn(ctx context.Context, v *Version) (*Warning, error) {
	db := s.DB.Read(ctx)
	all, err := readContents(db, v.Scheme.AreaCode)
	if err != nil {
		return nil, err
	}
	names, entries := map[string]string{}, make([]scheme.Content, 0, len(all))
	for _, c := range all {
		names[c.Code] = c.Name
		if !c.Retired || v.findLine(c.Code) != nil {
			entries = append(entries, scheme.Content{Code: c.Code, First: c.Underground || c.Safety, Last: c.ComesLast})
		}
	}
	beside, err := surroundingBudgets(db, v)
	if err != nil {
		return nil, err
	}
	found := scheme.CheckPriority(entries, v.toBudget(), beside...)
	if found == nil {
		return nil, nil
	}
	profile, err := county.ReadProfile(db)
	if err != nil {
		return nil, err
	}
	w := &Warning{Policy: profile.Policy}
	w.Early = slicex.Map(found.Early, func(code string) string { return names[code] })
	w.Open = slicex.Map(found.Open, func(o scheme.Open) OpenContent { return OpenContent{o.Code, names[o.Code], o.Cause} })
	return w, nil
}

func (v *Version) toBudget() scheme.Budget {
	b := scheme.Budget{Lines: v.toLines(), Earmarked: map[string]quantity.Fen{}}
	for _, f := range v.Funds {
		if f.Content == "" {
			b.Funds += f.Amount
		} else {
			b.Earmarked[f.Content] += f.Amount
		}
	}
	return b
}

const aroundScheme = `SELECT * FROM schemes WHERE estate_id = ? AND stage = 'open' AND id <> ?
AND (scope_type = 'estate'
OR scope_type = 'building' AND scope_id = (SELECT building_id FROM units WHERE id = ?))`

// surroundingBudgets returns the budgets of the wider renewal schemes that cover the same place as v: its estate's
// scheme and its building's scheme. If v is published, it uses their published versions; if v is a draft, their current
// versions.
func surroundingBudgets(db *gorm.DB, v *Version) ([]scheme.Budget, error) {
	var rows []model.Scheme
	if err := db.Raw(aroundScheme, v.Scheme.EstateID, v.Scheme.ID, v.Scheme.ScopeID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the schemes around %s: %w", v.Scheme.ID, err)
	}
	var out []scheme.Budget
	for i := range rows { // two at most
		number := rows[i].Version
		if v.As.PublishedAt != nil {
			number = rows[i].Published
		}
		if number == 0 {
			continue
		}
		beside, err := readVersion(db, &rows[i], number)
		if err != nil {
			return nil, err
		}
		out = append(out, beside.toBudget())
	}
	return out, nil
}

// SuggestionOnScheme is a resident's suggestion (意见建议) on a scheme. AdoptedIn is the first version published after the
// suggestion was adopted, or 0 if there is none yet.
type SuggestionOnScheme struct {
	notices.SuggestionView
	On, AdoptedIn int // version numbers: the one commented on, and the one that adopted the suggestion
}

// Suggestions returns the residents' suggestions on a scheme, oldest first. A resident sees only their own, and those
// that are answered and may be shown publicly.
func (s *Service) Suggestions(ctx context.Context, id, residentID string) ([]SuggestionOnScheme, error) {
	rows, err := s.Notices.SuggestionsAbout(ctx, model.SchemeMatter(id, 0), residentID)
	if err != nil {
		return nil, err
	}
	versions, err := s.Versions(ctx, id, true)
	if err != nil {
		return nil, err
	}
	out := make([]SuggestionOnScheme, 0, len(rows))
	for _, g := range rows {
		h := SuggestionOnScheme{SuggestionView: g, On: g.AboutVersion}
		if g.Status == model.SuggestionAdopted {
			at := slices.IndexFunc(versions, func(v model.SchemeVersion) bool { return v.PublishedAt.After(*g.AnsweredAt) })
			if at >= 0 {
				h.AdoptedIn = versions[at].Version
			}
		}
		out = append(out, h)
	}
	return out, nil
}
