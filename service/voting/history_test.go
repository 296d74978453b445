package voting_test

import (
	"bytes"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence/evidencetest"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestAnyHistoryIsCountedAsASecondCountComesTo(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	EachRow(t, func(t *testing.T, o *Office) {
		checks := 400
		if strings.HasSuffix(t.Name(), "/mysql") {
			checks = checks * 2 / 5
		}
		if err := flag.Set("rapid.checks", strconv.Itoa(checks)); err != nil {
			t.Fatal(err)
		}
		took := map[string]int{}
		missing := effects
		for again := 0; len(missing) > 0 && again < 25; again++ { // the rarest kind can be absent from 300 histories
			rapid.Check(t, func(t *rapid.T) { tell(t, o.During(t), took) })
			missing = slices.DeleteFunc(slices.Clone(effects), func(effect string) bool { return took[effect] > 0 })
		}
		if len(missing) > 0 {
			t.Errorf("no history has %q", missing)
		}
		t.Log(took)
	})
}

// history is a vote under way, and beside it what was taken for each voter.
type history struct {
	*Meeting
	t      *rapid.T
	homes  []Home
	seats  []seat
	double bool
	last   int            // whose turn it was
	met    int            // agents, buyers and representatives so far
	took   map[string]int // how often what took effect, in all histories
	log    []receipt
	gone   []seat            // struck from the roll
	sold   map[string]string // who owns a home that was sold since, by place
}

// seat is a voter, with what was taken for it.
type seat struct {
	household
	acts             []act
	agent, principal model.Caller
	grant            string // of the agent
	only             bool   // for this motion alone
	by, disputer     string // who cast last on a phone, and whose dispute is open
	proxy            proxy
}

// proxy is who votes in an owner's place, by a tie to one home.
type proxy struct {
	model.Caller
	id, at string
	until  time.Time
}

// effects are what every run must have seen take effect.
var effects = []string{
	"phone", "paper", "second word", "grant", "agent", "revoke", "grant used", "correct area", "correct owners",
	"strike a ballot",
	"dispute", "withdraw", "settle", "shares", "take", "keep", "represent", "representative", "paper of a representative",
	"term over", "end",
	"retract", "retract a checked paper", "retract one in conflict",
	"sale", "sold, then corrected", "cancel",
	"late paper", "late paper with its line", "line named", "line named after the check", "line struck",
	"seal after open matters",
}

func tell(t *rapid.T, o *Office, took map[string]int) {
	o.Time.Set(Start)
	h := &history{t: t, homes: anyHomes(t), double: rapid.Bool().Draw(t, "double"), took: took, sold: map[string]string{}}
	kind := rapid.SampledFrom([]model.MotionKind{model.Special, model.Ordinary, model.Willingness}).Draw(t, "kind")
	parking := rapid.Bool().Draw(t, "parking")
	for _, v := range households(h.homes, kind, parking) {
		h.seats = append(h.seats, seat{household: v})
	}
	if len(h.seats) == 0 {
		t.Skip("nobody votes")
	}
	h.Meeting = o.Open(o.Build(h.homes...), Wishes, func(d *voting.Draft) {
		d.Kind = kind
		if h.double {
			d.PaperCheck = model.PaperDouble
		}
		if rapid.Bool().Draw(t, "shown") {
			d.LiveTally = model.LiveFull
		}
		if parking {
			d.IncludeUses = []model.Use{model.UseParking}
		}
	})
	for _, home := range h.homes {
		h.Estate.Bind("tenant of "+home.At, home.At, model.RelationTenant)
	}
	for range rapid.IntRange(0, 36).Draw(t, "steps") {
		h.step()
		h.Time.Set(h.Time.Now().Add(time.Duration(rapid.IntRange(0, 3).Draw(t, "ms")) * Millisecond))
	}
	h.compare(h.Count())
	h.Time.Set(h.Motion.ClosesAt)
	for range rapid.IntRange(0, 12).Draw(t, "steps while counting") {
		rapid.SampledFrom([]func(){h.clerks, h.clerks, h.ownersWord, h.correction, h.receives, h.names, h.names,
			h.strikes}).Draw(t, "who")()
	}
	if rapid.IntRange(0, 7).Draw(t, "cancelled") == 0 {
		h.cancelled()
		return
	}
	h.compare(h.finish())
	h.sealed()
}

