package journey

import (
	"fmt"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/support/messages"
)

// playRound lets ten days pass, and then has the owner of the first home take part in one thing of each kind.
func (p *countedPhone) playRound(round int) {
	p.Wait(10 * 24 * time.Hour)
	p.clerk = p.Staff(model.RoleStreet, apitest.Street)
	p.second = p.Staff(model.RoleStreet, apitest.Street)
	p.token, _ = p.claim("owner", 0, "甲", "document", "verified")
	neighbour := p.as("")
	motion := p.publishAfterRollCheck()
	neighbour.visit(fmt.Sprint("newcomer-", round), motion, 2, "丁")
	p.playVote(motion)
	p.playAssembly()
	p.playNotices()
	p.playSurvey()
	p.playComplaint(neighbour)
	p.playRenewal(round)
	p.playCollection(round)
	p.playLift()
	p.playTenant()
	p.playAccount()
	neighbour.leave()
}

func (p *countedPhone) playTenant() {
	tenant := p.as(p.Resident("tenant"))
	id := p.applyAs(tenant.token, "tenant")
	tenant.send("POST /me/bindings/{id}/details", object{"file_ids": []string{p.uploadTitle(tenant.token)}}, id)
	survey := p.survey("变迁里", nil)
	tenant.send("PUT /me/bindings/{id}/answer", object{"survey_id": survey, "answers": object{"s": "satisfied"}}, id)
	tenant.measure("GET /me/bindings/{id}/answer", func() apitest.Answer {
		return p.Get(tenant.token, ownBindings+"/"+id+"/answer?survey_id="+survey)
	})
	p.Post(p.clerk, staffAPI+"surveys/"+survey+"/close", nil).Want(200)
	p.read("/me/household-requests/{id}", id)
	p.send("POST /me/household-requests/{id}/answer", object{"confirm": false}, id)
}

func (p *countedPhone) newScan() string { return p.paperPicture(p.T) }

func (p *countedPhone) wholeEstate() object {
	return object{"type": "estate", "id": p.estates["变迁里"]}
}

func (p *countedPhone) publishAfterRollCheck() (motion string) {
	draft := p.motionFor("变迁里", object{"kind": "ordinary", "paper_check": "double"})
	motion = p.Post(p.clerk, staffAPI+"motions", draft).Want(201).Text("id")
	file := p.newScan()
	p.Put(p.clerk, staffMotion(motion)+"/files", object{"file_ids": []string{file}}).Want(204)
	p.Post(p.clerk, staffMotion(motion)+"/roll-check", object{"until": p.Now().Add(5 * time.Minute)}).Want(200)
	p.read("/me/roll-checks")
	p.send("GET /me/home (roll check)", nil).Has(`"roll_check"`)
	p.send("POST /motions/{id}/roll-reports", object{"property_id": p.home(0), "words": "面积有误"}, motion)
	p.Wait(5 * time.Minute)
	p.Post(p.clerk, staffMotion(motion)+"/publish", nil).Want(200)
	p.read("/motions/{id}/files", motion)
	p.read("/motions/{id}/files/{file_id}", motion, file)
	return motion
}

func (p *countedPhone) playVote(motion string) {
	voter, _ := homeOf(p.voters(motion)[0])
	p.playGrant(motion, voter)
	p.playScrutiny(motion)
	p.cast(p.token, motion, 0, "oppose").Want(200)
	scan := p.newScan()
	p.enterYes(motion, 0, object{"scan_file_ids": []string{scan}})
	entry := p.send("GET /me/entries", nil).Text("items", 0, "id")
	p.read("/me/entries/{entry_id}/scans/{file_id}", entry, scan)
	p.send("PUT /me/entries/{entry_id}/seen", object{}, entry)
	p.send("POST /motions/{id}/ballots/{voter_id}/conflict", object{"stands": "phone"}, motion, voter)
	p.enterYes(motion, 1, object{"choice": "oppose", "reason": "照监票人读的更正"})
	p.Post(p.clerk, staffMotion(motion)+"/close", object{"reason": "都投了"}).Want(200)
	p.send("GET /motions/{id} (sealed)", nil, motion)
	p.send("GET /motions/{id}/tally (sealed)", nil, motion)
	p.read("/motions/{id}/ballots/{voter_id}/proof", motion, voter)
	p.send("PUT /motions/{id}/evidence-request", object{"reason": "核对"}, motion)
	p.read("/motions/{id}/evidence-request /motions/{id}/evidence.zip /motions/{id}/participation", motion)
	p.read("/motions /motions?outcomes=true")
}

