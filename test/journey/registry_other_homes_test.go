package journey

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"gongdi/api/apitest"
)

const otherHomesPath = "/api/v1/me/other-homes"

func (w *households) wantOffer(token string, homes ...int) {
	w.T.Helper()
	offer := w.Get(token, otherHomesPath).Want(200)
	if len(offer.Items("items")) != len(homes) {
		w.T.Fatalf("want the homes %v: %s", homes, offer.Raw)
	}
	for _, home := range homes {
		offer.Has(w.home(home))
	}
}

func (w *households) addHomes(token string, homes ...int) apitest.Answer {
	ids := []string{}
	for _, home := range homes {
		ids = append(ids, w.home(home))
	}
	return w.Post(token, otherHomesPath, map[string]any{"property_ids": ids})
}

func (w *households) endBinding(binding, cause string) string {
	w.T.Helper()
	return w.Post(w.clerk, binding+"/end", map[string]any{"reason": "已核实", "cause": cause}).Want(200).Text("id")
}

func (w *households) wantBindings(token string, n int) {
	w.T.Helper()
	w.Get(token, "/api/v1/me/bindings").Has(fmt.Sprintf(`"total":%d`, n))
}

func TestOtherHomesAreBoundOnceWithTheFirstProof(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.correct(1, "", append(inventedPerson("乙").asOwner(), inventedPerson("丁").asOwner()...)...)
		coOwner, _ := w.claim("co-owner", 1, "乙", "document", "verified")
		landlord, _ := w.claim("landlord", 2, "丁", "phone", "verified")
		w.claim("landlord", 3, "戊", "document", "pending")
		w.wantOffer(coOwner)
		w.wantOffer(landlord, 1, 3)
		w.Get(landlord, "/api/v1/me/home").Has(`"other_homes"`, w.home(1))
		w.addHomes(landlord).Want(422)
		w.addHomes(landlord, 3, 0).Want(422)
		w.wantOffer(landlord, 1, 3)

		first := w.addHomes(landlord, 1, 3, 3).Want(201)
		w.addHomes(landlord, 1, 3).Want(201).Has(string(first.Raw))
		w.wantOffer(landlord)
		w.wantBindings(landlord, 3)
		w.page(1).Has(`"proof":"roster_phone"`)
		if page := string(w.page(1).Raw); strings.Contains(page, `"on_old_phone":true`) {
			t.Errorf("the first home still lists that phone: %s", page)
		}
		w.Get(coOwner, "/api/v1/inbox").Has("有人来认领您家")
	})
}

func TestOtherHomesNeedTheSameNameAndWholeNumber(t *testing.T) {
	t.Parallel()
	whole := inventedPerson("丁").document()
	eachHouseholds(t, func(t *testing.T, w *households) {
		for i, c := range []struct {
			why, first, name, second string
			offered                  float64
		}{
			{"one person", whole, "测试丁", whole, 1},
			{"a namesake", whole, "测试丁", inventedPerson("戊").document(), 0},
			{"another name", whole, "测试戊", whole, 0},
			{"no numbers", "", "测试丁", "", 0},
			{"masked numbers", "522424********9091", "测试丁", "522424********9091", 0},
			{"last digits", whole[12:], "测试丁", whole[12:], 0},
			{"rounded numbers that pass the check", "522424195001281000", "测试丁", "522424195001281000", 0},
		} {
			list := fmt.Sprintf("小区名称,楼栋,单元,房号,专有部分面积,产权人,身份证号,联系电话\n"+
				"同名%[1]d里,1栋,1单元,101,7%[1]d,测试丁,%s,%s\n同名%[1]d里,1栋,1单元,201,6%[1]d,%[4]s,%s,\n",
				i, c.first, inventedPerson("丁").phone(), c.name, c.second)
			done := w.Upload(w.clerk, importsPath+"?accept_valid=true", "list.csv", []byte(list)).Want(201)
			w.estates[c.why] = done.Text("estates", 0, "id")
			there := &households{stairwell: w.street.stairwell(c.why)}
			token, _ := there.claim(c.why, 0, "丁", "phone", "verified")
			if got := w.Get(token, otherHomesPath); got.Number("total") != c.offered {
				t.Errorf("%s: %s", c.why, got.Raw)
			}
		}
	})
}

func TestOtherHomesAreOfferedOnlyToAVerifiedLivingOwner(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		landlord, _ := w.claim("landlord", 2, "丁", "document", "verified")
		pending, _ := w.claim("pending", 2, "戊", "document", "pending")
		tenant := w.Resident("tenant")
		asked := w.Post(tenant, "/api/v1/me/bindings", map[string]any{"property_id": w.home(2), "relation": "tenant",
			"name": "测试丁", "privacy_version": w.Get("", "/api/v1/public/privacy").Text("version")}).Want(201)
		w.Post(w.clerk, "/api/v1/staff/bindings/"+asked.Text("id")+"/verify", nil).Want(200)
		w.Get(tenant, "/api/v1/inbox").Has("您可以看公告、反映问题了")
		for _, token := range []string{pending, tenant, w.grant(landlord, w.openVote(), 2)} {
			w.wantOffer(token)
			w.addHomes(token, 3).Want(422)
		}
		w.transfer(3, "", "己")
		w.addHomes(landlord, 3).Want(422)
		w.transfer(0, "", "丁")
		w.wantOffer(landlord, 0)
		w.act(w.second, w.reportDeath(0, 0).Want(200).Text("id"), "confirm").Want(200)
		w.wantOffer(landlord)
	})
}

