package messages

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
)

const (
	mostConsents = 20              // maximum balance per resident and template; further consents are dropped
	sameTap      = 2 * time.Minute // maximum time between the phone's and WeChat's reports of one tap

	consentsHeld = "SELECT * FROM template_consents WHERE resident_id IN ?"
	setConsent   = "UPDATE template_consents SET allowed = ?, updated_at = ? WHERE resident_id = ? AND template_id = ?"
	otherReport  = `SELECT * FROM consent_entries WHERE resident_id = ? AND template_id = ? AND reason = 'accept'
AND source <> ? AND paired_id = ''
AND at BETWEEN ? AND ? ORDER BY at LIMIT 1`
	countReported = "SELECT COUNT(*) FROM consent_entries WHERE source_ref = ? AND source = ? AND template_id = ?"
)

type consentKey struct{ resident, template string }

// useConsents deducts one WeChat subscription consent (订阅授权) for each push message that needs one. It returns the
// pushes to send, and the IDs of those that lack a consent.
//
// If no count of consents is stored for a resident and template, the push is normally tried anyway, because the phone's
// report of a consent may have been lost. If WeChat refuses the push, that refusal sets the count.
func (s *Service) useConsents(tx *gorm.DB, letters []pushMessage,
	now time.Time) (mine []pushMessage, without []string, err error) {
	if len(letters) == 0 {
		return nil, nil, nil
	}
	left, err := s.holdConsents(tx, letters)
	if err != nil {
		return nil, nil, err
	}
	used := map[consentKey]int{}
	var entries []model.ConsentEntry
	var granted []string
	for _, l := range letters {
		key := consentKey{l.ResidentID, l.template.ID}
		n, known := left[key]
		switch reserved := s.reservedConsents(&l.InboxMessage); {
		case l.PushGranted || l.template.LongTerm || !known && reserved == 0:
			// The push has a consent from an earlier attempt, needs none, or the balance is unknown.
		case n <= reserved:
			without = append(without, l.ID)
			continue
		default:
			left[key], used[key] = n-1, n-1
			l.PushGranted = true
			granted = append(granted, l.ID)
			entries = append(entries, entryOf(consentChange{l.ResidentID, l.template.ID, model.ConsentSent, now}, -1))
		}
		mine = append(mine, l)
	}
	for key, n := range used {
		if err := tx.Exec(setConsent, n, now, key.resident, key.template).Error; err != nil {
			return nil, nil, fmt.Errorf("use a consent: %w", err)
		}
	}
	if len(granted) == 0 {
		return mine, without, nil
	}
	if err := tx.Create(entries).Error; err != nil {
		return nil, nil, fmt.Errorf("enter used consents: %w", err)
	}
	if err := tx.Exec(noteGrants, granted).Error; err != nil {
		return nil, nil, fmt.Errorf("note used consents: %w", err)
	}
	return mine, without, nil
}

func (s *Service) holdConsents(tx *gorm.DB, letters []pushMessage) (map[consentKey]int, error) {
	residents := slicex.Map(letters, func(l pushMessage) string { return l.ResidentID })
	slices.Sort(residents)
	var rows []model.TemplateConsent
	if err := tx.Raw(s.DB.Locked(consentsHeld), slices.Compact(residents)).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("hold consents: %w", err)
	}
	return slicex.ToMap(rows, func(row model.TemplateConsent) (consentKey, int) {
		return consentKey{row.ResidentID, row.TemplateID}, row.Allowed
	}), nil
}

// consentChange holds the reason and time of a change in how many WeChat pushes of one template a resident still allows
// (订阅授权).
type consentChange struct {
	resident, template string
	reason             model.ConsentReason
	at                 time.Time
}

func entryOf(c consentChange, delta int) model.ConsentEntry {
	id := store.NewID()
	return model.ConsentEntry{
		ID: id, ResidentID: c.resident, TemplateID: c.template, Delta: delta, Reason: c.reason,
		Source: model.ConsentByOutbox, SourceRef: id, At: c.at,
	}
}

// lockConsent locks and returns the row that counts how many WeChat subscribe messages of a template the resident still
// permits (订阅授权). It creates the row if it is missing.
func (s *Service) lockConsent(tx *gorm.DB, resident, template string, now time.Time) (*model.TemplateConsent, error) {
	row := model.TemplateConsent{ResidentID: resident, TemplateID: template, UpdatedAt: now}
	if err := store.CreateIfMissing(tx, "begin a balance of consents", &row); err != nil {
		return nil, err
	}
	query := s.DB.Locked("SELECT * FROM template_consents WHERE resident_id = ? AND template_id = ?")
	if err := tx.Raw(query, resident, template).Take(&row).Error; err != nil {
		return nil, fmt.Errorf("hold a balance of consents: %w", err)
	}
	return &row, nil
}

// insertConsentEntry records a change in how many WeChat pushes (订阅消息) of one template a resident has allowed, and
// updates that number in b. The number is kept between zero and mostConsents.
func (s *Service) insertConsentEntry(tx *gorm.DB, b *model.TemplateConsent, e model.ConsentEntry) error {
	e.Delta = min(max(e.Delta, -b.Allowed), mostConsents-b.Allowed)
	if err := tx.Create(&e).Error; err != nil {
		return fmt.Errorf("enter a consent: %w", err)
	}
	b.Allowed += e.Delta
	return store.Exec(tx, "change a balance of consents", setConsent, b.Allowed, e.At, b.ResidentID, b.TemplateID)
}

