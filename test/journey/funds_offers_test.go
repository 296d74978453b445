package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

const ownPledges = "/api/v1/pledges"

// offer has the owner of home i offer something from one source.
func (c *collecting) offer(i int, from string, fen int, more object) apitest.Answer {
	return c.Post(c.owners[i], ownPledges, withFields(
		object{"estate_id": c.estateID, "property_id": c.flats[i], "sources": []any{source(from, fen)}}, more))
}

// wantWaitingOffers compares 今日待办 and the board with a count.
func (c *collecting) wantWaitingOffers(want float64) {
	c.T.Helper()
	var tasks float64
	todo := c.Get(c.clerk, staffAPI+"todo").Want(200)
	for i := range todo.Items("items") {
		if todo.Text("items", i, "code") == "offers" {
			tasks = todo.Number("items", i, "count")
			c.Get(c.clerk, todo.Text("items", i, "list")).Want(200).Has(`"status":"pledged"`)
		}
	}
	onBoard, _ := c.Get(c.clerk, staffAPI+"board").Want(200).At("items", 0).(map[string]any)["waiting_offers"].(float64)
	if tasks != want || onBoard != want {
		c.T.Errorf("%v tasks and %v offers on the board, want %v", tasks, onBoard, want)
	}
}

func (c *collecting) readLedgerPaper(t *testing.T, name string) string {
	return strings.Join(papertest.Paragraphs(t, c.Get(c.clerk, c.inLedger(name)).Want(200).Raw), "")
}

func TestAnOfferIsATaskUntilAClerkAnswersIt(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		money := c.offer(0, "cash", 500_00, object{"note": "给院里添长椅"}).Want(201).Lacks("协议", "表决").Text("id")
		labour := c.offer(1, "in_kind", 0, object{"offer": "labour", "note": "我是电工，可以帮三天"}).Want(201).
			Has(`"status":"pledged"`, `"offer":"labour"`, `"source":"in_kind"`).Text("id")
		goods := c.offer(2, "in_kind", 0, object{"offer": "goods", "note": "家里有二十袋水泥"}).Want(201).Text("id")
		own := c.offer(3, "in_kind", 0, object{"offer": "labour", "note": "周末可以扫地"}).Want(201).Has(`"offer":"labour"`).Text("id")
		c.wantWaitingOffers(4)
		c.Get(c.clerk, c.inLedger("pledges")+"&offers=true").Want(200).Has("添长椅", "我是电工", "二十袋水泥", "扫地")
		c.Get(c.owners[1], ownPledges).Has("我是电工").Lacks("水泥")
		for _, path := range []string{ownPledges, "/api/v1/me/home", "/api/v1/estates/" + c.estateID + "/funds"} {
			c.Get(c.owners[0], path).Want(200).Lacks("我是电工")
		}

		c.Post(c.clerk, pledges+"/"+labour+"/confirm", nil).Want(200).Has(`"status":"confirmed"`)
		c.Get(c.owners[1], "/api/v1/inbox").Has("您愿意为小区出力，社区确认了", `"kind":"offer"`, labour)
		c.Post(c.clerk, pledges+"/"+goods+"/withdraw", nil).Want(200)
		c.Get(c.owners[2], "/api/v1/inbox").Has("您愿意为小区出物，社区撤回了").Lacks("确认了")
		c.Post(c.owners[3], ownPledges+"/"+own+"/withdraw", nil).Want(200)
		c.Get(c.owners[3], "/api/v1/inbox").Lacks(`"kind":"offer"`)
		c.wantWaitingOffers(1)
		c.receive(money, 500_00, "gift")
		c.wantWaitingOffers(0)
		c.Get(c.clerk, pledges+"?offers=true").Has(money, labour).Lacks(goods, own)

		c.offer(1, "in_kind", 0, object{"offer": "labour", "note": "只能帮一天"}).Want(201).Has(labour)
		c.wantWaitingOffers(1)
	})
}