// finish lets the clock seal. It leaves a vote whose papers wait or are logged and not typed. The office then finishes
// each matter, and seals by hand.
func (h *history) finish() *count.Tally {
	tally := h.Finish()
	isOpen := slices.ContainsFunc(h.words(), h.holdsUpSeal) || h.countUntyped() > 0
	if isLeft := h.Reread().Stage == model.StagePublished; isLeft != isOpen {
		h.t.Fatalf("left by the clock: %t; a matter is open: %t", isLeft, isOpen)
	}
	if !isOpen {
		return tally
	}
	h.compare(tally)
	_, err := h.Seal(h.Ctx, Street, h.Motion.ID, "不再等待")
	h.Refuses(err, voting.ErrResultNotReady, "")
	for i := range h.seats {
		h.finishPapers(i)
	}
	h.writeOff()
	_, err = h.Seal(h.Ctx, Street, h.Motion.ID, "都已办完")
	h.Must(err)
	h.took["seal after open matters"]++
	return h.Count()
}

// holdsUpSeal reports whether the voter has a paper that could still count.
func (h *history) holdsUpSeal(s said) bool {
	if s.contested {
		return false
	}
	cameLate := s.late != nil && s.waits == s.late && s.late.reason == model.InvalidLate
	return s.unconfirmed && !cameLate || h.findWronglyLate(s) != nil
}

// findWronglyLate returns a poll's form that was entered as late before the close, if the home has no valid answer.
func (h *history) findWronglyLate(s said) *act {
	paper := cmp.Or(s.waits, s.stands)
	hasAnswer := s.choice != "" && s.choice != vote.Invalid
	if h.Motion.IsOwnersVote() || hasAnswer || paper == nil {
		return nil
	}
	if paper.reason != model.InvalidLate || !paper.typedAt.Before(h.Motion.ClosesAt) {
		return nil
	}
	return paper
}

// finishPapers checks a voter's waiting paper. It retracts one that is wrongly late or has no line in the receipt log,
// unless the owner has chosen it.
func (h *history) finishPapers(i int) {
	at := h.seats[i].homes[0]
	for now := comesTo(h.seats[i].acts, h.double); h.holdsUpSeal(now); now = comesTo(h.seats[i].acts, h.double) {
		paper := cmp.Or(now.late, h.findWronglyLate(now))
		isChosen := func(a act) bool { return a.what == "take" && a.on == paper.version }
		switch {
		case paper == nil || now.waits != now.late && h.findWronglyLate(now) == nil:
			h.seconded(i, at)
		case slices.ContainsFunc(h.seats[i].acts, isChosen):
			h.enterAsLate(i, at)
		default:
			_, err := h.Ballots.RetractPaper(h.Ctx, Street, h.Motion.ID, h.Voters[at], 0, "不能计入")
			h.Must(err)
			h.retracted(i, *paper)
		}
	}
}

func (h *history) enterAsLate(i int, at string) {
	h.Enter(at, vote.Invalid, Invalid(model.InvalidLate), Because("逾期收到"))
	h.acted("late paper", i, act{owner: true, choice: vote.Invalid, reason: model.InvalidLate, typist: Clerk,
		typedAt: h.Time.Now(), version: h.Voter(at).Version, unlogged: true})
}

// writeOff writes off the logged papers that are not typed.
func (h *history) writeOff() {
	untyped := h.countUntyped()
	if untyped == 0 {
		return
	}
	m, err := h.Ballots.WriteOff(h.Ctx, Clerk, h.Motion.ID, untyped, "找不到了")
	h.Must(err)
	_, err = h.Ballots.ConfirmWriteOff(h.Ctx, Colleague, h.Motion.ID, m.WriteOffs[0].ID)
	h.Must(err)
}

// cancelled ends the vote without a result: nothing more is taken, what came in
// stays, and nothing is sealed when its time has come.
func (h *history) cancelled() {
	_, err := h.Cancel(h.Ctx, Clerk, h.Motion.ID, "改期")
	h.Must(err)
	h.took["cancel"]++
	for _, at := range h.seats[0].homes {
		_, err := h.Ballots.EnterPaper(h.Ctx, Clerk, h.Paper(at, vote.Agree))
		h.Refuses(err, motion.ErrCancelled, "")
	}
	h.compare(h.Finish())
	if h.Count().Status != model.StatusCancelled || h.Number("SELECT COUNT(*) FROM results WHERE motion_id = ?",
		h.Motion.ID) > 0 {
		h.t.Fatal("a cancelled vote has a result")
	}
	h.Refuses(h.WriteEvidenceBundle(h.Ctx, Street, h.Motion.ID, io.Discard), motion.ErrNotClosed, "")
}

func (h *history) households() []household {
	out := make([]household, 0, len(h.seats))
	for _, s := range h.seats {
		out = append(out, s.household)
	}
	return out
}

