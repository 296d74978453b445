package collection

import (
	"context"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
)

// HomeFilter narrows the homes of a collection (筹资). An empty field matches every home.
type HomeFilter struct {
	Building   string // a building's label
	PropertyID string
	Door       string // a door number as typed; it puts the best matches first
}

// HomePage is a page of a collection's homes.
type HomePage struct {
	Homes   []dues.AskedHome // with their reasons decrypted
	Total   int
	Certain string // the id of the one home that the filter's door number clearly identifies, or empty
}

// ListHomes returns a page of a collection's homes in door-to-door order. Of a published collection it reads only the
// homes of that page. A draft's amounts are a preview, which is computed from all of its homes.
func (s *Service) ListHomes(ctx context.Context, c *model.Collection, f HomeFilter, offset,
	limit int) (page HomePage, _ error) {
	db := s.DB.Read(ctx)
	order, homes, err := s.readOrder(db, c)
	if err != nil {
		return page, err
	}
	ids := f.selectHomes(order)
	if f.Door != "" {
		idOf := func(id string) string { return id }
		ids, page.Certain, err = funds.NarrowToDoor(ctx, s.DB, c.EstateID, f.Door, ids, idOf)
		if err != nil {
			return page, err
		}
	}
	page.Total = len(ids)
	ids = ids[min(offset, len(ids)):]
	ids = ids[:min(limit, len(ids))]
	if c.Stage != model.CollectionDraft {
		if homes, err = s.sums.ReadHomes(db, c, ids, s.Now()); err != nil {
			return page, err
		}
	}
	for _, id := range ids {
		if h := homes[id]; h != nil { // nil if it has just been retired
			page.Homes = append(page.Homes, *h)
		}
	}
	return page, s.decryptReasons(page.Homes)
}

// readOrder returns a collection's homes in door-to-door order. For a draft it also returns their previews by id.
func (s *Service) readOrder(db *gorm.DB, c *model.Collection) ([]dues.ListedHome, map[string]*dues.AskedHome, error) {
	if c.Stage != model.CollectionDraft {
		order, err := s.sums.ReadOrder(db, c, s.Now())
		return order, nil, err
	}
	homes, _, err := s.previewHomes(db, c)
	order := make([]dues.ListedHome, len(homes))
	byID := make(map[string]*dues.AskedHome, len(homes))
	for i := range homes {
		order[i] = dues.ListedHome{PropertyID: homes[i].PropertyID, Building: homes[i].Building}
		byID[homes[i].PropertyID] = &homes[i]
	}
	return order, byID, err
}

// selectHomes returns the ids of the homes that match the filter's building and property id.
func (f HomeFilter) selectHomes(homes []dues.ListedHome) []string {
	ids := make([]string, 0, len(homes))
	for _, h := range homes {
		isInBuilding := f.Building == "" || h.Building == f.Building
		isChosen := f.PropertyID == "" || h.PropertyID == f.PropertyID
		if isInBuilding && isChosen {
			ids = append(ids, h.PropertyID)
		}
	}
	return ids
}
