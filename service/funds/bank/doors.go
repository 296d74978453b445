package bank

import (
	"cmp"
	"regexp"
	"strings"

	rule "gongdi/model/rule/roster"
)

// door is what a text says of one home. Any part may be missing.
type door struct {
	rule.Home
	mayBeUnit bool // written like 1-301, where the building's number could also be a stairwell's
}

// unreadable stands for a building whose numbers make no sense. It fits no home.
const unreadable = "?"

// fits reports whether nothing that was written contradicts a home.
func (d door) fits(h rule.Home) bool {
	zone, building := cutZone(d.Building)
	homeZone, homeBuilding := cutZone(h.Building)
	return (d.Room == "" || d.Room == h.Room) && (building == "" || building == homeBuilding) &&
		(d.Unit == "" || h.Unit == "" || d.Unit == h.Unit) && (zone == "" || homeZone == "" || zone == homeZone)
}

// mayMean is fits with the second reading of 1-301.
func (d door) mayMean(h rule.Home) bool {
	return d.fits(h) || d.mayBeUnit && d.Room == h.Room && strings.TrimSuffix(d.Building, "栋")+"单元" == h.Unit
}

// spellsOut reports whether a door that fits a home names its building, and nothing that the home lacks.
func (d door) spellsOut(h rule.Home) bool {
	zone, building := cutZone(d.Building)
	homeZone, _ := cutZone(h.Building)
	return building != "" && (zone == "" || zone == homeZone) && (h.Unit != "" || d.Unit == "" || d.Unit == "1单元")
}

// cutZone splits 2期1栋 into 2期 and 1栋.
func cutZone(building string) (zone, rest string) {
	at := max(strings.LastIndex(building, "期"), strings.LastIndex(building, "区"))
	if at < 0 {
		return "", building
	}
	return building[:at+len("期")], building[at+len("期"):]
}

const (
	numerals  = "〇零一二三四五六七八九十百千两壹贰叁肆伍陆柒捌玖拾"
	roomKinds = "商铺|门面|车位|车库|储藏室|地下室|附|负"
)

var (
	otherSpellings = strings.NewReplacer("棟", "栋", "單", "单", "號", "号", "樓", "楼", "區", "区", "幺", "一", "杠", "-")
	oneAsHyphen    = regexp.MustCompile(`([0-9])[一ー]([0-9])`)
	// A space only matters between two numbers.
	idleSpace = regexp.MustCompile(` ([^0-9A-Z` + numerals + `])|([^0-9A-Z` + numerals + `]) `)
	// Sums, dates, counts and street numbers name no door.
	otherNumbers = regexp.MustCompile(`(?:\b[0-9]{1,2},[0-9]{3}|[0-9]+)\.[0-9]{2}(?:$|[^0-9.])|` +
		`20[0-9]{2}[-/.][0-9]{1,2}[-/.][0-9]{1,2}\b|[路街巷道月][0-9]+号(?:院|$)|(?:[0-9]+|[` + numerals + `]+)[元块万年月日]|` +
		`(?:尾号|金额|¥):?[0-9]+|第[0-9一二三四五][期笔次]`)
	doorToken = regexp.MustCompile(`((?:` + roomKinds + `)?[0-9A-Z]+(?:附[0-9]+|[甲乙丙丁])?|[` + numerals +
		`]+|[甲乙丙丁东南西北中])([号#]?[栋幢座]楼?|[号#]楼|号?单元|门洞|号?[门梯]\b|[期区层楼室房号#])?`)
	doorNumber = regexp.MustCompile(`^(?:[A-Z]?[0-9]{1,4}|[A-Z])$`)
	roomNumber = regexp.MustCompile(`^(?:(?:` + roomKinds + `).+|[A-Z]?[0-9]{3,4}(?:[A-Z甲乙丙丁]|附[0-9]+)?)$`)
	// likelyRoom is a floor and a door on it, unlike 800 and 2026.
	likelyRoom    = regexp.MustCompile(`^[1-4]?[0-9](?:0[1-9]|1[0-9])$`)
	joinsNumbers  = regexp.MustCompile(`^[\p{P}\p{S} 第的之和与及跟]*$`)
	namedBuilding = regexp.MustCompile(`(\p{Han}{1,2}[楼栋幢座])-?$`)
)

// foldNote returns a note in one spelling of width, case and hyphens.
func foldNote(words string) string {
	fields := strings.Fields(rule.StandardText(words))
	for i := range fields {
		fields[i] = strings.ToUpper(rule.Compact(fields[i]))
	}
	text := otherSpellings.Replace(strings.Join(fields, " "))
	for range 2 { // matches overlap
		text = oneAsHyphen.ReplaceAllString(text, "$1-$2")
		text = idleSpace.ReplaceAllString(text, "$1$2")
	}
	return text
}

// readLabel reads a home's label as a note is read, so that the two compare.
func readLabel(label string) rule.Home {
	if doors := readDoors(foldNote(label)); len(doors) == 1 {
		return doors[0].Home
	}
	return rule.Home{}
}

// token is a whole number or letter, with the word that says what it counts.
type token struct {
	value, word   string
	before, after string // the text since the last token, and all that follows
}

// doorReader collects the numbers of a door from left to right, until its room comes.
type doorReader struct {
	doors                       []door
	zone, building, unit, floor string
	bare                        []string // numbers without a word, as in 2-1-301
	afterRoom                   bool
}

