package vote

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func onSheet(number int, e Entry) Entry {
	e.Sheet = number
	return e
}

func invalid(reason string) Entry { return Entry{Channel: Paper, Choice: Invalid, Reason: reason} }
func choose(v int) Entry          { return Entry{Channel: Paper, Kind: Choose, Confirms: v} }

func neither(v int) Entry {
	return Entry{Channel: Paper, Kind: Neither, Confirms: v, Choice: Invalid, Reason: Spoiled}
}

func TestWhichOfSeveralSheetsCounts(t *testing.T) {
	yes, no := paper(Agree), onSheet(2, paper(Oppose))
	withItem := onSheet(2, yes)
	withItem.Items = "lift"
	accepted := paper(Agree)
	accepted.Accepted = true
	for _, c := range []struct {
		name                           string
		entries                        []Entry
		current, conflict, unconfirmed int
	}{
		{"an invalid sheet leaves the valid one", []Entry{yes, onSheet(2, invalid("not_owner"))}, 1, 0, 0},
		{"the owner comes before her agent", []Entry{yes, onSheet(2, agent(Oppose))}, 1, 0, 0},
		{"the agent comes before a tenant", []Entry{agent(Agree), tenant(no)}, 1, 0, 0},
		{"a paper comes before an accepted answer", []Entry{accepted, no}, 2, 0, 0},
		{"an owner's accepted answer comes before a tenant", []Entry{accepted, tenant(no)}, 1, 0, 0},
		{"a spoiled sheet comes before an unsigned one", []Entry{invalid("unsigned"), onSheet(2, invalid(Spoiled))}, 2, 0, 0},
		{"equal sheets need no decision", []Entry{yes, onSheet(2, yes)}, 1, 0, 0},
		{"differing sheets wait", []Entry{yes, no}, 1, 2, 0},
		{"other items are a difference", []Entry{yes, withItem}, 1, 2, 0},
		{"the owner's sheet ends a difference between tenants", []Entry{tenant(yes), tenant(no), onSheet(3, yes)}, 3, 0, 0},
		{"the chosen sheet counts", []Entry{yes, no, choose(2)}, 2, 0, 0},
		{"if neither is later, the ballot is invalid", []Entry{yes, no, neither(2)}, 3, 0, 0},
		{"a third sheet reopens the decision", []Entry{yes, no, choose(2), onSheet(3, yes)}, 1, 4, 0},
		{"a sheet of a lower rank does not", []Entry{yes, no, choose(2), onSheet(3, agent(Agree))}, 2, 0, 0},
		{"a sheet that is checked after the decision reopens it",
			[]Entry{yes, no, onSheet(3, twice(Abstain)), choose(2), check(3)}, 1, 3, 0},
		{"a correction may make a sheet invalid", []Entry{yes, no, invalid("forged")}, 2, 0, 0},
		{"a retraction leaves the other sheet", []Entry{yes, no, neither(2), retract(1)}, 2, 0, 0},
		{"each sheet waits for its own check", []Entry{twice(Agree), onSheet(2, twice(Agree)), check(1)}, 1, 0, 2},
		{"a late sheet does not hide one that lacks its line", []Entry{late(invalid(Late)), late(no)}, 0, 0, 2},
		{"a sheet that loses its line leaves the other", []Entry{yes, no, choose(1), strike(1)}, 2, 0, 1},
		{"a phone ballot ends the difference", []Entry{yes, no, phone(Abstain)}, 3, 0, 0},
		{"against a phone, the differing sheet is the conflict", []Entry{phone(Oppose), yes, no}, 1, 2, 0},
		{"the sheet that the owner prefers to her phone counts", []Entry{phone(Abstain), yes, no, owner(3)}, 3, 0, 0},
		{"an invalid sheet does not reopen a conflict", []Entry{phone(Oppose), yes, keep(2), onSheet(2, invalid(Late))}, 1, 0, 0},
		{"a tenant's sheet is no conflict for the owner's phone", []Entry{phone(Agree), tenant(no)}, 1, 0, 0},
		{"a tenant's phone returns if the owner's sheet is invalid",
			[]Entry{tenant(phone(Agree)), tenant(yes), no, onSheet(2, invalid("forged"))}, 1, 0, 0},
		{"a dispute suspends the difference", []Entry{yes, no, dispute(), choose(2)}, 3, 0, 0},
		{"its withdrawal brings the difference back", []Entry{yes, no, dispute(), withdraw(3)}, 1, 2, 0},
	} {
		l := Replay(versions(c.entries))
		got := [3]int{l.Current().Version, l.OpenConflict().Version, l.Unconfirmed().Version}
		if want := [3]int{c.current, c.conflict, c.unconfirmed}; got != want {
			t.Errorf("%s: counted, conflicting and pending are %v, want %v", c.name, got, want)
		}
	}
}

func TestTheOrderOfSheetsChangesNothing(t *testing.T) {
	kinds := []Entry{paper(Agree), paper(Oppose), agent(Agree), agent(Oppose), tenant(paper(Agree)), tenant(paper(Oppose)),
		invalid(Spoiled), invalid("not_owner"), invalid("unsigned"), late(invalid(Late))}
	outcome := func(sheets []Entry) (counted Entry, differing int) {
		sheets = versions(slices.Clone(sheets))
		for i := 1; i < len(sheets); i++ {
			sheets[i].Sheet = i + 1
		}
		l := Replay(sheets)
		if differing = len(l.DifferingSheets()); differing > 0 {
			return Entry{}, differing
		}
		counted = l.Current()
		counted.Version = 0
		counted.Sheet = 0
		return counted, 0
	}
	rapid.Check(t, func(t *rapid.T) {
		sheets := rapid.SliceOfN(rapid.SampledFrom(kinds), 2, 5).Draw(t, "sheets")
		counted, differing := outcome(sheets)
		if other, n := outcome(rapid.Permutation(sheets).Draw(t, "shuffled")); other != counted || n != differing {
			t.Fatalf("%+v with %d differing, but %+v with %d", counted, differing, other, n)
		}
	})
}

func TestACopyOfALedgerDoesNotShareItsSheets(t *testing.T) {
	l := Replay(versions([]Entry{paper(Agree), onSheet(2, twice(Oppose))}))
	preview := l
	preview.Apply(Entry{Version: 3, Confirms: 2})
	if preview.Unconfirmed().Version != 0 || l.Unconfirmed().Version != 2 {
		t.Errorf("the copy waits for %d, the original for %d", preview.Unconfirmed().Version, l.Unconfirmed().Version)
	}
}
