package simulation

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

var voteKinds = []string{
	"vote: an owner's sheet", "vote: an agent's sheet", "vote: an invalid sheet", "vote: a buyer's sheet",
	"vote: a former owner's sheet", "vote: a further sheet", "vote: a correction", "vote: a correction to invalid",
	"vote: a phone ballot", "vote: a denial on the phone", "vote: a denial at the counter", "vote: a paper is checked",
	"vote: the roll is corrected", "vote: differing sheets are settled",
	"poll: an owner's sheet", "poll: an agent's sheet", "poll: a tenant's sheet", "poll: an invalid sheet",
	"poll: a further sheet", "poll: a correction", "poll: a phone ballot", "poll: a waiting answer",
	"poll: an accepted answer", "poll: a denial at the counter", "poll: the roll is corrected",
	"poll: differing sheets are settled", "a doubt is decided: struck",
}

// collections are the times at which the ballot box is emptied.
var collections = []time.Duration{4 * day, 7 * day, 10 * day, closing - time.Minute}

// shuffledVote is the month's owners' vote or its poll.
type shuffledVote struct {
	name    string
	isPoll  bool
	batches map[time.Duration]*batch
	sheets  map[*flat][]*sheet
}

// batch is a line of the receipt log.
type batch struct {
	logged *fact
	sheets int
}

// sheet is a paper ballot.
type sheet struct {
	entries  []*fact // its typing, followed by the correction if it is mistyped
	batch    *batch
	owner    *person // in whose name it is signed, unless a tenant signed it
	signer   string  // owner, agent or tenant
	signedAt time.Duration
	choice   string
	flaw     string // why it is invalid
}

func (m *month) drawVotes() {
	for _, v := range []*shuffledVote{{name: "vote"}, {name: "poll", isPoll: true}} {
		v.batches = map[time.Duration]*batch{}
		v.sheets = map[*flat][]*sheet{}
		m.subjects = append(m.subjects, v)
		terms := object{"kind": "willingness", "paper_check": "single"}
		if !v.isPoll {
			terms = object{"kind": "ordinary", "subject": "scheme", "paper_check": m.oneOf("single", "double")}
		}
		m.add(&fact{kind: "the publication", subject: v.name, at: publication, isFixed: true,
			enter: func(r *replay) bool { return v.publish(r, terms) }})
		for _, f := range m.flats {
			m.drawBallots(v, f)
		}
	}
}

func (m *month) drawChoice() string {
	return m.oneOf("agree", "agree", "agree", "oppose", "oppose", "abstain")
}

// drawBallots draws all that one home does in a vote.
func (m *month) drawBallots(v *shuffledVote, f *flat) {
	var entries []*fact
	for range []int{0, 1, 1, 1, 2, 2, 2, 3}[m.IntN(8)] {
		entries = append(entries, m.drawSheet(v, f)...)
	}
	isDeniable := len(entries) > 0 && f.owner == f.listed && f.trouble != ownerDies && f.trouble != homeRetired
	// A tenant's sheet is not typed where the owner has answered by phone, and so cannot be denied.
	mayBeRefused := len(f.phones) > 0 && slices.ContainsFunc(v.sheets[f], func(s *sheet) bool { return s.signer == "tenant" })
	isDenied := isDeniable && m.oneIn(5) && !mayBeRefused
	if isDenied {
		var lastBatch time.Duration
		for _, s := range v.sheets[f] {
			lastBatch = max(lastBatch, s.batch.logged.at)
		}
		m.addDenial(f, v, &fact{subject: v.name, at: lastBatch + 2*day, needs: entries})
	}
	if v.isPoll && !isDenied && f.trouble != homeRetired && m.oneIn(4) {
		m.addWaitingAnswer(f, v, v.name, m.oneOf("owner", "owner", "tenant"), object{"choice": m.drawChoice()})
	}
	// A tenant is turned away while an owner's answer stands. If that may yet fall, her own has come before it.
	mayFall := len(entries) > 1 || isDenied || f.trouble != ""
	for _, p := range f.phones {
		isTenant := p.relation == "tenant"
		if m.oneIn(3) || isTenant && !v.isPoll {
			continue
		}
		at := m.between(p.from, p.until)
		if isTenant && mayFall {
			at = publication + time.Minute
		}
		choice := m.drawChoice()
		m.addAct(f, p, &fact{kind: "a phone ballot", subject: v.name, at: at,
			detail: fmt.Sprint(choice, " by ", p.relation, " ", p.person.name, ", ended later: ", p.isEnded),
			enter: func(r *replay) bool {
				request := "PUT /motions/" + r.ids[v] + "/ballots/" + v.findVoter(r, f).text("voter_id")
				return r.try(r.tokens[p], request, object{"choice": choice}, "owner_has_answered").isOK() || isTenant
			}})
	}
}

