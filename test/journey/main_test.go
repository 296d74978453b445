package journey

import (
	"flag"
	"testing"

	"gongdi/internal/store/dbtest"
)

// skipUnlessLongOrNamed skips a journey unless GONGDI_TEST_LONG is set or -run or -fuzz selects it. The main
// journeys, from an owners' list to a result and a committee, do not call it.
func skipUnlessLongOrNamed(t testing.TB) {
	t.Helper()
	if flag.Lookup("test.run").Value.String() == "" && flag.Lookup("test.fuzz").Value.String() == "" {
		dbtest.SkipUnlessLong(t)
	}
}