// readDoors returns the doors that a folded text names. Numbers are read whole, never by their end.
func readDoors(text string) []door {
	text = otherNumbers.ReplaceAllString(text, "另")
	var r doorReader
	end := 0
	for _, at := range doorToken.FindAllStringSubmatchIndex(text, -1) {
		written := text[at[2]:at[3]]
		t := token{value: rule.Room(written), word: text[at[3]:at[1]], before: text[end:at[0]], after: text[at[1]:]}
		isWord := written[0] > 'Z' && t.word == "" && !roomNumber.MatchString(t.value) // as the 三 of 张三
		if isWord && !strings.HasPrefix(t.after, "-") {
			continue
		}
		end = at[1]
		r.readToken(t)
	}
	r.endDoor()
	return r.doors
}

func (r *doorReader) readToken(t token) {
	if !joinsNumbers.MatchString(t.before) {
		r.endNumbers()
		r.afterRoom = false
	}
	if named := namedBuilding.FindStringSubmatch(t.before); named != nil && r.building == "" && !t.isBuilding() {
		r.building = named[1]
	}
	followsRoom := r.afterRoom
	r.afterRoom = false
	switch {
	case t.word == "期" || t.word == "区":
		r.zone += t.value + t.word
	case t.isBuilding(), t.word == "#" && !r.hasBegun() && !likelyRoom.MatchString(t.value):
		r.readBuilding(t)
	case strings.ContainsAny(t.word, "单门梯"):
		r.readUnit(t)
	case t.word == "层", t.word == "楼" && (r.hasBegun() || isOnFloor(doorToken.FindString(t.after), t.value)):
		r.floor = t.value
	case followsRoom && t.before == "-" && len(t.value) < 3:
		r.doors[len(r.doors)-1].Room += "-" + t.value
	default:
		r.readNumber(t, followsRoom)
	}
}

func (t token) isBuilding() bool {
	return t.word != "楼" && strings.ContainsAny(t.word, "栋幢座楼")
}

func (r *doorReader) hasBegun() bool { return r.building+r.unit+r.floor != "" || len(r.bare) > 0 }

func isOnFloor(room, floor string) bool {
	room = rule.Room(room)
	return len(room) == len(floor)+2 && strings.HasPrefix(room, floor)
}

func (r *doorReader) readBuilding(t token) {
	if len(r.bare) > 0 && t.before != "" && t.before != " " { // 1-2栋 is not 2栋
		t.value = r.bare[len(r.bare)-1] + "-" + t.value
	}
	if r.building != "" {
		r.endDoor()
	}
	r.bare = nil
	r.building = t.value + "栋"
}

func (r *doorReader) readUnit(t token) {
	switch {
	case len(r.bare) == 1 && r.building == "":
		r.building = r.bare[0] + "栋"
	case len(r.bare) > 0 || r.unit != "":
		r.building = unreadable
	}
	r.bare = nil
	r.unit = t.value + "单元"
}

// readNumber reads a room, or a number whose meaning depends on how many follow.
func (r *doorReader) readNumber(t token, followsRoom bool) {
	continues := r.hasBegun() && joinsNumbers.MatchString(t.before)
	isListed := followsRoom && strings.ContainsAny(t.before, "、和与及跟+&")
	leads := strings.HasPrefix(t.after, "-")
	switch {
	case leads && !r.hasBegun():
		r.bare = append(r.bare, t.value)
	case t.word == "室" || t.word == "房", continues && (r.floor != "" || t.word == "号" && r.unit != ""):
		r.addRoom(t.value)
	case roomNumber.MatchString(t.value):
		if continues || isListed || t.value[0] > 'Z' || likelyRoom.MatchString(t.value) {
			r.addRoom(t.value)
		}
	case isListed && len(t.value) < 3 && !leads && t.word == "": // 101、02
		r.addRoom(t.value)
	case leads || doorNumber.MatchString(t.value):
		r.bare = append(r.bare, t.value)
	}
}

// addRoom completes a door. Bare numbers are its building, stairwell and floor, as far as those are not named.
func (r *doorReader) addRoom(room string) {
	d := door{mayBeUnit: r.building == "" && r.unit == "" && len(r.bare) == 1}
	for _, number := range r.bare {
		switch {
		case r.building == "" && r.unit == "":
			r.building = number + "栋"
		case r.unit == "":
			r.unit = number + "单元"
		case r.floor == "":
			r.floor = number
		default:
			r.building = unreadable
		}
	}
	switch {
	case r.floor == "" || isOnFloor(room, r.floor):
	case len(room) <= 2: // 3楼1号 is 301
		room = r.floor + strings.Repeat("0", 2-len(room)) + room
	default:
		room = r.floor + "-" + room
	}
	d.Home = rule.Home{Building: r.zone + r.building, Unit: r.unit, Room: room}
	if d.Building == "" && len(r.doors) > 0 { // 1栋1单元101和102
		last := r.doors[len(r.doors)-1]
		d.Building = last.Building
		d.Unit = cmp.Or(d.Unit, last.Unit)
	}
	*r = doorReader{doors: append(r.doors, d), afterRoom: true}
}

// endNumbers takes the last bare number for the room where building and stairwell are known, as in 1栋2单元3-1.
func (r *doorReader) endNumbers() {
	count := len(r.bare)
	if count > 2 || count > 1 && r.building != "" || count > 0 && r.unit != "" {
		room := r.bare[count-1]
		r.bare = r.bare[:count-1]
		r.addRoom(room)
	}
	r.bare = nil
}

// endDoor keeps a building or stairwell that no room follows, since it still rules other homes out.
func (r *doorReader) endDoor() {
	r.endNumbers()
	if r.building != "" || r.unit != "" {
		r.doors = append(r.doors, door{Home: rule.Home{Building: r.zone + r.building, Unit: r.unit}})
	}
	*r = doorReader{doors: r.doors}
}