func (p *countedPhone) playGrant(motion, voter string) {
	offer := p.send("POST /me/grants", object{"voter_id": voter, "motion_id": motion, "until": p.Now().Add(time.Hour)})
	agent := p.as(p.Resident("agent"))
	agent.read("/grants/{token}", offer.Text("token"))
	agent.send("POST /grants/{token}/accept", object{"phone_code": p.Wechat.PhoneCode("agent", "19900000790")},
		offer.Text("token"))
	agent.send("GET /me/home (agent)", nil).Has(`"help_vote"`)
	agent.send("GET /motions (agent)", nil)
	p.read("/me/grants")
	p.send("DELETE /me/grants/{id}", nil, offer.Text("id"))
}

func (p *countedPhone) playScrutiny(motion string) {
	binding := p.send("GET /me/bindings", nil).Text("items", 0, "id")
	p.Post(p.clerk, staffMotion(motion)+"/scrutineers", object{"binding_id": binding}).Want(201)
	scan := p.newScan()
	paper := object{"channel": "paper", "choice": "agree", "signed_on": p.day(0), "scan_file_ids": []string{scan}}
	p.Put(p.clerk, staffAPI+p.ballotOf(motion, 1), paper).Want(200)
	voter := p.send("GET /motions/{id}/papers", nil, motion).Text("items", 0, "voter_id")
	p.send("GET /me/home (scrutineer)", nil).Has("1张纸质票等您核对")
	p.read("/motions/{id}/papers/{voter_id}/scans/{file_id}", motion, voter, scan)
	p.send("PUT /motions/{id}/papers/{voter_id}/reading", object{"choice": "oppose"}, motion, voter)
	delete(paper, "scan_file_ids")
	p.Put(p.clerk, staffAPI+p.ballotOf(motion, 2), paper).Want(200)
	voter, _ = homeOf(p.voters(motion)[2])
	p.send("POST /motions/{id}/confirmations", object{"voter_ids": []string{voter}}, motion)
}

func (p *countedPhone) playAssembly() {
	id := p.Post(p.clerk, staffAPI+"assemblies", object{"scope": p.wholeEstate(), "title": "业主大会",
		"motions":  []object{{"kind": "ordinary", "title": "管理规约", "text": "是否同意？"}},
		"opens_at": p.Now(), "closes_at": p.Now().Add(time.Hour)}).Want(201).Text("id")
	p.Post(p.clerk, staffAPI+"assemblies/"+id+"/publish", nil).Want(200)
	shown := p.send("GET /assemblies/{id}", nil, id)
	answers := []object{{"motion_id": shown.Text("motions", 0, "id"), "choice": "agree"}}
	p.send("PUT /assemblies/{id}/ballots/{voter_id}", object{"answers": answers}, id, shown.Text("my_ballots", 0, "voter_id"))
	p.read("/assemblies/{id}/tally", id)
	p.Post(p.clerk, staffMotion(id)+"/close", object{"reason": "都投了"}).Want(200)
}

