package registry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// The kinds of change event (变更登记) that rename an estate or move it to another community. A move may also rename it.
const (
	EstateRenamed = "estate_renamed"
	EstateMoved   = "estate_moved"
)

// Errors returned when renaming or moving an estate.
var (
	ErrMoveByStreet = fault.New(fault.Forbidden, "move_by_street", "调整小区所属社区由街道办理")
	ErrOtherStreet  = fault.New(fault.Invalid, "estate_other_street", "小区只能在本街道的社区之间调整，不能划到其他街道")
	ErrEstateExists = fault.New(fault.Conflict, "estate_name_taken",
		"该社区已有同名小区，两个小区不能合并。重复录入的，请先注销多余的一个；确是两个小区的，请另用名称")
	ErrEstateChanged = fault.New(fault.Conflict, "estate_changed_since", "小区此后又有更名或者调整，或者原社区已不存在，不能撤回；请重新登记")
)

// EstateChange holds a clerk's changes to an estate. A nil field is left unchanged.
type EstateChange struct {
	Dates
	Name, AreaCode *string
	Areas          *AreaSourcing
	Request        endings.Request // the date and supporting documents of the change
}

// EstatePlace is an estate's name and area code.
type EstatePlace struct {
	Name     string `json:"name"`
	AreaCode string `json:"area_code"`
}

// Relocation is a change of an estate's name or community.
type Relocation struct {
	From EstatePlace `json:"from"`
	To   EstatePlace `json:"to"`
}

// FollowEstate turns a callback into a step of the change record (变更登记) that renames an estate or moves it to another
// community. When the record is reverted, the callback runs again with the Relocation's From and To swapped. The
// argument tables lists the database tables that the callback changes, separated by spaces.
func FollowEstate(tables string, follow func(*endings.Run, Relocation) error) endings.Consequence {
	run := func(r *endings.Run) error {
		var m Relocation
		if err := r.ReadInput(&m); err != nil {
			return err
		}
		if r.Status == model.EndingReverted {
			m.From, m.To = m.To, m.From
		}
		return follow(r, m)
	}
	return endings.Consequence{Tables: tables, Apply: run, Revert: run}
}

// ChangeEstate sets an estate's dates, name and community, and the source of its homes' floor areas. The returned
// change event (变更登记) is nil if the name and community are unchanged.
func (s *Service) ChangeEstate(ctx context.Context, caller model.Caller, id string, c EstateChange,
	dryRun bool) (e *model.Estate, _ *endings.View, _ error) {
	view, err := s.Endings.Transact(ctx, dryRun, func(ctx context.Context, tx *gorm.DB) (_ *endings.View, err error) {
		if e, err = s.lockForRelocation(tx, caller, id); err != nil {
			return nil, err
		}
		if err := s.setEstateFacts(ctx, tx, caller, e, c); err != nil {
			return nil, err
		}
		m := Relocation{From: EstatePlace{e.Name, e.AreaCode}}
		if c.Name != nil && *c.Name != e.Name {
			e.Name = rule.PlaceName(*c.Name)
		}
		e.AreaCode = *cmp.Or(c.AreaCode, &e.AreaCode)
		if m.To = (EstatePlace{e.Name, e.AreaCode}); m.To == m.From {
			return nil, nil
		}
		q := c.Request
		q.Kind, q.SubjectID, q.Input = EstateRenamed, id, m
		if m.To.AreaCode != m.From.AreaCode {
			q.Kind = EstateMoved
		}
		return s.Endings.Record(ctx, tx, caller, q)
	})
	if err == nil && !dryRun { // read the estate again, because a repeated request changes nothing
		e, err = store.One[model.Estate](s.DB.Read(ctx), "estate "+id, "SELECT * FROM estates WHERE id = ?", id)
	}
	return e, view, err
}

