package voting

import (
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
)

func TestAChallengeSuspendsTheWinnerAndRevivesNoLoser(t *testing.T) {
	winner := &model.OptionRef{ID: "winner", Version: 1}
	loser := &model.OptionRef{ID: "loser", Version: 1}
	d := Decision{Outcome: vote.Undetermined, signed: vote.Passed, Method: vote.ChooseOne, Options: []count.Option{
		{Option: model.Option{Ref: winner}, Standing: vote.Elected}, {Option: model.Option{Ref: loser}},
	}}
	for ref, want := range map[*model.OptionRef]vote.Outcome{winner: vote.Undetermined, loser: vote.NotPassed} {
		if got := d.OutcomeFor(ref); got != want {
			t.Errorf("%s: got %s, want %s", ref.ID, got, want)
		}
		if got := d.IsSuspendedFor(ref); got != (ref == winner) {
			t.Errorf("%s: suspended is %t", ref.ID, got)
		}
	}
}
