package roster

import (
	"regexp"
	"strings"
)

// A Home is the normalised address of a home within its estate: 1栋, 1单元, 101. Building and Unit may be empty. Room is
// empty in a partial address, such as that of a building or stairwell.
type Home struct{ Building, Unit, Room string }

// Label returns the address as one text, such as 1栋2单元301.
func (h Home) Label() string { return h.Building + h.Unit + h.Room }

const number = `(?:[A-Z]?[0-9]+|[` + Numerals + `]+|[A-Z]|[甲乙丙丁戊己庚辛])`

// UnitNumber is the regular expression for a stairwell's number, the part before 单元.
const UnitNumber = `(?:` + number + `|[东南西北中左右])`

const buildingNumber = `(?:[0-9` + Numerals + `]+[期区])?` + number + `(?:甲|乙|丙|丁)?(?:号?[栋幢]|号楼|#楼|#|座)`

var (
	// fullLabel captures the words before a building's number, that number, and the rest.
	fullLabel = regexp.MustCompile(`^(.*?)(` + buildingNumber + `)(.*)$`)
	// beforeUnit matches an address in which 2楼, 2号, 2- or 综合楼 names the building. These are ambiguous, so the pattern
	// requires a stairwell and a room to follow, as in 2楼1单元301.
	beforeUnit = regexp.MustCompile(`^(?:(` + number + `)[-楼号 ]|(\p{Han}{1,3}楼))(` + UnitNumber + `单元[0-9].*)$`)
	unitLabel  = regexp.MustCompile(`^[-/,、]?第?(` + UnitNumber + `(?:号?单元|门洞))(.*)$`)
	// gateAndRoom and buildingAndGate match addresses that call a stairwell (单元) 门 or 梯, as in 2门301 and 3栋2门. Because
	// 门 can also mean a flat's door, it needs context: a building before it, or a room number that ParseHome checks.
	gateAndRoom     = regexp.MustCompile(`^(` + UnitNumber + `号?[门梯])[-,、/]?(.+)$`)
	buildingAndGate = regexp.MustCompile(`([栋幢座楼#]` + number + `)号?[门梯]$`)
	unitAndRoom     = regexp.MustCompile(`^([0-9]{1,2}|[A-Z])[-/_.# ](.+)$`)
	floorAndRoom    = regexp.MustCompile(`^[-/]?(?:` + number + `(?:层|楼))-?([0-9]{3,}.*)$`)
	// otherMarks matches addresses with separators other than hyphens: 1/1/101, 1 1 101, 1.1.3.2.
	otherMarks = regexp.MustCompile(`^(?:[A-Z]?[0-9]{1,2}|[A-Z])(?:(?:[/_. ](?:[0-9]{1,2}|[A-Z])[/_. ]|[/_])` +
		`[0-9]{3,4}[^/_. ]*|(?:[/_. ][1-9][0-9]?){2}[/_. ][0-9]{1,4})$`)
	asHyphens  = strings.NewReplacer("/", "-", "_", "-", ".", "-", " ", "-")
	floorAgain = regexp.MustCompile(`^([0-9]{1,2})[-楼层]([0-9]{3,4})$`)
	threeParts = regexp.MustCompile(`^([A-Z]?[0-9]+|[A-Z])-([0-9]+|[A-Z])-` +
		`([0-9][0-9A-Z-]*[甲乙丙丁]?|[0-9]{1,2}[楼层].+|(?:[0-9]{1,2}-?)?[东南西北中左右]+户?)$`)
	severalRooms = regexp.MustCompile(`^[0-9]{3,4}(?:[-~、,;/+&和及与][0-9]{3,4})+$`)
	besideOthers = regexp.MustCompile(`^[东南西北中前后左右]{1,2}[楼栋幢座]$`)
	twoParts     = regexp.MustCompile(`^([A-Z]?[0-9]+|[A-Z])-([0-9]{3,}[0-9A-Z]*[甲乙丙丁]?)$`)
)

// ParseHome parses a home's address from the building, stairwell and room cells of an owners' list. A cell may hold
// more than its own part: 1栋1单元101, 1-1-101 or 2-301 in the room cell, 1栋2单元 in the building cell. The building and
// stairwell cells take precedence over values found in the room cell.
//
// Choice: if no stairwell is given, the first number of a room cell such as 2-301 is the stairwell if the building is
// known, and otherwise the building. This needs at least three digits in the second number: 3-1 is a room (third floor,
// first door).
func ParseHome(building, unit, room string) Home { return ParseAddress("", building, unit, room).Home }

// parseCells parses an address without the words before the number of a building that shares its cell.
func parseCells(building, unit, room string) Home {
	var h Home
	h.Building, h.Unit = splitBuilding(building, unit)
	if isNormalLabel(room, "") {
		h.Room = room
		return h
	}
	words, rest := readLabel(roomLabel(room))
	isAnnex := strings.HasSuffix(words.Building, "楼") && h.Building != "" && h.Building != words.Building
	if rest == "" || isAnnex {
		h.Room = Room(room)
		return h
	}
	h.adoptWords(words)
	if m := gateAndRoom.FindStringSubmatch(rest); m != nil && hasFloor(m[2]) && h.matchesPlace(h.Building, m[1]) {
		words.Unit = Unit(m[1])
		h.Unit = words.Unit
		_, rest = readLabel(words.Unit + m[2])
	}
	if words != (Home{}) {
		return h.Continue(rest)
	}
	h.Room = Room(h.shortenRoom(rest))
	return h
}