// setEstateFacts stores the edits to an estate's dates and to the source of its floor areas (面积来源). Unlike a rename or
// a move, these edits need no change record (变更登记).
func (s *Service) setEstateFacts(ctx context.Context, tx *gorm.DB, caller model.Caller, e *model.Estate,
	c EstateChange) error {
	if c.BuiltYear != nil || c.AcceptedOn != nil || c.Name == nil && c.AreaCode == nil && c.Areas == nil {
		if err := s.setEstateDates(ctx, tx, caller, e, c.Dates); err != nil {
			return err
		}
	}
	if c.Areas == nil {
		return nil
	}
	return s.setAreaSources(ctx, tx, caller, e, *c.Areas, c.Reason)
}

// lockForRelocation locks the street's row and then the estate's, in the same order as an import, and returns the
// estate.
func (s *Service) lockForRelocation(tx *gorm.DB, caller model.Caller, id string) (*model.Estate, error) {
	if err := s.DB.LockRows(tx, "areas", "code = ?", model.StreetOf(caller.AreaCode)); err != nil {
		return nil, err
	}
	e, err := store.LockOne[model.Estate](s.DB, tx, "estate", "estates", id)
	if err != nil {
		return nil, err
	}
	return e, CheckArea(caller, e.AreaCode)
}

// PrepareRelocation validates a change record (变更登记) that renames an estate or moves it to another community. When the
// record is being reverted, it checks that the estate still has the new name and community, and that the former
// community still exists.
func (s *Service) PrepareRelocation(r *endings.Run) error {
	var m Relocation
	if err := r.ReadInput(&m); err != nil {
		return err
	}
	e, err := s.lockForRelocation(r.Tx, r.Caller, r.SubjectID)
	switch {
	case err != nil:
		return err
	case e.RetiredAt != nil:
		return ErrEstateRetired
	case r.Status == model.EndingEffective:
		_, err := county.ReadArea(r.Tx, m.From.AreaCode) // reverting an import removes its empty communities
		if errors.Is(err, fault.ErrNotFound) || m.To != (EstatePlace{e.Name, e.AreaCode}) {
			return ErrEstateChanged
		}
		return err
	case m.To.Name == "":
		return fault.InvalidField("body.name", "请填写小区名称")
	}
	r.Locate(model.Object{Type: "estate", ID: e.ID, AreaCode: e.AreaCode}, e.ID, e.Name)
	if r.Kind == EstateRenamed {
		return nil
	}
	return checkDestination(r, m.To.AreaCode)
}

func checkDestination(r *endings.Run, code string) error {
	if !r.Caller.May(model.MoveEstates) {
		return ErrMoveByStreet
	}
	if street := model.StreetOf(code); street != "" && street != model.StreetOf(r.AreaCode) {
		return ErrOtherStreet
	}
	area, err := county.ReadArea(r.Tx, code)
	if errors.Is(err, fault.ErrNotFound) || err == nil && area.Type != model.Community {
		return fault.InvalidField("body.area_code", "本街道没有这个社区")
	}
	return err
}

// ReadAreas returns the areas that an estate leaves and joins. Each is a community, or the street if the estate has no
// community.
func (m Relocation) ReadAreas(db *gorm.DB) (from, to *model.Area, err error) {
	if from, err = county.ReadArea(db, m.From.AreaCode); err != nil {
		return nil, nil, err
	}
	to, err = county.ReadArea(db, m.To.AreaCode)
	return from, to, err
}

// freeRetiredName adds a suffix to the name of a retired duplicate estate, so that the real estate can take the name.
const freeRetiredName = `UPDATE estates SET name = CONCAT(name, '（旧档', SUBSTR(id, 23), '）')
WHERE area_code = ? AND name = ? AND retired_at IS NOT NULL`

