package settle

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"gongdi/model/quantity"
)

type (
	fens     = []quantity.Fen
	bySource = map[string]quantity.Fen
)

// homes signed for 60,000, 90,000 and 150,000.
func homes(paid ...quantity.Fen) (out []Party) {
	for i, share := range (fens{60_000, 90_000, 150_000}) {
		out = append(out, Party{Share: share, Paid: paid[i], Received: bySource{"cash": paid[i]}})
	}
	return out
}

func subsidy(fen quantity.Fen, recalled bool) Party {
	return Party{Outside: true, Recalled: recalled, Paid: fen, Received: bySource{"fiscal": fen}}
}

func TestSettle(t *testing.T) {
	paid := func() []Party { return homes(60_000, 90_000, 150_000) }
	labour := func(fen quantity.Fen) []Party {
		all := paid()
		all[0].InKind = fen
		return all
	}
	cash := func(fen quantity.Fen) bySource { return bySource{"cash": fen} }
	for _, c := range []struct {
		name     string
		account  Account
		balances fens
	}{
		{"a surplus goes back", Account{cash(270_000), 0, true, paid()}, fens{-6_000, -9_000, -15_000}},
		{"an overrun is shared", Account{cash(300_000), 20_000, true, paid()}, fens{4_000, 6_000, 10_000}},
		{"giving up shares what was spent", Account{cash(60_000), 0, true, paid()}, fens{-48_000, -72_000, -120_000}},
		{"who never paid owes a part", Account{cash(60_000), 0, true, homes(60_000, 90_000, 0)},
			fens{-48_000, -72_000, 30_000}},
		{"homes advance the subsidy", Account{cash(300_000), 100_000, true, paid()}, fens{20_000, 30_000, 50_000}},
		{"a late subsidy goes to them",
			Account{cash(400_000), 0, true, append(homes(80_000, 120_000, 200_000), subsidy(80_000, false))},
			fens{-16_000, -24_000, -40_000, 0}},
		{"an unspent subsidy goes back to its giver",
			Account{bySource{"cash": 60_000, "fiscal": 10_000}, 0, true, append(paid(), subsidy(80_000, true))},
			fens{-48_000, -72_000, -120_000, -70_000}},
		{"no home gets more than it paid", Account{cash(50_000), 0, true, append(paid(), subsidy(80_000, false))},
			fens{-60_000, -90_000, -150_000, -30_000}},
		{"without an agreement payments weigh", Account{cash(10_000), 0, false, homes(30_000, 10_000, 0)},
			fens{-22_500, -7_500, 0}},
		{"and nobody owes more", Account{cash(10_000), 90_000, false, homes(30_000, 10_000, 0)}, fens{0, 0, 0}},
		{"labour is paid and cost", Account{cash(260_000), 0, true, labour(10_000)}, fens{-6_000, -9_000, -15_000}},
		{"labour is not refunded", Account{cash(216_000), 0, true, labour(60_000)}, fens{0, -9_000, -15_000}},
		{"an odd fen goes by remainder", Account{cash(300_000), 1, true, paid()}, fens{0, 0, 1}},
	} {
		r, err := Settle(c.account)
		for i := range r.Parts {
			r.Parts[i] -= c.account.Parties[i].Paid
		}
		if err != nil || !slices.Equal(r.Parts, c.balances) {
			t.Errorf("%s: %v, %v; want %v", c.name, r.Parts, err, c.balances)
		}
	}
}

func TestPayable(t *testing.T) {
	for _, c := range []struct {
		name      string
		claims    []Claim
		available quantity.Fen
		want      fens
	}{
		{"all get one fraction", []Claim{{48_000, 0}, {72_000, 0}, {-30_000, 0}}, 90_000, fens{36_000, 54_000, 0}},
		{"the first came first", []Claim{{12_000, 36_000}, {72_000, 0}}, 54_000, fens{0, 54_000}},
		{"the second came first", []Claim{{48_000, 0}, {18_000, 54_000}}, 36_000, fens{36_000, 0}},
		{"who got too much waits", []Claim{{10, 90}, {100, 0}, {100, 0}}, 30, fens{0, 15, 15}},
		{"bills come first", []Claim{{10, 5}}, -3, fens{0}},
		{"no more than the claim", []Claim{{10, 5}, {7, 0}}, 100, fens{10, 7}},
	} {
		if got, err := Payable(c.claims, c.available); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, %v; want %v", c.name, got, err, c.want)
		}
	}
}

func draw(t *rapid.T, most quantity.Fen) quantity.Fen {
	return quantity.Fen(rapid.Int64Range(0, int64(most)).Draw(t, "fen"))
}

func TestTheOrderOfRefundsChangesNoTotal(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		claims, available := make([]Claim, 1+draw(t, 7)), draw(t, 3000)
		for i := range claims {
			claims[i] = Claim{Open: draw(t, 1000)}
		}
		want, err := Payable(claims, available)
		if err != nil {
			t.Fatal(err)
		}
		for range 12 {
			i := rapid.IntRange(0, len(claims)-1).Draw(t, "claim")
			fen := draw(t, want[i])
			claims[i] = Claim{claims[i].Open - fen, claims[i].Refunded + fen}
			want[i], available = want[i]-fen, available-fen
			if got, err := Payable(claims, available); err != nil || available < 0 || !slices.Equal(got, want) {
				t.Fatalf("%v of %d, %v; want %v", got, available, err, want)
			}
		}
	})
}

func TestPaidBalancesEmptyTheAccount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := Account{InForce: draw(t, 1) == 1, Unpaid: draw(t, 500), Parties: make([]Party, 1+draw(t, 7))}
		held := quantity.Fen(0)
		for i := range a.Parties {
			money, inKind, refunded := draw(t, 1000), draw(t, 300), draw(t, 300)
			a.Parties[i] = Party{Outside: i > 3, Recalled: i%2 == 0, Share: 1 + draw(t, 1000), Paid: money + inKind,
				InKind: inKind, Refunded: refunded, Received: bySource{"cash": money + refunded}}
			held += money
		}
		a.Spent = bySource{"cash": draw(t, held)}
		r, err := Settle(a)
		for i, part := range r.Parts {
			p := a.Parties[i]
			held += part - p.Paid
			if part < p.InKind || part > p.Paid && (p.Outside || !a.InForce) {
				t.Fatalf("%+v bears %d", p, part)
			}
		}
		if err != nil || held+r.Uncovered != r.Spent+a.Unpaid || r.Uncovered < 0 || a.InForce && r.Uncovered != 0 {
			t.Fatalf("%d is left with %+v, %v", held, r, err)
		}
	})
}
