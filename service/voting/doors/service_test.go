package doors_test

import (
	"archive/zip"
	"bytes"
	"cmp"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

// wantWays compares each voter's way, "-" for none.
func wantWays(b *Meeting, want string) *doors.ServiceTable {
	b.T.Helper()
	m := b.Reread()
	table, err := b.Doors.ServiceTable(b.Ctx, Clerk, m)
	b.Must(err)
	var ways []string
	for _, v := range table.Voters {
		ways = append(ways, cmp.Or(string(v.Way), "-"))
	}
	all := table.Served.Add(table.Announced).Add(table.Unserved)
	if got := strings.Join(ways, " "); got != want || all != (vote.Count{Heads: m.RollHeads, Area: m.RollArea}) {
		b.T.Fatalf("%s, together %v; want %s", got, all, want)
	}
	return table
}

func deliver(b *Meeting, at string, n doors.NewDelivery) *doors.Delivery {
	b.T.Helper()
	n.VoterID = b.Voters[at]
	d, err := b.Doors.RecordDelivery(b.Ctx, Clerk, b.Motion, n)
	b.Must(err)
	return d
}

func announce(b *Meeting, voterIDs ...string) *doors.Announcement {
	b.T.Helper()
	a, err := b.Doors.AnnounceUnserved(b.Ctx, Clerk, b.Motion, voterIDs)
	b.Must(err)
	return a
}

func TestServiceByOpeningNeedsAnOwner(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		b, agent := o.Open(e, Survey), o.NewVerifiedResident("19900000777")
		b.GrantTo(agent, "1-1-2")
		look := func(who model.Caller) {
			mine, err := o.Ballots.ListOwnVoters(o.Ctx, who, []model.Motion{*b.Motion})
			o.Must(err)
			o.Must(o.Doors.RecordOpened(o.Ctx, b.Motion, mine[b.Motion.ID]))
		}
		look(e.Bind("租客", "1-1-1", model.RelationTenant))
		look(agent)
		wantWays(b, "- -")
		look(e.Of("1-1-1"))
		look(e.Of("1-1-1"))
		wantWays(b, "opened -")
		if n := o.Number("SELECT COUNT(*) FROM deliveries"); n != 3 {
			t.Errorf("%d openings", n)
		}
	})
}

func TestServiceFollowsPapersAndTheRoll(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		checked := o.Open(o.Build(Flats(2)...), Twice)
		checked.Enter("1-1-1", vote.Agree)
		checked.Enter("1-1-2", vote.Invalid, Invalid(model.InvalidForged))
		wantWays(checked, "ballot_back -")

		b := o.Open(o.Build(Flats(4)...))
		b.Enter("1-1-1", vote.Agree)
		b.Enter("1-1-2", vote.Invalid, Invalid(model.InvalidSpoiled))
		b.Enter("1-1-3", vote.Invalid, Invalid(model.InvalidUnsigned))
		announce(b)
		wantWays(b, "took_part ballot_back announced announced")
		b.RetractAndWant(Colleague, "1-1-1", "")
		b.Estate.Sell("1-1-4", "真业主")
		b.Correct("1-1-4")
		wantWays(b, "- ballot_back announced -")
		announce(b, b.Voters["1-1-4"], b.Voters["1-1-2"])
		wantWays(b, "- ballot_back announced announced")
	})
}

func TestServiceByAnnouncementFollowsItsNotice(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		o.Notices.Reviewed = []model.NoticeKind{model.Announcement}
		o.Must(o.Notices.Discard(o.Ctx, Clerk, announce(b).ID))
		a := announce(b, b.Voters["1-1-1"])
		announce(b)
		_, err := o.Doors.PreviewAnnouncement(o.Ctx, b.Motion)
		o.Refuses(err, doors.ErrNobodyUnserved, "")
		_, err = o.Notices.Review(o.Ctx, Colleague, a.ID)
		o.Must(err)
		_, err = o.Notices.Publish(o.Ctx, Clerk, a.ID, new(o.Now().Add(Day)))
		o.Must(err)
		wantWays(b, "- -")
		o.Time.Set(o.Now().Add(Day))
		wantWays(b, "announced -")
		wantWays(o.Announced(b.Estate, Survey), "- -")

		_, err = o.Cancel(o.Ctx, Street, b.Motion.ID, "方案有变")
		o.Must(err)
		left, err := o.Doors.Announcements(o.Ctx, b.Motion)
		if err != nil || len(left) != 1 || left[0].WithdrawnReason != "表决已取消" {
			t.Errorf("%+v, %v", left, err)
		}
	})
}

