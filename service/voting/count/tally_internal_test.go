package count

import (
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

func TestEachChoiceIsSummedOverStairwellsAndChannels(t *testing.T) {
	var tally Tally
	for i, choice := range []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain, vote.Invalid} {
		heads := int64(i + 1)
		tally.addRow(tallyRow{Unit: "1", Channel: vote.Online, Choice: choice, Count: vote.Count{Heads: heads, Area: 100}})
		tally.addRow(tallyRow{Unit: "2", Channel: vote.Paper, Choice: choice, Count: vote.Count{Heads: 10, Area: 2000}})
	}
	want := vote.Totals{
		Roll:    vote.Count{Heads: 50, Area: 8400},
		Agree:   vote.Count{Heads: 11, Area: 2100},
		Oppose:  vote.Count{Heads: 12, Area: 2100},
		Abstain: vote.Count{Heads: 13, Area: 2100},
		Invalid: vote.Count{Heads: 14, Area: 2100},
	}
	if tally.Totals != want {
		t.Errorf("got %+v, want %+v", tally.Totals, want)
	}
}

func TestOnlyAnOwnersInvalidBallotIsDisputable(t *testing.T) {
	for reason, want := range map[model.InvalidReason]int64{
		model.InvalidSpoiled:     1,
		model.InvalidDisputed:    1,
		model.InvalidUnsigned:    0,
		model.InvalidNotOwner:    0,
		model.InvalidNoAuthority: 0,
		model.InvalidLate:        0,
		model.InvalidForged:      0,
	} {
		var tally Tally
		tally.addRow(tallyRow{Choice: vote.Invalid, InvalidReason: reason, Count: vote.Count{Heads: 1}})
		if got := tally.Totals; got.Invalid.Heads != 1 || got.Disputable.Heads != want {
			t.Errorf("%s: %+v", reason, got)
		}
	}
}