func anyHomes(t *rapid.T) []Home {
	owners := rapid.SampledFrom([][]string{nil, nil, {"甲"}, {"甲", "乙"}, {"乙", "甲"}, {"?丁"}, Nobody})
	homes := make([]Home, 0, 9)
	for i := range rapid.IntRange(1, 9).Draw(t, "homes") {
		h := Home{
			At: fmt.Sprintf("%d-%d-%d", i%3+1, i%2+1, i), Owners: owners.Draw(t, "owners"),
			Area: quantity.Area(rapid.SampledFrom([]int64{1, 7999, 8000, 8000, 8000, 8001, 20000}).Draw(t, "area")),
		}
		if rapid.IntRange(0, 7).Draw(t, "use") == 0 {
			h.Use = model.UseParking
		}
		if rapid.IntRange(0, 5).Draw(t, "tenure") == 0 {
			h.Tenure = model.TenureDeveloperUnsold
		}
		if h.Owners == nil {
			h.Owners = []string{"owner of " + h.At} // as the registry will have it
		}
		homes = append(homes, h)
	}
	return homes
}

func (h *history) step() {
	switch rapid.IntRange(0, 15).Draw(h.t, "who") {
	case 15:
		h.sale()
	case 14:
		h.receives()
	case 0, 1, 2:
		h.phone()
	case 3, 11:
		h.agent()
	case 4, 10, 12:
		h.coOwner()
	case 5:
		h.ownersWord()
	case 6:
		h.correction()
	case 7:
		h.revoke()
	case 8, 9:
		h.represented()
	default:
		h.clerks()
	}
}

// refusal is what anybody's ballot meets among co-owners in dispute.
func (s said) refusal() *fault.Error {
	switch {
	case s.contested:
		return ballot.ErrBallotDisputed
	case s.settled:
		return ballot.ErrBallotSettled
	}
	return nil
}

// agent casts for an owner, who grants it first: one agent a voter.
func (h *history) agent() {
	i, at := h.draw()
	j := slices.IndexFunc(h.homes, func(x Home) bool { return x.At == at })
	if len(h.homes[j].Owners) == 0 {
		return
	}
	principal, agent := h.Estate.Person(h.homes[j].Owners[0]), h.seats[i].agent
	if agent.ID == "" {
		h.met++
		agent = h.NewVerifiedResident(fmt.Sprintf("199%08d", h.met))
		offer := authority.GrantRequest{VoterID: h.Voters[at], Until: h.Motion.CountUntil}
		if h.seats[i].only = rapid.Bool().Draw(h.t, "for this motion"); h.seats[i].only {
			offer.MotionID = h.Motion.ID
		}
		g, err := h.Authority.CreateGrant(h.Ctx, principal, offer)
		h.Must(err)
		_, err = h.Authority.AcceptGrant(h.Ctx, agent, g.Token)
		h.Must(err)
		h.seats[i].agent, h.seats[i].grant, h.seats[i].principal = agent, g.ID, principal
		h.took["grant"]++
	}
	choice, now := anyChoice.Draw(h.t, "choice"), comesTo(h.seats[i].acts, h.double)
	_, err := h.Try(agent, h.Ballot(at, choice))
	switch {
	case now.refusal() != nil:
		h.Refuses(err, now.refusal(), "")
	case now.owner && !now.agent && now.choice != "" && now.choice != vote.Invalid:
		h.Refuses(err, ballot.ErrOwnerHasAnswered, "")
	default:
		h.Must(err)
		h.acted("agent", i, act{phone: true, owner: true, agent: true, choice: choice})
		h.seats[i].by = agent.ID
		if rapid.Bool().Draw(h.t, "and revoked") {
			h.revoked(i, at)
		}
	}
}

func (h *history) acted(effect string, i int, a act) {
	h.took[effect]++
	h.seats[i].acts = append(h.seats[i].acts, a)
}

// revoke takes an agent's grant back; what was cast under it stands. One for
// this motion alone is the agent's once it was used.
func (h *history) revoke() {
	i, at := h.draw()
	if h.seats[i].grant != "" {
		h.revoked(i, at)
	}
}

func (h *history) revoked(i int, at string) {
	used := slices.ContainsFunc(h.seats[i].acts, func(a act) bool { return a.phone && a.agent && !a.past })
	who := h.seats[i].principal
	if h.seats[i].only && used {
		h.Refuses(h.Authority.RevokeGrant(h.Ctx, who, h.seats[i].grant), authority.ErrGrantUsed, "")
		h.took["grant used"]++
		who = h.seats[i].agent // may lay it down all the same
	}
	asked, err := h.Authority.MayCast(h.Ctx, h.seats[i].agent, h.Motion.ID, h.Voters[at])
	h.Must(err)
	h.Must(h.Authority.RevokeGrant(h.Ctx, who, h.seats[i].grant))
	h.Refuses(h.StillGranted(h.seats[i].agent, asked), authority.ErrNotYourBallot, "")
	_, err = h.Try(h.seats[i].agent, h.Ballot(at, vote.Agree))
	h.Refuses(err, authority.ErrNotYourBallot, "")
	h.took["revoke"]++
	h.seats[i].agent, h.seats[i].grant = model.Caller{}, ""
	h.seats[i].acts = forgotten(h.seats[i].acts)
}

