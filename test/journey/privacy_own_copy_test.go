package journey

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// bindByDocument binds an account as the listed owner, without a clerk.
func (w *households) bindByDocument(home int, p inventedPerson) (token string) {
	token, _ = w.claim(string(p), home, p, "document", "verified")
	return token
}

func TestSellerAndBuyerEachCopyOnlyTheirOwnExemptionsAndPayments(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		copyOf := func(token string) apitest.Answer { return w.Get(token, "/api/v1/me/data").Want(200) }
		collect := func(exempt int, reason string) string {
			path := collectionsPath + "/" + w.Post(w.clerk, collectionsPath, object{
				"scope": object{"type": "unit", "id": w.unit}, "title": "楼道整修", "basis": "per_home", "amount_fen": 500,
				"due_on": w.day(30), "exemptions": []object{{"property_id": w.home(exempt), "reason": reason}},
			}).Want(201).Text("id")
			w.Post(w.clerk, path+"/publish", nil).Want(200)
			return path + "/homes/" + w.home(0)
		}
		seller := w.bindByDocument(0, "甲")
		tenant := w.bind("tenant", w.home(0), "tenant")
		collect(0, "低保户")
		asked := collect(2, "邻居重病")
		w.Post(w.clerk, asked+"/receipts",
			object{"amount_fen": 100, "received_on": w.day(0), "reference": "1", "note": "女儿代交"}).Want(201)
		copyOf(seller).Has("低保户").Lacks("邻居重病", "home_id")
		copyOf(tenant).Has("exemptions").Lacks("低保户", "女儿代交")

		w.Wait(time.Second)
		w.Post(w.clerk, staffHomes+w.home(0)+"/transfer",
			object{"owners": inventedPerson("戊").asOwner(), "transferred_on": w.day(0), "reason": "离婚析产"}).Want(200)
		w.Get(w.clerk, staffHomes+w.home(0)+"/history").Has("离婚析产")
		w.Get(w.Staff(model.RoleAuditor, apitest.Street), staffAPI+"audit").Has("理由见房屋的修改记录").Lacks("离婚析产")
		w.Wait(time.Second)
		buyers := []string{w.bindByDocument(0, "戊"), w.bind("verified-by-a-clerk", w.home(0), "owner")}
		w.Put(w.clerk, asked, object{"asked_fen": 200, "reason": "失业减收"}).Want(200)
		for _, own := range []string{"低保户", "女儿代交", "离婚析产"} {
			copyOf(seller).Has(own).Lacks("失业减收")
			for _, buyer := range buyers {
				copyOf(buyer).Has("失业减收").Lacks(own)
			}
		}

		w.exec("UPDATE collection_homes SET reason_at = NULL") // as earlier releases stored them
		copyOf(seller).Has("exemptions").Lacks("失业减收")
		copyOf(buyers[0]).Has("exemptions").Lacks("低保户")
		copyOf(w.bindByDocument(2, "丁")).Has("邻居重病")
	})
}

func TestACopySaysWhyABindingEnded(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		for cause, want := range map[string]any{"moved_out": "房东来电说明", "not_the_person": nil} {
			tenant := w.bind(cause, w.home(0), "tenant")
			end := staffAPI + "bindings/" + w.Get(tenant, "/api/v1/me").Text("bindings", 0, "id") + "/end"
			ending := w.Post(w.clerk, end, object{"reason": "房东来电说明", "cause": cause}).Want(200)
			if ending.Text("status") == "proposed" {
				w.Post(w.second, staffAPI+"endings/"+ending.Text("id")+"/confirm", object{"reason": "属实"}).Want(200)
			}
			mine := w.Get(w.Resident(cause), "/api/v1/me/data").Want(200)
			ended := mine.At("kept", "ended_bindings", 0).(map[string]any)
			if ended["cause"] != cause || ended["reason"] != want || ended["at"] == nil {
				t.Errorf("%s: %v", cause, ended)
			}
		}
	})
}

func TestTheReasonOfARejectionIsErasedWithTheAccount(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		tenant := w.Resident("tenant")
		id := w.Post(tenant, "/api/v1/me/bindings", object{"property_id": w.home(0), "name": "测试己", "relation": "tenant",
			"privacy_version": w.Get("", "/api/v1/public/privacy").Text("version")}).Want(201).Text("id")
		longest := strings.Repeat("𠮷", 200)
		w.Post(w.clerk, staffAPI+"bindings/"+id+"/reject", object{"reason": longest}).Want(200)
		for _, path := range []string{"me", "me/data", "inbox"} {
			w.Get(tenant, "/api/v1/"+path).Has(longest)
		}
		w.Do(http.MethodDelete, tenant, "/api/v1/me", nil).Want(204)
		if w.count("SELECT COUNT(*) FROM bindings WHERE reason <> ''") != 0 {
			t.Error("the reason is still stored")
		}
	})
}
