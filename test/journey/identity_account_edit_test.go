package journey

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/support/identity"
)

// staffAccount is an account that a test edits.
type staffAccount struct {
	*apitest.App
	id, username string
}

func findStaffAccount(h *apitest.App, token string) staffAccount {
	caller, err := h.Identity.CallerOf(h.T.Context(), token)
	apitest.Check(h.T, err)
	account, err := h.Identity.Account(h.T.Context(), caller.ID)
	apitest.Check(h.T, err)
	return staffAccount{h, account.ID, account.Username}
}

func (a staffAccount) edit(admin, query string, body fields) apitest.Answer {
	body["reason"] = "岗位调整"
	return a.Do(http.MethodPatch, admin, staffAPI+"accounts/"+a.id+query, body)
}

func (a staffAccount) logIn() apitest.Answer {
	return a.Post("", staffAPI+"session", fields{"username": a.username, "password": apitest.Password})
}

func TestAnEditedAccountLosesItsSessionsAndBuildings(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		admin, token := h.Staff(model.RoleAdmin, apitest.Street), h.Staff(model.RoleGrid, apitest.Street+"001")
		worker, other, before := findStaffAccount(h, token), e.addCommunity(), h.Now()
		var building string
		apitest.Check(t, h.DB.Read(t.Context()).Raw("SELECT id FROM buildings WHERE estate_id = ?", e.id).Scan(&building).Error)
		e.Put(e.clerk, staffAPI+"grid-members/"+worker.id+"/buildings", fields{"building_ids": []string{building}}).Want(200)
		for _, wrong := range []fields{{}, {"area": "520523"}, {"area": apitest.Street + "099"}, {"department": "power_supply"},
			{"role": "department", "department": "none"}} {
			worker.edit(admin, "", wrong).Code(422, "invalid_request")
		}
		worker.edit(admin, "?dry_run=true", fields{"area": other}).Want(200).Has("不再负责试点小区1栋")
		h.Get(token, staffAPI+"todo").Want(200)

		h.Wait(time.Second)
		renamed := worker.edit(admin, "", fields{"name": "测试新名"}).Want(200)
		h.Get(token, staffAPI+"todo").Code(401, "token_invalid")
		h.Get(e.clerk, staffAPI+"grid-members").Has(building)
		moved := worker.edit(admin, "", fields{"role": "community", "area": other}).Want(200)
		token = worker.logIn().Want(200).Text("token")
		h.Get(token, staffAPI+"estates").Has("别处小区").Lacks(smallName)
		if from, err := identity.Maker(h.DB.Read(t.Context()), h.Vault, worker.id, before); err != nil || from.By != "试点社区　测试新名" {
			t.Errorf("an earlier paper is by %q: %v", from.By, err)
		}

		revert := func(edit apitest.Answer) apitest.Answer {
			return h.Post(admin, staffAPI+"endings/"+edit.Text("ending", "id")+"/revert", fields{"reason": "改错了"})
		}
		revert(renamed).Code(409, "account_edited_since")
		revert(moved).Want(200)
		h.Get(token, staffAPI+"todo").Code(401, "token_invalid")
		h.Get(e.clerk, staffAPI+"grid-members").Has(building)
		worker.edit(admin, "", fields{"area": other}).Want(200)
		h.Get(e.clerk, staffAPI+"grid-members").Has(worker.id).Lacks(building)
	})
}

func TestTwoAdministratorsCannotRemoveEachOtherAtOnce(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		disable := func(by string, a staffAccount) apitest.Answer {
			return h.Post(by, staffAPI+"accounts/"+a.id+"/disable", fields{"reason": "离职"})
		}
		demote := func(by string, a staffAccount) apitest.Answer { return a.edit(by, "", fields{"role": "street"}) }
		for round := range 12 {
			first, second := h.Staff(model.RoleAdmin, apitest.Street), h.Staff(model.RoleAdmin, apitest.Street)
			a, b := findStaffAccount(h, first), findStaffAccount(h, second)
			ways := []func(string, staffAccount) apitest.Answer{disable, demote}
			var both sync.WaitGroup
			both.Go(func() { ways[round%2](first, b) })
			both.Go(func() { ways[round/2%2](second, a) })
			both.Wait()
			var left int
			const inPost = "SELECT COUNT(*) FROM staff WHERE id IN ? AND role = 'admin' AND disabled_at IS NULL"
			apitest.Check(t, h.DB.Read(t.Context()).Raw(inPost, []string{a.id, b.id}).Scan(&left).Error)
			if left != 1 {
				t.Fatalf("round %d leaves %d administrators", round, left)
			}
		}
	})
}

func TestAnEditedAccountNeedsWhatANewOneNeeds(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		h.Identity.SecondAdmin = true
		first, second := h.Staff(model.RoleAdmin, apitest.Street), h.Staff(model.RoleAdmin, apitest.Street)
		worker, self := findStaffAccount(h, h.Staff(model.RoleGrid, apitest.Street)), findStaffAccount(h, first)
		self.edit(first, "", fields{"role": "street"}).Code(409, "own_account")
		findStaffAccount(h, h.Staff(model.RoleAdmin, "520523")).edit(first, "", fields{"area": apitest.Street}).Code(404, "not_found")
		worker.edit(first, "", fields{"role": "admin"}).Has(`"must_change_password":true`)
		worker.edit(first, "", fields{"name": "测试新名"}).Want(200)
		worker.logIn().Code(403, "account_unconfirmed")
		h.Post(first, staffAPI+"accounts/"+worker.id+"/confirm", nil).Code(409, "other_admin_needed")
		h.Post(second, staffAPI+"accounts/"+worker.id+"/confirm", nil).Want(200)
		worker.logIn().Want(200)

		demoted := self.edit(second, "", fields{"role": "auditor"}).Want(200).Text("ending", "id")
		h.Post(self.logIn().Want(200).Text("token"), staffAPI+"endings/"+demoted+"/revert", fields{"reason": "恢复"}).Want(403)
		h.Post(second, staffAPI+"endings/"+demoted+"/revert", fields{"reason": "恢复"}).Has("另一位管理员确认")
		self.logIn().Code(403, "account_unconfirmed")
	})
}

func TestARetiredDepartmentNoLongerActs(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		resident, token := e.bind("tenant", e.homes[0], "tenant"), h.Department("power_supply", apitest.Street)
		account, admin := findStaffAccount(h, token), h.Staff(model.RoleAdmin, apitest.Street)
		id := h.Post(resident, "/api/v1/complaints", fields{"text": "电表坏了", "category": "power", "contact": "none"}).Want(201).Text("id")
		for _, step := range []string{"accept", "assign", "take", "answer"} {
			h.Post(e.clerk, cases+id+"/"+step, word()).Want(200)
		}
		h.Get(token, cases+id).Want(200)
		h.Do(http.MethodDelete, e.clerk, staffAPI+"departments/power_supply", nil).Want(204)
		h.Get(token, cases+id).Code(401, "token_invalid")
		account.logIn().Code(403, "department_retired")
		h.Get(admin, staffAPI+"accounts").Has(`"department_retired":true`)

		h.Post(resident, "/api/v1/complaints/"+id+"/reopen", fields{"reason": "又坏了"}).Has("改由鼓场街道办事处办理")
		if got := h.Post(e.clerk, cases+id+"/take", word()).Want(200); got.Text("department", "code") != "street" {
			t.Errorf("%s", got.Raw)
		}
		account.edit(admin, "", fields{"department": "water_supply"}).Want(200)
		account.logIn().Want(200)
	})
}
