package journey

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// confirmed is the number that WeChat confirms for the nth account that arrives.
func confirmed(n int) string { return fmt.Sprintf("199000008%02d", n) }

func (w *namesOnly) typeNumber(home int, phone string, more object) apitest.Answer {
	return w.Post(w.clerk, staffHomes+w.home(home)+"/owner-phone", withFields(object{"phone": phone}, more))
}

// wantTyped types a number, and compares whether it verified a request and the codes of its warnings.
func (w *namesOnly) wantTyped(home int, phone string, more object, want string) apitest.Answer {
	w.t.Helper()
	got := w.typeNumber(home, phone, more).Want(200)
	wantText(w.t, "the outcome", fmt.Sprint(got.At("verified"), warningCodes(got.At("warnings"))), want)
	return got
}

// importNumbers imports the first homes again. Each cell is "name,number".
func (w *namesOnly) importNumbers(query string, cells ...string) apitest.Answer {
	list := "小区名称,楼栋,单元,房号,楼层,专有部分面积,产权人,联系电话\n"
	for i, cell := range cells {
		list += fmt.Sprintf("变迁里,1栋,1单元,%d01,%[1]d,80,%s\n", i+2, cell)
	}
	return w.Upload(w.clerk, importsPath+query, "list.csv", []byte(list))
}

func (w *namesOnly) wantListedNumber(home int, want string) {
	w.t.Helper()
	revealed := w.Post(w.clerk, staffHomes+w.home(home)+"/reveal", object{"reason": "核对"}).Want(200)
	phone, _ := revealed.At("owners", 0, "phone").(string)
	wantText(w.t, "the listed number", phone, want)
}

func (a *answerer) wantStatus(want string) *answerer {
	a.w.t.Helper()
	wantText(a.w.t, a.openID, a.w.column("SELECT status FROM bindings WHERE id = ?", a.request)[0], want)
	return a
}

func TestANumberVerifiesHerRequestHoweverItReachesTheList(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		imported := w.arrive(0, nil).choose("agree")
		corrected := w.arrive(1, nil).choose("agree")
		typed := w.arrive(2, nil).choose("oppose")
		buyer := w.arrive(3, object{"name": "测试买方"})
		nameless := w.arrive(4, object{"name": ""})
		tries := w.count("SELECT COUNT(*) FROM binding_tries")

		w.importNumbers("?dry_run=true", "测试甲,"+confirmed(1)).Want(200).Lacks("requests_verified")
		number := object{"id": w.owner(1), "phone": confirmed(2)}
		w.correct(1, "?dry_run=true", number).Has("1 份待核实的申请")
		imported.wantStatus("pending")
		corrected.wantStatus("pending")
		imported.read("/inbox").Lacks("binding_verified")

		w.importNumbers("", "测试甲,"+confirmed(1)).Want(201).Has(`"requests_verified":1`)
		w.correct(1, "", number)
		w.wantTyped(2, "199 0000 0803", nil, "true []")
		w.Post(w.clerk, staffHomes+w.home(3)+"/transfer", object{"transferred_on": w.day(0), "reason": "新证",
			"owners": []any{object{"name": "测试买方", "phone": confirmed(4)}}}).Want(200)
		w.wantTyped(4, confirmed(5), nil, "true []")

		vote := w.openVote()
		for home, a := range []*answerer{imported, corrected, typed, buyer, nameless} {
			a.wantStatus("verified")
			w.page(home).Has(`"proof":"roster_phone"`)
			w.wantMessage(a.token, "binding_verified", "社区核实好了")
			w.cast(a.token, vote, home, "agree").Want(200)
		}
		if now := w.count("SELECT COUNT(*) FROM binding_tries"); now != tries {
			t.Errorf("%d wrong tries became %d", tries, now)
		}
		w.wantList() // the three answers have become their own
		w.wantResult(2, 1)
	})
}

