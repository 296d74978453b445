package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// draftVote drafts an owners' vote of the whole estate, open at once, and returns its id.
func (w *households) draftVote() string {
	w.T.Helper()
	terms := object{"kind": "ordinary", "paper_check": "single"}
	return w.Post(w.clerk, staffAPI+"motions", w.motionFor("变迁里", terms)).Want(201).Text("id")
}

func (w *households) rollAnswersPath() string {
	return staffAPI + "estates/" + w.estates["变迁里"] + "/roll-answers"
}

func (w *households) rollAnswer(kind string, yes bool, homes ...int) object {
	var ids []string
	for _, home := range homes {
		ids = append(ids, w.home(home))
	}
	return object{"kind": kind, "yes": yes, "property_ids": ids}
}

func (w *households) answerRoll(kind string, yes bool, homes ...int) apitest.Answer {
	w.T.Helper()
	return w.Post(w.clerk, w.rollAnswersPath(), object{"answers": []object{w.rollAnswer(kind, yes, homes...)}})
}

// describeQuestions writes a list of questions or answers as their kinds and rooms: "same_owner 201 301".
func describeQuestions(a apitest.Answer, list string) string {
	var words []string
	for i := range a.Items(list) {
		words = append(words, a.Text(list, i, "kind"))
		for home := range a.Items(list, i, "homes") {
			words = append(words, strings.TrimPrefix(a.Text(list, i, "homes", home, "label"), "1栋1单元"))
		}
		if yes := a.At(list, i, "yes"); yes != nil {
			words = append(words, fmt.Sprint(yes))
		}
	}
	return strings.Join(words, " ")
}

// wantRoll checks the heads and the questions that an owners' vote would have now.
func (w *households) wantRoll(heads int, questions string) {
	w.T.Helper()
	found := w.Get(w.clerk, staffMotion(w.draftVote())+"/preflight").Want(200)
	gotHeads := int(found.Number("roll", "heads"))
	if got := describeQuestions(found, "questions"); gotHeads != heads || got != questions {
		w.T.Errorf("%d heads and questions %q, want %d and %q", gotHeads, got, heads, questions)
	}
}

// correctRoll changes a home's area, and brings the change into a published roll.
func (w *households) correctRoll(vote string, home int) {
	w.T.Helper()
	w.Do("PATCH", w.clerk, staffHomes+w.home(home), object{"area_m2": 71, "reason": "实测"}).Want(200)
	path := staffMotion(vote) + "/roll-corrections"
	proposed := w.Post(w.clerk, path, object{"property_ids": []string{w.home(home)}, "reason": "面积有误"}).Want(201)
	w.Post(w.Staff("street", apitest.Street), path+"/"+proposed.Text("id")+"/apply", nil).Want(200)
}

func TestTheListAloneDecidesTheHeadsWhereItIsPlain(t *testing.T) {
	t.Parallel()
	const coop = "金试县供销合作社"
	number := "," + inventedPerson("甲").document()
	other := "," + inventedPerson("乙").document()
	for name, c := range map[string]struct {
		entries   []string
		heads     int
		questions string
	}{
		"a co-operative with six of nine homes is one of four heads": {
			[]string{coop, coop, "周试兰", coop, coop, "吴试明", coop, coop, "郑试华"}, 4, ""},
		"its code on one home is enough": {[]string{coop, coop + ",91350100M000100Y43", coop}, 1, ""},
		"two codes are two organisations, and a home without one is asked about": {
			[]string{coop + ",91350100M000100Y43", coop + ",91110108551385082Q", coop}, 3, "same_owner 201 301 401"},
		"one number under four names is four heads": {
			[]string{"周试兰" + number, "吴试明" + number, "郑试华" + number, "王试英" + number}, 4, "same_owner 201 301 401 501"},
		"a name with two numbers is two people": {[]string{"周试兰" + number, "周试兰" + other}, 2, ""},
		"a name that lacks a number is asked about": {
			[]string{"周试兰" + number, "周试兰" + number, "周试兰"}, 2, "same_owner 201 301 401"},
		"nobody is asked where a co-owner keeps the homes apart": {[]string{"周试兰、吴试明", "周试兰"}, 2, ""},
		"the same couple is asked about":                         {[]string{"周试兰、吴试明", "吴试明、周试兰"}, 2, "same_owner 201 301"},
		"masked names are never asked about":                     {[]string{"周*兰", "周*兰", "吴**", "吴**"}, 4, ""},
		"a number joins a masked name to the name that it fits, and to no other": {
			[]string{"周*兰" + number, "周试兰" + number, "吴**" + number}, 2, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				w, _ := importNames(h, c.entries...)
				w.wantRoll(c.heads, c.questions)
			})
		})
	}
}

