package journey

import (
	"bytes"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
)

// voteNews is an estate with one bound owner.
type voteNews struct {
	*street
	owner, ownerID string
	homes          []map[string]any
}

func eachVoteNews(t *testing.T, test func(v *voteNews)) {
	t.Helper()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := &voteNews{street: open(t, h)}
		v.homes = v.dwellingsIn("临江花园")
		v.owner = v.bindNth("owner", 0, "owner")
		v.ownerID = v.Get(v.owner, "/api/v1/me").Text("id")
		test(v)
	})
}

func (v *voteNews) bindNth(openID string, home int, relation string) string {
	return v.bind(openID, v.homes[home]["property_id"].(string), relation)
}

func (v *voteNews) publishAhead(lead time.Duration) string {
	opens := v.Now().Add(lead)
	return v.put("临江花园", object{"kind": "ordinary", "opens_at": opens, "closes_at": opens.AddDate(0, 0, 5),
		"count_until": opens.AddDate(0, 0, 6)})
}

func (v *voteNews) pass(d time.Duration) {
	v.Wait(d)
	v.clerk, v.owner = v.Staff(model.RoleStreet, apitest.Street), v.Resident("owner")
}

func (v *voteNews) wantMessages(id string, want int) {
	v.T.Helper()
	for range 2 {
		apitest.Check(v.T, v.Voting.SendReminders(v.T.Context()))
	}
	got := v.column("SELECT kind FROM resident_tidings WHERE about_id = ? AND resident_id = ?", id, v.ownerID)
	if len(got) != want {
		v.T.Errorf("messages %v, want %d", got, want)
	}
}

// wantCard checks that the first screen has one card, in the given list; none for an empty name.
func (v *voteNews) wantCard(token, list string) apitest.Answer {
	v.T.Helper()
	home := v.Get(token, homeScreen).Want(200)
	for _, name := range []string{"waiting", "running", "upcoming", "results"} {
		if n := len(home.Items(name)); n != map[string]int{list: 1}[name] {
			v.T.Errorf("%d in %s, want one only in %q", n, name, list)
		}
	}
	return home
}

func (s *street) allowAllMessages(token string) {
	s.Messages.Templates = map[string]messages.Template{"*": {ID: "news", LongTerm: true}}
	s.Post(token, "/api/v1/me/subscriptions", object{"results": object{"*": "accept"}}).Want(200)
}

func TestVoteNewsFromPublicationToAWeekAfterTheSeal(t *testing.T) {
	t.Parallel()
	eachVoteNews(t, func(v *voteNews) {
		const day = 24 * time.Hour
		id, opens := v.publishAhead(17*day), quantity.DateOf(v.Now().Add(17*day))
		v.pass(3 * day) // under a release that sent no notice
		v.wantMessages(id, 1)
		v.Get(v.owner, "/api/v1/inbox").Has("motion_published")
		v.Get(v.owner, "/api/v1/inbox").Has(opens.Words() + "开始投票")
		v.wantCard(v.owner, "upcoming").Has(id)
		v.wantCard(v.bindNth("late", 1, "owner"), "upcoming")
		v.wantCard(v.bindNth("tenant", 2, "tenant"), "")

		v.pass(14 * day)
		v.wantMessages(id, 2)
		v.wantCard(v.owner, "waiting")
		v.Post(v.clerk, staffAPI+"motions/"+id+"/close", object{"reason": "提前结束"}).Want(200)
		v.wantCard(v.owner, "results").Has(`"outcome":"not_passed"`)
		v.annulDecision(id)
		v.pass(7*day - time.Hour)
		v.wantCard(v.owner, "results").Has(`"ended":"annulled"`).Lacks(`"outcome"`)
		v.pass(time.Hour)
		v.wantCard(v.owner, "")
	})
}

