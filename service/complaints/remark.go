package complaints

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// Remark is what a home wrote in a survey (问卷留言).
type Remark struct {
	EstateID, PropertyID string
	Stairwell            string // with its building
	Words                string
	WrittenAt            time.Time
	AuthorID             string // the account that wrote it; empty for a paper
	IsOwnersPaper        bool
	NoDanger             bool // the street has ruled out the danger that it names
}

// FileRemark makes a case of a remark and returns its id. Whoever wrote it on a phone is the reporter. Otherwise the
// office rings the owner or visits the home. Departments learn only the stairwell.
func (s *Service) FileRemark(ctx context.Context, tx *gorm.DB, caller model.Caller, r Remark) (_ string, err error) {
	if hasLeft, err := identity.HasLeft(tx, r.AuthorID); err != nil {
		return "", err
	} else if hasLeft {
		r.AuthorID = ""
	}
	f := Filing{Kind: model.Complaining, Channel: model.ByWalkIn, Words: r.Words, EstateID: r.EstateID,
		Place: r.Stairwell, Anonymous: true, NoDanger: r.NoDanger, remark: &r}
	if !r.NoDanger {
		f.Danger = readDanger(r.Words, r.WrittenAt)
	}
	if words := []rune(r.Words); len(words) > wordsMost {
		f.Words = string(words[:wordsMost-1]) + "…"
	}
	if r.AuthorID != "" {
		f.Channel = model.ByMiniProgram
	}
	if r.IsOwnersPaper {
		if f.Name, f.Phone, err = s.findListedNumber(tx, r.PropertyID); err != nil {
			return "", err
		}
	}
	filed, err := s.fileCase(ctx, tx, caller, f)
	c := &filed.Case
	if err != nil || c.ResidentID == "" {
		return c.ID, err
	}
	const headline = "您在问卷里写的事，已经登记办理"
	return c.ID, messages.Send(tx, []string{c.ResidentID}, messages.Notification{Kind: "complaint",
		AboutType: "complaint", AboutID: c.ID, PushText: headline, Text: headline + "\n编号" + c.Number + "。"}, c.FiledAt)
}

// applyTo gives a new case the remark's author as its reporter, or else the home to visit.
func (r *Remark) applyTo(c *model.Complaint) {
	c.SuspectedDanger = model.NoDanger // only a resident's denial leaves a suspicion
	if r.AuthorID == "" {
		c.VisitHomeID = r.PropertyID
		return
	}
	c.ResidentID = r.AuthorID
	c.FiledBy = "" // staff may not correct her words, or add a number
}

// findListedNumber returns the first living owner of a home who has a working number; empty strings for none.
func (s *Service) findListedNumber(db *gorm.DB, propertyID string) (name, phone string, _ error) {
	homes, err := registry.ReadContacts(db, s.Vault, []string{propertyID})
	if err != nil {
		return "", "", err
	}
	for _, owner := range homes[propertyID].Owners {
		if i := slices.IndexFunc(owner.Numbers, func(n registry.Number) bool { return !n.Wrong }); i >= 0 {
			return owner.Name, owner.Numbers[i].Phone, nil
		}
	}
	return "", "", nil
}

// FindReports returns the ids of a resident's cases, filed in a home's estate since an instant, that repeat all of
// some texts.
func (s *Service) FindReports(db *gorm.DB, residentID, propertyID string, texts []string,
	since time.Time) (ids []string, _ error) {
	const query = `SELECT id, words FROM complaints WHERE resident_id = ? AND +filed_at >= ?
AND +estate_id = (SELECT estate_id FROM properties WHERE id = ?) ORDER BY filed_at, id`
	var cases []model.Complaint
	if err := db.Raw(query, residentID, since, propertyID).Scan(&cases).Error; err != nil {
		return nil, fmt.Errorf("list a resident's recent cases: %w", err)
	}
	for _, c := range cases {
		words, err := s.Vault.Reveal(caseWords, c.Words)
		if err != nil {
			return nil, fmt.Errorf("decrypt case %s: %w", c.ID, err)
		}
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(words, text) }) {
			ids = append(ids, c.ID)
		}
	}
	return ids, nil
}

// ReadNumbers returns the numbers of some cases by their ids.
func (s *Service) ReadNumbers(ctx context.Context, ids []string) (map[string]string, error) {
	var cases []model.Complaint
	if err := s.DB.Read(ctx).Raw("SELECT id, number FROM complaints WHERE id IN ?", ids).Scan(&cases).Error; err != nil {
		return nil, fmt.Errorf("read the numbers of some cases: %w", err)
	}
	numbers := map[string]string{}
	for _, c := range cases {
		numbers[c.ID] = c.Number
	}
	return numbers, nil
}
