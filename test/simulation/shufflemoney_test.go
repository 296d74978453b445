package simulation

import (
	"fmt"
	"slices"
	"time"
)

var moneyKinds = []string{
	"collection: a payment", "collection: labour", "collection: a payment at the wrong door", "collection: a reversal",
	"collection: an expense", "collection: a mistaken expense", "collection: a refund",
	"collection: a refund after the end", "collection: a refund while a reversal waits",
	"collection: a refund while an expense waits",
	"lift: a payment", "lift: a payment at the wrong door", "lift: a reversal", "lift: an expense",
	"lift: a mistaken expense", "lift: a refund", "lift: a refund after the end", "lift: a refund while a reversal waits",
	"lift: a refund while an expense waits", "lift: a settlement", "a rejection",
}

// The calendar of an account.
const (
	lastPayment = 7 * day
	accountEnd  = 11 * day
)

// shuffledAccount is the month's collection or its lift. Whatever its screens offer as a refund is paid out.
type shuffledAccount struct {
	name   string
	isLift bool
	flats  []*flat // the first is a plain one
	share  int     // what each home is asked for, in fen
	end    *fact   // the closing or withdrawal; nil if the account goes on

	// What happened, in fen.
	received, inKind, spent int

	entries  []*fact           // all that must be entered in the end
	running  []*fact           // what comes before the end
	expenses []*fact           // the entries of the true ones
	ofHome   map[*flat][]*fact // what the clerk knows before she refunds to a home
	slips    int
}

// voucher is a paper of money. The server's ids are kept under its entry.
type voucher struct{ entry, check *fact }

func (m *month) drawMoney() {
	collection := &shuffledAccount{name: "collection", share: 500_00 + m.IntN(1500_00)}
	// No home joins or leaves this building. An ended collection would not follow that.
	collection.flats = filter(m.flats, func(f *flat) bool { return f.stairwell == m.estate.stairs[0] })
	lift := &shuffledAccount{name: "lift", isLift: true, share: 40_000_00 + m.IntN(40_000_00)}
	// The lift has an estate of its own, so that nothing happens to its homes.
	stairs := &stairwell{estate: &estate{name: m.people.newPerson().name + "家属院"}, building: "3栋", unit: "1单元"}
	for floor := 2; floor <= 5; floor++ {
		f := &flat{owner: m.people.newPerson()}
		f.home = home{stairwell: stairs, room: fmt.Sprint(floor, "01"), area: 80, owners: []*person{f.owner}}
		lift.flats = append(lift.flats, f)
	}
	for _, a := range []*shuffledAccount{collection, lift} {
		a.ofHome = map[*flat][]*fact{}
		m.subjects = append(m.subjects, a)
		m.add(&fact{kind: "the opening", subject: a.name, at: 2 * time.Hour, isFixed: true, enter: a.open})
		m.drawAccount(a)
	}
}

func (m *month) drawAccount(a *shuffledAccount) {
	payers := []*flat{a.flats[0]}
	for _, i := range m.Perm(len(a.flats) - 1)[:3] {
		payers = append(payers, a.flats[1+i])
	}
	for i, f := range payers {
		fen := []int{a.share, a.share + 1 + m.IntN(a.share), 100_00 + m.IntN(a.share-100_00)}[m.IntN(3)]
		var wrongDoor *flat
		if i < 2 {
			wrongDoor = payers[(i+1+m.IntN(3))%len(payers)]
		}
		paid := m.drawPayment(a, f, fen, wrongDoor)
		labour := 0
		if !a.isLift && m.oneIn(3) {
			labour = 1 + m.IntN(a.share/2)
			m.drawLabour(a, f, labour)
		}
		if i%2 == 0 { // one home's money covers the bill, even after that home's refund
			m.drawExpense(a, 1+m.IntN(min(fen, a.share-labour)/2), paid.check)
		}
		if i == 1 {
			m.drawMistakenExpense(a, 1+m.IntN(fen), paid.check)
		}
	}
	for _, f := range payers {
		a.running = append(a.running, m.drawRefund(a, f, m.between(day, accountEnd-day), a.ofHome[f]))
	}
	if m.oneIn(3) {
		return
	}
	a.end = m.addEntry(a, &fact{kind: "the end", at: accountEnd, needs: a.running, enter: a.enterEnd})
	known := append([]*fact{a.end}, a.expenses...)
	for _, f := range payers {
		m.drawRefund(a, f, m.between(accountEnd, lastEntry-3*day), known)
	}
	if a.isLift {
		m.addEntry(a, &fact{kind: "a settlement", at: m.between(accountEnd, lastEntry-day), needs: known, enter: a.settle})
	}
}

func (m *month) addEntry(a *shuffledAccount, f *fact) *fact {
	f.subject = a.name
	a.entries = append(a.entries, f)
	return m.add(f)
}

// addVoucher adds the entry that send makes, and its check, which may take days.
func (m *month) addVoucher(a *shuffledAccount, entry *fact, send func(*replay) answer) voucher {
	entry.enter = func(r *replay) bool {
		sent := send(r)
		r.ids[entry] = sent.text("id")
		return sent.isOK()
	}
	m.addEntry(a, entry)
	return voucher{entry, m.addEntry(a, m.drawCheck(entry))}
}

