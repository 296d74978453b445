package journey

import (
	"sync"
	"testing"

	"gongdi/api/apitest"
)

// divided is a request that divides row 2: a pledge and its fen, and so on.
func divided(parts ...any) object {
	var list []object
	for i := 0; i < len(parts); i += 2 {
		list = append(list, object{"pledge_id": parts[i], "amount_fen": parts[i+1]})
	}
	return object{"rows": []object{{"row": 2, "parts": list}}}
}

func (c *collecting) uploadTransfer(t *testing.T, payer, reference string) (list apitest.Answer, book string) {
	list = c.Upload(c.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads,
		[]any{c.day, "2,771.00", "", payer, "1栋1单元101和102两户", reference},
		[]any{c.day, "1,200.00", "", "测试甲", "替测试丙交", "20260501000002"})).Want(201)
	return list, bankLists + "/" + list.Text("id") + "/book"
}

func TestABankTransferIsDividedOnce(t *testing.T) {
	t.Parallel()
	for reference, laterPayer := range map[string]string{"20260501000001": "", "": "测试甲"} {
		t.Run("reference "+reference, func(t *testing.T) {
			eachCollecting(t, func(t *testing.T, c *collecting) {
				c.start(nil)
				first, second := c.ofHome(0, "pledge_id"), c.ofHome(1, "pledge_id")
				list, book := c.uploadTransfer(t, "测试甲", reference)
				list.Has("named_owner").Lacks("proposed_pledge_id")
				if len(list.Items("items", 0, "proposed_parts")) != 2 {
					t.Errorf("no parts: %s", list.Raw)
				}
				c.Get(c.clerk, staffAPI+"bank-candidates?q=1-1-102").Has(second).Lacks(first)
				for _, wrong := range []object{divided(), divided(first, 277100, second, 0), divided(first, 1, first, 277099),
					divided(first, 1, "none", 277099)} {
					c.Post(c.clerk, book, wrong).Want(422)
				}
				c.Post(c.clerk, book, divided(first, 120000, second, 157099)).Want(409).Has("parts_differ")
				c.Post(c.clerk, book, divided(first, 120000, second, 157101)).Want(409).Has("parts_differ")

				both := divided(first, 120000, second, 157100)
				var clicks sync.WaitGroup
				for range 4 {
					clicks.Go(func() { c.Post(c.clerk, book, both) })
				}
				clicks.Wait()
				c.wantBoth("arriving_fen", 120000, 157100, 0, 0)

				list, bookAgain := c.uploadTransfer(t, laterPayer, reference)
				c.Post(c.clerk, bookAgain, chosen(2, c.ofHome(2, "pledge_id"))).Want(409).Has("receipt_known")
				for i := range 2 {
					booked := c.Post(c.colleague, staffAPI+"receipts/"+list.Text("items", 0, "receipts", i, "id")+"/check", nil).Want(200)
					if booked.Number("amount_fen") == 157100 {
						c.reverse(booked).Want(200)
					}
				}
				list, _ = c.uploadTransfer(t, "测试甲", reference)
				list.Has(`"open_fen":157100`).Lacks("proposed_pledge_id")
				c.Post(c.clerk, book, both).Want(409).Has("parts_differ")
				c.Post(c.clerk, bookAgain, chosen(2, first)).Want(200)
				c.Post(c.clerk, book, chosen(2, second)).Want(409).Has("receipt_known")
				c.wantBoth("received_fen", 120000, 0, 0, 0)
				c.wantBoth("arriving_fen", 157100, 0, 0, 0)
			})
		})
	}
}

func TestARefusedPartUndoesItsBankRowOnly(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		closed := c.ofHome(1, "pledge_id")
		c.change("close").Want(200)
		c.start(nil)
		_, book := c.uploadTransfer(t, "测试甲", "20260501000001")
		body := divided(c.ofHome(0, "pledge_id"), 120000, closed, 157100)
		body["rows"] = append(body["rows"].([]object), object{"row": 3, "pledge_id": c.ofHome(2, "pledge_id")})
		c.Post(c.clerk, book, body).Want(200).Has("第 2 户：")
		c.wantBoth("arriving_fen", 0, 0, 120000, 0)
	})
}

func TestABankTransferThatWasDividedByHandIsKnown(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		open := 277100
		for i, fen := range []int{120000, 157100} {
			c.Post(c.clerk, c.path("/homes/"+c.flats[i]+"/receipts"),
				object{"amount_fen": fen, "received_on": c.day, "reference": "20260501000001"}).Want(201)
			open -= fen
			if list, _ := c.uploadTransfer(t, "测试甲", "20260501000001"); list.Number("items", 0, "open_fen") != float64(open) {
				t.Errorf("want %d open: %s", open, list.Raw)
			}
		}
	})
}

func TestABankListSaysThatACollectionsHomeCanPayTooMuch(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 1200_00, "cash")).Want(200)
		row := []any{c.day, 1000, nil, "测试甲", c.ofHome(0, "remit_code"), "B2027000000001"}
		list := c.Upload(c.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads, row)).Want(201)
		if list.At("items", 0, "candidates", 0, "may_exceed") != true || list.Number("items", 0, "candidates", 0, "left_fen") != 0 {
			t.Errorf("%s", list.Raw)
		}
	})
}
