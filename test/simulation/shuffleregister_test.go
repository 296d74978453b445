package simulation

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// What can be wrong with a home's line of the first list, or happen to the home.
const (
	soldBefore    = "a sale before the publication"
	soldAfter     = "a sale after the publication"
	ownerDies     = "a death"
	homeAdded     = "an added home"
	homeRetired   = "a retired home"
	homeResized   = "a resized home"
	ownerIsTenant = "an owner who is a tenant"
	hasImpostor   = "an impostor"
)

var registerKinds = []string{soldBefore, soldAfter, ownerDies, homeAdded, homeRetired, homeResized, ownerIsTenant,
	hasImpostor}

// plainFlats is the number of homes to which nothing happens, beside one for each of registerKinds.
const plainFlats = 7

// flat is a home with its people and its month.
type flat struct {
	home // as the first list has it, or the later one that adds it

	trouble string // one of registerKinds, or empty
	change  *fact  // the entry of the trouble

	listed *person // whom that list calls the owner
	owner  *person // the true one on the day of publication
	buyer  *person // of a later sale

	// phones are the verified accounts. The entry of the trouble may end one, or be needed for one.
	phones []*phone
}

// phone is a resident's account, which she uses between from and until.
type phone struct {
	person      *person
	relation    string
	from, until time.Duration
	bound       *fact
	isEnded     bool // by the entry of the home's trouble, which therefore comes after all that the account does
}

func (m *month) drawRegister() {
	m.estate = &estate{name: m.people.newPerson().name + "小区"}
	for _, building := range []string{"1栋", "2栋"} {
		m.estate.stairs = append(m.estate.stairs, &stairwell{estate: m.estate, building: building, unit: "1单元"})
	}
	first := m.add(&fact{kind: "the first list", isFixed: true, enter: (*replay).importFirstList})
	for i, trouble := range slices.Concat(make([]string, plainFlats), registerKinds) {
		f := &flat{trouble: trouble, listed: m.people.newPerson()}
		f.owner = f.listed
		f.home = home{stairwell: m.estate.stairs[0], room: fmt.Sprintf("%d0%d", 1+i/2, 1+i%2), area: 50 + m.IntN(50),
			owners: []*person{f.listed}}
		if trouble == homeAdded || trouble == homeRetired {
			f.stairwell = m.estate.stairs[1]
		}
		if trouble != "" {
			f.change = m.add(&fact{kind: trouble, home: f.label(), at: day, needs: []*fact{first}})
			m.drawTrouble(f)
		}
		m.drawPhones(f)
		m.flats = append(m.flats, f)
	}
}

// drawTrouble says when a home's trouble happens, and how staff enter it.
func (m *month) drawTrouble(f *flat) {
	var enter func(*replay)
	switch f.trouble {
	case soldBefore:
		f.owner = m.people.newPerson()
		enter = func(r *replay) { r.enterSale(f, f.owner) }
	case soldAfter:
		f.buyer = m.people.newPerson()
		f.change.at = m.between(publication+day, closing)
		enter = func(r *replay) { r.enterSale(f, f.buyer) }
	case ownerDies:
		f.change.at = m.between(day, closing)
		enter = func(r *replay) {
			owner := r.must(r.clerk, "GET "+r.pathOf(f), nil).list("owners")[0]
			r.must(r.clerk, "POST "+r.pathOf(f)+"/deaths",
				object{"owner_id": owner.text("id"), "on": dateOf(f.change.at), "reason": "家属来报"})
		}
	case homeAdded:
		enter = func(r *replay) { r.importHomes(&f.home) }
	case homeRetired:
		enter = func(r *replay) {
			r.must(r.clerk, "POST "+r.pathOf(f)+"/retire", object{"cause": "duplicate", "reason": "重复登记"})
		}
	case homeResized:
		enter = m.drawResizing(f)
	case ownerIsTenant:
		f.owner = m.people.newPerson()
		tenant := *f.listed
		tenant.name += "（租户）"
		newer := f.home
		newer.owners = []*person{f.owner, &tenant}
		enter = func(r *replay) { r.importHomes(&newer) }
	case hasImpostor:
		impostor := m.addPhone(f, f.listed, "owner")
		impostor.isEnded = true
		f.change.needs = append(f.change.needs, impostor.bound)
		enter = func(r *replay) {
			r.must(r.clerk, "POST /staff/bindings/"+r.ids[impostor]+"/end",
				object{"cause": "not_the_person", "reason": "不是本人"})
		}
	}
	f.change.detail = "of " + dateOf(f.change.at)
	f.change.enter = func(r *replay) bool {
		enter(r)
		return true
	}
}

