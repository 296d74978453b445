package document

import (
	"fmt"
	"io"
	"slices"

	"gongdi/model"
)

// ResultWorkbook writes a vote's final result as .xlsx. It has the worksheet 结果, breakdowns such as 分楼栋 and 渠道 where
// there are data, and 名册, which lists the given voters and how they took part, but not their choices. Areas are numbers
// in square metres, and percentages are rounded down. The optional worksheet 送达情况 comes last, so that the others keep
// their positions.
func ResultWorkbook(w io.Writer, r Result, voters []VoterRow, from model.Provenance) error {
	b := newBook(from)
	if r.isAssembly() {
		b.writeQuestions(&r, from)
		b.writeVotes(r.Questions)
	} else {
		b.writeResult("结果", &r, from)
		b.writeVotes([]Result{r})
	}
	b.writeParts("分楼栋", "楼栋", &r, r.partsOfAll(func(q *Result) []BreakdownRow { return q.Buildings }))
	b.writeParts("分单元", "单元", &r, r.partsOfAll(func(q *Result) []BreakdownRow { return q.Units }))
	b.writeParts("渠道", "渠道", &r, r.partsOfAll(func(q *Result) []BreakdownRow { return q.Channels }))
	b.writeItems(&r)
	b.writeHomes(&r)
	b.writeReceiptLog(&r)
	b.writeVoters(voters)
	b.writeService(r.Service, r.Kind)
	return b.writeFile(w)
}

// writeResult writes a worksheet with a motion's vote counts, their comparison with the thresholds, and the motion's
// details.
func (b *book) writeResult(name string, r *Result, from model.Provenance) {
	t := b.newSheet(name, Head{"项目", 22}, Head{"人数（户数）", 44}, Head{"占比", 14}, Head{"面积（㎡）", 18}, Head{"面积占比", 14},
		Head{"占比的基数", 14})
	if r.Caveat != "" {
		t.writeAcrossColumns(r.Caveat, r.CaveatText)
	}
	for _, l := range r.countedLines() {
		t.addRow(l.name, l.figure.Heads, proportion{l.figure.Heads, l.base.Heads},
			areaInBook(l.figure.Heads, l.figure.Area), proportion{int64(l.figure.Area), int64(l.base.Area)}, baseWords[l.of])
	}
	if r.isPoll() {
		t.addRow("同意（占全体户数）", r.Agree.Heads, proportion{r.Agree.Heads, r.Roll.Heads},
			areaInBook(r.Agree.Heads, r.Agree.Area), proportion{int64(r.Agree.Area), int64(r.Roll.Area)}, "名册")
	}
	for _, reason := range r.InvalidReasons {
		t.addRow("无效："+reason.Label, reason.Heads, proportion{reason.Heads, r.Roll.Heads},
			areaInBook(reason.Heads, reason.Area), proportion{int64(reason.Area), int64(r.Roll.Area)}, "名册")
	}
	for _, c := range r.compareWithRule() {
		t.addRow(c.name+"应达到", c.needed, "实际", c.reached, metText(c.met))
	}
	for _, f := range r.motionFacts() {
		if f.value != "" {
			t.writeAcrossColumns(f.name, f.value)
		}
	}
	for _, f := range provenanceFacts(from) {
		t.writeAcrossColumns(f.name, f.value)
	}
	t.finishSheet()
}

// motionFacts returns the labelled values that describe the motion in the result workbook, one per row.
func (r *Result) motionFacts() []fact {
	facts := []fact{
		{"结论", r.outcomeText()}, {"待定的原因", r.UndeterminedReason},
		{"事项名称", r.Title}, {"小区", r.Estate}, {"范围", r.Scope}, {"召集人", r.Convener},
	}
	facts = append(append(facts, r.ruleFacts()...), []fact{
		{"规则依据", r.Citation}, {"抽签", r.Selection.lotText()},
		{"公告发布", instantText(r.Period.Published)}, {"开始时间", instantText(r.Period.Opens)},
		{"截止时间", instantText(r.Period.Closes)}, {"计票截止", instantText(r.Period.CountUntil)},
		{"结果封存", instantText(r.Period.Sealed)}, {"提前截止的理由", r.Period.EarlyReason},
	}...)
	for _, e := range r.Period.Extensions {
		facts = append(facts, fact{"截止延期", fmt.Sprintf("%s→%s：%s", instantText(e.From), instantText(e.To), e.Reason)})
	}
	facts = append(facts, r.incidentFacts()...)
	if r.Altered {
		facts = append(facts, fact{"特别说明", alteredText})
	}
	if r.Papers != nil {
		facts = append(facts, fact{r.adaptToPoll("纸质票"), r.paperCountText()})
	}
	return append(facts, fact{"计票人", joinLabels(r.Tellers)}, fact{"监票人", joinLabels(r.Supervisors)},
		fact{"名册指纹", r.RollDigest}, fact{"证据链末值", r.ChainHead}, fact{"签章公钥指纹", r.KeyDigest},
		fact{"事项全文", r.Text})
}