func TestOnlyTheConfirmedNumberOfThatOwnerVerifies(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		owner := w.arrive(0, nil)
		stranger := w.arrive(0, nil)
		onlyTyped := w.arrive(0, object{"phone_code": "", "contact_phone": confirmed(1)})
		w.wantTyped(0, confirmed(1), nil, "true []")
		owner.wantStatus("verified")
		stranger.wantStatus("pending")
		onlyTyped.wantStatus("pending")

		tenant := w.arrive(1, object{"relation": "tenant"})
		w.wantTyped(1, confirmed(4), nil, "false [number_of_applicant]")
		tenant.wantStatus("pending")

		otherName := w.arrive(2, object{"name": "测试别人"})
		w.wantTyped(2, confirmed(5), nil, "false [number_of_applicant]")
		otherName.wantStatus("pending")

		askedAgain := w.arrive(3, nil).ask(3, object{"id_last6": "123456"}) // without the number, which her account has
		w.wantTyped(3, confirmed(6), nil, "true []")
		askedAgain.wantStatus("verified")
	})
}

func TestANumberAtTheWrongDoorVerifiesNobodyUntilItIsTakenBack(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.importNumbers("", "测试甲,", "测试乙,19900000555").Want(201)
		her := w.arrive(0, nil)
		neighbour := w.arrive(1, nil)
		w.wantTyped(1, confirmed(1), object{"replace": true}, "false []")
		w.wantTyped(0, confirmed(1), nil, "false [number_of_other]").Has("变迁里1栋1单元301")
		her.wantStatus("pending")
		neighbour.wantStatus("pending")

		w.Post(w.second, staffHomes+w.home(1)+"/owner-phone", object{"phone": confirmed(1), "take_back": true}).Want(422)
		for range 2 {
			w.wantTyped(1, confirmed(1), object{"take_back": true}, "false []")
			w.wantListedNumber(1, "19900000555")
		}
		her.wantStatus("verified")
		neighbour.wantStatus("pending")
	})
}

func TestAListThatHasANumberUnderTwoNamesVerifiesNeither(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		her := w.arrive(0, nil)
		w.importNumbers("?accept_valid=true", "测试甲,"+confirmed(1), "测试乙,", "测试丙,", "测试丁,", "测试戊,", "测试己,", ",",
			"测试新户,"+confirmed(1)).Want(201).Lacks("requests_verified")
		her.wantStatus("pending")
	})
}

func TestASellerIsNotVerifiedByHerNumberInTheBuyersRow(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		seller := w.arrive(0, object{"name": ""})
		w.wantTyped(0, confirmed(1), nil, "true []")
		w.importNumbers("", "测试买方,"+confirmed(1), "测试乙,", "测试丙,", "测试丁,").Want(201)
		seller.wantStatus("pending")
		w.wantTyped(0, confirmed(1), nil, "false [number_of_applicant]")
		seller.wantStatus("pending")

		w.arrive(1, nil)
		w.exec("UPDATE bindings SET was_reopened = 0") // as 0.6.0 stored them
		migration, err := os.ReadFile("../../model/migration/1000_listed_numbers.sql")
		apitest.Check(t, err)
		w.exec(string(migration[bytes.Index(migration, []byte("UPDATE bindings")):]))
		wantText(t, "reopened", fmt.Sprint(w.column("SELECT id FROM bindings WHERE was_reopened = 1")), "["+seller.request+"]")

		w.correct(0, "", object{"id": w.owner(0), "phone": ""})
		seller.ask(0, object{"name": "", "phone_code": w.Wechat.PhoneCode(seller.openID, confirmed(1))})
		w.wantTyped(0, confirmed(1), nil, "false [number_of_applicant]")
		seller.wantStatus("pending")
	})
}

func TestWhomTheOfficeTurnedAwayStaysWithTheClerk(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		ended := w.arrive(0, nil)
		ended.beDecided("verify", nil)
		ended.beDecided("end", object{"cause": "not_the_person", "reason": "不是本人"})
		refused := w.arrive(1, nil)
		refused.beDecided("reject", object{"reason": "不是本人"})
		w.Do("DELETE", refused.token, ownBindings+"/"+refused.request, nil).Want(204)
		for home, a := range []*answerer{ended, refused} {
			a.ask(home, nil)
			w.wantTyped(home, confirmed(home+1), nil, "false [number_of_applicant]")
			a.wantStatus("pending")
		}
	})
}

func TestGuessingLeavesARequestWithTheClerkAndTheNumberIsStored(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		guesser := w.arrive(0, nil)
		atPausedHome := w.arrive(1, nil)
		for i := range 9 {
			guesser.ask(1, object{"id_last6": fmt.Sprint(100000 + i)})
		}
		w.wantTyped(0, confirmed(1), nil, "false [number_of_applicant]")
		w.wantTyped(1, confirmed(2), nil, "false [number_of_applicant]")
		w.wantListedNumber(0, confirmed(1))
		atPausedHome.wantStatus("pending")

		w.Wait(24 * time.Hour)
		w.logStaffIn()
		w.wantTyped(1, confirmed(2), nil, "true []")
	})
}

