package identity

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
)

// Errors returned when a street or community cannot be added or changed.
var (
	ErrAreaExists  = fault.New(fault.Conflict, "area_exists", "这个代码或名称已经在使用")
	ErrCountyAdmin = fault.New(fault.Forbidden, "county_admin_needed", "此项须由县级管理员办理")
)

var areaNames = regexp.MustCompile(`^[^\s\p{C}\p{Z}]+$`)

// longestAreaName is the maximum length, in characters, of the name given when an area is added or renamed.
const longestAreaName = 30

func cleanAreaName(name string) (string, error) {
	name = strings.TrimSpace(name)
	if !areaNames.MatchString(name) || utf8.RuneCountInString(name) > longestAreaName {
		return "", fault.InvalidField("body.name", "名称为 1 至 30 个字，不含空格")
	}
	return name, nil
}

// AddArea adds a street (nine-digit code) to the county, or a community (twelve digits) to a street. Unless the caller
// is Console (the command line), their area must include the parent area.
func (s *Service) AddArea(ctx context.Context, by model.Caller, code, name string) (model.Area, error) {
	name, err := cleanAreaName(name)
	if err != nil {
		return model.Area{}, err
	}
	if !areaCodes.MatchString(code) || len(code) == 6 {
		return model.Area{}, fault.InvalidField("body.code", "街道代码为 9 位数字，社区代码为 12 位数字")
	}
	area := model.Area{Code: code, Name: name, Type: model.Community, Parent: code[:len(code)-3], AddedLater: true,
		CreatedAt: s.Now()}
	if len(code) == 9 {
		area.Type = model.Street
	}
	defer s.recent.Clear() // The permissions of a street's accounts depend on whether it is the only street.
	area, err = store.Do(ctx, s.DB, func(tx *gorm.DB) (model.Area, error) { return area, s.insertArea(ctx, tx, by, area) })
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return area, ErrAreaExists
	}
	return area, err
}

// peopleRoles lists the roles whose accounts must belong to a single street when several streets share the
// installation, because they can see the data of the residents in their area.
var peopleRoles = []model.Role{model.RoleStreet, model.RoleCommunity, model.RoleGrid}

func (s *Service) insertArea(ctx context.Context, tx *gorm.DB, by model.Caller, area model.Area) error {
	d, err := county.ReadDivision(tx)
	if err != nil {
		return err
	}
	covers := by.Kind == Console.Kind || by.Covers(area.Parent)
	switch {
	case area.Type == model.Street && area.Parent != d.County.Code:
		return fault.InvalidField("body.code", "街道代码的前 6 位应为本县（区）代码 "+d.County.Code)
	case area.Type == model.Street && !covers:
		return ErrCountyAdmin
	case area.Type == model.Community &&
		(!covers || !slices.ContainsFunc(d.Streets, func(s model.Area) bool { return s.Code == area.Parent })):
		return fault.InvalidField("body.code", "社区代码的前 9 位应为您辖区内一个街道的代码")
	}
	if err := county.AddAreas(tx, area); err != nil {
		return fmt.Errorf("add area %s: %w", area.Code, err)
	}
	if only, isOnly := d.FindStreet(""); isOnly && area.Type == model.Street {
		// County-wide accounts with these roles saw only the first street, and must stay limited to it.
		err := tx.Exec("UPDATE staff SET area_code = ? WHERE area_code = ? AND role IN ?", only.Code, d.County.Code,
			peopleRoles).Error
		if err != nil {
			return fmt.Errorf("tie accounts to their street: %w", err)
		}
	}
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: by, Right: model.ManageAreas, Verb: "add", ObjectType: "area",
		ObjectID: area.Code, AreaCode: area.Code})
}

// refuseAcrossStreets rejects a county-wide street, community or grid worker account if several streets share the
// installation. Such an account would see the residents of all of them.
func refuseAcrossStreets(tx *gorm.DB, account model.Staff) error {
	if model.StreetOf(account.AreaCode) != "" || !slices.Contains(peopleRoles, account.Role) {
		return nil
	}
	d, err := county.ReadDivision(tx)
	if err == nil && d.IsShared() {
		return fault.InvalidField("body.area", "街道、社区和网格员账号须属于一个街道或社区")
	}
	return err
}

// AreaChange holds the name of a street or community, and those of its contact details that change.
type AreaChange struct {
	Name      string `json:"name" maxLength:"100"`
	Telephone string `json:"telephone,omitempty" maxLength:"40" doc:"the telephone number that residents call; unchanged if omitted"`
	Address   string `json:"address,omitempty" maxLength:"100" doc:"the address of the office; unchanged if omitted"`
}

