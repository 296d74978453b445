package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// readBoardRow returns the board narrowed to one estate.
func (s *street) readBoardRow(token, estate string) apitest.Answer {
	s.T.Helper()
	board := s.Get(token, boardPath+"?estate_ids="+s.estates[estate]).Want(200)
	if board.Number("total") != 1 || board.Text("items", 0, "name") != estate {
		s.T.Fatalf("the board of %s is %s", estate, board.Raw)
	}
	return board
}

func (s *street) wantPollActions(token, estate, want string) {
	s.T.Helper()
	if got := fmt.Sprint(s.readBoardRow(token, estate).Items("items", 0, "poll", "actions")); got != "["+want+"]" {
		s.T.Errorf("%s offers %s, want [%s]", estate, got, want)
	}
}

// listOnBoard returns the estates in which a job of the day's work can be done from the board.
func (s *street) listOnBoard(code string) string {
	var estates []string
	todo := s.Get(s.clerk, staffAPI+"todo").Want(200)
	for i := range todo.Items("items") {
		for j := range todo.Items("items", i, "places") {
			place := todo.At("items", i, "places", j).(map[string]any)
			if todo.Text("items", i, "code") == code && place["on_board"] == true {
				estates = append(estates, place["estate"].(string))
			}
		}
	}
	slices.Sort(estates)
	return strings.Join(estates, " ")
}

func TestTheBoardOffersEachPollWhatAppliesToIt(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园", "丙园")
		full := s.put("甲园", fields{"paper_check": "single"})
		short := s.put("乙园", fields{"paper_check": "single"})
		s.openSchemeVote("丙园")
		s.readBoardRow(s.clerk, "丙园").Lacks(`"poll"`)
		s.wantPollActions(s.clerk, "甲园", "post extend withdraw")
		s.wantPollActions(s.Staff(model.RoleCounty, "520523"), "甲园", "")
		wantText(t, "next steps on the board", s.listOnBoard("next_steps"), "乙园 甲园")
		s.Get(s.clerk, staffAPI+"todo").Has(`"board_estate_id":"` + s.estates["甲园"]).Lacks(`"board_estate_id":"` + s.estates["丙园"])

		s.Put(s.clerk, staffAPI+"checklists/"+full+"/post_notice", fields{"done": true}).Want(204)
		s.enterChoices(full, "agree", "agree", "agree", "agree")
		s.enterChoices(short, "agree")
		s.wantPollActions(s.clerk, "甲园", "extend")
		s.readBoardRow(s.clerk, "乙园").Has(`"state_words":"进行中"`, `"lacks":"还差 3 户"`)

		s.Wait(61 * time.Minute)
		s.clerk = s.Staff(model.RoleStreet, apitest.Street)
		s.wantPollActions(s.clerk, "甲园", "close")
		s.wantPollActions(s.clerk, "乙园", "extend close")
		s.readBoardRow(s.clerk, "乙园").Has(`"state_words":"已截止"`, `"lacks":"还差 3 户"`).Lacks("result_unposted")

		s.Post(s.clerk, decisionPath+full+"/close", nil).Want(200)
		s.readBoardRow(s.clerk, "甲园").Has(`"result_unposted":true`).Lacks(`"poll"`)
		notice := s.Post(s.clerk, staffAPI+"notices", fields{"kind": "publicity", "subject": "result", "title": "结果",
			"body": "通过。", "publicity_days": 7, "about": fields{"type": "motion", "id": full},
			"audience": fields{"type": "estate", "id": s.estates["甲园"]}}).Want(201).Text("id")
		s.Post(s.clerk, staffAPI+"notices/"+notice+"/publish", fields{}).Want(200)
		s.readBoardRow(s.clerk, "甲园").Lacks("result_unposted")
		s.passBoardDays(3)
		s.Get(s.clerk, staffAPI+"todo").Has(`"event":"publicity_ends"`, `"board_estate_id":"`+s.estates["甲园"])
	})
}

func TestThePreviewOfAPollReadsAsItsPrint(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园")
		for _, opens := range []time.Duration{-time.Hour, 24 * time.Hour} {
			draft := fields{"scope": fields{"type": "estate", "id": s.estates["甲园"]}, "kind": "willingness",
				"title": "甲园改造意愿征询", "text": "改造内容：屋面防水。", "opens_at": s.Now().Add(opens),
				"closes_at": s.Now().AddDate(0, 0, 9)}
			path := decisionPath + s.Post(s.clerk, staffAPI+"motions", draft).Want(201).Text("id")
			preview := printedWords(t, s.Get(s.clerk, path+"/specimen.pdf?notice=true"))
			digest := s.Post(s.clerk, path+"/publish", nil).Want(200).Text("roll", "sm3")
			published := strings.NewReplacer("草稿，尚未发布，请勿张贴或转发", "", "发布时生成", digest)
			wantText(t, "the print", printedWords(t, s.Get(s.clerk, path+"/notice.pdf")), published.Replace(preview))
		}
	})
}

func TestAPollWithATypoIsWithdrawnOnlyWhileItHasNoBallot(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		untouched := decisionPath + s.put("甲园", nil)
		answered := s.put("乙园", fields{"paper_check": "double"})
		s.enterChoices(answered, "agree") // it waits for its check, and does not count yet
		s.readBoardRow(s.clerk, "乙园").Lacks("withdraw")

		withdrawal := fields{"reason": "内容有误", "only_without_ballots": true}
		s.Post(s.clerk, decisionPath+answered+"/cancel", withdrawal).Code(409, "motion_has_ballots")
		wantText(t, "the poll with a ballot", s.Get(s.clerk, decisionPath+answered).Text("status"), "open")
		wantText(t, "the poll without one", s.Post(s.clerk, untouched+"/cancel", withdrawal).Want(200).Text("status"), "cancelled")
		s.Post(s.clerk, untouched+"/cancel", withdrawal).Want(409)
		s.readBoardRow(s.clerk, "甲园").Lacks(`"poll"`)
		s.Post(s.clerk, decisionPath+answered+"/cancel", fields{"reason": "内容有误"}).Want(200)
	})
}

func TestOnlyTheStreetEndsAHoldFromTheBoardAndOnlyAnOutages(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		dates := fields{"closes_at": s.Now().Add(20 * time.Hour), "count_until": s.Now().AddDate(0, 0, 4)}
		first := s.put("甲园", dates)
		s.put("乙园", dates)
		apitest.Check(t, h.Voting.StartHeartbeat(t.Context()))
		s.Wait(10 * time.Hour)
		apitest.Check(t, h.Voting.StartHeartbeat(t.Context()))
		s.clerk = s.Staff(model.RoleStreet, apitest.Street)
		area := s.Get(s.clerk, staffAPI+"estates/"+s.estates["甲园"]+"/page").Want(200).Text("estate", "area")

		s.wantPollActions(s.clerk, "甲园", "post extend withdraw resume")
		s.wantPollActions(s.Staff(model.RoleCommunity, area), "甲园", "post withdraw")
		wantText(t, "holds on the board", s.listOnBoard("holds"), "乙园 甲园")
		s.Post(s.clerk, decisionPath+first+"/resume", fields{"reason": "夜间停机"}).Want(200)
		wantText(t, "holds that are left", s.listOnBoard("holds"), "乙园")

		_, err := h.Voting.HoldRestored(t.Context(), s.Now().Add(-time.Hour))
		apitest.Check(t, err)
		s.wantPollActions(s.clerk, "乙园", "")
		wantText(t, "holds after a restore", s.listOnBoard("holds"), "")
	})
}
