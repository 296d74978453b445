package journey

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
	"gongdi/service/doubts"
	"gongdi/service/evidence/evidencetest"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// storeStrike stores a proposal to strike all that an ending has put in doubt, as an upgraded database may hold one.
func (w *households) storeStrike(ending string) (string, error) {
	w.T.Helper()
	clerk := model.Caller{Kind: model.StaffSession, ID: w.Get(w.clerk, staffAPI+"session").Want(200).Text("id"),
		Role: model.RoleStreet, AreaCode: apitest.Street}
	request := endings.Request{Kind: registry.KindStrike, SubjectID: ending, Reason: "已核实"}
	strike, err := w.Endings.Submit(w.T.Context(), clerk, request, false)
	if err != nil {
		return "", err
	}
	return strike.ID, nil
}

// strikeBallotIn has two people strike the one doubted ballot of a motion.
func (w *households) strikeBallotIn(motion string) {
	w.T.Helper()
	list := w.Get(w.clerk, doubtsPath+"?status=open&motion_id="+motion).Want(200).Has(`"total":1`)
	decide := doubtsPath + "/" + list.Text("items", 0, "id") + "/decide"
	ruling := fields{"outcome": "struck", "reason": "已核实"}
	w.Post(w.clerk, decide, ruling).Want(202)
	w.Post(w.Staff(model.RoleStreet, apitest.Street), decide, ruling).Want(200).Has(`"status":"struck"`)
}

func TestDepartureOfAStrangerWithTheOwnersOldPhone(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion, plan := w.openVote(), w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		owner, _ := w.claim("owner", 0, "甲", "document", "verified")
		stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
		sign := func(token string) apitest.Answer {
			return w.Put(token, "/api/v1/lift-plans/"+plan+"/agreement/"+w.home(0), map[string]any{"agreement_version": 1, "accept": true})
		}
		w.cast(owner, motion, 0, "oppose").Want(200)
		w.cast(stranger, motion, 0, "agree").Want(200)
		sign(stranger).Want(200)
		agent, pledge := w.grant(stranger, motion, 0), w.page(0).Text("pledges", 0, "id")

		newPhone := map[string]any{"id": w.owner(0), "phone": "19900000799"}
		w.correct(0, "?dry_run=true", newPhone).Has("凭原电话号码绑定")
		why := map[string]any{"reason": "号码已易主", "cause": "not_the_person"}
		w.Post(w.clerk, binding+"/end?dry_run=true", why).Want(200).Has("投票委托", "表决票存疑", "签字存疑")
		ending := w.Post(w.clerk, binding+"/end", why).Want(200).Text("id")
		w.wantDoubts()
		w.act(w.clerk, ending, "confirm").Want(403)
		w.cast(stranger, motion, 0, "agree").Want(200)
		w.act(w.second, ending, "confirm").Want(200)
		w.Post(w.clerk, binding+"/end", why).Code(409, "binding_ended")

		w.cast(stranger, motion, 0, "oppose").Want(403)
		w.cast(agent, motion, 0, "oppose").Want(403)
		sign(stranger).Want(404)
		w.Get(stranger, "/api/v1/motions/"+motion).Want(404)
		w.Post(stranger, "/api/v1/pledges/"+pledge+"/withdraw", nil).Want(404)
		w.Get(stranger, "/api/v1/me").Has(`"bindings":[]`, "ended_bindings")
		w.Get(stranger, "/api/v1/inbox").Has("binding_ended")
		w.Get(owner, "/api/v1/inbox").Has("不再把另一个人")
		w.claim("stranger", 0, "甲", "document", "pending")
		w.claim("same phone", 0, "甲", "phone", "pending")
		w.Get(w.clerk, "/api/v1/staff/bindings?status=pending").Has(`"ended_before":true`)
		w.page(0).Has(`"participation":"online"`)

		strike, err := w.storeStrike(ending)
		apitest.Check(t, err)
		w.act(w.second, strike, "confirm").Want(200).Has("作废本户在表决")
		w.page(0).Has(`"participation":"none"`, `"status":"withdrawn"`)
		w.wantDoubts()
		if _, err := w.storeStrike(ending); !errors.Is(err, doubts.ErrNothingToStrike) {
			t.Errorf("a second strike gives %v", err)
		}
		w.cast(owner, motion, 0, "oppose").Want(200)

		w.act(w.clerk, ending, "revert").Code(409, "ending_built_on")
		w.actTogether(strike, "revert").Has("元随之恢复")
		w.actTogether(ending, "revert")
		w.cast(stranger, motion, 0, "agree").Want(200)
		w.Get(agent, "/api/v1/me/grants").Has(`"status":"active"`)
		w.Post(stranger, "/api/v1/pledges/"+pledge+"/withdraw", nil).Code(409, "agreement_signed")
		w.correct(0, "", newPhone)
		page := w.page(0)
		for i := range page.Items("bindings") {
			isStranger := strings.HasSuffix(binding, page.Text("bindings", i, "id"))
			if page.At("bindings", i, "on_old_phone") != isStranger {
				t.Errorf("on the old phone: %s", page.Raw)
			}
		}
		page.Has(`"on_old_phone":true`)
	})
}

