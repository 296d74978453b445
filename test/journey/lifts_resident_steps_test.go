package journey

import (
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

func (s *street) wantPhoneSteps(token string, want ...string) {
	s.T.Helper()
	if got := s.listPhoneSteps(token); !slices.Equal(got, want) {
		s.T.Errorf("the phone's steps are %q, want %q", got, want)
	}
}

// officeWait is a step in which the office waits, with what a home's phones then show.
type officeWait struct {
	office        string
	reach         func()
	owner, tenant []string
}

func (s *street) checkWaits(way, owner, tenant string, waits []officeWait) {
	s.T.Helper()
	for _, wait := range waits {
		s.T.Log("the office waits in", wait.office)
		s.Post(owner, "/api/v1/inbox/read", nil).Want(204)
		s.Wait(time.Second)
		wait.reach()
		apitest.Check(s.T, s.Voting.SendReminders(s.T.Context()))
		apitest.Check(s.T, s.Notices.Deliver(s.T.Context()))
		apitest.Check(s.T, s.Surveys.Deliver(s.T.Context()))
		if wait.office == "collect_ballots" || wait.office == "collect_answers" {
			asked := s.Get(s.clerk, way).Want(200)
			lines := 3
			if asked.At("next", "poll") == true {
				lines = 2
			}
			if asked.At("next", "waiting") != false || len(asked.Items("next", "checklist")) < lines {
				s.T.Fatalf("the office waits before its checklist is ticked: %s", asked.Raw)
			}
			s.prepare(asked.Text("next", "target_id"))
		}
		next := s.Get(s.clerk, way).Want(200)
		if next.Text("next", "code") != wait.office || next.At("next", "waiting") != true {
			s.T.Fatalf("the office does not wait in %s: %s", wait.office, next.Raw)
		}
		s.wantPhoneSteps(owner, wait.owner...)
		s.wantPhoneSteps(tenant, wait.tenant...)
		if s.Get(owner, "/api/v1/me/home").Number("unread") == 0 {
			s.T.Errorf("no message tells the owner of %s", wait.office)
		}
	}
}

// endPublicity moves a publicity period into the past; waiting for its end would end the sessions too.
func (s *street) endPublicity(id string) {
	s.exec("UPDATE notices SET begins_on = ?, ends_on = ? WHERE id = ?", s.day(-9), s.day(-1), id)
}

func (l *liftAccount) signOnPhone(homes ...int) {
	l.T.Helper()
	for _, i := range homes {
		l.Put(l.owners[i], "/api/v1/lift-plans/"+l.plan+"/agreement/"+l.home(i),
			fields{"accept": true, "agreement_version": 1}).Want(200)
		l.pledges = append(l.pledges, l.Get(l.owners[i], "/api/v1/pledges").Want(200).Text("items", 0, "id"))
	}
}

func (l *liftAccount) confirmPayAccount() {
	l.T.Helper()
	account := l.Put(l.clerk, staffAPI+"ledger/account?purpose_type=lift&purpose_id="+l.plan, fields{"due_on": l.day,
		"account": fields{"holder": "电梯共管户", "bank": "某某银行", "number": "6200000000000001"}}).Want(200)
	l.Post(l.colleague, staffAPI+"ledger/accounts/"+account.Text("waiting", "id")+"/confirm", nil).Want(200)
}

func TestWheneverALiftWaitsForResidentsTheirPhonesSaySo(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		const estate = "结算1号院"
		owner := l.owners[0]
		tenant := l.bind("tenant", l.home(0), "tenant")
		helper := l.bind("helper", l.home(0), "family")
		l.wantPhoneSteps(owner, "answer_share 60000")
		var notice, settlement string
		findVoter := func(token string) string {
			return l.Get(token, "/api/v1/motions/"+l.vote).Want(200).Text("my_ballots", 0, "voter_id")
		}
		l.checkWaits(l.at("/way"), owner, tenant, []officeWait{
			{office: "collect_ballots", owner: []string{"vote"}, reach: func() {
				l.vote = l.draftLiftVote(nil)
				l.Put(l.clerk, l.at("/motion"), fields{"motion_id": l.vote}).Want(204)
				l.Post(l.clerk, staffAPI+"motions/"+l.vote+"/publish", nil).Want(200)
				l.wantPhoneSteps(helper)
			}},
			{office: "collect_signatures", owner: []string{"sign 60000"}, reach: func() {
				grant := l.Post(owner, "/api/v1/me/grants",
					fields{"voter_id": findVoter(owner), "until": l.Now().Add(time.Hour)}).Want(201)
				l.Post(helper, "/api/v1/grants/"+grant.Text("token")+"/accept",
					fields{"phone_code": h.Wechat.PhoneCode("helper", "19900000019")}).Want(200)
				l.wantPhoneSteps(helper, "help_vote")
				for _, token := range l.owners {
					l.Put(token, "/api/v1/motions/"+l.vote+"/ballots/"+findVoter(token), fields{"choice": "agree"}).Want(200)
				}
				l.Post(l.clerk, staffAPI+"motions/"+l.vote+"/close", fields{"reason": "都投了"}).Want(200)
				l.endPublicity(l.publicity(estate, fields{"subject": "result", "about": fields{"type": "motion", "id": l.vote}}))
				l.wantPhoneSteps(helper)
				l.wantPhoneSteps(l.owners[5]) // it has no share
			}},
			{office: "wait_publicity", owner: []string{"read_notice"}, tenant: []string{"read_notice"}, reach: func() {
				l.signOnPhone(0, 1, 2)
				l.wantPhoneSteps(owner)
				notice = l.publicity(estate, fields{"subject": "lift_scheme", "publicity_days": 10,
					"about": fields{"type": "lift_plan", "id": l.plan, "version": 1}})
			}},
			{office: "collect_payments", owner: []string{"pay 60000"}, reach: func() {
				l.endPublicity(notice)
				l.confirmPayAccount()
				l.wantPhoneSteps(helper, "pay 60000")
			}},
			{office: "collect_balances", owner: []string{"answer_top_up 4000"}, reach: func() {
				l.pay(threeShares...)
				l.wantPhoneSteps(owner)
				l.spend("cash", 300_000)
				l.exec("UPDATE notices SET stage = 'withdrawn' WHERE id = ?", notice) // so no official step comes first
				settlement = l.settle(20_000, 4_000, 6_000, 10_000)
			}},
		})
		l.Post(owner, "/api/v1/pledges/"+l.pledges[0]+"/top-up",
			fields{"settlement_id": settlement, "part_fen": 6_400_000}).Want(204)
		l.wantPhoneSteps(owner, "pay 4000")
		l.Post(l.owners[1], "/api/v1/pledges/"+l.pledges[1]+"/top-up/decline",
			fields{"settlement_id": settlement, "part_fen": 9_600_000}).Want(204)
		l.wantPhoneSteps(l.owners[1])
		l.pay(4_000)
		l.settle(0)
		l.wantPhoneSteps(owner, "collect_refund 4000")
	})
}

