package complaints

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/service/registry/address"
)

// doorRule says which doors are hidden in a text. A later rule hides more.
type doorRule int

const (
	keepDoors   doorRule = iota
	hideOwnDoor          // every door that may be the reporter's
	hideAllDoors
)

const (
	clauseEnds = "，,。；;！!？?\n"
	nextDoor   = `(?:楼上|楼下|隔壁|对门|对面)`
)

// These patterns read the clause before a door, except ownerAfter.
var (
	livesThere = regexp.MustCompile(`住(?:[^户的]|$)|我[是系家在]|我们家|本人|家在|[地住]址`)
	livesNear  = regexp.MustCompile(`(?:住在?|我[是在]|本人[是系]|家在)[他她其]?家?的?` + nextDoor)
	// neighboursDoor lacks a bare 楼下, because those who suffer from a leak call themselves so.
	neighboursDoor = regexp.MustCompile(`(?:楼上|隔壁|对门|邻居|举报|投诉|我家?的?` + nextDoor + `)` +
		`(?:的|是|邻居|住户|业主|[0-9一二三四五六七八九十]+(?:栋|幢|号楼|单元|楼|-))*$`)
	ownerAfter = regexp.MustCompile(`^[室号房]?(?:的|业主|住户|\s)*(?:` + redacted + `|是?我|本人)`)
)

// hideDoors hides the doors of a text whose names are already hidden.
func (r redaction) hideDoors(text string) string {
	if r.doors == keepDoors {
		return text
	}
	var out strings.Builder
	written := 0
	for _, door := range address.FindDoors(text, r.rooms) {
		if r.doors == hideAllDoors || r.mayBeOwn(text, door) {
			out.WriteString(text[written:door.Start] + redacted)
			written = door.End
		}
	}
	return out.String() + text[written:]
}

// mayBeOwn reports whether a door in a text may be the reporter's. A door is somebody else's only if the text says so,
// as in 楼上401, or if the reporter is known to live behind another one.
func (r redaction) mayBeOwn(text string, door address.WrittenDoor) bool {
	clause := text[max(0, strings.LastIndexAny(text[:door.Start], clauseEnds)):door.Start]
	switch {
	case door.Room == "", slices.Contains(r.rooms, door.Room), livesNear.MatchString(clause):
		return true
	case neighboursDoor.MatchString(clause):
		return false
	}
	return !r.knowsHome || livesThere.MatchString(clause) || ownerAfter.MatchString(text[door.End:])
}

// addOwnRooms adds the doors of a text that may be the reporter's.
func (r *redaction) addOwnRooms(text string) {
	for _, door := range address.FindDoors(text, r.rooms) {
		if door.Room != "" && r.mayBeOwn(text, door) {
			r.rooms = append(r.rooms, door.Room)
		}
	}
}
