package journey

import (
	"testing"
	"time"
)

var takingBack = object{"take_back": true}

// bindByTypedNumber has a new account ask for a home without a name, and types its number for the listed owner.
func (w *namesOnly) bindByTypedNumber(home int) (a *answerer, number string) {
	w.t.Helper()
	a = w.arrive(home, object{"name": ""})
	number = confirmed(w.accounts)
	w.wantTyped(home, number, nil, "true []")
	return a, number
}

func (w *namesOnly) correctNumber(clerk string, home int, number string) {
	w.t.Helper()
	body := object{"owners": []any{object{"id": w.owner(home), "phone": number}}, "reason": "号码录错"}
	w.Do("PATCH", clerk, staffHomes+w.home(home), body).Want(200)
}

func TestEveryWayOfRemovingATypedNumberWithinADayEndsItsBinding(t *testing.T) {
	t.Parallel()
	const right = "19900000556"
	for way, remove := range map[string]func(w *namesOnly, number string){
		"taken back": func(w *namesOnly, number string) {
			w.wantTyped(0, number, takingBack, "false []").Has("解除", "表决票存疑").Lacks(number)
			w.wantTyped(0, number, takingBack, "false []").Has(`"unbound":[]`)
		},
		"replaced":                 func(w *namesOnly, _ string) { w.wantTyped(0, right, object{"replace": true}, "false []").Has("解除") },
		"corrected":                func(w *namesOnly, _ string) { w.correctNumber(w.clerk, 0, right) },
		"cleared":                  func(w *namesOnly, _ string) { w.correctNumber(w.clerk, 0, "") },
		"corrected by a colleague": func(w *namesOnly, _ string) { w.correctNumber(w.second, 0, right) },
		"replaced by a newer list": func(w *namesOnly, _ string) {
			w.importNumbers("?dry_run=true", "测试甲,"+right).Want(200).Has("绑定随之解除")
			w.wantDoubts()
			w.importNumbers("", "测试甲,"+right).Want(201)
		},
	} {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
				vote := w.openVote()
				stranger, number := w.bindByTypedNumber(0)
				w.cast(stranger.token, vote, 0, "agree").Want(200)
				agent := w.grant(stranger.token, vote, 0)
				w.Wait(time.Minute)

				remove(w, number)
				stranger.wantStatus("ended")
				w.wantMessage(stranger.token, "binding_ended", "社区改了这一户登记的手机号", "1栋1单元201")
				stranger.read("/me").Has(`"bindings":[]`, "ended_bindings")
				w.cast(stranger.token, vote, 0, "oppose").Want(403)
				w.cast(agent, vote, 0, "oppose").Want(403)
				w.wantDoubts("ballot impostor")
				w.page(0).Has(`"participation":"online"`)
			})
		})
	}
}

func TestTheActsOfATakenBackNumberAreDecidedLikeAnyDoubt(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		vote := w.openVote()
		plan := w.Post(w.clerk, lifts, w.variant(object{"sharing": object{"mode": "coefficient", "coefficients": object{
			"2": 50, "3": 100, "4": 110, "5": 120, "6": 130, "7": 140, "8": 150}}})).Want(201).Text("id")
		struck, first := w.bindByTypedNumber(0)
		upheld, second := w.bindByTypedNumber(1)
		replaced, third := w.bindByTypedNumber(2)
		for home, a := range []*answerer{struck, upheld, replaced} {
			w.cast(a.token, vote, home, "agree").Want(200)
		}
		agreement := "/api/v1/lift-plans/" + plan + "/agreement/" + w.home(0)
		w.Put(struck.token, agreement, object{"agreement_version": 1, "accept": true}).Want(200)
		w.Do("DELETE", struck.token, ownBindings+"/"+struck.request, nil).Want(204) // leaving hides nothing

		w.wantTyped(0, first, takingBack, "false []")
		w.Get(w.clerk, doubtsPath+"?status=open").Has("核实账号所凭的电话已撤回")
		w.strikeTogether(w.second, w.wantDoubts("ballot impostor", "signature impostor")...)
		w.wantTyped(1, second, takingBack, "false []")
		w.decideDoubt(w.second, w.wantDoubts("ballot impostor")[0], "stands").Want(200)
		w.wantTyped(2, third, takingBack, "false []")
		w.wantDoubts("ballot impostor")
		owner, _ := w.bindByTypedNumber(2)
		w.cast(owner.token, vote, 2, "oppose").Want(200)
		w.wantDoubts()
		w.wantTurnout(vote, 2)
		w.closeAndVerify(vote)
	})
}

func TestTheRightNumberVerifiesTheAccountAgainAndClearsItsDoubts(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		vote := w.openVote()
		her, number := w.bindByTypedNumber(0)
		w.cast(her.token, vote, 0, "agree").Want(200)
		askAgain := func() {
			her.ask(0, object{"phone_code": w.Wechat.PhoneCode(her.openID, number)})
		}
		for _, comeBack := range []func(){
			func() { w.wantTyped(0, number, nil, "true []") },
			func() {
				askAgain()
				her.wantStatus("pending")
				w.wantTyped(0, number, nil, "true []")
			},
			func() { w.correctNumber(w.clerk, 0, number) },
		} {
			w.wantTyped(0, number, takingBack, "false []")
			w.wantDoubts("ballot impostor")
			w.cast(her.token, vote, 0, "oppose").Want(403)
			comeBack()
			w.wantDoubts()
			w.wantBindings(her.token, 1)
			her.read("/me").Lacks("ended_bindings")
			w.cast(her.token, vote, 0, "agree").Want(200)
		}

		w.wantTyped(0, number, takingBack, "false []")
		askAgain()
		her.beDecided("verify", nil)
		w.wantDoubts()
	})
}

