package complaints

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// Remark is a free-text answer that a home wrote in a survey (问卷留言), as FileRemark needs it to create a case.
type Remark struct {
	EstateID, PropertyID string
	Stairwell            string // the labels of the building and the stairwell
	Words                string
	WrittenAt            time.Time
	AuthorID             string // the account that wrote it; empty for a paper
	IsOwnersPaper        bool
	NoDanger             bool // the street has ruled out the danger that it names
	Secret               bool // the home has asked for secrecy, perhaps in other words than these
	AboutCommunity       bool
}

// FileRemark turns a resident's free-text remark in a survey into a complaint case (转为反映), and returns the case's id.
// If the remark was written on a phone, its author becomes the case's reporter, unless their account is closed.
// Otherwise staff pass on the case's answer by telephoning the owner or visiting the home. Departments see the
// stairwell, but not which home wrote the remark.
func (s *Service) FileRemark(ctx context.Context, tx *gorm.DB, caller model.Caller, r Remark) (_ string, err error) {
	if hasLeft, err := identity.HasLeft(tx, r.AuthorID); err != nil {
		return "", err
	} else if hasLeft {
		r.AuthorID = ""
	}
	f := Filing{Kind: model.Complaining, Channel: model.ByWalkIn, Words: store.FitColumn(r.Words, wordsMost),
		EstateID: r.EstateID, Place: r.Stairwell, NoDanger: r.NoDanger, remark: &r,
		Secret: r.Secret, AboutCommunity: r.AboutCommunity}
	if !r.NoDanger {
		f.Danger = readDanger(r.Words, r.WrittenAt)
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
	return c.ID, s.notifyOfChange(tx, c, false, "您在问卷里写的事，已经登记办理", "")
}

// applyTo completes a new case c that is made from a resident's written remark in a survey. It records the home that
// made the remark, so that staff can take the answer there. If the remark has an author's account, that resident
// becomes the case's reporter.
func (r *Remark) applyTo(c *model.Complaint) {
	c.SuspectedDanger = model.NoDanger // A danger stays suspected only when the resident herself denies it.
	c.VisitHomeID = r.PropertyID
	if r.AuthorID == "" {
		return
	}
	c.ResidentID = r.AuthorID
	c.FiledBy = "" // staff may not correct her words, or add a number
}

// findListedNumber returns the name and phone number of a home's first living owner whose number is not marked as
// wrong. It returns empty strings if there is none.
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

// FindReports returns the ids of the cases that a resident has filed in a home's estate since the given time, and whose
// text contains every one of texts.
func (s *Service) FindReports(db *gorm.DB, residentID, propertyID string, texts []string,
	since time.Time) (ids []string, _ error) {
	const query = `SELECT id, words FROM complaints WHERE resident_id = ? AND +filed_at >= ?
AND +estate_id = (SELECT estate_id FROM properties WHERE id = ?) ORDER BY filed_at, id`
	var cases []model.Complaint
	if err := db.Raw(query, residentID, since, propertyID).Scan(&cases).Error; err != nil {
		return nil, fmt.Errorf("list a resident's recent cases: %w", err)
	}
	for _, c := range cases {
		words, err := s.Vault.Decrypt(caseWords, c.Words)
		if err != nil {
			return nil, fmt.Errorf("decrypt case %s: %w", c.ID, err)
		}
		if containsAll(words, texts) {
			ids = append(ids, c.ID)
		}
	}
	return ids, nil
}

// ReadSecrecy returns some cases by their ids, with only their numbers and whether they are secret or about the
// community.
func ReadSecrecy(db *gorm.DB, ids []string) (map[string]model.Complaint, error) {
	const query = "SELECT id, number, secret, about_community FROM complaints WHERE id IN ?"
	byID := map[string]model.Complaint{}
	for some := range slices.Chunk(ids, store.IDsAtOnce) {
		cases, err := store.All[model.Complaint](db, "the secrecy of some cases", query, some)
		if err != nil {
			return nil, err
		}
		for _, c := range cases {
			byID[c.ID] = c
		}
	}
	return byID, nil
}

// AsksForSecrecy reports whether a text in a survey would make a case secret (保密).
func AsksForSecrecy(text string) bool { return asksForSecrecy(text) }
