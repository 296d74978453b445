package server_test

import (
	"net/http"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// screens are the calls that fill each screen of the two clients, none of them
// made once per row. Where a screen begins with what one chose or typed, the
// call that answers it is a POST.
var screens = map[string]string{
	"phone: the code on the door":                 "public/codes/{scene}, public/motions/{id}",
	"phone: find one's stairwell":                 "estates, estates/{id}/units",
	"phone: find one's door":                      "estates/{id}/properties, public/privacy",
	"phone: home":                                 "me/home",
	"phone: vote, paper against phone, co-owners": "motions/{id}",
	"phone: result":                               "motions/{id}, motions/{id}/tally",
	"phone: list of doors":                        "motions/{id}/participation",
	"phone: entered in one's name":                "me/entries",
	"phone: notice":                               "notices/{id}",
	"phone: lift and pledge":                      "lift-plans/{id}, lift-plans/{id}/my-share, pledges",
	"phone: report":                               "POST complaint-suggestions, me",
	"phone: case":                                 "complaints/{id}",
	"phone: survey":                               "surveys/{id}, surveys/{id}/draft",
	"phone: ask a child":                          "motions/{id}, me/grants",
	"phone: help the family":                      "grants/{token}, public/privacy",
	"phone: inbox":                                "inbox",
	"phone: me":                                   "me, me/grants, me/subscriptions",
	"phone: what is kept":                         "me/data",
	"phone: after the close":                      "public/motions/{id}",

	"office: 今日待办":  "staff/todo",
	"office: 小区":    "staff/board, staff/estates, staff/bindings",
	"office: 导入名册":  "POST staff/roster-imports",
	"office: 新建表决":  "staff/estates, staff/estates/{id}/units, staff/motions/{id}/preflight",
	"office: 录入纸质票": "staff/sheets/{code}, staff/motions/{id}/ballots/{voter_id}",
	"office: 第二人核对": "staff/motions/{id}/papers",
	"office: 表决":    "staff/motions/{id}, staff/motions/{id}/tally, staff/motions/{id}/doors",
	"office: 表决结果":  "staff/motions/{id}, staff/motions/{id}/tally, staff/motions/{id}/turnout",
	"office: 投诉":    "staff/complaints, staff/complaints/{id}, staff/complaint-categories",
	"office: 加装电梯":  "staff/lift-plans, staff/lift-plans/{id}/page, staff/ledger/totals",
	"office: 项目五步":  "staff/projects/{id}/page",
	"office: 总览":    "staff/overview, staff/assessments/{period}, staff/assessment-notice",
	"office: 公告公示":  "staff/notices/{id}, staff/publicity-terms, staff/calendar/publicity-end",
	"office: 公告异议":  "staff/notices/{id}, staff/notices/{id}/objections",
	"office: 问卷结果":  "staff/surveys/{id}, staff/surveys/{id}/results, staff/surveys/{id}/wishes",
	"office: 登录":    "POST staff/session",
	"office: 我的楼栋":  "staff/todo, staff/motions/{id}/doors",
	"office: 一套房屋":  "staff/properties/{id}/page",
	"office: 待核实":   "staff/doubts",
	"office: 核对身份":  "staff/bindings",
}

func TestEveryScreenIsFilledByThreeCallsAtMost(t *testing.T) {
	t.Parallel()
	there := map[string]bool{}
	for _, r := range apitest.SQLite(t).API.Routes() {
		there[r.Method+" "+r.Path] = true
	}
	for screen, calls := range screens {
		list := strings.Split(calls, ", ")
		if len(list) > 3 {
			t.Errorf("%s takes %d calls", screen, len(list))
		}
		for _, call := range list {
			method, path, named := strings.Cut(call, " ")
			if !named {
				method, path = http.MethodGet, call
			}
			if !there[method+" /api/v1/"+path] {
				t.Errorf("%s: there is no %s", screen, call)
			}
		}
	}
}
