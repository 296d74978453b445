package bank

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/funds"
	"gongdi/service/registry/address"
)

// Reason is a reason why a row of a bank statement may belong to a pledge.
type Reason string

// The reasons for proposing that a bank statement row pays a certain pledge.
const (
	WhyCode       Reason = "remit_code"  // the row contains the pledge's remittance code
	WhyHome       Reason = "home"        // the row contains the address of the pledge's home
	WhyName       Reason = "name"        // the payer owns the home, or made the pledge
	WhyNamedOwner Reason = "named_owner" // the row's remark names an owner of the home
	WhyEstate     Reason = "estate"      // the row names the pledge's estate
	WhyAmount     Reason = "amount"      // the row's amount equals the amount still to be paid
)

// Certainty is the confidence with which a pledge is proposed for a bank statement row.
type Certainty string

// The levels of confidence that a bank statement row pays the proposed pledge.
const (
	SureHigh   Certainty = "high"
	SureMedium Certainty = "medium"
	SureLow    Certainty = "low"
)

// Candidate is a pledge that a bank statement row may belong to.
type Candidate struct {
	Pledge  *funds.PledgeView
	Source  model.Source // the source of the pledge part that the row would pay; empty if unclear
	Left    quantity.Fen // the pledge's unpaid amount before this row
	Reasons []Reason
	Sure    Certainty
	Estate  string
	Caution string // the reason, in Chinese for staff, why the candidate is not preselected

	points     int
	isRuledOut bool // the transfer's remark contradicts this candidate
}

// openPledge is a pledge with the data for matching it to bank statement rows. Normally it can still receive money.
type openPledge struct {
	*funds.PledgeView
	left  map[model.Source]quantity.Fen
	whole quantity.Fen
	home  rule.Home
}

// openPledges holds pledges (认缴) for matching with bank transfers, normally those that can still receive money. They
// are indexed by remittance code, door number, home, name and amount.
type openPledges struct {
	byCode, byDoor, byProperty, byName map[string][]*openPledge
	byLeft                             map[quantity.Fen][]*openPledge
	byFormerDoor                       map[string][]formerDoor

	all         []*openPledge
	estateNames map[string]string // by estate id
	estates     *address.Estates
	homesOf     map[string][]string // home ids by owner name, for the names found in payers and remarks
}

func newOpenPledges() *openPledges {
	return &openPledges{
		byCode: map[string][]*openPledge{}, byDoor: map[string][]*openPledge{}, byProperty: map[string][]*openPledge{},
		byName: map[string][]*openPledge{}, byLeft: map[quantity.Fen][]*openPledge{},
		estateNames: map[string]string{}, estates: &address.Estates{},
	}
}

// addPledge adds a pledge to the in-memory indexes that match bank statement rows to pledges. A pledge with nothing
// left to pay is indexed only by its remittance code and door number, and a lift share by its home too.
func (o *openPledges) addPledge(p *openPledge) {
	o.all = append(o.all, p)
	o.byCode[funds.RemitCode(p.ID)] = append(o.byCode[funds.RemitCode(p.ID)], p)
	if p.home.Room != "" {
		o.byDoor[p.home.Room] = append(o.byDoor[p.home.Room], p)
	}
	mayBePaid := p.whole > 0 || p.IsLiftShare()
	if p.PropertyID != "" && mayBePaid {
		o.byProperty[p.PropertyID] = append(o.byProperty[p.PropertyID], p)
	}
	if p.whole == 0 {
		return
	}
	if p.ContributorName != "" {
		o.byName[rule.NameKey(p.ContributorName)] = append(o.byName[rule.NameKey(p.ContributorName)], p)
	}
	for _, fen := range p.fittingAmounts() {
		o.byLeft[fen] = append(o.byLeft[fen], p)
	}
}

// fittingAmounts returns the amounts that a bank transfer would have if it exactly paid off this pledge (认缴), or the
// part of it that comes from one source of money.
func (p *openPledge) fittingAmounts() []quantity.Fen {
	out := []quantity.Fen{p.whole}
	for _, fen := range p.left {
		if fen > 0 && !slices.Contains(out, fen) {
			out = append(out, fen)
		}
	}
	return out
}

// mostCandidates is the maximum number of pledges proposed for one bank statement row.
const mostCandidates = 5

