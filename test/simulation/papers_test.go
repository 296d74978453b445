package simulation

import (
	"net/http"
	"slices"
	"time"
)

// addBallot notes a ballot for a home's line of the roll.
func (w *world) addBallot(b *act) *act {
	b.kind = "ballot"
	b.line = b.vote.roll[b.home]
	b.at = w.app.Now()
	if from := b.sender(); from != nil {
		b.isOfTenant = from.role == "tenant"
	}
	b.line.admit(w.addAct(b))
	return b
}

func (w *world) enterPaper(v *vote, h *home, choice, signedOn string) {
	w.tryPaper(&act{vote: v, home: h, choice: choice, day: signedOn})
}

// tryPaper types a paper, and reports whether the server took it, as the model predicts.
func (w *world) tryPaper(paper *act) bool {
	v := paper.vote
	line := v.roll[paper.home]
	body := v.newBallot(paper.choice)
	body["channel"] = "paper"
	body["signed_on"] = paper.day
	// Unless the clerk says that it is a further sheet, a tenant's is refused after the owner's answer.
	isOutranked := paper.isOfTenant && line.hasOwnersAnswer() && !paper.isFurther
	if isOutranked && slices.ContainsFunc(line.listValid(), paper.looksLike) { // it would be that sheet typed again
		return false
	}
	if len(line.ballots) > 0 && !isOutranked {
		body["another"] = true
	}
	if paper.choice == "invalid" {
		body = object{"channel": "paper", "signed_on": paper.day, "another": true, "choice": "invalid",
			"invalid_reason": "unsigned"}
	}
	if paper.isOfTenant {
		body["relation"] = "tenant"
	}
	if paper.receipt != nil {
		body["receipt_id"] = paper.receipt.id
	}
	refusal := refuseIf(isOutranked, "owner_has_answered")
	if v.isRestWrittenOff() {
		refusal = "papers_written_off"
	}
	entered := w.try(w.clerk(v.estate), "PUT "+v.path()+"/ballots/"+line.voter, body)
	if !w.expect(refusal, entered) {
		return false
	}
	paper.isUnchecked = v.needsCheck
	paper.isUnlogged = isClosed(v) && paper.receipt == nil
	w.addBallot(paper)
	isWarned := entered.by("warnings", "code")["not_entitled"] != nil
	isDoubted := slices.ContainsFunc(v.acts, func(a *act) bool { // this sheet, or another of the home
		return a.line == line && a.isPaper() && slices.Contains(a.listOpenCauses(), "not_entitled")
	})
	w.require(isWarned == isDoubted, "the warning on %+v: %s", paper, entered)
	return true
}

// takesPaper reports whether the model knows what a paper does to a line. It leaves out a paper against a phone
// ballot of its own rank, and one that corrects another paper.
func (v *vote) takesPaper(l *rollLine, isOfTenant bool) bool {
	switch {
	case isOfTenant && l.hasOwnersAnswer():
		return !v.isRestWrittenOff() // it is refused for one reason
	case l.isVoided, l.pending != nil, l.isCancelledOut():
		return false
	}
	return l.standing() == nil || !isOfTenant && !l.hasOwnersAnswer()
}

// typePaper types the paper of an owner, or in a poll of a tenant. It prefers a home for which somebody else has
// answered. After the close a paper is sometimes typed without its line of the log.
func (w *world) typePaper(v *vote) bool {
	paper := &act{vote: v, choice: w.drawChoice(), isOfTenant: v.isPoll() && w.draw(3) == 0,
		day: min(w.today(), v.closesAt.In(china).Format(time.DateOnly))}
	homes := filter(v.homes, func(h *home) bool { return v.takesPaper(v.roll[h], paper.isOfTenant) })
	paper.home = prefer(w, homes, func(h *home) bool {
		return v.roll[h].hasAnswer() || slices.ContainsFunc(v.applicants, func(a *applicant) bool { return a.home == h })
	})
	if paper.home == nil {
		return false
	}
	if w.draw(4) > 0 {
		paper.receipt = pick(w, v.receipts, v.hasRoom)
	}
	other := v.roll[paper.home].standing()
	isTaken := w.tryPaper(paper)
	if other != nil && other.by != nil && other.isOfTenant != paper.isOfTenant {
		w.noteRanks(paper.isOfTenant, "paper", "phone")
	}
	return isTaken
}

// typeFurtherSheet types a second sheet for a home whose owner's sheet counts: an invalid one, a tenant's, or the
// owner's with the other choice.
func (w *world) typeFurtherSheet(v *vote) bool {
	first := pick(w, v.listCounted(), func(b *act) bool {
		isAlone := len(b.line.ballots) == 1 && b.line.pending == nil
		return isAlone && b.sender() == nil && b.isOfOwner() && !b.isDenied && b.home.oddity == nil
	})
	if first == nil {
		return false
	}
	w.focus = first.home
	paper := &act{vote: v, home: first.home, choice: opposites[first.choice], day: first.day, isFurther: true,
		receipt: pick(w, v.receipts, v.hasRoom)}
	switch w.draw(4) {
	case 0:
		paper.choice = "invalid"
	case 1:
		paper.isOfTenant = v.isPoll()
	}
	if !w.tryPaper(paper) {
		return false
	}
	first.line.hasSeveral = true
	if paper.choice == "invalid" {
		w.reach("an invalid sheet comes after a valid one")
	}
	return true
}