func TestAnOwnersVoteWaitsForTheAnswersOfItsRollAndPrintsThem(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		names := []string{"周试兰", "周试兰", "周试兰", "吴试明", "全体业主"}
		w, _ := importNames(h, names...)
		w.put("变迁里", nil) // a poll asks nothing
		vote := w.draftVote()
		refused := w.Post(w.clerk, staffMotion(vote)+"/publish", nil).Code(409, "roll_undecided")
		wantText(t, "the refusal", describeQuestions(refused, "questions"), "common_room 601 same_owner 201 301 401")

		w.answerRoll("same_owner", true, 0, 3).Code(422, "invalid_request")
		w.answerRoll("same_owner", true, 0).Code(422, "invalid_request")
		w.answerRoll("common_room", true, 3).Code(422, "invalid_request")
		w.answerRoll("is_owner", false, 3).Code(422, "invalid_request")
		w.answerRoll("same_owner", true, 0, 1).Want(200)
		w.wantRoll(4, "common_room 601 same_owner 201 401")
		for range 2 {
			w.answerRoll("same_owner", false, 0, 2).Want(200)
			w.answerRoll("common_room", true, 4).Want(200)
		}
		w.sendNames("", names...).Want(201)
		w.wantRoll(3, "")
		wantText(t, "the answers", describeQuestions(w.Get(w.clerk, w.rollAnswersPath()).Want(200), "answers"),
			"common_room 601 true same_owner 201 301 true same_owner 201 401 false")
		if n := w.count("SELECT COUNT(*) FROM audit_log WHERE action LIKE '%.answer_roll'"); n != 4 {
			t.Errorf("%d answers are logged", n)
		}
		w.Post(w.clerk, staffMotion(vote)+"/publish", nil).Want(200)

		w.answerRoll("same_owner", false, 0, 1).Want(200)
		w.answerRoll("common_room", false, 4).Want(200)
		w.wantRoll(5, "same_owner 301 401")
		w.second = w.Staff("street", apitest.Street)
		for _, proposal := range w.wantProposals(vote, "move", "add") {
			w.Post(w.second, proposal+"/refuse", object{"reason": "原来的确认无误"}).Want(200)
		}
		w.setArea(w.clerk, 1, 71)
		w.applyProposals(vote, "area")
		if n := len(w.voters(vote)); n != 3 {
			t.Errorf("the published vote has %d heads", n)
		}
		w.sealWith(vote, "agree", "agree", "agree")
		w.verifyResult(vote, "属于同一业主的房屋：共2套", "为公共用房的房屋：共1套")
	})
}

func TestAnAnswerCoversOnlyTheHomesAndOwnersThatWereAskedAbout(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, _ := importNames(h, "周试兰", "周试兰", "周试兰", "吴试明")
		both := []object{w.rollAnswer("same_owner", true, 0, 1), w.rollAnswer("same_owner", false, 2)}
		w.Post(w.clerk, w.rollAnswersPath(), object{"answers": both}).Want(200)
		w.wantRoll(3, "")
		w.transfer(1, "", "甲")
		w.wantRoll(4, "")
		w.sendNames("?replace=true&reason=new", "周试兰", "测试甲", "周试兰", "周试兰").Want(201)
		w.wantRoll(4, "same_owner 201 401 501")

		w.answerRoll("same_owner", true, 0, 2, 3).Want(200)
		w.wantRoll(2, "")
		for home, p := range map[int]inventedPerson{0: "乙", 2: "丙"} {
			w.correct(home, "", object{"id": w.owner(home), "document": p.document()})
		}
		w.wantRoll(3, "")
		w.answerRoll("same_owner", true, 0, 2, 3).Code(422, "invalid_request")
	})
}

func TestAVoteOfAnEarlierReleaseKeepsItsHeadsThroughACorrection(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, _ := importNames(h, "金试县粮食局", "金试县供销合作社", "周试兰")
		vote := w.openVote()
		// As 0.7.0 left it: two heads of one organisation, and no basis.
		w.exec("DELETE FROM roll_bases")
		w.correct(1, "", object{"id": w.owner(1), "name": "金试县粮食局"})
		w.wantProposals(vote)
		w.correctRoll(vote, 1)
		if n := len(w.voters(vote)); n != 3 {
			t.Errorf("the running vote has %d heads", n)
		}
		w.wantRoll(2, "")
	})
}