// proposePledges returns the pledges (认缴) that a bank transaction may be paying, likeliest first. words is the
// transfer's remark (附言), and owned lists the ids of the payer's homes. If the amount is the only clue, it proposes the
// pledges that have exactly that amount unpaid, but none if there are more than mostCandidates of them.
func (o *openPledges) proposePledges(m *model.BankMovement, payer, words string, owned []string) []Candidate {
	found := map[*openPledge][]Reason{}
	say := func(why Reason, of []*openPledge) {
		for _, p := range of {
			found[p] = slicex.AppendNew(found[p], why)
		}
	}
	n := o.readNote(m, payer, words)
	say(WhyCode, n.coded)
	isClear := map[*openPledge]bool{}
	for _, d := range n.doors {
		if d.Building+d.Unit != "" {
			say(WhyFormerHome, o.findByFormerDoor(d))
			say(WhyHome, o.findByDoor(d, isClear))
		}
	}
	for _, home := range n.homesNamed {
		say(WhyNamedOwner, o.byProperty[home])
	}
	for _, home := range owned {
		say(WhyName, o.byProperty[home])
	}
	say(WhyName, o.byName[rule.NameKey(payer)])
	if len(found)+len(n.doors) == 0 && len(o.byLeft[m.Amount]) <= mostCandidates {
		say(WhyAmount, o.byLeft[m.Amount])
	}
	out := make([]Candidate, 0, len(found))
	for p, why := range found {
		c := p.newCandidate(m.Amount, payer, n, why)
		c.Estate = o.estateNames[p.EstateID]
		if c.Caution = n.findCaution(p, why, isClear[p]); c.Caution != "" {
			c.points -= 10
			c.lowerCertainty()
		}
		if c.isRuledOut = n.rulesOut(p, why); c.isRuledOut {
			c.points -= reasonPoints[WhyCode]
		}
		if c.Caution == "" && c.Sure == SureLow && m.Amount > p.whole {
			c.Caution = fmt.Sprintf("比这一户还差的多 %s 元", m.Amount-p.whole)
		}
		out = append(out, c)
	}
	return rankCandidates(out)
}

// findByDoor returns the pledges of the homes that d, an address read from a bank statement row, may refer to. It sets
// isClear for a pledge if the address spells out its home and matches no other home of that estate in the index.
func (o *openPledges) findByDoor(d door, isClear map[*openPledge]bool) (found []*openPledge) {
	meant := map[string]string{} // the matching home's id, by estate
	isAmbiguous := map[string]bool{}
	near := o.byDoor[d.Room]
	if d.withUnit.Room != d.Room {
		near = slices.Concat(near, o.byDoor[d.withUnit.Room])
	}
	for _, p := range near {
		if !d.mayMean(p.home) {
			continue
		}
		found = append(found, p)
		if other := meant[p.EstateID]; other != "" && other != p.PropertyID {
			isAmbiguous[p.EstateID] = true
		}
		meant[p.EstateID] = p.PropertyID
	}
	for _, p := range found {
		if !isAmbiguous[p.EstateID] && d.fits(p.home) && d.spellsOut(p.home) {
			isClear[p] = true
		}
	}
	return found
}

var reasonPoints = map[Reason]int{
	WhyCode: 100, WhyHome: 40, WhyFormerHome: 40, WhyName: 40, WhyNamedOwner: 35, WhyEstate: 5, WhyAmount: 30,
}

// lowerCertainty lowers from high to medium the confidence that a bank statement row pays this candidate pledge, so
// that the match is not preselected for the clerk.
func (c *Candidate) lowerCertainty() {
	if c.Sure == SureHigh {
		c.Sure = SureMedium
	}
}

func (p *openPledge) newCandidate(amount quantity.Fen, payer string, n *note, why []Reason) Candidate {
	if n.namesEstate(p.EstateID) {
		why = append(why, WhyEstate)
	}
	exact := slices.Contains(p.fittingAmounts(), amount)
	if exact && !slices.Contains(why, WhyAmount) {
		why = append(why, WhyAmount)
	}
	c := Candidate{Pledge: p.PledgeView, Source: p.sourceFor(amount, payer), Left: p.whole, Reasons: why, Sure: SureLow}
	c.points = slicex.Sum(why, func(r Reason) int { return reasonPoints[r] })
	has := func(r Reason) bool { return slices.Contains(why, r) }
	switch {
	case !p.isPlausible(amount, has(WhyCode)):
		c.points -= 20
	case has(WhyCode), has(WhyHome) && has(WhyName), (has(WhyHome) || has(WhyName)) && exact:
		c.Sure = SureHigh
	case has(WhyHome), has(WhyName), has(WhyFormerHome), has(WhyNamedOwner):
		c.Sure = SureMedium
	}
	return c
}