func (m *month) drawCheck(entry *fact) *fact {
	return &fact{kind: "a check", subject: entry.subject, home: entry.home, detail: "of " + entry.kind,
		at: min(entry.at+m.between(0, 5*day), lastEntry-day), needs: []*fact{entry},
		enter: func(r *replay) bool { return r.ids[entry] == "" || r.checkVoucher(r.ids[entry]) }}
}

func (a *shuffledAccount) newReference() string {
	a.slips++
	return fmt.Sprintf("%s-%03d", a.name, a.slips)
}

// drawPayment draws a home's payment. If wrongDoor is set, it is first booked there, and that is reversed.
func (m *month) drawPayment(a *shuffledAccount, f *flat, fen int, wrongDoor *flat) voucher {
	a.received += fen
	at := m.between(day, lastPayment)
	slip := object{"source": "cash", "amount_fen": fen, "received_on": dateOf(at), "reference": a.newReference()}
	right := &fact{kind: "a payment", at: at}
	if wrongDoor != nil {
		wrong := m.addReceipt(a, wrongDoor, &fact{kind: "a payment at the wrong door", at: at}, slip)
		reversal := m.addReversal(a, wrong)
		right.needs = []*fact{reversal.entry}
		a.ofHome[wrongDoor] = append(a.ofHome[wrongDoor], reversal.entry)
	}
	return m.addReceipt(a, f, right, slip)
}

func (m *month) drawLabour(a *shuffledAccount, f *flat, fen int) {
	a.inKind += fen
	at := m.between(day, lastPayment)
	m.addReceipt(a, f, &fact{kind: "labour", at: at},
		object{"source": "in_kind", "amount_fen": fen, "received_on": dateOf(at), "reference": a.newReference()})
}

func (m *month) addReceipt(a *shuffledAccount, f *flat, entry *fact, slip object) voucher {
	entry.home = f.label()
	entry.detail = fmt.Sprint(slip["amount_fen"])
	v := m.addVoucher(a, entry, func(r *replay) answer {
		if a.isLift {
			path := "/staff/pledges/" + a.readHomes(r)[r.ids[f]].text("id") + "/receipts"
			return r.must(r.clerk, "POST "+path, withMembers(slip, object{"above_share": true}))
		}
		return r.must(r.clerk, "POST "+a.path(r)+"/homes/"+r.ids[f]+"/receipts", slip)
	})
	a.ofHome[f] = append(a.ofHome[f], v.check)
	return v
}

func (m *month) addReversal(a *shuffledAccount, of voucher) voucher {
	entry := &fact{kind: "a reversal", home: of.entry.home, detail: of.entry.detail, at: of.check.at,
		needs: []*fact{of.check}}
	return m.addVoucher(a, entry, func(r *replay) answer {
		return r.must(r.clerk, "POST /staff/receipts/"+r.ids[of.entry]+"/reverse", object{"reason": "记错了"})
	})
}

func (m *month) addExpense(a *shuffledAccount, kind string, fen int, income *fact) voucher {
	entry := &fact{kind: kind, detail: fmt.Sprint(fen), at: m.between(income.at, accountEnd+2*day), needs: []*fact{income}}
	bill := object{"source": "cash", "amount_fen": fen, "paid_on": dateOf(entry.at), "reference": a.newReference(),
		"note": "工程款"}
	return m.addVoucher(a, entry, func(r *replay) answer {
		of := object{"purpose": a.purpose(r)}
		if !a.isLift {
			of["collection_id"] = r.ids[a]
		}
		return r.try(r.clerk, "POST /staff/expenses", withMembers(bill, of), "above_assets", "collection_money_short")
	})
}

func (m *month) drawExpense(a *shuffledAccount, fen int, income *fact) {
	a.spent += fen
	a.expenses = append(a.expenses, m.addExpense(a, "an expense", fen, income).entry)
}

// drawMistakenExpense draws an expense that is rejected, or booked and reversed. It is left out if it is typed only
// when the money is gone.
func (m *month) drawMistakenExpense(a *shuffledAccount, fen int, income *fact) {
	required := a.entries
	v := m.addExpense(a, "a mistaken expense", fen, income)
	if m.oneIn(2) {
		m.addReversal(a, v)
	} else {
		v.check.kind = "a rejection"
		v.check.enter = func(r *replay) bool {
			return r.must(r.second, "POST /staff/receipts/"+r.ids[v.entry]+"/reject", object{"reason": "不是这里的"}).isOK()
		}
	}
	a.entries = required
}

// drawRefund has the clerk enter what the screen offers a home, which may be nothing. It returns that entry.
func (m *month) drawRefund(a *shuffledAccount, f *flat, at time.Duration, known []*fact) *fact {
	entry := &fact{kind: "a look at the refunds", home: f.label(), at: at, needs: slices.Clone(known)}
	entry.enter = func(r *replay) bool {
		r.ids[entry] = a.enterRefund(r, f, a.readHomes(r)[r.ids[f]])
		return true
	}
	m.addEntry(a, entry)
	m.addEntry(a, m.drawCheck(entry))
	return entry
}