// forgotten keeps what an ended grant's agent cast from counting as a use of
// the next grant.
func forgotten(acts []act) []act {
	for i := range acts {
		acts[i].past = acts[i].past || acts[i].phone && acts[i].agent
	}
	return acts
}

// represented has somebody vote in an owner's place, on the phone or a paper,
// until the term is over or the office ends it.
func (h *history) represented() {
	i, at := h.draw()
	p := &h.seats[i].proxy
	if p.id == "" {
		h.appoint(p, at)
	}
	switch {
	case !h.Time.Now().Before(p.until):
		h.dismissed(i, "term over")
	case rapid.Bool().Draw(h.t, "later") && rapid.Bool().Draw(h.t, "end"):
		h.Exec("UPDATE bindings SET status = 'ended' WHERE representation_id = ?", p.id)
		h.dismissed(i, "end")
	case rapid.Bool().Draw(h.t, "on paper"):
		h.typed(i, p.at, "paper of a representative", func(paper *ballot.Paper) { paper.RepresentationID = p.id })
	default:
		h.stands(i)
	}
}

func (h *history) appoint(p *proxy, at string) {
	h.met++
	*p = proxy{Caller: h.NewVerifiedResident(fmt.Sprintf("199%08d", h.met)), id: store.NewID(), at: at}
	p.until = h.Time.Now().Add(time.Duration(rapid.IntRange(1, 30).Draw(h.t, "term")) * Millisecond)
	tie := h.Estate.Binding(p.Caller, at, model.RelationOwner, "")
	tie.RepresentationID, tie.UntilAt = p.id, &p.until
	h.Insert([]model.Representation{{
		ID: p.id, EstateID: h.Estate.ID, AreaCode: CommunityCode, PropertyID: h.Estate.Properties[at], Basis: model.BasisGuardian,
		Status: model.RepresentationActive, ResidentID: p.ID, UntilAt: &p.until, EnteredBy: Clerk.ID, EnteredAt: Start,
		DecidedBy: Colleague.ID, DecidedAt: &Start,
	}}, []model.Binding{tie})
	h.took["represent"]++
}

func (h *history) dismissed(i int, why string) {
	p := &h.seats[i].proxy
	_, err := h.Try(p.Caller, h.Ballot(p.at, vote.Agree))
	h.Refuses(err, authority.ErrNotYourBallot, "")
	h.took[why]++
	*p = proxy{}
}

// stands has a representative cast as the owner may.
func (h *history) stands(i int) {
	p := h.seats[i].proxy
	choice, now := anyChoice.Draw(h.t, "choice"), comesTo(h.seats[i].acts, h.double)
	_, err := h.Try(p.Caller, h.Ballot(p.at, choice))
	if refusal := now.refusal(); refusal != nil {
		h.Refuses(err, refusal, "")
		return
	}
	h.Must(err)
	h.acted("representative", i, act{phone: true, owner: true, proxy: true, choice: choice})
	h.seats[i].by = p.ID
}

// sale gives a home to somebody else and leaves the roll as it is: whoever owned
// it then goes on, and who bought it has no say, by whatever tie.
func (h *history) sale() {
	i, at := h.draw()
	j := slices.IndexFunc(h.homes, func(x Home) bool { return x.At == at })
	if h.sold[at] != "" || h.homes[j].Tenure != "" || len(h.homes[j].Owners) == 0 {
		return
	}
	h.met++
	h.sold[at] = fmt.Sprintf("buyer %d", h.met)
	h.Time.Set(h.Time.Now().Add(Millisecond))
	_, err := h.Try(h.Estate.Sell(at, h.sold[at]), h.Ballot(at, vote.Agree))
	h.Refuses(err, authority.ErrBoughtLater, "")
	unnamed := h.Estate.Binding(h.NewVerifiedResident(fmt.Sprintf("198%08d", h.met)), at, model.RelationOwner, "")
	unnamed.CreatedAt = h.Time.Now()
	h.Insert([]model.Binding{unnamed})
	_, err = h.Try(model.Caller{Kind: model.ResidentSession, ID: unnamed.ResidentID}, h.Ballot(at, vote.Agree))
	h.Refuses(err, authority.ErrBoughtLater, "")
	h.took["sale"]++
	h.dropProxy(&h.seats[i], at)
}

// dropProxy ends a representation of the owners that a home no longer has, as
// the registry does.
func (h *history) dropProxy(s *seat, at string) {
	if s.proxy.at == at {
		h.Exec("UPDATE bindings SET status = 'ended' WHERE representation_id = ?", s.proxy.id)
		s.proxy = proxy{}
	}
}

