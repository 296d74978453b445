package projects

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/corrections"
	"gongdi/service/messages"
	"gongdi/service/registry"
)

// ProblemRecord opens a problem for correction; one that was closed by mistake can be reopened.
func (s *Service) ProblemRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	q, err := store.One[model.ProjectProblem](db, "problem "+id, "SELECT * FROM project_problems WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Row: q, Fields: []corrections.Field{
		corrections.Text("text", "问题描述", &q.Words, 2000),
		corrections.Text("owner", "整改单位", &q.Owner, 100),
		corrections.Day("due_on", "完成期限", &q.DueOn),
	}}
	if q.ClosedAt != nil {
		r.Fields = append(r.Fields, corrections.Text("closed_text", "整改情况", &q.ClosedWords, 2000),
			corrections.Reopening(func() { q.ClosedAt, q.ClosedBy = nil, "" }))
	}
	return r, s.placeUnderProject(db, caller, r, q.ProjectID, "整改问题")
}

// paperKinds are the kinds of paper in the office's words.
var paperKinds = []corrections.Choice{
	{Value: string(model.ApprovalPaper), Label: "批复"},
	{Value: string(model.BudgetReview), Label: "预算评审"},
	{Value: string(model.TenderPaper), Label: "招标、中标"},
	{Value: string(model.ContractPaper), Label: "合同"},
	{Value: string(model.AcceptancePaper), Label: "验收报告"},
	{Value: string(model.HandoverPaper), Label: "移交记录"},
	{Value: string(model.OtherPaper), Label: "其他"},
}

// PaperRecord opens the entry of a paper for correction. Its pages stay.
func (s *Service) PaperRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	paper, err := store.One[model.ProjectPaper](db, "paper "+id, "SELECT * FROM project_papers WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Row: paper, Fields: []corrections.Field{
		corrections.Text("title", "名称", &paper.Title, 100),
		corrections.OneOf("kind", "类别", &paper.Kind, paperKinds...),
		corrections.PastDay("on", "日期", &paper.OnDate, s.Now()),
	}}
	return r, s.placeUnderProject(db, caller, r, paper.ProjectID, "材料")
}

// placeUnderProject authorizes a record by its project, whose department is notified of corrections.
func (s *Service) placeUnderProject(db *gorm.DB, caller model.Caller, r *corrections.Record, id, what string) error {
	p, err := projectOf(db, projectByID, id)
	if err != nil {
		return err
	}
	r.Audited, r.Note = p, "已完成的项目步骤不变。有实施单位账号的，可在“我的消息”里看到。"
	r.Apply = func(c corrections.Correction) error {
		if _, err := s.lockProject(db, id); err != nil || p.Party == "" {
			return err
		}
		return messages.NotifyDesks(db, []string{p.Party}, p.AreaCode, messages.Notification{
			Kind: "office_project_corrected", AboutType: "project", AboutID: id, PushText: "项目记录有更正",
			Text: "项目的一项" + what + "更正了" + c.Labels()}, s.Now())
	}
	return registry.CheckArea(caller, p.AreaCode)
}
