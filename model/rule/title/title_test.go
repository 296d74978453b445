package title

import (
	"slices"
	"testing"
	"time"

	"gongdi/model/quantity"
)

const (
	before quantity.Date = "2026-05-09"
	theDay quantity.Date = "2026-05-10"
	after  quantity.Date = "2026-05-11"
)

var (
	entered  = Entry{ID: "fact", At: after.Start().Add(time.Hour)}
	sale     = Sale{Entry: entered, On: theDay, Sellers: []string{"甲"}, Buyers: []string{"乙"}, IsWhole: true}
	deaths   = []Death{{Removal: Removal{entered, []string{"seller"}}, On: theDay, Owners: []string{"甲"}}}
	bindings = []Binding{{Account: "seller", OwnerID: "甲", SoldBy: "fact"}, {Account: "unnamed", SoldBy: "fact"},
		{Account: "buyer", OwnerID: "乙", IsActive: true}}
)

func newAct(account string, day quantity.Date) Act {
	return Act{Account: account, On: day, At: day.Start(), NeedsOwner: true}
}

func newSold(change func(*Sale), died ...Death) History {
	changed := sale
	change(&changed)
	return History{Owners: []string{"乙"}, Sales: []Sale{changed}, Bindings: bindings, Deaths: died}
}

func TestCheck(t *testing.T) {
	sold := newSold(func(*Sale) {})
	dead := History{Owners: []string{"甲"}, Deaths: deaths}
	reverted := newSold(func(s *Sale) { s.RevertedOn = after })
	for _, c := range []struct {
		name    string
		history History
		act     Act
		want    Flaw
	}{
		{"a seller signs on the day of the sale", sold, newAct("seller", theDay), ""},
		{"but not after it", sold, newAct("seller", after), Sold},
		{"nor one who was bound under no name", sold, newAct("unnamed", after), Sold},
		{"who may be the co-owner that stays", newSold(func(s *Sale) { s.IsWhole = false }), newAct("unnamed", after), ""},
		{"a gift needs no ownership", sold, Act{Account: "seller", On: after}, ""},
		{"an earlier vote stays the seller's", sold, Act{Account: "seller", On: after, NeedsOwner: true, PublishedAt: new(before.Start())}, ""},
		{"a buyer does not sign before the sale", sold, newAct("buyer", before), NotYetBought},
		{"the buyer could have signed a paper", sold, newAct("", after), ""},
		{"a reverted sale leaves the seller an owner", reverted, newAct("seller", after), ""},
		{"and the buyer none", reverted, newAct("buyer", after), SaleReverted},
		{"also where it took the binding's proof", reverted, newAct("unproven", after), SaleReverted},
		{"a paper of the day of death stands", dead, newAct("", theDay), ""},
		{"nobody could sign the day after", dead, newAct("", after), NobodyLeft},
		{"nor use the account", dead, newAct("seller", after), Dead},
		{"but an heir could sign", History{Owners: []string{"甲"}, Deaths: deaths, Testators: []string{"甲"}}, newAct("", after), ""},
		{"not an earlier owner's heir", History{Owners: []string{"甲"}, Deaths: deaths, Testators: []string{"丁"}}, newAct("", after), NobodyLeft},
		{"and a co-owner", History{Owners: []string{"甲", "丙"}, Deaths: deaths}, newAct("", after), ""},
		{"not who bought later", newSold(func(s *Sale) { s.On = "2026-06-01" }, deaths...), newAct("", after), NobodyLeft},
		{"a buyer's death leaves the seller's vote alone", newSold(func(*Sale) {}, Death{On: theDay, Owners: []string{"乙"}}),
			Act{On: after, NeedsOwner: true, PublishedAt: new(before.Start())}, ""},
		{"an unknown owner is not a dead one", History{}, newAct("", after), ""},
		{"an impostor as an agent", History{Impostors: []Removal{{entered, []string{"x"}}}}, Act{Account: "buyer", Agent: "x"}, Impostor},
	} {
		var got Flaw
		if found := c.history.Check(c.act); found != nil {
			got = found.Flaw
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestOnlyTheOwnersOfTheDayAndTheirHeirsDeny(t *testing.T) {
	sold := newSold(func(*Sale) {})
	inherited := newSold(func(s *Sale) { s.BuyersAreHeirs = true })
	for i, c := range [][2][]string{
		{sold.ListDeniers(newAct("", before)), {"seller", "unnamed"}},
		{sold.ListDeniers(newAct("", after)), {"buyer"}},
		{inherited.ListDeniers(newAct("", before)), {"seller", "unnamed", "buyer"}},
	} {
		if !slices.Equal(c[0], c[1]) {
			t.Errorf("case %d: got %v, want %v", i, c[0], c[1])
		}
	}
}
