package ballot_test

import (
	"fmt"
	"sync"
	"testing"

	"gongdi/internal/store/dbtest"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	. "gongdi/service/voting/votingtest"
)

// eachClose runs a test many times on all nodes of a cluster: what it looks for
// depends on which node is quicker.
func eachClose(t *testing.T, rounds int, test func(t *testing.T, nodes []*Office)) {
	t.Helper()
	dbs := dbtest.Cluster(t)
	first := NewOffice(t, dbs[0])
	for round := range rounds {
		t.Run(fmt.Sprint(round), func(t *testing.T) {
			nodes := make([]*Office, len(dbs))
			for i, db := range dbs {
				nodes[i] = first.On(db)
				nodes[i].T = t
			}
			test(t, nodes)
		})
	}
}

func TestOnAClusterAnEarlyCloseSealsWhatWasPromisedOnAnyNode(t *testing.T) {
	eachClose(t, 100, func(t *testing.T, nodes []*Office) {
		o := nodes[0]
		c := &crowd{Meeting: o.Open(o.Build(Flats(96)...)), nodes: nodes}
		c.rush(func() {
			if _, err := nodes[2].Seal(o.Ctx, Street, c.Motion.ID, "全部已投"); err != nil {
				t.Error(err)
			}
		})
		c.shut()
	})
}

func TestOnAClusterTheClockSealsWhatWasPromisedOnAnyNode(t *testing.T) {
	eachClose(t, 20, func(t *testing.T, nodes []*Office) {
		o := nodes[0]
		c := &crowd{Meeting: o.Open(o.Build(Flats(96)...), func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt) }),
			nodes: nodes}
		o.Time.Set(c.Motion.ClosesAt.Add(-Millisecond))
		c.rush(func() {
			o.Time.Set(c.Motion.ClosesAt)
			var replicas sync.WaitGroup
			for _, node := range nodes {
				replicas.Go(func() {
					if err := node.SealDue(o.Ctx); err != nil {
						t.Error(err)
					}
				})
			}
			replicas.Wait()
		})
		c.shut()
	})
}

func TestOnAClusterOneVoterHasOneBallotOnAllNodes(t *testing.T) {
	eachClose(t, 5, func(t *testing.T, nodes []*Office) {
		o := nodes[0]
		c := &crowd{Meeting: o.Open(o.Build(Flats(2)...)), nodes: nodes}
		var phones sync.WaitGroup
		for range 12 {
			phones.Go(func() { c.vote(o.Ctx, "1-1-1", vote.Agree) })
		}
		phones.Wait()
		c.holds()
		if n := len(c.VersionsOf("1-1-1")); n != 1 || len(c.casts) != 12 {
			t.Errorf("%d versions, %d of 12 are answered", n, len(c.casts))
		}
	})
}

func TestOnAClusterTheLastSheetOfALineIsTakenOnce(t *testing.T) {
	eachClose(t, 20, func(t *testing.T, nodes []*Office) {
		o := nodes[0]
		b := o.Open(o.Build(Flats(len(nodes))...))
		line := b.Receive(1, "甲某")
		o.Time.Set(b.Motion.ClosesAt)
		var clerks sync.WaitGroup
		for i, node := range nodes {
			p := b.Paper(fmt.Sprint("1-1-", i+1), vote.Agree)
			p.ReceiptID = line
			clerks.Go(func() {
				if _, err := node.Ballots.EnterPaper(o.Ctx, Clerk, p); err != nil {
					t.Error(err)
				}
			})
		}
		clerks.Wait()
		if got := b.Finish().Totals.Agree.Heads; got != 1 {
			t.Errorf("%d papers count on one sheet", got)
		}
	})
}