func TestOneKindOfOfferDoesNotReplaceAnother(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		for _, words := range []string{"头一回", "第二回"} {
			c.offer(0, "cash", 200_00, object{"note": words}).Want(201)
			c.offer(0, "in_kind", 0, object{"offer": "labour", "note": words}).Want(201)
			c.offer(0, "in_kind", 0, object{"offer": "goods", "note": words}).Want(201)
		}
		mine := c.Get(c.owners[0], ownPledges).Lacks("头一回", "withdrawn")
		if mine.Number("total") != 3 {
			t.Errorf("want three offers: %s", mine.Raw)
		}
		c.offer(0, "in_kind", 300_00, object{"offer": "goods"}).Want(201)
		c.Get(c.clerk, c.inLedger("ledger")).Has(`"pledged_fen":50000,"pledges":2`)
		c.wantWaitingOffers(3)
	})
}

func TestOnlyDescribedLabourAndGoodsNeedNoPrice(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.offer(0, "in_kind", 0, object{"offer": "labour"}).Want(422).Has("body.note")
		c.offer(0, "in_kind", 0, object{"note": " \n"}).Want(422)
		c.offer(0, "cash", 0, object{"note": "一点心意"}).Want(422).Has("金额")
		c.offer(0, "cash", 100, object{"offer": "goods"}).Want(422).Has("body.offer")
		c.offer(0, "in_kind", 0, object{"offer": "labour", "note": strings.Repeat("𠮷", 201)}).Want(422)
		id := c.offer(0, "in_kind", 0, object{"offer": "labour", "note": strings.Repeat("𠮷", 200)}).Want(201).Text("id")

		c.Post(c.clerk, pledges+"/"+id+"/confirm", object{"due_on": c.day}).Want(200).Lacks("due_on")
		c.wantReminded(0)
		c.Get(c.owners[0], "/api/v1/me/home").Lacks(`"code":"pay"`)
		c.Get(c.clerk, c.inLedger("ledger")).Has(`"pledged_fen":0,"pledges":0`)
		c.Get(c.owners[0], ownPledges+"/"+id+"/certificate").Code(409, "nothing_to_certify")
		c.Post(c.clerk, pledges+"/"+id+"/receipts", c.entry(100, "1")).Code(409, "above_pledge")
		if paper := c.readLedgerPaper(t, "pledges.pdf"); !strings.Contains(paper, "不折价") || strings.Contains(paper, "前缴") {
			t.Errorf("the list of pledges: %s", paper)
		}
		c.Get(c.clerk, c.inLedger("pledges.xlsx")).Want(200)
		priced := c.offer(1, "in_kind", 300_00, object{"offer": "labour"}).Want(201).Text("id")
		c.Post(c.clerk, pledges+"/"+priced+"/confirm", object{"due_on": c.day}).Want(200)
		c.wantReminded(0)
		gift := c.offer(0, "cash", 100_00, nil).Want(201).Text("id")
		c.Get(c.owners[0], ownPledges+"/"+gift+"/certificate").Want(200).Lacks(model.Sources[model.InKind])
	})
}

func TestAClerkEntersAnOfferWithoutAPrice(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.Post(c.clerk, pledges, object{"purpose": object{"type": "estate", "id": c.estateID}, "source": "in_kind",
			"contributor": object{"type": "household", "property_id": c.flats[0]}, "amount_fen": 0, "offer": "goods",
			"note": "两桶外墙漆"}).Want(201)
		c.Get(c.owners[0], ownPledges).Has("两桶外墙漆", `"offer":"goods"`)
		c.Get(c.owners[0], "/api/v1/inbox").Has("答应为小区改造出物").Lacks("0元")
		c.Get(c.owners[0], "/api/v1/me/home").Has("两桶外墙漆").Lacks("0元")
	})
}

