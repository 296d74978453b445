package simulation

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
)

var oddityKinds = []string{organisation, commonRooms, namedRoom, copiedNumber, sharedName, calledTenant}

// addOddity imports a building with an oddity that the estate does not have yet.
func (w *world) addOddity(e *estate) {
	kinds := slices.DeleteFunc(slices.Clone(oddityKinds), func(kind string) bool { return e.findOddity(kind) != nil })
	if len(kinds) == 0 {
		return
	}
	o := &oddity{kind: kinds[w.draw(len(kinds))]}
	stairs := &stairwell{estate: e, building: fmt.Sprint(len(e.stairs)+len(e.oddities)+1, "栋"), unit: "1单元"}
	add := func(room string, owners ...*person) {
		o.homes = append(o.homes, &home{stairwell: stairs, room: room, area: 50 + w.draw(50), owners: owners, oddity: o})
	}
	first := w.newPerson()
	switch o.kind {
	case organisation:
		cooperative := &person{name: first.name + "供销合作社"}
		for floor := range 6 {
			add(fmt.Sprint(floor+1, "01"), cooperative)
		}
	case commonRooms:
		add("配电室")
		add("门卫室", &person{name: "全体业主"})
		add("物业管理用房")
	case namedRoom:
		o.question = "common_room"
		add("门卫室", first)
	case copiedNumber:
		o.question = "same_owner"
		for floor := range 4 {
			p := w.newPerson()
			p.document = first.document
			add(fmt.Sprint(floor+1, "01"), p)
		}
	case sharedName:
		o.question = "same_owner"
		add("101", first)
		add("201", &person{name: first.name})
	case calledTenant:
		add("101", first)
	}
	e.oddities = append(e.oddities, o)
	w.importHomes(o.homes)
	w.readIDs(o.homes)
}

// readIDs gives imported homes of one estate their ids.
func (w *world) readIDs(homes []*home) {
	stored := w.get(w.street, "/staff/properties?page_size=200&estate_id="+homes[0].estate.id).by("items", "label")
	for _, h := range homes {
		h.id = stored[h.label()].text("id")
	}
}

func (e *estate) findOddity(kind string) *oddity {
	if i := slices.IndexFunc(e.oddities, func(o *oddity) bool { return o.kind == kind }); i >= 0 {
		return e.oddities[i]
	}
	return nil
}

func (w *world) importHomes(homes []*home) answer {
	imported := w.upload(w.street, "/staff/roster-imports?accept_valid=true", "list.csv", writeList(homes))
	w.require(imported.isOK(), "%s", imported)
	return imported
}

// callTenant imports the newer list of a home whose owner has not been questioned yet.
func (w *world) callTenant(e *estate) {
	o := e.findOddity(calledTenant)
	if o == nil || o.question != "" {
		return
	}
	listed := *o.homes[0]
	tenant := *listed.owners[0]
	tenant.name += "（租户）"
	listed.owners = []*person{&tenant}
	w.importHomes([]*home{&listed})
	o.question = "is_owner"
	o.homes[0].owners[0].isQuestioned = true
}

// answerQuestion answers a question of the roll, or changes an answer.
func (w *world) answerQuestion(e *estate) {
	o := prefer(w, filter(e.oddities, func(o *oddity) bool {
		isFinal := o.question == "is_owner" && o.answer != ""
		return o.question != "" && !isFinal
	}), (*oddity).isUndecided)
	if o != nil {
		w.answerQuestionOf(e, o)
	}
}

// answerQuestionOf: an answer is a change of the register like any other.
func (w *world) answerQuestionOf(e *estate, o *oddity) {
	o.answer = []string{"yes", "no"}[w.draw(2)]
	w.must(w.clerk(e), "POST /staff/estates/"+e.id+"/roll-answers",
		object{"answers": []object{{"kind": o.question, "property_ids": listIDs(o.homes), "yes": o.answer == "yes"}}})
	if o.question == "is_owner" {
		o.homes[0].owners[0].isQuestioned = o.answer == "no"
	}
	if o.question == "is_owner" && o.answer == "no" {
		o.findTenant(w.today(), w.app.Now())
	}
	w.followRegister(w.clerk(e), e)
}

