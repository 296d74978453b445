package journey

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/reporting"
)

// wantConsent holds the first row's consent against the tally that it names, and its words against the print.
func (s *street) wantConsent(path, motion string, outcome any, lines ...string) {
	s.T.Helper()
	got := s.Get(s.clerk, path).Want(200).At("items", 0, "consent").(map[string]any)
	tally := s.Get(s.clerk, decisionPath+motion+"/tally").Want(200)
	share := func(part, whole, measure string) float64 {
		return math.Floor(tally.Number(part, measure) * 10_000 / tally.Number(whole, measure))
	}
	want := fields{"motion_id": motion, "status": tally.At("status"), "outcome": outcome, "lines": lines,
		"participating_bp": share("participating", "roll", "heads"), "participating_area_bp": nil,
		"agree_bp": nil, "agree_area_bp": nil}
	if outcome != nil {
		want["agree_bp"] = share("agree", "participating", "heads")
	}
	if got["kind"] != "willingness" {
		want["participating_area_bp"] = share("participating", "roll", "area_m2")
		if outcome != nil {
			want["agree_area_bp"] = share("agree", "participating", "area_m2")
		}
	}
	for field, value := range want {
		if fmt.Sprint(got[field]) != fmt.Sprint(value) {
			s.T.Errorf("%s is %v, want %v", field, got[field], value)
		}
	}
	if path != boardPath { // The county's sheet has a row for each estate, and none for a lift.
		return
	}
	printed := strings.Join(strings.Fields(printedWords(s.T.(*testing.T), s.Get(s.clerk, boardPath+".pdf"))), "")
	roll := tally.At("roll", "heads")
	unit := "户业主"
	if got["kind"] == "willingness" {
		unit = "户"
	}
	cells := []string{fmt.Sprintf("未计票参与%v/%v%s进行中—", tally.At("participating", "heads"), roll, unit)}
	if outcome != nil {
		agreement := fmt.Sprintf("%v/%v%s", tally.At("agree", "heads"), roll, unit)
		cells = map[any][]string{"passed": {agreement + "通过"}, "undetermined": {agreement + "进行中待定"},
			"annulled": {"—尚无结论已撤销"}}[outcome]
	}
	for _, cell := range cells {
		if !strings.Contains(printed, cell) {
			s.T.Errorf("the print lacks %q: %s", cell, printed)
		}
	}
}

// wantBoardCells checks the workbook's first row, given as pairs of a head and its cell.
func (s *street) wantBoardCells(sheet string, pairs ...string) {
	s.T.Helper()
	rows := table(s.T.(*testing.T), s.Get(s.clerk, boardPath+".xlsx").Want(200).Raw, sheet)
	for pair := range slices.Chunk(pairs, 2) {
		if got := rows[1][slices.Index(rows[0], pair[0])]; got != pair[1] {
			s.T.Errorf("%s is %q, want %q", pair[0], got, pair[1])
		}
	}
}

func TestTheBoardShowsOneVoteAsItsTallyCountsIt(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const estate = "桂花苑"
		s := openBoard(h, estate)
		s.put(estate, fields{"other_matter": true})
		s.Get(s.clerk, boardPath).Want(200).Has(`"consent":null`, `"paid_bp":null`, `"homes":6`)
		s.carry(estate, nil)
		wish := s.wantWay(estate, "willingness post_result").Text("next", "target_id")
		s.wantConsent(boardPath, wish, "passed", "意愿征询通过：同意 100%", "参与 100%")

		motion := s.openSchemeVote(estate)
		s.enterChoices(motion, "oppose", "agree", "agree")
		s.wantConsent(boardPath, motion, nil, "参与 50%，还差 1 户", "表决进行中，面积参与 40%，还差 120.00 ㎡")
		s.wantBoardCells("小区", "参与率（人数）", "0.5", "同意率（人数）", "", "同意率（面积）", "",
			"近七天变化", "转为“表决”\n表决已发布\n新增参与 3 户")
		s.passBoardDays(8)
		s.wantBoardCells("小区", "近七天变化", "无")
		s.enterChoices(motion, "", "", "", "agree")
		s.wantConsent(boardPath, motion, nil, "参与 66.66%，面积尚不足", "表决进行中，面积参与 57.77%，还差 40.00 ㎡")
		s.enterChoices(motion, "", "", "", "", "agree", "abstain")
		s.Post(s.clerk, decisionPath+motion+"/close", fields{"reason": "全部收回"}).Want(200)
		s.wantConsent(boardPath, motion, "passed", "表决通过：同意 66.66%", "人数参与 100%，同意 66.66%", "面积参与 100%，同意 66.66%")
		s.wantBoardCells("小区", "同意率（人数）", "0.6666", "近七天变化", "新增参与 3 户\n表决已封存")

		s.annulDecision(motion)
		s.wantConsent(boardPath, motion, "annulled", "表决已撤销")
		s.wantBoardCells("小区", "居民意见", "表决已撤销", "同意率（人数）", "")

		again := s.openSchemeVote(estate)
		s.enterChoices(again, "invalid", "oppose", "oppose", "agree", "agree", "agree")
		s.wantConsent(boardPath, again, nil, "参与 83.33%，已达到参与比例", "表决进行中，面积参与 88.88%")
		s.passBoardDays(20)
		s.Post(s.clerk, decisionPath+again+"/close", fields{"reason": "全部收回"}).Want(200)
		s.wantConsent(boardPath, again, "undetermined", "表决待定：同意 60%", "人数参与 83.33%，同意 60%", "面积参与 88.88%，同意 67.50%")
	})
}