func (m *month) drawResizing(f *flat) func(*replay) {
	resized := f.home
	resized.area += 1 + m.IntN(200)
	if m.oneIn(2) {
		return func(r *replay) { r.importHomes(&resized) }
	}
	return func(r *replay) {
		r.must(r.clerk, "PATCH "+r.pathOf(f), object{"area_m2": resized.area, "reason": "核对产权证"})
	}
}

// drawPhones binds some of a home's people. Where none is bound, the trouble's entry can move furthest.
func (m *month) drawPhones(f *flat) {
	isReplaced := f.owner != f.listed
	if f.trouble != homeAdded && m.oneIn(2) {
		p := m.addPhone(f, f.listed, "owner")
		p.isEnded = isReplaced || f.trouble == ownerDies || f.trouble == homeRetired
		if isReplaced {
			p.until = newcomers - day
		}
	}
	isNew := isReplaced || f.trouble == homeAdded
	if isNew && m.oneIn(3) {
		p := m.addPhone(f, f.owner, "owner")
		p.from = newcomers + time.Hour
		p.bound.at = newcomers
		p.bound.needs = []*fact{f.change}
	}
	if !isNew && m.oneIn(3) {
		m.addPhone(f, m.people.newPerson(), "tenant").isEnded = f.trouble == homeRetired
	}
}

func (m *month) addPhone(f *flat, who *person, relation string) *phone {
	p := &phone{person: who, relation: relation, from: publication + time.Hour, until: closing - time.Hour}
	f.phones = append(f.phones, p)
	p.bound = m.add(&fact{kind: "a binding", home: f.label(), detail: relation + " " + who.name, at: time.Hour,
		isFixed: true, enter: func(r *replay) bool {
			body := object{"relation": relation, "name": who.name}
			if relation == "owner" {
				body["id_last6"] = who.document[12:]
			}
			bound := r.requestBinding(f, p, body)
			if relation == "tenant" {
				bound = r.must(r.clerk, "POST /staff/bindings/"+r.ids[p]+"/verify", nil)
			}
			return bound.text("status") == "verified"
		}})
	return p
}

// addAct adds what a verified account does. It happened, so the office had not ended the account by then.
func (m *month) addAct(f *flat, p *phone, act *fact) {
	act.home = f.label()
	act.isFixed = true
	m.add(act)
	if p.isEnded {
		f.change.needs = append(f.change.needs, act)
	}
}

// addWaitingAnswer has somebody who is not verified answer a poll or survey, and a clerk accept that if she can.
func (m *month) addWaitingAnswer(f *flat, s subject, name, relation string, reply object) (accepted *fact) {
	p := &phone{person: f.owner}
	if relation == "tenant" {
		p.person = m.people.newPerson()
	}
	key := "motion_id"
	if reply["answers"] != nil {
		key = "survey_id"
	}
	given := m.add(&fact{kind: "a waiting answer", subject: name, home: f.label(), detail: fmt.Sprint(relation, reply),
		at: m.between(newcomers, closing-time.Hour), isFixed: true, enter: func(r *replay) bool {
			r.requestBinding(f, p, object{"relation": relation, "name": p.person.name, "to_answer": true})
			body := withMembers(reply, object{key: r.ids[s]})
			return r.must(r.tokens[p], "PUT /me/bindings/"+r.ids[p]+"/answer", body).isOK()
		}})
	if f.trouble == homeAdded || f.owner != f.listed {
		given.needs = []*fact{f.change}
	}
	return m.add(&fact{kind: "an accepted answer", subject: name, home: f.label(), detail: relation, at: given.at,
		needs: []*fact{given}, enter: func(r *replay) bool {
			for _, row := range r.list("/staff/waiting-answers?property_id=" + r.ids[f] + "&" + key + "=" + r.ids[s]) {
				if row.text("binding_id") == r.ids[p] && row["can_accept"] == true {
					decided := r.must(r.clerk, "POST /staff/waiting-answers/decide", object{"accept": []any{row["id"]}})
					return decided.list("items")[0].text("outcome") == "accepted"
				}
			}
			return false
		}})
}