func TestDepartureLeavesAVerdictUndeterminedAndASealedOneAlone(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		sealed, running := w.openVote(), w.openVote()
		stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
		neighbour, _ := w.claim("neighbour", 2, "丁", "document", "verified")
		for _, motion := range []string{sealed, running} {
			w.cast(stranger, motion, 0, "agree").Want(200)
			w.cast(neighbour, motion, 2, "agree").Want(200)
		}
		const motions = "/api/v1/staff/motions/"
		w.Post(w.clerk, motions+sealed+"/close", map[string]any{"reason": "都投了"}).Want(200)
		w.Do("DELETE", stranger, strings.Replace(binding, "staff", "me", 1), nil).Want(204) // moving out shields nothing
		w.Post(w.clerk, "/api/v1/staff/bindings/"+w.page(0).Text("past_bindings", 0, "id")+"/end",
			map[string]any{"reason": "冒用", "cause": "not_the_person"}).Want(200)
		w.strikeBallotIn(running)
		w.Get(w.clerk, doubtsPath+"?status=open").Has(sealed, `"total":1`)
		w.Post(w.clerk, motions+running+"/close", map[string]any{"reason": "都投了"}).Want(200)
		w.Get(w.clerk, motions+sealed+"/tally").Has(`"outcome":"passed"`)
		w.Get(w.clerk, motions+running+"/tally").Has(`"outcome":"undetermined"`)
		bundle := w.Get(w.clerk, motions+running+"/evidence.zip").Want(200).Raw
		if report, err := evidencetest.Verify(bytes.NewReader(bundle), int64(len(bundle)), nil); err != nil || len(report.Findings) > 0 {
			t.Errorf("%+v, %v", report, err)
		}
		printed := ""
		for _, page := range papertest.Pages(t, w.Get(w.clerk, motions+running+"/result.pdf").Want(200).Raw) {
			for _, text := range page {
				printed += text.Text
			}
		}
		if !strings.Contains(printed, "作废1户无权提交的表决票") || strings.Contains(printed, "未通过校验") {
			t.Error(printed)
		}
	})
}

