package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const notedDeclines = staffAPI + "noted-declines"

func (c *collecting) noteDecline(i int, isDeclined bool) apitest.Answer {
	return c.Put(c.clerk, notedDeclines, object{"collection_id": c.id, "property_id": c.flats[i], "declined": isDeclined})
}

func (l *liftAccount) noteDecline(i, version int, isDeclined bool) apitest.Answer {
	return l.Put(l.clerk, notedDeclines,
		object{"lift_plan_id": l.plan, "plan_version": version, "property_id": l.home(i), "declined": isDeclined})
}

// sellHome returns the id of the sale.
func (m *money) sellHome(propertyID string) string {
	m.T.Helper()
	m.Post(m.clerk, staffHomes+propertyID+"/transfer",
		object{"owners": []object{{"name": "测试买家"}}, "transferred_on": m.day, "reason": "买卖"}).Want(200)
	return m.Get(m.clerk, staffAPI+"endings?of="+propertyID).Want(200).Text("items", 0, "id")
}

func TestAClerkNotesANoToACollectionAndTakesItBack(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		owner := c.owners[0]
		neighbour := string(c.onPhone(1).Raw)
		c.Wait(time.Second)
		c.noteDecline(0, true).Want(204)
		c.noteDecline(0, true).Want(204)
		if n := c.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'decline_noted'"); n != 1 {
			t.Errorf("%d messages, want one", n)
		}
		c.wantDeclined(0, true)
		c.Get(c.clerk, c.path("/homes")).Has("decline_noted_staff", "decline_noted_at")
		c.onPhone(0).Has(`"declined":true`, "decline_noted_at").Lacks("decline_noted_staff")
		c.Get(owner, "/api/v1/inbox").Has("社区替您家记下了：“屋面防水”这次不出")
		c.Get(owner, "/api/v1/me/data").Has(`"declines_noted":[{`)
		c.wantPhoneSteps(owner)
		c.Get(c.owners[1], "/api/v1/inbox").Lacks("这次不出")
		c.Get(c.owners[1], "/api/v1/me/data").Lacks(`"declines_noted":[{`)
		if string(c.onPhone(1).Raw) != neighbour {
			t.Error("the note changed what a neighbour reads")
		}

		c.Wait(time.Second)
		c.noteDecline(0, false).Want(204)
		c.noteDecline(0, false).Want(204)
		c.wantDeclined(0, false)
		c.wantPhoneSteps(owner, "pledge 1200")
		c.Get(owner, "/api/v1/inbox").Has("社区撤回了").Lacks("社区替您家记下了")

		c.noteDecline(3, true).Code(422, "invalid_request") // exempt
		c.pay(2, 100, "").Want(201)
		c.noteDecline(2, true).Code(409, "money_came_in")
		c.Put(c.clerk, notedDeclines, object{"property_id": c.flats[0], "declined": true}).Code(422, "invalid_request")
		const nextStreet = "520523002"
		c.exec("INSERT INTO areas (code, name, type, parent, created_at) VALUES (?, '邻街道', ?, '520523', ?)",
			nextStreet, model.Street, c.Now().UTC())
		c.Put(c.Staff(model.RoleStreet, nextStreet), notedDeclines,
			object{"collection_id": c.id, "property_id": c.flats[0], "declined": true}).Want(404)
	})
}

func TestANoteNeverReplacesAnOwnersAnswerToACollection(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(nil)
		c.noteDecline(0, true).Want(204)
		c.promise(0, 120000).Want(200).Has(`"declined":false`)
		c.noteDecline(0, true).Code(409, "home_has_answered")
		c.Post(c.owners[0], "/api/v1/pledges/"+c.ofHome(0, "pledge_id")+"/withdraw", nil).Want(200)
		c.wantDeclined(0, false)

		c.noteDecline(1, true).Want(204)
		c.decline(c.owners[1], 1).Want(200).Has(`"declined":true`).Lacks("decline_noted_at")
		c.noteDecline(1, false).Code(409, "home_has_answered")
		c.noteDecline(1, true).Code(409, "home_has_answered")
		c.wantDeclined(1, true)

		c.noteDecline(2, true).Want(204)
		sale := c.sellHome(c.flats[2])
		buyer := c.bind("buyer", c.flats[2], "owner")
		c.wantDeclined(2, false)
		c.wantPhoneSteps(buyer, "pledge 1800")
		c.Get(buyer, "/api/v1/me/data").Lacks(`"declines_noted":[{`)
		c.noteDecline(2, true).Want(204)
		c.Post(c.clerk, staffAPI+"endings/"+sale+"/revert", object{"reason": "登记错户"}).Want(200)
		c.wantDeclined(2, true)
	})
}

func TestANotedNoNamesTheHomesPresentDoor(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		l.Post(l.clerk, staffHomes+l.home(0)+"/renumber", object{"room": "209", "reason": "重编"}).Want(200)
		l.noteDecline(0, 1, true).Want(204)
		l.Get(l.owners[0], "/api/v1/inbox").Has("209。记错了")
	})
}

func TestAClerkNotesANoToALiftShare(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		owner := l.owners[0]
		l.noteDecline(0, 1, true).Want(204)
		l.wantOfficeAnswers(l.plan, "unwilling", "none").Has("decline_noted_staff")
		l.wantAnswer(owner, l.plan, "no", true)
		l.readOwnShare(owner, l.plan).Has("decline_noted_at")
		l.wantPhoneSteps(owner)
		l.wantTold(0, "社区替您家记下了：装电梯不愿意出")
		l.Get(owner, "/api/v1/me/data").Has(`"declines_noted":[{`)
		l.readOwnShare(l.owners[1], l.plan).Lacks("decline_noted_at")
		l.noteDecline(0, 1, false).Want(204)
		l.wantOfficeAnswers(l.plan, "none").Lacks("decline_noted")
		l.wantPhoneSteps(owner, "answer_share 60000")

		l.noteDecline(0, 1, true).Want(204)
		pledge := l.sayWilling(owner, l.plan, 0, nil).Want(200).Text("id")
		l.wantOfficeAnswers(l.plan, "willing").Lacks("decline_noted")
		l.noteDecline(0, 1, true).Code(409, "home_has_answered")
		l.Post(owner, "/api/v1/pledges/"+pledge+"/withdraw", nil).Want(200)
		l.wantOfficeAnswers(l.plan, "none")

		l.noteDecline(1, 1, true).Want(204)
		l.sayUnwilling(l.owners[1], l.plan, 1, 1).Want(200)
		l.noteDecline(1, 1, false).Code(409, "home_has_answered")
		l.wantOfficeAnswers(l.plan, "none", "unwilling").Lacks("decline_noted")

		l.noteDecline(5, 1, true).Code(422, "invalid_request") // it has no share
		l.noteDecline(2, 1, true).Want(204)
		l.sellHome(l.home(2))
		l.wantPhoneSteps(l.bind("buyer", l.home(2), "owner"), "answer_share 150000")

		l.noteDecline(0, 1, true).Want(204)
		terms := withFields(l.fixedTerms(50_000, 50_000, 100_000), fields{"reason": "修改"})
		delete(terms, "unit_id")
		l.Put(l.clerk, l.at(""), terms).Want(200)
		l.wantOfficeAnswers(l.plan, "none", "none", "none")
		l.noteDecline(0, 1, true).Code(409, "plan_outdated")
	})
}
