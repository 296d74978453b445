package roster

import (
	"slices"

	rule "gongdi/model/rule/roster"
)

var hintCodes = map[rule.HintKind]Code{rule.HintDeath: RemarkDeath, rule.HintSale: RemarkSale}

// warnOfHints warns once of a death and once of a sale that a home's remark or its owners' cell mentions.
func (t *tableReader) warnOfHints(h *listedHome, besideNames []rule.Hint) {
	var warned []rule.HintKind
	inRemark := rule.FindHints(h.row.Note)
	for _, hint := range slices.Concat(besideNames, inRemark) {
		if slices.Contains(warned, hint.Kind) {
			continue
		}
		warned = append(warned, hint.Kind)
		column := note
		if slices.Contains(besideNames, hint) {
			column = owner
		}
		finding := t.cellFinding(hintCodes[hint.Kind], h, column)
		finding.Value = rule.MaskRemark(h.row.Note)
		t.addWarning(finding)
	}
}
