package heads

import "slices"

// mayBe reports whether two owners may be one: they share a valid number, or a name while a number is missing.
func (o *Owner) mayBe(other *Owner) bool {
	if o.Number != "" && other.Number != "" {
		return o.Number == other.Number && !o.isMasked() && !other.isMasked()
	}
	return o.Name == other.Name && o.hasName()
}

// mayEqual reports whether every owner of each holding may be an owner of the other. Only then can an answer change
// the heads: who owns one home alone and another with a spouse is part of two voters anyway.
func (h *holding) mayEqual(other *holding) bool {
	return len(h.owners) == len(other.owners) && mayAllBeAmong(h.owners, other.owners) &&
		mayAllBeAmong(other.owners, h.owners)
}

func mayAllBeAmong(some, others []Owner) bool {
	for i := range some {
		if !slices.ContainsFunc(others, func(o Owner) bool { return some[i].mayBe(&o) }) {
			return false
		}
	}
	return true
}

// ListOpen returns the sets of the given homes of which a clerk must still say whether they have the same owners. A
// head that answers have joined stands in a set with its first holding only, so that a no leaves it joined.
func (g *Grouping) ListOpen(homes []string) [][]string {
	return g.listLinked(homes, func(a, b *head) bool { return !a.isDenied(b) && !a.contradicts(b) })
}

// ListApart returns the sets of the given homes that answers keep apart, in the form of ListOpen.
func (g *Grouping) ListApart(homes []string) [][]string {
	return g.listLinked(homes, (*head).isDenied)
}

// listLinked returns the connected sets of heads, as their homes. Two heads are connected if they may have the same
// owners and isLinked holds.
func (g *Grouping) listLinked(homes []string, isLinked func(a, b *head) bool) [][]string {
	index := map[string][]*holding{} // by an owner's name or number
	shown := map[*head]*holding{}
	for _, id := range homes {
		h := g.holdings[id]
		if shown[h.head] == nil {
			shown[h.head] = h
		}
	}
	for h := range shown {
		h.addTo(index)
	}
	setOf := map[*head]int{} // from 1
	var sets [][]string
	for _, id := range homes {
		h := g.holdings[id]
		if setOf[h.head] == 0 {
			sets = append(sets, nil)
			h.head.spread(len(sets), setOf, index, isLinked)
		}
		if at := setOf[h.head] - 1; shown[h.head] == h {
			sets[at] = append(sets[at], id)
		}
	}
	return slices.DeleteFunc(sets, func(set []string) bool { return len(g.listHeads(set)) < 2 })
}

func (h *head) addTo(index map[string][]*holding) {
	for _, one := range h.holdings {
		for i := range one.owners {
			for _, key := range one.owners[i].listKeys() {
				index[key] = append(index[key], one)
			}
		}
	}
}

// listKeys returns the keys under which mayBe can find the owner.
func (o *Owner) listKeys() (keys []string) {
	if o.hasName() {
		keys = append(keys, "name "+o.Name)
	}
	if o.Number != "" {
		keys = append(keys, "number "+o.Number)
	}
	return keys
}

// spread puts the head, and every head that is connected with it, into the given set.
func (h *head) spread(set int, setOf map[*head]int, index map[string][]*holding, isLinked func(a, b *head) bool) {
	setOf[h] = set
	for queue := slices.Clone(h.holdings); len(queue) > 0; queue = queue[1:] {
		one := queue[0]
		if len(one.owners) == 0 {
			continue
		}
		for _, key := range one.owners[0].listKeys() {
			for _, other := range index[key] {
				if setOf[other.head] == 0 && isLinked(one.head, other.head) && one.mayEqual(other) {
					setOf[other.head] = set
					queue = append(queue, other.head.holdings...)
				}
			}
		}
	}
}
