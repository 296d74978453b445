package funds

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/registry"
)

// AskedHome is a home of a collection, with its place and its money.
type AskedHome struct {
	model.CollectionHome
	Label, Building, Unit, Room string
	Floor                       *int
	Promised                    quantity.Fen
	SellerKeeps                 bool // a former owner gets the refunds, as the two agreed
	HomeMoney                   `gorm:"-"`
}

// IsExempt reports whether the office has freed the home from paying.
func (h *AskedHome) IsExempt() bool { return h.Asked == 0 && h.Reason != "" }

// Unpaid is what is missing of the home's amount. What waits for its check counts as paid.
func (h *AskedHome) Unpaid() quantity.Fen { return max(h.Asked-h.Received-h.Arriving, 0) }

const (
	homePlace     = "p.label, b.label AS building, u.label AS unit, p.room, p.floor"
	joinHomePlace = " JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id "
	homesInScope  = "SELECT p.id AS property_id, p.area, h.reason, " + homePlace + " FROM properties p" + joinHomePlace +
		`LEFT JOIN collection_homes h ON h.collection_id = ? AND h.property_id = p.id
WHERE p.estate_id = ? AND ? IN (p.unit_id, p.building_id, p.estate_id) AND ` + registry.Living + `
AND (? OR p.property_use NOT IN ('parking', 'storage')) ORDER BY p.sort_key, p.id`
	// A home that is retired while the collection runs is asked no more.
	askedHomes = "SELECT h.*, COALESCE(g.promised, 0) AS promised, COALESCE(g.kept_by, '') <> '' AS seller_keeps, " +
		homePlace + `
FROM collections c JOIN collection_homes h ON h.collection_id = c.id JOIN properties p ON p.id = h.property_id` +
		joinHomePlace + `LEFT JOIN pledges g ON g.id = h.id AND g.stage <> 'withdrawn'
WHERE (p.retired_at IS NULL OR p.retired_at > c.ended_at) AND c.id = ?`
)

// listHomesInScope returns the homes that the registry has in a collection's scope today, without amounts.
func listHomesInScope(tx *gorm.DB, c *model.Collection) (homes []AskedHome, _ error) {
	if err := tx.Raw(homesInScope, c.ID, c.EstateID, c.ScopeID, c.WithAccessories).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the homes in scope %s: %w", c.ScopeID, err)
	}
	for i := range homes {
		homes[i].CollectionID = c.ID
	}
	return homes, nil
}

// previewHomes computes what publishing a draft now would ask, and says what would stop it.
func (s *Service) previewHomes(tx *gorm.DB, c *model.Collection) (homes []AskedHome, obstacle string, err error) {
	if homes, err = listHomesInScope(tx, c); err != nil {
		return nil, "", err
	}
	areas, unknown := make([]quantity.Area, len(homes)), []string{}
	for i := range homes {
		switch h := &homes[i]; {
		case h.Area != nil && *h.Area > 0:
			areas[i] = *h.Area
		case h.Reason != "" && c.Basis == collect.PerM2:
			areas[i] = 1 // no amount depends on this exempt home's area
		default:
			unknown = append(unknown, h.Label)
		}
	}
	amounts, err := collect.Ask(c.Basis, c.Amount, areas)
	switch {
	case errors.Is(err, collect.ErrAreaUnknown):
		return homes, fmt.Sprintf("有 %d 套房屋面积不明（如%s），请先在名册中补全", len(unknown),
			strings.Join(unknown[:min(len(unknown), 3)], "、")), nil
	case errors.Is(err, collect.ErrTooLarge):
		return homes, "应出合计过大，请核对金额", nil
	case err != nil:
		return nil, "", err
	}
	obstacle = "范围内没有应出资的房屋"
	for i, fen := range amounts {
		if homes[i].Area != nil || c.Basis == collect.PerHome {
			homes[i].Standard = fen
		}
		if homes[i].Reason == "" && fen > 0 {
			homes[i].Asked, obstacle = fen, ""
		}
	}
	if c.DueOn < quantity.DateOf(s.Now()) {
		obstacle = "交款期限已过，请先修改"
	}
	return homes, obstacle, nil
}