// writeParts writes a worksheet with the vote counts by building, stairwell or channel.
func (b *book) writeParts(name, head string, r *Result, parts []BreakdownRow) {
	if len(parts) == 0 {
		return
	}
	fields := []Head{{head, 20}}
	agree, oppose := "同意", "不同意"
	if r.hasSelection() {
		agree, oppose = "同意或作出选择", "不同意或都不同意"
	}
	heads := r.chooseWords("人数", "户数")
	addCounts := func(names ...string) {
		for _, name := range names {
			fields = append(fields, Head{name + heads, 10}, Head{name + "面积（㎡）", 13})
		}
	}
	addCounts("名册", "参与")
	fields = append(fields, Head{"参与率（按" + heads + "）", 10}, Head{"参与率（按面积）", 13})
	addCounts(agree, oppose, "弃权", "无效")
	t := b.newSheet(name, fields...)
	for _, p := range parts {
		row := []any{p.Label, p.Roll.Heads, areaInBook(p.Roll.Heads, p.Roll.Area),
			p.Participating.Heads, areaInBook(p.Participating.Heads, p.Participating.Area),
			proportion{p.Participating.Heads, p.Roll.Heads}, proportion{int64(p.Participating.Area), int64(p.Roll.Area)}}
		for _, choice := range []Figure{p.Agree, p.Oppose, p.Abstain, p.Invalid} {
			if p.Withheld {
				row = append(row, "不显示", "不显示")
			} else {
				row = append(row, choice.Heads, areaInBook(choice.Heads, choice.Area))
			}
		}
		t.addRow(row...)
	}
	if slices.ContainsFunc(parts, func(p BreakdownRow) bool { return p.Withheld }) {
		t.writeAcrossColumns("说明", "参与不足5人的，以及会使其选择可以推算出来的，不显示各项选择，计入总数。")
	}
	t.finishSheet()
}

func (b *book) writeItems(r *Result) {
	if len(r.Items) == 0 {
		return
	}
	t := b.newSheet("改造内容", Head{"序号", 8}, Head{"改造内容", 60}, Head{"选择数", 14}, Head{"占参与", 14})
	for i, item := range r.Items {
		t.addRow(int64(i+1), item.Label, item.Heads, proportion{item.Heads, r.Participating.Heads})
	}
	t.finishSheet()
}

// writeHomes writes a worksheet of the homes whose case needs explaining (需说明的房屋), such as those with incomplete data
// or with a ballot that did not count. It writes nothing if there are none.
func (b *book) writeHomes(r *Result) {
	var rows [][2]string
	for _, f := range r.toExplain() {
		for _, home := range f.homes {
			rows = append(rows, [2]string{f.what, home})
		}
	}
	if len(rows) == 0 {
		return
	}
	t := b.newSheet("需说明的房屋", Head{"情况", 60}, Head{"房屋", 40})
	for _, row := range rows {
		t.addRow(row[0], row[1])
	}
	t.finishSheet()
}

// writeReceiptLog writes a worksheet with the log of paper ballots received (收票登记), including the reason for each
// voided entry.
func (b *book) writeReceiptLog(r *Result) {
	if len(r.Intake) == 0 {
		return
	}
	t := b.newSheet("收票登记", Head{"时间", 24}, Head{"方式", 14}, Head{"地点", 30}, Head{"份数", 10}, Head{"经手人", 30},
		Head{"作废原因", 30})
	for _, i := range r.Intake {
		t.addRow(i.At, i.Way, i.Place, int64(i.Sheets), joinLabels(i.Collectors), i.Struck)
	}
	t.finishSheet()
}

func (b *book) writeVoters(voters []VoterRow) {
	t := b.newSheet("名册", Head{"楼栋", 14}, Head{"单元", 14}, Head{"房屋", 40}, Head{"业主", 24}, Head{"面积（㎡）", 16},
		Head{"参与情况", 20})
	for _, v := range voters {
		t.addRow(v.Building, v.Unit, joinLabels(v.Labels), v.OwnersMasked, areaInBook(1, v.Area), v.Participation.Words())
	}
	t.finishSheet()
}

func (b *book) writeService(c *DeliveryCounts, k Kind) {
	if c == nil {
		return
	}
	t := b.newSheet("送达情况", Head{"项目", 36}, Head{k.voterUnit() + "数", 36}, Head{"面积（㎡）", 36})
	defer t.finishSheet()
	if c.Broken {
		t.writeAcrossColumns("说明", c.summaryText(k))
		return
	}
	t.addRow("已送达", c.Served.Heads, areaInBook(c.Served.Heads, c.Served.Area))
	t.addRow("已公告", c.Announced.Heads, areaInBook(c.Announced.Heads, c.Announced.Area))
	t.addRow("未送达", c.Unserved.Heads, areaInBook(c.Unserved.Heads, c.Unserved.Area))
	for _, w := range c.Ways {
		t.addRow("送达方式："+w.Label, w.Heads, "")
	}
	if c.RecordedLate > 0 {
		t.addRow("已送达中截止后补登的", c.RecordedLate, "")
	}
	t.writeAcrossColumns("说明", serviceNote)
	t.writeAcrossColumns("送达记录指纹", c.Digest)
}
