package document

import (
	"fmt"
	"strings"

	"gongdi/model/quantity"
)

// StaffEntries counts how much of a vote's or poll's result depends on paper ballots entered by staff.
type StaffEntries struct {
	// Counted is the number of paper ballots that count; it excludes answers given on a phone and accepted by a clerk.
	// Unscanned is how many of these paper ballots have no scan.
	Counted, Unscanned int
	Replaced           int // phone answers that staff replaced with a paper ballot or retracted
	AllDenied          int // number of ballots that owners have denied so far, whatever the ruling
}

// PaperDoubts holds the counts on the reliability of a vote's ballots that are printed with its result, such as how
// many paper ballots owners denied casting (否认) and how many were ruled invalid.
type PaperDoubts struct {
	StaffEntries
	Denied, Struck int // paper ballots denied up to the seal (封存), and how many of them were ruled invalid by then
	StruckLater    int
	Accepted       int64 // phone answers that count because a clerk accepted them
	// ByInvolved counts the disputed ballots that two members of staff ruled valid together, because the street office
	// had nobody who was not involved. Staff are involved if, for example, they entered or checked the ballot.
	ByInvolved   int
	PhoneAnswers string // a sentence on the phone answers that awaited a clerk's check; empty if there were none
	LateNumbers  int    // phone ballots verified with a telephone number that staff entered after the vote was published
	LeftOut      string // a sentence on the answers that a poll had not counted at its seal (封存); empty if none
	Challenges   []string
	LastStruckOn quantity.Date // the latest day on which a ballot was ruled invalid after the seal (封存)

	SpotCheckedOn  quantity.Date // the day on which staff recorded a spot check of the papers (抽查); empty if none
	Irregularities []string      // a sentence for each departure from procedure that was known at the seal
}

// describeStaffPapers returns a sentence on how many counted ballots staff entered, and how many of those have no scan.
// It also gives the numbers of phone answers that staff replaced or retracted, and of ballots that owners denied.
func (r *Result) describeStaffPapers() string {
	p := r.Doubts
	entered := r.chooseWords("计入的票中，%d份由工作人员按表决票录入", "计入的回答中，%d份由工作人员按征询表录入")
	return fmt.Sprintf(entered+"，其中%d份没有扫描件；手机作答被工作人员改录或撤回的%d份，录入后被业主否认的%d份。",
		p.Counted, p.Unscanned, p.Replaced, p.AllDenied) + r.describeSpotCheck()
}

// DescribeLateNumbers returns a sentence for a vote's result. It says how many phone ballots came from owners verified
// by a telephone number that staff entered after the vote was published. For zero it returns "" instead of stating that
// there were none, because zero may also mean that an earlier release did not record the count.
func DescribeLateNumbers(ballots int) string {
	if ballots == 0 {
		return ""
	}
	return fmt.Sprintf("手机票中有%d张，是凭表决发布后工作人员登记的电话核实身份的。", ballots)
}

// describeSpotCheck returns a sentence on whether staff asked owners about their papers. A poll needs no such check, so
// it says nothing of a missing one.
func (r *Result) describeSpotCheck() string {
	switch {
	case r.Doubts.SpotCheckedOn != "":
		return r.Doubts.SpotCheckedOn.Words() + "登记了抽查。"
	case r.isPoll():
		return ""
	}
	return "没有登记抽查。"
}

func (r *Result) listDoubts() []fact {
	p := r.Doubts
	var facts []fact
	if p.Counted+p.Denied > 0 {
		facts = append(facts, fact{r.adaptToPoll("纸质票核实"), r.adaptToPoll(fmt.Sprintf(
			"截至封存，计入的%d张纸质票中有%d张录入时没有扫描件；业主否认%d张，其中查实作废%d张。",
			p.Counted, p.Unscanned, p.Denied, p.Struck)) + r.describeSpotCheck()})
	}
	if p.Replaced > 0 {
		facts = append(facts, fact{"改录", fmt.Sprintf("手机作答被工作人员改录或撤回的%d份。", p.Replaced)})
	}
	if p.PhoneAnswers != "" {
		facts = append(facts, fact{"手机作答", p.PhoneAnswers})
	}
	if p.LateNumbers > 0 {
		facts = append(facts, fact{"登记电话", DescribeLateNumbers(p.LateNumbers)})
	}
	if p.LeftOut != "" {
		facts = append(facts, fact{"未计入", p.LeftOut + "。"})
	}
	if p.ByInvolved > 0 {
		facts = append(facts, fact{"核实人员", fmt.Sprintf("有%d张存疑的票，因街道没有未参与录入、核对的人员，由两名工作人员共同认定有效。", p.ByInvolved)})
	}
	if len(p.Irregularities) > 0 {
		facts = append(facts, fact{"程序", r.adaptToPoll(strings.Join(p.Irregularities, ""))})
	}
	if p.StruckLater > 0 {
		facts = append(facts, fact{"封存以后", fmt.Sprintf("另有%d张票在封存后查实作废，封存的票数不变。", p.StruckLater)})
	}
	for _, text := range p.Challenges {
		facts = append(facts, fact{"街道处理", text})
	}
	return facts
}
