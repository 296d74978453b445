package document

import (
	"fmt"
	"io"
)

// compensationTerms says how a compensation is paid, and that it takes no right away.
const compensationTerms = "补偿由各方协商确定，从所筹款项中支付，在施工前付清；领取补偿不影响以后按自始参加计算出资、加入使用。"

// WriteHomeCompensation writes the 补偿协议 of one compensated home as a PDF. It names no other home.
func WriteHomeCompensation(w io.Writer, p LiftPaper, h LiftHome) error {
	return p.writePaper(w, "加装电梯补偿协议", func(s *sheet) {
		s.drawFacts(fact{"房屋", h.Label}, fact{"方案", fmt.Sprintf("%s（第 %d 版）", p.Title, p.Version)},
			fact{"安装位置", p.Works.Place}, fact{"规格尺寸", p.Works.Size}, fact{"补偿金额", h.Compensation.String() + " 元"})
		s.drawHeading("约定")
		for i, words := range []string{
			compensationTerms,
			"本协议只表明本户是否接受补偿，不是表决，也不表示本户同意加装电梯。",
			"答复只对以上金额和位置有效，有变动的重新征求意见。补偿付清以前，本户可以更改答复。",
		} {
			s.drawParagraph(fmt.Sprintf("%d. %s", i+1, words))
		}
		s.drawHeading("本户答复（在其中一行签名）")
		s.tableAndEnd(table{
			columns: []column{{"答复", 3.4, flushLeft}, {"产权人签名（单位盖章）", 5, centred}, {"日期", 3, centred}},
			rows:    [][]string{{"接受", "\n", ""}, {"不接受，想再商量", "\n", ""}},
		}, closingBlock{words: []string{p.fingerprint()}, offices: []string{"出资业主代表", "见证（居民委员会）"}})
	})
}
