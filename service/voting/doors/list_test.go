package doors_test

import (
	"slices"
	"testing"

	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	. "gongdi/service/voting/votingtest"
)

func TestDoorsAreListedInWalkingOrderWithWhoTookPartAndNeverWhat(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1"}, Home{At: "1-2-1"}, Home{At: "2-1-1"}, Home{At: "10-1-1"}, Home{At: "10-1-2"},
			Home{At: "10-1-3"}))
		b.Cast("1-1-1", "agree")
		b.Enter("1-2-1", "oppose")
		b.Enter("2-1-1", "agree", func(p *ballot.Paper) { p.Channel, p.Proxy = "proxy", Agent("某") })
		b.Enter("10-1-1", "invalid")
		b.Cast("10-1-2", "agree")
		b.Enter("10-1-2", "oppose")
		for _, c := range []struct {
			ask  doors.Query
			want []string
		}{
			{doors.Query{}, []string{"1栋1单元1 online", "1栋2单元1 paper", "2栋1单元1 proxy", "10栋1单元1 none", "10栋1单元2 online",
				"10栋1单元3 none"}},
			{doors.Query{Participation: doors.NotYet}, []string{"10栋1单元1 none", "10栋1单元3 none"}},
			{doors.Query{Participation: doors.OnPhone}, []string{"1栋1单元1 online", "10栋1单元2 online"}},
			{doors.Query{Participation: doors.OnPaper}, []string{"1栋2单元1 paper"}},
			{doors.Query{Participation: doors.ByProxy}, []string{"2栋1单元1 proxy"}},
			{doors.Query{Participation: doors.Disputed}, []string{"10栋1单元2 online"}},
			{doors.Query{Participation: doors.Waiting}, nil},
			{doors.Query{Building: "1栋"}, []string{"1栋1单元1 online", "1栋2单元1 paper"}},
			{doors.Query{Building: "1栋", Unit: "2单元"}, []string{"1栋2单元1 paper"}},
			{doors.Query{Offset: 4, Limit: 1}, []string{"10栋1单元2 online"}},
		} {
			c.ask.MotionID = b.Motion.ID
			paged := c.ask.Limit > 0
			if !paged {
				c.ask.Limit = 50
			}
			doors, total, err := o.Doors.List(o.Ctx, c.ask)
			o.Must(err)
			var got []string
			for _, d := range doors {
				got = append(got, d.Properties[0].Label+" "+string(d.Participation))
			}
			if !slices.Equal(got, c.want) || !paged && int(total) != len(c.want) {
				t.Errorf("%+v: %q of %d", c.ask, got, total)
			}
		}
	})
}
