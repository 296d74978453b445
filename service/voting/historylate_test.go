package voting_test

import (
	"slices"
	"time"

	"pgregory.net/rapid"

	"gongdi/model"
	"gongdi/service/voting/ballot"
	. "gongdi/service/voting/votingtest"
)

// receipt is a line of the receipt log, as a second calculation needs it.
type receipt struct {
	id     string
	sheets int
	proves bool // noted before the close, or by two
	struck bool
	from   time.Time // its papers are typed from then on
}

// receives notes that papers came in, before the close or after it.
func (h *history) receives() {
	late, received := !h.Time.Now().Before(h.Motion.ClosesAt), h.Time.Now()
	if late {
		received = h.Motion.ClosesAt.Add(-Millisecond)
	}
	r := receipt{sheets: rapid.IntRange(1, 2).Draw(h.t, "sheets"), from: h.Time.Now()}
	names := []string{"甲某", "乙某"}[:rapid.IntRange(1, 2).Draw(h.t, "collectors")]
	line, err := h.Ballots.LogReceipt(h.Ctx, Clerk, ballot.NewReceipt{
		MotionID: h.Motion.ID, Way: "box", Place: "门厅", Sheets: r.sheets, Collectors: names, ReceivedAt: received,
	})
	h.Must(err)
	r.id, r.proves = line.ID, !late || len(names) == 2
	h.log = append(h.log, r)
}

// countUntyped returns the largest lack, since any line came in, of the sheets logged against the voters typed.
func (h *history) countUntyped() (untyped int) {
	for _, since := range h.log {
		lack := 0
		for _, r := range h.log {
			if !r.struck && !r.from.Before(since.from) {
				lack += r.sheets
			}
		}
		isTyped := func(a act) bool {
			return a.version > 0 && a.reason != model.InvalidLate && !a.typedAt.Before(since.from)
		}
		for _, s := range slices.Concat(h.seats, h.gone) {
			if slices.ContainsFunc(s.acts, isTyped) {
				lack--
			}
		}
		untyped = max(untyped, lack)
	}
	return untyped
}

// rests names a line for a paper typed after the close, or none, and says what
// the second count makes of it.
func (h *history) rests(i int, p *ballot.Paper, a *act) string {
	a.unlogged, p.ReceiptID = true, ""
	if len(h.log) == 0 || rapid.IntRange(0, 3).Draw(h.t, "without a line") == 0 {
		return "late paper"
	}
	r := rapid.SampledFrom(h.log).Draw(h.t, "line")
	p.ReceiptID = r.id
	others := 0
	for j, s := range slices.Concat(h.seats, h.gone) {
		if j != i && slices.ContainsFunc(s.acts, func(a act) bool { return a.receipt == r.id || a.sheetOf == r.id }) {
			others++
		}
	}
	if r.struck || !r.proves || others >= r.sheets {
		return "late paper"
	}
	a.unlogged, a.receipt = false, r.id
	return "late paper with its line"
}

// same says that two entries are of one paper.
func (a act) same(b act) bool {
	return a.choice == b.choice && a.reason == b.reason && a.paper.Channel == b.paper.Channel &&
		a.paper.RepresentationID == b.paper.RepresentationID
}

// names enters a paper once more that waits for its line.
func (h *history) names() {
	i, at := h.draw()
	late := comesTo(h.seats[i].acts, h.double).late
	if late == nil {
		h.typed(i, at, "paper", AsIs)
		if late = comesTo(h.seats[i].acts, h.double).late; late == nil {
			return
		}
	}
	if late.proxy {
		return // the representative's term may be over
	}
	if rapid.Bool().Draw(h.t, "checked first") {
		h.seconded(i, at)
	}
	h.enters(i, at, "late paper", late.paper)
}

// strikes makes a line of the log void: what rests on it waits again.
func (h *history) strikes() {
	i := slices.IndexFunc(h.log, func(r receipt) bool { return !r.struck })
	if i < 0 {
		return
	}
	h.StrikeLine(h.log[i].id, "写错了")
	h.log[i].struck = true
	for s := range h.seats {
		for n := range h.seats[s].acts {
			a := &h.seats[s].acts[n]
			if a.receipt == h.log[i].id {
				a.receipt, a.unlogged = "", true
				h.took["line struck"]++
			}
		}
	}
}