// listAskedHomes returns the homes of a published collection with their money, and what is left of it.
func listAskedHomes(tx *gorm.DB, c *model.Collection) (homes []AskedHome, left quantity.Fen, _ error) {
	if err := tx.Raw(askedHomes+" ORDER BY p.sort_key, p.id", c.ID).Scan(&homes).Error; err != nil {
		return nil, 0, fmt.Errorf("list the homes of collection %s: %w", c.ID, err)
	}
	account, err := readCollectionAccount(tx, c, "")
	if err != nil {
		return nil, 0, err
	}
	for i := range homes {
		homes[i].HomeMoney = sumPayments(account.byPledge[homes[i].ID])
	}
	return homes, account.sumLeft(), nil
}

// readAskedHome returns one home of a published collection with its money, but without what is refundable.
func readAskedHome(tx *gorm.DB, collectionID, propertyID string) (*AskedHome, error) {
	h, err := store.One[AskedHome](tx, "home "+propertyID, askedHomes+" AND h.property_id = ?", collectionID, propertyID)
	if err != nil {
		return nil, err
	}
	paid, err := listPayments(tx, "h.id = ?", h.ID)
	h.HomeMoney = sumPayments(paid)
	return h, err
}

// CorrectAmount sets what a running collection asks of one home; 0 exempts it. A home that was registered after
// the publication is added. No other home's amount changes, and a promise is lowered but never raised.
func (s *Service) CorrectAmount(ctx context.Context, caller model.Caller, of *model.Collection, propertyID string,
	asked quantity.Fen, reason string) error {
	if strings.TrimSpace(reason) == "" {
		return fault.InvalidField("body.reason", "请写明原因")
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		c, err := s.holdCollection(tx, of)
		if err != nil {
			return err
		}
		if c.Stage != model.CollectionOpen {
			return ErrCollectionNotOpen
		}
		h, err := readAskedHome(tx, c.ID, propertyID)
		if errors.Is(err, fault.ErrNotFound) {
			h, err = newAskedHome(tx, c, propertyID)
		}
		if err != nil {
			return err
		}
		note := fmt.Sprintf("%s：应出由 %s 元改为 %s 元", h.Label, h.Asked, asked)
		h.Asked, h.Reason = asked, s.Vault.Seal(homeReason, reason)
		if err := tx.Save(&h.CollectionHome).Error; err != nil {
			return fmt.Errorf("correct the amount of home %s: %w", propertyID, err)
		}
		if h.Promised > asked {
			if err := s.SetPromise(tx, c, h.ID, asked); err != nil {
				return err
			}
		}
		if err := s.notifyAsked(tx, c, []AskedHome{*h}, "筹资的金额改了"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.KeepFunds, c, "correct", note)
	})
}

func newAskedHome(tx *gorm.DB, c *model.Collection, propertyID string) (*AskedHome, error) {
	homes, err := listHomesInScope(tx, c)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(homes, func(h AskedHome) bool { return h.PropertyID == propertyID })
	if at < 0 {
		return nil, fault.ErrNotFound
	}
	homes[at].ID = store.NewID()
	return &homes[at], nil
}

// ListUnaskedHomes returns the homes that came into a running collection's scope after its publication.
func (s *Service) ListUnaskedHomes(ctx context.Context, v *CollectionView) ([]AskedHome, error) {
	if v.Stage != model.CollectionOpen {
		return nil, nil
	}
	asked := make(map[string]bool, len(v.Homes))
	for i := range v.Homes {
		asked[v.Homes[i].PropertyID] = true
	}
	homes, err := listHomesInScope(s.DB.Read(ctx), &v.Collection)
	return slices.DeleteFunc(homes, func(h AskedHome) bool { return asked[h.PropertyID] }), err
}
