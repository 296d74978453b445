package api

import (
	"errors"
	"regexp"
	"strconv"

	"gongdi/model/rule/opinion"

	"github.com/danielgtaylor/huma/v2"
)

// Hundredths is a score or percentage in a request or response body: a JSON number with at most two decimals, stored as
// an integer in units of 0.01.
type Hundredths int64

var hundredths = regexp.MustCompile(`^(-?)([0-9]{1,9})(?:\.([0-9]{1,2}))?$`)

var errHundredths = errors.New("应为最多两位小数的数字")

// MarshalJSON writes the number with up to two decimals, without trailing zeros.
func (h Hundredths) MarshalJSON() ([]byte, error) { return opinion.Hundredths(h).MarshalJSON() }

// UnmarshalJSON parses a number with at most two decimals, without floating-point rounding.
func (h *Hundredths) UnmarshalJSON(b []byte) error {
	found := hundredths.FindStringSubmatch(string(b))
	if found == nil {
		return errHundredths
	}
	n, err := strconv.ParseInt(found[2]+(found[3] + "00")[:2], 10, 64)
	if err != nil {
		return errHundredths
	}
	if found[1] != "" {
		n = -n
	}
	*h = Hundredths(n)
	return nil
}

// Schema returns the OpenAPI schema of Hundredths.
func (Hundredths) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeNumber, Description: "at most two decimals", Examples: []any{92.5}}
}
