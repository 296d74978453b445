package voting_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestAFaultyDraftNamesThePlace(t *testing.T) {
	third := &vote.Fraction{Num: 1, Den: 3}
	cases := []struct {
		name, location string
		change         func(d *voting.Draft)
	}{
		{"a scope that is not there", "body.scope.id", func(d *voting.Draft) { d.ScopeID = store.NewID() }},
		{"an estate's id as a building's", "body.scope.id", func(d *voting.Draft) { d.ScopeType = model.ScopeBuilding }},
		{"a scope of no known type", "body.scope.type", func(d *voting.Draft) { d.ScopeType = "street" }},
		{"it closes when it opens", "body.closes_at", func(d *voting.Draft) { d.ClosesAt = d.OpensAt }},
		{"it closes before it opens", "body.closes_at", func(d *voting.Draft) { d.ClosesAt = d.OpensAt.Add(-Millisecond) }},
		{"no opening", "body.opens_at", func(d *voting.Draft) { d.OpensAt = time.Time{} }},
		{"a slip in the year of the close", "body.closes_at",
			func(d *voting.Draft) { d.ClosesAt = d.ClosesAt.AddDate(200, 0, 0) }},
		{"a slip in the year of counting", "body.count_until",
			func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt.AddDate(200, 0, 0)) }},
		{"counting ends before the close", "body.count_until",
			func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt.Add(-Millisecond)) }},
		{"no such subject", "body.subject", func(d *voting.Draft) { d.Subject = "weather" }},
		{"a lift by the ordinary majority", "body.subject", func(d *voting.Draft) {
			d.Kind, d.Subject = model.Ordinary,
				"lift"
		}},
		{"use of funds by the special majority", "body.subject", func(d *voting.Draft) { d.Subject = "fund_use" }},
		{"an item twice", "body.items[1].code", func(d *voting.Draft) { d.Items = []model.Item{{Code: "a"}, {Code: "a"}} }},
		{"no such use", "body.include_uses[1]",
			func(d *voting.Draft) { d.IncludeUses = []model.Use{model.UseParking, "garden"} }},
		{"a use twice", "body.include_uses[1]",
			func(d *voting.Draft) { d.IncludeUses = []model.Use{model.UseParking, model.UseParking} }},
		{"a quorum other than the law's", "body.quorum", func(d *voting.Draft) { d.Quorum = third }},
		{"an approval other than the law's", "body.quorum", func(d *voting.Draft) { d.Approval = third }},
		{"a base other than the law's", "body.quorum", func(d *voting.Draft) { d.AgreeBase = vote.Roll }},
		{"more than all", "body.approval", func(d *voting.Draft) { Survey(d); d.Approval = &vote.Fraction{Num: 3, Den: 2} }},
		{"a quorum of nobody", "body.approval",
			func(d *voting.Draft) { Survey(d); d.Quorum = &vote.Fraction{Num: 0, Den: 2} }},
		{"no such base", "body.approval", func(d *voting.Draft) { Survey(d); d.AgreeBase = "street" }},
	}
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		sound := o.Draft(e)
		for _, c := range cases {
			t.Run(c.name, func(t *testing.T) {
				o := o.During(t)
				d := o.Proposal(e)
				c.change(&d)
				_, err := o.CreateDraft(o.Ctx, Clerk, d)
				o.Refuses(err, fault.ErrInvalid, c.location)
				_, err = o.ReplaceDraft(o.Ctx, Clerk, sound.ID, d)
				o.Refuses(err, fault.ErrInvalid, c.location)
			})
		}
		_, err := o.CreateDraft(o.Ctx, Neighbour, o.Proposal(e))
		o.Refuses(err, fault.ErrInvalid, "body.scope.id")
		if n := o.Number("SELECT COUNT(*) FROM motions"); n != 1 {
			t.Errorf("%d motions", n)
		}
	})
}

func TestWhatADraftLeavesOutIsSet(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		unsaid := func(d *voting.Draft) { d.PaperCheck = "" }
		m := o.Draft(e, unsaid)
		thirdWorkingDay := m.ClosesAt.Add(4*Day + 9*time.Hour) // from Saturday morning to Wednesday evening
		if m.LiveTally != model.LiveParticipation || m.PaperCheck != model.PaperDouble || m.Subject != "other" ||
			m.Convener != "测试社区居民委员会" || !m.CountUntil.Equal(thirdWorkingDay) || m.AreaCode != CommunityCode {
			t.Errorf("got %+v", m)
		}
		if m := o.Draft(e, Survey, unsaid); m.PaperCheck != model.PaperSingle {
			t.Errorf("papers of a survey are checked %s", m.PaperCheck)
		}
		if rule := o.Draft(e, Survey).Rule(); rule != vote.DefaultWillingness {
			t.Errorf("a survey is decided by %+v", rule)
		}
		own := o.Draft(e, Survey, func(d *voting.Draft) {
			d.Quorum, d.Approval, d.AgreeBase = &vote.Fraction{Num: 1, Den: 2}, &vote.Fraction{Num: 4, Den: 5, Strict: true},
				vote.Roll
			d.Convener, d.CountUntil = "筹备组", new(d.ClosesAt)
		})
		if rule := own.Rule(); rule.Quorum.Den != 2 || rule.Approval.Den != 5 || rule.Base != vote.Roll {
			t.Errorf("its own ratios: %+v", rule)
		}
		if own.Convener != "筹备组" || !own.CountUntil.Equal(own.ClosesAt) {
			t.Errorf("convener %s, counting until %v", own.Convener, own.CountUntil)
		}
	})
}

