package bank

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/funds"
	"gongdi/service/registry/address"
)

// labelledPledge is a short form of a pledge (认缴), or of a home that a collection (筹资) asks to pay. It has only the
// fields that a search compares. The pledge's payments are read later, and only if it matches the search.
type labelledPledge struct {
	id, estateID, label string
	isAsked             bool // a home of a collection
}

const askedLabels = `SELECT h.id, p.estate_id, p.label, 1 FROM collection_homes h
CROSS JOIN properties p ON p.id = h.property_id WHERE h.collection_id IN ?`

var possibleCode = regexp.MustCompile(`[0-9A-Z]{8}`)

// SearchCandidates returns the pledges and collection homes in the caller's area that match a search text and can
// receive a transfer, best match first. words is either a typed door number, or is parsed like a transfer's remark and
// may hold several addresses or remittance codes.
func (s *Service) SearchCandidates(ctx context.Context, caller model.Caller, words string) ([]Candidate, error) {
	db := s.DB.Read(ctx)
	open, err := readEstates(db, caller.AreaCode)
	if err != nil {
		return nil, err
	}
	estateIDs := open.selectEstates(words)
	collections, err := readCollections(db, estateIDs)
	if err != nil {
		return nil, err
	}
	all, err := listLabels(db.Raw(s.selectPledges("id, estate_id, label, 0")+" UNION ALL "+askedLabels,
		estateIDs, collections.listIDs()))
	if err != nil {
		return nil, fmt.Errorf("list the labels of pledges: %w", err)
	}
	fitting, fits := open.matchLabels(words, all)
	// Each chunk reads the whole account of every lift in it, so a stairwell's pledges must stay together.
	slices.SortFunc(fitting, func(a, b labelledPledge) int {
		return cmp.Or(cmp.Compare(a.estateID, b.estateID), cmp.Compare(a.label, b.label))
	})
	for some := range slices.Chunk(fitting, store.IDsAtOnce) {
		if err := s.addFitting(db, open, collections, some); err != nil {
			return nil, err
		}
	}
	return open.rankCandidates(fits), nil
}

// selectEstates returns the ids of the estates in which to look for pledges that match a clerk's search text. If the
// text begins with an estate's name, full or shortened, it normally returns the estates named and those whose names
// contain theirs, such as a second phase (二期). It returns all estates for any other text, or if the text may contain a
// remittance code.
func (o *openPledges) selectEstates(words string) (ids []string) {
	text := foldNote(words)
	mayHaveCode := possibleCode.MatchString(strings.ReplaceAll(text, " ", ""))
	named := o.estates.Find(text)
	isNarrowed := !mayHaveCode && len(named) > 0 && named[0].Start == 0
	for id, name := range o.estateNames {
		fits := func(m address.EstateMention) bool {
			return m.ID == id || address.ParseName(text[m.Start:m.End]).Compare(address.ParseName(name)) != address.OtherName
		}
		if !isNarrowed || slices.ContainsFunc(named, fits) {
			ids = append(ids, id)
		}
	}
	return ids
}

func listLabels(query *gorm.DB) (all []labelledPledge, _ error) {
	rows, err := query.Rows()
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var p labelledPledge
		if err := rows.Scan(&p.id, &p.estateID, &p.label, &p.isAsked); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, rows.Err()
}

// findCodes returns the ids of the pledges whose remittance codes occur in a normalised text, and the text with those
// codes blanked out. A code with a space in it is found, but stays in the text.
func findCodes(text string, all []labelledPledge) (isCoded map[string]bool, rest string) {
	compact := strings.ReplaceAll(text, " ", "")
	isCoded = map[string]bool{}
	for _, p := range all {
		if code := funds.RemitCode(p.id); strings.Contains(compact, code) {
			isCoded[p.id] = true
			text = strings.ReplaceAll(text, code, filler)
		}
	}
	return isCoded, text
}

// matchLabels returns the pledges that match a search text and, by pledge id, how well each one's address matches.
func (o *openPledges) matchLabels(words string,
	all []labelledPledge) ([]labelledPledge, map[string]address.MatchLevel) {
	text := foldNote(words)
	isCoded, withoutCodes := findCodes(text, all)
	n := o.readNote(&model.BankMovement{}, "", withoutCodes)
	typed := address.Parse(words)
	matchers := map[string]address.Matcher{}
	foldedNames := map[string]string{}
	fits := map[string]address.MatchLevel{}
	var fitting []labelledPledge
	// Labels recur in every estate, so each is parsed once.
	for label, labelled := range slicex.GroupBy(all, func(p labelledPledge) string { return p.label }) {
		home := address.ReadLabel(label)
		asNoted := readLabel(label)
		isNoted := slices.ContainsFunc(n.doors, func(d door) bool { return d.mayMean(asNoted) })
		for _, p := range labelled {
			if _, known := matchers[p.estateID]; !known {
				matchers[p.estateID] = typed.MatcherFor(o.estateNames[p.estateID])
				foldedNames[p.estateID] = foldNote(o.estateNames[p.estateID])
			}
			fit := matchers[p.estateID].Compare(home)
			isAtDoor := isNoted && !n.namesOtherEstate(p.estateID)
			containsText := len(n.doors) == 0 && strings.Contains(foldedNames[p.estateID]+label, text)
			if fit > address.Literal || isAtDoor || isCoded[p.id] || containsText {
				fitting = append(fitting, p)
				fits[p.id] = fit
			}
		}
	}
	return fitting, fits
}

// addFitting loads the results of a clerk's search for pledges (认缴), and adds those that can still receive money to the
// given index. Each result in fitting is either a pledge, or a home that is asked to pay into a collection (筹资).
// collections must hold the collections of those homes.
func (s *Service) addFitting(db *gorm.DB, to *openPledges, collections payableCollections,
	fitting []labelledPledge) error {
	ids := map[bool][]string{} // by isAsked
	for _, p := range fitting {
		ids[p.isAsked] = append(ids[p.isAsked], p.id)
	}
	var rows []model.Pledge
	if err := db.Raw("SELECT * FROM pledges WHERE id IN ?", ids[false]).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read the pledges that were found: %w", err)
	}
	if err := s.addOpenPledges(db, to, rows); err != nil {
		return err
	}
	return to.addAskedHomes(db, collections, gorm.Expr("h.id IN ?", ids[true]))
}

// rankCandidates returns every pledge in the index o, sorted for display as search results. The argument "fits" holds,
// by pledge id, how well the pledge's address matches the search text. The best match comes first, and equal matches
// are in address order.
func (o *openPledges) rankCandidates(fits map[string]address.MatchLevel) (found []Candidate) {
	sortKeys := map[string]string{}
	for _, p := range o.all {
		estate := o.estateNames[p.EstateID]
		sortKeys[p.ID] = rule.SortKey(estate + p.Label)
		found = append(found, Candidate{Pledge: p.PledgeView, Left: p.whole, Sure: SureLow, Estate: estate})
	}
	slices.SortFunc(found, func(a, b Candidate) int {
		first := a.Pledge.ID
		second := b.Pledge.ID
		return cmp.Or(cmp.Compare(fits[second], fits[first]), cmp.Compare(sortKeys[first], sortKeys[second]),
			cmp.Compare(first, second))
	})
	return found
}
