package collection

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
	"gongdi/service/support/access"
)

// View is a collection (筹资) with its homes and totals. For a draft, the amounts are a preview.
type View struct {
	dues.Summary        // for staff, the homes' reasons are decrypted
	Obstacle     string // the reason why a draft cannot be published; empty if it can
	PayTo        model.PayAccount
	IsOverdue    bool // set for the office only
}

// ViewCollection returns a collection with its homes and totals.
func (s *Service) ViewCollection(ctx context.Context, c *model.Collection) (v *View, err error) {
	db := s.DB.Read(ctx)
	var homes []dues.AskedHome
	var account *dues.Account
	var obstacle string
	if c.Stage == model.CollectionDraft {
		homes, obstacle, err = s.previewHomes(db, c)
	} else {
		homes, account, err = dues.ListAskedHomes(db, c)
	}
	if err != nil {
		return nil, err
	}
	if v, err = newView(db, c, homes, account); err != nil {
		return nil, err
	}
	v.Obstacle = obstacle
	v.IsOverdue = v.IsOverdueOn(quantity.DateOf(s.Now()))
	return v, s.decryptReasons(v.Homes)
}

// newView returns a collection with the given homes and their totals. account is as in dues.Summarize.
func newView(db *gorm.DB, c *model.Collection, homes []dues.AskedHome, account *dues.Account) (*View, error) {
	summary, err := dues.Summarize(db, c, homes, account)
	if err != nil {
		return nil, err
	}
	payTo, err := funds.ReadPayAccount(db, c.EstateID)
	return &View{Summary: *summary, PayTo: payTo}, err
}

func (s *Service) decryptReasons(homes []dues.AskedHome) (err error) {
	for i := range homes {
		h := &homes[i]
		if h.Reason, err = s.Vault.Decrypt(homeReason, h.Reason); err != nil {
			return fmt.Errorf("read the exemption of home %s: %w", h.PropertyID, err)
		}
	}
	return nil
}

func (s *Service) viewCollections(ctx context.Context, rows []model.Collection) (views []*View, err error) {
	views = make([]*View, len(rows))
	for i := range rows {
		if views[i], err = s.ViewCollection(ctx, &rows[i]); err != nil {
			return nil, err
		}
	}
	return views, nil
}

// ListCollections lists the collections of the caller's area, the newest first. Estate and stage are optional.
func (s *Service) ListCollections(ctx context.Context, caller model.Caller, estateID string,
	stage model.CollectionStage, offset, limit int) ([]*View, int64, error) {
	rows, total, err := store.Page[model.Collection](s.DB.Read(ctx), store.List{
		Of: "collections", Columns: "*", Order: "created_at DESC, id",
		From: "FROM collections WHERE ? IN ('', estate_id) AND ? IN ('', stage) AND area_code BETWEEN ?",
		Args: []any{estateID, stage, access.Area(caller.AreaCode)},
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	views, err := s.viewCollections(ctx, rows)
	return views, total, err
}

// ListPublishedCollections lists an estate's fund-raising collections (筹资), leaving out drafts.
func (s *Service) ListPublishedCollections(ctx context.Context, estateID string) ([]*View, error) {
	rows, err := dues.ListPublished(s.DB.Read(ctx), estateID)
	if err != nil {
		return nil, err
	}
	return s.viewCollections(ctx, rows)
}

// DescribeBasis returns a Chinese phrase that states how the homes' amounts are computed, such as 每户500元.
func (v *View) DescribeBasis() string {
	if v.Basis == collect.PerM2 && v.WholeYuan {
		return fmt.Sprintf("每平方米%s元，四舍五入到元", v.Amount)
	}
	return fmt.Sprintf(map[collect.Basis]string{
		collect.PerHome: "每户%s元", collect.PerM2: "每平方米%s元", collect.TotalByArea: "共%s元，按面积分摊",
	}[v.Basis], v.Amount)
}
