package simulation

import (
	"fmt"

	"gongdi/api/apitest"
	"gongdi/test/takings"
)

// shortOfMoney are the refusals that a mistaken voucher can cause until it is rejected or reversed.
var shortOfMoney = []string{"above_assets", "collection_money_short", "above_refund_due", "above_collection_refund"}

func (a *shuffledAccount) path(r *replay) string {
	if a.isLift {
		return "/staff/lift-plans/" + r.ids[a]
	}
	return "/staff/collections/" + r.ids[a]
}

func (a *shuffledAccount) estateID(r *replay) string { return r.ids[a.flats[0].estate] }

func (a *shuffledAccount) purpose(r *replay) object {
	if a.isLift {
		return object{"type": "lift", "id": r.ids[a]}
	}
	return object{"type": "estate", "id": a.estateID(r)}
}

func (a *shuffledAccount) query(r *replay) string {
	return "?purpose_type=" + a.purpose(r).text("type") + "&purpose_id=" + a.purpose(r).text("id")
}

func (a *shuffledAccount) open(r *replay) bool {
	if a.isLift {
		return a.agreeOnLift(r)
	}
	r.ids[r.month.estate] = r.estateID
	building := object{"type": "building", "id": r.ids[a.flats[0].stairwell]}
	r.ids[a] = r.must(r.clerk, "POST /staff/collections", object{"scope": building, "title": "改造筹资",
		"basis": "per_home", "amount_fen": a.share, "due_on": dateOf(accountEnd)}).text("id")
	return r.must(r.clerk, "POST "+a.path(r)+"/publish", nil).isOK()
}

// agreeOnLift imports the lift's homes, and has them all sign on paper.
func (a *shuffledAccount) agreeOnLift(r *replay) bool {
	var homes []*home
	for _, f := range a.flats {
		homes = append(homes, &f.home)
	}
	estateID := r.upload(r.clerk, "/staff/roster-imports", "list.csv", writeList(homes)).list("estates")[0].text("id")
	r.ids[a.flats[0].estate] = estateID
	stored := r.must(r.clerk, "GET /staff/properties?estate_id="+estateID, nil).by("items", "label")
	var signed []object
	for _, f := range a.flats {
		r.ids[f] = stored[f.label()].text("id")
		signed = append(signed, object{"property_id": r.ids[f], "signed_on": dateOf(r.now)})
	}
	unitID := r.list("/staff/estates/" + estateID + "/units")[0].text("id")
	r.ids[a] = r.must(r.clerk, "POST /staff/lift-plans", object{"unit_id": unitID, "title": "方案",
		"cost_fen": a.share * len(a.flats), "sharing": object{"mode": "area"}}).text("id")
	sheet := r.must(r.clerk, "POST "+a.path(r)+"/sheets", object{"kind": "agreement", "agreement_version": 1,
		"accept": true, "homes": signed, "scan_file_ids": r.uploadScan(r.clerk)})
	return r.must(r.second, "POST "+a.path(r)+"/sheets/"+sheet.text("id")+"/confirm", nil).isOK()
}

// readHomes returns the screen's row of each home, by the home's id.
func (a *shuffledAccount) readHomes(r *replay) map[string]object {
	if !a.isLift {
		return r.must(r.clerk, "GET "+a.path(r)+"/homes", nil).by("items", "property_id")
	}
	rows := map[string]object{}
	for _, pledge := range r.list("/staff/pledges" + a.query(r)) {
		rows[pledge.child("contributor").text("property_id")] = pledge
	}
	return rows
}

func (a *shuffledAccount) listWaiting(r *replay) []object {
	return r.list("/staff/receipts?purpose_id=" + a.purpose(r).text("id"))
}

// checkVoucher reports whether the colleague could book a voucher.
func (r *replay) checkVoucher(id string) bool {
	path := "/staff/receipts/" + id
	version := r.must(r.second, "GET "+path, nil).text("version")
	return r.try(r.second, "POST "+path+"/check?version="+version, nil, shortOfMoney...).isOK()
}

// enterRefund enters the refund that a home's row offers, and returns its id, or "" if the row offers none.
func (a *shuffledAccount) enterRefund(r *replay, f *flat, row object) string {
	fen := row.number("refund_due_fen")
	if fen == 0 {
		return ""
	}
	kind := "a refund"
	if r.entered[a.end] {
		kind = "a refund after the end"
	}
	r.note(&fact{kind: kind, subject: a.name, home: f.label(), detail: fmt.Sprint(fen)})
	for _, v := range a.listWaiting(r) {
		if waiting := map[string]string{"reversal": "a reversal", "expense": "an expense"}[v.text("kind")]; waiting != "" {
			r.met[a.name+": a refund while "+waiting+" waits"]++
		}
	}
	pledgeID := row.text("pledge_id")
	if a.isLift {
		pledgeID = row.text("id")
	}
	return r.must(r.clerk, "POST /staff/pledges/"+pledgeID+"/refunds", object{"source": "cash", "amount_fen": fen,
		"received_on": dateOf(r.now), "reference": fmt.Sprint("refund-", len(r.history))}).text("id")
}

