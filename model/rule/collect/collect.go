// Package collect computes what a collection (筹资) asks of each home, and compares what homes are asked for with what
// came: 应收, 已收, 还差 and the share that is paid (出资率).
package collect

import (
	"cmp"
	"errors"
	"math/big"

	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// Basis says whether a collection's amount is per home, per m², or a total shared by area.
type Basis string

// The ways to compute what a collection (筹资) asks of each home: a fixed amount per home, a price per square metre, or a
// total divided by floor area.
const (
	PerHome     Basis = "per_home"
	PerM2       Basis = "per_m2"
	TotalByArea Basis = "total_by_area"
)

// Whole is 100 % in hundredths of a percent.
const Whole = 10_000

// OneM2 is one square metre in units of quantity.Area (0.01 m²).
const OneM2 = 100

// OneYuan is a yuan in fen.
const OneYuan quantity.Fen = 100

// Errors from computing what a collection (筹资) asks of each home (see Ask).
var (
	ErrAreaUnknown = errors.New("the area of a home is unknown")
	ErrTooLarge    = errors.New("the amounts add up to more than can be booked")
)

// Ask returns the amount that a collection (筹资) asks of each home. Each amount is a multiple of unit, which is one fen
// or one yuan. If the argument amount is a total to be shared, it must be a multiple of unit too. An unknown floor area
// is passed as 0. Callers include exempt homes in areas, and set those homes' amounts to 0 afterwards, so that an
// exemption does not raise the other homes' amounts.
//
// Choice: a price per m² is rounded half up; a total is shared by largest remainder.
func Ask(basis Basis, amount, unit quantity.Fen, areas []quantity.Area) ([]quantity.Fen, error) {
	weights := make([]int64, len(areas))
	for i, area := range areas {
		if basis == PerHome {
			area = OneM2
		}
		if area <= 0 {
			return nil, ErrAreaUnknown
		}
		weights[i] = int64(area)
	}
	if basis == TotalByArea && len(areas) > 0 {
		parts, err := share.Apportion(amount/unit, weights)
		for i := range parts {
			parts[i] *= unit
		}
		return parts, err
	}
	asked, room := make([]quantity.Fen, len(areas)), quantity.MaxFen
	for i, weight := range weights {
		if amount > room*OneM2/quantity.Fen(weight) {
			return nil, ErrTooLarge
		}
		asked[i] = (amount*quantity.Fen(weight) + unit*OneM2/2) / (unit * OneM2) * unit
		room -= asked[i]
	}
	return asked, nil
}

// Rate is the price per floor area in a collection (筹资), expressed as Amount ÷ Area. It is either the price of one m²,
// or the total amount over the area of all homes.
type Rate struct {
	Amount quantity.Fen
	Area   quantity.Area
	Unit   quantity.Fen // the rounding unit of a home's amount
}

// Apply returns the amount that a home is asked to pay at this rate after its floor area was corrected, rounded half
// up. It reports false for an unknown area, and for an amount above quantity.MaxFen.
//
// Choice: if the collection divides a fixed total among the homes, a corrected area does not cause a new division. So
// no other home's amount changes.
func (r Rate) Apply(area quantity.Area) (quantity.Fen, bool) {
	if area <= 0 || r.Area <= 0 {
		return 0, false
	}
	fen := big.NewInt(int64(r.Amount))
	fen.Mul(fen, big.NewInt(int64(area)))
	divisor := int64(r.Area) * int64(r.Unit)
	fen.Add(fen, big.NewInt(divisor/2))
	fen.Div(fen, big.NewInt(divisor))
	fen.Mul(fen, big.NewInt(int64(r.Unit)))
	if fen.Cmp(big.NewInt(int64(quantity.MaxFen))) > 0 {
		return 0, false
	}
	return quantity.Fen(fen.Int64()), true
}

// Progress compares the amounts that a collection asked for with the amounts paid.
type Progress struct {
	Dues
	HomesAsked, HomesPaid int
}

// Add adds one home to the totals.
func (p *Progress) Add(home Dues) {
	p.Dues = p.Plus(home)
	if home.Asked > 0 {
		p.HomesAsked++
		if home.Open == 0 {
			p.HomesPaid++
		}
	}
}

// Share returns the paid fraction of the amount asked (出资率), in hundredths of a percent. It is rounded down, so that a
// missed target never looks reached.
func (p Progress) Share() int {
	if p.Asked == 0 {
		return 0
	}
	return int(p.Counted() * Whole / p.Asked)
}

// Meets reports whether the paid fraction of the amount that a collection asked for has reached target, which is in
// hundredths of a percent. A target of 0 means that everything must be paid.
func (p Progress) Meets(target int) bool {
	return p.Share() >= cmp.Or(target, Whole)
}

// PublicTenths returns how much of a collection (筹资) has been paid, as shown to residents: in whole tenths, at most
// nine. shown is false if the collection covers fewer than ten homes.
//
// Choice: the figure is coarse on purpose. Residents also see the total received, so an exact fraction would reveal the
// total asked. By comparing that with what all homes together would pay, they could work out the floor area of a home
// that is exempt from paying.
func (p Progress) PublicTenths(homesInScope int) (tenths int, shown bool) {
	if homesInScope < 10 {
		return 0, false
	}
	return min(p.Share()*10/Whole, 9), true
}
