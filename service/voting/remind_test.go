package voting_test

import (
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/rule/vote"
	. "gongdi/service/voting/votingtest"
)

func TestResidentsAreRemindedOnceEachAndOnlyWhoHasNotVoted(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Announced(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙"}}, Home{At: "1-1-2"}))
		b.Estate.Bind("租户", "1-1-2", model.RelationTenant)
		remind := func() {
			t.Helper()
			for range 2 {
				o.Must(o.SendReminders(o.Ctx))
			}
		}
		told := func(name, kind string) int64 { return b.Inbox(b.Estate.Person(name), kind) }
		expect := func(when string, kind string, want map[string]int64) {
			t.Helper()
			for name, n := range want {
				if got := told(name, kind); got != n {
					t.Errorf("%s: %s was told %s %d times, want %d", when, name, kind, got, n)
				}
			}
		}
		remind()
		expect("before it opens", "motion_opened", map[string]int64{"甲": 0})
		expect("published", "motion_published", map[string]int64{"甲": 1, "乙": 1, "owner of 1-1-2": 1, "租户": 0})
		o.Time.Set(b.Motion.OpensAt)
		remind()
		expect("open", "motion_opened", map[string]int64{"甲": 1, "乙": 1, "owner of 1-1-2": 1, "租户": 0})
		b.Cast("1-1-1", vote.Agree)
		o.Time.Set(b.Motion.ClosesAt.Add(-48 * time.Hour).Add(-Millisecond))
		remind()
		expect("a moment too early", "motion_closing_48h", map[string]int64{"owner of 1-1-2": 0})
		o.Time.Set(b.Motion.ClosesAt.Add(-48 * time.Hour))
		remind()
		expect("two days left", "motion_closing_48h", map[string]int64{"甲": 0, "乙": 0, "owner of 1-1-2": 1})
		later := b.Motion.ClosesAt.Add(72 * time.Hour)
		_, err := o.Extend(o.Ctx, Street, b.Motion.ID, later, "下雨")
		o.Must(err)
		o.Time.Set(later.Add(-48 * time.Hour))
		remind()
		expect("extended", "motion_closing_48h", map[string]int64{"甲": 0, "owner of 1-1-2": 2})
		o.Time.Set(later.Add(-3 * time.Hour))
		remind()
		expect("four hours left", "motion_closing_4h", map[string]int64{"甲": 0, "owner of 1-1-2": 1})
		b.Finish()
		remind()
		expect("sealed", "motion_result", map[string]int64{"甲": 1, "乙": 1, "owner of 1-1-2": 1, "租户": 0})
		o.Time.Set(later.Add(300 * time.Hour))
		remind()
		if b.CountMessages("^投票有结果了，[未已]通过：", "kind = 'motion_result' AND push_fields LIKE '%\"result\":\"_通过\"%'") != 3 {
			t.Error("the result is not said")
		}
		expect("long after", "motion_result", map[string]int64{"甲": 1})
	})
}
