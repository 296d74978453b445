package ballot_test

import (
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestOnlyTheOwnerEndsAConflict(t *testing.T) {
	for _, c := range []struct {
		name   string
		which  ballot.ConflictChoice
		counts vote.Choice
	}{
		{"for the paper", ballot.PaperStands, vote.Oppose},
		{"for the phone", ballot.PhoneStands, vote.Agree},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				b := o.Open(o.Build(Flats(3)...))
				b.Cast("1-1-1", vote.Agree)
				b.WantPaperStatus("1-1-1", vote.Oppose, vote.Conflict, vote.Agree)
				who, e := b.Own("1-1-1")
				if n := b.Inbox(who, "ballot_conflict"); n != 1 {
					t.Errorf("the owner was told %d times", n)
				}
				o.Time.Set(b.Motion.CountUntil.Add(-Millisecond)) // the last instant of counting
				_, err := b.Ballots.ResolveConflictOnPhone(b.Ctx, who, authority.Entitlement{Relation: model.RelationTenant}, b.Motion.ID,
					b.Voters["1-1-1"],
					ballot.Resolution{Stands: c.which})
				o.Refuses(err, authority.ErrNotYourBallot, "")
				_, err = b.Ballots.ResolveConflictOnPhone(b.Ctx, who, e, b.Motion.ID, b.Voters["1-1-1"], ballot.Resolution{Stands: c.which})
				o.Must(err)
				if v := b.Voter("1-1-1"); v.Choice != c.counts || v.OpenConflict != 0 {
					t.Errorf("it counts as %s, conflict %d", v.Choice, v.OpenConflict)
				}
				_, err = b.Ballots.ResolveConflictOnPhone(b.Ctx, who, e, b.Motion.ID, b.Voters["1-1-1"], ballot.Resolution{Stands: c.which})
				o.Refuses(err, ballot.ErrNoConflict, "")
				b.Finish()
				b.ReadBundle()
			})
		})
	}
}

func TestAConflictIsEndedInPersonBeforeTwoNamedPeople(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		b.Cast("1-1-1", vote.Agree)
		b.WantPaperStatus("1-1-1", vote.Oppose, vote.Conflict, vote.Agree)
		voter := b.Voters["1-1-1"]
		for _, c := range []struct {
			witnesses []string
			want      *fault.Error
			location  string
		}{
			{[]string{"甲某"}, ballot.ErrTwoWitnesses, "body.witnesses"},
			{[]string{"甲某", " 甲某 "}, fault.ErrInvalid, "body.witnesses[1]"},
			{[]string{"甲某", "  "}, fault.ErrInvalid, "body.witnesses[1]"},
		} {
			_, err := o.Ballots.ResolveConflictInPerson(o.Ctx, Clerk, b.Motion.ID, voter, ballot.Resolution{Stands: ballot.PaperStands}, c.witnesses)
			o.Refuses(err, c.want, c.location)
		}
		_, err := o.Ballots.ResolveConflictInPerson(o.Ctx, Clerk, b.Motion.ID, voter, ballot.Resolution{Stands: ballot.PaperStands}, []string{"甲某", "乙某"})
		o.Must(err)
		if v := b.Voter("1-1-1"); v.Choice != vote.Oppose {
			t.Errorf("it counts as %s", v.Choice)
		}
		if n := o.Number("SELECT COUNT(*) FROM ballots WHERE witnesses LIKE ?", "%甲某%"); n != 0 {
			t.Error("the witnesses' names are legible in the database")
		}
		o.Time.Set(b.Motion.CountUntil)
		_, err = o.Ballots.ResolveConflictInPerson(o.Ctx, Clerk, b.Motion.ID, voter, ballot.Resolution{Stands: ballot.PhoneStands}, []string{"甲某", "乙某"})
		o.Refuses(err, motion.ErrNotOpen, "")
	})
}