// publishDraft: an owners' vote is not published before exactly the model's questions are answered.
func (w *world) publishDraft(v *vote) {
	for {
		want := v.listQuestions()
		published := w.try(w.clerk(v.estate), "POST "+v.path()+"/publish", nil)
		if w.expect(refuseIf(len(want) > 0, "roll_undecided"), published) {
			return
		}
		var got []string
		for _, q := range w.get(w.clerk(v.estate), v.path()+"/preflight").list("questions") {
			got = append(got, fmt.Sprint(q.text("kind"), q.sortedTexts("property_ids")))
		}
		slices.Sort(got)
		w.require(slices.Equal(got, want), "the questions of the roll are %v, want %v", got, want)
		w.answerQuestion(v.estate)
	}
}

// readVoters returns the lines of a roll, by the id of each home.
func (w *world) readVoters(v *vote) map[string]object {
	voters := map[string]object{}
	for _, voter := range w.get(w.street, v.path()+"/voters?page_size=200").list("items") {
		for _, h := range voter.list("properties") {
			voters[h.text("id")] = voter
		}
	}
	return voters
}

// checkNewRoll: a new roll has each head of the model once, with its homes, and their present area and owners. The
// model takes only the ids from it.
func (w *world) checkNewRoll(v *vote, plain []*home) {
	v.drawRoll(plain)
	voters := w.readVoters(v)
	w.require(len(voters) == len(v.homes), "want %d homes on the roll: %v", len(v.homes), voters)
	for _, h := range v.homes {
		voter := voters[h.id]
		line := v.roll[h]
		line.voter = voter.text("voter_id")
		homes := voter.by("properties", "id")
		mates := filter(v.homes, func(other *home) bool { return v.roll[other] == line })
		w.require(voter["area_m2"] == float64(line.area) && len(homes) == len(mates), "%+v: %v", h, voter)
		w.require(homes[h.id]["label"] == h.label(), "%+v: %v", h, voter)
		for _, p := range h.owners {
			isNamed := strings.Contains(fmt.Sprint(voter["owners_masked"]), p.name[:3]+"*"+p.name[6:])
			w.require(isNamed || h.oddity != nil, "%+v: %v", p, voter)
		}
	}
}

// bindListed has a person of an oddity give her name and six digits, unless she is bound. Nothing verifies one whom a
// list calls a tenant.
func (w *world) bindListed(e *estate) *account {
	o := prefer(w, filter(e.oddities, func(o *oddity) bool { return o.kind == copiedNumber || o.kind == calledTenant }),
		func(o *oddity) bool { return o.question == "is_owner" })
	if o == nil {
		return nil
	}
	h := o.homes[w.draw(len(o.homes))]
	if h.account != nil && h.account.isValid() {
		return h.account
	}
	if h.account == nil {
		h.account = &account{token: w.app.Resident(fmt.Sprint("listed-", w.next())), home: h, role: "owner",
			person: h.owners[0]}
	}
	a := h.account
	a.ended = a.person.isQuestioned
	claimed := w.claim(a)
	w.require((claimed.text("status") == "verified") == a.isValid(), "binding as %+v: %s", a.person, claimed)
	return a
}

// castAsListed has a person of an oddity cast for her home, whether or not she may.
func (w *world) castAsListed(v *vote) {
	a := w.bindListed(v.estate)
	switch {
	case a == nil:
	case !a.mayCast(v):
		w.refuseCasting(a, v)
		w.reach("one whom a newer list calls a tenant cannot cast")
	case w.castFor(a, v) && a.home.oddity.kind == copiedNumber && v.roll[a.home].area == a.home.area:
		w.reach("one of several names under one number casts her own area")
	}
}

// refuseCasting requires that the server turns down an account which the model does not entitle.
func (w *world) refuseCasting(a *account, v *vote) {
	cast := w.tryCasting(a, v, "agree")
	w.require(cast.status == http.StatusForbidden, "%+v casts: %s", a, cast)
}
