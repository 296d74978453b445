package importing

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// outlineDigest is the ListDigest of a home that was generated from an outline of the buildings and has not yet
// appeared in an owners' list.
const outlineDigest = "outline"

func (h *storedHome) isOutlined() bool { return h.ListDigest == outlineDigest }

// PreviewOutline generates an estate's homes from an outline of its buildings, for use when there is no owners' list,
// and saves them as a dry run. ApplyDryRun stores them.
func (s *Service) PreviewOutline(ctx context.Context, caller model.Caller, outline roster.Outline) (Report, error) {
	if !chinese.MatchString(rule.PlaceName(outline.Estate)) {
		return Report{}, fault.InvalidField("body.estate", "请填写小区的中文名称")
	}
	if outline.Community != "" && !chinese.MatchString(rule.PlaceName(outline.Community)) {
		return Report{}, fault.InvalidField("body.community", "请填写社区的中文名称")
	}
	list, homes, err := outline.WriteList()
	if err != nil {
		return Report{}, err
	}
	return s.ImportRoster(ctx, caller, bytes.NewReader(list), int64(len(list)),
		ImportOptions{DryRun: true, Keep: true, outlined: homes})
}

// acceptOutline checks that the list generated from an Outline (a description of an estate's buildings, used when there
// is no owners' list) has the expected number of homes. It clears the list's errors and warnings, because generated
// homes have no owners or floor areas.
func (p *parsedList) acceptOutline(homes int) error {
	if len(p.lines) != homes || p.lines[0].estate == "" {
		return fault.InvalidField("body.buildings", "小区或楼栋的名称无法识别，请照门牌填写，不要用“合计”“同上”等字样")
	}
	p.report.Errors = []workbook.Finding{}
	p.report.Warnings = []workbook.Finding{}
	for _, l := range p.lines {
		l.digest = outlineDigest
	}
	return nil
}

// reportUnmatchedDoors warns that an import may create duplicate homes. Staff may have generated homes from an outline
// of the buildings (按楼栋建立), and the imported list may number the same homes differently. A dwelling that the import
// would create is a suspected duplicate in two cases:
//   - Its building has generated homes that the list lacks and the import keeps.
//   - Its building is new too, while a whole generated building is missing from the list.
func (s *estateImport) reportUnmatchedDoors(fresh []*line) {
	if s.outlined > 0 {
		return
	}
	left := s.stock.findOutlinedLeft()
	unmatched := 0
	var example string
	for _, l := range fresh {
		h := left[s.stock.buildings[l.place.Building]]
		if h == nil || !isDwelling(l.home.Use) {
			continue
		}
		if unmatched++; unmatched == 1 {
			example = fmt.Sprintf("表格里有%s，名册里是%s", l.place.Label(), h.label())
		}
	}
	if unmatched > 0 {
		s.told.outline = append(s.told.outline, fmt.Sprintf(
			"%d 行与按楼栋建立的房屋对不上（如%s），存入后可能重复。是同一批房屋的，请把表格的楼栋、单元和房号改成名册的写法",
			unmatched, example))
	}
}

// findOutlinedLeft finds the active placeholder homes that the imported owners' list lacks and the import keeps.
// Placeholders are homes that staff generated from a description of the buildings (按楼栋建立). It returns the first such
// home of each building, keyed by building id.
//
// The key "" stands for a building that is new in the list and so has no id. It holds the first placeholder of the
// buildings that no owners' list has mentioned, because the new building may be one of those under another name.
func (st *storedEstate) findOutlinedLeft() map[string]*storedHome {
	left := map[string]*storedHome{}
	listed := map[string]bool{}
	note := func(id string, h *storedHome) {
		if left[id] == nil || h.SortKey < left[id].SortKey {
			left[id] = h
		}
	}
	for _, h := range st.byID {
		if h.said || h.replaced || h.ListDigest != "" && !h.isOutlined() {
			listed[h.BuildingID] = true
		} else if h.isOutlined() && !h.Retired {
			note(h.BuildingID, h)
		}
	}
	for _, id := range st.buildings {
		if left[id] != nil && !listed[id] {
			note("", left[id])
		}
	}
	return left
}

// dropsFirstOwners reports whether an import would remove an owner from a home whose owners were all entered by hand.
// The owners count as entered by hand if an import created the home without owners or floor area, and no import has
// changed its owners since. Such an owner's absence from the imported list is no evidence of a sale.
func (h history) dropsFirstOwners(stored, merged []registry.Person) bool {
	first := h[0].Before
	if len(first.Owners) > 0 || first.Incomplete != string(roster.AreaMissing) {
		return false
	}
	return slices.Contains(matchPeople(stored, merged), nil) && !slices.ContainsFunc(h, func(c pastChange) bool {
		return !c.manual && !registry.EqualOwners(c.Before.Owners, c.After.Owners)
	})
}
