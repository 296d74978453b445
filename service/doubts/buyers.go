package doubts

import (
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model/rule/title"
	"gongdi/service/registry"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
)

// namedBallot is a ballot whose author is known only by a name: the signer of a power of attorney on paper, or an
// unverified resident whose answer a clerk accepted.
type namedBallot struct {
	ID, MotionID, PropertyID string
	Signer, Author           string // encrypted; one of the two is set
}

const namedBallots = `SELECT b.id, b.motion_id, p.property_id, COALESCE(g.principal_name, '') AS signer,
COALESCE(w.name, '') AS author FROM roll_properties p CROSS JOIN motions m ON m.id = p.motion_id
CROSS JOIN ballots b ON b.motion_id = p.motion_id AND b.voter_id = p.voter_id
LEFT JOIN grants g ON g.id = b.grant_id LEFT JOIN waiting_answers w ON w.entry_id = b.id
WHERE p.property_id IN ? AND m.stage = 'published' AND (g.principal_name <> '' OR w.name <> '')`

// buyersBallots holds findings by home id and then by ballot id.
type buyersBallots map[string]map[string]*title.Finding

// addHomesTo appends the ballots' homes to a list of home ids, unless it has them.
func (found buyersBallots) addHomesTo(homes []string) []string {
	for _, home := range slices.Sorted(maps.Keys(found)) {
		homes = slicex.AppendNew(homes, home)
	}
	return homes
}

// findBuyersBallots returns the ballots of running votes that were made in the name of a later buyer. The server
// accepts such a ballot only while the sale has not been entered, and so cannot know whose name it is.
func (s *Service) findBuyersBallots(db *gorm.DB, titles registry.OwnershipHistories) (buyersBallots, error) {
	var sold []string
	for home, h := range titles {
		if len(h.Sales) > 0 {
			sold = append(sold, home)
		}
	}
	found := buyersBallots{}
	for homes := range slices.Chunk(sold, registry.BatchSize) {
		var ballots []namedBallot
		if err := db.Raw(namedBallots, homes).Scan(&ballots).Error; err != nil {
			return nil, fmt.Errorf("read the ballots of sold homes: %w", err)
		}
		for _, b := range ballots {
			finding, err := s.checkBallotName(db, b, titles[b.PropertyID])
			if err != nil {
				return nil, err
			}
			if finding == nil {
				continue
			}
			if found[b.PropertyID] == nil {
				found[b.PropertyID] = map[string]*title.Finding{}
			}
			found[b.PropertyID][b.ID] = finding
		}
	}
	return found, nil
}

// checkBallotName returns the sale that made the ballot's author an owner, if the author is not on the vote's roll.
func (s *Service) checkBallotName(db *gorm.DB, b namedBallot, h *title.History) (*title.Finding, error) {
	field := authority.GrantNameField
	encrypted := b.Signer
	if b.Author != "" {
		field = registry.BoundNameField
		encrypted = b.Author
	}
	name, err := s.Vault.Decrypt(field, encrypted)
	if err != nil {
		return nil, fmt.Errorf("read the author of ballot %s: %w", b.ID, err)
	}
	owners, err := roll.ListOwners(db, s.Vault, b.MotionID, []string{b.PropertyID})
	if err != nil {
		return nil, err
	}
	named := owners[b.PropertyID].Named(name)
	if !named.AreOffRoll() {
		return nil, nil
	}
	for _, sale := range h.Sales {
		if slices.Contains(sale.Buyers, named[0].ID) {
			return &title.Finding{Flaw: title.NotYetBought, Entry: sale.Entry}, nil
		}
	}
	return nil, nil
}
