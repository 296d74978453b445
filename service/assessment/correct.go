package assessment

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/support/access"
	"gongdi/service/support/corrections"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

// readInArea reads a row that the caller's office, or one below it, recorded.
func readInArea[T any](db *gorm.DB, caller model.Caller, table, id string) (*T, error) {
	return store.One[T](db, table+" "+id, "SELECT * FROM "+table+" WHERE id = ? AND area_code BETWEEN ?", id,
		access.Area(tableArea(caller)))
}

const withdrawalNote = "原内容留在本页的“撤销记录”中。"

// WithdrawalArea returns the code of the caller's street, or of the county for county staff. It limits which withdrawn
// (撤销) joint meetings, decisions and supervision visits the caller can list.
func WithdrawalArea(caller model.Caller) string { return tableArea(caller) }

// MeetingRecord returns the fields of a joint meeting (联席会议) that staff can correct (更正). The meeting can be withdrawn
// only if it has no decisions left.
func (s *Service) MeetingRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	m, err := readInArea[model.JointMeeting](db, caller, "joint_meetings", id)
	if err != nil {
		return nil, err
	}
	return &corrections.Record{Row: m, Audited: model.Object{Type: "joint_meeting", ID: id, AreaCode: m.AreaCode},
		Fields: []corrections.Field{
			corrections.Text("title", "名称", &m.Title, 100),
			corrections.PastDay("held_on", "日期", &m.HeldOn, s.Now()),
			corrections.Text("place", "地点", &m.Place, 200),
			corrections.Text("present", "参会单位和人员", &m.Present, 5000).Optional().Encrypted(meetingPresent),
			corrections.Text("minutes", "纪要", &m.Minutes, 5000).Optional().Encrypted(meetingMinutes),
		},
		Apply: func(corrections.Correction) error {
			_, early, err := s.listDecisions(db, "x.meeting_id = ? AND x.due_on < ?", []any{id, m.HeldOn}, 0, 1)
			if early > 0 {
				return corrections.Invalid("held_on", "会议日期不能晚于议定事项的完成期限")
			}
			return err
		},
		Withdrawal: &corrections.Withdrawal{Name: "联席会议", Parent: m.AreaCode, Note: withdrawalNote,
			Apply: func(string) error {
				_, left, err := s.listDecisions(db, "x.meeting_id = ?", []any{id}, 0, 1)
				if left > 0 {
					return corrections.NewFinalError(fmt.Sprintf("这次会议还有 %d 项议定事项，请先逐项撤销", left))
				}
				return err
			}},
	}, nil
}

// DecisionRecord returns the fields of a joint meeting's decision (议定事项) that staff can correct (更正).
func (s *Service) DecisionRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	d, err := readInArea[model.JointDecision](db, caller, "joint_decisions", id)
	if err != nil {
		return nil, err
	}
	m, err := readInArea[model.JointMeeting](db, caller, "joint_meetings", d.MeetingID)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Row: d, Audited: model.Object{Type: "joint_decision", ID: id, AreaCode: d.AreaCode},
		Fields: []corrections.Field{
			corrections.Text("text", "议定事项", &d.Words, 2000).Encrypted(decisionWords),
			corrections.Day("due_on", "完成期限", &d.DueOn),
		},
		Apply: func(corrections.Correction) error {
			if d.DueOn < m.HeldOn {
				return corrections.Invalid("due_on", "完成期限不能早于会议日期")
			}
			return nil
		},
	}
	if d.DoneOn != "" {
		r.Fields = append(r.Fields, corrections.Text("done_text", "办理情况", &d.DoneWords, 2000).Encrypted(decisionDone),
			corrections.Reopening(func() { d.DoneOn, d.DoneBy = "", "" }))
	}
	return r, s.addUnitField(db, r, &d.Assessed, fmt.Sprintf("联席会议（%s）第%d项", m.HeldOn.Words(), d.Number))
}

// VisitRecord returns the fields of a supervision visit (督查) that staff can correct (更正).
func (s *Service) VisitRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	v, err := readInArea[model.SupervisionVisit](db, caller, "supervision_visits", id)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Row: v, Audited: model.Object{Type: "supervision_visit", ID: id, AreaCode: v.AreaCode},
		Fields: []corrections.Field{
			corrections.PastDay("held_on", "日期", &v.HeldOn, s.Now()),
			corrections.Text("place", "地点", &v.Place, 200),
			corrections.Text("findings", "发现的问题", &v.Findings, 2000).Encrypted(visitFindings),
			corrections.Day("due_on", "整改期限", &v.DueOn).Optional(),
			corrections.Files("files", "现场照片", VisitPictures(id)).Optional(),
		},
		Apply: func(corrections.Correction) error {
			if (v.DueOn != "" || v.DoneOn != "") && v.DueOn < v.HeldOn {
				return corrections.Invalid("due_on", "请填写不早于督查日期的整改期限")
			}
			return nil
		},
	}
	if v.DoneOn != "" {
		r.Fields = append(r.Fields, corrections.Text("done_text", "整改情况", &v.DoneWords, 2000).Encrypted(visitDone),
			corrections.Reopening(func() { v.DoneOn, v.DoneBy = "", "" }))
	}
	return r, s.addUnitField(db, r, &v.Assessed, "督查（"+v.HeldOn.Words()+"）")
}

