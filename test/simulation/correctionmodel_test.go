package simulation

import "slices"

// This file is the model of how a roll follows the register. Like the rest of the model it imports nothing of the
// program.

// sale is a change of a home's owners that has not been taken back.
type sale struct {
	on        string
	enteredAt int // its place among the sales and publications
	sellers   []*person
}

// difference is what a roll should say of a home instead of what it says.
type difference struct {
	home   *home
	isOn   bool // the home belongs on the roll
	area   int
	owners []*person

	regroups bool // the homes of its oddity should be one head and are not, or the reverse
}

// refusals holds what colleagues have refused to correct about one home. Each is final for its value.
type refusals struct {
	joining, leaving, regrouping bool
	areas                        []int
	owners                       [][]*person
}

// correction is a proposal that waits for a colleague.
type correction struct {
	proposer    string // a token
	differences []*difference
}

func (c *correction) regroups() bool { return c.differences[0].regroups }

func isOwner(p *person) bool { return !p.isTenant }

func (v *vote) hasLiving(h *home) bool { return v.roll[h] != nil && h.isLiving() }

// listOwnersAt returns who owned a home at a vote's publication, by all that is known now.
func (h *home) listOwnersAt(v *vote) []*person {
	for _, s := range h.sales {
		if s.enteredAt > v.publishedAt && s.on >= v.publishedOn {
			return s.sellers
		}
	}
	return filter(h.owners, isOwner)
}

func (d *difference) equals(other *difference) bool {
	return other != nil && d.home == other.home && d.isOn == other.isOn && d.regroups == other.regroups &&
		d.area == other.area && slices.Equal(d.owners, other.owners)
}

// findDifference returns nil if the roll is right about a home, but for what a colleague has refused to correct.
func (v *vote) findDifference(h *home) *difference {
	line := v.roll[h]
	refused := v.refused[h]
	belongs := h.isLiving() && (h.oddity == nil || len(h.oddity.listHeads(v.isPoll())) > 0)
	want := &difference{home: h, isOn: true, area: h.area, owners: h.listOwnersAt(v)}
	switch {
	case line == nil && belongs && !refused.joining:
		return want
	case line != nil && !belongs && !refused.leaving:
		return &difference{home: h}
	case line == nil, !belongs:
		return nil
	case h.oddity != nil && len(h.oddity.homes) > 1:
		return v.findRegrouping(h)
	}
	if slices.Contains(refused.areas, want.area) {
		want.area = line.area
	}
	if slices.ContainsFunc(refused.owners, func(owners []*person) bool { return slices.Equal(owners, want.owners) }) {
		want.owners = line.owners
	}
	if want.area == line.area && slices.Equal(want.owners, line.owners) {
		return nil
	}
	return want
}

// findRegrouping notes a changed answer about an oddity's owner on the first of its homes.
func (v *vote) findRegrouping(h *home) *difference {
	homes := h.oddity.homes
	isOneHead := v.roll[homes[0]] == v.roll[homes[1]]
	shouldBeOne := len(h.oddity.listHeads(v.isPoll())) == 1
	if h != homes[0] || isOneHead == shouldBeOne || v.refused[h].regrouping {
		return nil
	}
	return &difference{home: h, isOn: true, regroups: true}
}

func (v *vote) refuseDifference(d *difference) {
	refused := v.refused[d.home]
	switch line := v.roll[d.home]; {
	case d.regroups:
		refused.regrouping = true
	case line == nil:
		refused.joining = true
	case !d.isOn:
		refused.leaving = true
	default:
		if d.area != line.area {
			refused.areas = append(refused.areas, d.area)
		}
		if !slices.Equal(d.owners, line.owners) {
			refused.owners = append(refused.owners, d.owners)
		}
	}
	v.refused[d.home] = refused
}

// dropOutdated takes the homes that have changed again out of their proposals. It reports whether there were any.
func (v *vote) dropOutdated() (hasDropped bool) {
	for _, c := range v.corrections {
		current := filter(c.differences, func(d *difference) bool { return d.equals(v.findDifference(d.home)) })
		hasDropped = hasDropped || len(current) < len(c.differences)
		c.differences = current
	}
	v.corrections = filter(v.corrections, func(c *correction) bool { return len(c.differences) > 0 })
	return hasDropped
}

// propose gathers the differences that no proposal has yet into one. It reports whether there were any.
func (v *vote) propose(proposer string, homes []*home) bool {
	c := &correction{proposer: proposer}
	for _, h := range homes {
		d := v.findDifference(h)
		isProposed := d != nil && slices.ContainsFunc(v.corrections, func(other *correction) bool {
			return slices.ContainsFunc(other.differences, d.equals)
		})
		if d != nil && !isProposed {
			c.differences = append(c.differences, d)
		}
	}
	if len(c.differences) > 0 {
		v.corrections = append(v.corrections, c)
	}
	return len(c.differences) > 0
}

// replacesVoter reports whether a home has another owner than the one on the roll. A home of which no owner is known
// any more keeps its voter.
func (v *vote) replacesVoter(d *difference) bool {
	line := v.roll[d.home]
	return line != nil && len(d.owners) > 0 && !slices.Equal(d.owners, line.owners)
}

// losesBallot reports whether a correction would remove the counted ballot of a former owner.
func (v *vote) losesBallot(c *correction) bool {
	return slices.ContainsFunc(c.differences, func(d *difference) bool {
		return v.replacesVoter(d) && v.roll[d.home].standing() != nil
	})
}

// applyDifference corrects the roll for one home. The ballots of a line that leaves it no longer count.
func (v *vote) applyDifference(d *difference) {
	h := d.home
	line := v.roll[h]
	switch {
	case line == nil:
		v.homes = append(v.homes, h)
		v.roll[h] = &rollLine{}
	case !d.isOn:
		v.endLine(line)
		v.homes = filter(v.homes, func(other *home) bool { return other != h })
		delete(v.roll, h)
		return
	case v.replacesVoter(d):
		line.retractPapers()
		v.endLine(line)
		v.roll[h] = &rollLine{}
	}
	v.roll[h].area = d.area
	v.roll[h].owners = d.owners
}

func (v *vote) endLine(line *rollLine) {
	line.pending = nil
	endActs(filter(v.acts, func(a *act) bool { return a.line == line }))
}

// retractPapers makes the papers of a replaced voter untyped, except those that a later answer from a phone replaced.
func (l *rollLine) retractPapers() {
	if l.pending != nil && l.pending.sender() == nil {
		l.pending.isRetracted = true
	}
	for _, b := range slices.Backward(l.ballots) {
		switch {
		case b.isOut:
		case b.sender() == nil:
			b.isRetracted = true
		case !l.hasSeveral:
			return
		}
	}
}
