package project

import (
	"strings"
	"testing"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

type change func(*Progress)

var prepared = way.Ticks{way.PostNotice: {}, way.PrintPapers: {}, way.TellGroup: {}}

func voteIn(state way.VoteState, posted bool) Votes {
	v := way.Vote{ID: "v", State: state, ResultPosted: posted, Ticks: prepared}
	if state != way.Draft {
		v.PublishedOn = "2026-02-01"
	}
	if state == way.Draft || state == way.Cancelled {
		return Votes{All: []way.Vote{v}}
	}
	return Votes{All: []way.Vote{v}, Counted: v}
}

var gateOutcomes = map[way.VoteState]Outcome{way.Open: Pending, way.Held: Pending, way.Counting: Pending,
	way.Passed: Passed, way.Failed: NotPassed, way.Undetermined: Undetermined, way.Annulled: Annulled}

func consentBy(matter Matter, source Source, outcome Outcome) Consent {
	if outcome == NoVote {
		return Consent{Matter: matter}
	}
	return Consent{Matter: matter, Source: source, Result: Result{Outcome: outcome, HasQuorum: true}}
}

func wish(state way.VoteState, posted bool) change {
	return func(p *Progress) {
		p.Willingness = voteIn(state, posted)
		p.Willing = consentBy(OnWillingness, FromVote, gateOutcomes[state])
	}
}

func decided(state way.VoteState, posted bool) change {
	return func(p *Progress) {
		p.SchemeVotes = voteIn(state, posted)
		p.Scheme = consentBy(OnScheme, FromVote, gateOutcomes[state])
		p.Plan.IsApproved = state == way.Passed
	}
}

func found(verdict Verdict) change {
	return func(p *Progress) { p.Verdict, p.FirstFindingOn = verdict, "2026-01-05" }
}

func shown(until quantity.Date) change {
	return func(p *Progress) { p.Shown.Until, p.Plan.ShownUntil = until, until }
}

func completed(steps ...Step) change {
	return func(p *Progress) {
		for _, step := range steps {
			p.Done[step], p.Project.DoneOn[step], p.Project.IsWorkedOn = true, "2026-05-01", true
		}
	}
}

func letPass(steps ...Step) change {
	return all(completed(steps...), func(p *Progress) {
		for _, step := range steps {
			p.Project.LetPass[step] = true
		}
	})
}

func all(changes ...change) change {
	return func(p *Progress) {
		for _, c := range changes {
			c(p)
		}
	}
}

func owed(isPassedOver bool) change {
	return func(p *Progress) { p.Shares = []Share{{SchemeID: "s", Amount: 100, IsPassedOver: isPassedOver}} }
}

func sentBack(step Step) change {
	return func(p *Progress) { p.Project.SentBack = map[Step]string{step: "请核对"} }
}

func troubled(p *Progress)  { p.OpenProblems = 1 }
func opened(p *Progress)    { p.Project.ID, p.Project.OpenedOn = "p", "2026-03-01" }
func published(p *Progress) { p.Plan = Plan{ID: "s", PublishedOn: "2026-04-01", IsPublished: true} }
func filled(p *Progress)    { p.Works, p.Total, p.BySource, p.Named = 1, 100, 100, true }
func rated(p *Progress)     { p.Satisfaction, p.Unmanaged = true, "" }

func built(p *Progress) {
	p.Reviewed, p.Tendered, p.Contractor, p.WorksDone = true, true, "x", AllDone
	p.TenderOn, p.StartOn, p.DoneOn = "2026-05-02", "2026-05-03", "2026-05-04"
}

func handedOver(p *Progress) {
	p.Qualified, p.AcceptanceReport, p.HandoverRecord = true, true, true
	p.AcceptedOn, p.ReportedOn, p.HandedOverOn = "2026-05-05", "2026-05-06", "2026-05-07"
}

func importedOld(p *Progress) {
	opened(p)
	p.Project.IsImported = true
	p.StartOn, p.DoneOn, p.AcceptedOn, p.HandedOverOn = "2019-03-01", "2019-09-01", "2019-10-01", "2019-11-01"
}

func findWayAfter(c change) Way { return FindWay(newProgress(c)) }

func newProgress(c change) Progress {
	p := Progress{EstateID: "e",
		Facts:   Facts{Today: "2026-06-30", Done: map[Step]bool{}, Verdict: Incomplete, Unmanaged: "尚未确定"},
		Project: Entry{DoneOn: map[Step]quantity.Date{}, LetPass: map[Step]bool{}}}
	c(&p)
	return p
}

var (
	eligible  = found(Eligible)
	willing   = all(eligible, wish(way.Passed, true))
	admitted  = all(willing, opened, completed(Survey))
	posted    = all(admitted, published, shown("2026-06-29"))
	approved  = all(posted, decided(way.Passed, true))
	designed  = all(approved, filled, completed(Design))
	finished  = all(designed, built, completed(Construction))
	delivered = all(finished, handedOver, completed(Acceptance))
)

func TestAnEstateHasOneStageAndOneNextStep(t *testing.T) {
	polled := func(poll EstateSurvey, outcome Outcome) change {
		return func(p *Progress) {
			poll.PublishedOn = "2026-02-01"
			poll.Ticks = prepared
			p.WishSurveys = []EstateSurvey{poll}
			p.Willing = consentBy(OnWillingness, FromSurvey, outcome)
		}
	}
	for _, c := range []struct {
		name string
		is   change
		want string // stage, next step, and whether it is a task
	}{
		{"nothing entered is nobody's task", all(), "not_started fill_findings"},
		{"some findings ask for the rest", found(Incomplete), "survey fill_findings task"},
		{"an eligible estate is asked", eligible, "survey ask_willingness task"},
		{"an excluded estate has no step", found(Excluded), "not_eligible"},
		{"a draft is opened and begins nothing", all(eligible, wish(way.Draft, false)), "survey publish_draft task"},
		{"an open vote waits", wish(way.Open, false), "willingness collect_ballots"},
		{"a vote goes before a bad verdict", all(found(NotEligible), wish(way.Open, false)), "willingness collect_ballots"},
		{"a hold is ended", wish(way.Held, false), "willingness end_hold task"},
		{"a closed vote is counted", wish(way.Counting, false), "willingness count_and_seal task"},
		{"a result is posted", wish(way.Passed, false), "willingness post_result task"},
		{"a no is posted too", wish(way.Failed, false), "willingness post_result task"},
		{"a failed vote is asked again", wish(way.Failed, true), "willingness ask_again task"},
		{"a cancelled vote is asked again", wish(way.Cancelled, false), "willingness ask_again task"},
		{"an annulled vote is asked again", wish(way.Annulled, false), "willingness ask_again task"},
		{"an undetermined wish is asked again", wish(way.Undetermined, true), "willingness ask_again task"},
		{"a survey collects answers", polled(EstateSurvey{}, NoVote), "willingness collect_answers"},
		{"too few answers ask again", polled(EstateSurvey{IsOver: true}, NoVote), "willingness ask_willingness task"},
		{"so does a survey's no", polled(EstateSurvey{IsOver: true}, NotPassed), "willingness ask_willingness task"},
		{"a community's survey leaves an excluded estate out", all(found(Excluded), polled(EstateSurvey{IsShared: true}, NoVote)),
			"not_eligible"},
		{"a survey's yes leads to the missing findings", polled(EstateSurvey{IsOver: true}, Passed),
			"willingness fill_findings task"},
		{"a survey stands after a cancelled vote", all(eligible, wish(way.Cancelled, false),
			polled(EstateSurvey{IsOver: true}, Passed)), "willingness write_scheme task"},
		{"a yes leads to the scheme", willing, "willingness write_scheme task"},
		{"an estate that is ruled out needs a decision", all(willing, found(Excluded)), "willingness open_project task"},
		{"a project opened first needs its findings", opened, "scheme fill_findings task"},
		{"and then the willingness", all(opened, eligible), "scheme ask_willingness task"},
		{"a full gate is not confirmed", all(willing, opened), "scheme write_scheme task"},
		{"unless it was sent back", all(willing, opened, sentBack(Survey)), "scheme complete_step task"},
		{"the scheme is written", admitted, "scheme write_scheme task"},
		{"what the county let pass is not next", all(opened, letPass(Survey)), "scheme write_scheme task"},
		{"a scheme without a project goes on", published, "scheme post_scheme task"},
		{"the last day of a publicity waits", all(admitted, published, shown("2026-06-30")), "scheme wait_publicity"},
		{"objections are answered", all(posted, func(p *Progress) { p.Shown.Objections = 1 }), "scheme answer_objections task"},
		{"the owners are asked", posted, "scheme ask_owners task"},
		{"schemes of stairwells leave a choice", all(admitted, func(p *Progress) { p.HasUnitSchemes = true }),
			"scheme ask_owners task"},
		{"a scheme's vote runs", all(published, decided(way.Open, false)), "vote collect_ballots"},
		{"a refused scheme is asked again", all(posted, decided(way.Failed, true)), "vote ask_again task"},
		{"so is a cancelled vote on it", all(posted, decided(way.Cancelled, false)), "vote ask_again task"},
		{"and an annulled one", all(posted, decided(way.Annulled, true)), "vote ask_again task"},
		{"an undetermined one is asked again", all(posted, decided(way.Undetermined, true)), "vote ask_again task"},
		{"a new version is posted", all(posted, decided(way.Failed, true),
			func(p *Progress) { p.Plan.IsNewerThanVote, p.Plan.ShownUntil = true, "" }), "vote post_scheme task"},
		{"a passed scheme needs a project", all(published, decided(way.Passed, true)), "vote open_project task"},
		{"an empty ledger is left to the next act", approved, "vote responsible task"},
		{"a publicity that was left out is in the way", all(approved, filled, shown("")), "vote post_scheme task"},
		{"the residents' part is collected", all(approved, filled, owed(false)), "vote open_collection task"},
		{"or passed over", all(approved, filled, owed(true)), "vote contractor task"},
		{"a full design leads to the works", all(approved, filled), "vote contractor task"},
		{"a design that was sent back holds them up", all(approved, filled, built, sentBack(Design)),
			"acceptance complete_step task"},
		{"what a department entered needs no confirmation", all(approved, filled, built), "acceptance accepted task"},
		{"the handover does", all(approved, filled, built, handedOver), "evaluation complete_step task"},
		{"a gap that typing closes is the community's", all(approved, filled, built, handedOver, rated,
			func(p *Progress) { p.Named = false }), "evaluation responsible task"},
		{"works begin with the gate's first gap", designed, "works contractor task"},
		{"during the works their end is waited for", all(designed, func(p *Progress) { p.Contractor, p.StartOn = "x", "2026-05-03" }),
			"works finished"},
		{"an estate that is handed over is asked first", all(designed, built, handedOver, troubled),
			"evaluation satisfaction task"},
		{"and its construction is mended last", all(designed, built, handedOver, troubled, rated), "evaluation problems task"},
		{"an annulment does not undo works", all(designed, decided(way.Annulled, true)), "works contractor task"},
		{"works that began early need no scheme first", all(opened, func(p *Progress) { p.StartOn = "2026-06-01" }),
			"works contractor task"},
		{"finished works are accepted", finished, "acceptance accepted task"},
		{"a rejection is no acceptance", all(finished, handedOver,
			func(p *Progress) { p.Qualified, p.IsRejected = false, true }), "acceptance qualified task"},
		{"residents rate the works", delivered, "evaluation satisfaction task"},
		{"their survey waits", all(delivered, func(p *Progress) { p.RateSurveys = []EstateSurvey{{Survey: way.Survey{Ticks: prepared}}} }),
			"evaluation collect_answers"},
		{"management is settled", all(delivered, func(p *Progress) { p.Satisfaction = true }), "evaluation management task"},
		{"the end has no step", all(delivered, rated, completed(Evaluation)), "done"},
		{"nor has a stopped project", all(designed, func(p *Progress) { p.Project.StoppedOn = "2026-06-01" }), "stopped"},
		{"an old import is nobody's task", importedOld, "evaluation satisfaction"},
		{"and is never told to write its scheme", all(importedOld, rated), "evaluation step_before"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := findWayAfter(c.is)
			got := string(w.Stage)
			if w.Next != nil {
				got += " " + w.Next.Code
				if w.Next.Title == "" || w.Next.Button == "" || !strings.HasPrefix(w.Next.Link, "/") {
					t.Errorf("the step cannot be shown: %+v", w.Next)
				}
			}
			if w.IsTask {
				got += " task"
			}
			if got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestWhatEarlierStagesLackIsListed(t *testing.T) {
	for _, c := range []struct {
		name string
		is   change
		want string
	}{
		{"work in order lacks nothing", delivered, ""},
		{"a vote before the findings", wish(way.Open, false), "survey:eligibility"},
		{"a scheme's vote before all else", all(published, decided(way.Open, false)),
			"survey:eligibility willingness:willingness scheme:publicity scheme:open_project"},
		{"what the county let pass", all(opened, eligible, letPass(Survey)), "willingness:willingness"},
		{"a consent that was lost", all(designed, decided(way.Annulled, true)), "vote:scheme works:budget_review works:tender"},
		{"a result that was not posted", all(admitted, wish(way.Passed, false)), "willingness:post_result"},
		{"the next step is not also lacking", all(willing, opened), ""},
		{"a step that is due", all(willing, opened, published, shown("2026-06-29"), decided(way.Open, false)), ""},
		{"one that was sent back", all(willing, opened, published, shown("2026-06-29"), decided(way.Open, false),
			sentBack(Survey)), "willingness:sent_back"},
		{"a collection that is next", all(approved, filled, owed(false)), ""},
		{"one that was passed over", all(approved, filled, owed(true)), "vote:open_collection"},
		{"one that the works overtook", all(designed, owed(false)), "vote:open_collection works:budget_review works:tender"},
		{"a vote that still runs", all(opened, eligible, wish(way.Open, false)), "willingness:willingness waits"},
	} {
		var codes []string
		for _, lack := range findWayAfter(c.is).Lacking {
			codes = append(codes, string(lack.Stage)+":"+lack.Code)
			if lack.Waiting {
				codes = append(codes, "waits")
			}
		}
		if got := strings.Join(codes, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestASurveyThatRunsIsNotCalledMissing(t *testing.T) {
	asked := func(p *Progress) {
		p.WishSurveys = []EstateSurvey{{PublishedOn: "2026-06-20", Survey: way.Survey{ClosesOn: "2026-07-04", Ticks: prepared}}}
	}
	lack := findWayAfter(all(opened, eligible, asked)).Lacking[0]
	if lack.Message != "问卷调查到2026年7月4日为止，尚未结束" || !lack.Waiting {
		t.Errorf("%+v", lack)
	}
}

func TestEveryGapLeadsToItsFormOrPage(t *testing.T) {
	p := Progress{EstateID: "e", Project: Entry{ID: "p"}, Facts: Facts{Shown: Publicity{Objections: 1}, OpenProblems: 1,
		Untouched: []string{"屋面"}, Unmanaged: "尚未确定"}}
	for _, step := range Steps {
		for _, g := range p.ownGaps(step) {
			if next := p.stepFor(g); next.Title == "" || next.Button == "" {
				t.Errorf("the gap %s has no step", g.Code)
			}
		}
	}
}

func TestBuildingsAreLedOneByOne(t *testing.T) {
	ownPlan := Plan{ID: "s", PublishedOn: "2026-04-01", IsPublished: true}
	passed := Building{ID: "b1", Label: "1栋", Plan: ownPlan, SchemeVotes: voteIn(way.Passed, true)}
	running := Building{ID: "b1", Label: "1栋", Plan: ownPlan, SchemeVotes: voteIn(way.Open, false)}
	untouched := []Building{{ID: "b2", Label: "2栋"}, {ID: "b3", Label: "3栋"}}
	for _, c := range []struct {
		first   Building
		outcome Outcome
		want    string
	}{
		{Building{ID: "b1", Label: "1栋", Plan: ownPlan}, NoVote, "scheme 1栋：公示改造方案 /notices/new?scheme=s"},
		{running, Pending, "vote 2栋、3栋：编制改造方案 /schemes/new?estate=e&building=b2"},
		{passed, Pending, "vote 2栋、3栋：编制改造方案 /schemes/new?estate=e&building=b2"},
	} {
		w := findWayAfter(all(admitted, func(p *Progress) {
			p.Buildings = append([]Building{c.first}, untouched...)
			p.Scheme = consentBy(OnScheme, FromBuildings, c.outcome)
		}))
		if got := string(w.Stage) + " " + w.Next.Title + " " + w.Next.Link; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
		if !strings.Contains(w.Next.Detail, "2栋、3栋还没有") {
			t.Errorf("the buildings without a scheme are not named: %s", w.Next.Detail)
		}
	}
}

func TestThePublicityOfBuildingsNeedsEachOfThem(t *testing.T) {
	early := Building{Shown: Publicity{Until: "2026-05-01", Objections: 2, ObjectedToID: "n"}}
	late := Building{Shown: Publicity{Until: "2026-06-01"}}
	if got := SumPublicities([]Building{early, late, early}); got.Until != "2026-06-01" || got.Objections != 2 {
		t.Errorf("%+v", got)
	}
	if got := SumPublicities([]Building{early, {}}); got.Until != "" {
		t.Errorf("a building without a publicity is overlooked: %+v", got)
	}
}
