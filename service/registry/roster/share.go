package roster

import (
	"math/big"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

var (
	shareHeading = regexp.MustCompile(`份额|比例|占比`)
	shareInText  = regexp.MustCompile(`[0-9]{1,6}/[0-9]{1,6}|[0-9]{1,3}(?:\.[0-9]{1,6})?%|[二三四五六七八九十]分之[一二三四五六七八九]`)
)

// findShares selects the columns that give the co-owners' shares (份额), or else the co-ownership columns (共有情况), which
// may contain them.
func (t *tableReader) findShares() {
	t.shares = slices.DeleteFunc(slices.Clone(t.columns), func(c column) bool { return c.field != share })
	isFigure := func(c column) bool { return shareHeading.MatchString(c.heading) }
	if slices.ContainsFunc(t.shares, isFigure) {
		t.shares = slices.DeleteFunc(t.shares, func(c column) bool { return !isFigure(c) })
	}
}

// readShares returns the ownership shares given in a row, in order. A nil entry stands for a share that could not be
// parsed. A text without figures, such as 一半, is ignored.
func (t *tableReader) readShares(row int) (shares []*big.Rat) {
	for _, column := range t.shares {
		c, _, _ := t.cellAt(row, column.index)
		text := rule.Compact(strings.Join(strings.Fields(c.Text), "、"))
		written := shareInText.FindAllString(text, 20)
		switch {
		case c.Kind == workbook.Date: // the spreadsheet program turned 1/2 into a date
			shares = append(shares, nil)
		case len(written) > 0:
			shares = append(shares, slicex.Map(written, parseShare)...)
		case strings.ContainsAny(text, "0123456789") && shareHeading.MatchString(column.heading):
			var part *big.Rat
			if n, err := c.Hundredths(workbook.Percent, workbook.UnitOf(column.heading, workbook.Percent)); err == nil {
				part = big.NewRat(n, 100_00)
			}
			shares = append(shares, part)
		}
	}
	return shares
}

func parseShare(text string) *big.Rat {
	if whole, part, ok := strings.Cut(text, "分之"); ok {
		digit := func(word string) int64 {
			return int64(strings.Index("零一二三四五六七八九十", word) / len("零"))
		}
		return big.NewRat(digit(part), digit(whole))
	}
	number, percent := strings.CutSuffix(text, "%")
	part, ok := new(big.Rat).SetString(strings.TrimLeft(number, "0"))
	if !ok {
		return nil
	}
	if percent {
		part.Quo(part, big.NewRat(100, 1))
	}
	return part
}

// giveShares assigns the ownership shares to the owners in order, and reports whether the shares were valid. They are
// valid if there is one positive share for each owner and the sum is at most 1; invalid shares are not assigned. A
// single share such as 各50% may stand for all owners' equal shares. If there are no owners or no shares, or every share
// is 100% (joint ownership, 共同共有), it assigns nothing and returns true.
func giveShares(owners []Owner, shares []*big.Rat) bool {
	whole, sum := big.NewRat(1, 1), new(big.Rat)
	if len(owners) == 0 || !slices.ContainsFunc(shares, func(s *big.Rat) bool { return s == nil || s.Cmp(whole) != 0 }) {
		return true
	}
	// one share for all, as in 各50%
	if len(shares) == 1 && shares[0] != nil && shares[0].Cmp(big.NewRat(1, int64(len(owners)))) == 0 {
		shares = slices.Repeat(shares, len(owners))
	}
	for _, s := range shares {
		if s == nil || s.Sign() <= 0 {
			return false
		}
		sum.Add(sum, s)
	}
	if len(shares) != len(owners) || sum.Cmp(whole) > 0 {
		return false
	}
	for i, s := range shares {
		owners[i].ShareNum, owners[i].ShareDen = s.Num().Int64(), s.Denom().Int64()
	}
	return true
}