func TestServiceTappedTwiceAtOnceIsRecordedOnce(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		var taps sync.WaitGroup
		for range 4 {
			taps.Go(func() {
				deliver(b, "1-1-1", doors.NewDelivery{Way: model.Handed})
				announce(b)
			})
		}
		taps.Wait()
		if n := o.Number("SELECT COUNT(*) FROM deliveries"); n != 2 {
			t.Errorf("%d deliveries", n)
		}
	})
}

func TestServiceIsFrozenByTheClocksSealAndLeavesSilenceAlone(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(6)...))
		picture := func() []string { return []string{o.Scan(Clerk)} }
		_, err := o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID,
			model.Silence{Rule: "议事规则", Clause: "第九条", Quote: "计入多数票", AdoptedOn: "2020-05-01"}, picture())
		o.Must(err)
		b.Cast("1-1-1", vote.Agree)
		deliver(b, "1-1-2", doors.NewDelivery{Way: model.Posted, Files: picture()})
		deliver(b, "1-1-3", doors.NewDelivery{Way: model.ByLetter, TrackingNumber: "XA00000000001", Files: picture()})
		wrong := deliver(b, "1-1-4", doors.NewDelivery{Way: model.Handed, Files: picture()})
		back := doors.Withdrawal{VoterID: wrong.VoterID, DeliveryID: wrong.ID, Cause: model.DeliveryMistaken, Reason: "点错"}
		_, err = o.Doors.WithdrawDelivery(o.Ctx, Clerk, b.Motion, back)
		o.Must(err)
		a := announce(b, wrong.VoterID)

		o.Time.Set(b.Motion.ClosesAt)
		deliver(b, "1-1-5", doors.NewDelivery{Way: model.Handed, Files: picture(), ServedOn: quantity.DateOf(o.Now()).AddDays(-1)})
		deliver(b, "1-1-6", doors.NewDelivery{Way: model.Handed})
		_, err = o.Doors.AnnounceUnserved(o.Ctx, Clerk, b.Motion, nil)
		o.Refuses(err, doors.ErrAnnounceLate, "")
		if tally := b.Finish(); tally.Silence.Silent.Heads != 1 || tally.Totals.Participating().Heads != 1 {
			t.Errorf("%+v beside %+v", tally.Silence, tally.Totals)
		}

		_, err = o.Doors.WithdrawDelivery(o.Ctx, Clerk, b.Motion, back)
		o.Refuses(err, motion.ErrClosed, "")
		_, err = o.Notices.Withdraw(o.Ctx, Clerk, a.ID, "表决已结束")
		o.Must(err)
		table := wantWays(b, "took_part posted letter announced handed -")
		if r := table.Record; r.Served.Heads != 4 || r.Announced.Heads != 1 || r.Unserved.Area != 8000 ||
			r.RecordedLate != 1 || !table.Voters[5].Late || table.Voters[2].TrackingNumber != "XA00000000001" {
			t.Errorf("%+v", r)
		}

		o.Exec("UPDATE service_records SET voters = REPLACE(voters, 'unserved', 'served')")
		o.Refuses(o.WriteServiceRecord(o.Ctx, Clerk, b.Motion.ID, io.Discard), doors.ErrServiceBroken, "")
		o.Exec("DELETE FROM service_records") // as an earlier release left it
		o.Refuses(o.WriteServiceRecord(o.Ctx, Clerk, b.Motion.ID, io.Discard), voting.ErrNoServiceRecord, "")
	})
}

// Released verifiers call any further member tampering.
func TestServiceStaysOutOfTheBundle(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		announce(b)
		b.Finish()
		var file bytes.Buffer
		o.Must(o.WriteEvidenceBundle(o.Ctx, Clerk, b.Motion.ID, &file))
		bundle, err := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))
		o.Must(err)
		var names []string
		for _, f := range bundle.File {
			names = append(names, f.Name)
		}
		slices.Sort(names)
		const want = "ballots.jsonl key.pem manifest.json motion.txt result.json roll.jsonl 说明.txt"
		if got := strings.Join(names, " "); got != want || strings.Contains(b.Result().SealedText, "serv") {
			t.Errorf("%s\n%s", got, b.Result().SealedText)
		}
	})
}
