package journey

import (
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// takeCash enters a home's payment without a receipt number.
func (c *collecting) takeCash(home, yuan int, replaces string, header ...string) apitest.Answer {
	body := object{"amount_fen": yuan * 100, "received_on": c.day, "replaces_id": replaces}
	return c.Do(http.MethodPost, c.clerk, c.path("/homes/"+c.flats[home]+"/receipts"), body, header...)
}

func (c *collecting) startAt500() { c.start(object{"basis": "per_home", "amount_fen": 500_00}) }

func (c *collecting) listToday(token string) apitest.Answer {
	return c.Get(token, staffAPI+"receipts?with_today=true&collection_id="+c.id).Want(200)
}

func (c *collecting) checkAsRead(voucher apitest.Answer) apitest.Answer {
	return c.Post(c.colleague, staffAPI+"receipts/"+voucher.Text("id")+"/check?version="+voucher.Text("version"), nil)
}

func (c *collecting) reread(voucher apitest.Answer) apitest.Answer {
	return c.Get(c.colleague, staffAPI+"receipts/"+voucher.Text("id")).Want(200)
}

func TestCashTypedTenTimesTooHighIsWarnedOfAndNotRefunded(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.startAt500()
		wrong := c.takeCash(0, 5000, "").Want(201).Has("above_open", `"amount_fen":450000`, `"asked_fen":50000`)
		c.listToday(c.clerk).Has("比应出多 4,500.00 元").Lacks("may_check")
		c.listToday(c.colleague).Has("above_open", `"may_check":true`)
		c.Post(c.clerk, staffAPI+"receipts/"+wrong.Text("id")+"/check", nil).Code(403, "own_voucher")
		c.Get(c.owners[0], "/api/v1/me/home").Has(`"state":"checking"`)
		c.wantHomes("refund_claim_fen", 0, 0, 0, 0)
		c.payBack(0, 4500_00, "cash").Code(409, "above_received")

		c.takeCash(0, 500, c.flats[0]).Want(422)
		right := c.takeCash(0, 500, wrong.Text("id")).Want(201).Lacks("warnings")
		c.checkAsRead(wrong).Code(409, "voucher_checked")
		c.checkAsRead(right).Want(200)
		c.takeCash(0, 400, right.Text("id")).Code(409, "voucher_checked")
		c.wantBoth("received_fen", 500_00, 0, 0, 0)
		c.listToday(c.clerk).Has(`"total":1`, `"status":"booked"`)
	})
}

func TestCashAboveTheOpenSumIsWarnedOfWhicheverCameFirst(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.startAt500()
		first := c.takeCash(0, 300, "").Want(201).Lacks("above_open")
		second := c.takeCash(0, 500, "").Want(201).Has("比应出多 300.00 元")
		c.checkAsRead(first).Code(409, "voucher_changed")
		c.checkAsRead(c.reread(first).Has("比应出多 300.00 元")).Want(200)
		c.Post(c.colleague, staffAPI+"receipts/"+second.Text("id")+"/reject", object{"reason": "只收了200"}).Want(200)
		c.takeCash(0, 200, "").Want(201).Lacks("above_open")

		lowered := c.takeCash(1, 500, "").Want(201)
		c.Put(c.clerk, c.path("/homes/"+c.flats[1]), object{"asked_fen": 400_00, "reason": "减免"}).Want(200)
		c.checkAsRead(lowered).Code(409, "voucher_changed")
		c.check(lowered).Want(200) // a program that sends no version
		c.takeCash(3, 100, "").Want(201).Has("above_open", `"asked_fen":0`)
	})
}

