package voting_test

import (
	"errors"
	"reflect"
	"slices"
	"testing"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/support/audit"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func codes(remarks []motion.Remark) []string {
	out := []string{}
	for _, r := range remarks {
		out = append(out, r.Code)
	}
	return out
}

func opensLate(d *voting.Draft) { d.OpensAt = d.OpensAt.Add(-Millisecond) }

func TestPublishingMeetsWhatTheRollAndTheClockAllow(t *testing.T) {
	sound := Flats(2)
	for _, c := range []struct {
		name              string
		homes             []Home
		change            func(d *voting.Draft)
		missing, warnings []string
	}{
		{"a sound roll, 15 days' notice", sound, nil, nil, nil},
		{"1 ms less than 15 days' notice", sound, opensLate, nil, []string{"notice_short"}},
		{"a survey needs no notice", sound, func(d *voting.Draft) { Survey(d); opensLate(d) }, nil, nil},
		{"no homes at all", nil, nil, []string{"roll_empty"}, nil},
		{"nothing but parking", []Home{{At: "1-1-1", Use: model.UseParking}}, nil, []string{"roll_empty"}, nil},
		{"a close that is now", sound, func(d *voting.Draft) { d.OpensAt, d.ClosesAt = Start.Add(-Day), Start },
			[]string{"closes_at_past"}, []string{"notice_short"}},
		{"a close 1 ms ahead", sound, func(d *voting.Draft) { d.OpensAt, d.ClosesAt = Start.Add(-Day), Start.Add(Millisecond) },
			nil, []string{"notice_short"}},
		{"both at once", nil, func(d *voting.Draft) { Survey(d); d.OpensAt, d.ClosesAt = Start.Add(-Day), Start },
			[]string{"roll_empty", "closes_at_past"}, nil},
		{"an unknown area in an owners' vote", []Home{{At: "1-1-1"},
			{At: "1-1-2", Area: UnknownArea, Incomplete: "area_missing"}}, nil,
			[]string{"area_unknown"}, []string{"roll_incomplete"}},
		{"an unknown area in a survey", []Home{{At: "1-1-1", Area: UnknownArea, Incomplete: "area_missing"}}, Survey,
			nil, []string{"roll_incomplete"}},
		{"an unknown area that is not on the roll", append(slices.Clone(sound),
			Home{At: "1-1-9", Area: UnknownArea, Use: model.UseStorage, Incomplete: "area_missing"}), nil,
			nil, nil},
		{"a declared area", []Home{{At: "1-1-1", Source: model.AreaDeclared}}, nil, nil, []string{"area_source_missing"}},
		{"an unknown owner", []Home{{At: "1-1-1", Owners: Nobody, Incomplete: "owner_missing"}}, nil,
			nil, []string{"roll_incomplete", "owner_unknown"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				e := o.Build(c.homes...)
				if c.change == nil {
					c.change = func(*voting.Draft) {}
				}
				m := o.Draft(e, c.change)
				found, err := o.CheckDraft(o.Ctx, m)
				o.Must(err)
				if !slices.Equal(codes(found.Missing), c.missing) || !slices.Equal(codes(found.Warnings), c.warnings) {
					t.Errorf("the check finds %v and warns of %v", codes(found.Missing), codes(found.Warnings))
				}
				if n := o.Number("SELECT COUNT(*) FROM roll_voters"); n != 0 {
					t.Errorf("the check left %d voters", n)
				}
				p, err := o.Publish(o.Ctx, Clerk, m.ID)
				if c.missing == nil {
					o.Must(err)
					if !slices.Equal(codes(p.Warnings), c.warnings) {
						t.Errorf("publishing warns of %v", codes(p.Warnings))
					}
					return
				}
				o.Refuses(err, motion.ErrNotReady, "")
				var refusal *fault.Error
				errors.As(err, &refusal)
				if remarks, ok := refusal.Extra["missing"].([]motion.Remark); !ok || !slices.Equal(codes(remarks), c.missing) {
					t.Errorf("refused with %v", refusal.Extra)
				}
				if kept, err := o.FindForStaff(o.Ctx, Clerk, m.ID); err != nil || kept.Stage != model.StageDraft {
					t.Errorf("the draft is %v (%v)", kept, err)
				}
			})
		})
	}
}

func TestAMotionWhoseOpeningIsPastOpensWhenItIsPublished(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		m := o.Draft(o.Build(Flats(1)...), func(d *voting.Draft) { d.OpensAt = Start.Add(-Day) })
		o.Time.Set(Start.Add(5 * Millisecond))
		p, err := o.Publish(o.Ctx, Clerk, m.ID)
		o.Must(err)
		if got := p.Motion; !got.OpensAt.Equal(Start.Add(5*Millisecond)) || !got.PublishedAt.Equal(got.OpensAt) ||
			got.StatusAt(o.Time.Now()) != model.StatusOpen {
			t.Errorf("opens %v, published %v", got.OpensAt, got.PublishedAt)
		}
	})
}

func TestARetriedPublishingIsAnsweredAsTheFirst(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		m := o.Draft(o.Build(Flats(2)...), opensLate, Wishes)
		key := store.WithIdempotencyKey(o.Ctx, store.IdempotencyKey{Scope: "clerk", Key: "k", Digest: "d"})
		first, err := o.Publish(key, Clerk, m.ID)
		o.Must(err)
		again, err := o.Publish(key, Clerk, m.ID)
		o.Must(err)
		if !reflect.DeepEqual(first, again) || len(again.Warnings) != 1 {
			t.Errorf("first %+v\nagain %+v", first, again)
		}
		if n := o.Number("SELECT COUNT(*) FROM roll_voters"); n != 2 {
			t.Errorf("%d voters", n)
		}
	})
}