func TestVoteNewsOfAVoteThatNeverOpensOrOpensAtOnce(t *testing.T) {
	t.Parallel()
	eachVoteNews(t, func(v *voteNews) {
		id := v.publishAhead(time.Hour)
		v.wantMessages(id, 1)
		v.Post(v.clerk, staffAPI+"motions/"+id+"/cancel", object{"reason": "方案有误"}).Want(200)
		v.wantMessages(id, 2)
		v.Get(v.owner, "/api/v1/inbox").Has("投票取消了").Lacks("投过的票")
		v.wantCard(v.owner, "results").Has(`"cancelled":true`)
		wantSplit(v.Get(v.clerk, staffAPI+"motions/"+id+"/messages"), "result", 0, 1, len(v.voters(id)))

		now, soon := v.publishAhead(-time.Minute), v.publishAhead(5*time.Minute)
		v.wantMessages(soon, 0)
		v.pass(time.Hour)
		v.wantMessages(now, 1)
		v.wantMessages(soon, 1)
		v.wantMessages(id, 2)
	})
}

func TestVoteNewsAndOtherMessagesAreCountedByTheirWay(t *testing.T) {
	t.Parallel()
	eachVoteNews(t, func(v *voteNews) {
		ctx := v.T.Context()
		v.allowAllMessages(v.owner)
		v.bindNth("spouse", 0, "family")
		v.bindNth("neighbour", 1, "owner")
		id := v.publishAhead(0)
		paths := []string{"motions/" + id, "notices/" + v.publicity("临江花园", nil), "surveys/" + v.survey("临江花园", nil)}
		v.wantMessages(id, 1)
		apitest.Check(v.T, v.Notices.Deliver(ctx))
		apitest.Check(v.T, v.Surveys.Deliver(ctx))
		for _, path := range paths {
			doors := int(v.Get(v.clerk, staffAPI+path+"/reminders").Number("total"))
			wantSplit(v.Get(v.clerk, staffAPI+path+"/messages"), "all", 1, 1, doors)
		}
		voter := v.Get(v.owner, "/api/v1/motions/"+id).Text("my_ballots", 0, "voter_id")
		v.Put(v.owner, "/api/v1/motions/"+id+"/ballots/"+voter, object{"choice": "agree"}).Want(200)
		wantSplit(v.Get(v.clerk, staffAPI+paths[0]+"/messages"), "pending", 0, 1, len(v.voters(id))-1)

		v.Privacy.Retention = time.Minute
		v.pass(time.Hour)
		v.Get(v.clerk, staffAPI+paths[0]+"/messages").Want(200).Has("{").Lacks("not_reached")
	})
}

func TestVoteNewsOnPaperIsACodeOnlyWhereItOpens(t *testing.T) {
	t.Parallel()
	eachVoteNews(t, func(v *voteNews) {
		id := v.publishAhead(time.Hour)
		want := func(when string, code, warning bool) {
			check := v.Get(v.clerk, staffAPI+"motions/"+id+"/print-check").Want(200)
			voter, _ := homeOf(v.voters(id)[0])
			file := v.Post(v.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{id}, "voter_id": voter}).Want(200)
			if bytes.Contains(file.Raw, []byte("/Subtype /Image")) != code ||
				bytes.Contains(check.Raw, []byte("phone_code_missing")) != warning {
				v.T.Errorf("%s: want code %v and warning %v: %s", when, code, warning, check.Raw)
			}
		}
		apitest.Check(v.T, v.Wechat.Fail(standin.Fault{Path: "/wxa/getwxacodeunlimit", Errcode: 41030, Times: 2}))
		want("WeChat fails", false, true)
		want("WeChat answers", true, false)
		v.Voting.ByPhone = false
		want("paper only", false, false)
	})
}

func TestAHomeThatOwesAndIsNotBoundIsCountedAsNotReached(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		for _, home := range []int{3, 4} {
			m.Post(m.clerk, pledges+"/"+m.pledge(home, nil).Want(200).Text("id")+"/confirm", object{"due_on": m.day}).Want(200)
		}
		m.allowAllMessages(m.owners[4])
		binding := m.Get(m.owners[3], "/api/v1/me").Text("bindings", 0, "id")
		m.Do("DELETE", m.owners[3], "/api/v1/me/bindings/"+binding, nil).Want(204)
		told := m.Post(m.clerk, staffAPI+"ledger/remind", object{"purpose": object{"type": "lift", "id": m.plan}})
		wantSplit(told, "households", 1, 0, 2)
	})
}