// RelocateEstate stores an estate's new name and area code, as a step of the change record (变更登记) that renames or moves
// the estate. It also records the former name and code, by which the estate can still be found.
var RelocateEstate = FollowEstate("estates former_labels", func(r *endings.Run, m Relocation) error {
	freed := r.Tx.Exec(freeRetiredName, m.To.AreaCode, m.To.Name)
	if freed.Error != nil {
		return fmt.Errorf("free the name of a retired estate: %w", freed.Error)
	}
	if freed.RowsAffected > 0 {
		r.Describe("已注销的同名小区加注“旧档”")
	}
	err := r.Tx.Exec("UPDATE estates SET name = ?, area_code = ?, moving_since = ? WHERE id = ?",
		m.To.Name, m.To.AreaCode, r.Now, r.EstateID).Error
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrEstateExists
	}
	if err != nil {
		return fmt.Errorf("relocate estate %s: %w", r.EstateID, err)
	}
	if m.To.Name != m.From.Name {
		r.Describe("“%s”更名为“%s”；已发布的表决、公告和各项标题不改，门口的二维码照常使用", m.From.Name, m.To.Name)
	}
	if m.To.AreaCode != m.From.AreaCode {
		from, to, err := m.ReadAreas(r.Tx)
		if err != nil {
			return err
		}
		r.Describe("小区由%s划归%s，其他社区不能再查看和办理；已定稿的考核和操作日志不变", from.Name, to.Name)
	}
	return AddFormerLabels(r.Tx, r.ID, r.Now, model.FormerLabel{PlaceType: model.PlaceEstate, PlaceID: r.EstateID,
		EstateID: r.EstateID, AreaCode: m.From.AreaCode, Label: m.From.Name})
})

// AnnounceRelocation notifies an estate's residents, and its former and new communities, that the estate was renamed or
// moved. It is a step of the change record (变更登记) that makes this change.
var AnnounceRelocation = FollowEstate("resident_tidings", func(r *endings.Run, m Relocation) error {
	from, to, err := m.ReadAreas(r.Tx)
	if err != nil {
		return err
	}
	n := messages.Notification{Kind: "home_changed", AboutType: "estate", AboutID: r.EstateID,
		PushText: "您的小区有变动，不用重新核实", Text: m.From.Name}
	if m.To.Name != m.From.Name {
		n.Text += "改名为" + m.To.Name + "，"
	}
	if to.Code != from.Code {
		n.Text += "现在归" + to.Name + "管，"
	}
	n.Text += "您不用重新核实"
	if err := NotifyEstate(r, n); err != nil {
		return err
	}
	n.PushText, n.Text = "辖区内的小区有变更", m.From.Name+"已更名为"+m.To.Name
	if to.Code != from.Code {
		n.Text = m.From.Name + "已由" + from.Name + "划归" + to.Name + "，未办结的事项一并移交"
		r.Describe("通知%s和%s", from.Name, to.Name)
		left := n
		left.AboutType = "former_estate" // the former community can no longer open the estate's page
		if err := messages.NotifyCommunity(r.Tx, from.Code, left, r.Now); err != nil {
			return err
		}
	}
	return messages.NotifyCommunity(r.Tx, to.Code, n, r.Now)
})

// NotifyEstate sends a message to every resident who is bound to a home in the change event's estate.
func NotifyEstate(r *endings.Run, n messages.Notification) error {
	residents, err := store.All[string](r.Tx, "the residents of estate "+r.EstateID,
		"SELECT DISTINCT b.resident_id FROM "+ActiveBindings+" b WHERE b.estate_id = ? ORDER BY 1", r.Now, r.EstateID)
	if err != nil {
		return err
	}
	if len(residents) > 0 {
		r.Describe("在手机的“消息”里通知小区已绑定的 %d 位居民", len(residents))
	}
	return messages.Send(r.Tx, residents, n, r.Now)
}

// EstateNameAt returns the name that an estate had at the given time, or its current name if at is nil.
func EstateNameAt(db *gorm.DB, id string, at *time.Time) (name string, err error) {
	const query = `SELECT COALESCE((SELECT f.label FROM former_labels f
WHERE f.place_type = 'estate' AND f.estate_id = e.id
AND f.at > ? ORDER BY f.at, f.id LIMIT 1), e.name) FROM estates e WHERE e.id = ?`
	return store.Value[string](db, "the name of estate "+id, query, at, id)
}
