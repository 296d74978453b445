package complaints

import (
	"slices"
	"strings"
	"unicode"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/address"
)

// audience is a kind of reader of a case. It decides what the reader learns about the reporter.
type audience int

const (
	// insiders read the reporter's own words: she, the street, and the community unless the case is secret.
	insiders audience = iota
	// departments get no name or number of an anonymous case, nor the reporter's door if it is secret. A community
	// reads a secret case as they do.
	departments
	// accusedCommunity cannot open a case about itself. Elsewhere it gets no door of that reporter, even in a danger.
	accusedCommunity
	// outsiders, who are contractors and neighbours, get no name, number or door of any case.
	outsiders
)

func audienceOf(caller model.Caller, c *model.Complaint) audience {
	switch {
	case caller.Kind == model.ResidentSession && caller.ID != c.ResidentID:
		return outsiders
	case caller.Role == model.RoleDepartment:
		return departments
	case caller.Role == model.RoleCommunity && c.AboutCommunity:
		return accusedCommunity
	case caller.Role == model.RoleCommunity && c.Secret:
		return departments
	}
	return insiders
}

// isDenied reports whether the audience may not learn who reported a case.
func (a audience) isDenied(c *model.Complaint) bool {
	return a > departments || a == departments && c.Anonymous
}

func (a audience) chooseDoorRule(c *model.Complaint) doorRule {
	switch {
	case a == outsiders:
		return hideAllDoors
	case a == accusedCommunity, hidesDoor(c):
		return hideOwnDoor
	}
	return keepDoors
}

// readRedactions returns, by case, what must be hidden in the texts of some cases. audienceFor says who reads each. A
// case whose reporter is not hidden has no entry.
func (s *Service) readRedactions(db *gorm.DB, cases []model.Complaint,
	audienceFor func(*model.Complaint) audience) (map[string]redaction, error) {
	var denied []*model.Complaint
	var residentIDs, homeIDs []string
	for i := range cases {
		c := &cases[i]
		if !audienceFor(c).isDenied(c) {
			continue
		}
		denied = append(denied, c)
		if c.ResidentID != "" {
			residentIDs = append(residentIDs, c.ResidentID)
		}
		if c.VisitHomeID != "" {
			homeIDs = append(homeIDs, c.VisitHomeID)
		}
	}
	bound, err := registry.ReadBoundHomeNames(db, s.Vault, residentIDs)
	if err != nil {
		return nil, err
	}
	visited, err := registry.ReadHomeNames(db, s.Vault, homeIDs)
	if err != nil {
		return nil, err
	}
	all := map[string]redaction{}
	for _, c := range denied {
		homes := slices.Concat(bound[c.ResidentID], visited[c.VisitHomeID])
		if all[c.ID], err = s.newRedaction(db, c, audienceFor(c), homes); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// newRedaction returns what hides the reporter of a case, who has the given homes, from an audience.
func (s *Service) newRedaction(db *gorm.DB, c *model.Complaint, a audience,
	homes []registry.HomeNames) (redaction, error) {
	r := redaction{hidesPerson: true, doors: a.chooseDoorRule(c)}
	name, _, err := s.decryptContact(c)
	if err != nil {
		return r, err
	}
	r.addNames(name)
	hasOddDoor := false
	for _, home := range homes {
		r.addNames(home.Names...)
		room := address.ReadRoom(strings.TrimFunc(home.Room, func(r rune) bool { return !unicode.IsDigit(r) }))
		if room == "" {
			hasOddDoor = true
			continue
		}
		r.rooms = append(r.rooms, room)
		r.knowsHome = r.knowsHome || home.EstateID == c.EstateID
	}
	r.knowsHome = r.knowsHome && !hasOddDoor
	for { // A case that was split off has the reporter of the original, with all that she wrote there.
		own, err := s.decryptMatter(c)
		r.learnFrom(own.words + "。\n" + own.summary + "。\n" + own.place) // 。 keeps two texts' numbers apart.
		if err != nil || c.SplitFrom == "" {
			return r, err
		}
		if c, err = readCase(db, c.SplitFrom); err != nil {
			return r, err
		}
	}
}

// readerOf returns a function that says to which audience of a case the caller belongs.
func readerOf(caller model.Caller) func(*model.Complaint) audience {
	return func(c *model.Complaint) audience { return audienceOf(caller, c) }
}

// always returns a function that gives every case the same audience.
func always(a audience) func(*model.Complaint) audience {
	return func(*model.Complaint) audience { return a }
}
