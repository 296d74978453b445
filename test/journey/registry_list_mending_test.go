package journey

import (
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// applyAsOwner makes a request that has to wait, and returns the account and the request's path.
func (w *households) applyAsOwner(account string, home int, body map[string]any) (token, path string) {
	w.T.Helper()
	token = w.Resident(account)
	body["property_id"] = w.home(home)
	body["relation"] = "owner"
	body["privacy_version"] = w.Get("", "/api/v1/public/privacy").Text("version")
	got := w.Post(token, "/api/v1/me/bindings", body).Want(201)
	if got.Text("status") != "pending" || strings.Contains(string(got.Raw), "digits") {
		w.T.Fatalf("the applicant reads %s", got.Raw)
	}
	return token, "/api/v1/staff/bindings/" + got.Text("id")
}

// mend answers why the list lacks an applicant; more are pairs of a field and its value.
func (w *households) mend(clerk, request, list string, more ...any) apitest.Answer {
	body := map[string]any{"list": list, "reason": "已核对房产证"}
	if list == "sold" {
		body["transferred_on"] = w.day(-400)
	}
	for i := 0; i < len(more); i += 2 {
		body[more[i].(string)] = more[i+1]
	}
	return w.Post(clerk, request+"/verify", body)
}

func (w *households) wantListed(home int, want string) {
	w.T.Helper()
	got := w.Post(w.clerk, staffHomes+w.home(home)+"/reveal", map[string]any{"reason": "核对"}).Want(200)
	var names []string
	for i := range got.Items("owners") {
		names = append(names, got.Text("owners", i, "name"))
	}
	if strings.Join(names, " ") != want {
		w.T.Errorf("the list names %v, want %s", names, want)
	}
}

func (w *households) wantUnlisted(want float64) {
	w.T.Helper()
	got := w.Get(w.clerk, "/api/v1/staff/bindings?queue=unlisted").Want(200).Number("total")
	hasTask := strings.Contains(string(w.Get(w.clerk, "/api/v1/staff/todo").Want(200).Raw), "bindings_unlisted")
	if got != want || hasTask != (want > 0) {
		w.T.Errorf("%v unlisted owners (task: %t), want %v", got, hasTask, want)
	}
}

func TestMendingTheClerkCanCallWhomTheListCannotMatch(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.correct(0, "", map[string]any{"id": w.owner(0), "document": "", "phone": ""})
		token, request := w.applyAsOwner("owner", 0,
			map[string]any{"name": "测试甲", "id_last6": "123456", "contact_phone": "19900000555"})
		if queue := w.Get(w.clerk, "/api/v1/staff/bindings").Want(200); strings.Contains(string(queue.Raw), "测试甲") {
			t.Errorf("the masked queue names her: %s", queue.Raw)
		}
		w.Get(w.clerk, request).Want(200).Has(`"name":"测试甲"`, `"phone":"19900000555"`, `"no_document":true`, `"proven":false`)

		w.Post(w.clerk, request+"/verify", map[string]any{"seen": "photo"}).Want(422)
		w.Post(w.clerk, request+"/verify?dry_run=true", nil).Want(422)
		w.Post(w.clerk, request+"/verify", map[string]any{"seen": "video"}).Want(200)
		w.Get(w.Staff(model.RoleAuditor, apitest.Street), "/api/v1/staff/audit").Want(200).Has("申请人的姓名、电话", "视频核对")
		w.cast(token, w.openVote(), 0, "agree").Want(200)
		w.Get(w.clerk, request).Code(409, "binding_decided")
		w.Get(w.clerk, "/api/v1/staff/bindings?queue=decided").Want(200).Has(`"total":1`)
		w.wantUnlisted(0)
	})
}