// settleSheets has a colleague of their typist say which of two differing sheets is later, or that neither is.
func (w *world) settleSheets(v *vote) {
	line := pick(w, v.listLines(), (*rollLine).hasDifferingSheets)
	path := v.path() + "/ballots/" + line.voter
	rivals := line.listRivals()
	body := object{"stands": "neither"}
	if i := w.draw(len(rivals) + 1); i < len(rivals) {
		sheets := slices.DeleteFunc(w.get(w.street, path).list("sheets"),
			func(sheet object) bool { return sheet.text("state") != "conflict" })
		w.require(len(sheets) == len(rivals), "want %d differing sheets: %v", len(rivals), sheets)
		body = object{"stands": "paper", "sheet": sheets[i].number("sheet")}
		line.laterSheet = rivals[i]
	}
	w.must(w.second, "POST "+path+"/conflict", body)
	line.isSettled = true
	w.reach("of differing sheets " + body.text("stands") + " stands")
}

// checkPaper has a colleague check a paper.
func (w *world) checkPaper(v *vote) bool {
	paper := pick(w, v.listPending(), func(paper *act) bool { return paper.isUnchecked })
	if paper == nil {
		return false
	}
	w.must(w.second, "POST "+v.path()+"/ballots/"+paper.line.voter+"/confirm", nil)
	paper.isUnchecked = false
	paper.line.admit(paper)
	return true
}

// retractPaper takes back a paper that was typed for the wrong home. Its sheet is untyped again.
func (w *world) retractPaper(v *vote) bool {
	paper := pick(w, v.listTyped(), func(paper *act) bool {
		isLatest := paper.line.pending == paper || paper.line.pending == nil && paper.line.standing() == paper
		return isLatest && paper.isInEffect() && !paper.isDenied && !paper.line.hasSeveral
	})
	if paper == nil {
		return false
	}
	w.must(w.second, "POST "+v.path()+"/ballots/"+paper.line.voter+"/retraction", object{"reason": "录错了户"})
	paper.isRetracted = true
	paper.isGone = true
	paper.line.takeOut(paper)
	return true
}

func (w *world) logPapers(v *vote) bool { return w.logSheets(v, 1+w.draw(3)) != nil }

// logSheets notes papers that came in time. After the first end of an owners' vote's counting only the street may.
func (w *world) logSheets(v *vote, sheets int) *receiptLine {
	r := &receiptLine{sheets: sheets, from: w.app.Now()}
	body := object{"way": "box", "place": "社区", "sheets": sheets, "collectors": []string{"甲某", "乙某"},
		"received_at": r.from}
	if isClosed(v) {
		r.from = v.closesAt
		body["received_at"] = v.closesAt.Add(-time.Second)
	}
	request := "POST " + v.path() + "/receipts"
	logged := w.try(w.clerk(v.estate), request, body)
	if !w.expect(refuseIf(v.isLateForReceipts(w.app.Now()), "late_receipt_by_street"), logged) {
		unexplained := w.try(w.street, request, body)
		w.require(unexplained.status == http.StatusUnprocessableEntity, "logged without a reason: %s", unexplained)
		body["reason"] = "票箱里漏点了"
		logged = w.must(w.street, request, body)
		w.reach("papers are logged after the first end of counting")
	}
	r.id = logged.text("id")
	v.receipts = append(v.receipts, r)
	return r
}

// attachPaper gives a paper its line of the log, a new one if none has room.
func (w *world) attachPaper(v *vote) {
	paper := pick(w, v.listPending(), func(paper *act) bool { return paper.isUnlogged })
	r := pick(w, v.receipts, v.hasRoom)
	if r == nil {
		r = w.logSheets(v, 1)
	}
	w.must(w.street, "POST "+v.path()+"/receipts/"+r.id+"/papers", object{"voter_ids": []string{paper.line.voter}})
	paper.receipt = r
	paper.isUnlogged = false
	paper.line.admit(paper)
}

// writeOff gives up some of the untyped papers. In an owners' vote that takes a colleague.
func (w *world) writeOff(v *vote) {
	sheets := 1 + w.draw(v.countUnentered())
	request := "POST " + v.path() + "/write-offs"
	all := w.must(w.clerk(v.estate), request, object{"sheets": sheets, "reason": "字迹被水泡了"}).list("items")
	if !v.isPoll() {
		confirm := request + "/" + all[len(all)-1].text("id") + "/confirm"
		w.expect("own_write_off", w.try(w.clerk(v.estate), confirm, nil))
		w.checkMatters(v)
		w.must(w.second, confirm, nil)
	}
	v.writtenOff += sheets
	w.reach("papers are written off")
}

// printPapers prints one ballot, so that papers are expected.
func (w *world) printPapers(v *vote) {
	w.must(w.clerk(v.estate), "POST /staff/sheets/print",
		object{"motion_ids": []string{v.id}, "voter_id": v.roll[v.homes[0]].voter})
	v.isPrinted = true
}

// sayNoneCame ticks 没有纸质的. In an owners' vote that takes a colleague.
func (w *world) sayNoneCame(v *vote) {
	request := "PUT /staff/checklists/" + v.id + "/enter_papers"
	w.must(w.street, request, object{"done": true})
	if !v.isPoll() {
		w.must(w.street, request, object{"done": true})
		w.checkMatters(v)
		w.must(w.second, request, object{"done": true})
	}
	v.noneCame = true
	w.reach("no paper came")
}

// handlePapers logs, types, checks or retracts papers of some running vote.
func (w *world) handlePapers() bool {
	v := w.pickVote(isRunning)
	moves := []func(*vote) bool{w.logPapers, w.typePaper, w.typeFurtherSheet, w.checkPaper, w.retractPaper}
	if v == nil || !moves[w.draw(len(moves))](v) {
		return false
	}
	w.checkVote(v)
	return true
}
