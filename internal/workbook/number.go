package workbook

import (
	"errors"
	"math/big"
	"regexp"
	"strings"

	rule "gongdi/model/rule/roster"
)

// Errors for a cell that cannot be read as a number.
var (
	ErrNumber = errors.New("not a number of at most two decimals")
	ErrComma  = errors.New("a comma that does not separate groups of three digits")
	ErrUnit   = errors.New("a unit that is not understood")
)

// IsNothing reports whether a cell is empty or holds a placeholder for an empty value: /, —, 无, 暂无, NULL. A Fault cell
// does not count as empty, because it hides a value.
func (c Cell) IsNothing() bool { return c.Kind != Fault && rule.IsBlank(c.Text) }

var (
	numberForm = regexp.MustCompile(`^([+-]?)([0-9][0-9,]{0,23}(?:\.[0-9,]{0,20})?(?:e[+-]?[0-9]{1,2})?)(.{0,8})$`)
	grouped    = regexp.MustCompile(`^[1-9][0-9]{0,2}(?:,[0-9]{3})+(?:\.[0-9]*)?$`)
	// groupedByPoint matches a text such as 2.500, which as a sum of yuan may mean 2,500 as well as 2.50.
	groupedByPoint = regexp.MustCompile(`^[^0-9]*[1-9][0-9]{0,2}\.[0-9]{3}[^0-9]*$`)
	// blankInNumber matches a space between digits that makes a number invalid. A space is accepted only before a group of
	// three digits.
	blankInNumber = regexp.MustCompile(`[0-9][\s\x{a0}\x{3000}]+(?:[0-9]{1,2}(?:[^0-9]|$)|[0-9]{4})`)
	currencySigns = strings.NewReplacer("人民币", "", "rmb", "", "cny", "", "¥", "")
)

// Hundredths parses the cell as a number in hundredths of its measure: fen, 0.01 m² or basis points. A unit in the cell
// (12.5万元, 85%) or in its number format (0.00"元") takes precedence over the column's unit. Brackets mean a negative
// number. It returns ErrUnit for a unit that it recognises but cannot convert, such as 美元, ErrComma for digits wrongly
// grouped by commas, and ErrNumber for any other invalid value. Too many decimals are invalid, except that
// floating-point error is ignored and a percentage in a number cell is rounded.
func (c Cell) Hundredths(m Measure, column Unit) (int64, error) {
	value, own, err := c.parseNumber(m)
	if err != nil {
		return 0, err
	}
	unit := own.Or(column)
	if unit.Unknown != "" {
		return 0, ErrUnit
	}
	if m == Money && unit.Power == 0 && c.Kind == Text && groupedByPoint.MatchString(c.Text) {
		return 0, ErrNumber
	}
	// Choice: if no unit is stated, a value of at most 1 is a fraction, because a sheet stores 85% as 0.85.
	if m == Percent && !unit.Written && value.Cmp(big.NewRat(1, 1)) <= 0 {
		unit.Power = 2
	}
	for range unit.Power + 2 {
		value.Mul(value, big.NewRat(10, 1))
	}
	whole, ok := new(big.Int).SetString(value.FloatString(0), 10)
	if !ok || whole.BitLen() > 60 {
		return 0, ErrNumber
	}
	// Floating-point error is smaller than this tolerance. A computed percentage is rounded, as the sheet shows it.
	off := value.Sub(value, new(big.Rat).SetInt(whole))
	if off.Abs(off).Cmp(big.NewRat(1, 100_000)) > 0 && (m != Percent || c.Kind != Number) {
		return 0, ErrNumber
	}
	return whole.Int64(), nil
}

// parseNumber returns the number in a cell and the unit that the cell itself shows.
func (c Cell) parseNumber(m Measure) (*big.Rat, Unit, error) {
	if c.Kind != Text && c.Kind != Number || len(c.Text) > 100 || blankInNumber.MatchString(c.Text) {
		return nil, Unit{}, ErrNumber
	}
	text := rule.Fold(c.Text)
	if m == Money {
		text = currencySigns.Replace(text)
	}
	if inner, ok := strings.CutPrefix(text, "("); ok && strings.HasSuffix(inner, ")") {
		text = "-" + strings.TrimSuffix(inner, ")")
	} else if digits, ok := strings.CutSuffix(text, "-"); ok {
		text = "-" + digits
	}
	parts := numberForm.FindStringSubmatch(text)
	if parts == nil {
		return nil, Unit{}, ErrNumber
	}
	if strings.Contains(parts[2], ",") && !grouped.MatchString(parts[2]) {
		return nil, Unit{}, ErrComma
	}
	value, ok := new(big.Rat).SetString(parts[1] + strings.ReplaceAll(parts[2], ",", ""))
	unit := parseUnit(parts[3], m)
	if !ok || parts[3] != "" && (!unit.Written || strings.ContainsAny(parts[3], "+-")) {
		return nil, Unit{}, ErrNumber
	}
	return value, unit.Or(c.unitOfFormat(m)), nil
}

// scaledDisplay matches a number format that shows a fraction of the stored number, such as 0\.0,"万" or 0.00,"千元".
var scaledDisplay = regexp.MustCompile(`[!\\]\.[0#?]|"\."[0#?]|[0#?],+(?:[^0#?,]|$)`)

// unitOfFormat returns the unit that the cell's number format shows, as in 0%, 0.00"元" or 0.00"万元".
func (c Cell) unitOfFormat(m Measure) Unit {
	switch {
	case c.Format == "", c.Format == generalFormat:
		return Unit{}
	case strings.Contains(c.Format, "%") && m != Percent:
		return Unit{Written: true, Unknown: "%"}
	case strings.Contains(plainSection(c.Format), "%"):
		return Unit{Written: true, Power: 2}
	case strings.Contains(c.Format, "%"):
		return Unit{Written: true}
	}
	var unit Unit
	for _, word := range unitWords(readLiterals(c.Format)) {
		unit = combineUnits(unit, parseUnit(strings.TrimSuffix(word, "整"), m), word)
	}
	if scaledDisplay.MatchString(c.Format) {
		unit.Power = 0
	}
	return unit
}

// Whole parses the cell as a whole number from 0 to 1,000,000, such as 12, 12栋 or 1,200 户. The argument is the unit
// that the column states. Its errors are those of Hundredths.
func (c Cell) Whole(column Unit) (int, error) {
	n, err := c.Hundredths(Count, column)
	if err == nil && (n < 0 || n%100 != 0 || n > 1_000_000_00) {
		return 0, ErrNumber
	}
	return int(n / 100), err
}

// ExplainNumber returns the Chinese message for an error from Cell.Hundredths. It has its own messages for ErrComma and
// ErrUnit, and returns the last argument for any other error.
func ExplainNumber(err error, column Unit, otherwise string) string {
	switch {
	case errors.Is(err, ErrComma):
		return "数字中的逗号只能用来分隔三位数（1,285.5）；如果是小数点，请改为“.”"
	case errors.Is(err, ErrUnit) && column.Unknown != "":
		return "无法识别单位“" + column.Unknown + "”，请换算为元、万元或平方米，并在列名中写明"
	case errors.Is(err, ErrUnit):
		return "无法识别单元格中的单位，请换算为元、万元或平方米"
	}
	return otherwise
}
