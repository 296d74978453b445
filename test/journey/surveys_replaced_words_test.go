package journey

import (
	"fmt"
	"testing"
)

const canopyRemark = "单元门口的雨棚坏了"

func TestARelativesUnreadWordsStayWhenTheOwnerAnswers(t *testing.T) {
	t.Parallel()
	complains := object{"s": "dissatisfied", "t": canopyRemark}
	content := object{"s": "satisfied"}
	ways := map[string]func(d *remarkDesk, home int, relation string, answers object){
		"phone": func(d *remarkDesk, home int, relation string, answers object) {
			token := d.bind(fmt.Sprint(relation, home), d.home(home), relation)
			d.Put(token, "/api/v1/surveys/"+d.id+"/response", object{"answers": answers}).Want(200)
		},
		"paper": func(d *remarkDesk, home int, relation string, answers object) {
			d.Put(d.clerk, staffAPI+"surveys/"+d.id+"/responses/"+d.home(home),
				object{"visit": "answered", "relation": relation, "answers": answers}).Want(200)
		},
		"accepted": func(d *remarkDesk, home int, relation string, answers object) {
			d.decide("accept", "accepted", d.arrive(home, object{"relation": relation}).fill(d.id, answers))
		},
		"verified later": func(d *remarkDesk, home int, relation string, answers object) {
			d.arrive(home, object{"relation": relation}).fill(d.id, answers).beDecided("verify", nil)
		},
	}
	for name, relative := range ways {
		t.Run(name, func(t *testing.T) {
			eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
				home := 0
				for _, owner := range ways {
					relative(d, home, "family", complains)
					owner(d, home, "owner", content)
					d.wantTasks("survey_remarks", "1")
					list := d.list()
					wantAt(t, list, 0.0, "dissatisfied")
					wantAt(t, list, 1.0, "unread")
					wantAt(t, list, true, "items", home, "replaced")
					wantAt(t, list, canopyRemark, "items", home, "words", 0)
					filed := d.makeCase(home)
					d.Get(d.community, cases+filed).Want(200).Has(canopyRemark)
					wantAt(t, d.list(), filed, "items", home, "complaint_id")
					d.wantTasks("survey_remarks", "0")
					home++
				}
			})
		})
	}
}

func TestTheUnreadWordsOfADangerStayItsTaskWhenTheyAreReplaced(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		relative := d.bind("relative", d.home(0), "family")
		d.write(relative, gasRemark)
		d.typeRemark(0, "owner", roofRemark)
		wantAt(t, d.list().Has(gasRemark).Lacks("erased_dangers"), true, "items", 0, "task")
		wantAt(t, d.list(), 1.0, "dissatisfied")
		d.wantDangerTasks("1")
		filed := d.report(relative, gasRemark)
		wantAt(t, d.list(), filed, "items", 0, "complaint_id")
		d.wantDangerTasks("0")
	})
}

func TestWordsThatWereReadOrRepeatedAreNotListedAgain(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(0), "owner")
		d.typeRemark(0, "family", canopyRemark)
		d.write(owner, canopyRemark)
		wantAt(t, d.list(), 1.0, "total")
		d.markRead(d.list())
		d.write(owner, roofRemark)
		d.list().Has(roofRemark).Lacks(canopyRemark)

		shown := d.list()
		d.write(owner, "都好了")
		d.markRead(shown) // from the page that still showed the roof
		wantAt(t, d.list(), 2.0, "total")
		wantAt(t, d.list(), 1.0, "unread")
	})
}

func TestReplacedWordsReturnOnceWithTheirAnswerAndGoWithTheirAuthor(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		relative := d.bind("relative", d.home(0), "family")
		d.write(relative, canopyRemark)
		d.typeRemark(0, "owner", roofRemark)
		d.Put(d.clerk, staffAPI+"surveys/"+d.id+"/responses/"+d.home(0), object{"take_back": true}).Want(200)
		wantAt(t, d.list().Has(canopyRemark).Lacks("replaced"), 1.0, "unread")

		d.Put(d.bind("owner", d.home(0), "owner"), "/api/v1/surveys/"+d.id+"/response", object{"answers": object{"s": "satisfied"}}).Want(200)
		d.wantTasks("survey_remarks", "1")
		d.Do("DELETE", relative, "/api/v1/me", nil).Want(204)
		d.list().Lacks(canopyRemark)
		d.wantTasks("survey_remarks", "0")
	})
}
