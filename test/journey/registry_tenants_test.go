package journey

import (
	"fmt"
	"net/url"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// listOfResidents has an owner at 201, a tenant at 301, and the owner of a let home with a relative at 401.
func listOfResidents() []byte {
	list := "小区,楼栋,单元,房号,楼层,登记面积,姓名,人员类型,与户主关系,身份,身份证号,电话,网格员\n"
	roles := []string{"户主,", "户主,租户", "户主,业主（出租）", "儿子,"}
	for i, p := range []inventedPerson{"甲", "乙", "丙", "丁"} {
		list += fmt.Sprintf("变迁里,1栋,1单元,%d01,%[1]d,80,%s,常住人口,%s,%s,%s,测试网\n",
			min(i+2, 4), p.name(), roles[i], p.document(), p.phone())
	}
	return []byte(list)
}

func importResidents(h *apitest.App, query string) *households {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
	done := s.Upload(s.clerk, importsPath+"?accept_valid=true"+query, "list.csv", listOfResidents()).Want(201)
	done.Lacks("non_owner")
	s.estates = map[string]string{"变迁里": done.Text("estates", 0, "id")}
	return &households{stairwell: s.stairwell("变迁里")}
}

func TestAListedTenantNeitherOwnsNorVotes(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w := importResidents(h, "")
		wantText(t, "homes with an owner", fmt.Sprint(w.column(
			"SELECT p.room FROM owners o JOIN properties p ON p.id = o.property_id ORDER BY p.room")), "[201 401]")
		vote := w.openVote()
		owner, _ := w.claim("owner", 0, "甲", "document", "verified")
		w.cast(owner, vote, 0, "agree").Want(200)
		tenant, _ := w.claim("tenant", 1, "乙", "document", "pending")
		w.cast(tenant, vote, 1, "agree").Want(403)
		w.claim("landlord", 2, "丙", "document", "verified")
		w.claim("son", 2, "丁", "document", "pending")
	})
}

func TestAPreviewNamesStoredOwnersWhoAreTenantsOrRelatives(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w := importResidents(h, "&columns="+url.QueryEscape(`{"I":"ignore","J":"ignore"}`)) // as 0.5.0 read it
		w.correct(2, "", append(inventedPerson("丙").asOwner(), inventedPerson("丁").asOwner()...)...)
		tenant, binding := w.claim("tenant", 1, "乙", "document", "verified")
		vote := w.openVote()
		w.cast(tenant, vote, 1, "agree").Want(200)
		send := func(query string) apitest.Answer {
			return w.Upload(w.clerk, importsPath+query, "list.csv", listOfResidents())
		}

		preview := send("?dry_run=true").Want(200)
		wantText(t, "the tenant's home", preview.Text("non_owners", 0, "property_id"), w.home(1))
		wantText(t, "the son's home", preview.Text("non_owners", 1, "label"), "变迁里1栋1单元401")
		preview.Lacks("测试乙")
		send("?accept_valid=true").Want(201)
		wantText(t, "after an import", send("?dry_run=true").Text("non_owners", 0, "property_id"), w.home(1))

		w.correct(1, "", inventedPerson("戊").asOwner()...)
		w.correct(2, "", inventedPerson("丙").asOwner()...)
		w.Post(w.clerk, binding+"/end", object{"cause": "not_the_person", "reason": "是租户"}).Want(200)
		w.Get(w.clerk, staffAPI+"doubts?status=open&motion_id="+vote).Want(200).Has("impostor")
		w.cast(tenant, vote, 1, "oppose").Want(403)
		send("?dry_run=true").Want(200).Lacks("non_owner")
	})
}

// importOwnerThenTenant stores 甲 as the owner of 201, and a neighbour. Its function imports a list that calls her a
// tenant.
func importOwnerThenTenant(h *apitest.App, neighbour string) (*households, func() apitest.Answer) {
	her := inventedPerson("甲")
	entry := her.name() + "," + her.document() + "," + her.phone()
	w, _ := importNames(h, entry, neighbour, "吴试明")
	return w, func() apitest.Answer {
		return w.sendNames("?accept_valid=true", her.name()+"（租户）", neighbour, "吴试明").Want(201)
	}
}

func TestNothingVerifiesAStoredOwnerWhomANewerListCallsATenant(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "测试甲,"+inventedPerson("甲").document())
		callTenant()
		w.wantRoll(2, "is_owner 201")
		w.claim("by phone", 0, "甲", "phone", "pending")
		her, request := w.claim("her", 0, "甲", "document", "pending")
		w.Post(w.clerk, request+"/verify", nil).Code(409, "owner_questioned")
		w.claim("her", 1, "甲", "document", "verified")
		w.Post(her, "/api/v1/me/other-homes", object{"property_ids": []string{w.home(0)}}).Has(`"pending"`)
		for _, phone := range []string{"19900000999", inventedPerson("甲").phone()} {
			w.correct(0, "", object{"id": w.owner(0), "phone": phone})
		}
		if n := w.count("SELECT COUNT(*) FROM bindings WHERE status = 'verified'"); n != 1 {
			t.Errorf("%d bindings are verified", n)
		}
	})
}

func TestTheAnswerDecidesWhetherAListedTenantVotes(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		vote := w.openVote()
		mistaken := callTenant().Text("id")
		w.cast(her, vote, 0, "agree").Want(403)
		w.Post(w.clerk, importsPath+"/"+mistaken+"/revert", object{"reason": "传错了"}).Want(200)
		w.wantRoll(3, "")
		w.cast(her, vote, 0, "agree").Want(200)

		callTenant()
		w.Post(w.clerk, staffMotion(w.draftVote())+"/publish", nil).Code(409, "roll_undecided")
		w.answerRoll("is_owner", true, 0).Want(200)
		callTenant().Lacks("non_owners")
		w.wantRoll(3, "")
		w.cast(her, vote, 0, "agree").Want(200)

		w.answerRoll("is_owner", false, 0).Want(200)
		callTenant()
		w.wantRoll(3, "")
		w.claim("again", 0, "甲", "document", "pending")
		w.cast(her, vote, 0, "agree").Want(403)

		w.answerRoll("is_owner", true, 0).Want(200)
		callTenant()
		w.wantRoll(3, "")
		w.claim("at last", 0, "甲", "document", "verified")
	})
}

func TestATenantWhomTheListReplacesKeepsNoSellersVote(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		p := inventedPerson("甲")
		w, _ := importNames(h, p.name()+","+p.document(), "吴试明", "郑试华")
		her, _ := w.claim("her", 0, p, "document", "verified")
		vote := w.openVote()
		w.sendNames("", "周试兰、"+p.name()+"（租户）", "吴试明", "郑试华").Want(201)
		w.wantRoll(3, "")
		w.cast(her, vote, 0, "agree").Want(403)
	})
}
