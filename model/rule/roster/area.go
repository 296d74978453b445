package roster

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"gongdi/model/quantity"
)

// ErrAreaBlank is returned when the text for an area is blank.
var ErrAreaBlank = errors.New("no area is given")

var (
	areaUnits   = []string{"平方米", "平米", "平方", "M2", "M^2", "米2", "SQM", "平"}
	thousands   = regexp.MustCompile(`^-?[0-9]{1,3}(,[0-9]{3})+(\.[0-9]+)?$`)
	longDecimal = regexp.MustCompile(`^(-?[0-9]+\.[0-9]{2})([0-9]+)$`)
)

// ExactArea is an area in millionths of a square metre. Finer digits are floating-point noise from a spreadsheet cell,
// such as 104.93999999999999.
type ExactArea int64

const exactPerHundredth = 10_000

// Round returns the area rounded half up to 0.01 m², and whether rounding changed it.
func (a ExactArea) Round() (rounded quantity.Area, differs bool) {
	return quantity.Area(a/exactPerHundredth + a%exactPerHundredth*2/exactPerHundredth), a%exactPerHundredth != 0
}

// String formats the area in square metres with two decimals, or more if it has them.
func (a ExactArea) String() string {
	if a < 0 {
		return "-" + (-a).String()
	}
	rest := fmt.Sprintf("%04d", int64(a%exactPerHundredth))
	return quantity.Area(a/exactPerHundredth).String() + strings.TrimRight(rest, "0")
}

// Area reads an area as ReadExactArea does, and rounds it to a hundredth.
func Area(text string) (quantity.Area, error) {
	exact, err := ReadExactArea(text)
	rounded, _ := exact.Round()
	return rounded, err
}

// ReadExactArea parses an area (专有部分面积) as offices write it. It accepts full-width digits, a unit such as ㎡ or 平方米, and
// thousands separators (1,234.5).
func ReadExactArea(text string) (ExactArea, error) {
	s := strings.ToUpper(Compact(text))
	if strings.Trim(s, "-/\\") == "" {
		return 0, ErrAreaBlank
	}
	for _, unit := range areaUnits {
		if core, ok := strings.CutSuffix(s, unit); ok {
			s = core
			break
		}
	}
	if thousands.MatchString(s) {
		s = strings.ReplaceAll(s, ",", "")
	}
	s = plainNumber(s)
	var rest ExactArea
	if m := longDecimal.FindStringSubmatch(s); m != nil {
		for _, digit := range (m[2] + "0000")[:5] {
			rest = rest*10 + ExactArea(digit-'0')
		}
		s, rest = m[1], (rest+5)/10
	}
	hundredths, err := quantity.ParseArea(s)
	if err != nil {
		return 0, err
	}
	if s[0] == '-' {
		rest = -rest
	}
	return ExactArea(hundredths)*exactPerHundredth + rest, nil
}