func TestAnOffersTextIsEncryptedModeratedCopiedAndErased(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.offer(0, "in_kind", 0, object{"offer": "labour", "note": "【review】我是电工"}).Want(201)
		c.offer(1, "in_kind", 0, object{"offer": "labour", "note": "【review】我是木工"}).Want(201)
		countNotes := func(like string) (n int) {
			query := c.DB.Read(t.Context()).Raw("SELECT COUNT(*) FROM pledges WHERE note LIKE ?", like)
			apitest.Check(t, query.Scan(&n).Error)
			return n
		}
		if countNotes("_%") != 2 || countNotes("%我是%") != 0 {
			t.Error("the texts are not stored encrypted")
		}
		apitest.Check(t, c.Safety.RunDue(t.Context()))
		c.Get(c.clerk, checks).Has("我是电工", "我是木工")
		c.Get(c.owners[0], "/api/v1/me/data").Want(200).Has(`"note":"【review】我是电工"`, `"amount":null`).Lacks("木工")

		apitest.Check(t, c.Privacy.CloseAccount(t.Context(), c.Get(c.owners[0], "/api/v1/me").Text("id")))
		for _, path := range []string{checks, c.inLedger("pledges")} {
			c.Get(c.clerk, path).Has("我是木工").Lacks("我是电工")
		}
		c.Wait(4 * 365 * 24 * time.Hour)
		apitest.Check(t, c.Privacy.Erase(t.Context()))
		if countNotes("_%") != 0 {
			t.Error("a text outlasts the retention period")
		}
		c.Get(c.Staff(model.RoleStreet, apitest.Street), checks).Want(200).Lacks("我是木工")
	})
}

func TestAGiftAndACollectionAreTwoNamedSums(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"basis": "per_home", "amount_fen": 500_00})
		c.receive(c.offer(0, "cash", 500_00, nil).Want(201).Text("id"), 500_00, "gift")
		c.wantHomes("unpaid_fen", 500_00, 500_00, 500_00, 0)
		c.Get(c.clerk, staffAPI+"estates/"+c.estateID+"/page").Want(200).Has(`"counted_fen":0`, `"gifts_fen":50000`)

		c.check(c.pay(1, 300_00, "")).Want(200)
		c.reverse(c.check(c.pay(2, 500_00, "")).Want(200)).Want(200)
		both := []string{`"in_fen":80000`, `"collected_fen":30000`, `"gifts_fen":50000`}
		c.Get(c.clerk, c.inLedger("ledger")).Has(both...)
		c.Get(c.owners[2], "/api/v1/estates/"+c.estateID+"/funds").Has(both...)
		for _, name := range []string{"ledger.pdf", "pledges.pdf"} {
			paper := c.readLedgerPaper(t, name)
			if !strings.Contains(paper, "已收300元") || !strings.Contains(paper, "居民自愿出资：已收500元") {
				t.Errorf("%s: %s", name, paper)
			}
		}
		notice := c.Post(c.clerk, staffAPI+"ledger/publish", object{"purpose": object{"type": "estate", "id": c.estateID}})
		c.Get(c.owners[2], "/api/v1/notices/"+notice.Text("notice_id")).Has("已收300元", "居民自愿出资：已收500元")
	})
}

// TestAGiftIsNotRefundedAfterItsReceiptIsReversed enters a refund while the gift is still in the ledger. A neighbour's
// gift keeps the ledger's balance high enough to pay it.
func TestAGiftIsNotRefundedAfterItsReceiptIsReversed(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		gift := pledges + "/" + c.offer(0, "cash", 300_00, nil).Want(201).Text("id")
		neighbours := pledges + "/" + c.offer(1, "cash", 500_00, nil).Want(201).Text("id")
		c.check(c.Post(c.clerk, neighbours+"/receipts", c.newPaper(500_00, "cash"))).Want(200)
		c.check(c.Post(c.clerk, gift+"/receipts", c.newPaper(100_00, "cash"))).Want(200)
		mistaken := c.check(c.Post(c.clerk, gift+"/receipts", c.newPaper(200_00, "cash"))).Want(200)
		tooMuch := c.Post(c.clerk, gift+"/refunds", c.newPaper(200_00, "cash")).Want(201)
		rest := c.Post(c.clerk, gift+"/refunds", c.newPaper(100_00, "cash")).Want(201)
		c.reverse(mistaken).Want(200)

		c.check(tooMuch).Code(409, "above_received")
		c.rejectVoucher(tooMuch).Want(200)
		c.check(rest).Want(200)
		wantAt(t, c.Get(c.clerk, gift), 100_00, "refunded_fen")
		wantAt(t, c.Get(c.clerk, staffAPI+"ledger?purpose_type=estate&purpose_id="+c.estateID), 500_00, "balances", "cash")
	})
}
