package opinion

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Kind is the data type of an answer: text, list, number or boolean.
type Kind int

// The data types that an answer to a questionnaire can have. A value of any other type has the kind Other, which no
// question accepts.
const (
	Other Kind = iota
	Word
	List
	Numeral
	Flag
)

// Value is the answer to one question. Kind says which field holds it.
type Value struct {
	Kind   Kind
	Text   string
	Codes  []string
	Number Decimal
	Yes    bool
}

// Decimal is a fixed-point number in units of 1/10000.
type Decimal int64

// DecimalUnit is the number 1 as a Decimal.
const DecimalUnit Decimal = 10_000

// NoDecimal stands for a number that could not be parsed, such as the minimum or maximum of a survey question.
const NoDecimal Decimal = -1 << 63

// mostWhole is the largest magnitude of a number in a survey's questions or answers. The limit ensures that the sum of
// a million answers does not overflow.
const mostWhole = 100_000_000

// ErrDecimal is the error that ParseDecimal returns, for example for a number with more than four decimals or a
// magnitude above 100,000,000.
var ErrDecimal = errors.New("no number of at most four decimals within 100000000")

// ParseDecimal reads a number exactly: at most one sign, digits with at most one point, and an optional exponent.
func ParseDecimal(text string) (Decimal, error) {
	digits, exponent := text, 0
	if at := strings.IndexAny(text, "eE"); at >= 0 {
		e, err := strconv.Atoi(text[at+1:])
		if err != nil || e > 20 || e < -40 {
			return 0, ErrDecimal
		}
		digits, exponent = text[:at], e
	}
	digits, negative := strings.CutPrefix(digits, "-")
	if !negative {
		digits = strings.TrimPrefix(digits, "+")
	}
	whole, part, _ := strings.Cut(digits, ".")
	all := whole + part
	if all == "" || strings.ContainsFunc(all, func(r rune) bool { return r < '0' || r > '9' }) {
		return 0, ErrDecimal
	}
	all = strings.TrimLeft(all, "0")
	places := len(part) - exponent
	for strings.HasSuffix(all, "0") {
		all, places = all[:len(all)-1], places-1
	}
	if all == "" {
		return 0, nil
	}
	if places > 4 || len(all)-places > 10 {
		return 0, ErrDecimal
	}
	n, err := strconv.ParseInt(all+strings.Repeat("0", 4-places), 10, 64)
	if err != nil || n > mostWhole*int64(DecimalUnit) {
		return 0, ErrDecimal
	}
	if negative {
		n = -n
	}
	return Decimal(n), nil
}

// String formats the number without trailing zeros.
func (d Decimal) String() string {
	sign := ""
	if d < 0 {
		sign, d = "-", -d
	}
	text := fmt.Sprintf("%s%d.%04d", sign, d/DecimalUnit, d%DecimalUnit)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// MarshalJSON encodes the value as a JSON number.
func (d Decimal) MarshalJSON() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalJSON decodes a number exactly. An invalid one becomes NoDecimal instead of an error, so that Check can
// report its location.
func (d *Decimal) UnmarshalJSON(b []byte) error {
	*d = NoDecimal
	if v, err := ParseDecimal(string(b)); err == nil && json.Valid(b) {
		*d = v
	}
	return nil
}

// MarshalJSON encodes the answer as a JSON string, list, number or boolean, according to its Kind. The kind Other is
// encoded as null.
func (v Value) MarshalJSON() ([]byte, error) {
	switch v.Kind {
	case Word:
		return json.Marshal(v.Text)
	case List:
		return json.Marshal(v.Codes)
	case Numeral:
		return v.Number.MarshalJSON()
	case Flag:
		return strconv.AppendBool(nil, v.Yes), nil
	default:
		return []byte("null"), nil
	}
}

// UnmarshalJSON accepts any JSON value. One that cannot be an answer gets the kind Other, so that validation can report
// its location.
func (v *Value) UnmarshalJSON(b []byte) error {
	*v = Value{}
	b = bytes.TrimSpace(b)
	if len(b) == 0 {
		return nil
	}
	switch b[0] {
	case '"':
		v.Kind = Word
		return json.Unmarshal(b, &v.Text)
	case 't', 'f':
		v.Kind = Flag
		return json.Unmarshal(b, &v.Yes)
	case '[':
		if codes, ok := readWords(b); ok {
			v.Kind, v.Codes = List, codes
		}
	case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9':
		if n, err := ParseDecimal(string(b)); err == nil {
			v.Kind, v.Number = Numeral, n
		}
	}
	return nil
}

func readWords(b []byte) ([]string, bool) {
	var all []*string
	if json.Unmarshal(b, &all) != nil {
		return nil, false
	}
	out := make([]string, 0, len(all))
	for _, word := range all {
		if word == nil {
			return nil, false
		}
		out = append(out, *word)
	}
	return out, true
}

// isUnknown reports whether the answer is "don't know". Do not use it for a text question, where the same word is an
// ordinary answer.
func (v Value) isUnknown() bool { return v.Kind == Word && v.Text == Unknown }

// Empty reports whether the answer is blank text or an empty list.
func (v Value) Empty() bool {
	return v.Kind == Word && strings.TrimSpace(v.Text) == "" || v.Kind == List && len(v.Codes) == 0
}