// enterEnd closes the collection, or gives up the lift.
func (a *shuffledAccount) enterEnd(r *replay) bool {
	body := object{"reason": "到此为止"}
	if !a.isLift {
		return r.try(r.clerk, "POST "+a.path(r)+"/close", body, "collection_vouchers_wait").isOK()
	}
	request := "POST " + a.path(r) + "/withdraw"
	return r.try(r.clerk, request, body, "second_person_needed").isOK() || r.must(r.second, request, body).isOK()
}

// settle reports whether a new settlement of the lift was confirmed. One that was not is taken back.
func (a *shuffledAccount) settle(r *replay) bool {
	path := a.path(r) + "/settlements"
	path += "/" + r.must(r.clerk, "POST "+path, object{"reason": "结算", "unpaid_fen": 0}).text("id")
	if r.try(r.second, "POST "+path+"/confirm", nil, "settlement_vouchers_wait").isOK() {
		return true
	}
	r.must(r.clerk, "DELETE "+path, nil)
	return false
}

func (a *shuffledAccount) work(*replay) bool { return false }

// finish pays the refunds that are still due, and compares what all places show with each other and with the facts.
func (a *shuffledAccount) finish(r *replay) {
	for _, f := range a.entries {
		if !r.entered[f] {
			r.t.Fatalf("the server never took %+v", f)
		}
	}
	if a.isLift && a.end != nil && !a.settle(r) {
		r.t.Error("the last settlement was refused")
	}
	r.repeat(func() bool { return a.payRefunds(r) })
	if waiting := a.listWaiting(r); len(waiting) > 0 {
		r.t.Fatalf("vouchers still wait: %v", waiting)
	}

	ledger := r.must(r.clerk, "GET /staff/ledger"+a.query(r), nil)
	sums := a.readSums(r)
	sums["支出"] = ledger.child("overview").number("out_fen")
	sums["结余"] = ledger.child("balances").number("cash")
	want := takings.Sums{"已收": a.received, "折价": a.inKind, "支出": a.spent, "结余": a.received - sums["已退"] - a.spent}
	if a.end != nil {
		want["已退"] = a.received - a.spent
	}
	for word, fen := range want {
		if sums[word] != fen {
			r.t.Errorf("%s of the %s is %d fen, want %d", word, a.name, sums[word], fen)
		}
	}
	r.figures[figureKey{subject: a.name, name: "sums"}] = fmt.Sprint(sums)
	a.noteHomes(r)
}

// noteHomes notes each home's sums.
func (a *shuffledAccount) noteHomes(r *replay) {
	rows := a.readHomes(r)
	for _, f := range a.flats {
		ofHome := map[string]int{}
		for _, name := range homeSums {
			ofHome[name] = rows[r.ids[f]].number(name)
		}
		r.figures[figureKey{subject: a.name, home: f.label(), name: "sums"}] = fmt.Sprint(ofHome)
	}
}

var homeSums = []string{"received_fen", "refunded_fen", "in_kind_fen", "refund_claim_fen", "open_fen", "to_come_fen"}

func (a *shuffledAccount) payRefunds(r *replay) (hasPaid bool) {
	rows := a.readHomes(r)
	for _, f := range a.flats {
		if id := a.enterRefund(r, f, rows[r.ids[f]]); id != "" {
			hasPaid = r.checkVoucher(id) || hasPaid
		}
	}
	return hasPaid
}

// readSums returns the sums on which phone, board, ledger and exports agree. The lift is finished last, and so also
// compares the street's reports with both accounts.
func (a *shuffledAccount) readSums(r *replay) takings.Sums {
	reader := takings.Reader{App: r.app, Clerk: r.clerk, Owner: r.findOwner(a.flats[0]), EstateID: a.estateID(r)}
	readings := []takings.Reading{reader.ReadLedger(a.purpose(r).text("type"), a.purpose(r).text("id"))}
	switch {
	case !a.isLift:
		readings = append(readings, reader.ReadCollection(r.ids[a]))
	case a.end == nil:
		readings = append(readings, reader.ReadLift(r.ids[a]))
	}
	sums := reader.Agree(readings...)
	for _, word := range []string{"已收", "已退"} {
		r.takings[word] += sums[word]
	}
	if a.isLift {
		apitest.Check(r.t, r.app.Reporting.CatchUp(r.t.Context()))
		reader.Agree(reader.ReadStreet(), takings.Reading{"the two accounts": r.takings})
	}
	return sums
}

// findOwner returns the token of a plain home's owner, who binds now if she has not yet.
func (r *replay) findOwner(f *flat) string {
	for _, p := range f.phones {
		if p.person == f.owner {
			return r.tokens[p]
		}
	}
	p := &phone{person: f.owner}
	r.requestBinding(f, p, object{"relation": "owner", "name": f.owner.name, "id_last6": f.owner.document[12:]})
	return r.tokens[p]
}