func (p *countedPhone) playNotices() {
	file := p.newScan()
	id := p.publicity("变迁里", object{"file_ids": []string{file}})
	p.read("/notices/{id}/files/{file_id}", id, file)
	p.send("POST /notices/{id}/read", nil, id)
	p.send("POST /notices/{id}/confirm", nil, id)
	p.send("POST /notices/{id}/suggestions", object{"text": "多装一盏灯"}, id)
	objection := p.send("POST /notices/{id}/objections", object{"text": "挡光"}, id).Text("id")
	p.read("/notices/{id}", id)
	p.send("DELETE /objections/{id}", nil, objection)

	meeting := p.Post(p.clerk, staffAPI+"meetings", object{"kind": "mobilisation", "title": "动员会", "place": "院内",
		"agenda": "介绍方案", "audience": p.wholeEstate(), "from": p.Now().Add(5 * time.Minute),
		"until": p.Now().Add(time.Hour)}).Want(201)
	p.Post(p.clerk, staffAPI+"notices/"+meeting.Text("notice_id")+"/publish", object{}).Want(200)
	p.send("POST /meetings/sign-in", object{"code": meeting.Text("code")})
	p.read("/meetings/{id}", meeting.Text("id"))
	p.read("/notices /meetings")
}

func (p *countedPhone) playSurvey() {
	id := p.survey("变迁里", nil)
	p.send("GET /me/home (survey)", nil).Has(id)
	answers := answersOf(p.home(0), object{"s": "satisfied"})
	p.send("PUT /surveys/{id}/draft", answers, id)
	p.read("/surveys/{id} /surveys/{id}/draft", id)
	p.send("PUT /surveys/{id}/response", answers, id)
	p.read("/surveys")
}

func (p *countedPhone) playComplaint(neighbour *countedPhone) {
	file := p.measure("POST /files", func() apitest.Answer {
		return p.Upload(p.token, "/api/v1/files", "photo.png", photo(p.T))
	}).Text("id")
	p.read("/me/files/{file_id}", file)
	p.send("POST /file-links", object{"paths": []string{"/api/v1/me/files/" + file}})
	p.send("POST /complaint-suggestions", object{"text": "电表坏了"})
	id := p.send("POST /complaints", object{"text": "电表坏了", "category": "power", "contact": "none",
		"estate_id": p.estates["变迁里"], "file_ids": []string{file}}).Text("id")
	neighbour.read("/estates/{id}/like-complaints", p.estates["变迁里"])
	neighbour.send("POST /complaints/{id}/me-too", object{}, id)
	neighbour.send("GET /me/home (joined a case)", nil).Has(id)
	p.send("POST /complaints/{id}/messages", object{"text": "还没修"}, id)
	p.steps(p.clerk, id, "accept", "assign", "take", "answer")
	p.send("POST /complaints/{id}/reopen", object{"reason": "没修好"}, id)
	p.steps(p.clerk, id, "assign", "take", "answer")
	p.send("POST /complaints/{id}/rating", object{"stars": 4, "resolved": true}, id)
	p.read("/complaints/{id}", id)
	p.read("/complaints/{id}/files/{file_id}", id, file)
	p.read("/complaints /complaint-categories /streets")
}

// playRenewal adds a version to the estate's one scheme, and a report to its one project.
func (p *countedPhone) playRenewal(round int) {
	estate := p.estates["变迁里"]
	if round == 0 {
		p.Post(p.clerk, schemeOffice+"/"+p.scheme("变迁里", nil).Text("id")+"/publish", nil).Want(200)
		p.Post(p.clerk, projects, object{"estate_id": estate, "batch_year": 2026}).Want(201)
	}
	id := p.send("GET /estates/{id}/schemes", nil, estate).Text("items", 0, "id")
	drawing := p.newScan()
	revised := p.schemeFor("变迁里", object{"reason": "换图", "drawings": []object{{"file_id": drawing, "title": "平面图"}}})
	delete(revised, "scope")
	p.Put(p.clerk, schemeOffice+"/"+id, revised).Want(200)
	p.Post(p.clerk, schemeOffice+"/"+id+"/publish", nil).Want(200)
	p.read("/schemes/{id} /schemes/{id}/scheme.pdf /schemes/{id}/suggestions", id)
	p.read("/schemes/{id}/versions/{n}/diff", id, "2")
	p.read("/schemes/{id}/files/{file_id}", id, drawing)

	picture := p.newScan()
	p.Post(p.clerk, projects+"/"+p.Get(p.clerk, projects).Text("items", 0, "id")+"/reports",
		object{"on": p.day(0), "works_done_bp": 1000, "paid_bp": 0, "file_ids": []string{picture}}).Want(201)
	p.read("/estates/{id}/works /estates/{id}/management /estates/{id}/units /estates/{id}/properties", estate)
	p.read("/estates/{id}/works/files/{file_id}", estate, picture)

	record := p.Post(p.clerk, recordsPath, object{"scope": object{"type": "estate", "id": estate}, "kind": "publicity",
		"began_on": p.day(-9), "ended_on": p.day(-1), "organiser": "居民委员会", "file_ids": []string{p.newScan()}}).Want(201).Text("id")
	p.Post(p.Staff(model.RoleStreet, apitest.Street), staffAPI+"endings/"+record+"/confirm", nil).Want(200)
	p.read("/outside-records/{id}", record)
}

