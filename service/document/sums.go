package document

import (
	"fmt"
	"strings"

	"gongdi/model/quantity"
)

// ShortYuan is a sum in a table that is printed without its fen if it has none: 12,000, but 62,850.82.
type ShortYuan quantity.Fen

func (y ShortYuan) String() string { return strings.TrimSuffix(quantity.Fen(y).String(), ".00") }

// TenThousandYuan is a sum in a table that is printed in 万元. It is never rounded, so that a column adds up to its
// total: 72.0, but 38.425.
type TenThousandYuan quantity.Fen

const fenInTenThousand = 1_000_000

func (t TenThousandYuan) String() string {
	whole := ShortYuan(t / fenInTenThousand * 100)
	decimals := fmt.Sprintf("%06d", int64(t%fenInTenThousand))
	return whole.String() + "." + decimals[:1] + strings.TrimRight(decimals[1:], "0")
}