func TestOtherHomesWaitWhereABindingWould(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		const waits = `"pending_because":"community"`
		removed, binding := w.claim("removed", 3, "丁", "phone", "verified")
		w.endBinding(binding, "other")
		w.claim("removed", 2, "丁", "document", "verified")
		w.wantOffer(removed)
		w.addHomes(removed, 3).Has(waits)

		samePhone, _ := w.claim("same phone", 2, "丁", "phone", "verified")
		w.addHomes(samePhone, 3).Has(waits)
		w.wantOffer(samePhone)

		w.transfer(0, "", "丁")
		for _, home := range []int{2, 3} {
			w.correct(home, "", map[string]any{"id": w.owner(home), "phone": "19900000799"})
		}
		w.addHomes(samePhone, 0).Has(waits)

		for range 10 {
			w.claim("guesser", 0, "戊", "document", "pending")
		}
		w.addHomes(removed, 0).Has(`"pending_because":"paused"`)
	})
}

func TestOtherHomesEndWithAnImpostorsFirst(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.transfer(0, "", "丁")
		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		stranger, first := w.claim("stranger", 2, "丁", "document", "verified")
		w.claim("stranger", 1, "乙", "document", "verified") // another proof, which stays
		w.addHomes(stranger, 3).Want(201)
		w.Do("DELETE", stranger, strings.Replace(first, "staff", "me", 1), nil).Want(204)
		w.addHomes(stranger, 0).Want(201)
		w.Put(stranger, "/api/v1/lift-plans/"+plan+"/agreement/"+w.home(3),
			map[string]any{"agreement_version": 1, "accept": true}).Want(200)

		ending := w.endBinding(first, "not_the_person")
		w.wantBindings(stranger, 1)
		w.Get(w.clerk, doubtsPath+"?status=open").Has(w.home(3), `"cause":"impostor"`)
		w.act(w.clerk, ending, "revert").Want(200)
		w.wantBindings(stranger, 3)
		w.Get(w.clerk, doubtsPath+"?status=open").Has(`"total":0`)

		w.openVote()
		ending = w.endBinding(first, "not_the_person")
		w.wantBindings(stranger, 3)
		w.act(w.second, ending, "confirm").Want(200)
		w.wantBindings(stranger, 1)
		w.transfer(3, "", "己")
		w.act(w.clerk, ending, "revert").Code(409, "ending_built_on")
	})
}

func TestOtherHomesOutlastAnOrdinaryEnding(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		stranger, first := w.claim("stranger", 2, "丁", "document", "verified")
		added := "/api/v1/staff/bindings/" + w.addHomes(stranger, 3).Text("items", 0, "id")
		w.Put(stranger, "/api/v1/lift-plans/"+plan+"/agreement/"+w.home(2),
			map[string]any{"agreement_version": 1, "accept": true}).Want(200)
		share := "/api/v1/lift-plans/" + plan + "/my-share?property_id="
		wantAt(t, w.Get(stranger, share+w.home(2)).Want(200), true, "agreement", "accept")
		wantAt(t, w.Get(stranger, share+w.home(3)).Want(200), nil, "agreement")
		ordinary := w.endBinding(first, "moved_out")
		for _, binding := range []string{first, added} {
			w.wantBindings(stranger, 1)
			ending := w.endBinding(binding, "not_the_person")
			w.wantBindings(stranger, 0)
			w.Get(w.clerk, doubtsPath+"?status=open").Has(w.home(2))
			w.act(w.clerk, ordinary, "revert").Code(409, "ending_built_on")
			w.act(w.clerk, ending, "revert").Want(200)
		}
		w.act(w.clerk, ordinary, "revert").Want(200)
		w.wantBindings(stranger, 2)
	})
}

func TestOtherHomesAddedDuringAnImpostorsEndingEndToo(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		stranger, first := w.claim("stranger", 2, "丁", "document", "verified")
		var adding sync.WaitGroup
		var added apitest.Answer
		adding.Go(func() { added = w.addHomes(stranger, 3) })
		ended := w.Post(w.clerk, first+"/end", object{"reason": "已核实", "cause": "not_the_person"})
		adding.Wait()
		ended.Want(200)
		if added.Status != 201 && added.Status != 422 {
			t.Errorf("adding the home: %d %s", added.Status, added.Raw)
		}
		w.wantBindings(stranger, 0)
	})
}
