package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestALiftsNextStepsStayOnItsPage(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		page := l.Get(l.clerk, l.at("/page")).Want(200)
		if want := "/lifts/" + l.unit + "?plan=" + l.plan + "&do=post_publicity"; page.Text("way", "next", "link") != want {
			t.Errorf("the publicity is at %s, want %s", page.Text("way", "next", "link"), want)
		}
		if page.Number("vote_result", "agree_heads") != 6 || page.Number("vote_result", "roll_heads") != 6 {
			t.Errorf("the vote's result is %v", page.At("vote_result"))
		}
	})
}

func TestANoteOnAProvenStepStoresNoDate(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, sixOf(50_000)...)
		record := l.recordOutside("lift").Text("id")
		shown := l.readLiftPart(l.plan, "steps")
		l.Put(l.clerk, l.at("/steps/vote"), fields{"note": "原件在社区", "begun_on": shown.Text("items", 2, "begun_on"),
			"done_on": shown.Text("items", 2, "done_on")}).Want(200)
		recorder{l.street, l.colleague}.takeBack(record)
		if steps := l.readLiftPart(l.plan, "steps").Has("原件在社区"); steps.Text("items", 2, "status") == "done" {
			t.Errorf("the vote stays done without its record: %v", steps.At("items", 2))
		}
	})
}
