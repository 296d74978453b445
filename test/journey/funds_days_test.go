package journey

import (
	"testing"
)

func TestADayOfMoneyHasAPossibleYear(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		estate := object{"type": "estate", "id": c.estateID}
		home := object{"type": "household", "property_id": c.flats[1]}
		gift := pledges + "/" + c.entered("estate", c.estateID, home, "cash", 500_00).Want(201).Text("id")
		fund := staffAPI + "properties/" + c.flats[0] + "/maintenance-fund"
		account := object{"holder": "共管户", "bank": "测试银行", "number": "6200000000000001"}
		for _, day := range []string{"0001-01-01", "0027-01-09", "9999-12-31"} {
			for _, request := range []struct {
				method, path, field string
				body                object
			}{
				{"POST", pledges, "due_on", object{"purpose": estate, "contributor": home, "source": "cash", "amount_fen": 1}},
				{"POST", gift + "/confirm", "due_on", object{}},
				{"POST", gift + "/receipts", "received_on", object{"amount_fen": 1}},
				{"POST", gift + "/refunds", "received_on", object{"amount_fen": 1}},
				{"POST", c.path("/homes/" + c.flats[0] + "/receipts"), "received_on", object{"amount_fen": 1}},
				{"POST", staffAPI + "expenses", "paid_on",
					object{"purpose": estate, "source": "cash", "amount_fen": 1, "reference": "1", "note": "工程款"}},
				{"POST", collectionsPath, "due_on", c.terms(nil)},
				{"POST", c.path("/extend"), "due_on", object{"reason": "春节"}},
				{"PUT", c.inLedger("ledger/account"), "due_on", object{"account": account}},
				{"PUT", fund, "as_of", object{"balance_fen": 1}},
				{"POST", fund + "/raises", "received_on", object{"amount_fen": 1, "reference": "1"}},
			} {
				request.body[request.field] = day
				c.Do(request.method, c.clerk, request.path, request.body).Code(422, "invalid_request").
					Has("body." + request.field)
			}
		}
	})
}

func TestACollectionsAccountNeedsNoDueDay(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		home := object{"type": "household", "property_id": c.flats[1]}
		gift := pledges + "/" + c.entered("estate", c.estateID, home, "donation", 500_00).Want(201).Text("id")
		c.Post(c.clerk, gift+"/confirm", object{"due_on": "2090-01-01"}).Want(200)
		body := object{"account": object{"holder": "共管户", "bank": "测试银行", "number": "6200000000000001"}}
		waiting := c.Put(c.clerk, c.inLedger("ledger/account"), body).Want(200).Lacks("due_on").Text("waiting", "id")
		c.Post(c.colleague, staffAPI+"ledger/accounts/"+waiting+"/confirm", nil).Want(200)
		c.onPhone(0).Has("6200000000000001", `"due_on":"`+c.day)
		c.Get(c.clerk, gift).Has(`"due_on":"2090-01-01"`)

		l := newPlannedLift(c.App, threeShares...)
		l.Put(l.clerk, staffAPI+"ledger/account?purpose_type=lift&purpose_id="+l.plan, body).
			Code(422, "invalid_request").Has("body.due_on")
	})
}
