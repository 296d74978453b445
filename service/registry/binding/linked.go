package binding

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// listLinkedHomes returns the given home, followed by the other homes that BindOtherHomes has connected with it by
// reusing the account's proof of identity. Pending and ended bindings (绑定) count too. All these bindings claim that the
// resident is one and the same owner. If the claim is false for one home, it is false for all of them.
func listLinkedHomes(tx *gorm.DB, residentID, propertyID string) ([]string, error) {
	var links []struct{ Added, Source string }
	err := tx.Raw(`SELECT b.property_id AS added, f.property_id AS source FROM bindings b
JOIN bindings f ON f.id = b.source_id WHERE b.resident_id = ? ORDER BY b.id`, residentID).Scan(&links).Error
	if err != nil {
		return nil, fmt.Errorf("find the homes bound with home %s: %w", propertyID, err)
	}
	neighbours := map[string][]string{}
	for _, link := range links {
		neighbours[link.Source] = append(neighbours[link.Source], link.Added)
		neighbours[link.Added] = append(neighbours[link.Added], link.Source)
	}
	homes := []string{propertyID}
	for i := 0; i < len(homes); i++ {
		for _, home := range neighbours[homes[i]] {
			homes = slicex.AppendNew(homes, home)
		}
	}
	return homes, nil
}

// listHomesOnNumber returns the home of b, a binding that a listed phone number verified, followed by the homes that
// BindOtherHomes added on the strength of that number. It omits a home for which a clerk has verified the account.
func listHomesOnNumber(tx *gorm.DB, b *model.Binding) ([]string, error) {
	const query = `SELECT DISTINCT a.property_id FROM bindings a JOIN bindings f ON f.id = a.source_id
WHERE a.resident_id = ? AND f.property_id = ? AND a.property_id <> f.property_id AND f.phone_entered_at = ?
AND a.proof = 'roster_phone' ORDER BY a.property_id`
	var added []string
	if err := tx.Raw(query, b.ResidentID, b.PropertyID, b.PhoneEnteredAt).Scan(&added).Error; err != nil {
		return nil, fmt.Errorf("find the homes bound through binding %s: %w", b.ID, err)
	}
	return append([]string{b.PropertyID}, added...), nil
}

// refuseLaterImpostor runs before an ended link between an account and a home (绑定) is restored. It returns an error if
// staff have since found that the account's user is not the owner they claimed to be (不是本人), and so unlinked the
// account from another home that it had bound together with this one (see listLinkedHomes).
func refuseLaterImpostor(r *endings.Run, residentID string) error {
	homes, err := listLinkedHomes(r.Tx, residentID, r.PageID)
	if err != nil {
		return err
	}
	var n int
	err = r.Tx.Raw("SELECT COUNT(*) FROM bindings b JOIN "+endings.Effective+` e ON e.id = b.ending_id
WHERE b.resident_id = ? AND b.property_id IN ? AND e.cause = ? AND e.id <> ? AND e.effective_at >= ?`,
		residentID, homes[1:], CauseNotThePerson, r.ID, r.EffectiveAt).Scan(&n).Error
	if err != nil {
		return fmt.Errorf("find the later endings of an account: %w", err)
	}
	if n > 0 {
		return registry.RefuseRevert("该账号此后在同一产权人的另一户被认定不是本人，请先撤回那项解除")
	}
	return nil
}
