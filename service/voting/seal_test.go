package voting_test

import (
	"reflect"
	"sync"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestSealingTwiceIsSealingOnce(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		b.Cast("1-1-1", vote.Agree)
		b.Finish()
		first := b.Result()
		o.Time.Set(o.Time.Now().Add(Day))
		o.Must(o.SealDue(o.Ctx))
		_, err := o.EnsureSealed(o.Ctx, b.Motion.ID)
		o.Must(err)
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "x")
		o.Refuses(err, motion.ErrClosed, "")
		if again := b.Result(); !reflect.DeepEqual(again, first) {
			t.Errorf("first %+v, again %+v", first, again)
		}
	})
}

func TestOfReplicasThatSealAtOnceOneSeals(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(20)...))
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3"} {
			b.Cast(at, vote.Agree)
		}
		o.Time.Set(b.Motion.CountUntil)
		tallies := make([]*count.Tally, 12)
		var sealers sync.WaitGroup
		for i := range tallies {
			replica := o.Replica()
			sealers.Go(func() {
				if err := replica.SealDue(o.Ctx); err != nil {
					t.Error(err)
				}
				tally, err := replica.Tally(o.Ctx, b.Motion.ID)
				if err != nil {
					t.Error(err)
					return
				}
				tallies[i] = tally
			})
		}
		sealers.Wait()
		b.Result()
		for _, tally := range tallies {
			if tally == nil || tally.Totals.Agree.Heads != 3 || !tally.Open || tally.Status != model.StatusClosed {
				t.Errorf("a replica shows %+v", tally)
			}
		}
	})
}

func TestWhatDiffersFromItsBallotsIsNotSealedAndHoldsUpNobody(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		bad, sound := o.Announced(e), o.Announced(e)
		o.Time.Set(bad.Motion.OpensAt)
		bad.Cast("1-1-1", vote.Agree)
		sound.Cast("1-1-1", vote.Agree)
		o.Exec("UPDATE roll_voters SET choice = 'agree', channel = 'online' WHERE motion_id = ? AND id = ?", bad.Motion.ID,
			bad.Voters["1-1-2"])
		o.Exec("UPDATE motions SET count_until = ? WHERE id = ?", bad.Motion.ClosesAt, bad.Motion.ID) // comes first
		o.Time.Set(sound.Motion.CountUntil)
		o.Must(o.SealDue(o.Ctx))
		bad.WantHold(model.HoldEvidenceBroken)
		if bad.Reread().Stage != model.StagePublished || sound.Reread().Stage != model.StageSealed {
			t.Errorf("the altered one is %s, the other %s", bad.Reread().Stage, sound.Reread().Stage)
		}
		o.Exec("UPDATE roll_voters SET choice = '', channel = '' WHERE motion_id = ? AND id = ?", bad.Motion.ID,
			bad.Voters["1-1-2"])
		o.Exec("UPDATE roll_properties SET owner_ids = 'somebody' WHERE motion_id = ? AND property_id = ?", bad.Motion.ID,
			e.Properties["1-1-3"])
		bad.WantBroken()
	})
}

func TestAVotersReceiptIsFoundInTheBundle(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		first := b.Cast("1-1-1", vote.Agree).Receipt
		o.Time.Set(b.Motion.OpensAt.Add(Millisecond))
		second := b.Cast("1-1-1", vote.Oppose).Receipt
		_, err := b.EnsureSealed(o.Ctx, b.Motion.ID)
		o.Refuses(err, motion.ErrNotClosed, "")
		b.Finish()
		bundle := b.ReadBundle()
		for receipt, current := range map[evidence.Receipt]bool{first: false, second: true} {
			if got := bundle.CheckReceipt(receipt, o.Key.Public()); got.Presence != evidence.Present || got.Signed != nil ||
				got.Current != current {
				t.Errorf("version %d: %+v", receipt.Version, got)
			}
		}
	})
}

func TestASealIsFoundAgainFromTheRowsAlone(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Filled()
		b.Finish()
		b.ReadBundle()
		sealed, again := b.SealedResult(), b.Recompose()
		if sealed.Ballots != again.Ballots || sealed.Roll != again.Roll || sealed.Result != again.Result ||
			sealed.Tally.Totals() != again.Tally.Totals() {
			t.Errorf("sealed %+v\nagain %+v", sealed, again)
		}
	})
}