func TestCashIsNumberedOnceForEachPayment(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.startAt500()
		answers := make([]apitest.Answer, 8)
		var clerks sync.WaitGroup
		for i := range answers {
			key := string(rune('a' + i/2)) // each request is sent twice
			clerks.Go(func() { answers[i] = c.takeCash(i/4, 250, "", "Idempotency-Key", key) })
		}
		clerks.Wait()
		numbers := map[string]bool{}
		for _, answer := range answers {
			numbers[answer.Want(201).Text("reference")] = true
		}
		if len(numbers) != 4 || numbers[""] {
			t.Errorf("four payments have the numbers %v", numbers)
		}
		c.wantHomes("arriving_fen", 500_00, 500_00, 0, 0)

		number := answers[0].Text("reference")
		ahead := number[:len(number)-3] + "006"
		c.Post(c.clerk, c.path("/homes/"+c.flats[2]+"/receipts"), c.entry(100_00, ahead)).Want(201)
		c.takeCash(2, 50, "").Want(201).Has(`-007"`)
	})
}

func TestCashOfEarlierDaysStaysListedUntilItIsChecked(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.startAt500()
		booked := c.check(c.takeCash(0, 500, "")).Want(200).Text("id")
		waiting := c.takeCash(1, 500, "").Want(201).Text("id")
		expense := c.payBill(100_00, c.id).Want(201).Text("id")
		c.listToday(c.clerk).Has(booked, waiting).Lacks(expense)
		c.Get(c.clerk, staffAPI+"receipts").Has(waiting, expense).Lacks(booked)
		c.Wait(24 * time.Hour)
		c.listToday(c.Staff("street", apitest.Street)).Has(waiting).Lacks(booked)
	})
}

func TestCashFindsItsHomeByDoor(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.startAt500()
		for _, door := range []string{"1-1-101", "1号楼一单元101", "101"} { // the parking space 101 is not asked
			c.Get(c.clerk, c.path("/homes?q="+url.QueryEscape(door))).Has(c.flats[0], `"certain":true`)
		}
		c.Get(c.clerk, c.path("/homes?q="+url.QueryEscape("1栋"))).Has(`"total":4`).Lacks("certain")
		c.Get(c.clerk, c.path("/homes?q=9-9-909")).Has(`"total":0`)
	})
}

func TestCashForALiftOffersWhatIsStillOpen(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		wantOpen := func(yuan float64) {
			t.Helper()
			found := l.Get(l.clerk, pledges+"?purpose_type=lift&purpose_id="+l.plan+"&q=101").Has(`"certain":true`)
			if found.Text("items", 0, "id") != l.pledges[0] || found.Number("items", 0, "open", 0, "amount_fen") != yuan*100 {
				t.Errorf("want %v yuan open: %s", yuan, found.Raw)
			}
		}
		take := func(yuan int, replaces string) apitest.Answer {
			body := object{"amount_fen": yuan * 100, "received_on": l.day, "replaces_id": replaces}
			return l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/receipts", body)
		}
		wantOpen(50_000)
		part := take(5_000, "").Want(201).Text("id")
		wantOpen(45_000)
		take(500_000, part).Code(409, "above_pledge")
		wantOpen(45_000) // a refused correction leaves the first entry
		l.check(take(50_000, part).Want(201).Lacks("above_open")).Want(200)
		wantOpen(0)

		l.pay(0, 50_000, 50_000, 50_000, 50_000, 50_000)
		l.spend("cash", 300_000)
		l.settle(60_000, sixOf(10_000)...)
		wantOpen(10_000)
		take(4_000, "").Want(201).Lacks("above_open")
		wantOpen(6_000)
	})
}

func TestCashAccountIsOfferedToTheColleagueOnly(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		account := object{"holder": "测试社区", "bank": "测试银行", "number": "6200 0000 0000 0001"}
		c.Put(c.clerk, c.inLedger("ledger/account"), object{"account": account, "due_on": c.day}).Want(200)
		c.Get(c.clerk, staffAPI+"ledger/accounts").Has("测试银行").Lacks("may_check")
		c.Get(c.colleague, staffAPI+"ledger/accounts").Has(`"may_check":true`)
	})
}