// drawSheet draws one paper, and returns its entries.
func (m *month) drawSheet(v *shuffledVote, f *flat) []*fact {
	s := &sheet{owner: f.owner, signer: "owner", choice: m.drawChoice(),
		signedAt: m.between(publication+time.Hour, closing-time.Hour)}
	if earlier := v.sheets[f]; len(earlier) > 0 && m.oneIn(4) {
		s.signedAt = earlier[0].signedAt
	}
	kind := "an owner's sheet"
	// In a poll, the server takes a paper beside the phone answer of a supposed owner for the true owner's.
	isHerPaperMisread := v.isPoll && f.trouble == ownerIsTenant &&
		slices.ContainsFunc(f.phones, func(p *phone) bool { return p.person == f.listed })
	switch n := m.IntN(10); {
	case n < 4 && f.owner != f.listed && !isHerPaperMisread:
		kind = "a former owner's sheet"
		s.owner = f.listed
	case n < 4 && f.buyer != nil:
		kind = "a buyer's sheet"
		s.flaw = "not_owner"
	case n < 2:
		kind = "an invalid sheet"
		s.flaw = m.oneOf("spoiled", "unsigned")
	case n < 4:
		kind = "an agent's sheet"
		s.signer = "agent"
	case n < 6 && v.isPoll:
		kind = "a tenant's sheet"
		s.signer = "tenant"
	}
	v.sheets[f] = append(v.sheets[f], s)
	s.batch = m.findBatch(v, s.signedAt)
	s.batch.sheets++

	first := *s
	isMistyped := m.oneIn(5)
	if isMistyped {
		first.choice = m.oneOf(slices.DeleteFunc([]string{"agree", "oppose"}, func(c string) bool { return c == s.choice })...)
		first.flaw = ""
	}
	typed := m.add(&fact{kind: kind, subject: v.name, home: f.label(), detail: first.String(), at: s.signedAt,
		needs: []*fact{s.batch.logged}, enter: func(r *replay) bool { return v.typeSheet(r, f, s, first) }})
	s.entries = []*fact{typed}
	if !isMistyped {
		return s.entries
	}
	correction := m.add(&fact{kind: "a correction", subject: v.name, home: f.label(), detail: s.String(), at: s.signedAt,
		needs: []*fact{typed}, enter: func(r *replay) bool { return v.correctSheet(r, f, s) }})
	if s.flaw != "" {
		correction.kind = "a correction to invalid"
	}
	s.entries = append(s.entries, correction)
	return s.entries
}

func (s *sheet) String() string {
	return fmt.Sprintf("%s %s by %s for %s, signed %s", s.choice, s.flaw, s.signer, s.owner.name, dateOf(s.signedAt))
}

// findBatch returns the batch in which a paper that was signed at that time comes in.
func (m *month) findBatch(v *shuffledVote, signedAt time.Duration) *batch {
	at := collections[slices.IndexFunc(collections, func(at time.Duration) bool { return at > signedAt })]
	if v.batches[at] == nil {
		b := &batch{}
		b.logged = m.add(&fact{kind: "a receipt line", subject: v.name, at: at, enter: func(r *replay) bool {
			r.ids[b] = r.must(r.clerk, "POST "+v.path(r)+"/receipts", object{"way": "box", "place": "社区",
				"sheets": b.sheets, "collectors": []string{"甲某", "乙某"}, "received_at": instantOf(at)}).text("id")
			return true
		}})
		v.batches[at] = b
	}
	return v.batches[at]
}

func (v *shuffledVote) path(r *replay) string { return "/staff/motions/" + r.ids[v] }

func (v *shuffledVote) publish(r *replay, terms object) bool {
	r.ids[v] = r.must(r.clerk, "POST /staff/motions", withMembers(terms, object{"title": v.name, "text": "是否同意？",
		"scope": object{"type": "estate", "id": r.estateID}, "door_list": true, "opens_at": instantOf(publication),
		"closes_at": instantOf(closing), "count_until": instantOf(countingEnd)})).text("id")
	return r.must(r.clerk, "POST "+v.path(r)+"/publish", nil).isOK()
}

