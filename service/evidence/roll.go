package evidence

import (
	"cmp"
	"slices"
	"strings"

	"gongdi/model"
)

// RollLine is one voter of the frozen roll (表决名册上的一户) as it is proven.
type RollLine struct {
	Ref        string `json:"ref"`
	Heads      int64  `json:"heads"`
	Area       Area   `json:"area_m2"`
	Incomplete bool   `json:"incomplete"` // owner or area not known; in the denominator all the same
	Parts      string `json:"parts"`      // PartsDigest of what the voter votes for
}

// PartsDigest binds a voter's frozen properties without telling where they are:
// who owned what, with which area from which source. Their ids are made by
// chance and cannot be guessed. The order of the properties says nothing.
func PartsDigest(properties []model.RollProperty) string {
	ordered := slices.SortedFunc(slices.Values(properties), func(a, b model.RollProperty) int {
		return cmp.Compare(a.PropertyID, b.PropertyID)
	})
	r := newRecord(partsFormat)
	r.addNumber("properties", int64(len(ordered)))
	for _, p := range ordered {
		r.addField("property_id", p.PropertyID)
		if p.Area != nil {
			r.addField("area_m2", p.Area.String())
		}
		r.addField("use", string(p.Use))
		r.addField("area_source", string(p.AreaSource))
		r.addField("owner_ids", p.OwnerIDs)
	}
	return r.sumDigest()
}

// RollDigest is the fingerprint of a roll (名册指纹), the same whatever the order
// of its lines.
func RollDigest(motionID string, lines []RollLine) string {
	if !slices.IsSortedFunc(lines, byRef) {
		lines = slices.SortedStableFunc(slices.Values(lines), byRef)
	}
	r := newRecord(rollFormat)
	r.addField("motion_id", motionID)
	r.addNumber("voters", int64(len(lines)))
	for _, l := range lines {
		r.addField("ref", l.Ref)
		r.addNumber("heads", l.Heads)
		r.addField("area_m2", l.Area.String())
		r.addBool("incomplete", l.Incomplete)
		r.addField("parts", l.Parts)
	}
	return r.sumDigest()
}

func byRef(a, b RollLine) int { return strings.Compare(a.Ref, b.Ref) }

func (l RollLine) inCanonicalForm() RollLine { return l }

// PlacesDigest binds each voter's reference to the building and stairwell in which the voter is counted.
func PlacesDigest(voters []model.RollVoter) string {
	r := newRecord(placesFormat)
	for _, v := range slices.SortedFunc(slices.Values(voters), func(a, b model.RollVoter) int {
		return cmp.Compare(a.Ref, b.Ref)
	}) {
		r.addField("ref", v.Ref)
		r.addField("building", v.Building)
		r.addField("unit", v.Unit)
	}
	return r.sumDigest()
}
