package roster

import (
	"cmp"
	"testing"
)

func TestExpandOldNumber(t *testing.T) {
	for _, c := range []struct {
		proves             string
		kind               DocumentKind
		number, name, want string
	}{
		{"the check character can be X", "", "110105491231002", "陈试甲", "11010519491231002X"},
		{"the kind may be given", IDCard, "110105491231002", "陈试甲", "11010519491231002X"},
		{"1900 was no leap year", "", "110105000229002", "陈试甲", ""},
		{"the start of 18 digits is no old number", "", "110105194912310", "陈试甲", ""},
		{"no province begins with 9", "", "910105491231002", "陈试甲", ""},
		{"an old number has no letter", "", "11010549123100X", "陈试甲", ""},
		{"a business licence is no card", "", "110105491231002", "某某商贸有限公司", ""},
		{"another document keeps its number", OtherDocument, "110105491231002", "陈试甲", ""},
	} {
		got, wasOld := ExpandOldNumber(c.kind, c.number, c.name)
		if got != cmp.Or(c.want, c.number) || wasOld != (c.want != "") || wasOld && OldNumberTail(got) != c.number[9:] {
			t.Errorf("%s: got %s, %t", c.proves, got, wasOld)
		}
	}
}
