package simulation

import (
	"fmt"
	"slices"
)

// slates are the candidates whom the model's two choices tick, of three for two seats.
var slates = map[string][]string{"agree": {"c0", "c1"}, "oppose": {"c2"}}

// newBallot is the body of a ballot with a choice.
func (v *vote) newBallot(choice string) object {
	if v.kind == "election" {
		return object{"choice": "agree", "options": slates[choice]}
	}
	return object{"choice": choice}
}

func (w *world) publishElection() bool {
	v := &vote{estate: w.pickHome().estate, kind: "election"}
	homes := filter(w.livingHomes(v.estate), func(h *home) bool { return slices.ContainsFunc(h.owners, isAlive) })
	if len(homes) < 3 {
		return false
	}
	for _, h := range homes[w.draw(len(homes)-2):][:3] {
		v.candidacies = append(v.candidacies,
			w.addAct(&act{kind: "candidacy", home: h, vote: v, candidate: pick(w, h.owners, isAlive)}))
	}
	w.publish(v)
	return true
}

// addCandidates makes a motion's body that of an election.
func (w *world) addCandidates(body object, v *vote) {
	var options []object
	for i, a := range v.candidacies {
		options = append(options, object{"code": fmt.Sprint("c", i), "label": a.candidate.name,
			"owner_id": w.ownerID(a.home, a.candidate), "consented": true})
	}
	body["kind"] = "ordinary"
	body["subject"] = "committee"
	body["method"] = "election"
	body["seats"] = 2
	body["options"] = options
}

// checkElected: whoever has the majority by heads and by area is elected, unless the candidacy was struck.
func (w *world) checkElected(v *vote, tally answer) {
	// The model does not work out whether voided or spoiled ballots could change who is elected.
	isArguable := slices.ContainsFunc(v.listLines(), func(l *rollLine) bool { return l.isVoided || l.isCancelledOut() })
	v.undetermined = isArguable && tally.text("outcome") == "undetermined"
	allHeads, allArea := v.count("agree", "oppose")
	for i, choice := range []string{"agree", "agree", "oppose"} {
		got := tally.by("options", "code")[fmt.Sprint("c", i)]
		heads, area := v.count(choice)
		w.require(got.number("heads") == heads && got.number("area_m2") == area, "want %d votes: %v", heads, got)
		isElected := v.hasQuorum() && 2*heads > allHeads && 2*area > allArea && !v.candidacies[i].isStruck
		w.require(v.undetermined || isElected == (got.text("standing") == "elected"), "want elected %t: %v", isElected, got)
	}
}
