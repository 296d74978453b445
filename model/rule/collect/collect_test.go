package collect

import (
	"errors"
	"slices"
	"testing"

	"gongdi/model/quantity"
)

func TestAsk(t *testing.T) {
	type areas = []quantity.Area
	type fen = []quantity.Fen
	for _, c := range []struct {
		name   string
		basis  Basis
		amount quantity.Fen
		areas  areas
		want   fen
		err    error
	}{
		{"20 yuan per m²", PerM2, 2000, areas{6000, 7855, 9000}, fen{120000, 157100, 180000}, nil},
		{"half a fen is rounded up, less is not", PerM2, 1, areas{150, 149}, fen{2, 1}, nil},
		{"an amount per home needs no area", PerHome, 80000, areas{0, 9000}, fen{80000, 80000}, nil},
		{"a total is shared to the last fen", TotalByArea, 100, areas{50, 50, 50}, fen{34, 33, 33}, nil},
		{"a price per m² needs every area", PerM2, 2000, areas{6000, 0}, nil, ErrAreaUnknown},
		{"a total needs every area", TotalByArea, 2000, areas{6000, 0}, nil, ErrAreaUnknown},
		{"a product does not overflow", PerM2, quantity.MaxFen, areas{1e9}, nil, ErrTooLarge},
		{"the sum is limited too", PerHome, quantity.MaxFen, areas{1, 1}, nil, ErrTooLarge},
	} {
		if got, err := Ask(c.basis, c.amount, 1, c.areas); !slices.Equal(got, c.want) || !errors.Is(err, c.err) {
			t.Errorf("%s: got %v, %v", c.name, got, err)
		}
	}
}

func TestWholeYuanAreRoundedOnceAndAddUpToATotal(t *testing.T) {
	// 1,610.275 and 20.50 yuan.
	perM2, err := Ask(PerM2, 20_50, OneYuan, []quantity.Area{7855, 100})
	if !slices.Equal(perM2, []quantity.Fen{1610_00, 21_00}) || err != nil {
		t.Errorf("per m²: %v, %v", perM2, err)
	}
	once, err := Ask(PerM2, 50, OneYuan, []quantity.Area{20099})
	if !slices.Equal(once, []quantity.Fen{100_00}) || err != nil {
		t.Errorf("100.495 yuan: %v, %v", once, err)
	}
	total, err := Ask(TotalByArea, 100_00, OneYuan, []quantity.Area{50, 50, 50})
	if !slices.Equal(total, []quantity.Fen{34_00, 33_00, 33_00}) || err != nil {
		t.Errorf("a total: %v, %v", total, err)
	}
}

func TestOverpaymentCountsForNoOtherHome(t *testing.T) {
	var p Progress
	for _, home := range [][2]quantity.Fen{{120000, 150000}, {157100, 0}, {180000, 180000}, {0, 0}} {
		p.Add(NewDues(home[0], Takings{Received: home[1]}, 0))
	}
	want := Dues{Asked: 457100, Takings: Takings{Received: 330000}, Overpaid: 30000, Open: 157100}
	if p != (Progress{want, 3, 2}) || p.Share() != 6563 || p.Meets(7000) {
		t.Errorf("got %+v, share %d", p, p.Share())
	}
}

func TestATargetIsMetWhenItIsReached(t *testing.T) {
	if !(Progress{Dues: Dues{Asked: 1e6, Open: 3e5}}).Meets(7000) ||
		(Progress{Dues: Dues{Asked: 1e6, Open: 3e5 + 1}}).Meets(7000) {
		t.Error("the edge is not at 70 %")
	}
	if (Progress{Dues: Dues{Asked: 100, Open: 1}}).Meets(0) || (Progress{}).Meets(0) {
		t.Error("without a target, less than everything was enough")
	}
}

func TestResidentsCannotTellThatAllIsPaid(t *testing.T) {
	all := Progress{Dues: Dues{Asked: 100}}
	if tenths, shown := all.PublicTenths(10); tenths != 9 || !shown {
		t.Errorf("ten homes: %d, %v", tenths, shown)
	}
	if _, shown := all.PublicTenths(9); shown {
		t.Error("shown of nine homes")
	}
}
