package document

import (
	"fmt"

	"gongdi/model/quantity"
)

// StaffEntries says how far a vote or poll rests on what staff entered.
type StaffEntries struct {
	Counted, Unscanned int // papers that count, without accepted answers
	Replaced           int // answers from phones in whose place staff put a paper, or nothing
	AllDenied          int // so far, whatever came of it
}

// PaperDoubts says how far a vote's papers can be checked, and what came of doubts about them.
type PaperDoubts struct {
	StaffEntries
	Denied, Struck int // by the seal
	StruckLater    int
	Accepted       int64  // answers from phones that count because a clerk accepted them
	ByInvolved     int    // let stand by two people, for want of an impartial one
	PhoneAnswers   string // what became of waiting answers; empty without any
	LateNumbers    int    // phone ballots that rest on a number which staff entered after the publication
	LeftOut        string // what a poll had not counted when it was sealed; empty for nothing
	Challenges     []string
	LastStruckOn   quantity.Date // of those struck later
}

// describeStaffPapers says how much of a result rests on what staff entered.
func (r *Result) describeStaffPapers() string {
	p := r.Doubts
	entered := "计入的票中，%d份由工作人员按表决票录入"
	if r.isSurvey() {
		entered = "计入的回答中，%d份由工作人员按征询表录入"
	}
	return fmt.Sprintf(entered+"，其中%d份没有扫描件；手机作答被工作人员改录或撤回的%d份，录入后被业主否认的%d份。",
		p.Counted, p.Unscanned, p.Replaced, p.AllDenied)
}

// DescribeLateNumbers words PaperDoubts.LateNumbers. It is empty for none: earlier releases did not record them.
func DescribeLateNumbers(ballots int) string {
	if ballots == 0 {
		return ""
	}
	return fmt.Sprintf("手机票中有%d张，是凭表决发布后工作人员登记的电话核实身份的。", ballots)
}

func (r *Result) listDoubts() []fact {
	p := r.Doubts
	var facts []fact
	if p.Counted+p.Denied > 0 {
		facts = append(facts, fact{r.nameOwnPaper("纸质票核实"), r.nameOwnPaper(fmt.Sprintf(
			"截至封存，计入的%d张纸质票中有%d张录入时没有扫描件；业主否认%d张，其中查实作废%d张。",
			p.Counted, p.Unscanned, p.Denied, p.Struck))})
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
	if p.StruckLater > 0 {
		facts = append(facts, fact{"封存以后", fmt.Sprintf("另有%d张票在封存后查实作废，封存的票数不变。", p.StruckLater)})
	}
	for _, text := range p.Challenges {
		facts = append(facts, fact{"街道处理", text})
	}
	return facts
}