// findVoter returns a home's line of the roll, or nil.
func (v *shuffledVote) findVoter(r *replay, f *flat) object {
	for _, voter := range r.list(v.path(r) + "/voters?q=" + f.room) {
		if voter.by("properties", "id")[r.ids[f]] != nil {
			return voter
		}
	}
	return nil
}

func isNamedOnRoll(voter object, p *person) bool {
	name := []rune(p.name)
	return strings.Contains(fmt.Sprint(voter["owners_masked"]), string(name[0])+"*"+string(name[2]))
}

// isTrueOwnersPaper reports whether a doubt is about a paper that the owner signed while the list named her tenant.
func (r *replay) isTrueOwnersPaper(doubt object) bool {
	f := r.findFlat(doubt.text("property_id"))
	if f.trouble != ownerIsTenant || doubt["on_paper"] != true {
		return false
	}
	return slices.ContainsFunc(r.month.subjects, func(s subject) bool {
		v, isVote := s.(*shuffledVote)
		return isVote && r.ids[v] == doubt.text("motion_id") && isNamedOnRoll(v.findVoter(r, f), f.owner)
	})
}

// readSheet returns the path of the ballot to which a sheet belongs, and what the clerk types. The path is empty if the
// roll does not name the sheet's owner. In a poll, one who is known to be a tenant has signed as a tenant.
func (v *shuffledVote) readSheet(r *replay, f *flat, s sheet) (path string, body object) {
	voter := v.findVoter(r, f)
	isKnownTenant := f.trouble == ownerIsTenant && s.owner == f.listed && r.entered[f.change]
	if v.isPoll && isKnownTenant {
		s.signer = "tenant"
	}
	isForOtherOwner := s.signer != "tenant" && !isNamedOnRoll(voter, s.owner)
	if voter == nil || isForOtherOwner {
		return "", nil
	}
	return v.path(r) + "/ballots/" + voter.text("voter_id"), s.toBody(r)
}

func (s *sheet) toBody(r *replay) object {
	body := object{"channel": "paper", "choice": s.choice, "signed_on": dateOf(s.signedAt), "receipt_id": r.ids[s.batch]}
	if s.flaw != "" {
		body["choice"] = "invalid"
		body["invalid_reason"] = s.flaw
	}
	switch s.signer {
	case "agent":
		body["channel"] = "proxy"
		body["proxy"] = object{"agent": "丙某", "matter": "改造", "scope": "代为投票", "until": dateOf(countingEnd)}
	case "tenant":
		body["relation"] = "tenant"
	}
	return body
}

// typeSheet types s as the clerk reads it. At a door that has a paper, she says that this is another one.
func (v *shuffledVote) typeSheet(r *replay, f *flat, s *sheet, read sheet) bool {
	path, body := v.readSheet(r, f, read)
	if path == "" {
		return false
	}
	if r.try(r.clerk, "GET "+path, nil, "not_found").isOK() {
		body["another"] = true
		r.met[v.name+": a further sheet"]++
	}
	if !r.try(r.clerk, "PUT "+path, body, "owner_has_answered").isOK() {
		return false
	}
	typed := r.must(r.clerk, "GET "+path, nil).list("sheets")
	r.ids[s] = path[strings.LastIndex(path, "/")+1:]
	r.numbers[s] = typed[len(typed)-1].number("sheet")
	return true
}

// correctSheet corrects a mistyped sheet, unless that has been struck or has left the roll with its owner.
func (v *shuffledVote) correctSheet(r *replay, f *flat, s *sheet) bool {
	path, body := v.readSheet(r, f, *s)
	if path == "" {
		return false
	}
	isStillTyped := slices.ContainsFunc(r.must(r.clerk, "GET "+path, nil).list("sheets"), func(typed object) bool {
		return typed.number("sheet") == r.numbers[s] && typed.text("state") != "retracted"
	})
	if !isStillTyped {
		return false
	}
	return r.must(r.clerk, "PUT "+path, withMembers(body, object{"sheet": r.numbers[s], "reason": "录错了"})).isOK()
}