// correction mends the published roll: a home's area, or whose it is.
func (h *history) correction() {
	i, at := h.draw()
	j := slices.IndexFunc(h.homes, func(x Home) bool { return x.At == at })
	if h.sold[at] != "" || rapid.Bool().Draw(h.t, "owners") && h.homes[j].Tenure == "" && len(h.homes[j].Owners) > 0 {
		h.corrected(i, j, at)
		return
	}
	area := quantity.Area(rapid.SampledFrom([]int64{1, 7999, 8000, 8001, 20000}).Draw(h.t, "mended"))
	if area == h.homes[j].Area {
		return
	}
	h.Mend(at, area)
	h.Correct(at)
	h.took["correct area"]++
	h.seats[i].area += area - h.homes[j].Area
	h.homes[j].Area = area
}

// corrected gives a home to wholly other owners: to a new voter, who has not
// been heard yet; who is left without a home is struck.
func (h *history) corrected(i, j int, at string) {
	buyer, effect := h.sold[at], "sold, then corrected"
	if buyer == "" {
		h.met++
		buyer, effect = fmt.Sprintf("buyer %d", h.met), "correct owners"
		h.Estate.Sell(at, buyer)
	}
	delete(h.sold, at)
	h.homes[j].Owners = []string{buyer}
	h.Correct(at)
	h.took[effect]++
	h.seats = append(h.seats, seat{household: household{homes: []string{at}, area: h.homes[j].Area}})
	left := &h.seats[i]
	h.dropProxy(left, at)
	left.area -= h.homes[j].Area
	left.homes = slices.DeleteFunc(slices.Clone(left.homes), func(x string) bool { return x == at })
	if len(left.homes) > 0 {
		return
	}
	if comesTo(left.acts, h.double).choice != "" {
		h.took["strike a ballot"]++
	}
	h.retractPapers(i)
	h.gone = append(h.gone, *left)
	h.seats = slices.Delete(h.seats, i, i+1)
}

// retractPapers forgets each paper of a replaced voter that counts, differs or waits, unless the owner has chosen it.
func (h *history) retractPapers(i int) {
	for {
		acts := h.seats[i].acts
		now := comesTo(acts, h.double)
		isRetractable := func(a act) bool {
			isLive := a.version == now.differs || slices.ContainsFunc([]*act{now.waits, now.late, now.stands},
				func(live *act) bool { return live != nil && live.version == a.version })
			isChosen := slices.ContainsFunc(acts, func(word act) bool { return word.what == "take" && word.on == a.version })
			return a.version > 0 && isLive && !isChosen
		}
		at := slices.IndexFunc(acts, isRetractable)
		if at < 0 || now.refusal() != nil {
			return
		}
		h.retracted(i, acts[at])
	}
}

// coOwner disputes what stands, withdraws, or has it settled.
func (h *history) coOwner() {
	i, at := h.draw()
	j := slices.IndexFunc(h.homes, func(x Home) bool { return x.At == at })
	if len(h.homes[j].Owners) == 0 {
		return
	}
	if comesTo(h.seats[i].acts, h.double).choice == "" {
		h.typed(i, at, "paper", AsIs)
		h.seconded(i, at)
	}
	h.disagrees(i, j, at)
	for comesTo(h.seats[i].acts, h.double).contested && rapid.IntRange(0, 3).Draw(h.t, "and then") < 3 {
		h.disagrees(i, j, at)
	}
}

func (h *history) disagrees(i, j int, at string) {
	who, now := h.Estate.Person(rapid.SampledFrom(h.homes[j].Owners).Draw(h.t, "owner")), comesTo(h.seats[i].acts, h.double)
	e, err := h.Authority.MayCast(h.Ctx, who, h.Motion.ID, h.Voters[at])
	h.Must(err)
	if now.contested {
		if rapid.Bool().Draw(h.t, "settle") {
			h.settles(i, at)
			return
		}
		err := h.Ballots.WithdrawDispute(h.Ctx, who, e, h.Motion.ID, h.Voters[at])
		if h.seats[i].disputer != who.ID {
			h.Refuses(err, ballot.ErrDisputeEnded, "")
			return
		}
		h.Must(err)
		h.acted("withdraw", i, act{what: "withdraw"})
		return
	}
	channel := h.Voter(at).Channel
	_, err = h.Ballots.Dispute(h.Ctx, who, e, h.Motion.ID, h.Voters[at], "没有商量过")
	switch {
	case now.settled:
		h.Refuses(err, ballot.ErrBallotSettled, "")
	case now.choice == "" || now.choice == vote.Invalid:
		h.Refuses(err, ballot.ErrNothingToDispute, "")
	case h.seats[i].by == who.ID && channel == vote.Online:
		h.Refuses(err, ballot.ErrOwnBallot, "")
	default:
		h.Must(err)
		h.acted("dispute", i, act{what: "dispute"})
		h.seats[i].disputer = who.ID
	}
}

