package doors

import (
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

const hintedHomesNamed = 10

var hintWarnings = []struct {
	kind         rule.HintKind
	code, format string
}{
	{rule.HintDeath, "remark_death", "%d 户的备注提到去世，尚未登记：%s。请先核实并登记去世，否则仍会印上原产权人的姓名"},
	{rule.HintSale, "remark_sale", "%d 户的备注提到已卖或过户，尚未登记：%s。请核实并登记过户；表决发布后才登记的，表决名册不会自动改变"},
}

// WarnOfPapers returns warnings for printing the paper ballots of the given homes: deaths and sales that a home's
// remark mentions but nobody has recorded, and characters that cannot be printed.
func (s *Service) WarnOfPapers(db *gorm.DB, m *model.Motion, homes []model.RollProperty) ([]motion.Remark, error) {
	warnings, err := s.GlyphWarnings(db, m, homes)
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(homes, func(r model.RollProperty) string { return r.PropertyID })
	owners := registry.Service{Vault: s.Vault, Clock: s.Now}
	open, err := owners.ReadOpenHints(db, ids)
	if err != nil {
		return nil, err
	}
	for _, w := range hintWarnings {
		var labels []string
		for _, h := range homes {
			if slices.Contains(open[h.PropertyID], w.kind) {
				labels = append(labels, h.Label)
			}
		}
		named := strings.Join(labels[:min(len(labels), hintedHomesNamed)], "、")
		if len(labels) > hintedHomesNamed {
			named += "等"
		}
		if len(labels) > 0 {
			warnings = append(warnings, motion.NewRemark(w.code, w.format, len(labels), named))
		}
	}
	return warnings, nil
}
