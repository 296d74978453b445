package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestOnlyTheOfficeRevealsTheDoorOfARemarksCase(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.typeRemark(1, "tenant", roofRemark)
		d.write(d.bind("owner", d.home(3), "owner"), roofRemark)
		department := d.Department("water", apitest.Street)
		reason := object{"reason": "上门查看"}
		for home, door := range map[int]string{1: "1栋1单元301", 3: "1栋1单元501"} {
			path := staffAPI + "complaints/" + d.makeCase(home)
			d.Get(d.community, path).Want(200).Lacks(door)
			for _, token := range []string{d.community, d.clerk} {
				wantAt(t, d.Post(token, path+"/reveal", reason).Want(200), "变迁里"+door, "door")
			}
			d.Post(d.clerk, path+"/accept", object{"text": "受理"}).Want(200)
			d.Post(d.clerk, path+"/assign", object{"text": "请办理", "department": "water"}).Want(200)
			d.Get(department, path).Want(200).Lacks(door, d.home(home))
			d.Post(department, path+"/reveal", reason).Want(200).Lacks(`"door"`, door, "测试甲")
		}
	})
}

func TestARemarkFromAPhoneNeedsNoVisitAndLosesItsDoorWithHerAccount(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.write(d.bind("owner", d.home(3), "owner"), roofRemark)
		id := d.makeCase(3)
		path := staffAPI + "complaints/" + id
		d.answerCase(id)
		d.Get(d.community, path).Want(200).Lacks("needs_visit", `"door"`)
		d.wantUntold("0")

		account := d.column("SELECT resident_id FROM complaints WHERE id = ?", id)[0]
		apitest.Check(t, d.Privacy.CloseAccount(t.Context(), account))
		d.Post(d.community, path+"/reveal", object{"reason": "上门查看"}).Want(200).Lacks(`"door"`)
	})
}