func TestTypingAgainstHerOwnTapVerifiesHerOnce(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		for home := range 6 {
			a := &answerer{w: w, openID: fmt.Sprint("racer-", home)}
			a.token = w.Resident(a.openID)
			tap := func() object { return object{"phone_code": w.Wechat.PhoneCode(a.openID, confirmed(home))} }
			if hasAsked := home%2 == 0; hasAsked {
				a.ask(home, tap())
			}
			id := w.home(home)
			request := tap()
			var both sync.WaitGroup
			both.Go(func() { a.ask(home, request) })
			both.Go(func() { w.Post(w.clerk, staffHomes+id+"/owner-phone", object{"phone": confirmed(home)}).Want(200) })
			both.Wait()
			standing := w.column("SELECT status FROM bindings WHERE property_id = ? AND status <> 'ended'", id)
			wantText(t, "her bindings", fmt.Sprint(standing), "[verified]")
		}
	})
}

func TestTypingAsksWhereItCannotKnowAndARepeatChangesNothing(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		for _, phone := range []string{"0857-7221234", "1990000080", "199000008011", "没有", ""} {
			w.typeNumber(0, phone, nil).Want(422).Has("11 位手机号")
		}
		her := w.arrive(0, nil)
		w.wantTyped(0, confirmed(1), nil, "true []")
		w.wantTyped(0, confirmed(1), nil, "false []")
		w.wantMessage(her.token, "binding_verified")
		history := w.Get(w.clerk, staffHomes+w.home(0)+"/history").Want(200).Lacks(confirmed(1))
		wantText(t, "the history", columnOfItems(history, "reason"), "[上门登记电话]")
		logged := w.count("SELECT COUNT(*) FROM audit_log WHERE object_id = ? AND action LIKE '%correct'", w.home(0))
		wantText(t, "entries in the log", fmt.Sprint(logged), "1")

		w.typeNumber(0, "19900000556", nil).Code(409, "phone_listed")
		w.wantTyped(0, "19900000556", object{"replace": true}, "false []")
		her.wantStatus("ended")
		w.wantTyped(0, confirmed(1), object{"replace": true}, "true []")
		w.Post(w.second, staffHomes+w.home(0)+"/owner-phone", object{"phone": confirmed(9), "replace": true}).
			Code(409, "owner_bound")

		w.correct(1, "", object{"id": w.owner(1)}, object{"name": "测试共有人"})
		coOwner := w.arrive(1, object{"name": "测试共有人"})
		w.typeNumber(1, confirmed(2), nil).Want(422).Has("body.owner_id")
		w.typeNumber(1, confirmed(2), object{"owner_id": w.owner(0)}).Want(422).Has("body.owner_id")
		w.wantTyped(1, confirmed(2), object{"owner_id": w.page(1).Text("home", "owners", 1, "id")}, "true []")
		coOwner.wantStatus("verified")
		w.wantTyped(1, confirmed(9), object{"owner_id": w.owner(1)}, "false []")

		w.correct(2, "", object{"name": "金试县粮食局"})
		w.act(w.second, w.reportDeath(3, 1).Want(200).Text("id"), "confirm").Want(200)
		for _, home := range []int{2, 3, 6} {
			w.typeNumber(home, confirmed(9), nil).Code(409, "no_person_listed")
		}
	})
}

func TestANumberMarkedAsWrongIsWarnedOfAndVerifiesNobody(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.wantTyped(0, confirmed(1), nil, "false []")
		w.Do("PATCH", w.clerk, staffHomes+w.home(0)+"/number-marks", object{"wrong": true, "position": 0,
			"owner_id": w.owner(0), "version": w.page(0).At("home", "version")}).Want(204)
		her := w.arrive(0, nil)
		w.wantTyped(0, confirmed(1), nil, "false [number_marked_wrong]")
		her.wantStatus("pending")
	})
}

