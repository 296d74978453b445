package funds

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/access"
)

// CollectionView is a collection with its homes and figures. Those of a draft are a preview.
type CollectionView struct {
	model.Collection
	ScopeLabel string
	Homes      []AskedHome // reasons decrypted
	Progress   collect.Progress
	Left       quantity.Fen // of its money
	RefundDue  quantity.Fen
	Obstacle   string // what stops a draft from being published
	PayTo      model.PayAccount
}

const scopeLabel = `SELECT CONCAT(e.name, COALESCE(b.label, ''), COALESCE(u.label, '')) FROM estates e
LEFT JOIN units u ON u.id = ? LEFT JOIN buildings b ON b.id = COALESCE(u.building_id, ?) WHERE e.id = ?`

// ViewCollection reads a collection with its homes and figures.
func (s *Service) ViewCollection(ctx context.Context, c *model.Collection) (*CollectionView, error) {
	return s.viewCollection(s.DB.Read(ctx), c)
}

func (s *Service) viewCollection(db *gorm.DB, c *model.Collection) (v *CollectionView, err error) {
	v = &CollectionView{Collection: *c}
	if c.Stage == model.CollectionDraft {
		v.Homes, v.Obstacle, err = s.previewHomes(db, c)
	} else {
		v.Homes, v.Left, err = listAskedHomes(db, c)
	}
	if err != nil {
		return nil, err
	}
	for i := range v.Homes {
		h := &v.Homes[i]
		v.Progress.Add(h.Asked, h.Received)
		v.RefundDue += h.RefundDue
		if h.Reason, err = s.Vault.Reveal(homeReason, h.Reason); err != nil {
			return nil, fmt.Errorf("read the exemption of home %s: %w", h.PropertyID, err)
		}
	}
	if err := db.Raw(scopeLabel, c.ScopeID, c.ScopeID, c.EstateID).Scan(&v.ScopeLabel).Error; err != nil {
		return nil, fmt.Errorf("name scope %s: %w", c.ScopeID, err)
	}
	v.PayTo, err = ReadPayAccount(db, c.EstateID)
	return v, err
}

func (s *Service) viewCollections(db *gorm.DB, rows []model.Collection) (views []*CollectionView, err error) {
	views = make([]*CollectionView, len(rows))
	for i := range rows {
		if views[i], err = s.viewCollection(db, &rows[i]); err != nil {
			return nil, err
		}
	}
	return views, nil
}

// ListCollections lists the collections of the caller's area, the newest first. Estate and stage are optional.
func (s *Service) ListCollections(ctx context.Context, caller model.Caller, estateID string,
	stage model.CollectionStage, offset, limit int) ([]*CollectionView, int64, error) {
	db := s.DB.Read(ctx)
	rows, total, err := store.Page[model.Collection](db, store.List{
		Of: "collections", Columns: "*", Order: "created_at DESC, id",
		From: "FROM collections WHERE ? IN ('', estate_id) AND ? IN ('', stage) AND area_code BETWEEN ?",
		Args: []any{estateID, stage, access.Area(caller.AreaCode)},
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	views, err := s.viewCollections(db, rows)
	return views, total, err
}

// ListPublishedCollections lists an estate's collections without its drafts.
func (s *Service) ListPublishedCollections(ctx context.Context, estateID string) ([]*CollectionView, error) {
	rows, err := listPublished(s.DB.Read(ctx), estateID)
	if err != nil {
		return nil, err
	}
	return s.viewCollections(s.DB.Read(ctx), rows)
}

// DescribeBasis says how the amounts are computed.
func (v *CollectionView) DescribeBasis() string {
	return fmt.Sprintf(map[collect.Basis]string{
		collect.PerHome: "每户%s元", collect.PerM2: "每平方米%s元", collect.TotalByArea: "共%s元，按面积分摊",
	}[v.Basis], v.Amount)
}

// DescribePublicProgress says how far a collection is, in words that betray no exemption.
func (v *CollectionView) DescribePublicProgress() string {
	text := fmt.Sprintf("已收到%s元", v.Progress.Received)
	switch tenths, shown := v.Progress.PublicTenths(len(v.Homes)); {
	case shown && tenths == 0:
		text += "，不到一成"
	case shown:
		text += fmt.Sprintf("，有%c成了", []rune("一二三四五六七八九")[tenths-1])
	}
	switch {
	case v.Target == 0:
		return text
	case v.Target > collect.Whole*9/10: // that it is met would say that the missing money is exempt
		return text + "；目标是" + formatPercent(v.Target)
	}
	return text + v.describeTarget()
}

func (v *CollectionView) describeTarget() string {
	switch {
	case v.Target == 0:
		return ""
	case v.Progress.Meets(v.Target):
		return "；已达到" + formatPercent(v.Target) + "的目标"
	}
	return "；还没达到" + formatPercent(v.Target) + "的目标"
}

// describeProgress says how far a collection is, for the office.
func (v *CollectionView) describeProgress() string {
	p := v.Progress
	return fmt.Sprintf("应出%s元，到账%s元，计入%s元，出资率%s，%d户中%d户交齐%s", p.Asked, p.Received, p.Counted,
		formatPercent(p.Share()), p.HomesAsked, p.HomesPaid, v.describeTarget())
}

func formatPercent(hundredths int) string {
	if hundredths%100 == 0 {
		return fmt.Sprintf("%d%%", hundredths/100)
	}
	return fmt.Sprintf("%d.%02d%%", hundredths/100, hundredths%100)
}