// A conflict need not wait for the second check: the owner is asked at once,
// and their word is worth one, unless the clerk who typed it takes it down.
func TestAConflictIsTheOwnersBeforeAnybodyChecks(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3"} {
			b.Cast(at, vote.Agree)
			b.WantPaperStatus(at, vote.Oppose, vote.Conflict, vote.Agree)
		}
		told := func() int64 {
			return o.Number("SELECT COUNT(*) FROM resident_tidings WHERE kind = ?", "ballot_conflict")
		}
		if told() != 3 {
			t.Errorf("%d owners were told", told())
		}
		if standing, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-1"], 0); err != nil ||
			standing != vote.Conflict || told() != 3 {
			t.Errorf("checked it stands %s (%v), %d told", standing, err, told())
		}
		witnesses := []string{"甲某", "乙某"}
		_, err := o.Ballots.ResolveConflictInPerson(o.Ctx, Clerk, b.Motion.ID, b.Voters["1-1-2"], ballot.Resolution{Stands: ballot.PaperStands}, witnesses)
		o.Refuses(err, ballot.ErrOwnEntry, "")
		if standing, err := o.Ballots.ResolveConflictInPerson(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-2"], ballot.Resolution{Stands: ballot.PaperStands},
			witnesses); err != nil || standing != vote.Counted {
			t.Errorf("on the owner's word the paper stands %s (%v)", standing, err)
		}
		if v := b.Voter("1-1-2"); v.Choice != vote.Oppose || v.Unconfirmed != 0 || v.OpenConflict != 0 {
			t.Errorf("then it is %+v", v)
		}
		_, err = o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-2"], 0)
		o.Refuses(err, ballot.ErrNothingWaiting, "")
		b.WantMatters("paper_unconfirmed 1")
		_, err = o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-3"], 0)
		o.Must(err)
		if tally := b.Finish(); tally.Totals.Agree.Heads != 2 || tally.Totals.Oppose.Heads != 1 {
			t.Errorf("counted as %+v", tally.Totals)
		}
		if sealed := b.SealedResult(); sealed.Tally.Unconfirmed != 0 || sealed.Tally.Conflicts != 2 {
			t.Errorf("%d unconfirmed, %d conflicts are listed", sealed.Tally.Unconfirmed, sealed.Tally.Conflicts)
		}
	})
}

func TestABatchIsCheckedOneByOne(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(4)...), Twice)
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		p := b.Paper("1-1-2", vote.Oppose)
		_, err := o.Ballots.EnterPaper(o.Ctx, Colleague, p)
		o.Must(err)
		b.Cast("1-1-3", vote.Agree)
		b.WantPaperStatus("1-1-3", vote.Oppose, vote.Conflict, vote.Agree)
		waiting, total, err := o.Ballots.ListPendingPapers(o.Ctx, Clerk, b.Motion.ID, ballot.PendingFilter{}, 0, 50)
		o.Must(err)
		if total != 3 || len(waiting) != 3 || waiting[0].Choice != vote.Agree || waiting[0].Properties[0].PropertyID == "" {
			t.Fatalf("%d wait: %+v", total, waiting)
		}
		checked, err := o.Ballots.ConfirmAll(o.Ctx, Colleague, b.Motion.ID,
			[]string{b.Voters["1-1-3"], b.Voters["1-1-1"], b.Voters["1-1-2"], b.Voters["1-1-4"], "nobody"}, 0)
		o.Must(err)
		for i, want := range []struct {
			standing vote.Standing
			code     string
		}{{vote.Conflict, ""}, {vote.Counted, ""}, {"", "own_entry"}, {"", "nothing_to_confirm"}, {"", "not_found"}} {
			code := ""
			if checked[i].Refused != nil {
				code = checked[i].Refused.Code
			}
			if checked[i].Standing != want.standing || code != want.code {
				t.Errorf("entry %d: %s %s, want %+v", i, checked[i].Standing, code, want)
			}
		}
	})
}

func TestAScrutineerChecksPapersButNotTheOwn(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		tenant := e.Bind("tenant", "1-1-1", model.RelationTenant)
		b := o.Open(e, Twice)
		binding := func(who model.Caller) string {
			var id string
			o.Must(o.Store.Read(o.Ctx).Raw("SELECT id FROM bindings WHERE resident_id = ?", who.ID).Scan(&id).Error)
			return id
		}
		o.Exec("UPDATE bindings SET name = ?", o.Vault.Encrypt("binding.name", "某某"))
		o.Refuses(o.Authority.NameScrutineer(o.Ctx, Clerk, b.Motion.ID, binding(tenant)), authority.ErrNotOnRoll,
			"body.binding_id")
		one := e.Of("1-1-1")
		o.Refuses(o.Authority.RequireScrutineer(o.Ctx, one, b.Motion.ID), fault.ErrNotFound, "")
		for range 2 { // named twice is named once
			o.Must(o.Authority.NameScrutineer(o.Ctx, Clerk, b.Motion.ID, binding(one)))
		}
		o.Must(o.Authority.RequireScrutineer(o.Ctx, one, b.Motion.ID))
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		b.WantPaperStatus("1-1-2", vote.Agree, vote.Unconfirmed, "")
		_, err := o.Ballots.ConfirmPaper(o.Ctx, one, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Refuses(err, ballot.ErrOwnEntry, "")
		standing, err := o.Ballots.ConfirmPaper(o.Ctx, one, b.Motion.ID, b.Voters["1-1-2"], 0)
		o.Must(err)
		if standing != vote.Counted {
			t.Errorf("it stands %s", standing)
		}
		named, err := o.Authority.ScrutineersOf(o.Ctx, b.Motion.ID)
		o.Must(err)
		if len(named) != 1 || named[0].FullName != "某某" {
			t.Errorf("named %+v", named)
		}
		o.Must(o.Authority.NameScrutineer(o.Ctx, Clerk, b.Motion.ID, binding(e.Of("1-1-3"))))
		for _, who := range []model.Caller{one, e.Of("1-1-3")} {
			o.Must(o.Authority.DismissScrutineer(o.Ctx, Clerk, b.Motion.ID, who.ID))
			o.Refuses(o.Authority.DismissScrutineer(o.Ctx, Clerk, b.Motion.ID, who.ID), fault.ErrNotFound, "")
			o.Refuses(o.Authority.RequireScrutineer(o.Ctx, who, b.Motion.ID), fault.ErrNotFound, "")
		}
		o.Time.Set(o.Time.Now().Add(Millisecond))
		o.Must(o.Authority.NameScrutineer(o.Ctx, Clerk, b.Motion.ID, binding(e.Of("1-1-2"))))
		o.Must(o.Authority.NameScrutineer(o.Ctx, Clerk, b.Motion.ID, binding(e.Of("1-1-3")))) // again
		o.Must(o.Authority.RequireScrutineer(o.Ctx, e.Of("1-1-3"), b.Motion.ID))
		o.Must(o.Authority.DismissScrutineer(o.Ctx, Clerk, b.Motion.ID, e.Of("1-1-3").ID))
		b.CheckAllPapers()
		b.Finish()
		o.Refuses(o.Authority.DismissScrutineer(o.Ctx, Clerk, b.Motion.ID, e.Of("1-1-2").ID), motion.ErrClosed, "")
		// Who checked papers is named though dismissed, who checked none is not.
		if got := b.Supervisors(); got != "某某（已卸任，曾复核纸质票）、某某" {
			t.Errorf("the result names %q", got)
		}
	})
}

