package standin

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	dayShape   = `\d{4}(年\d{1,2}月\d{1,2}日|[-/.]\d{1,2}[-/.]\d{1,2})`
	clockShape = `([01]?\d|2[0-4]):[0-5]\d(:[0-5]\d)?`
	instant    = `(` + dayShape + `( ?` + clockShape + `)?|` + clockShape + `)`
	period     = instant + `( ?~ ?` + instant + `)?`
)

// fieldShapes maps each field type of a subscribe message to the pattern of the values that WeChat accepts. A field's
// type is its key without the trailing number.
var fieldShapes = map[string]*regexp.Regexp{
	"thing":            whole(`.{1,20}`),
	"short_thing":      whole(`.{1,5}`),
	"number":           whole(`\d{1,32}(\.\d{1,30})?`),
	"letter":           whole(`[A-Za-z]{1,32}`),
	"symbol":           whole(`[\pP\pS]{1,5}`),
	"character_string": whole(`[ -~]{1,32}`),
	"time":             whole(period),
	"date":             whole(period),
	"amount":           whole(`\p{Sc}?\d{1,10}(\.\d{1,2})?元?`),
	"phone_number":     whole(`[\d+() -]{1,17}`),
	"car_number":       whole(`[\p{Han}A-Za-z\d]{1,8}`),
	"name":             whole(`\D{1,10}|[^\d\p{Han}]{1,20}`),
	"phrase":           whole(`\p{Han}{1,5}`),
	"enum":             whole(`.+`),
	"enum_string":      whole(`.+`),
	"const":            whole(`.+`),
}

func whole(pattern string) *regexp.Regexp { return regexp.MustCompile(`^(?:` + pattern + `)$`) }

var fieldName = regexp.MustCompile(`^([a-z_]+?)[0-9]+$`)

func checkData(data map[string]Text) *refusal {
	if len(data) == 0 {
		return refuseFor(47003, " data invalid")
	}
	names := slices.Sorted(maps.Keys(data))
	if i := slices.IndexFunc(names, func(name string) bool { return !fitsType(name, data[name].Value) }); i >= 0 {
		return refuseFor(47003, " data."+names[i]+".value invalid")
	}
	return nil
}

func fitsType(name, value string) bool {
	m := fieldName.FindStringSubmatch(name)
	if m == nil || strings.ContainsFunc(value, unicode.IsControl) {
		return false
	}
	shape, known := fieldShapes[m[1]]
	return known && shape.MatchString(value)
}
