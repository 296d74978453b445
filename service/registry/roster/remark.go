package roster

import (
	"slices"

	"gongdi/internal/slicex"
	rule "gongdi/model/rule/roster"
)

var hintCodes = map[rule.HintKind]Code{rule.HintDeath: RemarkDeath, rule.HintSale: RemarkSale}

// warnOfHints adds at most one warning each for a death and for a sale mentioned in a home's remark or owners' name
// cell.
func (t *tableReader) warnOfHints(h *listedHome, besideNames []rule.Hint) {
	var warned []rule.HintKind
	names := slicex.Map(h.row.Owners, func(o Owner) string { return o.Name })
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
		finding.Value = rule.MaskRemark(h.row.Note, names...)
		t.addWarning(finding)
	}
}

// warnOfTenant warns if a row's remark in an owners' list mentions a tenant, because the person listed as owner may be
// that tenant. It does not warn if the remark also says how the home is occupied (出租, 自住), or if the list explicitly
// marks the row's people as owners.
func (t *tableReader) warnOfTenant(h *listedHome) {
	if len(h.row.Owners) == 0 || t.taken.mayBeSeveral() || h.isSaidToOwn || !rule.MayMentionTenant(h.text[note]) {
		return
	}
	if remark := rule.Fold(h.text[note]); tenantWords.MatchString(remark) && !letHome.MatchString(remark) {
		finding := t.cellFinding(RemarkTenant, h, note)
		finding.Value = "" // a stored report is not encrypted
		t.addWarning(finding)
	}
}