func (p *countedPhone) playCollection(round int) {
	id := p.Post(p.clerk, collectionsPath, object{"scope": p.wholeEstate(), "title": "屋面防水", "basis": "per_home",
		"amount_fen": 2000, "due_on": p.day(1), "target_bp": 7000}).Want(201).Text("id")
	p.Post(p.clerk, collectionsPath+"/"+id+"/publish", nil).Want(200)
	p.send("PUT /collections/{id}/pledges/{property_id}", object{"amount_fen": 2000}, id, p.home(0))
	pledge := p.Get(p.clerk, collectionsPath+"/"+id+"/homes").Text("items", 0, "pledge_id")
	ledger := &money{stairwell: p.stairwell, colleague: p.second, day: p.day(0)}
	p.send("PUT /pledges/{id}/said-paid", object{"said_paid": true}, pledge)
	ledger.receive(pledge, 2000, fmt.Sprint(round))
	p.read("/collections/{id}", id)
	p.read("/pledges/{id}/certificate /pledges/{id}/certificate.pdf", pledge)
	gift := p.send("POST /pledges", object{"estate_id": p.estates["变迁里"], "property_id": p.home(0),
		"sources": []any{source("cash", 500)}}).Text("id")
	p.send("POST /pledges/{id}/withdraw", nil, gift)
	p.read("/estates/{id}/funds", p.estates["变迁里"])
}

func (p *countedPhone) playLift() {
	home := p.home(0)
	p.send("POST /units/{unit_id}/lift-campaigns", nil, p.unit)
	p.send("PUT /units/{unit_id}/lift-intents/{property_id}", object{"stance": "want", "will_pay": "yes"}, p.unit, home)
	p.send("POST /units/{unit_id}/lift-trial", object{"cost_fen": 58_000_000, "subsidy_fen": 0}, p.unit)
	p.send("PUT /units/{unit_id}/organiser", object{"volunteer": true}, p.unit)
	p.read("/units/{unit_id}/organiser", p.unit)
	p.send("PUT /units/{unit_id}/organiser (step down)", object{"volunteer": false}, p.unit)
	drawing := p.newScan()
	variant := p.variant(object{"households": []object{{"property_id": home, "occupied": true}},
		"drawing_ids": []string{drawing}})
	id := p.Post(p.clerk, lifts, variant).Want(201).Text("id")
	p.read("/lift-plans/{id}/drawings/{file_id}", id, drawing)
	p.send("PUT /lift-plans/{id}/pledges/{property_id}", object{"plan_version": 1, "sources": []any{source("cash", 500)}},
		id, home)
	yes := object{"agreement_version": 1, "accept": true}
	p.send("PUT /lift-plans/{id}/consent/{property_id}", yes, id, home)
	p.send("PUT /lift-plans/{id}/agreement/{property_id}", yes, id, home)
	p.read("/units/{unit_id}/lift-intents", p.unit)
	p.read(`/lift-plans/{id} /lift-plans/{id}/my-share /lift-plans/{id}/agreement /lift-plans/{id}/agreement.pdf
/lift-plans/{id}/funds`, id)
	p.send("GET /me/home (lift)", nil).Has(id)
	p.Post(p.clerk, lifts+"/"+id+"/withdraw", object{"reason": "另选方案"}).Want(204)
	variant = p.variant(object{"compensation_fen": 100_00,
		"households": []object{{"property_id": home, "compensation_fen": 100_00}}})
	id = p.Post(p.clerk, lifts, variant).Want(201).Text("id")
	p.send("PUT /lift-plans/{id}/compensation/{property_id}", object{"accept": true}, id, home)
	p.Post(p.clerk, lifts+"/"+id+"/withdraw", object{"reason": "另选方案"}).Want(204)
}