func TestAShareSignedAfterTheDueDateIsStillAskedFor(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		l.votes(l.plan, l.owners, func(motion apitest.Answer) {
			l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
		})
		l.confirmPayAccount()
		l.exec("UPDATE ledgers SET due_on = ?", l.street.day(-1))
		l.signOnPhone(0, 1, 2)
		l.wantPhoneSteps(l.owners[2], "pay 150000")
	})
}

func TestWheneverAnEstateWaitsForResidentsTheirPhonesSaySo(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "东门新村"
		s.exec("UPDATE properties SET area = 8000 WHERE area IS NULL")
		home := s.dwellingsIn(estate)[0]["property_id"].(string)
		owner := s.bind("owner", home, "owner")
		tenant := s.bind("tenant", home, "tenant")
		s.qualify(estate)
		var survey, vote, scheme, notice string
		s.checkWaits(staffAPI+"estates/"+s.estates[estate]+"/way", owner, tenant, []officeWait{
			{office: "collect_answers", owner: []string{"answer_survey"}, tenant: []string{"answer_survey"}, reach: func() {
				survey = s.survey(estate, fields{"title": "改造意愿",
					"questions": []fields{{"code": "agree", "type": "yesno", "label": "同意改造吗？", "consent": true}}})
			}},
			{office: "collect_ballots", owner: []string{"vote"}, tenant: []string{"vote"}, reach: func() {
				s.Post(s.clerk, staffAPI+"surveys/"+survey+"/close", nil).Want(200)
				vote = s.put(estate, nil)
			}},
			{office: "wait_publicity", owner: []string{"read_notice"}, tenant: []string{"read_notice"}, reach: func() {
				s.Post(s.clerk, staffAPI+"motions/"+vote+"/cancel", fields{"reason": "日期有误"}).Want(200)
				scheme = schemeOffice + "/" + s.scheme(estate, nil).Text("id")
				notice = s.Post(s.clerk, scheme+"/publish", nil).Want(200).Text("publicity", "notice_id")
			}},
			{office: "collect_ballots", owner: []string{"vote"}, reach: func() {
				s.endPublicity(notice)
				vote = s.Post(s.clerk, scheme+"/motion", fields{"kind": "ordinary", "opens_at": s.Now(),
					"closes_at": s.Now().Add(time.Hour)}).Want(201).Text("id")
				s.Post(s.clerk, staffAPI+"motions/"+vote+"/publish", nil).Want(200)
			}},
			{office: "collect_answers", owner: []string{"vote", "answer_survey"}, tenant: []string{"answer_survey"}, reach: func() {
				project := s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates[estate], "dates": fields{
					"started": fields{"actual": s.day(-90)}, "finished": fields{"actual": s.day(-9)}}})).Want(201)
				s.Post(s.clerk, projects+"/"+project.Text("id")+"/reports",
					fields{"on": s.day(-9), "works_done_bp": 10000, "paid_bp": 8000}).Want(201)
				s.Put(s.clerk, projects+"/"+project.Text("id")+"/acceptance",
					fields{"on": s.day(0), "result": "qualified", "opinion": "符合设计要求"}).Want(200)
				s.survey(estate, nil)
			}},
		})
	})
}