func TestMendingOneClerkCorrectsANameWhoseDigitsMatched(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		other, _ := w.claim("other", 1, "乙", "document", "verified")
		token, request := w.applyAsOwner("owner", 1, map[string]any{"name": "测试饼", "id_last6": inventedPerson("丙").document()[12:]})
		if file := w.Get(w.clerk, request).Want(200); file.At("owners", 1, "digits_match") != true || file.At("owners", 0, "proven") != false {
			t.Errorf("the clerk reads %s", file.Raw)
		}
		w.mend(w.clerk, request, "misspelt", "seen", "photo", "owner_id", w.owner(1)).Want(422)
		w.Post(w.clerk, request+"/verify?dry_run=true", map[string]any{"list": "misspelt", "reason": "试"}).Want(200)
		w.wantListed(1, "测试乙 测试丙")
		w.mend(w.clerk, request, "misspelt", "seen", "photo").Want(200).Has(`"status":"verified"`, `"proof":"document"`)
		w.mend(w.clerk, request, "misspelt").Code(409, "binding_decided")
		w.wantListed(1, "测试乙 测试饼")
		w.cast(token, motion, 1, "agree").Want(200)
		w.Get(other, "/api/v1/inbox").Has("改了名册上您家的产权人")

		// She was verified against the corrected name, so correcting her number as well is no sale.
		her := w.page(1).Text("home", "owners", 1, "id")
		w.correct(1, "", map[string]any{"id": w.owner(1)}, map[string]any{"id": her, "document": inventedPerson("己").document()})
		w.Get(token, "/api/v1/me").Has(`"status":"verified"`)
	})
}

func TestMendingNeedsASecondPersonWhereSomethingIsAtStake(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		list, listed string
		stake        func(*households)
	}{
		"nothing":       {"sold", "测试戊", nil},
		"a bound owner": {"sold", "测试戊", func(w *households) { w.claim("seller", 0, "甲", "document", "verified") }},
		"a vote":        {"co_owner", "测试甲 测试戊", func(w *households) { w.openVote() }},
		"a lift":        {"misspelt", "测试戊", func(w *households) { w.Post(w.clerk, lifts, w.variant(nil)).Want(201) }},
	} {
		t.Run(name, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				// A typed number proves nothing, even the listed one.
				token, request := w.applyAsOwner("new", 0, map[string]any{"name": "测试戊", "contact_phone": inventedPerson("甲").phone()})
				if c.stake != nil {
					c.stake(w)
					first := w.mend(w.clerk, request, c.list).Want(200)
					first.Has(`"status":"pending"`, `"needs_second":true`)
					w.Get(token, "/api/v1/me").Has(`"in_review":true`)
					w.mend(w.clerk, request, c.list).Code(409, "ending_waiting")
					w.act(w.clerk, first.Text("ending_id"), "confirm").Code(403, "own_ending")
					w.mend(w.second, request, c.list, "name", "测试己").Code(409, "ending_waiting")
					w.wantListed(0, "测试甲")
				}
				w.mend(w.second, request, c.list).Want(200).Has(`"status":"verified"`)
				w.wantListed(0, c.listed)
				w.Upload(w.clerk, importsPath, "list.csv", householdList("甲")).Want(201) // the old list undoes nothing
				w.wantListed(0, c.listed)
				w.wantUnlisted(0)
			})
		})
	}
}

func TestMendingOneClerkNamesTheOwnerOfANamelessHome(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		list := "小区名称,楼栋,单元,房号,楼层,专有部分面积,产权人\n变迁里,1栋,1单元,601,6,80,\n"
		w.Upload(w.clerk, importsPath+"?accept_valid=true", "list.csv", []byte(list)).Want(201)
		w.stairwell = w.street.stairwell("变迁里")
		motion := w.openVote()
		token, request := w.claim("new", 4, "戊", "document", "pending")
		w.mend(w.clerk, request, "misspelt", "seen", "photo").Want(422)
		w.mend(w.clerk, request, "misspelt").Want(200).Has(`"status":"verified"`)
		w.wantListed(4, "测试戊")
		w.cast(token, motion, 3, "agree").Want(200) // two of the five homes are one voter
	})
}

