package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func TestDuringTheWorksACaseIsPassedOnToTheContractor(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		terms := d.renewal(object{"estate_id": d.estates["临江花园"], "contractor": "测试建筑公司",
			"contractor_telephone": "0857-7200001"})
		project := projects + "/" + d.Post(d.clerk, projects, terms).Want(201).Text("id")
		id := d.takeCall("text", "测试甲住3栋2单元501，门口的路挖开了，打199 0000 1234", "place", "3栋2单元501")
		d.read(id).Lacks("contractor")

		started := object{"actual": d.day(-10)}
		d.Put(d.clerk, project+"/dates", object{"dates": object{"started": started}}).Want(200)
		c := d.read(id).Has("测试建筑公司", "0857-7200001")
		wantText(t, "the copy", c.Text("contractor_text"), "居民反映：××住3栋2单元××，门口的路挖开了，打××\n"+
			"地点：临江花园 3栋2单元××\n反映日期："+quantity.DateOf(d.Now()).Words()+"\n请处理后回复，编号 "+c.Text("number")+"。")

		d.read(d.report("屋顶漏水。反映人：周试兰")).Has("居民反映：屋顶漏水。反映人：××")
		bound := d.reportAs(d.joinAs("bound"), "某人家门口堆了沙子")
		d.read(bound).Has("居民反映：××家门口堆了沙子")
		d.exec("UPDATE bindings SET status = 'pending'")
		d.read(bound).Has("居民反映：××家门口堆了沙子")
		d.exec("UPDATE bindings SET status = 'verified'")
		spoken := d.report("", "voice_id", d.uploadRecording())
		d.read(spoken).Has("测试建筑公司").Lacks("contractor_text")
		d.summarize(d.clerk, spoken, "302门口有坑").Want(200).Has("居民反映：××门口有坑")
		d.read(d.report("楼上太吵", "category", "dispute")).Lacks("contractor")
		drain := d.report("下水道堵了", "category", "water_drain_works")
		d.steps(d.clerk, drain, "accept", "assign")
		d.Get(d.Department("water", apitest.Street), cases+drain).Want(200).Lacks("contractor")
		d.answerDirectly(d.clerk, id).Want(200).Lacks("contractor")
		d.Get(d.clerk, staffAPI+"complaints?list=open").Want(200).Has(bound, spoken).Lacks(id)

		d.exec("UPDATE projects SET result = 'qualified'")
		d.read(bound).Lacks("contractor")
	})
}