// Continue returns address h with its remaining parts parsed from the argument rest, the text that follows a building
// or stairwell. For 2栋1-3-2, h holds 2栋 and rest is 1-3-2.
func (h Home) Continue(rest string) Home {
	if m := unitAndRoom.FindStringSubmatch(rest); m != nil && h.Building != "" && h.Unit == "" {
		room := asHyphens.Replace(m[2])
		repeatsBuilding := Building(m[1]) == h.Building && twoParts.MatchString(room) // 2栋2-1-101
		if hasFloor(room) && !repeatsBuilding {
			h.Unit = Unit(m[1])
			rest = room
		}
	}
	if h.Building != "" || h.Unit == "" { // a building never follows its stairwell
		rest = h.shortenRoom(rest)
	}
	h.Room = Room(rest)
	return h
}

// hasFloor reports whether a room number consists of a floor and a door on it.
func hasFloor(room string) bool {
	d := ReadDoor(Room(room))
	return d.Form != NoFloor && IsDoorOfFloor(d.Name)
}

// splitBuilding returns the normalised building and stairwell, even if one of the two cells contains both.
func splitBuilding(building, unit string) (string, string) {
	if isNormalLabel(building, "栋") && (unit == "" || isNormalLabel(unit, "单元")) {
		return building, unit
	}
	words, rest := readLabel(buildingAndGate.ReplaceAllString(roomLabel(building), "${1}单元"))
	var h Home
	if words.Unit != "" && rest == "" {
		h = words
	} else {
		h.Building = Building(building)
	}
	if more, left := readLabel(roomLabel(unit)); left == "" && more.Building != "" &&
		(more.Unit != "" || !strings.Contains(unit, "#")) {
		h.adoptWords(more)
	} else if own := Unit(unit); own != "" {
		h.Unit = own
	}
	return h.Building, h.Unit
}

func (h *Home) adoptWords(words Home) {
	if h.Building == "" {
		h.Building = words.Building
	}
	if h.Unit == "" {
		h.Unit = words.Unit
	}
}

func roomLabel(text string) string {
	if IsBlank(text) {
		return ""
	}
	s := wholeNumber(FoldDoor(text))
	if otherMarks.MatchString(s) {
		return asHyphens.Replace(s)
	}
	return s
}

// readLabel parses the building and stairwell at the start of a full label, and returns them with the rest, which is
// the room.
func readLabel(s string) (Home, string) {
	var h Home
	if allDigits(s) || !strings.ContainsAny(s, "栋幢楼#座单洞") {
		return h, s
	}
	rest := s
	if m := fullLabel.FindStringSubmatch(rest); m != nil {
		h.Building, rest = Building(m[2]), m[3]
	} else if m := beforeUnit.FindStringSubmatch(rest); m != nil {
		h.Building, rest = Building(m[1]+m[2]), m[3]
	}
	if m := unitLabel.FindStringSubmatch(rest); m != nil {
		h.Unit, rest = Unit(m[1]), m[2]
	}
	if h == (Home{}) {
		return h, s
	}
	if m := floorAndRoom.FindStringSubmatch(rest); m != nil {
		rest = m[1]
	}
	return h, strings.Trim(rest, "-,、/")
}

// shortenRoom returns the room part of a compound number, such as 101 from 1-1-101 or 1-101. It stores the leading
// numbers in h as the building or stairwell, where h has none. If they contradict h, it returns room unchanged.
func (h *Home) shortenRoom(room string) string {
	if !strings.Contains(room, "-") {
		return room
	}
	core, _ := cutWord(strings.ReplaceAll(room, " ", ""), roomWords)
	if m := threeParts.FindStringSubmatch(core); m != nil && h.matchesPlace(m[1], m[2]) {
		h.adoptWords(Home{Building: Building(m[1]), Unit: Unit(m[2])})
		if f := floorAgain.FindStringSubmatch(m[3]); f != nil && strings.HasPrefix(f[2], f[1]) {
			return f[2] // 1-1-3-301
		}
		if strings.HasSuffix(room, m[3]+"户") { // 1-1-西户
			return m[3] + "户"
		}
		return m[3]
	}
	m := twoParts.FindStringSubmatch(core)
	switch {
	case m == nil, len(m[1]) > 2 && len(m[1]) == len(m[2]) && m[1][:len(m[1])-2] == m[2][:len(m[1])-2]: // 101-102
		return room
	case h.Unit != "" && h.Unit == Unit(m[1]), h.Unit != "" && h.Building != "" && h.Building == Building(m[1]):
		return m[2]
	case h.Building != "" && h.Unit == "":
		h.Unit = Unit(m[1])
		return m[2]
	case h.Building == "":
		h.Building = Building(m[1])
		return m[2]
	}
	return room
}

func (h *Home) matchesPlace(building, unit string) bool {
	return (h.Building == "" || h.Building == Building(building)) && (h.Unit == "" || h.Unit == Unit(unit))
}

// HasSeveralRooms reports whether a room cell lists several rooms: 101、102 or 101-102.
func HasSeveralRooms(room string) bool { return severalRooms.MatchString(room) }

// Section parses a short heading row that names the building or stairwell of the rows below it: 1栋, 2号楼1单元, 东楼. Of the
// words before a numbered building, only a usual part of a label is kept, such as 东区 or 附; the estate's name may be
// empty. It reports false if it finds no building or stairwell, or if more text follows.
func Section(estate, text string) (Home, bool) {
	if s := Compact(text); besideOthers.MatchString(s) {
		return Home{Building: Building(s)}, true
	}
	label := buildingAndGate.ReplaceAllString(roomLabel(text), "${1}单元")
	h, rest := readLabel(label)
	if m := fullLabel.FindStringSubmatch(label); m != nil {
		if _, part := cutSite(m[1], estate); usualPart.MatchString(part) {
			h.Building = Building(part + m[2])
		}
	}
	return h, rest == "" && h != (Home{}) && len([]rune(Compact(text))) <= 16
}
