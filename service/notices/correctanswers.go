package notices

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
	"gongdi/service/support/messages"
)

const answerNote = "用手机提出的居民可在“消息”里看到答复更正过，其他人请另行告知。" + reprintNote

func readObjectionInArea(db *gorm.DB, caller model.Caller, id string) (*model.Objection, *model.Notice, error) {
	o, err := store.One[model.Objection](db, "objection "+id, objectionByID, id)
	if err != nil {
		return nil, nil, err
	}
	n, err := readNotice(db, noticeByID, o.NoticeID)
	if err != nil {
		return nil, nil, err
	}
	return o, n, registry.CheckArea(caller, n.AreaCode)
}

// ObjectionRecord returns the correctable fields of an objection (异议) that staff entered from paper. If staff withdraw
// it as a mistake, it is only counted in the report on the publicity period (公示情况说明).
func (s *Service) ObjectionRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	o, n, err := readObjectionInArea(db, caller, id)
	if err != nil {
		return nil, err
	}
	if !o.IsOnPaper() {
		return &corrections.Record{Final: "居民用手机提出的异议不能更正"}, nil
	}
	r := &corrections.Record{Row: o, Audited: n, Note: "答复期限按收到日期计算。" + reprintNote,
		Fields: []corrections.Field{
			corrections.Text("name", "异议人", &o.Name, 50).Encrypted(objectionName),
			corrections.Text("phone", "电话", &o.Phone, 40).Optional().Encrypted(objectionPhone).
				Masked(roster.MaskPhone).Checked("号码不正确", roster.CleanPhone),
			corrections.DayOfInstant("received_at", "收到日期", &o.At),
			corrections.Text("text", "异议内容", &o.Words, 2000).Encrypted(objectionWords),
			corrections.Files("files", "书面材料", ObjectionPapers(id)).Optional(),
		},
		Apply: func(c corrections.Correction) error {
			if c.Has("received_at") {
				if err := s.redateObjection(db, n, o); err != nil {
					return err
				}
			}
			if !c.Has("text", "files") {
				return nil
			}
			return s.recheckObjection(db, caller, n, o)
		},
	}
	homes, err := listObjectorHomes(db, n, o)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 {
		homes = slices.Insert(homes, 0, corrections.Choice{Label: "未登记"})
		r.Fields = slices.Insert(r.Fields, 1, corrections.OneOf("property_id", "门牌", &o.PropertyID, homes...).Optional())
	}
	if slices.Contains(model.ObjectionSteps[o.Status], model.ObjectionWithdrawn) {
		r.Withdrawal = &corrections.Withdrawal{Name: "书面异议",
			Note: "只用于重复登记或登错了公示。异议标为已撤回，不再阻止后续步骤；公示情况说明中只计件数，不再列出。",
			Apply: func(string) error {
				_, err := s.advanceObjection(db, id, caller.ID, model.ObjectionWithdrawn, "登记有误，由工作人员撤销")
				return err
			}}
	}
	return r, nil
}

const objectorHomes = `SELECT p.id AS value, p.label FROM properties p WHERE p.id = ?
OR p.estate_id = (SELECT MIN(p.estate_id) FROM properties p WHERE ?) AND ` + registry.NotRetired +
	" ORDER BY p.sort_key, p.id"

// listObjectorHomes returns the homes that a correction may give to an objection on paper: its present one, and those
// of the notice's estate. It returns none for a notice to a street or community, whose homes are too many to offer.
func listObjectorHomes(db *gorm.DB, n *model.Notice, o *model.Objection) ([]corrections.Choice, error) {
	if n.AudienceType == model.ToStreet || n.AudienceType == model.ToCommunity {
		return nil, nil
	}
	return store.All[corrections.Choice](db, "the homes around notice "+n.ID, objectorHomes, o.PropertyID, homesOf(n))
}

func (s *Service) redateObjection(tx *gorm.DB, n *model.Notice, o *model.Objection) (err error) {
	day := quantity.DateOf(o.At)
	if o.At.After(s.Now()) || day < quantity.DateOf(*n.PublishedAt) || day > n.EndsOn {
		return corrections.Invalid("received_at", "收到日期应在公示期内，且不能在将来")
	}
	if o.Version, err = versionAt(tx, n, s.findLatestInstant(day)); err != nil {
		return err
	}
	return setAnswerDeadline(tx, o)
}

// recheckObjection submits a corrected objection to moderation (内容审核) again, replacing the earlier copy.
func (s *Service) recheckObjection(tx *gorm.DB, caller model.Caller, n *model.Notice, o *model.Objection) error {
	words, err := s.Vault.Decrypt(objectionWords, o.Words)
	if err != nil {
		return fmt.Errorf("read objection %s: %w", o.ID, err)
	}
	papers, err := files.IDsOf(tx, ObjectionPapers(o.ID).Type, []string{o.ID})
	if err != nil {
		return err
	}
	return s.moderateObjection(tx, caller, o, n.AreaCode, words, papers[o.ID])
}

