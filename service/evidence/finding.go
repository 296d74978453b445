package evidence

import (
	"fmt"
	"strconv"
)

// Finding is one mismatch or remark found when verifying an evidence bundle.
type Finding struct {
	Code    string `json:"code"`
	Where   string `json:"where"` // file, or file:line
	Message string `json:"message"`
}

// Report is the result of verifying an evidence bundle.
type Report struct {
	Sealed        Sealed    // the result as stated in the bundle
	Tally         Tally     // recounted from the voter roll and the ballots
	Result        Result    // the recount evaluated under the rule
	HasTrustedKey bool      // verified with a trusted key from outside the bundle
	Findings      []Finding // the mismatches, at most maxFindings of them
	Further       int       // number of mismatches beyond maxFindings
	Remarks       []Finding // points that are consistent but open to objection, or cannot be verified

	Questions []QuestionResult // the recounted questions, in the order of Sealed.Motion.Questions
	Lots      []Lot            // the drawings of lots that are signed and valid
}

// IsValid reports whether verification found no mismatch. Without a trusted key this only means that the bundle is
// self-consistent.
func (r Report) IsValid() bool { return len(r.Findings) == 0 }

// maxFindings is the maximum number of findings, and of remarks, that a report lists individually.
const maxFindings = 200

type findings struct {
	list    []Finding
	further int
}

func (f *findings) addFinding(code, where, format string, args ...any) {
	if len(f.list) == maxFindings {
		f.further++
		return
	}
	f.list = append(f.list, Finding{Code: code, Where: where, Message: fmt.Sprintf(format, args...)})
}

// lineName returns "file:number" for a line, counted from 1.
func lineName(file string, number int) string { return file + ":" + strconv.Itoa(number) }
