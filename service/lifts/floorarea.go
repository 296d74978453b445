package lifts

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// floorPart holds the total share and total area of one floor's paying homes, under the mode share.FloorThenArea.
type floorPart struct {
	fen  quantity.Fen
	area quantity.Area
}

// sumFloors returns, for each floor that pays towards a lift, the total share and total area of its paying homes. It
// also returns the sum of those floors' cost coefficients (楼层系数).
func sumFloors(p *Plan) (floors map[int]floorPart, coefficients int64) {
	floors = map[int]floorPart{}
	for _, s := range p.Shares {
		if s.Weight > 0 && s.Floor != nil && s.Area != nil {
			floors[*s.Floor] = floorPart{floors[*s.Floor].fen + s.Fen, floors[*s.Floor].area + *s.Area}
		}
	}
	for floor := range floors {
		coefficients += p.As.Terms.Sharing.Coefficients[floor]
	}
	return floors, coefficients
}

func explainFloorThenArea(p *Plan, own model.LiftShare, floor int) string {
	text := fmt.Sprintf("入口以上第 %d 层，系数 %s，", floor, hundredthsText(p.As.Terms.Sharing.Coefficients[floor]))
	if own.Weight == 0 {
		return text + "本层不出资"
	}
	floors, coefficients := sumFloors(p)
	return text + fmt.Sprintf("出资各层系数合计 %s；应分摊总额 %s 元，本层承担 %s 元。层内按面积分：本户 %s 平方米，本层出资各户共 %s 平方米",
		hundredthsText(coefficients), p.As.ToShare, floors[floor].fen, own.Area, floors[floor].area)
}

// describeFloorParts returns the Chinese text, for printed documents, that lists each floor's coefficient and total
// under share.FloorThenArea. It returns "" for other modes.
func describeFloorParts(p *Plan) string {
	floors, _ := sumFloors(p)
	if p.As.Terms.Sharing.Mode != share.FloorThenArea || len(floors) == 0 {
		return ""
	}
	var parts []string
	for _, floor := range slices.Sorted(maps.Keys(floors)) {
		parts = append(parts, fmt.Sprintf("%d 层系数 %s，共 %s 元", floor,
			hundredthsText(p.As.Terms.Sharing.Coefficients[floor]), floors[floor].fen))
	}
	return "各层承担：" + strings.Join(parts, "；") + "。没有住户出资的楼层不计系数。"
}