// ObjectionStepRecord lets staff correct (更正) the text of one of the office's replies to an objection (异议). If the
// reply is the objection's latest step, it can also be withdrawn, which restores the previous status.
func (s *Service) ObjectionStepRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	step, err := store.One[model.ObjectionStep](db, "step "+id, "SELECT * FROM objection_steps WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	o, n, err := readObjectionInArea(db, caller, step.ObjectionID)
	if err != nil {
		return nil, err
	}
	if step.StaffID == "" || step.Status == model.ObjectionSubmitted {
		return &corrections.Record{Final: "只有工作人员的答复可以更正"}, nil
	}
	now, name := s.Now(), quantity.DateOf(step.At).Words()+"的答复“"+ObjectionWords[step.Status]+"”"
	return &corrections.Record{Row: step, Audited: n, Note: "办理状态选错的，撤销这一步后重新答复。" + answerNote,
		Fields: []corrections.Field{corrections.Text("text", "答复内容", &step.Words, 500).Encrypted(stepWords)},
		Apply: func(corrections.Correction) error {
			step.CorrectedAt = &now
			return s.notifyOfNewAnswer(db, n, "objection", o.ResidentID, "")
		},
		Withdrawal: &corrections.Withdrawal{Name: name, Parent: o.ID,
			Note: "异议回到上一步的状态；已完成的项目或电梯步骤不变，请核查。" + answerNote + "原内容留在这件异议的更正记录中。",
			Apply: func(string) error {
				if err := s.revertObjection(db, step); err != nil {
					return err
				}
				return s.notifyOfNewAnswer(db, n, "objection", o.ResidentID, "："+name+"登记错了，不算数。")
			}},
	}, nil
}

// revertObjection restores the status that an objection had before its latest step.
func (s *Service) revertObjection(tx *gorm.DB, step *model.ObjectionStep) error {
	if _, err := store.One[model.Objection](tx, "objection", s.DB.Locked(objectionByID), step.ObjectionID); err != nil {
		return err
	}
	var latest []model.ObjectionStep
	const query = "SELECT * FROM objection_steps WHERE objection_id = ? ORDER BY number DESC LIMIT 2"
	if err := tx.Raw(query, step.ObjectionID).Scan(&latest).Error; err != nil {
		return fmt.Errorf("read the steps of objection %s: %w", step.ObjectionID, err)
	}
	if len(latest) < 2 || latest[0].ID != step.ID {
		return corrections.NewFinalError("只能撤销这件异议的最后一步")
	}
	return store.Exec(tx, "revert objection "+step.ObjectionID, "UPDATE objections SET status = ? WHERE id = ?",
		latest[1].Status, step.ObjectionID)
}

// SuggestionRecord returns the correction form (更正) for the office's answer to a resident's suggestion (意见建议). Staff
// can correct the answer's text and whether the suggestion was adopted.
func (s *Service) SuggestionRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	g, err := store.One[model.Suggestion](db, "suggestion "+id, "SELECT * FROM suggestions WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	n, err := readNotice(db, noticeByID, g.NoticeID)
	if err != nil {
		return nil, err
	}
	now := s.Now()
	r := &corrections.Record{Row: g, Audited: n, Note: answerNote,
		Fields: []corrections.Field{
			corrections.OneOf("status", "是否采纳", &g.Status,
				corrections.Choice{Value: string(model.SuggestionAdopted), Label: "采纳"},
				corrections.Choice{Value: string(model.SuggestionNotAdopted), Label: "不采纳"}),
			corrections.Text("answer", "答复内容", &g.Answer, 500),
		},
		Apply: func(corrections.Correction) error {
			g.CorrectedAt = &now
			return s.notifyOfNewAnswer(db, n, "suggestion", g.ResidentID, "："+SuggestionWords[g.Status])
		},
	}
	if g.Status == model.SuggestionOpen {
		r.Final = "这条建议尚未答复"
	}
	return r, registry.CheckArea(caller, n.AreaCode)
}

func (s *Service) notifyOfNewAnswer(tx *gorm.DB, n *model.Notice, kind, residentID, detail string) error {
	if residentID == "" {
		return nil
	}
	title, err := s.maskText(tx, n, n.Title)
	if err != nil {
		return err
	}
	const headline = "给您的答复改了，请再看一遍"
	return messages.Send(tx, []string{residentID}, messages.Notification{Kind: kind, AboutType: "notice", AboutID: n.ID,
		PushText: headline, Text: headline + "\n" + title + detail}, s.Now())
}
