package document

import (
	"fmt"
	"strings"
)

// drawPollNotes tells a poll's extensions and its papers, because its annex is seldom printed.
func (w wall) drawPollNotes() {
	var extensions []string
	for _, e := range w.r.Period.Extensions {
		extensions = append(extensions, fmt.Sprintf("由%s延长到%s", instantText(e.From), instantText(e.To)))
	}
	if len(extensions) > 0 {
		w.writeInSize(w.size-1, shorten("截止时间"+strings.Join(extensions, "；")+"。", 6*w.longest))
	}
	if p := w.r.Doubts; p.Counted > 0 {
		w.writeInSize(w.size-1, fmt.Sprintf("计入的回答中，%d份由工作人员按征询表录入，其中%d份没有扫描件。", p.Counted, p.Unscanned))
	}
	if text := w.r.Doubts.PhoneAnswers; text != "" {
		w.writeInSize(w.size-1, text)
	}
}

// paperCountText compares the receipt log with what counts. The signed figures do not show that an extension
// admits the papers which were typed before it.
func (r *Result) paperCountText() string {
	text := r.Papers.countText()
	if r.isSurvey() && len(r.Period.Extensions) > 0 && r.Papers.TypedLate > r.Papers.LateCounting {
		text += "其余在延长之前录入的，随延长计入；未计入的另行列明。"
	}
	if r.Doubts.PhoneAnswers != "" {
		text += "以上份数含社区核对后计入的手机作答，截止后才核对的算作截止后录入。"
	}
	return text
}
