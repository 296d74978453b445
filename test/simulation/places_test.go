package simulation

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
)

func (w *world) newHome(s *stairwell, room string) *home {
	h := &home{stairwell: s, room: room, area: 50 + w.draw(50), owners: []*person{w.newPerson()}}
	w.homes = append(w.homes, h)
	return h
}

func (w *world) importEstate(community, buildings int) *estate {
	e := &estate{name: w.newPerson().name + "小区", community: community}
	for b := range buildings {
		s := &stairwell{estate: e, building: fmt.Sprint(b+1, "栋"), unit: "1单元"}
		e.stairs = append(e.stairs, s)
		w.newHome(s, "101")
		shared := w.newHome(s, "201")
		shared.owners = append(shared.owners, w.newPerson())
	}
	e.id = w.importList(e).list("estates")[0].text("id")
	for i, s := range e.stairs {
		s.buildingID = w.get(w.street, "/staff/estates/"+e.id+"/buildings").list("items")[i].text("id")
		s.unitID = w.get(w.street, "/staff/estates/"+e.id+"/units").list("items")[i].text("id")
	}
	stored := w.get(w.street, "/staff/properties?estate_id="+e.id).list("items")
	for i, h := range w.livingHomes(e) {
		h.id = stored[i].text("id")
	}
	return e
}

// saveList writes the owners' list of an estate as it is today.
func (w *world) saveList(e *estate) []byte {
	list := writeList(w.livingHomes(e))
	e.lists = append(e.lists, list)
	return list
}

func writeList(homes []*home) []byte {
	list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,身份证号,联系电话,备注\n")
	for _, h := range homes {
		e := h.estate
		var names, documents, phones []string
		for _, p := range h.owners {
			names, documents, phones = append(names, p.name), append(documents, p.document), append(phones, p.phone)
		}
		list = fmt.Appendf(list, "%s,%s,%s,%s,%s,%d,%s,%s,%s,\n", communityNames[e.community], e.name, h.building, h.unit,
			h.room, h.area, strings.Join(names, "、"), strings.Join(documents, "、"), strings.Join(phones, "、"))
	}
	return list
}

func (w *world) importList(e *estate) answer {
	a := w.upload(w.street, "/staff/roster-imports", "list.csv", w.saveList(e))
	w.require(a.isOK(), "%s", a)
	return a
}

// importOldList changes nothing in the model, whoever imports it, and whether or not it is refused.
func (w *world) importOldList() bool {
	e := w.homes[w.draw(len(w.homes))].estate
	list, token := e.lists[w.draw(len(e.lists))], []string{w.street, w.clerks[0], w.clerks[1]}[w.draw(3)]
	if w.draw(4) > 0 { // with a new note, so that no line is known to be unchanged
		list = bytes.ReplaceAll(list, []byte(",\n"), fmt.Appendf(nil, ",第%d次核对\n", w.next()))
	}
	w.t.Logf("%s", list)
	imported := w.upload(token, "/staff/roster-imports?accept_valid=true", "list.csv", list)
	for _, h := range w.livingHomes(e) {
		w.checkOwners(h)
	}
	if !e.retired {
		w.saveList(e)
	}
	return imported.isOK()
}

func (w *world) correctHome() bool {
	h, body := w.pickHome(), object{"reason": "核对产权证"}
	if w.draw(2) == 0 || h.owners[0].hasTypedNumber { // only takeNumberBack changes a typed number
		h.area++
		body["area_m2"] = h.area
	} else {
		h.owners[0].phone = w.newPerson().phone
		var owners []object
		for _, p := range h.owners {
			owners = append(owners, object{"id": w.ownerID(h, p), "phone": p.phone})
		}
		body["owners"] = owners
	}
	w.must(w.clerk(h.estate), "PATCH /staff/properties/"+h.id, body)
	w.followRegister(w.clerk(h.estate), h.estate)
	return true
}

func (w *world) newRoom() string { n := w.next(); return fmt.Sprintf("%d%02d", 3+n/20, 1+n%20) }

func (w *world) addHome() bool { return w.addHomeTo(w.pickHome().stairwell) }

