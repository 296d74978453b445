package roll

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// comparison compares a published voter roll with the roll that is due: the one that would have been published if
// everything in the registry had been entered in time. It leaves out the differences that were refused.
type comparison struct {
	motion      *model.Motion
	listed      []model.RollProperty
	listedByID  map[string]model.RollProperty
	due         *Roll
	differences map[string][]model.RollDifference // by home id

	refused map[model.RollDifference]bool
	// These three hold only homes whose present owners may not be those of the day of publication.
	owners  map[string]registry.OwnersOnDay
	past    map[string]registry.PastOwnership
	unknown map[string]bool // the history does not have the owners of that day
}

// compareWithRegistry compares a published motion's roll with the registry. corrections are all of the motion's.
func (s *Service) compareWithRegistry(db *gorm.DB, m *model.Motion,
	corrections []model.RollCorrection) (_ *comparison, err error) {
	c := &comparison{
		motion: m, refused: listRefused(corrections), differences: map[string][]model.RollDifference{},
		owners: map[string]registry.OwnersOnDay{}, past: map[string]registry.PastOwnership{}, unknown: map[string]bool{},
	}
	if c.listed, err = readRollHomes(db, m.ID); err != nil {
		return nil, err
	}
	c.listedByID = slicex.KeyBy(c.listed, func(h model.RollProperty) string { return h.PropertyID })
	if err := c.traceOwners(db, &registry.Service{Vault: s.Vault, Endings: s.Endings, Clock: s.Clock}); err != nil {
		return nil, err
	}
	if c.due, err = buildWithPastOwners(db, s.Vault, m, c.past); err != nil {
		return nil, err
	}
	c.compareHomes()
	c.compareVoters()
	return c, nil
}

// listRefused returns the differences that a second account has refused to correct.
func listRefused(corrections []model.RollCorrection) map[model.RollDifference]bool {
	var refused []model.RollDifference
	for _, c := range corrections {
		if c.IsRefusedByOther() {
			refused = append(refused, listDifferences(&c)...)
		}
	}
	return slicex.Set(slicex.Map(refused, toRefusal))
}

// toRefusal returns what is refused with a difference. A home that may not join stays out, whatever its area or owners.
func toRefusal(d model.RollDifference) model.RollDifference {
	if d.Kind == model.ChangeAdd {
		d.Value = ""
	}
	return d
}

func entryValue(area *quantity.Area, ownerIDs string) string {
	return areaValue(area) + " " + setValue(splitIDs(ownerIDs))
}

// listDifferences returns the differences that a correction would remove.
func listDifferences(c *model.RollCorrection) (differences []model.RollDifference) {
	if c.IsAutomatic {
		return c.Differences
	}
	for _, change := range c.Changes {
		values := map[model.ChangeKind]string{
			model.ChangeAdd:    entryValue(change.AreaAfter, change.OwnerIDs),
			model.ChangeArea:   areaValue(change.AreaAfter),
			model.ChangeOwners: setValue(splitIDs(change.OwnerIDs)),
			model.ChangeMove:   setValue(append(slices.Clone(change.CountsWith), change.Label)),
		}
		for _, kind := range change.Kinds {
			differences = append(differences,
				model.RollDifference{PropertyID: change.PropertyID, Kind: kind, Value: values[kind]})
		}
	}
	return differences
}

func areaValue(area *quantity.Area) string {
	if area == nil {
		return ""
	}
	return area.String()
}

// setValue returns a short digest of some ids or labels, whatever their order.
func setValue(members []string) string {
	sum := sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(members)), "\n")))
	return fmt.Sprintf("%x", sum[:8])
}

func splitIDs(ids string) []string {
	return strings.FieldsFunc(ids, func(r rune) bool { return r == ',' })
}

// traceOwners finds the owners on the day of publication of the homes whose owners have changed since.
func (c *comparison) traceOwners(db *gorm.DB, homes *registry.Service) error {
	m := c.motion
	present, err := ownersByHome(db, m)
	if err != nil {
		return err
	}
	isPresent := func(homeID string, ownerIDs []string) bool {
		return registry.SameIDs(ownerIDs, slicex.Map(present[homeID], func(o model.Owner) string { return o.ID }))
	}
	traced, err := registry.ListHomesWithEditedOwners(db, m.EstateID, *m.PublishedAt)
	if err != nil {
		return err
	}
	traced = slices.DeleteFunc(traced, c.isListed)
	for _, h := range c.listed {
		if !isPresent(h.PropertyID, splitIDs(h.OwnerIDs)) {
			traced = append(traced, h.PropertyID)
		}
	}
	timelines, err := homes.ReadTimelines(db, m.EstateID, traced)
	if err != nil {
		return err
	}
	for _, id := range traced {
		c.owners[id] = c.findOwners(id, timelines[id])
		if isPresent(id, c.owners[id].IDs) {
			continue
		}
		if past, isKnown := homes.RebuildOwnership(timelines[id], id, c.owners[id].IDs); isKnown {
			c.past[id] = past
		} else {
			c.unknown[id] = true
		}
	}
	return nil
}