func TestTheMostUrgentStepComesFirst(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftAccount(h, threeShares...)
		const estate = "结算1号院"
		owner := l.owners[0]
		l.survey(estate, nil)
		report := l.Post(owner, "/api/v1/complaints", fields{"text": "楼道的灯坏了", "estate_id": l.estates[estate]}).Want(201)
		l.Post(l.clerk, staffAPI+"complaints/"+report.Text("id")+"/messages", fields{"text": "是几楼？"}).Want(201)
		l.put(estate, fields{"other_matter": true, "title": "晚截止的"})
		l.put(estate, fields{"other_matter": true, "title": "先截止的", "closes_at": l.Now().Add(time.Minute)})
		onPaper := l.put(estate, nil)
		voter, _ := homeOf(l.voters(onPaper)[0])
		l.Put(l.clerk, staffAPI+"motions/"+onPaper+"/ballots/"+voter,
			fields{"channel": "paper", "choice": "agree", "signed_on": l.day}).Want(200)
		urgent := l.Post(l.clerk, staffAPI+"notices", fields{"kind": "announcement", "title": "暴雨", "body": "请关好窗户。",
			"urgent": true, "audience": fields{"type": "estate", "id": l.estates[estate]}}).Want(201).Text("id")
		l.Post(l.clerk, staffAPI+"notices/"+urgent+"/publish", nil).Want(200)

		l.wantPhoneSteps(owner, "read_urgent", "check_entry", "vote", "vote", "pay 60000", "answer_case", "answer_survey")
		home := l.Get(owner, "/api/v1/me/home")
		first := l.Get(owner, "/api/v1/motions/"+home.Text("next", 2, "target_id")).Want(200)
		if !strings.Contains(first.Text("title"), "先截止") || home.Text("next", 2, "property_id") != l.home(0) {
			t.Errorf("%s", home.Raw)
		}
	})
}
