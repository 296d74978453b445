package places

import (
	"cmp"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// Errors returned when renumbering a place or reverting a renumbering.
var (
	ErrLabelTaken = fault.New(fault.Conflict, "label_taken",
		"这个编号已在使用。重复登记的，请先注销多出的房屋；两处互换的，请先把一处改成临时编号")
	ErrRenumberedSince = fault.New(fault.Conflict, "renumbered_since", "此后编号又有变动，请先撤回后面的变更，或者直接改成正确的编号")
)

// Renumbering is the input of the change events that renumber a home, a stairwell or a building.
type Renumbering struct {
	Label string `json:"label"` // the new label; for a home, its room number
	// Building and Unit move a home to another building or stairwell; nil leaves it where it is.
	Building *string `json:"building,omitempty"`
	Unit     *string `json:"unit,omitempty"`
}

// move records one renumbering of a home, stairwell or building, with its old and new position, so that it can be
// reverted.
type move struct {
	ID   string   `json:"id"`
	From position `json:"from"`
	To   position `json:"to"`
}

const (
	movesKey   = "moves"
	labelLimit = 64
)

// PrepareRenumbering validates the new label of a home, stairwell or building. Moving a home to another stairwell
// changes the vote totals (denominators) of both, so it needs a second person's confirmation.
func (s Service) PrepareRenumbering(r *endings.Run, level model.PlaceType) error {
	e, err := s.lockActiveEstate(r, level)
	if err != nil {
		return err
	}
	l, moves, err := planRenumbering(r, e.ID)
	if err != nil {
		return err
	}
	page := model.Object{Type: "estate", ID: e.ID, AreaCode: e.AreaCode}
	if level == model.PlaceHome {
		page.Type, page.ID = "property", r.SubjectID
	}
	n, own := l.byID[r.SubjectID], moves[len(moves)-1]
	r.Locate(page, e.ID, e.Name+n.stored.Label()+"改为"+l.addressOf(n).Label())
	r.NeedsSecond = own.From.ParentID != own.To.ParentID
	return nil
}

// PrepareRenumberingRevert checks that a renumbering can be reverted. It returns an error if the place has been
// renumbered again, or if its old label now belongs to a home, stairwell or building that is in use.
func (s Service) PrepareRenumberingRevert(r *endings.Run, level model.PlaceType) error {
	if _, err := s.lockActiveEstate(r, level); err != nil {
		return err
	}
	_, _, err := planReversal(r)
	return err
}

// planRenumbering works out how to give a building, stairwell or home its new number, without saving anything. It
// returns the estate's resulting layout and the changes needed. The last change is the requested one. Any earlier
// changes free the wanted number, by renaming the deregistered (注销) home or the unused stairwell or building that has
// it.
func planRenumbering(r *endings.Run, estateID string) (*layout, []move, error) {
	var in Renumbering
	if err := r.ReadInput(&in); err != nil {
		return nil, nil, err
	}
	l, err := readLayout(r.Tx, estateID)
	if err != nil {
		return nil, nil, err
	}
	n := l.byID[r.SubjectID]
	if n == nil {
		return nil, nil, fault.ErrNotFound
	}
	to, field := position{n.Position.ParentID, rule.Clean(normalizers[n.Level](in.Label), labelLimit)}, "body.label"
	if n.Level == model.PlaceHome {
		field = "body.room"
		if to, err = l.locateHome(n, in); err != nil {
			return nil, nil, err
		}
	}
	whole := rule.ParseHome("", "", in.Label+"101")
	switch {
	case n.Level == model.PlaceUnit && whole.Building != "", n.Level == model.PlaceBuilding && whole.Unit != "":
		return nil, nil, fault.InvalidField(field, "楼栋只写楼栋号，如 5栋；单元只写单元号，如 3单元")
	case to.Label == "":
		return nil, nil, fault.InvalidField(field, "请填写新的编号")
	case to == n.Position:
		return nil, nil, fault.InvalidField(field, "与现在的编号相同")
	}
	moves, err := l.moveTo(n, to)
	return l, moves, err
}

// locateHome returns a home's new position, parsing the address as an import would. It adds the building and stairwell
// to the layout if they are new.
func (l *layout) locateHome(n *node, in Renumbering) (position, error) {
	building, unit := *cmp.Or(in.Building, &n.stored.Building), *cmp.Or(in.Unit, &n.stored.Unit)
	address := rule.ParseHome(building, unit, in.Label)
	to := position{n.Position.ParentID, rule.Clean(address.Room, labelLimit)}
	switch {
	case !n.Living:
		return to, registry.ErrPropertyRetired
	case rule.HasSeveralRooms(address.Room):
		return to, fault.InvalidField("body.room", "只能填写一个房号")
	case building == n.stored.Building && unit == n.stored.Unit:
		return to, nil
	case address.Building == "":
		return to, fault.InvalidField("body.building", "请填写楼栋")
	}
	b := l.findOrAdd(model.PlaceBuilding, position{"", rule.Clean(address.Building, labelLimit)})
	to.ParentID = l.findOrAdd(model.PlaceUnit, position{b.ID, rule.Clean(address.Unit, labelLimit)}).ID
	return to, nil
}

// moveTo gives n, a building, stairwell or home, a new parent and label in the layout, and returns the changes made. If
// another place already has that label there, it returns ErrLabelTaken. The exception is a deregistered (注销) home, or a
// building or stairwell without active homes: that place gets the suffix (旧) to free the label.
func (l *layout) moveTo(n *node, to position) (moves []move, _ error) {
	for _, holder := range l.findAll(to) {
		if holder == n {
			continue
		}
		if holder.Living {
			return nil, ErrLabelTaken.WithExtra("id", holder.ID)
		}
		stem := store.FitColumn(holder.Position.Label, labelLimit-8)
		aside := position{to.ParentID, stem + "(旧)"}
		for i := 2; l.hasExactly(aside); i++ {
			aside.Label = fmt.Sprintf("%s(旧%d)", stem, i)
		}
		moves = append(moves, move{holder.ID, holder.Position, aside})
		l.setPosition(holder, aside)
	}
	moves = append(moves, move{n.ID, n.Position, to})
	l.setPosition(n, to)
	return moves, nil
}

func (l *layout) hasExactly(at position) bool {
	return slices.ContainsFunc(l.nodes, func(n *node) bool { return n.Position == at })
}

func planReversal(r *endings.Run) (*layout, []move, error) {
	var done []move
	if err := r.Load(movesKey, &done); err != nil {
		return nil, nil, err
	}
	l, err := readLayout(r.Tx, r.EstateID)
	if err != nil {
		return nil, nil, err
	}
	n, own := l.byID[r.SubjectID], done[len(done)-1]
	if n == nil || n.Position != own.To || own.From.ParentID != "" && l.byID[own.From.ParentID] == nil {
		return nil, nil, ErrRenumberedSince
	}
	moves, err := l.moveTo(n, own.From)
	for _, m := range done[:len(done)-1] {
		if holder := l.byID[m.ID]; holder != nil && holder.Position == m.To && !l.hasExactly(m.From) {
			l.setPosition(holder, m.From)
			moves = append(moves, move{m.ID, m.To, m.From})
		}
	}
	return l, moves, err
}

// Renumber returns the handler for a change record (变更登记) that gives a building, stairwell or home a new number. It
// updates the labels of that place and everything in it, and notifies the residents.
func Renumber() endings.Consequence {
	return endings.Consequence{Tables: "buildings units properties former_labels bindings", Apply: applyRenumbering,
		Revert: revertRenumbering}
}

func applyRenumbering(r *endings.Run) error {
	l, moves, err := planRenumbering(r, r.EstateID)
	if err != nil {
		return err
	}
	if err := l.saveWithFormerLabels(r); err != nil {
		return err
	}
	if err := r.Save(movesKey, moves); err != nil {
		return err
	}
	l.describeMoves(r, moves)
	r.Describe("产权人、绑定和已张贴的二维码不变；搜索和导入名册时，原编号仍能找到")
	return notifyResidents(r, "您家的门牌改为%s\n不用重新核实，投过的票和签过的字照样有效。")
}

func revertRenumbering(r *endings.Run) error {
	l, moves, err := planReversal(r)
	if err != nil {
		return err
	}
	if err := l.saveWithFormerLabels(r); err != nil {
		return err
	}
	l.describeMoves(r, moves)
	return notifyResidents(r, "您家的门牌改回%s\n之前的更改撤回了，不用重新核实。")
}

// saveWithFormerLabels saves an estate's buildings, stairwells and homes after a renumbering or its reversal. It
// records the previous addresses of the renumbered place, and of everything in it, as former labels. This matters after
// a reversal too, because an owners' list may already use the withdrawn numbers.
func (l *layout) saveWithFormerLabels(r *endings.Run) error {
	former, err := l.save(r.Tx)
	if err != nil {
		return err
	}
	former = slices.DeleteFunc(former, func(f model.FormerLabel) bool { return !l.liesIn(f.PlaceID, r.SubjectID) })
	return registry.AddFormerLabels(r.Tx, r.ID, r.Now, former...)
}

func (l *layout) liesIn(id, placeID string) bool {
	n := l.byID[id]
	return n != nil && (id == placeID || l.liesIn(n.Position.ParentID, placeID))
}

func (l *layout) describeMoves(r *endings.Run, moves []move) {
	for _, m := range moves {
		n := l.byID[m.ID]
		change := fmt.Sprintf("“%s”改为“%s”", n.stored.Label(), l.addressOf(n).Label())
		switch {
		case !n.Living:
			r.Describe("已不再使用的%s", change)
		case n.Level != model.PlaceHome:
			r.Describe("%s，其中各户的门牌随之更改", change)
		case l.parentOf(n).stored == nil:
			r.Describe("%s；名册中原来没有这个单元，随之新增", change)
		default:
			r.Describe("%s；登记的楼层不变", change)
		}
	}
}

// ReadLabelChange returns the old and new label of the home, stairwell or building that a change record (变更登记)
// renumbers. If the record is being reverted, the two are swapped.
func ReadLabelChange(r *endings.Run) (before, after string, _ error) {
	var moves []move
	if err := r.Load(movesKey, &moves); err != nil {
		return "", "", err
	}
	own := moves[len(moves)-1]
	if r.Status == model.EndingReverted {
		return own.To.Label, own.From.Label, nil
	}
	return own.From.Label, own.To.Label, nil
}
