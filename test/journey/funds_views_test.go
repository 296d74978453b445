package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

const activeLedgers = staffAPI + "ledger/totals?by=purpose&with_active=true"

func TestACollectionListsOnlyItsOwnEntries(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		first := c.start(nil)
		ofFirst := c.check(c.pay(0, 300_00, "")).Want(200).Text("id")
		own := c.check(c.payBill(100_00, first)).Want(200).Text("id")
		second := c.start(object{"title": "外墙翻新"})
		ofSecond := c.check(c.pay(1, 600_00, "")).Want(200).Text("id")
		shared := c.check(c.payBill(400_00, "")).Want(200)
		reversal := c.reverse(shared).Want(200).Text("id")
		gift := c.receive(c.entered("estate", c.estateID, object{"type": "household", "property_id": c.flats[2]},
			"cash", 50_00).Want(201).Text("id"), 50_00, "gift")

		entries := c.inLedger("ledger") + "&collection_id="
		c.Get(c.clerk, entries+first).Want(200).Has(ofFirst, own, `"total":4`).Lacks(ofSecond, gift)
		listed := c.Get(c.clerk, entries+second).Has(ofSecond, reversal, `"total":3`).Lacks(ofFirst, own, gift)
		for i := range listed.Items("items") {
			if listed.Text("items", i, "id") != ofSecond && listed.Number("items", i, "charged_fen") != 300_00 {
				t.Errorf("three quarters of the shared bill fall on the second collection: %v", listed.At("items", i))
			}
		}
		c.Get(c.clerk, c.inLedger("pledges")+"&without_collections=true").Has(`"total":1`).Lacks(first, second)
		c.Get(c.clerk, c.inLedger("pledges")+"&property_id="+c.flats[1]).Has(second, `"total":1`)
	})
}

func TestAPledgeSaysWhetherItCanBeWithdrawn(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"basis": "per_home", "amount_fen": 500_00})
		c.promise(0, 500_00).Want(200)
		c.check(c.pay(1, 500_00, "")).Want(200)
		for _, attempt := range []struct{ home, status int }{{0, 200}, {0, 409}, {1, 409}} {
			path := pledges + "/" + c.ofHome(attempt.home, "pledge_id")
			if offered := c.Get(c.clerk, path).Want(200).At("may_withdraw") == true; offered != (attempt.status == 200) {
				t.Errorf("may_withdraw is %v before the answer %d", offered, attempt.status)
			}
			c.Post(c.clerk, path+"/withdraw", nil).Want(attempt.status)
		}
	})
}

func TestALedgerIsListedWhileItHasMoneyOrAsksForIt(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		page := staffAPI + "estates/" + c.estateID + "/page"
		c.Get(c.clerk, activeLedgers).Want(200).Lacks(c.estateID)
		offer := c.entered("estate", c.estateID, object{"type": "household", "property_id": c.flats[0]}, "cash", 50_00).
			Want(201).Text("id")
		c.Get(c.clerk, activeLedgers).Has(c.estateID)
		c.Get(c.clerk, page).Has(`"waiting_offers":1,"offering_homes":1,"pledges":1`)
		admin := c.Staff(model.RoleAdmin, apitest.Street[:6])
		c.Post(admin, staffAPI+"areas", object{"code": secondStreet, "name": "岩孔镇"}).Want(201)
		c.Get(c.Staff(model.RoleStreet, secondStreet), activeLedgers).Want(200).Lacks(c.estateID)
		c.Post(c.clerk, pledges+"/"+offer+"/withdraw", nil).Want(200)
		c.Get(c.clerk, activeLedgers).Lacks(c.estateID)

		c.start(nil)
		c.Get(c.clerk, activeLedgers).Has(c.estateID)
		c.change("cancel").Want(200)
		c.Get(c.clerk, activeLedgers).Lacks(c.estateID)

		c.start(nil)
		c.pay(0, 100_00, "").Want(201)
		c.Post(c.clerk, collectionsPath, c.terms(nil)).Want(201)
		c.Get(c.clerk, page).Has(`"waiting_vouchers":1`, `"pledges":0,"draft_collections":1`)
		c.Get(c.clerk, activeLedgers+"&purpose_type=lift").Want(422)
	})
}

func TestALiftIsListedWhileAPledgeStandsAndASignedOneOffersNoWithdrawal(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		m.Get(m.clerk, activeLedgers).Want(200).Lacks(m.plan)
		path := pledges + "/" + m.pledge(4, nil).Want(200).Text("id")
		m.Get(m.clerk, activeLedgers).Has(m.plan)
		m.Get(m.clerk, path).Has(`"may_withdraw":true`)
		m.Put(m.owners[4], "/api/v1/lift-plans/"+m.plan+"/agreement/"+m.home(4),
			object{"agreement_version": 1, "accept": true}).Want(200)
		m.Get(m.clerk, path).Want(200).Lacks("may_withdraw")
		m.Post(m.clerk, lifts+"/"+m.plan+"/withdraw", object{"reason": "报价过期"}).Want(204)
		m.Get(m.clerk, activeLedgers).Lacks(m.plan)
	})
}
