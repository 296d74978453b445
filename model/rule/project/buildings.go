package project

import (
	"cmp"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Building is a building with dwellings, in an estate where some have their own votes or schemes (一栋一个方案).
type Building struct {
	ID, Label                string
	Willingness, SchemeVotes Votes
	Plan                     Plan
	Shown                    Publicity // its own, or else the estate's
}

// Publicity is how far a scheme was shown.
type Publicity struct {
	Until                  quantity.Date // the last day of its period
	Objections             int           // written ones that stand
	NoticeID, ObjectedToID string
}

// SumPublicities returns the publicity of all buildings: none until each has one, and then the one that ends last.
func SumPublicities(buildings []Building) Publicity {
	var all Publicity
	var counted []string // buildings can share the estate's notice
	isShownToAll := true
	for _, b := range buildings {
		isShownToAll = isShownToAll && b.Shown.Until != ""
		if b.Shown.Until > all.Until {
			all.Until = b.Shown.Until
			all.NoticeID = b.Shown.NoticeID
		}
		if b.Shown.Objections > 0 && !slices.Contains(counted, b.Shown.ObjectedToID) {
			counted = append(counted, b.Shown.ObjectedToID)
			all.Objections += b.Shown.Objections
			all.ObjectedToID = b.Shown.ObjectedToID
		}
	}
	if !isShownToAll {
		all.Until = ""
	}
	return all
}

func (b *Building) hasBegunScheme() bool { return b.Plan.ID != "" || len(b.SchemeVotes.All) > 0 }

// HasSchemesByBuilding reports whether the way to the owners' consent leads through the buildings' own schemes.
func (p *Progress) HasSchemesByBuilding() bool {
	switch {
	case p.Scheme.Source == FromBuildings && p.Scheme.Outcome == Passed:
		return true
	case p.isSchemeRecorded() || p.Scheme.Source == FromVote || p.SchemeVotes.current().State == way.Draft:
		return false
	}
	return p.Scheme.Source == FromBuildings ||
		p.Plan.ID == "" && slices.ContainsFunc(p.Buildings, func(b Building) bool { return b.hasBegunScheme() })
}

// narrowTo returns the progress of one building, which takes the same steps as a whole estate.
func (p *Progress) narrowTo(b *Building) *Progress {
	return &Progress{EstateID: p.EstateID, building: b, Willingness: b.Willingness, SchemeVotes: b.SchemeVotes,
		Plan: b.Plan, Facts: Facts{Today: p.Today, Shown: b.Shown}}
}

// nextOfBuildings returns the first step of a building that somebody can do, else the first that waits.
func (p *Progress) nextOfBuildings(find func(*Progress) *way.Step) *way.Step {
	var waiting *way.Step
	for i := range p.Buildings {
		step := find(p.narrowTo(&p.Buildings[i]))
		if step == nil {
			continue
		}
		step.Title = p.Buildings[i].Label + "：" + step.Title
		if !step.Waiting {
			return step
		}
		waiting = cmp.Or(waiting, step)
	}
	return waiting
}

// nextOfBuildingSchemes leads each building to the result of its vote, and names those that lack a scheme.
func (p *Progress) nextOfBuildingSchemes() *way.Step {
	step := p.nextOfBuildings(func(one *Progress) *way.Step {
		if !one.building.hasBegunScheme() {
			return nil
		}
		return one.nextOfSchemeVote()
	})
	var first *Building
	var lacking []string
	for i := range p.Buildings {
		if b := &p.Buildings[i]; !b.hasBegunScheme() {
			first = cmp.Or(first, b)
			lacking = append(lacking, b.Label)
		}
	}
	if first == nil {
		return step
	}
	if step == nil || step.Waiting {
		step = p.narrowTo(first).nextOfSchemeVote()
		step.Title = joinLabels(lacking) + "：" + step.Title
	}
	step.Detail += joinLabels(lacking) + "还没有本栋的方案。"
	return step
}

// nextOfBuildingWishes returns the step of a building's willingness vote that has one.
func (p *Progress) nextOfBuildingWishes() *way.Step {
	return p.nextOfBuildings(func(one *Progress) *way.Step { return one.Willingness.current().Next() })
}

// askBuildings leads to the willingness vote of the first building that has no yes.
func (p *Progress) askBuildings() *way.Step {
	return p.nextOfBuildings(func(one *Progress) *way.Step {
		switch vote := one.Willingness.current(); vote.State {
		case way.Passed:
			return nil
		case way.NoVote:
			step := p.askWillingness()
			step.Link = one.newWishLink()
			return step
		default:
			return vote.AskAgain(one.newWishLink())
		}
	})
}

// placeQuery names the estate, and the building if there is one, in the address of a new draft.
func (p *Progress) placeQuery() string {
	if p.building == nil {
		return "estate=" + p.EstateID
	}
	return "estate=" + p.EstateID + "&building=" + p.building.ID
}
