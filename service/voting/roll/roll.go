// Package roll manages the voter roll (表决名册), which groups homes into voters. BuildFromRegistry builds the roll from
// the registry; it is frozen when the motion is published. Before that, owners can check it (check.go); afterwards, two
// staff members can correct it (correction.go). The server proposes the corrections that the registry calls for
// (compare.go, follow.go).
package roll

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/registry"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/voting/motion"
)

// Service manages the voter rolls (表决名册) of motions.
type Service struct {
	*motion.Base
	// RetractPapers retracts the papers of a voter whose homes a correction gives to another voter.
	RetractPapers func(tx *gorm.DB, staffID string, row *model.RollVoter) error
}

// Roll is a motion's voter roll (表决名册), built from the current registry.
type Roll struct {
	Voters     []model.RollVoter
	owners     map[string][]model.Owner // Keyed by home id.
	basis      model.RollBasis
	omitted    []model.RollOmission
	Properties []model.RollProperty
	Digest     string
	Area       quantity.Area
	Incomplete []model.RollProperty

	Questions []rollquestion.RollQuestion // The open questions; a poll has none.
}

type rollHome struct {
	model.Property
	Building string
	Unit     string
	Place    int // The position in door-to-door order, starting at 1.
}

// rollHomes selects the homes of the estate, building or stairwell that votes on a motion. Once the voter roll is
// published, it returns the names that buildings and stairwells had at publication. A home added later by a roll
// correction (名册更正) is listed under those names too.
const rollHomes = `SELECT p.*, COALESCE(lb.label, b.label) AS building, COALESCE(lu.label, u.label) AS unit
FROM properties p JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id
LEFT JOIN roll_labels lb ON lb.motion_id = ? AND lb.place_id = b.id
LEFT JOIN roll_labels lu ON lu.motion_id = ? AND lu.place_id = u.id
WHERE %s = ? AND ` + registry.NotRetired + ` ORDER BY p.sort_key, p.id`

const rollOwners = `SELECT o.id, o.property_id, o.position, o.name_masked, o.name_index, o.phone_index, o.document_index
FROM owners o JOIN properties p ON p.id = o.property_id WHERE %s = ? ORDER BY o.property_id, o.position`

var scopeColumn = map[model.ScopeType]string{
	model.ScopeEstate:   "p.estate_id",
	model.ScopeBuilding: "p.building_id",
	model.ScopeUnit:     "p.unit_id",
}

// BuildFromRegistry builds a motion's voter roll (表决名册) from the registry: it groups homes into voters and computes the
// roll's digest.
func BuildFromRegistry(tx *gorm.DB, v *vault.Vault, m *model.Motion) (*Roll, error) {
	return buildWithPastOwners(tx, v, m, nil)
}

// buildWithPastOwners is BuildFromRegistry with other owners for some homes, by home id.
func buildWithPastOwners(tx *gorm.DB, v *vault.Vault, m *model.Motion,
	past map[string]registry.PastOwnership) (*Roll, error) {
	var homes []rollHome
	err := tx.Raw(fmt.Sprintf(rollHomes, scopeColumn[m.ScopeType]), m.ID, m.ID, m.ScopeID).Scan(&homes).Error
	if err != nil {
		return nil, fmt.Errorf("read the homes of motion %s: %w", m.ID, err)
	}
	owners, err := ownersByHome(tx, m)
	if err != nil {
		return nil, err
	}
	for i := range homes {
		if ownership, isPast := past[homes[i].ID]; isPast {
			owners[homes[i].ID] = ownership.Owners
			homes[i].Tenure = ownership.Tenure
			homes[i].Incomplete = ownership.Incomplete
		}
	}
	estate, err := readEstate(tx, v, m, past)
	if err != nil {
		return nil, err
	}
	var r *Roll
	if estate != nil {
		r = composeWithAnswers(m, estate, homes, owners)
	} else if r, err = composeByNumbers(tx, v, m, homes, owners); err != nil {
		return nil, err
	}
	r.omitted, err = findOmissions(tx, m)
	return r, err
}

func ownersByHome(tx *gorm.DB, m *model.Motion) (map[string][]model.Owner, error) {
	rows, err := store.All[model.Owner](tx, "the owners of motion "+m.ID,
		fmt.Sprintf(rollOwners, scopeColumn[m.ScopeType]), m.ScopeID)
	return slicex.GroupBy(rows, func(o model.Owner) string { return o.PropertyID }), err
}

// composeRoll groups the homes into voters. keysOf returns the keys of a home's owners; see vote.Part.
func composeRoll(m *model.Motion, homes []rollHome, owners map[string][]model.Owner,
	keysOf func(homeID string) []string) *Roll {
	parts, byID := make([]vote.Part, 0, len(homes)), make(map[string]rollHome, len(homes))
	for i, h := range homes {
		h.Place = i + 1
		parts = append(parts, partOf(h, keysOf(h.ID)))
		byID[h.ID] = h
	}
	gather := vote.GroupOwners
	if !m.IsOwnersVote() {
		gather = vote.Households
	}
	r := &Roll{owners: owners}
	lines := make([]evidence.RollLine, 0, len(parts))
	for i, voter := range gather(parts) {
		row := model.RollVoter{
			MotionID: m.ID, ID: store.NewID(), Position: i + 1,
			Ref: evidence.NewRef(),
		}
		own := r.admitVoter(&row, voter, byID, owners)
		lines = append(lines, rollLine(&row, own))
	}
	r.Digest = evidence.RollDigest(m.ID, lines)
	return r
}

