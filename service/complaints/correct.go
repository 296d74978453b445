package complaints

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/corrections"
	"gongdi/service/support/messages"
)

const estateChoices = `SELECT id AS value, name AS label FROM estates
WHERE area_code BETWEEN ? AND (retired_at IS NULL OR id = ?) ORDER BY name, id`

func readCaseInArea(db *gorm.DB, caller model.Caller, id string) (*model.Complaint, error) {
	c, err := readCase(db, id)
	if err != nil {
		return nil, err
	}
	if err := registry.CheckArea(caller, c.AreaCode); err != nil {
		return nil, err
	}
	return c, checkNotKept(db, caller, c)
}

// CaseRecord returns the fields of a case that staff can correct (更正). The estate and place are always among them. The
// text is included only if a clerk filed the case or split it off another, and the contact details and photos only if a
// clerk filed it.
func (s *Service) CaseRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	c, err := readCaseInArea(db, caller, id)
	if err != nil {
		return nil, err
	}
	if audienceOf(caller, c) != insiders {
		return &corrections.Record{Final: "这是保密件，请由街道更正", OwnHistory: true}, nil
	}
	var estates []corrections.Choice
	if err := db.Raw(estateChoices, access.Area(caller.AreaCode), c.EstateID).Scan(&estates).Error; err != nil {
		return nil, fmt.Errorf("list the estates for case %s: %w", id, err)
	}
	estates = append(estates, corrections.Choice{Label: "不在小区里"})
	before := *c
	r := &corrections.Record{Row: c, Audited: c, Final: explainFinal(c),
		Note: "编号和期限不变。承办单位、相关社区和用手机反映的居民可在“消息”里看到。改到其他社区的，由街道更正。",
		Fields: []corrections.Field{
			corrections.OneOf("estate_id", "小区", &c.EstateID, estates...).Optional(),
			corrections.Text("place", "具体地点", &c.Place, 200).Optional().Encrypted(casePlace),
		},
		Apply: func(made corrections.Correction) error { return s.applyCorrection(db, caller, &before, c, made) },
	}
	if c.FiledBy != "" || c.SplitFrom != "" { // a clerk wrote the text
		r.Note += "例外：在办的诉求，更正后的事项提到新险情的，须在2小时内处置。"
		r.Fields = append(r.Fields, corrections.Text("text", "事项", &c.Words, wordsMost).Encrypted(caseWords))
	}
	if c.FiledBy != "" {
		r.Fields = append(r.Fields,
			corrections.Text("name", "姓名", &c.ContactName, 50).Optional().Encrypted(contactName).
				Masked(func(name string) string { return roster.MaskName(roster.Person, name) }),
			corrections.Text("phone", "电话", &c.ContactPhone, 40).Optional().Encrypted(contactPhone).
				Masked(roster.MaskPhone).Checked("号码不正确", roster.CleanPhone),
			corrections.Files("files", "照片", FilesOf(id)).Optional())
	}
	if c.OutwardText != "" && caller.May(model.ConductCases) {
		r.Fields = append(r.Fields,
			corrections.Text("outward_text", "对外事项", &c.OutwardText, wordsMost).Optional().Encrypted(outwardText))
	}
	return r, nil
}

// explainFinal returns the message that explains why a case can no longer be corrected, or "" if it still can.
func explainFinal(c *model.Complaint) string {
	if c.Status == complaint.Archived || c.Status == complaint.Merged {
		return "这件诉求" + StatusWords[c.Status] + "，不能再更正"
	}
	return ""
}

func (s *Service) applyCorrection(tx *gorm.DB, caller model.Caller, before, c *model.Complaint,
	made corrections.Correction) error {
	c.UpdatedAt = s.Now()
	text := "更正了" + made.Labels() + "。"
	for _, change := range made.Changes {
		if err := s.followWish(tx, c, change.After); err != nil {
			return err
		}
		switch change.Field {
		case "place":
			c.Building = buildingIn(change.After)
			c.OutwardPlace = "" // It stood for the wrong place.
		case "estate_id":
			text += "小区由“" + change.Before + "”改为“" + change.After + "”。"
			if err := s.moveCase(tx, caller, c); err != nil {
				return err
			}
		}
	}
	if err := s.markCorrectedDanger(tx, c, made); err != nil {
		return err
	}
	for _, state := range []*model.Complaint{before, c} {
		if err := recordChange(tx, state); err != nil {
			return err
		}
	}
	if err := s.notifyOfficeOfCorrection(tx, before, c, text); err != nil || !made.Has("estate_id", "place") {
		return err
	}
	return s.notifyOfChange(tx, c, true, "您反映的事，登记的地点改了", text)
}

// markCorrectedDanger marks an open case as a danger (险情) if a kind of danger is detected in the corrected text. It
// does nothing if the same kind is detected in the former text, because staff may have cleared that danger.
func (s *Service) markCorrectedDanger(tx *gorm.DB, c *model.Complaint, made corrections.Correction) error {
	i := slices.IndexFunc(made.Changes, func(change corrections.Change) bool { return change.Field == "text" })
	if i < 0 || !c.Status.Open() {
		return nil
	}
	kind := readDanger(made.Changes[i].After, c.FiledAt)
	if kind == model.NoDanger || kind == readDanger(made.Changes[i].Before, c.FiledAt) {
		return nil
	}
	d := &runningStep{Service: s, ctx: tx.Statement.Context, tx: tx, c: c, at: c.UpdatedAt}
	return d.markDanger(kind, "更正后的事项提到：", "")
}

