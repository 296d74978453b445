package roster

import "slices"

// Holding is one owner's part in one home, as lists are compared: equal texts
// are equal names and documents. Empty is not known.
type Holding struct {
	Home, Label, Name, NameMasked, Document string
}

// Namesake is an owner without a document number, whose name another home has too.
type Namesake struct {
	PropertyID string `json:"property_id" doc:"empty while the home is only in a list"`
	Label      string `json:"label"`
	NameMasked string `json:"name_masked"`
}

// Namesakes are the holdings under one name.
type Namesakes []Holding

// ProbablyOneOwner finds the names that stand on several homes, while not every home has a document number for
// them: only the number joins heads (interpretation of 2020, art. 9), so a clerk has to look. The holdings keep
// their order.
func ProbablyOneOwner(holdings []Holding) (found []Namesakes) {
	groups := make(map[string]Namesakes, len(holdings))
	for _, h := range holdings {
		groups[h.Name] = append(groups[h.Name], h)
	}
	delete(groups, "")
	for _, h := range holdings {
		group := groups[h.Name]
		delete(groups, h.Name)
		hasOtherHome := slices.ContainsFunc(group, func(other Holding) bool { return other.Home != h.Home })
		if hasOtherHome && len(group.Unnumbered()) > 0 {
			found = append(found, group)
		}
	}
	return found
}

// Labels returns the doors.
func (n Namesakes) Labels() (labels []string) {
	for _, h := range n {
		labels = append(labels, h.Label)
	}
	return slices.Compact(labels)
}

// Unnumbered returns those who lack a document number.
func (n Namesakes) Unnumbered() (found []Namesake) {
	for _, h := range n {
		if h.Document == "" {
			found = append(found, Namesake{PropertyID: h.Home, Label: h.Label, NameMasked: h.NameMasked})
		}
	}
	return found
}
