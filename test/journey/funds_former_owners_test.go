package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
)

// eachWillingSeller starts where 甲 has said 愿意 to a share of 50,000 yuan, and has signed nothing.
func eachWillingSeller(t *testing.T, test func(w *soldHome)) {
	t.Parallel()
	eachHouseholds(t, func(_ *testing.T, h *households) {
		w := &soldHome{households: h}
		w.seller = w.bindByDocument(0, "甲")
		w.books = &money{stairwell: w.stairwell, owners: []string{w.seller}, colleague: w.second, day: w.day(0)}
		w.books.plan = w.Post(w.clerk, lifts, fields{"unit_id": w.unit, "title": "方案一", "cost_fen": 200_000_00,
			"sharing": fields{"mode": "area"}}).Want(201).Text("id")
		w.share = w.sayWilling(w.seller, 0)
		w.books.pledged(1, 50_000_00)
		test(w)
	})
}

func (w *soldHome) sayWilling(token string, home int) (pledge string) {
	return w.Put(token, "/api/v1/lift-plans/"+w.books.plan+"/pledges/"+w.home(home),
		fields{"plan_version": 1, "sources": []any{source("cash", 50_000_00)}}).Want(200).Text("id")
}

func (w *soldHome) upgradeIntentions() {
	for _, step := range w.DataUpgrades().Steps {
		if step.Name == "lapse the unsigned pledges of former owners" {
			apitest.Check(w.T, step.Run(w.T.Context()))
		}
	}
}

func (w *households) revertLastEnding(home int) {
	w.T.Helper()
	w.act(w.clerk, w.endings(home).Text("items", 0, "id"), "revert").Want(200)
}

func TestASellersYesDoesNotPassWithTheHome(t *testing.T) {
	t.Parallel()
	for name, sell := range map[string]func(*soldHome){
		"sold":           func(w *soldHome) { w.transfer(0, "", "戊") },
		"sold last week": func(w *soldHome) { w.sellDaysAgo(0, 7) },
		"inherited":      func(w *soldHome) { w.passOn(0, "inheritance", "戊") },
		"corrected":      func(w *soldHome) { w.correct(0, "", inventedPerson("戊").asOwner()...) },
		"imported":       func(w *soldHome) { w.Upload(w.clerk, importsPath, "list.csv", householdList("戊")).Want(201) },
		"sold under an earlier release": func(w *soldHome) {
			w.transfer(0, "", "戊")
			w.exec("UPDATE pledges SET lapse = '', lapsed_by = ''")
			w.forgetPayers()
			w.books.pledged(2, 100_000_00)
			w.upgradeIntentions()
		},
		"entered under an earlier release": func(w *soldHome) {
			w.exec("UPDATE pledges SET resident_id = '', as_owner = 0, payer = '' WHERE id = ?", w.share)
			w.upgradeIntentions()
			w.books.pledged(2, 100_000_00)
			w.transfer(0, "", "戊")
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachWillingSeller(t, func(w *soldHome) {
				w.sayWilling(w.bindByDocument(1, "乙"), 1)
				sell(w)
				buyer := w.bindByDocument(0, "戊")
				w.books.pledged(1, 50_000_00) // the neighbour's
				w.Get(w.clerk, pledges+"/"+w.share).Want(200).Has(`"lapsed_because":"owner_left"`)
				w.mine(buyer).Has(`"total":0`)
				w.Get(buyer, "/api/v1/pledges/"+w.share+"/certificate.pdf").Want(404)
				w.Get(w.clerk, pledges+"/"+w.share+"/certificate.pdf").Code(409, "nothing_to_certify")
				w.wantPhoneSteps(buyer, "answer_share 50000")

				w.wantCertificate(buyer, w.sayWilling(buyer, 0), "测试戊 -测试甲")
				w.books.pledged(2, 100_000_00)
			})
		})
	}
}

func TestASaleThatIsTakenBackRestoresTheSellersYesAndEndsTheBuyers(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		w.transfer(0, "", "戊")
		w.books.pledged(0, 0)
		w.revertLastEnding(0)
		w.books.pledged(1, 50_000_00)
		w.wantCertificate(w.seller, w.share, "测试甲")

		w.sayWilling(w.sell(), 0)
		w.revertLastEnding(0)
		w.books.pledged(0, 0)
		w.mine(w.seller).Has(`"total":0`)
		w.wantPhoneSteps(w.seller, "answer_share 50000")
	})
}