func TestANumberTypedAtTheWrongDoorStillVerifiesHerOwnHome(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		vote := w.openVote()
		her, number := w.bindByTypedNumber(0)
		w.cast(her.token, vote, 0, "agree").Want(200)
		w.wantTyped(0, number, takingBack, "false []")
		w.wantTyped(1, number, nil, "false []")
		her.ask(1, object{"phone_code": w.Wechat.PhoneCode(her.openID, number)}).wantStatus("verified")
		w.cast(her.token, vote, 1, "agree").Want(200)
		w.cast(her.token, vote, 0, "agree").Want(403)
		w.wantDoubts("ballot impostor")
	})
}

func TestATakenBackNumberTakesTheHomesThatWereAddedWithIt(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		const number = "19900000557"
		person := inventedPerson("丁")
		for _, home := range []int{1, 2} {
			w.correct(home, "", object{"name": person.name(), "document": person.document(), "phone": ""})
		}
		typeIt := func(more object) {
			w.Post(w.clerk, staffHomes+w.home(2)+"/owner-phone", withFields(object{"phone": number, "replace": true}, more)).
				Want(200)
		}
		typeIt(nil)
		token := w.Resident("stranger")
		request := object{"property_id": w.home(2), "name": "", "phone_code": w.Wechat.PhoneCode("stranger", number)}
		w.applyFor(token, request).Want(201).Has(`"status":"verified"`)
		w.addHomes(token, 1).Has(`"status":"verified"`)

		typeIt(takingBack)
		w.wantBindings(token, 0)
		typeIt(nil)
		w.wantBindings(token, 1)
		w.Get(token, otherHomesPath).Want(200).Has(w.home(1))
		w.addHomes(token, 1).Has(`"status":"verified"`)
	})
}

func TestOnlyABindingOfAFreshlyTypedNumberEndsWithoutASecondPerson(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		vote := w.openVote()
		imported := w.arrive(0, nil)
		w.importNumbers("", "测试甲,"+confirmed(1)).Want(201)
		w.correctNumber(w.clerk, 0, "19900000556")
		imported.wantStatus("verified")

		w.wantTyped(5, confirmed(2), nil, "false []")
		byDigits := w.arriveVerified()
		w.wantTyped(5, confirmed(2), takingBack, "false []").Has(`"unbound":[]`)
		byDigits.wantStatus("verified")

		her, number := w.bindByTypedNumber(1)
		w.cast(her.token, vote, 1, "agree").Want(200)
		w.correct(1, "?dry_run=true", object{"id": w.owner(1), "phone": ""}).Has("解除", "表决票存疑")
		end := staffAPI + "bindings/" + her.request + "/end"
		w.Post(w.clerk, end, object{"cause": "number_taken_back", "reason": "录错"}).Want(422)
		her.wantStatus("verified")

		w.Wait(24 * time.Hour)
		w.logStaffIn()
		w.typeNumber(1, number, takingBack).Want(422)
		w.correctNumber(w.clerk, 1, "19900000557")
		her.wantStatus("verified")
		w.wantDoubts()
	})
}

func TestACoOwnersNumberIsTypedAndTheBoundOwnerIsTold(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.correct(0, "", object{"id": w.owner(0)}, object{"name": "测试共有人"})
		ofFirst := object{"owner_id": w.owner(0)}
		ofSecond := object{"owner_id": w.page(0).Text("home", "owners", 1, "id")}
		first := w.arrive(0, nil)
		second := w.arrive(0, object{"name": "测试共有人"})
		w.wantTyped(0, confirmed(1), ofFirst, "true []")
		first.read("/inbox").Lacks("home_changed")

		w.clerk, w.second = w.second, w.clerk
		w.wantTyped(0, confirmed(2), ofSecond, "true []")
		second.wantStatus("verified").read("/inbox").Lacks("home_changed")
		w.wantMessage(first.token, "home_changed", "社区登记了您家一位房主的手机号", "1栋1单元201")
		w.typeNumber(0, confirmed(9), withFields(object{"replace": true}, ofFirst)).Code(409, "owner_bound")

		w.wantTyped(0, confirmed(2), withFields(object{"take_back": true}, ofSecond), "false []")
		second.wantStatus("ended")
		first.wantStatus("verified")
	})
}

func TestAFirstNumberIsNoChangedNumber(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.wantTyped(4, confirmed(4), nil, "false []")
		w.correct(3, "", object{"id": w.owner(3), "phone": confirmed(9)}, object{"name": "测试共有人"})
		w.Wait(time.Second)
		vote := w.openVote()
		w.Wait(time.Second)
		for home := range 5 {
			w.enterYes(vote, home, nil)
		}
		w.wantTyped(0, confirmed(0), nil, "false []")
		w.correctNumber(w.clerk, 1, confirmed(1))
		w.importNumbers("", "测试甲,", "测试乙,", "测试丙,"+confirmed(2)).Want(201)
		w.wantTyped(3, confirmed(3), object{"owner_id": w.page(3).Text("home", "owners", 1, "id")}, "false []")
		preflight := staffMotion(vote) + "/seal-preflight"
		w.Get(w.clerk, preflight).Want(200).Lacks("numbers_changed")

		w.wantTyped(4, confirmed(5), object{"replace": true}, "false []")
		w.Get(w.clerk, preflight).Want(200).Has(`"1 处房屋录入了纸质票，但在发布后改过电话`)
	})
}