// isPlausible reports whether a transfer's amount fits the pledge well enough to preselect it. More than is open fits a
// lift share if it is rounded up, and a share or a collection if the transfer has the remittance code.
func (p *openPledge) isPlausible(amount quantity.Fen, hasCode bool) bool {
	switch {
	case amount <= p.whole:
		return true
	case p.whole == 0:
		return false
	case p.IsLiftShare():
		return hasCode || amount <= p.whole+model.MostRoundedUp
	}
	return hasCode && p.CollectionID != ""
}

// sourceFor returns the source of money, such as cash or the housing fund (公积金), under which a bank payment on this
// pledge is booked. It returns "" if that is unclear. The first rule that applies decides:
//   - Cash, if the payer is not a fund and the payment exceeds what is open of a lift share.
//   - Cash, if the home may pay its housing fund part in cash instead, the payment fits within the unpaid cash and
//     housing fund parts together, and the payer is not the fund itself.
//   - The pledge's only source, if it has just one.
//   - The one source whose unpaid amount equals the payment.
//   - Cash, if the payment fits within the cash still to be paid.
func (p *openPledge) sourceFor(amount quantity.Fen, payer string) model.Source {
	isFromFund := strings.Contains(payer, "公积金") || strings.Contains(payer, "维修")
	isAboveShare := p.IsLiftShare() && amount > p.whole
	isAdvance := p.MayAdvance() > 0 && amount <= p.left[model.Cash]+p.left[model.HousingFund]
	if !isFromFund && (isAboveShare || isAdvance) {
		return model.Cash
	}
	if len(p.Parts) == 1 {
		return p.Parts[0].Source
	}
	found, n := model.Source(""), 0
	for source, left := range p.left {
		if left == amount {
			found, n = source, n+1
		}
	}
	switch {
	case n == 1:
		return found
	case p.left[model.Cash] >= amount:
		return model.Cash
	}
	return ""
}

// rankCandidates sorts the pledges that a bank statement row may be paying, best score first. If the top two are tied,
// or the first is not rated SureHigh, it lowers each SureHigh rating to SureMedium.
func rankCandidates(of []Candidate) []Candidate {
	slices.SortFunc(of, func(a, b Candidate) int {
		return cmp.Or(cmp.Compare(b.points, a.points), cmp.Compare(a.Pledge.ID, b.Pledge.ID))
	})
	if len(of) > 1 && (of[0].points == of[1].points || of[0].Sure != SureHigh) {
		for i := range of {
			of[i].lowerCertainty()
		}
	}
	return of
}

// proposeParts suggests how to split one bank transfer among several pledges (认缴), and returns those pledges or nil.
// The pledges must belong to one estate and match the transfer by remittance code, address or name. Their unpaid
// amounts must add up exactly to the transfer. ranked holds the candidate pledges, best first; if the best alone
// matches with high certainty, no split is suggested.
func proposeParts(ranked []Candidate, amount quantity.Fen) []Candidate {
	if len(ranked) == 0 || ranked[0].Sure == SureHigh {
		return nil
	}
	for _, ways := range [][]Reason{{WhyCode}, {WhyCode, WhyHome}, {WhyCode, WhyHome, WhyName, WhyNamedOwner}} {
		var parts []Candidate
		var sum quantity.Fen
		for _, c := range ranked {
			isNamed := slices.ContainsFunc(ways, func(why Reason) bool { return slices.Contains(c.Reasons, why) })
			switch {
			case !isNamed || c.Left == 0:
			case c.Pledge.EstateID == ranked[0].Pledge.EstateID:
				parts = append(parts, c)
				sum += c.Left
			case c.points == ranked[0].points:
				return nil // another estate is as likely
			}
		}
		if len(parts) > 1 && sum == amount {
			return parts
		}
	}
	return nil
}
