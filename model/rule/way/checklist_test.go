package way_test

import (
	"strings"
	"testing"

	"gongdi/model/rule/way"
)

var prepared = way.Ticks{way.PostNotice: {}}

func TestAVoteWaitsOnceItIsPosted(t *testing.T) {
	if step := (way.Vote{State: way.Open}).Next(); step.Waiting || !strings.HasSuffix(step.Link, "?do=post_notice") {
		t.Errorf("before posting: %+v", step)
	}
	if !(way.Vote{State: way.Open, Ticks: prepared}).Next().Waiting {
		t.Error("a prepared vote does not wait")
	}
}

func TestASurveyWaitsOnceItIsPostedOrAnswered(t *testing.T) {
	if step := (way.Survey{}).Next(); step.Waiting || !strings.HasSuffix(step.Link, "?do=post_notice") {
		t.Errorf("before posting: %+v", step)
	}
	for _, survey := range []way.Survey{{Ticks: way.Ticks{way.PostNotice: {}}}, {HasAnswers: true}} {
		if step := survey.Next(); !step.Waiting || !strings.HasSuffix(step.Link, "?do=enter_papers") {
			t.Errorf("%+v: %+v", survey, step)
		}
	}
}

func TestTheStreetPreparesItsOwnSurvey(t *testing.T) {
	if role := (way.Survey{ByStreet: true}).Next().Role; role != way.Street {
		t.Errorf("it is the task of %s", role)
	}
}

func TestTheStepLeadsToWhatIsLeft(t *testing.T) {
	unserved := []way.BuildingCount{{Building: "2栋", Heads: 5}, {Building: "3栋", Heads: 15}}
	unentered := way.Matters{Open: []way.Matter{{Code: way.PapersUnentered, Count: 4}}}
	warn := func(code string) []way.ChecklistWarning { return []way.ChecklistWarning{{Code: code}} }
	for _, c := range []struct {
		name  string
		state way.VoteState
		work  way.VoteWork
		want  string
	}{
		{"unserved homes come first", way.Open, way.VoteWork{Unserved: unserved, Matters: unentered},
			"上门送票，还有 20 户 /motions/v?do=serve_homes"},
		{"then the papers that came back", way.Open, way.VoteWork{Matters: unentered, Entered: 8}, "录入表决票，还有 4 张 /motions/v?do=enter_papers"},
		{"a missing scan is no step", way.Open, way.VoteWork{Entered: 1, Warnings: warn("papers_without_scan")},
			"收集表决票 /motions/v"},
		{"a doubt is not hidden behind papers that may still come", way.Open, way.VoteWork{Warnings: warn("denial_open")},
			"核实疑问 /doubts"},
		{"an open doubt keeps the seal's button away", way.Counting, way.VoteWork{Warnings: warn("doubt_open")},
			"计票，出结果 /motions/v"},
		{"a spoiled paper does not", way.Counting, way.VoteWork{Entered: 1, Warnings: warn("paper_spoiled")},
			"计票，出结果 /motions/v?do=seal"},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.work.Vote = way.Vote{ID: "v", State: c.state, Ticks: prepared}
			c.work.HasOpened = true
			c.work.Heads = 81
			step := c.work.Next()
			c.work.Checklist().UpdateStep(step)
			if got := step.Title + " " + step.Link; got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func TestAWarningWithoutARemedyIsShownToo(t *testing.T) {
	work := way.VoteWork{Vote: way.Vote{ID: "v", State: way.Open}, Warnings: []way.ChecklistWarning{{Code: "new"}}}
	lines := work.Checklist()
	if last := lines[len(lines)-1]; last.Code != way.ResolveDoubts || last.Warnings[0].Link != "/motions/v" {
		t.Errorf("%+v", last)
	}
}
