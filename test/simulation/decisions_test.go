package simulation

import (
	"maps"
	"slices"
	"time"
)

func isRunning(v *vote) bool { return v.sealed == 0 }

func (w *world) pickVote(fits func(*vote) bool) *vote {
	v := pick(w, w.votes, fits)
	if v != nil {
		w.focusOn(v.estate)
	}
	return v
}

func (w *world) publishVote() bool {
	v := &vote{estate: w.pickHome().estate, kind: []string{"ordinary", "willingness"}[w.draw(2)]}
	v.otherMatter = v.kind == "willingness" && w.draw(5) == 0
	w.publish(v)
	return true
}

// seekDecision holds an owners' vote if no decision stands. It may fail like any other.
func (w *world) seekDecision() {
	if !slices.ContainsFunc(w.estates, func(e *estate) bool { return e.hasDecided("ordinary") }) {
		v := &vote{estate: w.pickHome().estate, kind: "ordinary"}
		w.publish(v)
		w.seal(v)
	}
}

func (w *world) replaceDecision() bool {
	w.seekDecision()
	old := w.pickVote(func(v *vote) bool {
		return v.kind == "ordinary" && v.stands() &&
			!slices.ContainsFunc(w.votes, func(later *vote) bool { return later.replaces == v && isRunning(later) })
	})
	if old != nil {
		w.publish(&vote{estate: old.estate, kind: old.kind, replaces: old})
	}
	return old != nil
}

// publish opens a vote, and enters the papers of most homes.
func (w *world) publish(v *vote) {
	v.closesAt = w.app.Now().Add(8*longPause - 2*time.Hour)
	w.openVote(v, nil)
	choice := w.drawChoice()
	for _, h := range w.livingHomes(v.estate) {
		if w.draw(5) > 0 {
			w.enterPaper(v, h, choice, w.today())
		}
	}
}

// openVote publishes a vote with further terms, and checks its roll.
func (w *world) openVote(v *vote, terms object) {
	e, now := v.estate, w.app.Now()
	v.publishedOn = w.today()
	body := object{"scope": object{"type": "estate", "id": e.id}, "kind": v.kind, "title": "改造", "text": "是否同意？",
		"opens_at": now, "closes_at": v.closesAt, "count_until": v.closesAt.Add(time.Hour), "paper_check": "single",
		"other_matter": v.otherMatter}
	maps.Copy(body, terms)
	if v.kind == "ordinary" {
		body["subject"] = "scheme"
	}
	if v.kind == "election" {
		w.addCandidates(body, v)
	}
	if v.replaces != nil {
		body["replaces"] = v.replaces.id
	}
	v.id = w.must(w.clerk(e), "POST /staff/motions", body).text("id")
	path := "/staff/motions/" + v.id
	w.must(w.clerk(e), "POST "+path+"/publish", nil)
	w.votes, e.votes, e.work = append(w.votes, v), append(e.votes, v), append(e.work, path)
	w.checkNewRoll(v)
}

func (w *world) enterPaper(v *vote, h *home, choice, signedOn string) {
	body := v.newBallot(choice)
	body["channel"] = "paper"
	body["signed_on"] = signedOn
	if v.roll[h].standing() != nil {
		body["reason"] = "又交了一张"
	}
	entered := w.must(w.clerk(v.estate), "PUT /staff/motions/"+v.id+"/ballots/"+v.roll[h].voter, body)
	paper := w.addAct(&act{kind: "ballot", home: h, vote: v, day: signedOn})
	v.roll[h].addBallot(paper, choice)
	isWarned := entered.by("warnings", "code")["not_entitled"] != nil
	w.require(isWarned != paper.wasEntitled(), "the warning on %+v: %s", paper, entered)
}

// enterLatePaper enters a paper of an earlier day for a home that has not voted.
func (w *world) enterLatePaper() bool {
	for _, v := range filter(w.votes, isRunning) {
		if h := pick(w, w.homes, func(h *home) bool { return v.roll[h] != nil && len(v.roll[h].ballots) == 0 }); h != nil {
			w.focus = h
			w.enterPaper(v, h, "agree", w.drawPastDay(v.publishedOn))
			return true
		}
	}
	return false
}

func (w *world) cast() bool {
	a := w.pickAccount(func(a *account) bool { return len(w.runningVotesOf(a)) > 0 })
	return a != nil && w.castFor(a, pick(w, w.runningVotesOf(a), isRunning))
}

func (w *world) tryCasting(a *account, v *vote, choice string) answer {
	return w.try(a.token, "PUT /motions/"+v.id+"/ballots/"+v.roll[a.home].voter, v.newBallot(choice))
}