func rollLine(row *model.RollVoter, own []model.RollProperty) evidence.RollLine {
	return evidence.RollLine{
		Ref: row.Ref, Heads: 1, Area: evidence.Area(row.Area), Incomplete: row.Incomplete, Parts: evidence.PartsDigest(own),
	}
}

// admitVoter adds a voter and its homes to the roll, and returns the homes. A voter with homes in several buildings is
// counted in the first home's building.
func (r *Roll) admitVoter(row *model.RollVoter, voter vote.Voter, homes map[string]rollHome,
	owners map[string][]model.Owner) []model.RollProperty {
	own := make([]model.RollProperty, 0, len(voter.Parts))
	for _, part := range voter.Parts {
		p := rollProperty(homes[part.ID], owners[part.ID])
		p.MotionID, p.VoterID, p.Position = row.MotionID, row.ID, homes[part.ID].Place
		if p.Incomplete != "" {
			r.Incomplete = append(r.Incomplete, p)
		}
		own = append(own, p)
	}
	describeVoter(row, own, owners)
	r.Area += row.Area
	r.Voters = append(r.Voters, *row)
	r.Properties = append(r.Properties, own...)
	return own
}

func rollProperty(h rollHome, owners []model.Owner) model.RollProperty {
	ids := slicex.Map(owners, func(o model.Owner) string { return o.ID })
	return model.RollProperty{
		PropertyID: h.ID, Label: h.Label, Building: h.Building, Unit: h.Unit, Use: h.Use,
		Area: h.Area, AreaSource: h.AreaSource, Incomplete: h.Incomplete, OwnerIDs: strings.Join(ids, ","),
	}
}

// describeVoter sets a voter row's building, stairwell, area, incomplete flag and masked owner names from the voter's
// homes.
func describeVoter(row *model.RollVoter, own []model.RollProperty, owners map[string][]model.Owner) {
	var masked []string
	row.Building, row.Unit, row.Area, row.Incomplete = own[0].Building, own[0].Unit, 0, false
	for _, p := range own {
		for _, o := range owners[p.PropertyID] {
			if o.NameMasked != "" && !slices.Contains(masked, o.NameMasked) {
				masked = append(masked, o.NameMasked)
			}
		}
		if p.Area != nil {
			row.Area += *p.Area
		}
		row.Incomplete = row.Incomplete || p.Incomplete != ""
	}
	row.OwnersMasked = store.FitColumn(strings.Join(masked, "、"), 400)
}

func partOf(h rollHome, keys []string) vote.Part {
	part := vote.Part{ID: h.ID, Developer: h.Tenure.Developer(), Owners: keys, Known: len(keys) > 0}
	if h.Area != nil {
		part.Area = *h.Area
	}
	return part
}

// batch is the number of rows per INSERT, which keeps the placeholders below every database engine's limit.
const batch = 500

// Insert stores the voter roll, which freezes it: later changes in the registry reach it only as corrections.
func (r *Roll) Insert(tx *gorm.DB) error {
	if err := tx.CreateInBatches(r.Voters, batch).Error; err != nil {
		return fmt.Errorf("freeze the roll's voters: %w", err)
	}
	if err := tx.CreateInBatches(r.Properties, batch).Error; err != nil {
		return fmt.Errorf("freeze the roll's properties: %w", err)
	}
	if err := store.InsertAll(tx, r.omitted); err != nil {
		return fmt.Errorf("freeze the roll's retired homes: %w", err)
	}
	return store.Create(tx, "freeze the roll's answers", &r.basis)
}

const (
	rolledVoters     = "SELECT id, ref, area, incomplete FROM roll_voters WHERE motion_id = ?"
	rolledProperties = "SELECT * FROM roll_properties WHERE motion_id = ? ORDER BY voter_id, property_id"
)

// Lines reads a motion's stored voter roll and returns one line per voter, in the format that the signed evidence uses.
// The lines are sorted by Ref, the random id that stands for a voter in the evidence.
func Lines(tx *gorm.DB, motionID string) ([]evidence.RollLine, error) {
	var voters []model.RollVoter
	if err := tx.Raw(rolledVoters, motionID).Scan(&voters).Error; err != nil {
		return nil, fmt.Errorf("read the roll of motion %s: %w", motionID, err)
	}
	return LinesOf(tx, motionID, voters)
}

// LinesOf is like Lines, for voter rows that the caller has already read.
func LinesOf(tx *gorm.DB, motionID string, voters []model.RollVoter) ([]evidence.RollLine, error) {
	var properties []model.RollProperty
	if err := tx.Raw(rolledProperties, motionID).Scan(&properties).Error; err != nil {
		return nil, fmt.Errorf("read the homes on the roll of motion %s: %w", motionID, err)
	}
	own := slicex.GroupBy(properties, func(p model.RollProperty) string { return p.VoterID })
	lines := make([]evidence.RollLine, 0, len(voters))
	for i := range voters {
		lines = append(lines, rollLine(&voters[i], own[voters[i].ID]))
	}
	slices.SortFunc(lines, func(a, b evidence.RollLine) int { return strings.Compare(a.Ref, b.Ref) })
	return lines, nil
}