func TestDepartureOfAnOwnerWhoseHeirIsApproved(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		dead, _ := w.claim("dead", 0, "甲", "document", "verified")
		agent := w.grant(dead, motion, 0)
		voter, _ := homeOf(w.voters(motion)[0])
		paperAgent := w.verifiedPhone("paper agent", "19900000792", w.home(1))
		paper := w.Post(w.clerk, "/api/v1/staff/grants", map[string]any{"voter_id": voter, "principal": "测试甲", "agent": "某某",
			"agent_phone": "19900000792", "scope": "代为表决", "until": w.Now().Add(time.Hour), "file_ids": []string{w.paperPicture(t)}}).Want(201)
		w.Post(w.second, "/api/v1/staff/grants/"+paper.Text("id")+"/approve", nil).Want(200)
		w.cast(paperAgent, motion, 0, "oppose").Want(200)

		heir := w.verifiedPhone("heir", "19900000791", w.home(0))
		entered := w.Post(w.clerk, "/api/v1/staff/representations", map[string]any{"property_id": w.home(0), "basis": "heir",
			"name": "测试戊", "phone": "19900000791", "words": "公证书", "died_on": w.day(-3), "file_ids": []string{w.paperPicture(t)}}).Want(201)
		w.Post(w.second, "/api/v1/staff/representations/"+entered.Text("id")+"/approve", nil).Want(200)
		death := w.endings(0).Text("items", 0, "id")
		w.strikeBallotIn(motion)
		w.endings(0).Has("作废本户在表决")
		w.cast(heir, motion, 0, "agree").Want(200)
		for _, token := range []string{dead, agent, paperAgent} {
			w.cast(token, motion, 0, "oppose").Want(403)
		}
		_, request := w.claim("with the papers", 0, "甲", "document", "pending")
		w.Post(w.clerk, request+"/verify", nil).Code(409, "owner_deceased")
		w.reportDeath(0, 1).Code(409, "owner_deceased")
		w.act(w.clerk, death, "revert").Code(409, "ending_built_on").Has("继承人")
		w.cast(heir, w.openVote(), 0, "agree").Want(200)

		w.transfer(0, "", "戊")
		w.cast(heir, motion, 0, "oppose").Want(200)
		w.cast(dead, motion, 0, "agree").Want(403)
	})
}

func TestDepartureByDeathLeavesTheVoteToCoOwnersAndRegisteredHeirs(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		dead, _ := w.claim("乙", 1, "乙", "document", "verified")
		widow, _ := w.claim("丙", 1, "丙", "document", "verified")
		w.reportDeath(1, -1).Want(422)
		death := w.reportDeath(1, 0).Want(200).Text("id")
		w.cast(dead, motion, 1, "agree").Want(200)
		w.act(w.second, death, "confirm").Want(200)
		w.wantDoubts() // cast on the day itself
		w.cast(dead, motion, 1, "oppose").Want(403)
		w.cast(widow, motion, 1, "oppose").Want(200)
		w.actTogether(death, "revert")
		w.cast(dead, motion, 1, "agree").Want(200)

		ofTwo, _ := w.claim("丁", 3, "丁", "document", "verified")
		voter, _ := homeOf(w.voters(motion)[2])
		w.Put(w.clerk, "/api/v1/staff/motions/"+motion+"/ballots/"+voter,
			map[string]any{"channel": "paper", "choice": "agree", "signed_on": w.day(0)}).Want(200)
		w.Post(w.second, "/api/v1/staff/motions/"+motion+"/ballots/"+voter+"/confirm", map[string]any{"choice": "agree"}).Want(200)
		w.act(w.second, w.reportDeath(2, 2).Want(200).Text("id"), "confirm").Want(200).Has("501一并登记", "签于产权人去世之后")
		w.cast(ofTwo, motion, 2, "agree").Want(403)

		w.act(w.second, w.reportDeath(0, 2).Want(200).Text("id"), "confirm").Want(200)
		w.transfer(0, "", "戊")
		heir, _ := w.claim("戊", 0, "戊", "document", "verified")
		w.cast(heir, motion, 0, "agree").Want(200)
		w.transfer(0, "", "己")
		buyer, _ := w.claim("己", 0, "己", "document", "verified")
		w.cast(buyer, motion, 0, "oppose").Want(403)
		w.cast(heir, motion, 0, "oppose").Want(200)
	})
}