// settles records an agreement; where papers are checked twice, a colleague
// confirms it at once.
func (h *history) settles(i int, at string) {
	all, err := h.Ballots.DisputesOf(h.Ctx, h.Motion.ID)
	h.Must(err)
	open := slices.IndexFunc(all, func(d ballot.DisputeView) bool {
		return d.VoterID == h.Voters[at] && d.Status == model.DisputeOpen
	})
	choice := anyChoice.Draw(h.t, "choice")
	agreement := h.Agreed(&all[open].Dispute, choice)
	if rapid.Bool().Draw(h.t, "by shares") {
		agreement.By, agreement.Shares = model.ByShares, [2]int64{1, 2}
		_, err = h.Ballots.SettleDispute(h.Ctx, Clerk, agreement)
		h.Refuses(err, ballot.ErrSharesTooFew, "")
		agreement.Shares = [2]int64{2, 3}
		h.took["shares"]++
	}
	_, err = h.Ballots.SettleDispute(h.Ctx, Clerk, agreement)
	h.Must(err)
	if h.double {
		_, err = h.Ballots.ConfirmPaper(h.Ctx, Colleague, h.Motion.ID, h.Voters[at], 0)
		h.Must(err)
	}
	h.acted("settle", i, act{what: "settle", owner: true, choice: choice})
}

// ownersWord ends a conflict, before two named people.
func (h *history) ownersWord() {
	i, at := h.draw()
	if now := comesTo(h.seats[i].acts, h.double); now.choice != "" && !now.disputed &&
		rapid.IntRange(0, 3).Draw(h.t, "another paper") < 3 {
		h.typed(i, at, "paper", AsIs)
		h.seconded(i, at)
	}
	which, now := rapid.SampledFrom([]ballot.ConflictChoice{ballot.PaperStands, ballot.PhoneStands}).Draw(h.t, "which"),
		comesTo(h.seats[i].acts, h.double)
	_, err := h.Ballots.ResolveConflictInPerson(h.Ctx, Clerk, h.Motion.ID, h.Voters[at], ballot.Resolution{Stands: which}, []string{"甲某", "乙某"})
	switch {
	case now.contested:
		h.Refuses(err, ballot.ErrBallotDisputed, "")
	case !now.disputed:
		h.Refuses(err, ballot.ErrNoConflict, "")
	case now.raised && now.waits.typist.ID == Clerk.ID:
		h.Refuses(err, ballot.ErrOwnEntry, "")
	default:
		h.Must(err)
		what := map[ballot.ConflictChoice]string{ballot.PaperStands: "take", ballot.PhoneStands: "keep"}[which]
		h.acted(what, i, act{what: what, on: now.differs})
	}
}

func (h *history) clerks() {
	switch rapid.IntRange(0, 6).Draw(h.t, "work") {
	case 0, 1:
		h.retract()
	case 2, 3, 4:
		h.paper()
	default:
		if h.double {
			h.confirm()
			return
		}
		h.paper()
	}
}

// retract takes back the paper that came last, and with it what was said on it;
// nothing else has been said since, so that there is no doubt which it is.
func (h *history) retract() {
	i, at := h.draw()
	if rapid.IntRange(0, 2).Draw(h.t, "as it is") > 0 {
		h.typed(i, at, "paper", AsIs)
		if h.double && rapid.Bool().Draw(h.t, "checked") {
			h.seconded(i, at)
		}
	}
	acts := h.seats[i].acts
	last, now := len(acts)-1, comesTo(acts, h.double)
	if last >= 0 && acts[last].word {
		last--
	}
	papers := last >= 0 && !acts[last].phone && !acts[last].word && acts[last].what == ""
	if !papers && now.refusal() == nil {
		return
	}
	who := rapid.SampledFrom([]model.Caller{Clerk, Colleague}).Draw(h.t, "clerk")
	_, err := h.Ballots.RetractPaper(h.Ctx, who, h.Motion.ID, h.Voters[at], 0, "录错了户")
	switch {
	case now.refusal() != nil:
		h.Refuses(err, now.refusal(), "")
	case now.phone && !now.disputed && !now.unconfirmed:
		h.Refuses(err, ballot.ErrNothingToRetract, "")
	case h.double && acts[last].typist.ID == who.ID:
		h.Refuses(err, ballot.ErrOwnEntry, "")
	default:
		h.Must(err)
		h.took["retract"]++
		if last < len(acts)-1 {
			h.took["retract a checked paper"]++
		}
		if now.disputed {
			h.took["retract one in conflict"]++
		}
		h.retracted(i, acts[last])
	}
}

