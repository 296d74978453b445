package address

import (
	"regexp"
	"strconv"

	rule "gongdi/model/rule/roster"
)

var (
	floorAndDoor = regexp.MustCompile(`^((?:-|负|地下)?[0-9]{1,2})(?:([楼层])-?|[-/.])(.*)$`)
	sideOfFloor  = regexp.MustCompile(`^([东南西北中左右]+)[户室]$`)
)

// room is a typed or stored room, such as 301 or 3楼西户.
type room struct {
	floor       string // in digits; empty if the text names none
	door        string
	isBareFloor bool // written like 3-1, where the 3 may as well be a building or a stairwell
}

func readRoom(text string) room {
	r := room{door: rule.Room(text)}
	if isDecimal(r.door) {
		return r
	}
	if m := floorAndDoor.FindStringSubmatch(r.door); m != nil {
		if floor, ok := rule.Floor(m[1]); ok {
			r = room{floor: strconv.Itoa(floor), door: rule.Room(m[3]), isBareFloor: m[2] == ""}
		}
	}
	r.door = sideOfFloor.ReplaceAllString(r.door, "$1")
	return r
}

// compare compares a typed room with a home's. A bare number can be a floor once the stairwell has been named.
func (r room) compare(h Home, followsUnit bool) Fit {
	stored := readRoom(h.Room)
	switch {
	case r == room{}, r.door != "" && r.door != stored.door:
		return None
	case r.floor == stored.floor && r.door == stored.door:
		return Exact
	case r.floor == "": // 西户, of some floor
		return Around
	}
	isOnFloor := r.floor == stored.floor
	if stored.floor == "" {
		repeatsFloor := isDecimal(stored.door) && r.floor == stored.door[:max(len(stored.door)-2, 0)] // 3楼301
		isOnFloor = repeatsFloor && (followsUnit || !r.isBareFloor) ||
			!r.isBareFloor && h.Floor != nil && r.floor == strconv.Itoa(*h.Floor)
	}
	switch {
	case !isOnFloor:
		return None
	case r.door == "":
		return Around
	}
	return Exact
}
