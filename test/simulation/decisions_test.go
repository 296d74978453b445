package simulation

import (
	"maps"
	"slices"
	"strings"
	"time"
)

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

// publish opens a vote, and enters the papers of most homes. If they need a second check, most get it.
func (w *world) publish(v *vote) {
	v.closesAt = w.app.Now().Add(8*longPause - 2*time.Hour)
	v.countUntil = v.closesAt.Add(time.Hour)
	v.needsCheck = w.draw(4) == 0
	w.openVote(v, nil)
	choice := w.drawChoice()
	for _, h := range w.livingHomes(v.estate) {
		if w.draw(5) > 0 {
			w.enterPaper(v, h, choice, w.today())
		}
		if w.draw(5) > 0 {
			w.checkPaper(v)
		}
	}
}

// openVote publishes a vote with further terms, and checks its roll.
func (w *world) openVote(v *vote, terms object) {
	e, now := v.estate, w.app.Now()
	v.publishedOn = w.today()
	v.publishedAt = w.next()
	v.phase = phaseOpen
	v.firstEnd = v.countUntil
	body := object{"scope": object{"type": "estate", "id": e.id}, "kind": v.kind, "title": "改造", "text": "是否同意？",
		"opens_at": now, "closes_at": v.closesAt, "count_until": v.countUntil, "paper_check": "single",
		"other_matter": v.otherMatter, "door_list": false}
	maps.Copy(body, terms)
	if v.needsCheck {
		body["paper_check"] = "double"
	}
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
	w.publishDraft(v)
	w.votes, e.votes, e.work = append(w.votes, v), append(e.votes, v), append(e.work, v.path())
	w.checkNewRoll(v, w.livingHomes(e))
}

// enterLatePaper enters a paper of an earlier day for a home that has not voted.
func (w *world) enterLatePaper() bool {
	for _, v := range filter(w.votes, isRunning) {
		if h := pick(w, v.homes, func(h *home) bool { return v.takesPaper(v.roll[h], false) && !v.roll[h].hasAnswer() }); h != nil {
			w.focus = h
			return w.tryPaper(&act{vote: v, home: h, choice: "agree", day: w.drawPastDay(v.publishedOn)})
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

// castFor casts on an account's phone. It leaves a home alone whose pending paper that ballot would conflict with.
func (w *world) castFor(a *account, v *vote) bool {
	line, choice := v.roll[a.home], []string{"agree", "oppose"}[w.draw(2)]
	if line.pending != nil && !line.outranks(a) {
		return false
	}
	other := line.standing()
	isTenant := a.role == "tenant"
	if isTenant && line.isCancelledOut() {
		return false
	}
	if other != nil && other.sender() == nil && other.isOfTenant != isTenant {
		w.noteRanks(isTenant, "phone", "paper")
	}
	if !w.expect(refuseIf(line.outranks(a), "owner_has_answered"), w.tryCasting(a, v, choice)) {
		return false
	}
	if line.choice() != choice || other.by != a { // the same ballot again is no new one
		w.addBallot(&act{home: a.home, vote: v, by: a, choice: choice})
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

func (w *world) findEligible(e *estate) {
	var found []object
	for answer, aspects := range map[string]string{
		"yes": "poor_conditions facilities_missing worn management_missing strong_complaints",
		"no":  "shanty_town rebuilding self_built urban_village",
	} {
		for aspect := range strings.FieldsSeq(aspects) {
			found = append(found, object{"aspect": aspect, "answer": answer, "words": "入户排查"})
		}
	}
	w.must(w.street, "PATCH /staff/estates/"+e.id, object{"built_year": 1995, "reason": "档案"})
	w.must(w.street, "PUT /staff/estates/"+e.id+"/findings", object{"findings": found})
}

func (w *world) startProject(e *estate) {
	e.isSurveyed = false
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
