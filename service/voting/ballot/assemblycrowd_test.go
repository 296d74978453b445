package ballot_test

import (
	"fmt"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	. "gongdi/service/voting/votingtest"
)

// closeAmongSubmissions seals an assembly on the last node while owners submit on all of them.
func closeAmongSubmissions(t *testing.T, nodes []*Office) {
	o := nodes[0]
	c := &crowd{nodes: nodes, Meeting: o.Open(o.Build(Flats(96)...), func(d *voting.Draft) {
		d.Method, d.Kind = vote.Assembly, ""
		for i := range 3 {
			d.Motions = append(d.Motions, voting.Draft{Kind: model.Ordinary, Title: fmt.Sprint("议题", i), Text: "是否同意？"})
		}
	})}
	c.rush(func() {
		if _, err := nodes[len(nodes)-1].Seal(o.Ctx, Street, c.Motion.ID, "全部已投"); err != nil {
			t.Error(err)
		}
	})
	c.shut()
}

func TestAnAssemblyClosedAmongSubmissionsLosesNoAcknowledgedAnswer(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) { closeAmongSubmissions(t, []*Office{o, o.Replica()}) })
}

func TestOnAClusterAnAssemblyLosesNoAcknowledgedAnswer(t *testing.T) {
	eachClose(t, 20, closeAmongSubmissions)
}