func TestAnImportThatIsTakenBackRestoresTheSellersYes(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		id := w.Upload(w.clerk, importsPath, "list.csv", householdList("戊")).Want(201).Text("id")
		w.books.pledged(0, 0)
		w.Post(w.clerk, importsPath+"/"+id+"/revert", fields{"reason": "导错了"}).Want(200)
		w.books.pledged(1, 50_000_00)
	})
}

func TestABuyerDoesNotReadThatTheSellerChangedHisMind(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		intents := "/api/v1/units/" + w.unit + "/lift-intents"
		w.Put(w.seller, intents+"/"+w.home(0),
			fields{"stance": "against", "will_pay": "no", "plan_id": w.books.plan, "plan_version": 1}).Want(200)
		buyer := w.sell()
		w.mine(buyer).Has(`"total":0`)
		w.Get(buyer, intents).Want(200).Has(`"mine":[]`)
		w.wantPhoneSteps(buyer, "answer_share 50000")
	})
}

func TestAYesEndsWithItsAuthorsDeathOrSaleThoughACoOwnerStays(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		w.act(w.second, w.reportDeath(0, 0).Text("id"), "confirm").Want(200)
		w.books.pledged(0, 0)

		w.sayWilling(w.bindByDocument(1, "乙"), 1)
		w.correct(1, "", fields{"id": w.owner(1)}, inventedPerson("戊").asOwner()[0]) // 丙 goes
		w.books.pledged(1, 50_000_00)
		w.correct(1, "", fields{"id": w.page(1).Text("home", "owners", 1, "id")}) // 乙 goes
		w.books.pledged(0, 0)
	})
}

func TestASignedOrFullyPaidShareStaysWithTheHome(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		w.books.receive(w.share, 50_000_00, "WHOLE")
		w.signOnPhone(w.bindByDocument(1, "乙"), w.books.plan, 1).Want(200)
		w.transfer(0, "", "戊")
		w.transfer(1, "", "戊")
		w.books.pledged(2, 100_000_00)
	})
}

func TestMoneyOnASellersYesCountsWhenTheBuyerSigns(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		w.books.receive(w.share, 1_000_00, "PART")
		buyer := w.sell()
		w.books.pledged(0, 0)
		w.wantCertificate(w.clerk, w.share, "测试甲 PART -测试戊")
		w.signOnPhone(buyer, w.books.plan, 0).Want(200)
		wantAt(w.T.(*testing.T), w.mine(buyer), float64(49_000_00), "items", 0, "to_come_fen")
	})
}

func TestASellerWhoAgreesToKeepHisYesIsCountedAgain(t *testing.T) {
	eachWillingSeller(t, func(w *soldHome) {
		former := w.owner(0)
		w.sell()
		w.namePayer(pledges+"/"+w.share, former).Want(200)
		w.books.pledged(1, 50_000_00)
	})
}

func TestAnEnteredSurveyAnswerIsReadOnlyByTheOwnersOfItsTime(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(_ *testing.T, w *households) {
		id := w.survey("变迁里", object{"questions": consentAndRate, "anonymous": false})
		enter := func(home int) {
			w.Put(w.clerk, staffAPI+"surveys/"+id+"/responses/"+w.home(home),
				object{"visit": "answered", "relation": "owner", "answers": object{"c": false}}).Want(200)
			w.Wait(time.Second)
		}
		read := func(token string) apitest.Answer { return w.Get(token, "/api/v1/surveys/"+id).Want(200) }
		const shown = "entered_consent"
		seller := w.bindByDocument(0, "甲")
		enter(0)
		read(seller).Has(shown)

		w.passOn(0, "sale", "戊")
		buyer := w.bindByDocument(0, "戊")
		read(buyer).Has(`"answered":true`).Lacks(shown)
		w.Post(buyer, ownEntries+"/"+w.Get(w.clerk, staffHomes+w.home(0)+"/entries").Text("items", 0, "id")+"/denial", nil).Want(404)
		w.Get(seller, "/api/v1/surveys/"+id).Want(404)
		w.revertLastEnding(0)
		read(seller).Has(shown)

		w.passOn(0, "sale", "戊")
		enter(0)
		read(w.bind("second buyer", w.home(0), "owner")).Has(shown)
		w.revertLastEnding(0)
		read(seller).Lacks(shown)

		stays := w.bindByDocument(1, "乙")
		enter(1)
		w.correct(1, "", fields{"id": w.owner(1)}, inventedPerson("戊").asOwner()[0])
		read(stays).Has(shown)
		read(w.bind("newcomer", w.home(1), "owner")).Lacks(shown)
	})
}