// ObjectionRecord returns the correctable fields of the reply to a community's or department's objection (异议) to its
// assessment. Only the assessing office can correct the reply.
func (s *Service) ObjectionRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	o, err := store.One[model.AssessmentObjection](db, "objection "+id,
		"SELECT * FROM assessment_objections WHERE id = ? AND area_code = ?", id, tableArea(caller))
	if err != nil {
		return nil, err
	}
	if o.AnsweredAt == nil {
		return &corrections.Record{Final: "这件异议尚未答复"}, nil
	}
	upheld := fmt.Sprint(o.Upheld)
	return &corrections.Record{Row: o, Audited: model.Object{Type: "assessment_objection", ID: id, AreaCode: o.AreaCode},
		Note: "得分不变。提出异议的单位可在“我的消息”里看到。",
		Fields: []corrections.Field{
			corrections.OneOf("upheld", "结论", &upheld, []corrections.Choice{
				{Value: "true", Label: "异议成立"}, {Value: "false", Label: "异议不成立"}}...),
			corrections.Text("text", "答复内容", &o.Answer, 2000).Encrypted(objectionAnswer),
		},
		Apply: func(corrections.Correction) error {
			o.Upheld = upheld == "true"
			const text = "考核异议的答复有更正"
			return notifyUnit(db, o.Assessed, o.AreaCode, messages.Notification{Kind: "assessment_answer",
				AboutType: "assessment", AboutID: o.Period, Text: text, PushText: text}, s.Now())
		},
	}, nil
}

// addUnitField extends r, the correction form of a joint meeting's decision or a supervision visit. It adds a field
// that edits unit, the responsible community or department (责任单位), and the option to withdraw the record. name is the
// record's title in messages.
//
// When a correction or withdrawal is applied, the responsible office is notified. If that office was changed, the
// former one is notified too.
func (s *Service) addUnitField(db *gorm.DB, r *corrections.Record, unit *model.Assessed, name string) error {
	about, before, validate := r.Audited.AuditObject(), *unit, r.Apply
	choices, err := s.listUnitChoices(db, about.AreaCode, before)
	if err != nil {
		return err
	}
	chosen := string(unit.UnitKind) + ":" + unit.UnitCode
	r.Fields = append(r.Fields, corrections.OneOf("unit", "责任单位", &chosen, choices...))
	r.Note = "责任单位可在“我的消息”里看到。已定稿的考核结果不变。"
	n := messages.Notification{Kind: about.Type, AboutType: about.Type, AboutID: about.ID, PushText: "一项交办事项有更正"}
	r.Withdrawal = &corrections.Withdrawal{Name: name, Parent: about.AreaCode, Note: "不再计入考核。" + r.Note + withdrawalNote,
		Apply: func(string) error {
			n.Text = name + "登记有误，已撤销，不需办理"
			return notifyUnit(db, before, about.AreaCode, n, s.Now())
		}}
	r.Apply = func(c corrections.Correction) error {
		if err := validate(c); err != nil {
			return err
		}
		kind, code, _ := strings.Cut(chosen, ":")
		*unit = model.Assessed{UnitKind: assess.Kind(kind), UnitCode: code}
		n.Text = name + "更正了" + c.Labels() + "，由贵单位办理，请查看"
		if err := notifyUnit(db, *unit, about.AreaCode, n, s.Now()); err != nil || *unit == before {
			return err
		}
		n.Text = name + "已更正，不再由贵单位办理"
		return notifyUnit(db, before, about.AreaCode, n, s.Now())
	}
	return nil
}

func (s *Service) listUnitChoices(db *gorm.DB, area string, present model.Assessed) ([]corrections.Choice, error) {
	const communities = `SELECT CONCAT('community:', code) AS value, name AS label FROM areas
WHERE type = 'community' AND code BETWEEN ? ORDER BY code`
	var choices []corrections.Choice
	if err := db.Raw(communities, access.Area(area)).Scan(&choices).Error; err != nil {
		return nil, fmt.Errorf("list the communities of %s: %w", area, err)
	}
	directory, err := county.ReadDirectory(db)
	if err != nil {
		return nil, err
	}
	codes := slicex.Map(directory.ListOn(area, s.today()), func(d model.Department) string { return d.Code })
	if present.UnitKind == assess.Department && !slices.Contains(codes, present.UnitCode) {
		codes = append(codes, present.UnitCode) // The department has since been retired.
	}
	for _, code := range codes {
		choices = append(choices, corrections.Choice{Value: "department:" + code, Label: directory.NameOf(area, code)})
	}
	return choices, nil
}