// applyCorrection applies the first proposed correction of the roll, which may replace the others.
func (v *shuffledVote) applyCorrection(r *replay) bool {
	for _, c := range r.list(v.path(r) + "/roll-corrections") {
		if c.text("status") != "proposed" {
			continue
		}
		r.must(r.decider, "POST "+v.path(r)+"/roll-corrections/"+c.text("id")+"/apply", nil)
		for _, change := range c.list("changes") {
			r.note(&fact{kind: "the roll is corrected", subject: v.name, home: change.text("label")})
			v.putBackSheets(r, r.findFlat(change.text("property_id")))
		}
		return true
	}
	return false
}

// putBackSheets puts a home's sheets back among the untyped if the voter for whom they were typed has left the roll.
func (v *shuffledVote) putBackSheets(r *replay, f *flat) {
	voterID := v.findVoter(r, f).text("voter_id")
	for _, s := range v.sheets[f] {
		for _, entry := range s.entries {
			if r.entered[entry] && r.ids[s] != voterID {
				r.entered[entry] = false
				r.aside = append(r.aside, entry)
			}
		}
	}
}

func (v *shuffledVote) work(r *replay) bool {
	return r.ids[v] != "" && (v.checkPapers(r) || v.settleSheets(r))
}

func (v *shuffledVote) checkPapers(r *replay) bool {
	papers := r.list(v.path(r) + "/papers?unchecked=true")
	for _, paper := range papers {
		r.must(r.second, "POST "+v.path(r)+"/ballots/"+paper.text("voter_id")+"/confirm", nil)
		r.note(&fact{kind: "a paper is checked", subject: v.name, home: paper.list("properties")[0].text("label")})
	}
	return len(papers) > 0
}

// settleSheets has the colleague confirm, of differing sheets, the one that was signed last, or that neither was.
func (v *shuffledVote) settleSheets(r *replay) (hasWorked bool) {
	for _, voter := range r.list(v.path(r) + "/voters?status=conflict") {
		if voter["sheets_differ"] != true {
			continue
		}
		path := v.path(r) + "/ballots/" + voter.text("voter_id")
		var body object
		lastDay := ""
		for _, s := range r.must(r.second, "GET "+path, nil).list("sheets") {
			switch signedOn := s.text("signed_on"); {
			case s.text("state") != "conflict":
			case signedOn > lastDay:
				lastDay = signedOn
				body = object{"stands": "paper", "sheet": s["sheet"]}
			case signedOn == lastDay:
				body = object{"stands": "neither"}
			}
		}
		r.must(r.second, "POST "+path+"/conflict", body)
		r.note(&fact{kind: "differing sheets are settled", subject: v.name, detail: fmt.Sprint(body),
			home: voter.list("properties")[0].text("label")})
		hasWorked = true
	}
	return hasWorked
}

const countedBallots = `SELECT p.property_id, v.choice AS answer, v.channel FROM roll_properties p
JOIN roll_voters v ON v.motion_id = p.motion_id AND v.id = p.voter_id WHERE p.motion_id = ?`

// finish writes off the papers that belong to nobody on the roll, and seals. A paper that differs from a phone's
// ballot is left to the owner, who says nothing.
func (v *shuffledVote) finish(r *replay) {
	r.refuseWaitingAnswers("motion_id=" + r.ids[v])
	matters := r.must(r.clerk, "GET "+v.path(r), nil).by("open_matters", "code")
	if untyped := matters["papers_unentered"].number("count"); untyped > 0 {
		request := "POST " + v.path(r) + "/write-offs"
		writeOff := r.must(r.clerk, request, object{"sheets": untyped, "reason": "不是名册上的业主"}).list("items")[0]
		if !v.isPoll {
			r.must(r.second, request+"/"+writeOff.text("id")+"/confirm", nil)
		}
	}
	r.must(r.clerk, "POST "+v.path(r)+"/close", object{})
	tally := r.must(r.clerk, "GET "+v.path(r)+"/tally", nil)
	if tally.text("status") != "closed" || tally.child("agree") == nil {
		r.t.Fatalf("no sealed totals: %s", tally)
	}
	r.noteFigures(v.name, tally.object, "outcome", "quorum_met", "roll", "participating", "agree", "oppose", "abstain",
		"invalid", "voided", "by_building", "by_channel")
	r.noteHomes(v.name, countedBallots, r.ids[v])
}
