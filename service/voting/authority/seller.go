package authority

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

// SellerVotes describes the say that a person keeps for a home after selling it.
type SellerVotes struct {
	IsSeller bool
	OnPaper  []model.Motion // the open and upcoming votes that are still hers, and that her phone cannot cast
}

const unclosedVotesOfHome = `SELECT m.* FROM roll_properties p CROSS JOIN motions m ON m.id = p.motion_id
WHERE p.property_id = ? AND m.stage = 'published' AND m.closes_at > ? ORDER BY m.closes_at, m.id`

var formerLinks = "SELECT p.motion_id, t.proof, " + roll.IsOwner + " AS owner_then FROM " +
	registry.ResidentLinks(ofResident+" AND b.property_id = ?") + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id WHERE t.former = 1`

// FindSellerVotes reports whether a resident who asks to be bound to a home has sold it, and which of its votes she
// must cast on paper. She is known by her account if it was bound before the sale. Otherwise she is known by the name
// in her request, as long as a vote with her on its roll is under way. Somebody who has a present owner's name
// is no seller.
func (s *Service) FindSellerVotes(db *gorm.DB, residentID, propertyID, name string) (found SellerVotes, _ error) {
	var links []voterBinding
	err := db.Raw(formerLinks, residentID, propertyID, s.Now(), residentID, propertyID).Scan(&links).Error
	if err != nil {
		return found, fmt.Errorf("find whether a resident has sold home %s: %w", propertyID, err)
	}
	present, err := registry.ReadLivingOwners(db, propertyID)
	if err != nil {
		return found, err
	}
	index := registry.NameIndex(s.Vault, name)
	if name != "" && slices.ContainsFunc(present, func(o registry.LivingOwner) bool { return o.NameIndex == index }) {
		return found, nil
	}
	found.IsSeller = len(links) > 0
	var votes []model.Motion
	if err := db.Raw(unclosedVotesOfHome, propertyID, s.Now()).Scan(&votes).Error; err != nil {
		return found, fmt.Errorf("list the votes of home %s: %w", propertyID, err)
	}
	for _, m := range votes {
		owners, err := s.listOwners(db, m.ID, []string{propertyID})
		if err != nil {
			return found, err
		}
		named := owners.Named(name)
		isHersByName := len(named.OnRoll()) > 0 && len(named.Present()) == 0
		at := slices.IndexFunc(links, func(t voterBinding) bool { return t.MotionID == m.ID && t.OwnerThen })
		if at < 0 && !isHersByName {
			continue
		}
		found.IsSeller = true
		canCast := at >= 0 && links[at].Proof.Rank() >= m.DemandProof.Rank()
		if !canCast && !m.TakesWaitingAnswers() {
			found.OnPaper = append(found.OnPaper, m)
		}
	}
	return found, nil
}