func TestMendingOneClerkCorrectsANameWhosePhoneMatched(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.openVote()
		code := w.Wechat.PhoneCode("owner", inventedPerson("甲").phone())
		_, request := w.applyAsOwner("owner", 0, map[string]any{"name": "测试佳", "phone_code": code})
		w.mend(w.clerk, request, "misspelt").Want(200).Has(`"status":"verified"`)
		w.wantListed(0, "测试佳")
	})
}

func TestMendingACoOwnerVotesOnceTheRollIsCorrected(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		token, request := w.claim("new", 0, "戊", "document", "pending")
		ending := w.mend(w.clerk, request, "co_owner").Want(200).Text("ending_id")
		w.act(w.second, ending, "confirm").Want(200).Has("提出名册更正")
		w.cast(token, motion, 0, "agree").Want(403)
		corrections := "/api/v1/staff/motions/" + motion + "/roll-corrections"
		w.Post(w.clerk, corrections+"/"+w.Get(w.clerk, corrections).Text("items", 0, "id")+"/apply", nil).Want(200)
		w.cast(token, motion, 0, "agree").Want(200)
	})
}

func TestMendingRefusesWhatCannotBeMeant(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		_, request := w.claim("new", 1, "戊", "document", "pending")
		w.mend(w.clerk, request, "misspelt").Want(422).Has("哪一位")
		w.mend(w.clerk, request, "co_owner", "name", "测试乙").Want(422).Has("同名")
		w.mend(w.clerk, request, "co_owner", "document", "522424195013019001").Want(422).Has("证件号码有误")
		w.mend(w.clerk, request, "sold", "transferred_on", w.day(1)).Want(422).Has("不能晚于今天")
		w.Post(w.clerk, request+"/verify", map[string]any{"list": "sold", "reason": "新证"}).Want(422).Has("过户日期")
		w.mend(w.clerk, request, "sold", "staying_ids", []string{w.owner(1)},
			"name", "测试戊", "document", inventedPerson("戊").document(), "phone", inventedPerson("戊").phone()).Want(200)
		w.wantListed(1, "测试乙 测试戊")

		w.openVote()
		_, request = w.claim("late", 0, "戊", "document", "pending")
		ending := w.mend(w.clerk, request, "sold").Want(200).Text("ending_id")
		w.transfer(0, "", "己")
		w.act(w.second, ending, "confirm").Code(409, "property_changed")
		w.wantListed(0, "测试己")
	})
}

// eachUnlistedBuyer runs with 甲 on the list, a lift plan, and 戊 passed as the owner without an answer.
func eachUnlistedBuyer(t *testing.T, test func(w *soldHome, buyer, request string)) {
	eachHouseholds(t, func(t *testing.T, h *households) {
		w := &soldHome{households: h}
		buyer, request := w.claim("buyer", 0, "戊", "document", "pending")
		w.Post(w.clerk, request+"/verify", nil).Want(200).Has(`"status":"verified"`)
		w.wantUnlisted(1)
		w.books = &money{stairwell: w.stairwell, owners: []string{buyer}, colleague: w.second, day: w.day(0)}
		w.books.plan = w.Post(w.clerk, lifts, map[string]any{"unit_id": w.unit, "title": "方案一", "cost_fen": 181_176_00,
			"sharing": map[string]any{"mode": "area"}}).Want(201).Text("id")
		test(w, buyer, request)
	})
}

func (w *soldHome) signAndPay(token string) {
	w.books.owners = []string{token}
	w.books.signs(0, 1).Want(200)
	w.share = w.mine(token).Text("items", 0, "id")
	w.makeDue(w.share)
	w.books.receive(w.share, 45_294_00, "PAID")
	w.Wait(time.Second)
}

// storeUnderListedOwner makes the vouchers what 0.3.0 stored.
func (w *soldHome) storeUnderListedOwner() {
	seller := w.owner(0)
	apitest.Check(w.T, store.Tx(w.T.Context(), w.DB, func(tx *gorm.DB) error {
		return tx.Exec("UPDATE vouchers SET payer = ?", seller).Error
	}))
}

