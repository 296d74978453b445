package roster

import (
	"regexp"
	"strings"
)

var (
	mobile     = regexp.MustCompile(`^1[3-9][0-9]{9}$`)
	landline   = regexp.MustCompile(`^(?:0(?:10|2[0-9]|[3-9][0-9]{2}))?[2-9][0-9]{6,7}$`)
	hotline    = regexp.MustCompile(`^[48]00[0-9]{7}$`)
	extension  = regexp.MustCompile(`^(.*[0-9])(?:转|-|EXT\.?)([0-9]{1,6})$`)
	phoneMarks = strings.NewReplacer("-", "", "(", "", ")", "", ".", "", "'", "")
	country    = regexp.MustCompile(`^(?:\+|00)86|^86(1[3-9][0-9]{9})$`)
)

// CleanPhone normalises a telephone number to digits, and reports whether it is valid. It accepts a mainland mobile
// number with or without +86, a landline with or without its area code, and a 400 or 800 number. The last two may have
// an extension, kept after a hyphen. An invalid number is only tidied by Clean.
func CleanPhone(text string) (string, bool) {
	if IsMobile(text) {
		return text, true
	}
	s := plainNumber(strings.ToUpper(Compact(text)))
	if _, after, labelled := strings.Cut(s, ":"); labelled {
		s = after
	}
	if bare := digitsOf(s); soundPhone(bare) {
		return bare, true
	}
	if m := extension.FindStringSubmatch(s); m != nil {
		if bare := digitsOf(m[1]); soundPhone(bare) && !mobile.MatchString(bare) {
			return bare + "-" + m[2], true
		}
	}
	return Clean(text, 40), false
}

func digitsOf(s string) string {
	s = phoneMarks.Replace(s)
	return country.ReplaceAllString(s, "$1")
}

func soundPhone(s string) bool {
	return mobile.MatchString(s) || landline.MatchString(s) || hotline.MatchString(s)
}

// IsMobile reports whether a normalised number is a mainland mobile number.
func IsMobile(phone string) bool { return mobile.MatchString(phone) }