func (c *comparison) findOwners(homeID string, timeline registry.OwnerTimeline) registry.OwnersOnDay {
	listed := splitIDs(c.listedByID[homeID].OwnerIDs)
	if !c.isListed(homeID) {
		listed = timeline.ListOwnersAt(*c.motion.PublishedAt)
	}
	owners := timeline.FindOwnersOn(quantity.DateOf(*c.motion.PublishedAt), listed)
	if c.refused[model.RollDifference{PropertyID: homeID, Kind: model.ChangeOwners, Value: setValue(owners.IDs)}] {
		return registry.OwnersOnDay{IDs: listed}
	}
	return owners
}

func (c *comparison) isListed(homeID string) bool {
	_, isListed := c.listedByID[homeID]
	return isListed
}

// note adds a difference, unless it was refused. It reports whether it did.
func (c *comparison) note(homeID string, kind model.ChangeKind, value string) bool {
	d := model.RollDifference{PropertyID: homeID, Kind: kind, Value: value}
	if c.refused[toRefusal(d)] {
		return false
	}
	c.differences[homeID] = append(c.differences[homeID], d)
	return true
}

// compareHomes finds the homes that join or leave the roll, and those whose area or owners differ. Where a difference
// was refused, the due roll takes the listed value.
func (c *comparison) compareHomes() {
	var due []model.RollProperty
	isDue := map[string]bool{}
	for _, is := range c.due.Properties {
		isDue[is.PropertyID] = true
		if was, isListed := c.listedByID[is.PropertyID]; isListed {
			due = append(due, c.compareHome(was, is))
		} else if c.note(is.PropertyID, model.ChangeAdd, entryValue(is.Area, is.OwnerIDs)) {
			due = append(due, is)
		}
	}
	c.due.Properties = due
	for _, was := range c.listed {
		if !isDue[was.PropertyID] {
			c.note(was.PropertyID, model.ChangeRemove, "")
		}
	}
}

// compareHome notes how a home's listed entry differs from its due one, and returns the latter without what was
// refused.
func (c *comparison) compareHome(was, is model.RollProperty) model.RollProperty {
	id := is.PropertyID
	if !registry.EqualValues(was.Area, is.Area) && !c.note(id, model.ChangeArea, areaValue(is.Area)) {
		is.Area = was.Area
		is.AreaSource = was.AreaSource
		is.Incomplete = was.Incomplete
	}
	owners := splitIDs(is.OwnerIDs)
	if c.unknown[id] || registry.SameIDs(splitIDs(was.OwnerIDs), owners) {
		is.OwnerIDs = was.OwnerIDs
	} else if c.owners[id].Correction != "" {
		c.note(id, model.ChangeOwners, setValue(owners))
	}
	return is
}

// compareVoters finds the homes that count as one head with other homes than before. A listed voter stays as it is if
// its regrouping was refused, or if the owners of one of its homes are unknown.
func (c *comparison) compareVoters() {
	stays := map[string]bool{}
	for id := range c.unknown {
		stays[c.listedByID[id].VoterID] = true
	}
	for _, d := range c.listMoves() {
		if c.refused[d] {
			stays[c.listedByID[d.PropertyID].VoterID] = true
		}
	}
	for i, is := range c.due.Properties {
		if was, isListed := c.listedByID[is.PropertyID]; isListed && stays[was.VoterID] {
			c.due.Properties[i].VoterID = was.VoterID
		}
	}
	for _, d := range c.listMoves() {
		c.note(d.PropertyID, d.Kind, d.Value)
	}
}

// listMoves compares the grouping of the homes that are on both rolls.
func (c *comparison) listMoves() (moves []model.RollDifference) {
	common := slicex.Filter(c.due.Properties, func(h model.RollProperty) bool { return c.isListed(h.PropertyID) })
	describe := func(voterOf func(model.RollProperty) string) map[string]string {
		values := map[string]string{}
		for _, group := range slicex.GroupBy(common, voterOf) {
			value := setValue(slicex.Map(group, func(h model.RollProperty) string { return c.listedByID[h.PropertyID].Label }))
			for _, h := range group {
				values[h.PropertyID] = value
			}
		}
		return values
	}
	was := describe(func(h model.RollProperty) string { return c.listedByID[h.PropertyID].VoterID })
	is := describe(func(h model.RollProperty) string { return h.VoterID })
	for _, h := range common {
		if id := h.PropertyID; was[id] != is[id] {
			moves = append(moves, model.RollDifference{PropertyID: id, Kind: model.ChangeMove, Value: is[id]})
		}
	}
	return moves
}