func TestTheBoardCountsAnAssemblysQuestionOnTheScheme(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "桂花苑")
		made := s.Post(s.clerk, staffAPI+"assemblies", fields{"title": "业主大会", "text": "两项议题", "paper_check": "single",
			"scope":    fields{"type": "estate", "id": s.estates["桂花苑"]},
			"opens_at": s.Now().Add(-time.Minute), "closes_at": s.Now().Add(time.Hour),
			"motions": []fields{{"kind": "ordinary", "title": "门禁", "text": "是否同意"},
				{"kind": "ordinary", "subject": "scheme", "title": "方案", "text": "是否同意"}}}).Want(201)
		path := staffAPI + "assemblies/" + made.Text("id")
		s.Post(s.clerk, path+"/publish", nil).Want(200)
		scheme := made.Text("motions", 1, "id")
		for i, choices := range [][2]string{{"invalid", "agree"}, {"agree", "invalid"}, {"agree", "oppose"}} {
			voter, _ := homeOf(s.voters(made.Text("id"))[i])
			var answers []fields
			for n, choice := range choices {
				answers = append(answers, fields{"motion_id": made.Text("motions", n, "id"), "choice": choice})
				if choice == "invalid" {
					answers[n]["invalid_reason"] = "spoiled"
				}
			}
			s.Put(s.clerk, path+"/ballots/"+voter, fields{"channel": "paper", "signed_on": s.day(0), "answers": answers}).Want(200)
		}
		s.wantConsent(boardPath, scheme, nil, "参与 33.33%，还差 2 户", "表决进行中，面积参与 26.66%，还差 180.00 ㎡")
	})
}

func TestTheBoardPutsWhatNeedsAttentionFirst(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "未动里", "新进里", "久等里", "超期里", "缺票里", "险情里", "练习小区")
		complain := func(estate, text string) {
			s.Post(s.clerk, staffAPI+"complaints", fields{"text": text, "estate_id": s.estates[estate]}).Want(201)
		}
		s.qualify("久等里")
		complain("超期里", "路灯不亮")
		complain("超期里", "邻居噪声")
		s.passBoardDays(60)
		s.qualify("新进里")
		complain("新进里", "路灯不亮")
		complain("险情里", "电梯里困住人了")
		s.openSchemeVote("缺票里")
		wantRows := func(token, query, want string) apitest.Answer {
			t.Helper()
			board := s.Get(token, boardPath+query).Want(200)
			var names []string
			for i := range board.Items("items") {
				names = append(names, board.Text("items", i, "name"))
			}
			if got := fmt.Sprint(names, board.Number("total")); got != want {
				t.Errorf("%s: %s, want %s", query, got, want)
			}
			return board
		}
		board := wantRows(s.clerk, "", "[险情里 缺票里 超期里 久等里 新进里 未动里] 6")
		for i := range board.Items("items") {
			row := board.At("items", i).(map[string]any)
			s.wantWay(board.Text("items", i, "name"), board.Text("items", i, "stage")+" "+board.Text("items", i, "next", "code"))
			for _, list := range []string{"overdue", "danger"} {
				got, _ := row[list+"_cases"].(float64)
				cases := s.Get(s.clerk, fmt.Sprint(staffAPI, "complaints?list=", list, "&estate_id=", row["estate_id"]))
				if got != cases.Want(200).Number("total") {
					t.Errorf("%s: %v, but %s", list, row, cases.Raw)
				}
			}
		}
		s.wantBoardCells("小区", "须关注", "1 件险情", "近七天变化", "新增投诉 1 件")
		wantAt(t, wantRows(s.clerk, "?page=2&page_size=4", "[新进里 未动里] 6"), 36, "summary", "homes")
		wantRows(s.clerk, "?page=9", "[] 6")
		wantRows(s.clerk, "?stage=survey", "[久等里 新进里] 2").Has(`{"not_started":3,"survey":2,"vote":1}`)
		s.Get(s.clerk, boardPath+"?stage=payment").Want(422)

		area := s.Get(s.clerk, staffAPI+"estates?id="+s.estates["超期里"]).Text("items", 0, "area")
		community := h.Staff(model.RoleCommunity, area)
		wantRows(community, "", "[超期里] 1")
		s.Get(community, boardPath+".xlsx?area="+apitest.Street).Want(404)
		if county := wantRows(h.Staff(model.RoleCounty, "520523"), "?area="+area, "[超期里] 1"); county.At("items", 0, "next", "link") != nil {
			t.Errorf("the county is led to a step that it cannot do: %s", county.Raw)
		}
	})
}

