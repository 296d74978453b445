package journey

import (
	"fmt"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestASecretCaseGoesToTheStreetFirst(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		id := d.report("我叫王试兰，住3栋2单元301，楼顶有人搭棚", "secret", true, "contact", "phone", "phone", "19900000771")
		number := d.read(id).Text("number")
		d.Get(community, cases+id).Code(404, "not_found")
		d.answerDirectly(community, id).Want(404)
		for _, path := range []string{"complaints", "complaints?list=mine", "complaints?q=" + number, "todo"} {
			d.Get(community, staffAPI+path).Want(200).Lacks(id)
		}
		d.Post(community, cases+d.report("楼顶搭棚")+"/merge", word("into", number)).Want(422).Has("没有这件诉求")
		found := d.Get(community, staffAPI+"complaint-statistics?q=有人搭棚").Want(200)
		wantText(t, "the cases that its statistics find", fmt.Sprint(len(found.Items("items"))), "0")

		d.act(id, "accept").Want(200)
		d.act(id, "assign", "department", "community").Want(200)
		d.Get(community, staffAPI+"complaints?list=mine").Has(id)
		wantCase(d.Get(community, cases+id).Want(200), "text", "我叫××，住3栋2单元××，楼顶有人搭棚", "phone_masked", nil)
		reason := object{"reason": "回访"}
		wantCase(d.Post(community, cases+id+"/reveal", reason), "phone", "")
		d.Get(community, staffAPI+"complaints?q=301").Lacks(id)
		d.steps(community, id, "take")
		d.Post(community, cases+id+"/answer", word("told", true)).Want(200)

		// The street rings her, outside the community's rate.
		d.Get(community, staffAPI+"complaints?list=untold").Lacks(id)
		d.Get(d.clerk, staffAPI+"complaints?list=untold").Has(id)
		wantCase(d.Post(d.clerk, cases+id+"/reveal", reason), "phone", "19900000771")
		d.rateAs(d.resident, id, 2).Want(200)
		d.Get(community, staffAPI+"complaints?list=mine").Lacks(id)
		d.Get(d.clerk, staffAPI+"complaints?list=mine").Has(id)
		d.Post(community, cases+id+"/call-back", word()).Want(403)
		d.Post(community, cases+id+"/tell", object{"reached": true}).Want(403)
		d.answerDirectly(community, d.report("路灯不亮")).Want(200)
		d.act(id, "call-back").Want(200)
		rates := d.Get(d.clerk, staffAPI+"complaint-statistics?by=community").Want(200)
		wantText(t, "the community's call-backs",
			fmt.Sprint(rates.Number("items", 0, "called_back"), "/", rates.Number("items", 0, "to_call_back")), "0/1")
	})
}

func TestTheCommunityReadsASecretDangerUnlessItIsAccused(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		secret := d.report("我叫王试兰，301厨房有煤气味", "secret", true)
		accusing := d.report("302厨房有煤气味，没人管", "about_community", true)
		wantCase(d.Get(community, cases+secret).Want(200), "text", "我叫××，301厨房有煤气味")
		d.Get(community, cases+accusing).Want(404)
		d.Get(community, staffAPI+"todo").Has(secret).Lacks(accusing)
		d.Get(community, staffAPI+"inbox").Want(200).Has(secret).Lacks(accusing)
		d.act(secret, "lift-danger").Want(200)
		d.Get(community, cases+secret).Want(404)
	})
}

func TestEveryWayInCanBeAboutTheCommunity(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		const table = "工单编号,小区,诉求内容|T1,临江花园,投诉社区工作人员态度差|T2,临江花园,办证跑了三趟|T3,临江花园,路灯不亮"
		tickets := d.Upload(d.clerk, imports+"?about_community=T0&about_community=T2", "a.csv", textTable(table)).Want(201)
		call := func(token string, more ...any) string {
			return d.Post(token, staffAPI+"complaints", word(append(more, "estate_id", d.estates["临江花园"])...)).
				Want(201).Text("id")
		}
		for _, id := range []string{
			tickets.Text("items", 0, "id"), tickets.Text("items", 1, "id"),
			call(d.clerk, "about_community", true), call(community, "about_community", true),
			call(d.clerk, "text", "投诉社区工作人员不作为", "anonymous", true),
			d.report("居委会主任乱收钱，请保密"),
		} {
			wantCase(d.read(id), "about_community", true, "secret", true)
			d.Get(community, cases+id).Want(404)
		}
		ordinary := tickets.Text("items", 2, "id")
		d.Get(community, cases+ordinary).Want(200)
		d.Upload(d.clerk, imports+"?about_community=T3", "a.csv", textTable(table)).Want(201).Has("secrecy_added")
		d.Get(community, cases+ordinary).Want(404)
	})
}