// moveCase moves a case to the area of its new estate. If the case was never assigned or answered, its lead department
// (主办) is chosen again, since it depends on whether the estate's works are under warranty.
func (s *Service) moveCase(tx *gorm.DB, caller model.Caller, c *model.Complaint) error {
	estate, err := s.locateCase(tx, caller, c, c.EstateID, "")
	if err != nil {
		return err
	}
	return followArea(tx, c, estate)
}

// followArea moves a case's deadline alerts to the case's new area. If the case was never assigned or answered, it also
// chooses the lead department (主办) again.
func followArea(tx *gorm.DB, c *model.Complaint, estate *model.Estate) error {
	err := tx.Exec("UPDATE complaint_alerts SET area_code = ? WHERE complaint_id = ?", c.AreaCode, c.ID).Error
	if err != nil {
		return fmt.Errorf("move the alerts of case %s: %w", c.ID, err)
	}
	r, err := routingOn(tx, c.AreaCode, quantity.DateOf(c.FiledAt))
	if err != nil {
		return err
	}
	if c.AssignedAt == nil && !c.Status.IsAssigned() && !c.Status.HasAnswer() {
		r.resetLead(c, estate)
	}
	return nil
}

func (s *Service) notifyOfficeOfCorrection(tx *gorm.DB, before, c *model.Complaint, text string) error {
	n := messages.Notification{Kind: "case_corrected", AboutType: "complaint", AboutID: c.ID,
		Text: "诉求 " + c.Number + " " + text, PushText: "一件诉求有更正"}
	to := streetDesk | communityDesk
	if c.AssignedAt != nil && c.Status != complaint.Returned || c.Danger != model.NoDanger {
		to |= leadDesk | helperDesk
	}
	if err := s.notifyOf(tx, c, to, n, s.Now()); err != nil || before.AreaCode == c.AreaCode {
		return err
	}
	if isKept, err := isKeptFromCommunity(tx, before); err != nil || isKept {
		return err
	}
	n.AboutType = "former_complaint" // The former community can no longer open the case.
	return messages.NotifyCommunity(tx, before.AreaCode, n, s.Now())
}

// MediationRecord returns the fields of a mediation (调解) that staff can correct (更正). Staff may record a follow-up
// visit (回访) to check that the parties kept their mediated agreement. After that, only the result of that visit can be
// corrected.
func (s *Service) MediationRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	m, err := store.One[model.Mediation](db, "mediation "+id, "SELECT * FROM mediations WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	c, err := readCaseInArea(db, caller, m.ComplaintID)
	if err != nil {
		return nil, err
	}
	if err := checkKnowsReporter(caller, c); err != nil {
		return nil, err
	}
	if m.FollowedAt != nil {
		kept := fmt.Sprint(m.Kept)
		return &corrections.Record{Row: m, Audited: c, Note: "协议已经回访，只能更正回访情况。",
			Fields: []corrections.Field{
				corrections.OneOf("kept", "协议履行", &kept, []corrections.Choice{
					{Value: "true", Label: "已履行"}, {Value: "false", Label: "未履行"}}...),
				corrections.Text("follow_up", "回访情况", &m.FollowUp, wordsMost).Encrypted(mediationFollowUp),
			},
			Apply: func(corrections.Correction) error { m.Kept = kept == "true"; return nil },
		}, nil
	}
	return &corrections.Record{Row: m, Audited: c, Note: "协议已经打印的，请重新打印；已经签字的以纸质协议为准，变更约定请另登记一次调解。",
		Withdrawal: &corrections.Withdrawal{Name: "调解记录", Parent: c.ID,
			Note: "已经签字的纸质协议不因此失效。原内容留在这件诉求的“更正”中。"},
		Fields: []corrections.Field{
			corrections.PastDay("held_on", "日期", &m.HeldOn, s.Now()),
			corrections.Text("place", "地点", &m.Place, 100),
			corrections.Text("present", "参加人", &m.Present, wordsMost).Encrypted(mediationPresent),
			corrections.Text("facts", "事情经过", &m.Facts, wordsMost).Encrypted(mediationFacts),
			corrections.OneOf("outcome", "结果", &m.Outcome, []corrections.Choice{{Value: "agreed", Label: "达成协议"},
				{Value: "adjourned", Label: "择期再调解"}, {Value: "failed", Label: "调解不成"}}...),
			corrections.Day("due_on", "履行期限", &m.DueOn).Optional(),
			corrections.Text("agreement", "协议内容", &m.Agreement, wordsMost).Optional().Encrypted(mediationAgreement),
		},
		Apply: func(corrections.Correction) error {
			if m.Outcome == model.MediationAgreed && m.Agreement == "" {
				return corrections.Invalid("agreement", "达成协议的，请填写协议内容")
			}
			return nil
		},
	}, nil
}