// retracted forgets a paper and what was said on it. An entry of the same paper from before it had its line goes too.
func (h *history) retracted(i int, paper act) {
	for gone := &paper; gone != nil && gone.same(paper); gone = comesTo(h.seats[i].acts, h.double).late {
		h.seats[i].acts = slices.DeleteFunc(slices.Clone(h.seats[i].acts), func(a act) bool {
			return a.version == gone.version || a.on == gone.version
		})
	}
}

// draw finds whose turn it is: mostly theirs to whom something just happened,
// so that acts follow on acts.
func (h *history) draw() (int, string) {
	i := h.last
	if i >= len(h.seats) || rapid.IntRange(0, 3).Draw(h.t, "another") == 0 {
		i = rapid.IntRange(0, len(h.seats)-1).Draw(h.t, "voter")
	}
	h.last = i
	return i, rapid.SampledFrom(h.seats[i].homes).Draw(h.t, "home")
}

var anyChoice = rapid.SampledFrom([]vote.Choice{vote.Agree, vote.Agree, vote.Oppose, vote.Abstain})

func (h *history) phone() {
	i, at := h.draw()
	choice, now := anyChoice.Draw(h.t, "choice"), comesTo(h.seats[i].acts, h.double)
	tenant := h.Motion.Kind == model.Willingness && rapid.Bool().Draw(h.t, "tenant")
	who := h.Estate.Person("tenant of " + at)
	if !tenant {
		j := slices.IndexFunc(h.homes, func(x Home) bool { return x.At == at })
		if len(h.homes[j].Owners) == 0 {
			return
		}
		who = h.Estate.Person(rapid.SampledFrom(h.homes[j].Owners).Draw(h.t, "owner"))
	}
	_, err := h.Try(who, h.Ballot(at, choice))
	if refusal := now.refusal(); refusal != nil {
		h.Refuses(err, refusal, "")
		return
	}
	ownerStands := now.owner && now.choice != "" && now.choice != vote.Invalid
	ownerWaits := now.waits != nil && now.waits.choice != vote.Invalid
	if tenant && (ownerStands || ownerWaits) {
		h.Refuses(err, ballot.ErrOwnerHasAnswered, "")
		return
	}
	h.Must(err)
	h.acted("phone", i, act{phone: true, owner: !tenant, choice: choice})
	h.seats[i].by = who.ID
}

func (h *history) paper() {
	i, at := h.draw()
	h.typed(i, at, "paper", func(p *ballot.Paper) {
		if rapid.Bool().Draw(h.t, "agent") {
			p.Channel, p.Proxy = vote.Proxy, Agent("某")
		}
	})
}

// typed has a clerk enter a paper.
func (h *history) typed(i int, at, effect string, change func(*ballot.Paper)) {
	p := h.Paper(at, anyChoice.Draw(h.t, "choice"))
	change(&p)
	if rapid.IntRange(0, 3).Draw(h.t, "invalid") == 0 {
		Invalid(rapid.SampledFrom(model.EnterableInvalidReasons).Draw(h.t, "reason"))(&p)
	}
	p.Reason = "更正"
	h.enters(i, at, effect, p)
}

func (h *history) enters(i int, at, effect string, p ballot.Paper) {
	who := rapid.SampledFrom([]model.Caller{Clerk, Colleague}).Draw(h.t, "clerk")
	before, now := h.Voter(at).Version, comesTo(h.seats[i].acts, h.double)
	a := act{owner: true, agent: p.Channel == vote.Proxy, proxy: p.RepresentationID != "", choice: p.Choice,
		reason: p.InvalidReason, typist: who, typedAt: h.Time.Now()}
	if !h.Time.Now().Before(h.Motion.ClosesAt) {
		effect = h.rests(i, &p, &a)
	} else if len(h.log) > 0 && rapid.Bool().Draw(h.t, "with a line") {
		p.ReceiptID = rapid.SampledFrom(h.log).Draw(h.t, "line").id
		a.sheetOf = p.ReceiptID
	}
	_, err := h.Ballots.EnterPaper(h.Ctx, who, p)
	if refusal := now.refusal(); refusal != nil {
		h.Refuses(err, refusal, "")
		return
	}
	h.Must(err)
	if h.Voter(at).Version == before {
		return // the same paper once more
	}
	a.version, a.paper = before+1, p
	if now.late != nil && !a.unlogged && now.late.same(a) {
		a.checked = now.late.checked
		effect = map[bool]string{true: "line named after the check", false: "line named"}[a.checked && h.double]
	}
	h.acted(effect, i, a)
}

// seconded has whoever did not enter it confirm what waits.
func (h *history) seconded(i int, at string) {
	if now := comesTo(h.seats[i].acts, h.double); !now.unconfirmed || now.contested {
		return
	}
	who, waits := Clerk, comesTo(h.seats[i].acts, h.double).waits
	if waits.typist.ID == Clerk.ID {
		who = Colleague
	}
	_, err := h.Ballots.ConfirmPaper(h.Ctx, who, h.Motion.ID, h.Voters[at], 0)
	h.Must(err)
	h.acted("second word", i, act{word: true, on: waits.version})
}