func TestTheScopeIsNamedDownToTheStairwell(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Home{At: "3-1-101"})
		name := "测试小区" + e.ID
		for kind, want := range map[model.ScopeType][2]string{
			model.ScopeEstate: {e.ID, name}, model.ScopeBuilding: {e.Buildings["3栋"], name +
				"3栋"}, model.ScopeUnit: {e.Units["3栋1单元"], name + "3栋1单元"},
		} {
			m := o.Draft(e, func(d *voting.Draft) { d.ScopeType, d.ScopeID = kind, want[0] })
			if m.ScopeLabel != want[1] || m.EstateID != e.ID {
				t.Errorf("%s is called %s", kind, m.ScopeLabel)
			}
		}
		o.Exec("UPDATE estates SET name = ? WHERE id = ?", strings.Repeat("长", 100), e.ID)
		o.Exec("UPDATE buildings SET label = ? WHERE id = ?", strings.Repeat("栋", 64), e.Buildings["3栋"])
		o.Exec("UPDATE units SET label = ? WHERE id = ?", strings.Repeat("元", 64), e.Units["3栋1单元"])
		long := o.Draft(e, func(d *voting.Draft) { d.ScopeType, d.ScopeID = model.ScopeUnit, e.Units["3栋1单元"] })
		if n := len([]rune(long.ScopeLabel)); n != 200 {
			t.Errorf("the longest name has %d characters", n)
		}
	})
}

func TestADraftCanBeChangedCopiedAndDeleted(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		m := o.Draft(e, Wishes)
		o.Time.Set(Start.Add(time.Hour))
		d := o.Proposal(e)
		d.Kind, d.Title, d.Items, d.IncludeUses = model.Willingness, "改造意愿调查", nil, []model.Use{model.UseCommercial}
		changed, err := o.ReplaceDraft(o.Ctx, Colleague, m.ID, d)
		o.Must(err)
		kept, err := o.FindForStaff(o.Ctx, Clerk, m.ID)
		o.Must(err)
		if kept.Title != d.Title || len(kept.Items) != 0 || kept.CreatedBy != Clerk.ID ||
			!kept.UpdatedAt.Equal(Start.Add(time.Hour)) {
			t.Errorf("kept %+v", kept)
		}
		copied, err := o.Copy(o.Ctx, Colleague, m.ID)
		o.Must(err)
		if copied.ID == m.ID || copied.CreatedBy != Colleague.ID ||
			!reflect.DeepEqual(voting.DraftOf(copied), voting.DraftOf(changed)) {
			t.Errorf("copied as %+v", copied)
		}
		o.Must(o.DeleteDraft(o.Ctx, Clerk, m.ID))
		_, err = o.FindForStaff(o.Ctx, Clerk, m.ID)
		o.Refuses(err, fault.ErrNotFound, "")
		o.Refuses(o.DeleteDraft(o.Ctx, Clerk, m.ID), fault.ErrNotFound, "")
		if _, err := o.FindForStaff(o.Ctx, Clerk, copied.ID); err != nil {
			t.Errorf("the copy is gone too: %v", err)
		}
	})
}

func TestWhatIsPublishedIsCopiedButNotChangedOrDeleted(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Announced(o.Build(Flats(1)...), Wishes)
		b.Finish()
		_, err := o.ReplaceDraft(o.Ctx, Clerk, b.Motion.ID, o.Proposal(b.Estate))
		o.Refuses(err, motion.ErrNotDraft, "")
		o.Refuses(o.DeleteDraft(o.Ctx, Clerk, b.Motion.ID), motion.ErrNotDraft, "")
		_, err = o.Publish(o.Ctx, Clerk, b.Motion.ID)
		o.Refuses(err, motion.ErrNotDraft, "")
		m, err := o.Copy(o.Ctx, Clerk, b.Motion.ID)
		o.Must(err)
		if m.Stage != model.StageDraft || m.PublishedAt != nil || m.SealedAt != nil || m.RollDigest != "" ||
			len(m.Items) != 2 {
			t.Errorf("the copy is %+v", m)
		}
	})
}

func TestDraftsAreForThoseWhoMayWriteThemAndMotionsForTheirArea(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		draft := o.Draft(e).ID
		o.Time.Set(Start.Add(Millisecond))
		published := o.Announced(e).Motion.ID
		for who, want := range map[*model.Caller][]string{
			&Street: {published, draft}, &Clerk: {published, draft}, &County: {published}, &Neighbour: nil,
		} {
			rows, total, err := o.ForStaff(o.Ctx, *who, motion.Page{Limit: 10})
			o.Must(err)
			var got []string
			for _, m := range rows {
				got = append(got, m.ID)
			}
			if !slices.Equal(got, want) || int(total) != len(want) {
				t.Errorf("%s is shown %v of %d, want %v", who.ID, got, total, want)
			}
			for _, id := range []string{draft, published} {
				if _, err := o.FindForStaff(o.Ctx, *who, id); (err == nil) != slices.Contains(want, id) {
					t.Errorf("%s: %v", who.ID, err)
				}
			}
		}
		_, err := o.Tally(o.Ctx, draft)
		o.Refuses(err, fault.ErrNotFound, "")
	})
}

// A resident reads one plain question, whatever kind of title the office wrote.
func TestATitleBecomesOneQuestion(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		for title, want := range map[string]string{
			"是否同意更换电梯？": "是否同意更换电梯？", "关于更换电梯的表决公告": "您同意“更换电梯”吗？", "“屋顶”改造": "您同意“‘屋顶’改造”吗？",
			"表决": "您同意“表决”吗？",
		} {
			if m := o.Draft(e, func(d *voting.Draft) { d.Title = title }); m.Question != want {
				t.Errorf("%s asks %q, want %q", title, m.Question, want)
			}
		}
	})
}