func TestMendingHerStoredPaymentStaysHersWhenSheLeaves(t *testing.T) {
	t.Parallel()
	for _, how := range []string{"sells", "moves out"} {
		t.Run(how, func(t *testing.T) {
			eachUnlistedBuyer(t, func(w *soldHome, buyer, request string) {
				w.signAndPay(buyer)
				w.storeUnderListedOwner()
				if how == "sells" {
					w.transfer(0, "", "己")
				} else {
					w.Do("DELETE", buyer, strings.Replace(request, "/staff/", "/me/", 1), nil).Want(204)
				}
				w.Wait(time.Second)
				w.wantCertificate(w.clerk, w.share, "测试戊 PAID -甲 -测试己")
				w.wantCertificate(buyer, w.share, "测试戊 PAID -甲 -测试己")
			})
		})
	}
}

func (w *soldHome) mendTogether(request, list string) {
	w.mend(w.clerk, request, list).Want(200)
	w.mend(w.second, request, list).Want(200)
}

func TestMendingNoCertificateNamesTheSellerForTheBuyersMoney(t *testing.T) {
	t.Parallel()
	for name, mend := range map[string]func(*soldHome, string){
		"sold":     func(w *soldHome, request string) { w.mendTogether(request, "sold") },
		"misspelt": func(w *soldHome, request string) { w.mendTogether(request, "misspelt") },
		"by hand":  func(w *soldHome, _ string) { w.transfer(0, "", "戊") },
		"by import": func(w *soldHome, _ string) {
			w.Upload(w.clerk, importsPath, "list.csv", householdList("戊")).Want(201)
		},
		"stored under the seller": func(w *soldHome, request string) {
			w.storeUnderListedOwner()
			w.wantCertificate(w.clerk, w.share, "测试戊 PAID -甲")
			w.mendTogether(request, "sold")
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachUnlistedBuyer(t, func(w *soldHome, buyer, request string) {
				w.signAndPay(buyer)
				w.wantCertificate(buyer, w.share, "测试戊 PAID -甲")
				w.wantCertificate(w.clerk, w.share, "测试戊 PAID -甲")
				mend(w, request)
				w.wantCertificate(buyer, w.share, "测试戊 PAID -甲")
				w.wantCertificate(w.clerk, w.share, "测试戊 PAID -甲")
				w.wantUnlisted(0)
				w.Get(buyer, "/api/v1/me").Has(`"status":"verified"`)
				w.Get(w.clerk, "/api/v1/staff/doubts").Want(200).Has(`"total":0`)
				_, seller := w.claim("seller", 0, "甲", "document", "pending")
				if wasOwner := w.Get(w.clerk, seller).At("was_owner"); wasOwner != (name != "misspelt") {
					w.T.Errorf("was_owner is %v", wasOwner)
				}
			})
		})
	}
}

func TestMendingACertificateNamesNobodyWhileThePayerIsInDoubt(t *testing.T) {
	t.Parallel()
	eachUnlistedBuyer(t, func(w *soldHome, _, request string) {
		former := w.owner(0)
		seller, _ := w.claim("seller", 0, "甲", "document", "verified")
		w.signAndPay(seller)
		w.wantCertificate(w.clerk, w.share, "本户（交款人未登记） PAID -甲 -戊")
		w.mendTogether(request, "sold")
		w.wantCertificate(w.clerk, w.share, "测试戊 PAID -甲")

		var voucher string
		apitest.Check(w.T, w.DB.Read(w.T.Context()).Raw("SELECT id FROM vouchers").Scan(&voucher).Error)
		w.namePayer("/api/v1/staff/receipts/"+voucher, former).Want(200)
		w.wantCertificate(w.clerk, w.share, "测试甲 PAID -戊")
	})
}