// RenameArea renames the county, a community, or a street together with its office. Text already stored in published or
// sealed (封存) documents retains the former name.
func (s *Service) RenameArea(ctx context.Context, by model.Caller, code string, c AreaChange) (*model.Area, error) {
	name, err := cleanAreaName(c.Name)
	if err != nil {
		return nil, err
	}
	area, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Area, error) {
		area, err := county.ReadArea(tx, code)
		if err != nil {
			return nil, err
		}
		if by.Kind != Console.Kind && !by.Covers(code) {
			return nil, fault.ErrNotFound
		}
		if c.Telephone != "" || c.Address != "" {
			contact := county.Contact{Telephone: cmp.Or(c.Telephone, area.Telephone),
				Address: new(cmp.Or(c.Address, area.Address))}
			if err := s.storeContact(ctx, tx, by, code, contact); err != nil {
				return nil, err
			}
		}
		if err := s.storeAreaName(ctx, tx, by, *area, name); err != nil {
			return nil, err
		}
		return county.ReadArea(tx, code)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return nil, ErrAreaExists.At("body.name", "同级已有这个名称")
	}
	return area, err
}

func (s *Service) storeAreaName(ctx context.Context, tx *gorm.DB, by model.Caller, area model.Area, name string) error {
	former := area.Name
	if name == former {
		return nil
	}
	area.Name = name
	if err := saveAreaName(tx, area, former); err != nil {
		return err
	}
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: by, Right: model.ManageAreas, Verb: "rename",
		ObjectType: "area", ObjectID: area.Code, AreaCode: area.Code, Reason: former + " 更名为 " + name})
}

func saveAreaName(tx *gorm.DB, area model.Area, former string) error {
	var within []string // the areas whose cached statistics contain the street office's name
	err := county.SetAreaName(tx, area.Code, area.Name)
	if err == nil {
		err = tx.Raw("SELECT code FROM areas WHERE code BETWEEN ?", access.Area(area.Code)).Scan(&within).Error
	}
	switch {
	case err != nil:
		return fmt.Errorf("rename area %s: %w", area.Code, err)
	case area.Type == model.Street:
		return errors.Join(county.RenameOffice(tx, area), figurelog.Record(tx, figurelog.Cases, within...))
	case area.Type == model.Community:
		return county.FormerNames.Save(tx, area.Parent, former, area.Code)
	}
	return nil
}

// MayAdoptCounty reports whether the caller may become the county's administrator. That requires that the installation
// has just one street, the caller is an administrator of that street, and the county has no enabled administrator
// account.
func MayAdoptCounty(db *gorm.DB, by model.Caller) (bool, error) {
	d, err := county.ReadDivision(db)
	if err != nil || by.Role != model.RoleAdmin || d.IsShared() || !d.IsFirst(by.AreaCode) {
		return false, err
	}
	n, err := store.Value[int64](db, "the county's administrator",
		"SELECT COUNT(*) FROM staff WHERE role = 'admin' AND area_code = ? AND disabled_at IS NULL", d.County.Code)
	if err != nil {
		return false, err
	}
	return n == 0, nil
}

// MayAdoptCounty reports whether the caller may become the county's administrator. That requires that the installation
// has just one street, the caller is an administrator of that street, and the county has no enabled administrator
// account.
func (s *Service) MayAdoptCounty(ctx context.Context, by model.Caller) (bool, error) {
	return MayAdoptCounty(s.DB.Read(ctx), by)
}

// AdoptCounty makes the caller a county administrator, so that they can add streets. It returns ErrCountyAdmin unless
// the caller administers the only street and the county has no enabled administrator account.
func (s *Service) AdoptCounty(ctx context.Context, by model.Caller) error {
	defer s.recent.Clear()
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.DB.LockRows(tx, "areas", "code = ?", by.AreaCode); err != nil {
			return err
		}
		if may, err := MayAdoptCounty(tx, by); err != nil {
			return err
		} else if !may {
			return ErrCountyAdmin
		}
		if err := tx.Exec("UPDATE staff SET area_code = ? WHERE id = ?", by.AreaCode[:6], by.ID).Error; err != nil {
			return fmt.Errorf("move an account to the county: %w", err)
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: by, Right: model.ManageAccounts, Verb: "adopt_county",
			ObjectType: "staff", ObjectID: by.ID})
	})
}
