package schemes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/scheme"
)

// Draft is the input for a version of a renewal scheme (改造方案).
type Draft struct {
	Title, Coverage, Focus, Measures string
	StartsOn, EndsOn                 quantity.Date
	Lines                            []scheme.Line
	Funds                            []model.SchemeFund // only the source, content, amount, ground and note are read
	Drawings                         []model.SchemeDrawing
	Reason                           string
}

// composeVersion validates a draft and builds a scheme version from it. A kind of work that the catalogue no longer
// offers is still allowed if the previous version (before) includes it.
func (s *Service) composeVersion(tx *gorm.DB, caller model.Caller, row model.Scheme, d Draft,
	before []model.SchemeLine) (*Version, error) {
	if d.EndsOn != "" && d.EndsOn < d.StartsOn {
		return nil, fault.InvalidField("body.ends_on", "结束不能早于开始")
	}
	v := &Version{Scheme: row, As: model.SchemeVersion{
		SchemeID: row.ID, Version: row.Version, Title: d.Title, Coverage: d.Coverage, Focus: d.Focus, Measures: d.Measures,
		StartsOn: d.StartsOn, EndsOn: d.EndsOn, Drawings: append([]model.SchemeDrawing{}, d.Drawings...), Reason: d.Reason,
		CreatedBy: caller.ID, CreatedAt: s.Now(),
	}}
	offered, err := listAllowedLines(tx, row.AreaCode, before)
	if err != nil {
		return nil, err
	}
	if err := v.setLines(d.Lines, offered); err != nil {
		return nil, err
	}
	if err := v.setFunds(d.Funds); err != nil {
		return nil, err
	}
	if v.Homes, err = countHomes(tx, &row); err != nil {
		return nil, err
	}
	ids := slicex.Map(d.Drawings, func(drawing model.SchemeDrawing) string { return drawing.FileID })
	return v, files.Attach(tx, caller, FilesOf(row.ID), ids, "body.drawings")
}

// listAllowedLines returns, by code, the name, class and unit of every kind of work that a scheme version may include:
// those that the catalogue still offers and those in the previous version.
func listAllowedLines(tx *gorm.DB, area string, before []model.SchemeLine) (map[string]model.SchemeLine, error) {
	contents, err := readContents(tx, area)
	if err != nil {
		return nil, err
	}
	out := slicex.KeyBy(before, func(l model.SchemeLine) string { return l.Code })
	for _, c := range contents {
		if !c.Retired {
			out[c.Code] = model.SchemeLine{Code: c.Code, Position: c.Position, Part: c.Part, ClassCode: c.ClassCode,
				ClassName: c.ClassName, Name: c.Name, Unit: c.Unit}
		}
	}
	return out, nil
}

func (v *Version) setLines(lines []scheme.Line, offered map[string]model.SchemeLine) error {
	seen := map[string]bool{}
	for i, l := range lines {
		words, known := offered[l.Code]
		at := fmt.Sprintf("body.contents[%d].code", i)
		switch {
		case !known:
			return fault.UnknownCode(at, "目录里没有这项改造内容", slices.Sorted(maps.Keys(offered)))
		case seen[l.Code]:
			return fault.InvalidField(at, "改造内容重复")
		}
		seen[l.Code] = true
		words.SchemeID, words.Version = v.Scheme.ID, v.As.Version
		words.State, words.Quantity, words.Estimate, words.Note = l.State, l.Quantity, l.Estimate, l.Note
		v.Lines = append(v.Lines, words)
		if l.State == scheme.Planned {
			v.As.Estimate += l.Estimate
		}
	}
	slices.SortFunc(v.Lines, func(a, b model.SchemeLine) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(a.Code, b.Code))
	})
	return nil
}

func (v *Version) setFunds(funds []model.SchemeFund) error {
	for i, f := range funds {
		at := fmt.Sprintf("body.funds[%d].", i)
		planned := slices.ContainsFunc(v.Lines, func(l model.SchemeLine) bool {
			return l.Code == f.Content &&
				l.State == scheme.Planned
		})
		switch {
		case model.Sources[f.Source] == "":
			return fault.UnknownCode(at+"source", "没有这种资金来源", model.SourceOrder)
		case f.Content != "" && !planned:
			return fault.InvalidField(at+"content", "只能用于纳入本次改造的内容")
		case f.Source == model.Fiscal && f.Ground == "":
			return fault.InvalidField(at+"ground", "财政资金须说明使用的依据")
		case f.Source != model.Fiscal && f.Ground != "":
			return fault.InvalidField(at+"ground", "只有财政资金需要使用的依据")
		}
		f.SchemeID, f.Version, f.Position = v.Scheme.ID, v.As.Version, i+1
		v.Funds = append(v.Funds, f)
		v.As.Funds += f.Amount
	}
	return nil
}