func TestMendingASaleStoresHerNumberAndCorrectsTheRoll(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		seller, _ := w.claim("seller", 0, "甲", "document", "verified")
		motion := w.openVote()
		w.cast(seller, motion, 0, "oppose").Want(200)
		buyer, request := w.applyAsOwner("buyer", 0, object{"name": "测试戊", "contact_phone": "19900000555"})
		answer := object{"list": "sold", "reason": "新证", "transferred_on": w.day(-400), "phone": "19900000555",
			"correct_rolls": true}
		w.Post(w.clerk, request+"/verify?dry_run=true", answer).Want(200).Has("199****0555 存入名册", "一并更正表决名册", "1 张票不再计入")
		ending := w.Post(w.clerk, request+"/verify", answer).Want(200).Text("ending_id")
		corrections := staffMotion(motion) + "/roll-corrections"
		w.Get(w.clerk, corrections).Want(200).Has(`"total":0`)
		w.act(w.clerk, ending, "confirm").Code(403, "own_ending")

		w.act(w.second, ending, "confirm").Want(200)
		w.Get(w.clerk, corrections).Want(200).Has(`"total":1`, `"status":"applied"`)
		w.revealBuilding(w.clerk).Has(`"name":"测试戊","phones":["19900000555"]`)
		w.cast(seller, motion, 0, "oppose").Want(403)
		w.cast(buyer, motion, 0, "agree").Want(200)

		for i := range w.endings(0).Items("items") {
			if all := w.endings(0); all.Text("items", i, "kind") == "sale" {
				w.act(w.clerk, all.Text("items", i, "id"), "revert").Want(200).Has("提出名册更正")
			}
		}
		wantInText(t, w.revealBuilding(w.clerk).Raw, "-19900000555 "+inventedPerson("甲").phone())
		w.Post(w.second, corrections+"/"+w.Get(w.clerk, corrections).Text("items", 1, "id")+"/apply", nil).Want(200)
		w.cast(buyer, motion, 0, "agree").Want(403)
	})
}

func TestMendingCorrectsNoMoreOfARollThanTwoHaveSeen(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		list, want string
		soldOn     int
		area       float64
	}{
		"a co-owner":              {"co_owner", "一并更正表决名册", 0, 80},
		"a sale after publishing": {"sold", "名册不变", 0, 80},
		"an area changed as well": {"sold", "提出名册更正", -9, 800},
	} {
		t.Run(name, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				motion := w.openVote()
				w.Do("PATCH", w.clerk, staffHomes+w.home(0), object{"area_m2": c.area, "reason": "新证"}).Want(200)
				token, request := w.claim("new", 0, "戊", "document", "pending")
				more := []any{"correct_rolls", true}
				if c.list == "sold" {
					more = append(more, "transferred_on", w.day(c.soldOn))
				}
				w.mend(w.clerk, request, c.list, more...).Want(200)
				w.mend(w.second, request, c.list, more...).Want(200).Has(c.want)
				w.cast(token, motion, 0, "agree").Want(map[string]int{"co_owner": 200, "sold": 403}[c.list])
			})
		})
	}
}

func TestMendingFillsOnlyAMissingNumber(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.openVote()
		_, request := w.applyAsOwner("owner", 0, object{"name": "测试甲", "contact_phone": "19900000555"})
		w.Get(w.clerk, request).Has(`"no_phone":false`)
		w.mend(w.clerk, request, "misspelt", "phone", "19900000555").Want(422)
		w.correct(0, "", object{"id": w.owner(0), "phone": ""})
		w.Get(w.clerk, request).Has(`"no_phone":true`)
		w.mend(w.clerk, request, "misspelt", "phone", "1990").Want(422)
		w.mend(w.clerk, request, "misspelt", "phone", "19900000555").Want(200).Has(`"status":"verified"`)
		w.revealBuilding(w.clerk).Has(`"name":"测试甲","phones":["19900000555"]`)
	})
}
