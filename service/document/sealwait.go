package document

import (
	"fmt"
	"time"

	"gongdi/internal/slicex"
)

// SealWait says how long a vote's seal (封存) waited, and what became of the papers that were not typed in time.
type SealWait struct {
	FirstEnd     time.Time // the first end of counting; zero unless the seal had to wait
	WriteOffs    []WriteOff
	NoneCame     bool // two members of staff said that none of the printed papers came back
	LateReceipts []LateReceipt
}

// A WriteOff is a number of logged papers that were not typed (核销), with the reason.
type WriteOff struct {
	Sheets int
	Reason string
}

// A LateReceipt is an entry that the street office made in the receipt log (收票登记) after the first end of counting.
type LateReceipt struct {
	At     time.Time
	Sheets int
	Reason string
	Homes  []string // the homes whose counted paper rests on the entry
}

// describeWait returns how long the seal came after the first end of counting, in whole days.
func (r *Result) describeWait() string {
	days := int(r.Period.Sealed.Sub(r.Wait.FirstEnd) / (24 * time.Hour))
	if days < 1 {
		return "不到1天"
	}
	return fmt.Sprintf("%d天", days)
}

// listWaitFacts returns the rows that the annex and the workbook print about the wait.
func (r *Result) listWaitFacts() (facts []fact) {
	if !r.Wait.FirstEnd.IsZero() {
		facts = append(facts, fact{r.adaptToPoll("推迟封存"), fmt.Sprintf(r.adaptToPoll("计票原定于%s截止，实际于%s封存，推迟%s。"),
			instantText(r.Wait.FirstEnd), instantText(r.Period.Sealed), r.describeWait())})
	}
	for _, late := range r.Wait.LateReceipts {
		text := fmt.Sprintf("原定计票期过后，街道于%s登记收票%d张。", instantText(late.At), late.Sheets)
		if len(late.Homes) > 0 {
			text += "据此计入的是：" + joinLabels(late.Homes) + "。"
		}
		facts = append(facts, fact{"逾期登记", text + "理由：" + late.Reason})
	}
	who := r.chooseWords("两名工作人员", "工作人员")
	for _, w := range r.Wait.WriteOffs {
		facts = append(facts, fact{"核销", fmt.Sprintf("收票登记中有%d张没有录入，经%s确认核销。理由：%s", w.Sheets, who, w.Reason)})
	}
	if r.Wait.NoneCame {
		facts = append(facts, fact{"纸质票", "表决票已印发，经两名工作人员确认，没有收回纸质票。"})
	}
	return facts
}

// listWaitNotes returns the short notes that the posted page prints about the wait.
func (r *Result) listWaitNotes() (notes []string) {
	if !r.Wait.FirstEnd.IsZero() {
		notes = append(notes, r.adaptToPoll("封存推迟")+r.describeWait())
	}
	late := slicex.Sum(r.Wait.LateReceipts, func(line LateReceipt) int { return line.Sheets })
	if late > 0 {
		notes = append(notes, fmt.Sprintf("%d张纸质票在原定计票期过后才登记", late))
	}
	writtenOff := slicex.Sum(r.Wait.WriteOffs, func(w WriteOff) int { return w.Sheets })
	if writtenOff > 0 {
		notes = append(notes, fmt.Sprintf(r.adaptToPoll("%d张登记过的纸质票没有录入，已核销"), writtenOff))
	}
	if r.Wait.NoneCame {
		notes = append(notes, "没有收回纸质票")
	}
	return notes
}
