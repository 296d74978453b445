package roster

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	saidFloor  = regexp.MustCompile(`第(-?[0-9]+)(?:层|楼)`)
	floorStart = regexp.MustCompile(`^(?:F)?(B|-|负|地下)?(?:F)?([0-9]{1,6})(?:层|楼|F)?($|[-/~至到跃+、,;及和东西左右商门铺住])`)
)

// Floor parses a floor (楼层) as offices write it: 3, 3层, 三楼, 5F; -1, 负1, B1, 地下一层; 2/7 (the second of seven); 5-6 (a
// maisonette, counted where it begins). 底层, 底楼 and 首层 are floor 1. It reports false for 顶层, 架空层 and 吊一层, whose number
// depends on the building or the slope. It does not derive a floor from a room number: 301 is read as 301.
func Floor(text string) (int, bool) {
	if n, err := strconv.ParseUint(text, 10, 8); err == nil && len(text) <= 2 {
		return int(n), true
	}
	s := plainNumber(withoutBrackets(strings.ToUpper(Compact(text))))
	s = numeralRun.ReplaceAllStringFunc(s, ReadNumeral)
	if m := saidFloor.FindStringSubmatch(s); m != nil {
		n, err := strconv.Atoi(m[1])
		return n, err == nil
	}
	if s == "底层" || s == "底楼" || s == "首层" {
		return 1, true
	}
	m := floorStart.FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	n, err := strconv.Atoi(m[2])
	if m[1] != "" {
		n = -n
	}
	return n, err == nil
}