func TestMarkingACaseAsAboutTheCommunityTakesItBack(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		mark := func(id string) apitest.Answer { return d.act(id, "mark-secret", "about_community", true).Want(200) }
		give := func() string {
			id := d.report("办证跑了三趟")
			d.act(id, "accept").Want(200)
			d.act(id, "assign", "department", "community").Want(200)
			d.steps(community, id, "take")
			return id
		}
		id := give()
		due := d.read(id).Text("due_at")
		d.Post(community, cases+id+"/mark-secret", word()).Want(403)
		wantCase(mark(id), "status", "accepted", "due_at", due, "secret", true)
		d.wantCount(mark(id), `"step":"mark-secret"`, 1)
		d.Post(community, cases+id+"/answer", word()).Want(404)
		d.Get(community, staffAPI+"inbox").Has("已由街道收回")
		d.act(id, "assign", "department", "community").Want(422)
		d.Get(d.clerk, staffAPI+"complaints?list=mine").Has(id)

		host := give()
		merged := d.report("办证又跑了一趟")
		d.act(merged, "merge", "into", host).Want(200)
		mark(merged)
		wantCase(d.read(host), "status", "accepted")
		d.Get(community, cases+host).Want(200).Lacks("又跑了一趟").Lacks(merged)
		d.answerDirectly(community, host).Code(403, "street_must_answer")

		answered := give()
		d.steps(community, answered, "answer")
		mark(answered)
		wantCase(d.act(answered, "withdraw-answer").Want(200), "status", "accepted")
		d.Get(community, cases+answered).Want(404)

		// A case that only turns secret stays with the community.
		kept := give()
		d.act(kept, "mark-secret").Want(200)
		wantCase(d.Get(community, cases+kept).Want(200), "status", "taken", "secret", true)
	})
}

func TestHerLaterWordsWaitForTheStreet(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		id := d.report("下水道堵了", "secret", true, "category", drainCategory)
		d.act(id, "accept").Want(200)
		d.act(id, "assign").Want(200)
		d.addMessage(id, object{"text": "白天找我儿子钱试宝开门"}).Want(201)
		d.Get(water, cases+id).Has("还没有转交").Lacks("开门")
		d.Post(water, cases+id+"/reveal", object{"reason": "核对"}).Lacks("开门")
		d.Get(water, staffAPI+"complaints?q=钱试宝").Lacks(id)
		d.Get(water, staffAPI+"inbox").Lacks("有补充")
		d.Get(d.clerk, staffAPI+"todo").Has("cases_held")
		d.readOwn(id).Has("钱试宝")

		// A message that arrives while the street's page is open stays held.
		first := d.read(id).Text("outward_additions", 0, "step_id")
		d.addMessage(id, object{"text": "晚上也可以"}).Want(201)
		pass := func(step string, more ...any) apitest.Answer {
			addition := object{"step_id": step}
			if len(more) > 0 {
				addition["outward_text"] = more[0]
			}
			return d.Post(d.clerk, cases+id+"/pass-on", object{"additions": []object{addition}})
		}
		pass(first, " ").Want(422)
		pass(d.read(id).Text("steps", 1, "id")).Want(422)
		wantCase(pass(first, "白天家里有人").Want(200), "to_pass_on", true)
		d.Get(water, cases+id).Has("白天家里有人").Lacks("钱试宝").Lacks("晚上也可以")
		d.Get(water, staffAPI+"complaints?q=家里有人").Has(id)
		d.Get(water, staffAPI+"inbox").Has("街道转交")
		second := d.read(id).Text("outward_additions", 1, "step_id")
		wantCase(pass(second).Want(200), "to_pass_on", nil)
		d.wantCount(pass(first).Want(200), `"step":"pass-on"`, 2)
		d.Get(water, cases+id).Has("白天家里有人").Has("晚上也可以")
		d.Get(d.clerk, staffAPI+"complaints?list=held").Lacks(id)

		d.addMessage(id, object{"text": "现在厨房有煤气味"}).Want(201)
		d.Get(water, cases+id).Has("现在厨房有煤气味")
		d.steps(water, id, "take", "answer")
		d.Post(d.resident, ownCasesPath+"/"+id+"/rating", object{"resolved": true, "words": "钱试宝说谢谢"}).Want(200)
		d.Get(water, cases+id).Lacks("钱试宝")
		d.Get(d.clerk, staffAPI+"complaints?list=held").Lacks(id)
	})
}

