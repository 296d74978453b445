package roll

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
)

// redrawing is the working state for updating selected homes of a voter roll from the current registry. All other homes
// stay as they were frozen.
type redrawing struct {
	standing map[string]model.RollProperty // The roll's homes by id, with the updates made so far.
	fresh    map[string]model.RollProperty
	mates    map[string][]string // The home ids of each voter in the newly built roll.
	named    map[string]bool
	done     map[string]bool
	made     int

	keepsVoter map[string]bool // The homes whose ballot stands even if all their owners are replaced.
}

func newRedrawing(standing []model.RollProperty, fresh *Roll, named []string) *redrawing {
	d := &redrawing{
		standing: slicex.KeyBy(standing, func(p model.RollProperty) string { return p.PropertyID }),
		fresh:    map[string]model.RollProperty{}, mates: map[string][]string{},
		named: slicex.Set(named), done: map[string]bool{}, keepsVoter: map[string]bool{},
	}
	for _, p := range fresh.Properties {
		if was, on := d.standing[p.PropertyID]; on { // a renumbered home keeps its published address
			p.Label, p.Building, p.Unit = was.Label, was.Building, was.Unit
		}
		d.fresh[p.PropertyID] = p
		d.mates[p.VoterID] = append(d.mates[p.VoterID], p.PropertyID)
	}
	return d
}

// redrawHomes updates the given homes on a vote's voter roll from the current registry of homes. It returns what
// changed for each home, in the order of the ids. A home that already matches the registry is left out.
func (d *redrawing) redrawHomes(named []string) ([]model.HomeChange, error) {
	var changes []model.HomeChange
	for i, id := range named {
		was, on := d.standing[id]
		is, due := d.fresh[id]
		if !on && !due {
			return nil, fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", i), "这一户不在这次表决的范围内")
		}
		if d.done[id] {
			return nil, fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", i), "重复选择")
		}
		before := d.otherLabels(was)
		c := model.HomeChange{PropertyID: id, Label: was.Label, AreaBefore: was.Area}
		d.done[id] = true
		if !due {
			delete(d.standing, id)
			c.Kinds = []model.ChangeKind{model.ChangeRemove}
		} else {
			is.VoterID = d.voterFor(was, is, on)
			d.standing[id] = is
			c.Label, c.Voter, c.AreaAfter, c.OwnerIDs, c.IncompleteAfter = is.Label, is.VoterID, is.Area, is.OwnerIDs,
				is.Incomplete
			c.CountsWith, c.Kinds = d.otherLabels(is), kindsOf(was, is, on)
		}
		if c.CountedWith = before; len(c.Kinds) > 0 {
			changes = append(changes, c)
		}
	}
	return changes, nil
}

func kindsOf(was, is model.RollProperty, on bool) []model.ChangeKind {
	if !on {
		return []model.ChangeKind{model.ChangeAdd}
	}
	var kinds []model.ChangeKind
	if was.VoterID != is.VoterID {
		kinds = append(kinds, model.ChangeMove)
	}
	if was.OwnerIDs != is.OwnerIDs {
		kinds = append(kinds, model.ChangeOwners)
	}
	same := was.Area == nil && is.Area == nil || was.Area != nil && is.Area != nil && *was.Area == *is.Area
	if !same || was.AreaSource != is.AreaSource || was.Use != is.Use || was.Incomplete != is.Incomplete {
		kinds = append(kinds, model.ChangeArea)
	}
	return kinds
}

// voterFor returns the id of the voter that a home belongs to after a correction of the voter roll (名册更正). was is the
// home's old roll entry, which exists only if on is true; is is its new entry. One voter can have several homes.
//   - If the registry groups the home with another home whose roll entry is up to date, the home joins that home's
//     voter.
//   - Otherwise it gets a placeholder id for a new voter if it is new on the roll, if all its owners were replaced, or
//     if it no longer belongs with another home of its old voter (see isSplitFromVoter).
//   - In the remaining cases it keeps its voter.
//
// Choice: replacing only some of the owners, or adding an owner who was unknown, does not by itself cancel a ballot
// already cast.
func (d *redrawing) voterFor(was, is model.RollProperty, on bool) string {
	for _, id := range d.mates[is.VoterID] {
		mate, there := d.standing[id]
		if id == is.PropertyID || !there {
			continue
		}
		if d.done[id] || !d.named[id] && mate.OwnerIDs == d.fresh[id].OwnerIDs {
			return mate.VoterID
		}
	}
	hasOtherOwners := otherOwners(was.OwnerIDs, is.OwnerIDs) && !d.keepsVoter[is.PropertyID]
	if on && !hasOtherOwners && !d.isSplitFromVoter(was) {
		return was.VoterID
	}
	d.made++
	return fmt.Sprintf("new-%d", d.made)
}

// isSplitFromVoter reports whether the home's voter has another home that has kept its owners, and that the current
// registry no longer groups with this one. If so, a roll correction leaves the voter with that other home, and this
// home needs a different voter.
func (d *redrawing) isSplitFromVoter(home model.RollProperty) bool {
	for id, p := range d.standing {
		other, isDue := d.fresh[id]
		isApart := isDue && other.VoterID != d.fresh[home.PropertyID].VoterID
		if p.VoterID == home.VoterID && isApart && p.OwnerIDs == other.OwnerIDs {
			return true
		}
	}
	return false
}

// otherLabels returns the sorted labels of the other homes that belong to the same voter as the given home on the voter
// roll.
func (d *redrawing) otherLabels(home model.RollProperty) []string {
	var labels []string
	for _, p := range d.standing {
		if p.VoterID == home.VoterID && home.VoterID != "" && p.PropertyID != home.PropertyID {
			labels = append(labels, p.Label)
		}
	}
	slices.Sort(labels)
	return labels
}

func otherOwners(was, is string) bool {
	if was == "" || is == "" {
		return false
	}
	still := strings.Split(is, ",")
	return !slices.ContainsFunc(strings.Split(was, ","), func(id string) bool { return slices.Contains(still, id) })
}