// mostMates limits the other homes of its voter that an automatic correction stores with each home. A developer can
// have thousands.
const mostMates = 20

// plan returns the correction that removes the differences of the given homes. It may have no changes.
func (c *comparison) plan(db *gorm.DB, homes []string) (*correctionPlan, error) {
	homes, err := c.orderHomes(db, c.addMates(homes))
	if err != nil {
		return nil, err
	}
	drawing := newRedrawing(c.listed, c.due, homes)
	for id, owners := range c.owners {
		drawing.keepsVoter[id] = owners.HadTenant && !c.motion.IsOwnersVote() // a poll takes a tenant's answer
	}
	p := &correctionPlan{motion: c.motion, before: slices.Clone(c.listed), standing: drawing.standing,
		owners: c.due.owners}
	if p.changes, err = drawing.redrawHomes(homes); err != nil {
		return nil, err
	}
	for i := range p.changes {
		change := &p.changes[i]
		change.CountsWith = change.CountsWith[:min(len(change.CountsWith), mostMates)]
		change.CountedWith = change.CountedWith[:min(len(change.CountedWith), mostMates)]
	}
	slices.SortFunc(p.changes, func(a, b model.HomeChange) int { return strings.Compare(a.Label, b.Label) })
	return p, p.nameOwners(db)
}

// addMates adds the homes that are due to count with one of the given ones, and whose owners were only filled in. That
// alone is no difference, but a home joins only a voter whose entry is up to date.
func (c *comparison) addMates(homes []string) []string {
	isGiven := slicex.Set(homes)
	voters := map[string]bool{}
	for _, h := range c.due.Properties {
		voters[h.VoterID] = voters[h.VoterID] || isGiven[h.PropertyID]
	}
	homes = slices.Clone(homes)
	for _, h := range c.due.Properties {
		isFilledIn := len(c.differences[h.PropertyID]) == 0 && h.OwnerIDs != c.listedByID[h.PropertyID].OwnerIDs
		if isFilledIn && voters[h.VoterID] {
			homes = append(homes, h.PropertyID)
		}
	}
	return homes
}

const homesByClaim = `SELECT h.property_id FROM roll_properties h
CROSS JOIN roll_voters v ON v.motion_id = h.motion_id AND v.id = h.voter_id
CROSS JOIN properties p ON p.id = h.property_id
LEFT JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE h.motion_id = ? ORDER BY v.choice IN ('', 'invalid'), v.by_owner DESC, b.staff_id <> '',
CASE WHEN b.staff_id = '' THEN b.cast_at END DESC, p.updated_at DESC, h.position`

// orderHomes sorts homes for redrawing. Of homes that become one head, the first keeps its voter: the one with an
// owner's valid ballot, and among those the latest from a phone. The others' papers are typed again as further sheets.
// Of homes that are parted, the last keeps the voter: the one that was edited longest ago.
func (c *comparison) orderHomes(db *gorm.DB, homes []string) ([]string, error) {
	ordered, err := store.All[string](db, "the homes of motion "+c.motion.ID, homesByClaim, c.motion.ID)
	if err != nil {
		return nil, err
	}
	const (
		leaves = iota
		keepsOwners
		changesOwners
		joins
	)
	stage := map[string]int{}
	for _, is := range c.due.Properties {
		switch was, isListed := c.listedByID[is.PropertyID]; {
		case !isListed:
			stage[is.PropertyID] = joins
			ordered = append(ordered, is.PropertyID)
		case was.OwnerIDs != "" && was.OwnerIDs != is.OwnerIDs:
			stage[is.PropertyID] = changesOwners
		default:
			stage[is.PropertyID] = keepsOwners
		}
	}
	isGiven := slicex.Set(homes)
	ordered = slicex.Filter(ordered, func(id string) bool { return isGiven[id] })
	slices.SortStableFunc(ordered, func(a, b string) int { return cmp.Compare(stage[a], stage[b]) })
	return ordered, nil
}

var differenceWords = map[model.ChangeKind]string{
	model.ChangeAdd:    "房屋登记补入了应当参加的房屋",
	model.ChangeRemove: "房屋已注销，或者不属于表决范围",
	model.ChangeArea:   "房屋登记更正了面积",
	model.ChangeMove:   "同一业主名下的房屋与发布时不同",
}

// describe returns the reason for correcting some differences, which the result prints.
func (c *comparison) describe(differences []model.RollDifference) string {
	var reasons []string
	for _, d := range differences {
		reasons = slicex.AppendNew(reasons, cmp.Or(differenceWords[d.Kind], c.owners[d.PropertyID].Correction))
	}
	return store.FitColumn(strings.Join(reasons, "；"), 200)
}
