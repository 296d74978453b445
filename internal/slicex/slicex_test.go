package slicex

import (
	"reflect"
	"strings"
	"testing"
)

func TestResultsKeepTheOrderOfTheItems(t *testing.T) {
	words := []string{"bb", "a", "cc"}
	length := func(w string) int { return len(w) }
	isLong := func(w string) bool { return len(w) > 1 }
	for name, c := range map[string]struct{ got, want any }{
		"Map":     {Map(words, strings.ToUpper), []string{"BB", "A", "CC"}},
		"Filter":  {Filter(words, isLong), []string{"bb", "cc"}},
		"Count":   {Count(words, isLong), 2},
		"Sum":     {Sum(words, length), 5},
		"KeyBy":   {KeyBy(words, length), map[int]string{1: "a", 2: "cc"}},
		"Set":     {Set(words), map[string]bool{"a": true, "bb": true, "cc": true}},
		"GroupBy": {GroupBy(words, length), map[int][]string{1: {"a"}, 2: {"bb", "cc"}}},
	} {
		if !reflect.DeepEqual(c.got, c.want) {
			t.Errorf("%s returns %v, want %v", name, c.got, c.want)
		}
	}
	if !reflect.DeepEqual(words, []string{"bb", "a", "cc"}) {
		t.Errorf("the input has become %v", words)
	}
}

// Stored and signed JSON tells null from [], and callers add to the maps.
func TestAnEmptySliceIsNilAndAnEmptyMapIsNot(t *testing.T) {
	if Map([]string{}, strings.ToUpper) != nil || Filter([]string{"a"}, func(string) bool { return false }) != nil {
		t.Error("an empty slice is not nil")
	}
	var none []string
	if Set(none) == nil || KeyBy(none, strings.ToUpper) == nil || GroupBy(none, strings.ToUpper) == nil {
		t.Error("an empty map is nil")
	}
}

func TestAppendNewSkipsAnItemThatIsThere(t *testing.T) {
	if got := AppendNew([]string{"b"}, "a", "b", "a"); !reflect.DeepEqual(got, []string{"b", "a"}) {
		t.Errorf("got %v", got)
	}
}

func TestSortUniqueDropsRepetitionsThatAreApart(t *testing.T) {
	if got := SortUnique([]int{3, 1, 3, 2, 1}); !reflect.DeepEqual(got, []int{1, 2, 3}) {
		t.Errorf("got %v", got)
	}
}
