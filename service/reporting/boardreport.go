package reporting

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/document"
)

// WriteBoard writes all estates and lifts of an area as the table for the weekly meeting.
func (s *Service) WriteBoard(ctx context.Context, caller model.Caller, area model.Area, form Form, w io.Writer) error {
	estates, err := s.ReadEstateBoard(ctx, caller, BoardFilter{Area: area})
	if err != nil {
		return err
	}
	lifts, err := s.ReadLiftBoard(ctx, caller, BoardFilter{Area: area})
	if err != nil {
		return err
	}
	changes, err := s.readWeek(ctx, area.Code)
	if err != nil {
		return err
	}
	newTable := newBoardSheet
	if form == AsPDF {
		newTable = newBoardPrint
	}
	ofEstates := newTable("小区", estates.Rows, changes)
	ofEstates.Note = "有险情、参与不足、有超期事项的依次排在前面。居民意见取方案表决，没有的取意愿调查，各栋的表决不相加；同意率以参与者为基数，封存以前不列。" +
		"出资率按金额计，每户以应出为限。比例向下保留两位小数。近七天自" + quantity.InstantWords(changes.from) + "起，款项为同期入账的各来源合计。"
	ofLifts := newTable("加装电梯", lifts.Rows, changes)
	ofLifts.Note = "每个单元一行。出资率以各户分摊款之和为基数，结算后按结算金额计。"
	report := document.Report{Title: "老旧小区改造进展表", Scope: area.Name, Parts: []document.ReportPart{ofEstates, ofLifts}}
	return s.writeReport(ctx, caller, "board", area.Code, area.Code, report, form, w)
}

var stepRoleWords = map[way.Role]string{way.Community: "社区", way.Street: "街道"}

// newBoardPrint has the screen's words, in columns that fit an upright page.
func newBoardPrint(title string, rows []*BoardRow, changes *week) document.ReportPart {
	part := document.ReportPart{Title: title, Heads: []document.WorkHead{{Name: "名称和阶段", Share: 96},
		{Name: "居民意见和出资", Share: 152}, {Name: "下一步和须关注的事", Share: 102}, {Name: "近七天变化", Share: 101}}}
	isOfSeveralStreets := slices.ContainsFunc(rows, func(row *BoardRow) bool { return row.Street != rows[0].Street })
	for _, row := range rows {
		place := row.Community
		if isOfSeveralStreets {
			place = row.Street
		}
		figures := []string{"无表决记录"}
		if !row.isShownByVote() {
			figures = []string{row.Agreement.Headline, row.Agreement.Words}
		} else if row.Consent != nil {
			figures = slices.Clone(row.Consent.Lines)
		}
		if row.Paid != nil {
			figures = append(figures, "出资率 "+row.Paid.String())
		}
		name := []string{row.Name, fmt.Sprintf("%s %d 户", place, row.Homes), row.describeStage()}
		part.Rows = append(part.Rows, []any{joinLines(name), joinLines(figures),
			joinLines(slices.Concat(row.describeNext(), row.listWarnings())), joinLines(changes.listChanges(row))})
	}
	return part
}

func joinLines(lines []string) string { return cmp.Or(strings.Join(lines, "\n"), "无") }

func (r *BoardRow) describeStage() string {
	text := r.stageWords
	if r.WorksDone != nil {
		text += " " + r.WorksDone.String()
	}
	if r.Since != nil {
		text += "\n" + r.Since.Words() + "起"
	}
	return text
}

func (r *BoardRow) describeNext() []string {
	if r.Next == nil {
		return nil
	}
	who := cmp.Or(strings.Join(r.Next.Departments, "、"), stepRoleWords[r.Next.Role])
	lines := []string{who + "：" + r.Next.Title}
	if r.Next.DueOn != "" {
		lines = append(lines, r.Next.DueOn.Words()+"止")
	}
	return lines
}

func (r *BoardRow) listWarnings() []string {
	var warnings []string
	if r.Next != nil && r.Next.Overdue {
		warnings = append(warnings, "下一步已超期")
	}
	if r.DangerCases > 0 {
		warnings = append(warnings, fmt.Sprintf("%d 件险情", r.DangerCases))
	}
	if r.OverdueCases != nil && *r.OverdueCases > 0 {
		warnings = append(warnings, fmt.Sprintf("%d 件投诉超期", *r.OverdueCases))
	}
	if r.LateProblems > 0 {
		warnings = append(warnings, fmt.Sprintf("%d 个问题整改超期", r.LateProblems))
	}
	return warnings
}

// newBoardSheet has one figure to a cell, so that a clerk can sort by it. What is not known stays empty.
func newBoardSheet(title string, rows []*BoardRow, changes *week) document.ReportPart {
	part := document.ReportPart{Title: title, Heads: workHeads("名称", "街道", "社区", "户数", "阶段", "阶段开始", "工程进度",
		"居民意见", "参与率（人数）", "参与率（面积）", "同意率（人数）", "同意率（面积）", "还差（户）", "还差（㎡）",
		"应出（元）", "计入（元）", "出资率", "超期投诉", "须关注", "下一步", "近七天变化")}
	for _, row := range rows {
		money := []any{"", "", ""}
		if row.Paid != nil {
			money = []any{row.Asked, row.Counted, shareCell(row.Paid)}
		}
		part.Rows = append(part.Rows, slices.Concat(
			[]any{row.Name, row.Street, row.Community, row.Homes, row.stageWords, cellOf(row.Since), shareCell(row.WorksDone)},
			listConsentCells(row), money,
			[]any{cellOf(row.OverdueCases), joinLines(row.listWarnings()), joinLines(row.describeNext()),
				joinLines(changes.listChanges(row))}))
	}
	return part
}

func listAgreementCells(a *Agreement) []any {
	if a.Agree == nil {
		return []any{a.Headline + "，" + a.Words, "", "", "", "", "", ""}
	}
	return []any{a.Headline, shareCell(new(quantity.ShareOf(*a.Participating, *a.Roll))), "",
		shareCell(new(quantity.ShareOf(*a.Agree, *a.Participating))), "", "", ""}
}

func listConsentCells(row *BoardRow) []any {
	if !row.isShownByVote() {
		return listAgreementCells(row.Agreement)
	}
	c := row.Consent
	if c == nil {
		return []any{"无表决记录", "", "", "", "", "", ""}
	}
	state := c.kindWords() + c.stateWords()
	if c.hasEnded() || c.Participating == nil {
		return []any{state, "", "", "", "", "", ""}
	}
	var lackingArea any = ""
	if c.ParticipatingArea != nil {
		lackingArea = c.LackingArea
	}
	return []any{state, shareCell(c.Participating), shareCell(c.ParticipatingArea), shareCell(c.Agree),
		shareCell(c.AgreeArea), c.LackingHeads, lackingArea}
}

func cellOf[T any](value *T) any {
	if value == nil {
		return ""
	}
	return *value
}

func shareCell(share *quantity.BasisPoints) any {
	if share == nil {
		return ""
	}
	return document.Share{Part: int64(*share), Base: 10_000}
}