func (h *history) confirm() {
	i, at := h.draw()
	who := rapid.SampledFrom([]model.Caller{Clerk, Colleague}).Draw(h.t, "clerk")
	_, err := h.Ballots.ConfirmPaper(h.Ctx, who, h.Motion.ID, h.Voters[at], 0)
	var want *fault.Error
	switch now := comesTo(h.seats[i].acts, h.double); {
	case !now.unconfirmed:
		want = ballot.ErrNothingWaiting
	case now.contested:
		want = ballot.ErrBallotDisputed
	case now.waits.typist.ID == who.ID:
		want = ballot.ErrOwnEntry
	default:
		h.acted("second word", i, act{word: true, on: now.waits.version})
	}
	if want == nil && err != nil || want != nil && !errors.Is(err, want) {
		h.t.Fatalf("confirming says %v, want %v", err, want)
	}
}

func (h *history) words() []said {
	words := make([]said, 0, len(h.seats))
	for _, s := range h.seats {
		words = append(words, comesTo(s.acts, h.double))
	}
	return words
}

// verified wants the bundle to be sound, with what the roll was before its
// corrections.
func (h *history) verified() {
	var zip bytes.Buffer
	h.Must(h.WriteEvidenceBundle(h.Ctx, Street, h.Motion.ID, &zip))
	report, err := evidencetest.Verify(bytes.NewReader(zip.Bytes()), int64(zip.Len()), h.Key.Public())
	h.Must(err)
	if !report.IsValid() {
		h.t.Fatalf("the bundle says %+v", report.Findings)
	}
	if c := report.Sealed.Corrected; c != nil && c.Published != h.Motion.RollDigest {
		h.t.Fatalf("%+v does not lead back to %s", c, h.Motion.RollDigest)
	}
}

func (h *history) compare(got *count.Tally) {
	want := tallied(h.households(), h.words())
	if got.Totals != want {
		h.t.Fatalf("counted %+v, the second count %+v", got.Totals, want)
	}
	if o := outcome(h.Motion.Kind, want); got.Result.Outcome != o || got.Result.Passed != passes(h.Motion.Kind, want, vote.Count{}) {
		h.t.Fatalf("judged %+v, the second count %s", got.Result, o)
	}
	h.compareApart(got)
	for i, said := range h.words() {
		row := h.Voter(h.seats[i].homes[0])
		if row.Choice != said.choice || row.InvalidReason != said.reason || row.OpenConflict > 0 != said.disputed ||
			row.Unconfirmed > 0 != said.unconfirmed {
			h.t.Fatalf("the roll says %+v, the second count %+v", row, said)
		}
	}
}

// compareApart wants agents and representatives counted apart.
func (h *history) compareApart(got *count.Tally) {
	var agents, proxies, gotAgents, gotProxies int64
	for _, said := range h.words() {
		if said.choice == "" || said.choice == vote.Invalid {
			continue
		}
		if said.agent {
			agents++
		}
		if said.proxy {
			proxies++
		}
	}
	for _, c := range got.Channels {
		if c.Channel == vote.Proxy {
			gotAgents += c.Totals.Participating().Heads
		}
	}
	for _, b := range got.Bases {
		gotProxies += b.Heads
	}
	if gotAgents != agents || got.Open && gotProxies != proxies {
		h.t.Fatalf("%d by agents, the second count %d; %d by representatives, %d", gotAgents, agents, gotProxies, proxies)
	}
}

// sealed wants the evidence from the rows alone to come to the same.
func (h *history) sealed() {
	words, again := h.words(), h.Recompose()
	h.verified()
	if sealed := h.SealedResult(); sealed.Ballots != again.Ballots || sealed.Roll != again.Roll ||
		sealed.Result != again.Result {
		h.t.Fatalf("sealed %+v\nagain %+v", sealed, again)
	}
	if again.Tally.Totals() != tallied(h.households(), words) ||
		again.Result.Outcome != outcome(h.Motion.Kind, again.Tally.Totals()) {
		h.t.Fatalf("the evidence comes to %+v", again.Tally)
	}
	var disputed, unconfirmed int64
	for _, w := range words {
		if w.disputed {
			disputed++
		}
		if w.unconfirmed {
			unconfirmed++
		}
	}
	if again.Tally.Conflicts != disputed || again.Tally.Unconfirmed != unconfirmed {
		h.t.Fatalf("%d conflicts of %d, %d unconfirmed of %d", again.Tally.Conflicts, disputed, again.Tally.Unconfirmed,
			unconfirmed)
	}
}
