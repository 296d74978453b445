package bank

import (
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// amountAt parses the amount of money in a cell. An empty or placeholder cell is 0.
func (t *bankTable) amountAt(r *bankRow, column int) (quantity.Fen, error) {
	if column < 0 || column >= len(r.Cells) || r.Cells[column].IsNothing() {
		return 0, nil
	}
	unit := t.units[column]
	if written := r.Text(unitColumn); written != "" {
		unit = workbook.UnitAbove([]string{"单位:" + written}, workbook.Money).Or(unit)
	}
	fen, err := r.Cells[column].Hundredths(workbook.Money, unit)
	return quantity.Fen(fen), err
}

// referenceOf returns the bank's reference number (流水号) in a cell. whole is false if the spreadsheet stored it as a
// number or date and lost its last digits.
func referenceOf(c workbook.Cell) (reference string, whole bool) {
	if rule.IsBlank(c.Text) {
		return "", true
	}
	typed, whole := c.Typed()
	if !whole || c.HasLostDigits() {
		return "", false
	}
	return strings.TrimLeft(rule.Compact(typed), "'`"), true
}

// isPlaceholder reports whether a reference is a placeholder that banks print instead of a real number: only zeros and
// separators, or eight or more nines.
func isPlaceholder(reference string) bool {
	return strings.Trim(reference, "0-_./") == "" || len(reference) >= 8 && strings.Trim(reference, "9") == ""
}

// joinTexts returns the text of the given columns of a row, joined with spaces.
func joinTexts(r *bankRow, columns ...int) string {
	var words []string
	for _, i := range columns {
		if w := r.At(i).Text; !rule.IsBlank(w) {
			words = append(words, w)
		}
	}
	return rule.Clean(strings.Join(words, " "), longestWords)
}
