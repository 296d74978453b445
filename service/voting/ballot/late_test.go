package ballot_test

import (
	"testing"
	"time"

	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
	. "gongdi/service/voting/votingtest"
)

func TestAPaperTypedAfterTheCloseCountsOnlyWithItsLineOfTheReceiptLog(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(8)...))
		b.Cast("1-1-1", vote.Oppose)
		o.Time.Set(b.Motion.ClosesAt.Add(-Millisecond))
		noted := b.Receive(1, "甲某")
		void := b.Receive(5, "甲某")
		b.StrikeLine(void, "写错了")
		o.Time.Set(b.Motion.ClosesAt.Add(time.Hour))
		alone, both := b.Receive(5, "甲某"), b.Receive(2, "甲某", "乙某")

		for _, c := range []struct {
			name, at string
			change   func(*ballot.Paper)
			want     vote.Standing
		}{
			{"no line", "1-1-2", AsIs, vote.Unconfirmed},
			{"only a time", "1-1-3", At(b.Motion.ClosesAt.Add(-Day)), vote.Unconfirmed},
			{"a line that does not exist", "1-1-3", On("nothing"), vote.Unconfirmed},
			{"a struck line", "1-1-3", On(void), vote.Unconfirmed},
			{"a line noted late by one", "1-1-3", On(alone), vote.Unconfirmed},
			{"a line noted in time", "1-1-2", On(noted), vote.Counted},
			{"its only sheet is taken", "1-1-3", On(noted), vote.Unconfirmed},
			{"a line noted late by two", "1-1-3", On(both), vote.Counted},
			{"an invalid paper without a line", "1-1-4", Invalid("spoiled"), vote.Unconfirmed},
			{"one that differs from the phone, without a line", "1-1-1", AsIs, vote.Unconfirmed},
			{"and with it", "1-1-1", On(both), vote.Conflict},
		} {
			if got := b.Enter(c.at, vote.Agree, c.change); got != c.want {
				t.Errorf("%s: it stands %s, want %s", c.name, got, c.want)
			}
		}
		if got, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-4"], 0); err != nil ||
			got != vote.Unconfirmed {
			t.Errorf("a check alone makes it %s, %v", got, err)
		}
		if row := b.VersionsOf("1-1-3"); !row[len(row)-1].ReceivedAt.Equal(b.Motion.ClosesAt.Add(-Millisecond)) {
			t.Errorf("it was received %v", row[len(row)-1].ReceivedAt)
		}
		papers, total, err := o.Ballots.ListPendingPapers(o.Ctx, Clerk, b.Motion.ID, ballot.PendingFilter{}, 0, 10)
		if err != nil || total != 1 || !papers[0].LacksReceipt {
			t.Errorf("%d papers wait, %+v, %v", total, papers, err)
		}
		if got := b.Count().Totals; got.Agree.Heads != 2 || got.Oppose.Heads != 1 || got.Invalid.Heads != 0 {
			t.Errorf("counted %+v", got)
		}

		b.StrikeLine(noted, "登记错了")
		b.WantMatters("papers_unentered 3", "receipt_missing 2")
		b.RetractAndWant(Clerk, "1-1-2", "")
		b.RetractAndWant(Clerk, "1-1-4", "")
		b.WriteOff(5)
		sealed := b.Finish()
		if got := sealed.Totals; got.Agree.Heads != 1 || got.Oppose.Heads != 1 {
			t.Errorf("its line struck, counted %+v", got)
		}
		if p := sealed.Papers; p.Logged != 7 || p.Counted != 1 || p.TypedLate != 2 || p.LateCounting != 1 {
			t.Errorf("%+v", p)
		}
		b.WantValidBundle()
	})
}

// A vote that was counting when a late paper needed no line yet is sealed as it
// was begun, and its evidence holds.
func TestAVoteThatCountedBeforeLinesWereNeededVerifies(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		o.Time.Set(b.Motion.ClosesAt.Add(-Millisecond))
		b.Enter("1-1-1", vote.Agree)
		o.Exec("UPDATE motions SET closes_at = ?, before_log = 1 WHERE id = ?", b.Motion.ClosesAt.Add(-Day), b.Motion.ID)
		o.RunUpgrade()
		if got := b.Enter("1-1-2", vote.Agree); got != vote.Unconfirmed {
			t.Errorf("a later one stands %s", got)
		}
		b.RetractAndWant(Clerk, "1-1-2", "")
		if sealed := b.Finish(); sealed.Totals.Agree.Heads != 1 || sealed.Papers != nil {
			t.Errorf("%+v", sealed)
		}
		b.WantValidBundle()
	})
}

// Where two check, the check and the line may come in either order.
func TestALatePaperNeedsItsLineAndItsCheck(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...), Twice)
		o.Time.Set(b.Motion.ClosesAt)
		line := b.Receive(2, "甲某", "乙某")
		confirm := func(at string, want vote.Standing) {
			t.Helper()
			if got, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters[at], 0); err != nil || got != want {
				t.Errorf("confirmed it stands %s, %v; want %s", got, err, want)
			}
		}
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		confirm("1-1-1", vote.Unconfirmed)
		if got := b.Enter("1-1-1", vote.Agree, On(line)); got != vote.Counted {
			t.Errorf("checked, then with its line it stands %s", got)
		}
		if got := b.Enter("1-1-2", vote.Agree, On(line)); got != vote.Unconfirmed {
			t.Errorf("with its line, unchecked, it stands %s", got)
		}
		confirm("1-1-2", vote.Counted)
		b.Finish()
		b.WantValidBundle()
	})
}

func TestPapersTypedBeforeTheCloseTakeTheSheetsOfTheirLine(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(8)...))
		line := b.Receive(2, "甲某")
		b.Enter("1-1-1", vote.Agree, On(line))
		b.Enter("1-1-2", vote.Agree)
		o.Time.Set(b.Motion.ClosesAt)
		second, third := b.Enter("1-1-3", vote.Agree, On(line)), b.Enter("1-1-4", vote.Agree, On(line))
		if second != vote.Counted || third != vote.Unconfirmed {
			t.Errorf("of two sheets the second paper is %s, the third %s", second, third)
		}
		b.WantMatters("receipt_missing 1")
		warnings, err := o.ListSealWarnings(o.Ctx, b.Motion)
		o.Must(err)
		if w := warnings[0]; w.Code != "papers_above_log" || len(w.Homes) != 1 {
			t.Errorf("three papers count and two are logged: %+v", warnings)
		}
		b.StrikeLine(line, "登记错了")
		b.WantMatters("receipt_missing 2")
		b.RetractAndWant(Clerk, "1-1-3", "")
		b.RetractAndWant(Clerk, "1-1-4", "")
		if got := b.Finish().Totals.Agree.Heads; got != 2 {
			t.Errorf("without the line %d count, not the two that were typed in time", got)
		}
		b.WantValidBundle()
	})
}
