package votebody_test

import (
	"encoding/json"
	"maps"
	"testing"

	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
)

// TestResidentsSeeNoSmallChannel nor level of proof, and no channel's choices; the office sees all.
func TestResidentsSeeNoSmallChannel(t *testing.T) {
	heads := func(n int64) vote.Count { return vote.Count{Heads: n} }
	tally := &count.Tally{
		Open: true,
		Channels: []count.Channel{
			{Channel: vote.Online, Totals: vote.Totals{Agree: heads(9)}}, {Channel: vote.Paper,
				Totals: vote.Totals{Oppose: heads(5)}},
			{Channel: vote.Proxy, Totals: vote.Totals{Oppose: heads(1)}},
		},
		Proofs: []count.Proof{{Proof: model.ProofDocument, Count: heads(10)},
			{Proof: model.ProofPaper, Count: heads(5)}},
	}
	hidden := map[string]bool{"paper": true, "proxy": true}
	for _, forResidents := range []bool{true, false} {
		pages := votebody.TallyPages{ForResidents: forResidents}
		answer, err := pages.Answer("m", tally, "")
		if err != nil {
			t.Fatal(err)
		}
		var page struct {
			ByChannel []struct {
				Channel       string          `json:"channel"`
				Withheld      bool            `json:"withheld"`
				Participating json.RawMessage `json:"participating"`
				Oppose        json.RawMessage `json:"oppose"`
			} `json:"by_channel"`
			ByProof []struct {
				Withheld bool `json:"withheld"`
			} `json:"by_proof"`
		}
		if err := json.Unmarshal(answer.Body, &page); err != nil {
			t.Fatal(err)
		}
		for _, channel := range page.ByChannel {
			isSmall := hidden[channel.Channel]
			isTurnoutRight := (string(channel.Participating) == "null") == (isSmall && forResidents)
			isChoiceRight := (string(channel.Oppose) == "null") == (isSmall || forResidents)
			if channel.Withheld != isSmall || !isTurnoutRight || !isChoiceRight {
				t.Errorf("for residents %v: %+v", forResidents, channel)
			}
		}
		if len(page.ByChannel) != 3 || len(page.ByProof) != 2 || page.ByProof[0].Withheld {
			t.Errorf("%s", answer.Body)
		}
	}
}

// TestShortfallBeforeTheSeal is that of the quorum alone: the rest would tell
// how people chose.
func TestShortfallBeforeTheSeal(t *testing.T) {
	tally := &count.Tally{Result: vote.Result{Shortfall: vote.Shortfall{QuorumHeads: 3, QuorumArea: 25050,
		ApprovalHeads: 4, ToPassHeads: 5, Reachable: true}}}
	pages := votebody.TallyPages{}
	answer, err := pages.Answer("m", tally, "")
	if err != nil {
		t.Fatal(err)
	}
	var page struct {
		Shortfall map[string]any `json:"shortfall"`
	}
	if err := json.Unmarshal(answer.Body, &page); err != nil {
		t.Fatal(err)
	}
	want := map[string]any{
		"quorum_heads": 3.0, "quorum_area_m2": 250.5, "approval_heads": nil, "approval_area_m2": nil, "to_pass_heads": nil,
		"to_pass_area_m2": nil, "reachable": nil,
	}
	if !maps.Equal(page.Shortfall, want) {
		t.Errorf("got %v, want %v", page.Shortfall, want)
	}
}