func TestASecretReportInANeighboursCaseWaitsForTheStreet(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		community := d.openCommunity()
		host := d.report("下水道堵了", "category", drainCategory)
		d.act(host, "accept").Want(200)
		d.act(host, "assign").Want(200)
		join := func(name string) string {
			body := object{"text": "我儿子钱试宝滑了一下", "secret": true}
			return d.Post(d.joinAs(name), ownCasesPath+"/"+host+"/me-too", body).Want(200).Text("case", "id")
		}
		id := join("neighbour")
		d.Get(water, cases+host).Has("还没有转交").Lacks("钱试宝")
		d.Get(water, staffAPI+"complaints").Lacks("钱试宝")
		d.Get(d.clerk, staffAPI+"complaints?list=held").Has(id)
		d.Post(d.clerk, cases+id+"/pass-on", object{"outward_text": "有人滑了一下"}).Want(200)
		d.Get(water, cases+host).Has("有人滑了一下")
		d.Get(d.clerk, staffAPI+"complaints?list=held").Lacks(id)
		d.Get(community, cases+host).Want(200).Lacks("滑了一下").Lacks(id)
		d.Get(community, staffAPI+"complaints").Lacks("滑了一下")
		d.Get(community, cases+id).Want(404)

		// The task rests while the case is closed.
		host = d.report("下水道又堵了", "category", drainCategory)
		id = join("another neighbour")
		d.answerDirectly(d.clerk, host).Want(200)
		d.Get(d.clerk, staffAPI+"complaints?list=held").Lacks(id)
		d.act(host, "withdraw-answer").Want(200)
		d.Get(d.clerk, staffAPI+"complaints?list=held").Has(id)
	})
}

func TestSecrecyOutlastsALiftedDangerASplitAndAClosedAccount(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		community := d.openCommunity()
		give := func(id string) string {
			d.act(id, "accept").Want(200)
			d.act(id, "assign", "department", "water").Want(200)
			return id
		}
		host := give(d.report("下水道堵了"))
		body := object{"text": "我住301，厨房有煤气味", "secret": true}
		merged := d.Post(d.joinAs("neighbour"), ownCasesPath+"/"+host+"/me-too", body).Want(200).Text("case", "id")
		d.Get(community, cases+merged).Want(200).Has("我住301")
		d.act(host, "lift-danger").Want(200)
		d.Get(community, cases+merged).Want(404)
		d.Get(water, cases+host).Has("我住××")

		first := give(d.report("下水道堵了，窗口也没人", "secret", true))
		d.act(first, "split", "text", "办证的窗口没人", "category", "other").Want(201)
		d.Get(water, cases+first).Lacks("办证")

		// Her wish reaches the case that she is merged into, if she was split from it.
		whole := d.report("楼顶搭棚，下水道也堵了")
		part := d.act(whole, "split", "text", "下水道堵了", "category", drainCategory).Want(201).Text("id")
		d.act(part, "merge", "into", whole).Want(200)
		d.addMessage(part, object{"text": "现在有煤气味，请保密"}).Want(201)
		wantCase(d.read(whole), "secret", true)

		signed := give(d.reportAs(d.joinAs("tenant"), "下水道堵了。钱试宝"))
		tenant := d.column("SELECT resident_id FROM complaints WHERE id = ?", signed)[0]
		d.exec("UPDATE bindings SET name = ? WHERE resident_id = ?", d.Vault.Encrypt("binding.name", "钱试宝"), tenant)
		apitest.Check(t, d.Privacy.CloseAccount(t.Context(), tenant))
		wantCase(d.Get(water, cases+signed), "text", "下水道堵了。××")
	})
}

func TestWhatStaffWriteKeepsSumsAndNumbersToRing(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openCanaryStory(t, h)
		host := s.reportByPhone("hosts", allowsCalls, "下水道堵了", "contact", "phone")
		merged := s.reportByPhone("is merged", keptSecret, "下水道也堵了", "secret", true, "contact", "phone")
		s.Post(s.clerk, cases+merged.id+"/merge", word("into", host.id)).Want(200)
		s.handOver(host)
		written := merged.fill("已到{door}和101查看，{name}、测试甲在场，致电{spaced number}。维修费1200000元，有事打0857-7200123或19900000999")
		s.Post(s.department, cases+host.id+"/answer", object{"text": written}).Want(200)

		const filtered = "已到××和××查看，××、××在场，致电××。维修费1200000元，有事打0857-7200123或19900000999"
		s.Get(s.department, cases+host.id).Has(written)
		s.Get(s.Department("water", apitest.Street), staffAPI+"complaints/"+host.id).Has(written)
		s.Get(s.Staff(model.RoleCommunity, s.area), cases+host.id).Has(filtered)
		s.Get(s.neighbour, ownCasesPath+"/"+host.id).Has(filtered)
		s.Get(host.token, ownCasesPath+"/"+host.id).Has(filtered)
		s.Get(merged.token, ownCasesPath+"/"+merged.id).Has("维修费1200000元，有事打0857-7200123或19900000999")
	})
}
