package schemes

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// Content is a kind of work (改造内容) from the renewal catalogue, with the details of its class.
type Content struct {
	model.SchemeContent
	ClassName string
	ComesLast bool
}

// The settings that hold one street's changes and additions to the catalogue of renewal work (改造内容), when several
// streets share a server.
const (
	ownClasses  county.Setting[model.SchemeClass]   = "scheme_class"
	ownContents county.Setting[model.SchemeContent] = "scheme_content"
)

func readClasses(db *gorm.DB, area string) (classes []model.SchemeClass, err error) {
	if err := db.Raw("SELECT * FROM scheme_classes").Scan(&classes).Error; err != nil {
		return nil, fmt.Errorf("read the classes of the catalogue: %w", err)
	}
	classes, err = ownClasses.Overlay(db, area, classes, func(c model.SchemeClass) string { return c.Code })
	slices.SortFunc(classes, func(a, b model.SchemeClass) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(a.Code, b.Code))
	})
	return classes, err
}

// readContents returns the kinds of work in an area's catalogue, in catalogue order.
func readContents(db *gorm.DB, area string) ([]Content, error) {
	var rows []model.SchemeContent
	if err := db.Raw("SELECT * FROM scheme_contents").Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the catalogue: %w", err)
	}
	rows, err := ownContents.Overlay(db, area, rows, func(c model.SchemeContent) string { return c.Code })
	if err != nil {
		return nil, err
	}
	classes, err := readClasses(db, area)
	contents := make([]Content, 0, len(rows))
	for _, c := range rows {
		if i := slices.IndexFunc(classes, func(k model.SchemeClass) bool { return k.Code == c.ClassCode }); i >= 0 {
			contents = append(contents, Content{SchemeContent: c, ClassName: classes[i].Name, ComesLast: classes[i].ComesLast})
		}
	}
	slices.SortFunc(contents, func(a, b Content) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(a.Code, b.Code))
	})
	return contents, err
}

// Catalogue returns the classes and the kinds of work (改造内容) from which an area's schemes are composed.
func (s *Service) Catalogue(ctx context.Context, area string) ([]model.SchemeClass, []Content, error) {
	classes, err := readClasses(s.DB.Read(ctx), area)
	if err != nil {
		return nil, nil, err
	}
	rows, err := readContents(s.DB.Read(ctx), area)
	return classes, rows, err
}

// SetClass adds or changes a class of works in the catalogue. Published scheme versions keep the names that they were
// published with.
func (s *Service) SetClass(ctx context.Context, caller model.Caller, c model.SchemeClass) error {
	c.UpdatedBy, c.UpdatedAt = caller.ID, s.Now()
	return s.changeCatalogue(ctx, caller, "scheme_class", c.Code, func(tx *gorm.DB) error {
		return ownClasses.Write(tx, caller, c.Code, c, func() error {
			return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&c).Error
		})
	})
}

// SetContent adds, changes or retires a kind of work (改造内容) in the catalogue. Existing scheme versions keep the names
// that they were written with.
func (s *Service) SetContent(ctx context.Context, caller model.Caller, c model.SchemeContent) error {
	c.UpdatedBy, c.UpdatedAt = caller.ID, s.Now()
	return s.changeCatalogue(ctx, caller, "scheme_content", c.Code, func(tx *gorm.DB) error {
		classes, err := readClasses(tx, caller.AreaCode)
		if err != nil {
			return err
		}
		codes := slicex.Map(classes, func(k model.SchemeClass) string { return k.Code })
		if !slices.Contains(codes, c.ClassCode) {
			return fault.UnknownCode("body.class", "没有这个类别", codes)
		}
		return ownContents.Write(tx, caller, c.Code, c, func() error {
			return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&c).Error
		})
	})
}

func (s *Service) changeCatalogue(ctx context.Context, caller model.Caller, kind, code string,
	write func(tx *gorm.DB) error) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := write(tx); err != nil {
			return fmt.Errorf("set %s %s: %w", kind, code, err)
		}
		return s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.EditCatalogue, Verb: "set", ObjectType: kind, ObjectID: code, AreaCode: caller.AreaCode,
		})
	})
}
