package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestAResidentIsToldWhoHasHerCase(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		wantHolder := func(token, id, want string) {
			t.Helper()
			wantCase(d.Get(token, ownCasesPath+"/"+id).Want(200), "held_by", want)
			list := d.Get(token, ownCasesPath).Want(200)
			for i := range list.Items("items") {
				if list.Text("items", i, "id") == id {
					wantAt(t, list, want, "items", i, "held_by")
				}
			}
		}
		id := d.report("路灯不亮")
		wantHolder(d.resident, id, "street") // The community has no account.
		d.openCommunity()
		wantHolder(d.resident, id, "community")
		secret := d.report("路灯不亮", "secret", true)
		for _, other := range []string{secret, d.report("没人管", "about_community", true), d.report(gasLeak), d.file()} {
			wantHolder(d.resident, other, "street")
		}
		neighbour := d.joinAs("neighbour", id)
		wantHolder(neighbour, id, "street") // as for a secret case, which she must not tell from it

		merged := d.report("路灯坏了")
		d.act(merged, "merge", "into", id).Want(200)
		wantBoth := func(want string) {
			t.Helper()
			wantHolder(d.resident, id, want)
			wantHolder(neighbour, id, want)
			wantAt(t, d.readOwn(merged), want, "progress", "held_by")
		}
		d.steps(d.clerk, id, "accept")
		wantBoth("street")
		d.act(id, "assign", "department", "housing", "complex", true).Want(200)
		wantBoth("department")
		d.steps(d.Department("housing", apitest.Street), id, "return")
		wantBoth("street")
		d.Get(d.resident, "/api/v1/inbox").Has("复杂事项").Lacks("建设局")
		d.act(id, "assign", "department", "community").Want(200)
		wantBoth("community")
	})
}