func TestPapersThatCameInAreLogged(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		intake := func(received time.Time) ballot.NewReceipt {
			return ballot.NewReceipt{MotionID: b.Motion.ID, Way: "box", Place: "1栋门厅票箱", Sheets: 12, Collectors: []string{"甲某", "乙某"},
				ReceivedAt: received}
		}
		o.Time.Set(b.Motion.ClosesAt.Add(Day)) // typed the day after
		_, err := o.Ballots.LogReceipt(o.Ctx, Clerk, intake(b.Motion.ClosesAt))
		o.Refuses(err, ballot.ErrPaperLate, "body.received_at")
		_, err = o.Ballots.LogReceipt(o.Ctx, Clerk, intake(b.Motion.ClosesAt.Add(-Millisecond)))
		o.Must(err)
		_, err = o.Ballots.LogReceipt(o.Ctx, Clerk, intake(b.Motion.ClosesAt.Add(2*Day)))
		o.Refuses(err, fault.ErrInvalid, "body.received_at")
		rows, err := o.Ballots.ListLoggedReceipts(o.Ctx, b.Motion.ID)
		o.Must(err)
		if len(rows) != 1 || len(rows[0].Names) != 2 || rows[0].Sheets != 12 {
			t.Errorf("the log says %+v", rows)
		}
		_, err = o.Ballots.StrikeReceipt(o.Ctx, Clerk, b.Motion.ID, rows[0].ID, "份数写错")
		o.Must(err)
		struck, err := o.Ballots.StrikeReceipt(o.Ctx, Colleague, b.Motion.ID, rows[0].ID, "")
		o.Must(err)
		if struck.StruckReason != "份数写错" || struck.Sheets != 12 || struck.Names[1] != "乙某" {
			t.Errorf("the line is %+v", struck)
		}
		_, err = o.Ballots.StrikeReceipt(o.Ctx, Colleague, b.Motion.ID, rows[0].ID, "再来一次")
		o.Refuses(err, ballot.ErrReceiptStruck, "")
		_, err = o.Ballots.StrikeReceipt(o.Ctx, Colleague, b.Motion.ID, "none", "没有这条")
		o.Refuses(err, fault.ErrNotFound, "")
		if n := o.Number("SELECT COUNT(*) FROM paper_receipts WHERE collectors LIKE ?", "%甲某%"); n != 0 {
			t.Error("the collectors' names are legible in the database")
		}
		o.Time.Set(b.Motion.CountUntil)
		_, err = o.Ballots.LogReceipt(o.Ctx, Clerk, intake(b.Motion.OpensAt))
		o.Refuses(err, motion.ErrNotOpen, "")
	})
}

func TestWhoTypedAPaperDoesNotCheckIt(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		b.WantPaperStatus("1-1-2", vote.Agree, vote.Unconfirmed, "")
		_, err := o.Ballots.ConfirmPaper(o.Ctx, Clerk, b.Motion.ID, b.Voters["1-1-2"], 0)
		o.Refuses(err, ballot.ErrOwnEntry, "")
		standing, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-2"], 0)
		o.Must(err)
		if standing != vote.Counted {
			t.Errorf("it stands %s", standing)
		}
	})
}

func TestAPaperIsToldToTheOwners(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙"}}))
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Counted, vote.Agree)
		for _, name := range []string{"甲", "乙"} {
			if n := b.Inbox(b.Estate.People[name], "ballot_entered"); n != 1 {
				t.Errorf("%s was told %d times", name, n)
			}
		}
	})
}
