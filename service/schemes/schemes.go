// Package schemes manages the renewal schemes (改造方案) of estates, buildings and stairwells: their versions, their
// publication to residents, and the owners' votes on them.
package schemes

import (
	"cmp"
	"context"
	"errors"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/notices"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Service manages renewal schemes (改造方案) and their catalogue of works.
type Service struct {
	DB      *store.DB
	Audit   *audit.Log
	Voting  *voting.Service
	Notices *notices.Service
	Surveys *surveys.Service
	store.Clock
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// Written runs when a scheme is drafted, revised or published.
	Written registry.EstateHooks
}

// Errors for changes to schemes.
var (
	ErrExists    = fault.New(fault.Conflict, "scheme_exists", "这里已经有一个改造方案，请在原方案上编制新版本")
	ErrWithdrawn = fault.New(fault.Conflict, "scheme_withdrawn", "这个方案已经撤回")
	ErrInVote    = fault.New(fault.Conflict, "scheme_in_vote", "业主正在表决这个方案，结束以前不能公布新版本或者撤回")
	ErrApproved  = fault.New(fault.Conflict, "scheme_approved", "业主已经表决通过这个方案，不能撤回；需要调整的，请编制新版本另行表决")
	ErrEmpty     = fault.New(fault.Conflict, "scheme_empty", "方案尚无改造内容，不能公布")
	ErrPublished = fault.New(fault.Conflict, "scheme_published", "这一版已经公布，不再更改")
	ErrUnshown   = fault.New(fault.Conflict, "scheme_not_published", "现行版本尚未公布")
)

// Scope is the estate, building or stairwell that a scheme covers.
type Scope struct{ ID, EstateID, AreaCode, Label string }

var places = map[model.ScopeType]string{
	model.ScopeEstate: "SELECT id, id AS estate_id, area_code, name AS label FROM estates WHERE id = ?",
	model.ScopeBuilding: `SELECT b.id, e.id AS estate_id, e.area_code, CONCAT(e.name, b.label) AS label FROM buildings b
JOIN estates e ON e.id = b.estate_id WHERE b.id = ?`,
	model.ScopeUnit: `SELECT u.id, e.id AS estate_id, e.area_code, CONCAT(e.name, b.label, u.label) AS label FROM units u
JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id WHERE u.id = ?`,
}

func (s *Service) findPlace(tx *gorm.DB, caller model.Caller, kind model.ScopeType, id string) (*Scope, error) {
	query, known := places[kind]
	if !known {
		return nil, fault.InvalidField("body.scope.type", "范围应为小区、楼栋或单元")
	}
	p, err := store.One[Scope](tx, string(kind)+" "+id, query+" AND retired_at IS NULL", id)
	if errors.Is(err, fault.ErrNotFound) || err == nil && !caller.Covers(p.AreaCode) {
		return nil, fault.InvalidField("body.scope.id", "没有找到这个范围，或者不在您的辖区之内")
	}
	return p, err
}

func readScheme(tx *gorm.DB, id string) (*model.Scheme, error) {
	return store.One[model.Scheme](tx, "scheme "+id, "SELECT * FROM schemes WHERE id = ?", id)
}

// FindForStaff returns a scheme by id. It returns fault.ErrNotFound if the scheme lies outside the caller's area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Scheme, error) {
	row, err := readScheme(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(row.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return row, err
}

// lockScheme locks a scheme's row and returns the scheme. It returns ErrWithdrawn if the scheme is withdrawn.
func (s *Service) lockScheme(tx *gorm.DB, id string) (*model.Scheme, error) {
	row, err := store.LockOne[model.Scheme](s.DB, tx, "scheme", "schemes", id)
	if err == nil && row.Stage != model.SchemeOpen {
		return nil, ErrWithdrawn
	}
	return row, err
}

// FindForResident returns a scheme if it has a published version and the calling resident has a home in its estate.
// Otherwise it returns fault.ErrNotFound.
func (s *Service) FindForResident(ctx context.Context, caller model.Caller, id string) (*model.Scheme, error) {
	row, err := readScheme(s.DB.Read(ctx), id)
	if err != nil {
		return nil, err
	}
	if row.Published == 0 {
		return nil, fault.ErrNotFound
	}
	if lives, err := registry.LivesIn(s.DB.Read(ctx), caller.ID, row.EstateID, s.Now()); err != nil || !lives {
		return nil, cmp.Or[error](err, fault.ErrNotFound)
	}
	return row, nil
}

// ListedScheme is a scheme as an item of a list, with its current version (for residents, its latest published version)
// and the result of the owners' vote on that version.
type ListedScheme struct {
	Scheme  model.Scheme        `gorm:"embedded"`
	As      model.SchemeVersion `gorm:"embedded;embeddedPrefix:v_"`
	Verdict voting.Verdict      `gorm:"-"`
}

const (
	listedColumns = `s.*, v.version AS v_version, v.title AS v_title, v.starts_on AS v_starts_on,
v.ends_on AS v_ends_on, v.estimate AS v_estimate,
v.funds AS v_funds, v.motion_id AS v_motion_id, v.published_at AS v_published_at`
	inArea = `FROM schemes s JOIN scheme_versions v ON v.scheme_id = s.id AND v.version = s.version
WHERE s.area_code BETWEEN ? AND (? = '' OR s.estate_id = ?)`
	shownInEstate = `FROM schemes s JOIN scheme_versions v ON v.scheme_id = s.id AND v.version = s.published
WHERE s.estate_id = ? AND s.published > 0`
)

// ListOfEstate returns one page of the schemes in the caller's area, oldest first, and their total number. A non-empty
// estateID limits the list to that estate.
func (s *Service) ListOfEstate(ctx context.Context, caller model.Caller, estateID string, offset,
	limit int) ([]ListedScheme, int64, error) {
	return s.listSchemes(ctx, inArea, []any{access.Area(caller.AreaCode), estateID, estateID}, offset, limit)
}

// ListPublished lists the published schemes of an estate, the oldest first.
func (s *Service) ListPublished(ctx context.Context, estateID string, offset,
	limit int) ([]ListedScheme, int64, error) {
	return s.listSchemes(ctx, shownInEstate, []any{estateID}, offset, limit)
}

func (s *Service) listSchemes(ctx context.Context, from string, args []any, offset,
	limit int) ([]ListedScheme, int64, error) {
	db := s.DB.Read(ctx)
	rows, total, err := store.Page[ListedScheme](db, store.List{Of: "schemes", Columns: listedColumns, From: from,
		Order: "s.created_at, s.id", Args: args}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		rows[i].Verdict, err = verdictOf(db, s.Voting.Key, &rows[i].Scheme, rows[i].As.Version, rows[i].As.MotionID)
		if err != nil {
			return nil, 0, err
		}
	}
	return rows, total, nil
}

// FilesOf returns the reference under which a scheme's drawings are stored.
func FilesOf(id string) model.About { return model.About{Type: "scheme", ID: id} }