func (s *Service) changeConsent(tx *gorm.DB, c consentChange, delta int) error {
	b, err := s.lockConsent(tx, c.resident, c.template, c.at)
	if err != nil {
		return err
	}
	return s.insertConsentEntry(tx, b, entryOf(c, delta))
}

// clearConsent records that a resident allows no more WeChat pushes of a template.
func (s *Service) clearConsent(tx *gorm.DB, c consentChange) error {
	return s.changeConsent(tx, c, -mostConsents)
}

// recordConsent records that a resident tapped "allow" on WeChat's subscription prompt (订阅授权), which permits one more
// push message. The phone and WeChat both report the tap, in either order. It is counted once if the two reports are at
// most sameTap apart.
func (s *Service) recordConsent(tx *gorm.DB, c consentChange, source model.ConsentSource, ref string) error {
	b, err := s.lockConsent(tx, c.resident, c.template, c.at)
	if err != nil {
		return err
	}
	var again int64
	if err := tx.Raw(countReported, ref, source, c.template).Scan(&again).Error; err != nil || again > 0 {
		return err
	}
	e := entryOf(c, 1)
	e.Source, e.SourceRef = source, ref
	var twin []model.ConsentEntry
	if err := tx.Raw(otherReport, c.resident, c.template, source, c.at.Add(-sameTap),
		c.at.Add(sameTap)).Scan(&twin).Error; err != nil {
		return fmt.Errorf("find the other report of a consent: %w", err)
	}
	if len(twin) > 0 {
		e.Delta, e.PairedID = 0, twin[0].ID
		if err := tx.Exec("UPDATE consent_entries SET paired_id = ? WHERE id = ?", e.ID, e.PairedID).Error; err != nil {
			return fmt.Errorf("pair two reports of a consent: %w", err)
		}
	}
	return s.insertConsentEntry(tx, b, e)
}

// RecordConsents records a resident's answers to WeChat's subscribe message prompt (订阅授权), as reported by the phone.
// results maps a template ID or message kind to "accept", "reject" or "ban". "accept" allows one more push, and "ban"
// cancels the pushes still allowed. tap identifies one showing of the prompt, so that a repeated report is counted
// once.
func (s *Service) RecordConsents(ctx context.Context, residentID, tap string, results map[string]string) error {
	if tap == "" {
		tap = store.NewID()
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		done := map[string]bool{}
		for key, result := range results {
			template, known := s.templateNamed(key)
			if !known {
				return fault.UnknownCode("body.results", "没有这类消息", slices.Sorted(maps.Keys(s.Templates)))
			}
			if done[template] {
				continue // Two kinds share this template.
			}
			done[template] = true
			c := consentChange{residentID, template, model.ConsentAccepted, s.Now()}
			var err error
			switch result {
			case "accept":
				err = s.recordConsent(tx, c, model.ConsentByPhone, residentID+":"+tap)
			case "ban":
				c.reason = model.ConsentRevoked
				err = s.clearConsent(tx, c)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// templateNamed returns the ID of the configured template that key names, either by notification kind or by template
// ID.
func (s *Service) templateNamed(key string) (string, bool) {
	if t, known := s.Templates[key]; known {
		return t.ID, true
	}
	for _, t := range s.Templates {
		if t.ID == key {
			return t.ID, true
		}
	}
	return "", false
}

// Consent holds how many more WeChat pushes (订阅消息) of a kind a resident allows. Kinds that share a template share the
// balance.
type Consent struct {
	Kind       string `json:"kind" doc:"the kind of notification; * stands for all kinds without a template of their own"`
	TemplateID string `json:"template_id" doc:"the id of the WeChat template for which to request permission; several kinds may share a template"`
	Allowed    int    `json:"allowed" doc:"the number of further pushes that the resident has allowed"`
	LongTerm   bool   `json:"long_term" doc:"true if the template is long-term (长期订阅), so that one permission covers all pushes"`
}

// ConsentsOf returns each kind of push that has a template, with the number of pushes that the resident still allows.
func (s *Service) ConsentsOf(ctx context.Context, residentID string) ([]Consent, error) {
	var rows []model.TemplateConsent
	if err := s.DB.Read(ctx).Raw("SELECT * FROM template_consents WHERE resident_id = ?",
		residentID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read what a resident allows: %w", err)
	}
	out := make([]Consent, 0, len(s.Templates))
	for kind, t := range s.Templates {
		c := Consent{Kind: kind, TemplateID: t.ID, LongTerm: t.LongTerm}
		if i := slices.IndexFunc(rows, func(r model.TemplateConsent) bool { return r.TemplateID == t.ID }); i >= 0 {
			c.Allowed = rows[i].Allowed
		}
		out = append(out, c)
	}
	slices.SortFunc(out, func(a, b Consent) int { return strings.Compare(a.Kind, b.Kind) })
	return out, nil
}
