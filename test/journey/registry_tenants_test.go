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
		preview.Has("stored_non_owner")
		preview.Lacks("测试乙")
		send("?accept_valid=true").Want(201)
		wantText(t, "after an import", send("?dry_run=true").Text("non_owners", 0, "property_id"), w.home(1))

		w.correct(1, "", inventedPerson("戊").asOwner()...)
		w.correct(2, "", inventedPerson("丙").asOwner()...)
		ending := w.Post(w.clerk, binding+"/end", object{"cause": "not_the_person", "reason": "是租户"}).Want(200)
		w.act(h.Staff(model.RoleStreet, apitest.Street), ending.Text("id"), "confirm").Want(200)
		w.cast(tenant, vote, 1, "oppose").Want(403)
		send("?dry_run=true").Want(200).Lacks("non_owner")
	})
}