func (p *countedPhone) playAccount() {
	p.send("PUT /me/sms", object{"no_sms": false})
	p.Messages.Templates = map[string]messages.Template{"notice": noticeTemplate}
	p.send("POST /me/subscriptions", object{"results": object{"notice": "accept"}})
	p.send("POST /me/corrections", object{"property_id": p.home(0), "words": "面积有误"})
	p.read("/me /me/home /me/sms /me/subscriptions /me/data /pledges /estates /phone-check/picture /phone-check/sample.pdf")
	p.send("POST /inbox/{id}/read", nil, p.send("GET /inbox", nil).Text("items", 0, "id"))
	p.send("POST /inbox/read", nil)
	p.send("DELETE /auth/session", nil)
	p.token = p.Resident("owner")
	p.send("DELETE /me/sessions/{id}", nil, p.send("GET /me/sessions", nil).Text("items", 0, "id"))
	p.as(p.Resident("owner")).send("DELETE /me/sessions", nil)
}

// leave binds an owner's second home, gives it up, and closes the account.
func (p *countedPhone) leave() {
	p.read("/me/other-homes")
	added := p.send("POST /me/other-homes", object{"property_ids": []string{p.home(3)}})
	p.send("DELETE /me/bindings/{id}", nil, added.Text("items", 0, "id"))
	p.send("DELETE /me", nil)
}

// playSingleEvents sends the requests that would hold up a further round: disputes, denials, a sale and top-ups.
func (p *countedPhone) playSingleEvents() {
	p.token = p.Resident("owner")
	p.correct(1, "", append(inventedPerson("乙").asOwner(), inventedPerson("丙").asOwner()...)...)
	first, _ := p.claim("first", 1, "乙", "document", "verified")
	second, _ := p.claim("second", 1, "丙", "document", "verified")
	motion := p.openVote()
	voter := p.cast(first, motion, 1, "agree").Want(200).Text("voter_id")
	p.as(second).send("POST /motions/{id}/ballots/{voter_id}/dispute", object{"reason": "没有商量"}, motion, voter)
	p.as(second).send("DELETE /motions/{id}/ballots/{voter_id}/dispute", nil, motion, voter)

	p.enterYes(motion, 0, nil)
	p.deny(p.token, motion, 0).Want(201)
	plan := p.Post(p.clerk, lifts, p.variant(nil)).Want(201).Text("id")
	p.enterSigned(plan, 0, 1)
	p.as(first).send("POST /me/entries/{entry_id}/denial", object{}, p.Get(first, ownEntries).Text("items", 0, "id"))
	p.transfer(1, "", "戊")
	p.as(first).send("GET /me/home (former owner)", nil).Has(motion)

	lift := newLiftAccount(p.App, threeShares...)
	lift.pay(threeShares...)
	lift.spend("cash", 300_000)
	topUp := object{"settlement_id": lift.settle(50_000), "part_fen": 7_000_000}
	p.as(lift.owners[0]).send("POST /pledges/{id}/top-up/decline", topUp, lift.pledges[0])
	p.as(lift.owners[0]).send("POST /pledges/{id}/top-up", topUp, lift.pledges[0])
}
