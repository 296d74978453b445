package roster

import (
	"regexp"
	"strconv"
	"strings"
)

// Owners' lists, searches and bank remarks share the code that parses a door number. FoldDoor normalises the text, and
// ReadDoor splits a room number into its floor and door. Lists and bank remarks also use Home.Continue for the numbers
// that follow a building or stairwell.

var (
	otherSpellings = strings.NewReplacer("棟", "栋", "單", "单", "號", "号", "樓", "楼", "層", "层", "戶", "户", "區", "区",
		"門", "门", "——", "-")
	spokenOne    = regexp.MustCompile(`[幺` + Numerals + `]{2,}|幺[栋幢座号单门楼层杠-]`)
	spokenHyphen = regexp.MustCompile(`([0-9])[一ー]([0-9])|杠([0-9A-Z` + Numerals + `])`)

	doorOfFloor  = regexp.MustCompile(`^(?:[0-9]{1,2}|[东南西北中左右]+[户边侧室门套]?|[A-Z甲乙丙丁])$`)
	floorAndDoor = regexp.MustCompile(`^((?:-|负|地下)?[0-9]{1,2})(?:([楼层])-?(.*)|(F)-?(.+)|[-/.](.+))$`)
	codedDoor    = regexp.MustCompile(`^([0-9]{1,2})([0-9]{2}|[^0-9]+)$`)
)

// FoldDoor normalises the width, case and hyphens of a text with a door number. A space is preserved only if it has a
// number or a Latin letter on each side.
func FoldDoor(text string) string {
	const numbers = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ" + Numerals
	var b strings.Builder
	for field := range strings.FieldsSeq(otherSpellings.Replace(text)) {
		word := strings.ToUpper(Compact(field))
		if before := b.String(); strings.TrimRight(before, numbers) != before && strings.IndexAny(word, numbers) == 0 {
			b.WriteByte(' ')
		}
		b.WriteString(word)
	}
	s := b.String()
	if !strings.ContainsAny(s, "幺一ー杠") {
		return s
	}
	s = spokenOne.ReplaceAllStringFunc(s, func(m string) string { return strings.ReplaceAll(m, "幺", "一") })
	for range 2 { // matches overlap
		s = spokenHyphen.ReplaceAllString(s, "$1-$2$3")
	}
	return s
}

// DoorForm is the way in which a room number indicates its floor.
type DoorForm int

// The ways in which a room number can be written. In the forms 3-2 and 302, the leading 3 is the floor only by
// convention.
const (
	NoFloor    DoorForm = iota // 西户, 2, 商铺1
	NamedFloor                 // 3楼2, 3楼302, 3F2
	Hyphenated                 // 3-2
	Coded                      // 302, 3西
)

// Door is a parsed room number, independent of spelling: 302, 3-2 and 3层02号 are all door 2 on floor 3.
type Door struct {
	Floor      int
	Name       string // empty if only a floor is given
	Form       DoorForm
	AfterFloor string // the room that follows a named or hyphenated floor: 302 of 3楼302
}

// ReadDoor parses a room number, already normalised by Room, into its floor and its door on that floor.
func ReadDoor(room string) Door {
	if IsDoorOfFloor(room) {
		return Door{Name: ShortenDoor(room)}
	}
	if m := codedDoor.FindStringSubmatch(room); m != nil && IsDoorOfFloor(Room(m[2])) {
		floor, _ := Floor(m[1])
		return Door{Floor: floor, Name: ShortenDoor(Room(m[2])), Form: Coded}
	}
	m := floorAndDoor.FindStringSubmatch(room)
	if m == nil {
		return Door{Name: room}
	}
	d := Door{Form: NamedFloor, AfterFloor: Room(m[3] + m[5] + m[6])}
	if m[6] != "" {
		d.Form = Hyphenated
	}
	d.Floor, _ = Floor(m[1])
	d.Name = d.AfterFloor
	if inner := ReadDoor(d.AfterFloor); inner.Form == NoFloor || inner.Form == Coded && inner.Floor == d.Floor {
		d.Name = inner.Name
	}
	return d
}

// Key returns a string for comparing door numbers across spellings: 302, 3-2 and 3楼2 have the same key.
func (d Door) Key() string {
	if d.Form == NoFloor {
		return d.Name
	}
	return RoomOnFloor(d.Floor, d.Name)
}

// IsDoorOfFloor reports whether a normalised room names a door without its floor, and so may repeat on every floor: 西户,
// 2, A.
func IsDoorOfFloor(room string) bool {
	if allDigits(room) {
		return len(room) <= 2
	}
	return doorOfFloor.MatchString(room)
}

// ShortenDoor removes the suffix from a door's name: it returns 西 for 西户 and 西边.
func ShortenDoor(door string) string { return strings.TrimRight(door, "户边侧室门套") }

// RoomOnFloor joins a floor and a door's name into a room label, such as 3楼西户.
func RoomOnFloor(floor int, door string) string { return strconv.Itoa(floor) + "楼" + door }
