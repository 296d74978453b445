package doors

import (
	"cmp"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/reach"
)

func TestEachVoterHasOneNextAction(t *testing.T) {
	now := time.Date(2026, 10, 12, 2, 0, 0, 0, time.UTC)
	ago := func(hours time.Duration) time.Time { return now.Add(-hours * time.Hour) }
	type facts = contactFacts
	const unserved = vote.Unserved
	due := reach.CallState{Due: true}
	unanswered := reach.CallState{Due: true, Outcome: model.CallNoAnswer, At: ago(3)}
	declined := reach.CallState{Outcome: model.CallDeclined, At: ago(3)}
	wantsPaper := reach.CallState{Outcome: model.CallWantsPaper, At: ago(3), PaperWantedAt: ago(3)}
	for _, c := range []struct {
		name  string
		facts facts // of an open vote and a served voter, unless they say otherwise
		want  Action
	}{
		{"who took part is left alone", facts{tookPart: true, call: wantsPaper}, NoAction},
		{"an entered paper is finished", facts{paperWaiting: true, call: wantsPaper}, CheckPaper},
		{"also while counting", facts{status: model.StatusCounting, paperWaiting: true}, CheckPaper},
		{"nobody is served after the close", facts{status: model.StatusCounting, service: unserved}, NoAction},
		{"a sealed vote leaves no work", facts{status: model.StatusClosed, paperWaiting: true}, NoAction},
		{"nor does a cancelled one", facts{status: model.StatusCancelled, service: unserved}, NoAction},

		{"a wanted paper is brought", facts{call: wantsPaper}, BringPaper},
		{"also to who had one before", facts{call: wantsPaper, paperAt: ago(4)}, BringPaper},
		{"but only once", facts{call: wantsPaper, paperAt: ago(2)}, Wait},

		{"a resident is served at the door", facts{service: unserved, hasAddress: true, call: due}, DeliverBallot},
		{"also before voting opens", facts{status: model.StatusScheduled, service: unserved}, DeliverBallot},
		{"also after declining", facts{service: unserved, call: declined}, DeliverBallot},
		{"one vain visit is not enough", facts{service: unserved, visit: model.NobodyHome, vainVisits: 1}, DeliverBallot},
		{"two are", facts{service: unserved, visit: model.NobodyHome, vainVisits: 2}, Announce},
		{"unless somebody was met since", facts{service: unserved, visit: model.MetOwner, vainVisits: 2}, DeliverBallot},
		{"a form that was left is no service yet", facts{service: unserved, visit: model.LeftForm}, RecordHandover},
		{"who refuses at the door is announced", facts{service: unserved, visit: model.Refused}, Announce},
		{"who has moved gets a letter", facts{service: unserved, visit: model.MovedAway, hasAddress: true}, MailBallot},
		{"so does who lives elsewhere", facts{service: unserved, livesElsewhere: true, hasAddress: true}, MailBallot},
		{"a returned letter is not sent again",
			facts{service: unserved, livesElsewhere: true, hasAddress: true, letterReturned: true}, Announce},
		{"a call comes before the announcement", facts{service: unserved, livesElsewhere: true, call: due}, Telephone},
		{"but only one", facts{service: unserved, livesElsewhere: true, call: unanswered}, Announce},

		{"nobody is reminded before voting opens", facts{status: model.StatusScheduled, call: due}, Wait},
		{"a served voter is called when due", facts{hasNumber: true, call: unanswered}, Telephone},
		{"so is an announced one", facts{service: vote.Announced, hasNumber: true, call: due}, Telephone},
		{"and not before", facts{hasNumber: true}, Wait},
		{"a paper gets three days", facts{call: due, paperAt: ago(71)}, Wait},
		{"and no more", facts{call: due, paperAt: ago(72)}, Telephone},
		{"so does a talk at the door", facts{call: due, visit: model.MetOwner, visitAt: ago(71)}, Wait},
		{"who declined is not reminded", facts{hasNumber: true, call: declined}, NoAction},
		{"nor is who refused", facts{call: due, visit: model.Refused}, NoAction},
		{"without a number the door reminds", facts{}, RemindAtDoor},
		{"an empty door rests for a day", facts{visit: model.NobodyHome, visitAt: ago(23)}, Wait},
		{"and then comes again", facts{visit: model.NobodyHome, visitAt: ago(24)}, RemindAtDoor},
		{"nobody visits who lives elsewhere", facts{livesElsewhere: true}, Wait},
		{"or has moved", facts{visit: model.MovedAway, visitAt: ago(99)}, Wait},
	} {
		c.facts.status = cmp.Or(c.facts.status, model.StatusOpen)
		c.facts.service = cmp.Or(c.facts.service, vote.Served)
		if got := decideAction(c.facts, now); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
