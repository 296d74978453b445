package heads

import "slices"

// Answer says that the homes have the same owners, or that no two of them have.
type Answer struct {
	Homes []string
	Yes   bool
}

// A holding is a set of homes that the list itself shows to have the same owners.
type holding struct {
	key    string
	owners []Owner
	head   *head
}

// A head is one voter: a holding, or several that answers have joined.
type head struct {
	holdings []*holding
	denials  []int // the answers that keep it apart from the other heads that they name
}

// Grouping is the division of an estate's homes into heads.
type Grouping struct {
	holdings map[string]*holding // by home id
}

// Group divides an estate's homes into heads. The answers are given oldest first, and a later one prevails. No answer
// joins homes whose owners have different valid numbers, or parts homes that the list joins.
func Group(homes []Home, answers []Answer) *Grouping {
	g := &Grouping{holdings: make(map[string]*holding, len(homes))}
	keys := GroupByList(homes)
	byKey := make(map[string]*holding, len(homes))
	for _, home := range homes {
		h := byKey[keys[home.ID]]
		if h == nil {
			h = &holding{key: keys[home.ID], owners: home.Owners}
			h.head = &head{holdings: []*holding{h}}
			byKey[h.key] = h
		}
		g.holdings[home.ID] = h
	}
	for number, a := range slices.Backward(answers) {
		named := g.listHeads(a.Homes)
		if a.Yes {
			joinHeads(named)
			continue
		}
		for _, h := range named {
			h.denials = append(h.denials, number)
		}
	}
	return g
}

// listHeads returns the different heads of the homes, ignoring unknown homes.
func (g *Grouping) listHeads(homes []string) (found []*head) {
	seen := map[*head]bool{}
	for _, id := range homes {
		if h := g.holdings[id]; h != nil && !seen[h.head] {
			seen[h.head] = true
			found = append(found, h.head)
		}
	}
	return found
}

// joinHeads joins each head to the first earlier one from which nothing keeps it apart.
func joinHeads(all []*head) {
	var kept []*head
	for _, h := range all {
		at := slices.IndexFunc(kept, func(other *head) bool { return !h.isDenied(other) && !h.contradicts(other) })
		if at < 0 {
			kept = append(kept, h)
			continue
		}
		into := kept[at]
		into.holdings = append(into.holdings, h.holdings...)
		into.denials = append(into.denials, h.denials...)
		for _, moved := range h.holdings {
			moved.head = into
		}
	}
}

func (h *head) isDenied(other *head) bool {
	return slices.ContainsFunc(h.denials, func(number int) bool { return slices.Contains(other.denials, number) })
}

// contradicts reports whether the two heads have more valid numbers between them than each has owners.
func (h *head) contradicts(other *head) bool {
	var numbers []string
	for _, one := range slices.Concat(h.holdings, other.holdings) {
		for _, o := range one.owners {
			if o.Number != "" && !slices.Contains(numbers, o.Number) {
				numbers = append(numbers, o.Number)
			}
		}
	}
	return len(numbers) > len(h.holdings[0].owners)
}

// KeyOf returns a key that is equal for the homes of one head.
func (g *Grouping) KeyOf(home string) string { return g.holdings[home].head.holdings[0].key }

// ListJoined returns the sets of the given homes that are one head only because of answers.
func (g *Grouping) ListJoined(homes []string) (joined [][]string) {
	byHead := map[*head][]string{}
	for _, id := range homes {
		h := g.holdings[id].head
		byHead[h] = append(byHead[h], id)
	}
	for _, h := range g.listHeads(homes) {
		own := byHead[h]
		if slices.ContainsFunc(own, func(id string) bool { return g.holdings[id] != g.holdings[own[0]] }) {
			joined = append(joined, own)
		}
	}
	return joined
}
