package roster

import (
	"regexp"
	"strings"
)

var (
	// toStairwell captures what stands before a stairwell and its room, the mark between them, and the rest.
	toStairwell = regexp.MustCompile(`^(.+?)([-,、/ ]?)(第?` + UnitNumber + `(?:号?单元|门洞)[0-9].*)$`)
	// namedBuilding matches the labels that a stairwell after them shows to be a building's: 1号楼A座, 1栋附楼, 东区综合楼.
	namedBuilding = regexp.MustCompile(buildingNumber + `$|[附副主裙配前后` + sides + `][楼栋幢座]$|` +
		`^[^栋幢座楼#]*[^0-9号#` + Numerals + `]楼$`)
	// bareBuilding matches such a label without a building's word, up to its number: 东区2号, 东区2-. It does not
	// match a floor such as 地下1楼.
	bareBuilding = regexp.MustCompile(`^([^栋幢座楼#单负下]*` + number + `)(?:[楼号][-,、/ ]?|[- ])$`)
	// beforeNumbers captures the words before an address such as 1-1-101, and that address.
	beforeNumbers = regexp.MustCompile(`^(.*?\p{Han}\)?-?)((?:[A-Z]?[0-9]+|[A-Z])-[0-9A-Z].*)$`)
	// numberedZone captures the number and the word of a phase or zone at the end of an estate's name.
	numberedZone = regexp.MustCompile(`([0-9]+[期区])\)?$`)
	shortLabel   = regexp.MustCompile(`^.*?(` + buildingNumber + `)$`)
)

// An Address is a home's address as one row of a list gives it.
type Address struct {
	Home
	// Site is the road with its number, or an unknown estate's name, that stood before the building: 文化路15号. It is
	// needed only where the estate has buildings of the same number at several sites.
	Site string
	// Zone is the end of the estate's name, if it stood before the building's number: 2期 in the estate 海试家园二期.
	// Releases up to 0.8.0 stored it in the building's label.
	Zone string
}

// ParseAddress is ParseHome for a home in an estate whose name is known. Wherever the building is written, it gets the
// label that a cell of its own would give it: 海试家园东区1栋1单元101 is in 东区1栋.
func ParseAddress(estate, building, unit, room string) Address {
	if IsBlank(building) && !isNormalLabel(room, "") {
		if a, isRead := parseNamedBuilding(estate, unit, roomLabel(room)); isRead {
			return a
		}
		if a, isRead := parseNumbers(estate, unit, roomLabel(room)); isRead {
			return a
		}
	}
	a := Address{Home: parseCells(building, unit, room)}
	if a.Building == "" || a.Building == Building(building) {
		return a
	}
	for _, cell := range []string{building, unit, room} {
		m := fullLabel.FindStringSubmatch(roomLabel(cell))
		if m == nil || Building(m[2]) != a.Building {
			continue
		}
		site, part := cutSite(m[1], estate)
		a.Site = site
		a.Building = Building(part + m[2])
		if m[1] != "" {
			a.dropZoneOf(estate)
		}
		break
	}
	return a
}

// dropZoneOf moves the phase or zone that ends the estate's name from the building's label to a.Zone.
func (a *Address) dropZoneOf(estate string) {
	zone, rest := CutZone(a.Building)
	if zone == "" {
		return
	}
	if m := numberedZone.FindStringSubmatch(numeralsToDigits(FoldDoor(estate))); m != nil && m[1] == zone {
		a.Zone = zone
		a.Building = rest
	}
}

// parseNamedBuilding parses a cell whose building is more than words and one number with 栋, and is known by the
// stairwell after it: 海试家园综合楼1单元101. It reports false for any other cell.
func parseNamedBuilding(estate, unit, cell string) (Address, bool) {
	m := toStairwell.FindStringSubmatch(cell)
	if m == nil {
		return Address{}, false
	}
	if usual := fullLabel.FindStringSubmatch(m[1]); usual != nil && usual[3] == "" {
		return Address{}, false
	}
	site, label := cutSite(m[1], estate)
	if bare := bareBuilding.FindStringSubmatch(label + m[2]); bare != nil {
		label = bare[1] + "栋"
	}
	if !namedBuilding.MatchString(label) {
		return Address{}, false
	}
	return Address{Home: parseCells(label, unit, m[3]), Site: site}, true
}

// parseNumbers parses a cell such as 海试家园东区1-1-101. It reports false for any other cell, also for 车位1-1-101.
func parseNumbers(estate, unit, cell string) (Address, bool) {
	m := beforeNumbers.FindStringSubmatch(cell)
	if m == nil || fullLabel.MatchString(cell) {
		return Address{}, false
	}
	site, part := cutSite(m[1], estate)
	a := Address{Home: parseCells("", unit, m[2]), Site: site}
	isBuilding := part == "" || usualPart.MatchString(numeralsToDigits(part)) || garden.MatchString(part)
	if !isBuilding || a.Building == "" || a.Unit == "" {
		return Address{}, false
	}
	a.Building = Building(strings.TrimSuffix(part, "-") + a.Building)
	return a, true
}

// ShortenBuilding returns a building's label without the words before its number: 1栋 for 东区1栋. Releases up to 0.8.0
// stored that label for an address in one cell.
func ShortenBuilding(label string) string {
	if isNormalLabel(label, "栋") {
		return label
	}
	if m := shortLabel.FindStringSubmatch(label); m != nil {
		return m[1]
	}
	return label
}