func TestTheSheetListsUnboundHomesAndNothingOfApplicants(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		estate := staffAPI + "estates/" + w.estates["变迁里"]
		wantReach := func(want string) {
			t.Helper()
			page := w.Get(w.clerk, estate+"/page").Want(200)
			audience := w.Get(w.clerk, staffAPI+"audience?owners=true&type=estate&id="+w.estates["变迁里"]).Want(200)
			wantText(t, "homes by phone, and not", fmt.Sprint(page.At("residents", "by_phone"),
				page.At("residents", "offline"), audience.At("offline_homes")), want)
		}
		wantReach("1 6 6") // one has a document number
		w.arrive(0, nil)
		w.arrive(1, object{"name": "测试冒名"})
		w.wantTyped(0, confirmed(1), nil, "true []")
		w.wantTyped(2, "19900004321", nil, "false []")
		w.correct(3, "", object{"name": "金试县粮食局"})
		wantReach("3 4 4")

		sheet := w.Get(w.clerk, estate+"/phone-sheet.pdf?building=1栋&unit=1单元").Want(200)
		wantPrinted(t, sheet, "请房主本人报手机号，看一下身份证", "1栋1单元301测试乙", "1栋1单元401测试丙4321",
			"金试县粮食局单位的房屋", "1栋1单元801名册上没有在世的产权人")
		for _, secret := range []string{"测试甲", "测试冒名", "0802", "1990000"} {
			if strings.Contains(printedWords(t, sheet), secret) {
				t.Errorf("the sheet shows %s", secret)
			}
		}
		w.Get(w.clerk, estate+"/phone-sheet.pdf?building=9栋").Code(422, "nobody_to_ask")
		w.Get(w.Staff(model.RoleGrid, apitest.Street), estate+"/phone-sheet.pdf").Want(403)
		wantText(t, "printings in the log", fmt.Sprint(w.count("SELECT COUNT(*) FROM audit_log WHERE action LIKE '%phone_sheet'")), "1")
	})
}

func TestAVoteSaysHowManyBallotsRestOnNumbersEnteredAfterItsPublication(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		early := w.arrive(0, nil)
		late := w.arrive(1, nil)
		w.wantTyped(0, confirmed(1), nil, "true []")
		w.wantTyped(2, confirmed(3), nil, "false []")
		w.Wait(time.Second)
		vote := w.openVote()
		roll := w.Get(w.clerk, staffMotion(vote)+"/tally").Want(200).At("roll")
		w.Wait(time.Second)

		earlyNumber := w.arrive(2, nil).wantStatus("verified")
		w.wantTyped(1, confirmed(2), nil, "true []")
		w.importNumbers("", "测试甲,", "测试乙,", "测试丙,", "测试丁,"+confirmed(4)).Want(201)
		newcomer := w.arrive(3, nil).wantStatus("verified")
		w.arrive(4, nil)
		w.wantTyped(4, confirmed(5), nil, "true []") // she does not vote
		w.correct(0, "", object{"id": w.owner(0), "share": "1/1"})
		for home, a := range []*answerer{early, late, earlyNumber, newcomer} {
			w.cast(a.token, vote, home, "agree").Want(200)
		}
		wantText(t, "the roll", fmt.Sprint(w.Get(w.clerk, staffMotion(vote)+"/tally").At("roll")), fmt.Sprint(roll))

		const said = "手机票中有2张，是凭表决发布后工作人员登记的电话核实身份的"
		w.Get(w.clerk, staffMotion(vote)+"/seal-preflight").Want(200).Has(said, `"homes":["1栋1单元301","1栋1单元501"]`)
		w.Get(w.clerk, staffMotion(w.poll)+"/seal-preflight").Want(200).Lacks("numbers_entered_later")
		w.closeAndVerify(vote, said)
		w.correct(1, "", object{"id": w.owner(1), "phone": ""})
		w.Do("DELETE", newcomer.token, ownBindings+"/"+newcomer.request, nil).Want(204)
		w.verifyResult(vote, said)
	})
}

func TestOneNumberOnTwoHomesJoinsNoHeads(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.correct(1, "", object{"id": w.owner(1), "name": "测试甲"})
		her := w.arrive(0, nil)
		first := *her
		her.ask(1, object{"name": "测试甲"})
		w.wantTyped(0, confirmed(1), nil, "true []")
		first.wantStatus("verified")
		her.wantStatus("pending")
		w.wantTyped(1, confirmed(1), nil, "true []")
		wantText(t, "heads", fmt.Sprint(len(w.voters(w.openVote()))), "7")
	})
}
