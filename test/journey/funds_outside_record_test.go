package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
)

// startOnRecord starts a collection, with one promise, after an outside record of its scheme's vote.
func (c *collecting) startOnRecord() (r recorder, record string) {
	c.estates = map[string]string{"筹资里": c.estateID}
	r = recorder{c.street, c.colleague}
	record = r.record("筹资里", "scheme", nil).Text("id")
	c.start(object{"basis": "per_home", "amount_fen": 800_00})
	c.promise(0, 800_00).Want(200)
	c.Wait(time.Second)
	return r, record
}

func TestACollectionPausesWhenItsOutsideRecordIsTakenBack(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		r, record := c.startOnRecord()
		r.takeBack(r.record("筹资里", "willingness", nil).Text("id"))
		c.wantPaused(false)
		r.takeBack(record).Has("暂停催缴")
		c.wantPaused(true)
		c.wantReminded(0)
		c.Get(c.owners[0], "/api/v1/inbox").Has("先不用交：改造方案的投票结果")

		c.exec("UPDATE collections SET paused_by = ''") // as 0.4.0 left it
		apitest.Check(t, c.DataUpgrades().Steps[14].Run(t.Context()))
		c.wantPaused(true)

		again := r.record("筹资里", "scheme", fields{"ended_on": "2025-03-16"})
		again.Has("继续进行")
		c.wantPaused(false)
		c.wantReminded(1)

		// The scheme rests on a vote here by now, so the record no longer matters.
		c.voteOnScheme(nil, "agree", "agree", "agree")
		r.takeBack(again.Text("id"))
		c.wantPaused(false)
	})
}

func TestACollectionPausesWhenAVoteOverturnsItsOutsideRecord(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.startOnRecord()
		c.voteOnScheme(fields{"scope": fields{"type": "unit", "id": c.unit}}, "oppose", "oppose", "oppose")
		c.wantPaused(false)
		refusal := c.voteOnScheme(nil, "oppose", "oppose", "oppose")
		c.wantPaused(true)
		c.wantReminded(0)

		c.change("continue").Want(200)
		annulment := c.annulDecision(refusal).Text("id")
		c.wantPaused(false)
		c.revertAtStreet(annulment)
		c.wantPaused(true)

		c.voteOnScheme(nil, "agree", "agree", "agree")
		c.wantPaused(false)
		c.wantReminded(1)
	})
}

func TestACollectionWithoutAnOutsideRecordOutlastsARefusal(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.voteOnScheme(nil, "oppose", "oppose", "oppose")
		apitest.Check(t, c.DataUpgrades().Steps[14].Run(t.Context()))
		c.wantPaused(false)
	})
}