// addDenial has the owner deny what staff entered for a subject: on her phone, or at the counter if she has none.
func (m *month) addDenial(f *flat, s subject, denial *fact) {
	denial.home = f.label()
	denial.kind = "a denial at the counter"
	own := slices.IndexFunc(f.phones, func(p *phone) bool { return p.person == f.owner && !p.isEnded })
	if own >= 0 && f.buyer == nil {
		denial.kind = "a denial on the phone"
		denial.isFixed = true
	}
	denial.enter = func(r *replay) bool {
		entries := r.list(r.pathOf(f) + "/entries")
		i := slices.IndexFunc(entries, func(e object) bool { return e.text("motion_id")+e.text("survey_id") == r.ids[s] })
		if i < 0 {
			return false
		}
		path := "/entries/" + entries[i].text("id") + "/denial"
		if denial.isFixed {
			return r.must(r.tokens[f.phones[own]], "POST /me"+path, object{}).isOK()
		}
		return r.must(r.clerk, "POST "+r.pathOf(f)+path, object{"name": f.owner.name}).isOK()
	}
	m.add(denial)
}

// refuseWaitingAnswers refuses the answers that could not be accepted.
func (r *replay) refuseWaitingAnswers(query string) {
	for _, row := range r.list("/staff/waiting-answers?" + query) {
		r.must(r.clerk, "POST /staff/waiting-answers/decide", object{"refuse": []any{row["id"]}})
	}
}

func withMembers(o, more object) object {
	joined := maps.Clone(o)
	maps.Copy(joined, more)
	return joined
}

func (r *replay) requestBinding(f *flat, p *phone, body object) answer {
	r.tokens[p] = r.app.Resident(fmt.Sprint("resident-", len(r.tokens)))
	bound := r.must(r.tokens[p], "POST /me/bindings",
		withMembers(body, object{"property_id": r.ids[f], "privacy_version": r.policy}))
	r.ids[p] = bound.text("id")
	return bound
}

func (r *replay) pathOf(f *flat) string { return "/staff/properties/" + r.ids[f] }

func (r *replay) findFlat(id string) *flat {
	return r.month.flats[slices.IndexFunc(r.month.flats, func(f *flat) bool { return r.ids[f] == id })]
}

func (r *replay) importFirstList() bool {
	var homes []*home
	for _, f := range r.month.flats {
		if f.trouble != homeAdded {
			homes = append(homes, &f.home)
		}
	}
	r.importHomes(homes...)
	return true
}

func (r *replay) importHomes(homes ...*home) {
	r.estateID = r.upload(r.clerk, "/staff/roster-imports", "list.csv", writeList(homes)).list("estates")[0].text("id")
	stored := r.must(r.clerk, "GET /staff/properties?estate_id="+r.estateID, nil).by("items", "label")
	for _, f := range r.month.flats {
		if row := stored[f.label()]; row != nil {
			r.ids[f] = row.text("id")
			r.ids[f.stairwell] = row.text("building_id")
		}
	}
}

func (r *replay) enterSale(f *flat, buyer *person) {
	r.must(r.clerk, "POST "+r.pathOf(f)+"/transfer", object{"transferred_on": dateOf(f.change.at), "reason": "过户",
		"owners": []object{{"name": buyer.name, "document": buyer.document, "phone": buyer.phone}}})
}

// updateRolls has the colleague confirm every proposed ending, and apply every proposed correction of a roll.
func (r *replay) updateRolls() (hasWorked bool) {
	for _, e := range r.list("/staff/endings") {
		if e.text("status") == "proposed" {
			r.must(r.second, "POST /staff/endings/"+e.text("id")+"/confirm", nil)
			r.note(&fact{kind: "an ending is confirmed", home: e.text("label")})
			hasWorked = true
		}
	}
	for _, s := range r.month.subjects {
		if v, isVote := s.(*shuffledVote); isVote && r.ids[v] != "" {
			hasWorked = v.applyCorrection(r) || hasWorked
		}
	}
	return hasWorked
}