func TestTheRollIsFrozenWhenTheMotionIsPublished(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "1-1-2", Owners: []string{"甲"}},
			Home{At: "2-1-1", Owners: Nobody, Incomplete: "owner_missing"})
		b := o.Open(e)
		m, voters, properties := b.Reread(), b.RollRows(), b.Properties()
		if m.RollDigest != b.Fingerprint() || m.RollHeads != 2 || m.RollArea != 24000 || m.RollIncomplete != 1 {
			t.Errorf("frozen as %d heads, %s m², %d incomplete", m.RollHeads, m.RollArea, m.RollIncomplete)
		}
		e.Add(Home{At: "1-1-3"})
		e.Sell("1-1-2", "乙")
		o.Exec("UPDATE properties SET area = 1, label = 'x', property_use = 'parking' WHERE estate_id = ? AND room <> '3'",
			e.ID)
		o.Exec("UPDATE buildings SET label = 'x' WHERE id = ?", e.Buildings["1栋"])
		if !slices.Equal(voters, b.RollRows()) || len(properties) != len(b.Properties()) || m.RollDigest != b.Fingerprint() {
			t.Error("the roll moved")
		}
		b.Cast("1-1-1", vote.Agree)
		tally := b.Finish()
		if tally.Totals.Roll != (vote.Count{Heads: 2, Area: 24000}) ||
			tally.Totals.Agree != (vote.Count{Heads: 1, Area: 16000}) {
			t.Errorf("counted as %+v", tally.Totals)
		}
		if sealed := b.SealedResult(); sealed.Roll.Digest != m.RollDigest || sealed.Roll.Incomplete != 1 {
			t.Errorf("sealed as %+v", sealed.Roll)
		}
	})
}

func TestARollOfManyHomesIsFrozenInWalkingOrder(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		homes := Flats(1203)
		slices.Reverse(homes)
		b := o.Announced(o.Build(homes...))
		roll := b.Properties()
		if len(roll) != 1203 || roll[0].Label != "1栋1单元1" || roll[9].Label != "1栋1单元10" || roll[1202].Position != 1203 {
			t.Errorf("%d homes", len(roll))
		}
		if b.Motion.RollArea != quantity.Area(1203*8000) || b.Motion.RollDigest != b.Fingerprint() {
			t.Error("its fingerprint is another one")
		}
	})
}

func TestWhatTheOfficeDoesToAMotionIsOnRecord(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...))
		_, err := o.Extend(o.Ctx, Clerk, b.Motion.ID, b.Motion.ClosesAt.Add(Day), "下雨")
		o.Must(err)
		b.Enter("1-1-1", vote.Agree)
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "全部已投")
		o.Must(err)
		auditor := model.Caller{Kind: model.StaffSession, Role: model.RoleAuditor, AreaCode: StreetCode}
		lines, _, err := o.Audit.Lines(o.Ctx, auditor, audit.Filter{ObjectID: b.Motion.ID})
		o.Must(err)
		got := map[string]string{}
		for _, l := range lines {
			got[l.Action+" by "+l.ActorID] = l.Reason
		}
		for action, reason := range map[string]string{
			"motions.draft.write by clerk": "", "motions.conduct.published by clerk": "",
			"motions.conduct.extended by clerk": "下雨",
			"paper.enter.enter by clerk":        "", "motions.conduct.closed by street": "全部已投",
		} {
			if r, ok := got[action]; !ok || r != reason {
				t.Errorf("%s: %q, there is %v", action, r, got)
			}
		}
	})
}

func TestTheCheckAsksWhoMayBeOneOwner(t *testing.T) {
	const named = `UPDATE owners SET name_masked = '赵*甲', name_index = ?, phone_index = ?, document_index = ?
WHERE property_id = ?`
	for _, c := range []struct {
		name          string
		first, second [3]string // name, telephone, document number
		want          []string
	}{
		{"a number with one home only", [3]string{"zhao", "1", "n"}, [3]string{"zhao", "1", ""},
			[]string{"same_owner"}},
		{"no number with either", [3]string{"zhao", "1", ""}, [3]string{"zhao", "1", ""}, []string{"same_owner"}},
		{"two numbers", [3]string{"zhao", "1", "n"}, [3]string{"zhao", "1", "m"}, nil},
		{"one number: one head already", [3]string{"zhao", "1", "n"}, [3]string{"zhao", "1", "n"}, nil},
		{"another telephone", [3]string{"zhao", "1", "n"}, [3]string{"zhao", "2", ""}, []string{"same_owner"}},
		{"no telephone", [3]string{"zhao", "", "n"}, [3]string{"zhao", "", ""}, []string{"same_owner"}},
		{"another name", [3]string{"zhao", "1", "n"}, [3]string{"qian", "1", ""}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				e := o.Build(Flats(2)...)
				for at, is := range map[string][3]string{"1-1-1": c.first, "1-1-2": c.second} {
					o.Exec(named, is[0], is[1], is[2], e.Properties[at])
				}
				found, err := o.CheckDraft(o.Ctx, o.Draft(e))
				o.Must(err)
				var kinds []string
				for _, q := range found.Questions {
					kinds = append(kinds, string(q.Kind))
					if len(q.Homes) != 2 || q.Homes[0].OwnersMasked != "赵*甲" {
						t.Errorf("%v names no homes or nobody", q)
					}
				}
				if !slices.Equal(kinds, c.want) {
					t.Fatalf("asks %v", found.Questions)
				}
				if found, err = o.CheckDraft(o.Ctx, o.Draft(e, Survey)); err != nil || len(found.Questions) > 0 {
					t.Errorf("a survey of households asks %v (%v)", found.Questions, err)
				}
			})
		})
	}
}