func TestTheBoardAddsUpAnEstatesCollectionsByYuan(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		wantPaid := func(share float64, collections ...string) {
			t.Helper()
			board := c.Get(c.clerk, boardPath).Want(200)
			for _, field := range []string{"asked_fen", "counted_fen"} {
				var sum float64
				for _, id := range collections {
					sum += c.Get(c.clerk, collectionsPath+"/"+id).Want(200).Number(field)
				}
				if board.Number("items", 0, field) != sum || board.Number("items", 0, "paid_bp") != share {
					t.Errorf("want %s %v and a share of %v: %s", field, sum, share, board.Raw)
				}
			}
		}
		roof := c.start(nil)
		c.check(c.pay(0, 150_000, "cash")).Want(200) // 30,000 above its amount
		c.reverse(c.check(c.pay(1, 10_000, "cash")).Want(200)).Want(200)
		unchecked := c.pay(2, 180_000, "cash")
		wantPaid(2625, roof)
		c.check(unchecked).Want(200)
		c.check(c.payBack(0, 30_000, "cash")).Want(200)
		c.change("close").Want(200)
		c.check(c.payBack(2, 10_000, "cash")).Want(200) // of what was left
		wantPaid(6563, roof)
		c.wantBoardCells("小区", "出资率", "0.6563", "近七天变化", "到账 3,300.00 元\n退还 400.00 元")
		gate := c.start(object{"title": "大门", "amount_fen": 1000})
		wantPaid(4375, roof, gate)
		c.change("cancel").Want(200)
		wantPaid(6563, roof)
	})
}

func TestTheBoardFollowsALiftsVoteAndMoney(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		const path = boardPath + "/lifts"
		motion := l.Get(l.clerk, l.at("")).Want(200).Text("motion_id")
		l.wantConsent(path, motion, "passed", "表决通过：同意 100%", "人数参与 100%，同意 100%", "面积参与 100%，同意 100%")
		l.Get(l.clerk, path).Has(`"stage":"publicity"`, `"paid_bp":0,"asked_fen":30000000`, `"lifts":1`)
		l.pay(threeShares[:2]...)
		l.Get(l.clerk, path).Has(`"stage":"payment"`, `"paid_bp":5000,`)
		l.Get(l.clerk, boardPath).Has(`"consent":null`, `"paid_bp":null`)
		l.wantBoardCells("加装电梯", "计入（元）", "150000", "超期投诉", "")
		l.pay(0, 0, threeShares[2])
		l.spend("cash", 270_000)
		l.settle(0, -6_000, -9_000, -15_000)
		l.Get(l.clerk, path).Has(`"paid_bp":10000,"asked_fen":27000000`)
		l.annulDecision(motion)
		l.Get(l.clerk, path).Has(`"paid_bp":null`, `"outcome":"annulled"`)
	})
}

func TestTheBoardOfManyEstatesTakesAsManyStatementsAsThatOfOne(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	var statements atomic.Int64
	apitest.Check(t, h.DB.Read(t.Context()).Callback().Row().After("gorm:row").Register("count", func(db *gorm.DB) {
		if db.Statement.Context.Done() == t.Context().Done() {
			statements.Add(1)
		}
	}))
	var counts []int64
	for _, estate := range []string{"桂花苑", "梅花苑", "荷花苑"} {
		s := openBoard(h, estate)
		s.carry(estate, nil)
		s.scheme(estate, nil)
		s.openSchemeVote(estate)
		s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates[estate]})).Want(201)
		newLiftAccount(h, threeShares...).pay(threeShares...)
		statements.Store(0)
		caller := model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: apitest.Street}
		filter := reporting.BoardFilter{Area: model.Area{Code: apitest.Street}}
		_, err := h.Reporting.ReadEstateBoard(t.Context(), caller, filter)
		apitest.Check(t, err)
		_, err = h.Reporting.ReadLiftBoard(t.Context(), caller, filter)
		apitest.Check(t, err)
		counts = append(counts, statements.Load())
	}
	if counts[0] == 0 || counts[2] != counts[0] {
		t.Errorf("statements for one, two and three: %v", counts)
	}
}
