package roster

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

var (
	occupancyWords = map[model.Occupancy]*regexp.Regexp{
		model.OccupancyOwner: regexp.MustCompile(`^(?:(?:业主|本人|产权人|自有)?自[住用居营][房中]?|(?:业主|本人|产权人|自己)居?住)$`),
		model.OccupancyLet:   regexp.MustCompile(`^已?(?:出租|租赁|租出|外租|整租|合租|租住|已租|租[户客](?:居住)?)[中房屋]?$`),
		model.OccupancyEmpty: regexp.MustCompile(`^(?:长期)?(?:空置|空关|闲置|空闲|空房|无人居?住)[中房]?$`),
	}
	askedOccupancy = regexp.MustCompile(`(?:^|是否.*)(自住|出租|空置)$`)
	yesWords       = []string{"是", "是的", "√", "✓", "✔", "y", "yes", "true", "1"}
	noWords        = []string{"否", "不是", "×", "✗", "n", "no", "false", "0"}
)

func parseOccupancy(text string) model.Occupancy {
	for kind, words := range occupancyWords {
		if words.MatchString(text) {
			return kind
		}
	}
	return model.OccupancyUnknown
}

// readAnswer returns the kind that a cell affirms or denies; unknown if it is not understood.
func readAnswer(heading, text string) (kind model.Occupancy, denied bool) {
	asked := askedOccupancy.FindStringSubmatch(heading)
	if denied = slices.Contains(noWords, text); asked != nil && (denied || slices.Contains(yesWords, text)) {
		return parseOccupancy(asked[1]), denied
	}
	rest := strings.TrimPrefix(strings.TrimPrefix(text, "非"), "未")
	return parseOccupancy(rest), rest != text
}

// readOccupancy returns what a line's columns agree on. A no alone decides nothing: a home that is not let may be
// empty.
func (t *tableReader) readOccupancy(r *record) model.Occupancy {
	var affirmed, denied []model.Occupancy
	last := -1
	for _, column := range t.occupancies {
		c, _, _ := t.cellAt(r.row, column.index)
		text := rule.Fold(c.Text)
		if !hasContent(c) && text != "空" || c.Strike == workbook.Struck {
			continue
		}
		switch kind, no := readAnswer(column.word, text); {
		case kind == model.OccupancyUnknown:
			if key := (toldOnce{t.grid.name + "!" + text, OccupancyUnclear}); !t.told[key] {
				t.told[key] = true
				t.warnAtCell(r, OccupancyUnclear, column.index)
			}
		case no:
			denied, last = append(denied, kind), column.index
		default:
			affirmed, last = append(affirmed, kind), column.index
		}
	}
	switch affirmed = slices.Compact(affirmed); {
	case len(affirmed) == 1 && !slices.Contains(denied, affirmed[0]):
		return affirmed[0]
	case len(affirmed) > 0:
		t.warnAtCell(r, OccupancyDiffers, last)
	case len(denied) > 0:
		t.warnOnce(OccupancyOpen, last)
	}
	return model.OccupancyUnknown
}

// addOccupancy takes what a further line says of the home. Lines that disagree leave it unknown.
func (h *listedHome) addOccupancy(r *record) {
	switch {
	case r.occupancy == "" || r.occupancy == h.occupancy || h.disputed:
	case h.occupancy == "":
		h.occupancy = r.occupancy
	default:
		h.occupancy, h.disputed = "", true
		h.table.warnAtCell(&h.record, OccupancyDiffers, -1)
	}
}