func (w *world) addHomeTo(s *stairwell) bool {
	h := w.newHome(s, w.newRoom())
	p := h.owners[0]
	h.id = w.must(w.clerk(h.estate), "POST /staff/estates/"+h.estate.id+"/properties", object{
		"building": h.building, "unit": h.unit, "room": h.room, "area_m2": h.area, "reason": "名册漏登",
		"owners": []object{{"name": p.name, "document": p.document, "phone": p.phone}},
	}).text("id")
	w.followRegister(w.clerk(h.estate), h.estate)
	return true
}

// importForgottenHomes imports a building that the list had left out. That makes one proposal for each running vote.
func (w *world) importForgottenHomes() bool {
	e := w.pickHome().estate
	stairs := &stairwell{estate: e, building: fmt.Sprint(w.next(), "栋"), unit: "1单元"}
	var homes []*home
	for range 2 + w.draw(2) {
		homes = append(homes, w.newHome(stairs, w.newRoom()))
	}
	announced := w.importHomes(homes).list("roll_corrections")
	w.readIDs(homes)
	proposed := w.followRegister(w.street, e)
	w.require(len(announced) == proposed, "want %d corrections: %v", proposed, announced)
	return true
}

func (w *world) retireHome() bool {
	h := pick(w, w.homes, func(h *home) bool { // the model keeps every home of a lift with money
		return h.isLiving() && len(w.livingHomes(h.estate)) > 3 && !h.hasApplicant() &&
			!slices.ContainsFunc(w.pots, func(p *pot) bool { return slices.Contains(p.homes, h) })
	})
	if h == nil {
		return false
	}
	w.focus = h
	request := "POST /staff/properties/" + h.id + "/retire"
	hasPaid := slices.ContainsFunc(w.stakes, func(s *stake) bool { return s.home == h && s.paid() != 0 })
	hasSigned := slices.ContainsFunc(w.acts, func(a *act) bool { return a.home == h && a.kind == "signature" && a.isInEffect() })
	if refusal := cmp.Or(refuseIf(hasPaid, "money_stands"), refuseIf(hasSigned, "agreement_stands")); refusal != "" {
		return w.expect(refusal, w.try(w.clerk(h.estate), request, object{"reason": "重复登记"}))
	}
	w.record(w.clerk(h.estate), request, object{}, change(&h.retired, true))
	w.followRegister(w.clerk(h.estate), h.estate)
	return true
}

func (w *world) relabel(request, key string, field *string, label string) bool {
	h := w.focus
	renumbered := w.record(w.clerk(h.estate), request, object{key: label}, change(field, label))
	renumbered.refusal = func() string { return refuseIf(*field != label, "renumbered_since") }
	return true
}

func (w *world) renumberHome() bool {
	h := w.pickHome()
	return w.relabel("POST /staff/properties/"+h.id+"/renumber", "room", &h.room, w.newRoom())
}

func (w *world) renumberBuilding() bool {
	h := w.pickHome()
	return w.relabel("POST /staff/buildings/"+h.buildingID+"/renumber", "label", &h.building, fmt.Sprint(w.next(), "栋"))
}

func (w *world) renumberStairwell() bool {
	h := w.pickHome()
	return w.relabel("POST /staff/units/"+h.unitID+"/renumber", "label", &h.unit, fmt.Sprint(w.next(), "单元"))
}

func (w *world) renameEstate() bool {
	e := w.pickHome().estate
	name := w.newPerson().name + "花园"
	return w.changeEstate(w.clerk(e), e, object{"name": name}, change(&e.name, name))
}

func (w *world) changeEstate(token string, e *estate, body object, undo func()) bool {
	after := *e
	changed := w.record(token, "PATCH /staff/estates/"+e.id, body, undo)
	changed.refusal = func() string {
		return refuseIf(e.name != after.name || e.community != after.community, "estate_changed_since")
	}
	return true
}

func (w *world) moveEstate() bool {
	e := w.pickHome().estate
	to := 1 - e.community
	return w.changeEstate(w.street, e, object{"area_code": w.communities[to]}, change(&e.community, to))
}

// retireEstate imports an estate in error and retires it.
func (w *world) retireEstate() bool {
	e := w.importEstate(w.draw(2), 1)
	e.retired = true
	return w.record(w.street, "POST /staff/estates/"+e.id+"/retire", object{}, nil) != nil
}
