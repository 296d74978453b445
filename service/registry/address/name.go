package address

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	rule "gongdi/model/rule/roster"
)

// NameFit is how well a typed name matches an estate's name. A greater value is a better match.
type NameFit int

// The levels of how closely two estate names match, from worst to best.
const (
	OtherName   NameFit = iota
	SimilarName         // the distinctive words agree, as in 粮食局小区 and 粮食局宿舍
	PartOfName
	SameName
	sameBuilding // a text also names one of the buildings that the name lists
)

var (
	// commonEnding matches generic endings of estate names, such as 小区 or 宿舍. It omits 花园 and 苑, which distinguish
	// neighbouring estates.
	commonEnding = regexp.MustCompile(`(?:职工)?(?:(?:宿舍|家属|住宅)[院楼区房]?|(?:生活|居民)(?:小区|区|楼)|小区|大院|公寓)`)
	district     = regexp.MustCompile(`^.*(?:县|市|镇|街道|社区)(..)`)
	asNumerals   = strings.NewReplacer("0", "零", "〇", "零", "1", "一", "2", "二", "3", "三", "4", "四", "5", "五",
		"6", "六", "7", "七", "8", "八", "9", "九")
)

// Name is a typed or stored name of an estate.
type Name struct {
	text    string
	telling []string // the distinctive words: the name without punctuation and generic endings
}

// ParseName normalises an estate's name for comparison.
func ParseName(text string) Name {
	// SQL wildcards are treated as ordinary characters.
	isGap := func(r rune) bool { return unicode.IsPunct(r) && !strings.ContainsRune(`%_\`, r) || r == '~' }
	n := Name{text: rule.Fold(text)}
	for field := range strings.FieldsSeq(text) {
		words := commonEnding.ReplaceAllString(asNumerals.Replace(rule.Fold(field)), ",")
		n.telling = append(n.telling, strings.FieldsFunc(words, isGap)...)
	}
	return n
}

// Compare returns how well the typed estate name n matches a stored name.
func (n Name) Compare(stored Name) NameFit {
	switch {
	case n.text == "":
		return OtherName
	case n.text == stored.text:
		return SameName
	case strings.Contains(stored.text, n.text):
		return PartOfName
	case len(n.telling) == 0, !strings.ContainsFunc(n.text, unicode.IsLetter):
		return OtherName
	}
	rest := strings.Join(stored.telling, "")
	words := slices.Clone(n.telling)
	if strings.ContainsAny(words[0], "县市镇道区") && !district.MatchString(rest) {
		words[0] = district.ReplaceAllString(words[0], "$1") // let 县粮食局 match 粮食局
	}
	for _, word := range words {
		before, after, found := strings.Cut(rest, word)
		if !found {
			return OtherName
		}
		rest = before + "," + after
	}
	return SimilarName
}
