package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestARelativeReadsWhatACollectionAsksAndChangesNothing(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		path := "/api/v1/collections/" + c.id
		son := c.bind("son", c.flats[0], "family")
		tenant := c.bind("tenant", c.flats[0], "tenant")
		home := c.homeScreenOf(son).Has(`"next":[]`)
		wantAt(t, home, float64(1200_00), "collections", 0, "asked_fen")
		wantAt(t, home, true, "collections", 0, "read_only")
		page := c.Get(son, path).Want(200).Lacks(c.flats[1])
		wantAt(t, page, float64(1200_00), "homes", 0, "unpaid_fen")
		wantAt(t, page, c.flats[0], "read_only_property_ids", 0)
		c.onPhone(0).Lacks("read_only")

		for _, token := range []string{son, tenant} {
			c.Put(token, path+"/pledges/"+c.flats[0], object{"amount_fen": 1200_00}).Want(404)
			c.Put(token, path+"/pledges/"+c.flats[0], object{"amount_fen": 0, "decline": true}).Want(404)
		}
		c.wantHomes("promised_fen", 0, 0, 0, 0)

		c.Put(c.owners[0], path+"/pledges/"+c.flats[0], object{"amount_fen": 0, "decline": true}).Want(200)
		c.homeScreenOf(tenant).Has(`"collections":[]`).Lacks("declined", c.id)
		c.Get(tenant, path).Want(404)
		c.Get(tenant, "/api/v1/inbox").Want(200).Lacks("1,200")
	})
}

func TestAConfirmedGiftIsPaidAtTheCommunityWithoutAnAccount(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		gift := c.offer(0, "cash", 500_00, nil).Want(201).Text("id")
		labour := c.offer(1, "in_kind", 300_00, object{"offer": "labour", "note": "刷墙"}).Want(201).Text("id")
		c.Get(c.owners[0], ownPledges).Want(200).Lacks(`"bill"`)
		for _, id := range []string{gift, labour} {
			c.Post(c.clerk, pledges+"/"+id+"/confirm", object{}).Want(200)
		}
		own := c.Get(c.owners[0], ownPledges).Want(200).Lacks("pay_to")
		wantAt(t, own, "due", "items", 0, "bill", "state")
		c.wantPhoneSteps(c.owners[0], "pay 500")
		c.Get(c.owners[0], "/api/v1/inbox").Want(200).Has("请到社区交")
		c.wantPhoneSteps(c.owners[1])
		c.Get(c.owners[1], "/api/v1/inbox").Want(200).Lacks("请到社区交")

		// A booked part accepts a gift as well.
		second := c.offer(2, "cash", 800_00, nil).Want(201).Text("id")
		c.check(c.Post(c.clerk, pledges+"/"+second+"/receipts", c.newPaper(300_00, "cash"))).Want(200)
		c.wantPhoneSteps(c.owners[2], "pay 500")
	})
}

func TestATenantReadsNeitherTheShareNorTheLandlordsNo(t *testing.T) {
	eachPlannedLift(t, func(t *testing.T, l *liftAccount) {
		plan := "/api/v1/lift-plans/" + l.plan
		unit := "/api/v1/units/" + l.unit
		tenant := l.bind("tenant", l.home(0), "tenant")
		son := l.bind("son", l.home(0), "family")
		gift := l.Put(tenant, plan+"/pledges/"+l.home(0),
			fields{"plan_version": 1, "sources": []any{source("cash", 100_00)}}).Want(200).Text("id")
		l.Get(tenant, "/api/v1/pledges/"+gift+"/certificate").Want(200).Has("100.00").Lacks("60,000")

		l.sayUnwilling(l.owners[0], l.plan, 0, 1).Want(200)
		l.Put(l.owners[0], plan+"/agreement/"+l.home(0), fields{"agreement_version": 1, "accept": false}).Want(200)
		for _, path := range []string{plan, plan + "/my-share", unit + "/lift-intents",
			"/api/v1/me/home", "/api/v1/inbox", "/api/v1/me/data", ownPledges} {
			l.Get(tenant, path).Want(200).Lacks("6000000", "60,000", `"will_pay":"no"`, `"refused"`, `"accept"`)
		}
		wantAt(t, l.readOwnShare(tenant, l.plan), true, "shares_hidden")
		for _, path := range []string{"/agreement", "/agreement.pdf"} {
			l.Get(tenant, plan+path).Code(403, "owners_only")
			l.Get(son, plan+path).Want(200)
		}
		l.readOwnShare(son, l.plan).Has(`"share_fen":6000000`).Lacks("shares_hidden")
	})
}

func TestABallotNamesTheCompensationToOwnersOnly(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		plan := l.Post(l.clerk, lifts, fields{"unit_id": l.unit, "title": "有补偿", "cost_fen": 300_000_00,
			"compensation_fen": 10_000_00, "sharing": fields{"mode": "equal"}, "households": []any{
				fields{"property_id": l.home(0), "coefficient": 0, "compensation_fen": 10_000_00}}}).Want(201).Text("id")
		vote := l.draftLiftVote(nil)
		l.Put(l.clerk, lifts+"/"+plan+"/motion", fields{"motion_id": vote}).Want(204)
		l.Post(l.clerk, staffAPI+"motions/"+vote+"/publish", nil).Want(200)

		path := "/api/v1/motions/" + vote
		ballot := l.Get(l.owners[0], path).Want(200)
		wantAt(t, ballot, float64(0), "my_ballots", 0, "lift_plans", 0, "share_fen")
		wantAt(t, ballot, float64(10_000_00), "my_ballots", 0, "lift_plans", 0, "compensation_fen")
		l.Get(l.owners[1], path).Want(200).Lacks("compensation_fen")
		voter := ballot.Text("my_ballots", 0, "voter_id")
		paper := l.Post(l.clerk, staffAPI+"sheets/print", fields{"motion_ids": []string{vote}, "voter_id": voter})
		wantPrinted(t, paper, "本户不出资，获得补偿10,000.00元")

		l.Put(l.owners[0], path+"/ballots/"+voter, fields{"choice": "oppose"}).Want(200)
		l.Get(l.bind("tenant", l.home(0), "tenant"), path).Lacks("compensation_fen", `"choice":"oppose"`)
	})
}

func TestATenantDoesNotReadTheLandlordsNoInAPollOnALift(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		poll := l.draftLiftVote(fields{"kind": "willingness"})
		l.Post(l.clerk, staffAPI+"motions/"+poll+"/publish", nil).Want(200)
		path := "/api/v1/motions/" + poll
		voter := l.Get(l.owners[0], path).Want(200).Text("my_ballots", 0, "voter_id")
		l.Put(l.owners[0], path+"/ballots/"+voter, fields{"choice": "oppose"}).Want(200)
		l.Get(l.bind("tenant", l.home(0), "tenant"), path).Want(200).Has("owner_has_answered").Lacks(`"choice":"oppose"`)
	})
}
