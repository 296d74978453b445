package simulation

import (
	"fmt"
	"slices"
)

// followRegister lets the running votes of an estate follow a change of its register. It returns how many of them get
// a proposal.
func (w *world) followRegister(proposer string, e *estate) (proposed int) {
	homes := filter(w.homes, func(h *home) bool { return h.estate == e })
	for _, o := range e.oddities {
		homes = append(homes, o.homes...)
	}
	for _, v := range filter(e.votes, isRunning) {
		isOutdated := v.dropOutdated()
		if v.propose(proposer, homes) {
			proposed++
			if isOutdated {
				w.reach("an outdated correction is replaced")
			}
		}
		w.readProposals(v)
	}
	return proposed
}

// readProposals returns the waiting corrections of a vote in the model's order. They must concern the model's homes.
func (w *world) readProposals(v *vote) []object {
	listed := slices.DeleteFunc(w.get(w.street, v.path()+"/roll-corrections").list("items"),
		func(o object) bool { return o.text("status") != "proposed" })
	w.require(len(listed) == len(v.corrections), "want %d corrections of %s: %v", len(v.corrections), v.id, listed)
	var ordered []object
	for _, c := range v.corrections {
		i := slices.IndexFunc(listed, func(o object) bool {
			changes := o.by("changes", "property_id")
			if c.regroups() { // the rules leave open which of the homes keeps its voter
				return slices.ContainsFunc(c.differences[0].home.oddity.homes, func(h *home) bool { return changes[h.id] != nil })
			}
			isMissing := func(d *difference) bool { return changes[d.home.id] == nil }
			return len(changes) == len(c.differences) && !slices.ContainsFunc(c.differences, isMissing)
		})
		w.require(i >= 0, "no correction of %s is about %s: %v", v.id, c, listed)
		ordered = append(ordered, listed[i])
	}
	return ordered
}

func (c *correction) String() (homes string) {
	for _, d := range c.differences {
		homes += fmt.Sprintf("%s (on the roll %t, %d m²) ", d.home.id, d.isOn, d.area)
	}
	return homes
}

// correctRoll decides a waiting correction. If there is none, it enters a sale, which may predate a running vote.
func (w *world) correctRoll() bool {
	hasCorrection := func(v *vote) bool { return isRunning(v) && len(v.corrections) > 0 }
	if !slices.ContainsFunc(w.votes, hasCorrection) {
		w.sellByForm()
	}
	v := w.pickVote(hasCorrection)
	if v != nil {
		w.decideCorrection(v)
		w.checkVote(v)
	}
	return v != nil
}

// decideCorrection has a colleague apply or refuse a correction. Its proposer can do neither. The model cannot
// join or part heads, so it refuses that.
func (w *world) decideCorrection(v *vote) {
	i := w.draw(len(v.corrections))
	c := v.corrections[i]
	request := "POST " + v.path() + "/roll-corrections/" + w.readProposals(v)[i].text("id")
	refusal := object{"reason": "不更正了"}
	if c.proposer == w.street || c.proposer == w.clerk(v.estate) {
		w.expect("own_correction", w.try(c.proposer, request+"/apply", nil))
		w.expect("own_correction", w.try(c.proposer, request+"/refuse", refusal))
	}
	v.corrections = slices.Delete(v.corrections, i, i+1)
	if c.regroups() || w.draw(4) == 0 {
		w.must(w.impartial, request+"/refuse", refusal)
		for _, d := range c.differences {
			v.refuseDifference(d)
		}
		w.reach("a correction is refused")
		return
	}
	w.must(w.impartial, request+"/apply", nil)
	w.noteCorrection(v, c)
	for _, d := range c.differences {
		v.applyDifference(d)
	}
	w.checkCorrectedRoll(v)
}

// noteCorrection counts the situations of a correction that is about to be applied to the model.
func (w *world) noteCorrection(v *vote, c *correction) {
	if v.losesBallot(c) {
		w.reach("a correction removes the former owner's ballot")
	}
	for _, d := range c.differences {
		switch line := v.roll[d.home]; {
		case line == nil:
			w.reach("a correction adds a home")
		case !d.isOn:
			w.reach("a correction removes a home")
		case d.area != line.area:
			w.reach("a correction changes an area")
		}
	}
}

// checkCorrectedRoll: the roll has the model's homes and areas, and only a new line has a new voter.
func (w *world) checkCorrectedRoll(v *vote) {
	voters := w.readVoters(v)
	w.require(len(voters) == len(v.homes), "want %d homes on the roll: %v", len(v.homes), voters)
	for _, h := range v.homes {
		line := v.roll[h]
		voter := voters[h.id]
		if line.voter == "" {
			line.voter = voter.text("voter_id")
		}
		w.require(voter.text("voter_id") == line.voter && voter.number("area_m2") == line.area, "want %+v: %v", line, voter)
	}
}