func (w *world) castFor(a *account, v *vote) bool {
	line, choice := v.roll[a.home], []string{"agree", "oppose"}[w.draw(2)]
	if !w.expect(refuseIf(line.outranks(a), "owner_has_answered"), w.tryCasting(a, v, choice)) {
		return false
	}
	if line.choice != choice || line.standing().by != a { // the same ballot again is no new one
		line.addBallot(w.addAct(&act{kind: "ballot", home: a.home, vote: v, by: a}), choice)
	}
	return true
}

func (w *world) sealEarly() bool {
	v := w.pickVote(isRunning)
	if v != nil {
		w.seal(v)
	}
	return v != nil
}

func (w *world) seal(v *vote) {
	w.clearDenials(v)
	w.must(w.street, "POST /staff/motions/"+v.id+"/close", object{"reason": "提前截止"})
	w.noteSeal(v)
}

func (w *world) annul() bool {
	w.seekDecision()
	v := w.pickVote(func(v *vote) bool { return v.kind == "ordinary" && v.stands() })
	return v != nil && w.record(w.street, "POST /staff/motions/"+v.id+"/annul",
		object{"by": "court", "document": "民初1号", "on": w.today()}, change(&v.annulled, true)) != nil
}

func (w *world) postScheme(e *estate) string {
	id := w.must(w.clerk(e), "POST /staff/notices", object{"kind": "publicity", "subject": "renovation_scheme",
		"title": "改造方案公示", "body": "方案", "audience": object{"type": "estate", "id": e.id}}).text("id")
	w.must(w.second, "POST /staff/notices/"+id+"/publish", object{})
	e.work = append(e.work, "/staff/notices/"+id)
	return id
}

func (w *world) object() bool {
	h := w.pickHome()
	o := &objection{estate: h.estate, notice: w.postScheme(h.estate)}
	o.id = w.must(w.clerk(h.estate), "POST /staff/notices/"+o.notice+"/objections",
		object{"name": "某人", "property_id": h.id, "text": "占用绿化"}).text("id")
	w.objections = append(w.objections, o)
	return true
}

func (w *world) withdrawNotice() bool {
	o := pick(w, w.objections, func(o *objection) bool { return !o.withdrawn })
	if o != nil {
		w.focusOn(o.estate)
		o.withdrawn = w.must(w.clerk(o.estate), "POST /staff/notices/"+o.notice+"/withdraw", object{"reason": "重发"}).isOK()
		w.postScheme(o.estate)
	}
	return o != nil
}

func (w *world) answerObjection() bool {
	o := pick(w, w.objections, func(o *objection) bool { return !o.answered })
	if o == nil {
		return false
	}
	w.focusOn(o.estate)
	for _, status := range []string{"accepted", "settled"} {
		w.must(w.clerk(o.estate), "POST /staff/notices/"+o.notice+"/objections/"+o.id+"/steps",
			object{"status": status, "words": "已当面协商"})
	}
	o.answered = true
	return true
}

func (w *world) startWork() bool {
	e, now := w.pickHome().estate, w.app.Now()
	complaint := w.must(w.clerk(e), "POST /staff/complaints", object{"estate_id": e.id, "text": "楼道灯不亮"})
	survey := w.must(w.clerk(e), "POST /staff/surveys", object{"title": "问卷", "unit": "household",
		"audience": object{"type": "estate", "id": e.id}, "opens_at": now, "closes_at": now.Add(60 * day),
		"questions": []object{{"code": "q1", "label": "是否满意", "type": "satisfaction"}}})
	w.must(w.clerk(e), "POST /staff/surveys/"+survey.text("id")+"/publish", nil)
	e.work = append(e.work, "/staff/complaints/"+complaint.text("id"), "/staff/surveys/"+survey.text("id"))
	return true
}

func (w *world) startProject(e *estate) {
	e.project = "/staff/projects/" + w.must(w.street, "POST /staff/projects", object{"estate_id": e.id,
		"batch_year": w.app.Now().Year(), "dates": object{"started": object{"actual": w.today()}}}).text("id")
	e.work = append(e.work, e.project)
}

func (w *world) stopProject() bool {
	w.stopProjectOf(w.pickHome().estate)
	return true
}

// stopProjectOf stops the estate's project, which pauses its collections, and begins another.
func (w *world) stopProjectOf(e *estate) {
	w.record(w.street, "POST "+e.project+"/stop", object{}, nil)
	for _, p := range filter(w.pots, func(p *pot) bool { return p.estate == e && p.isCollecting() }) {
		p.isStopped = true
		w.checkPot(p)
	}
	w.startProject(e)
}