func TestDepartureBySaleIsTheSameHoweverItIsEntered(t *testing.T) {
	t.Parallel()
	const buying inventedPerson = "戊"
	for way, sell := range map[string]func(w *households){
		"transfer": func(w *households) {
			w.transfer(0, "?dry_run=true", buying).Has("须重新核实", "电梯意愿", "名册不变")
			w.transfer(0, "", buying)
		},
		"new owner": func(w *households) { w.correct(0, "", buying.asOwner()...) },
		"one edit": func(w *households) {
			w.correct(0, "", map[string]any{"id": w.owner(0), "name": buying.name(), "document": buying.document()})
		},
		"two edits": func(w *households) {
			w.correct(0, "", map[string]any{"id": w.owner(0), "name": buying.name()})
			w.endings(0).Has(`"total":0`)
			w.correct(0, "", map[string]any{"id": w.owner(0), "document": buying.document()})
		},
		"import": func(w *households) { w.Upload(w.clerk, importsPath, "list.csv", householdList(buying)).Want(201) },
	} {
		t.Run(way, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				motion, intents := w.openVote(), "/api/v1/units/"+w.unit+"/lift-intents"
				seller, _ := w.claim("seller", 0, "甲", "document", "verified")
				family, tenant := w.bind("family", w.home(0), "family"), w.bind("tenant", w.home(0), "tenant")
				w.Put(seller, intents+"/"+w.home(0), map[string]any{"stance": "against", "will_pay": "unsure"}).Want(200)
				wantStatus := func(status string, tokens ...string) {
					t.Helper()
					for _, token := range tokens {
						w.Get(token, "/api/v1/me").Has(`"status":"` + status)
					}
				}
				sell(w)
				buyer, _ := w.claim("buyer", 0, buying, "document", "verified")
				w.claim("seller's phone", 0, "甲", "phone", "pending")
				wantStatus("pending", seller, family)
				wantStatus("verified", tenant)
				w.cast(seller, motion, 0, "agree").Want(200)
				w.cast(buyer, motion, 0, "oppose").Want(403)
				w.Get(buyer, intents).Has(`"mine":[]`)

				sale := w.endings(0)
				if taken := w.act(w.clerk, sale.Text("items", 0, "id"), "revert"); way != "import" {
					taken.Want(200)
				} else {
					taken.Code(409, "ending_built_on")
					w.Post(w.clerk, importsPath+"/"+sale.Text("items", 0, "subject_id")+"/revert", map[string]any{"reason": "表错了"}).Want(200)
				}
				wantStatus("verified", seller, family, tenant)
				wantStatus("pending", buyer)
				w.Get(seller, intents).Has("against")
				w.cast(seller, w.openVote(), 0, "agree").Want(200)
			})
		})
	}
}

func TestDepartureEndsASellersRemainingSay(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		seller, binding := w.claim("seller", 0, "甲", "phone", "verified")
		w.bind("tenant", w.home(0), "tenant")
		why := map[string]any{"reason": "本人来电"}
		ofTenant := w.Post(w.clerk, "/api/v1/staff/bindings/"+w.page(0).Text("bindings", 1, "id")+"/end", why).Want(200)
		ofTenant.Has(`"status":"effective"`)
		w.transfer(0, "", "戊")
		sale := w.endings(0).Text("items", 0, "id")
		w.act(w.clerk, ofTenant.Text("id"), "revert").Code(409, "ending_built_on")
		w.Post(w.clerk, binding+"/reject", why).Want(200)
		ending := w.Post(w.clerk, binding+"/end", why).Want(200).Text("id")
		w.cast(seller, motion, 0, "agree").Want(200)
		w.act(w.second, ending, "confirm").Want(200)
		w.cast(seller, motion, 0, "oppose").Want(403)
		w.wantDoubts()
		w.actTogether(ending, "revert")
		w.cast(seller, motion, 0, "oppose").Want(200)
		w.openVote()
		w.act(w.clerk, sale, "revert").Code(409, "ending_built_on")
	})
}

// A sale from before there were endings left the same rows: an intent whose author is no longer bound.
func TestDepartureWithoutAnEndingHidesTheIntentToo(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		intents := "/api/v1/units/" + w.unit + "/lift-intents"
		author, binding := w.claim("author", 0, "甲", "document", "verified")
		w.Put(author, intents+"/"+w.home(0), map[string]any{"stance": "against", "will_pay": "unsure"}).Want(200)
		w.Do("DELETE", author, strings.Replace(binding, "staff", "me", 1), nil).Want(204)
		w.Get(w.bind("next", w.home(0), "owner"), intents).Has(`"mine":[]`)
	})
}
