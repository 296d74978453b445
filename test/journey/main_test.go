package journey

import (
	"flag"
	"log"
	"os"
	"testing"
)

// mainJourneys go from a list to a result and a committee, and run always.
const mainJourneys = "^Test(FromAListInExcelToACheckedResult|AVoteThatEndedEarlySaysWhen|OneBallotAVoterHoweverManyTap|" +
	"WhatIsAcknowledgedAtTheCloseIsCounted|ACommitteeIsFoundedAndFiled)$"

// TestMain runs the other journeys with GONGDI_TEST_LONG, or where -run names them.
func TestMain(m *testing.M) {
	flag.Parse()
	if run := flag.Lookup("test.run").Value; run.String() == "" && os.Getenv("GONGDI_TEST_LONG") == "" {
		if err := run.Set(mainJourneys); err != nil {
			log.Fatal(err)
		}
	}
	m.Run()
}
