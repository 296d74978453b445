package binding

import (
	"context"
	"fmt"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/endings"
)

// Review is a binding request (绑定申请) as displayed to the community staff who decide it. Name is the applicant's name,
// unmasked, because a clerk compares it with the ID document. The names in Owners stay masked.
type Review struct {
	View
	Name        string
	PhoneMasked string
	Owners      []OwnerMatch
	Flags
	OnOldPhone bool // the binding was verified by a phone number that is no longer listed for that owner
}

// Flags holds the flags that staff see beside a binding (绑定): whether it can be ended, and what else they should
// know about the account at that home.
type Flags struct {
	Endable      bool
	Former       bool // the account may still vote, as a seller, in votes published before the sale
	EndedBefore  bool // staff have ended a binding of this account to the home before
	Unlisted     bool // verified as an owner, but linked to nobody on the owners' list
	AwaitsSecond bool // one clerk has approved it with a change to the owners' list; a second must confirm

	ReopenedFor model.Reopening
}

// OwnerMatch is the result of comparing a binding request with one owner of the home.
type OwnerMatch struct {
	NameMasked string `json:"name_masked"`
	Name       bool   `json:"name_matches"`  // the applicant's name equals the owner's
	Phone      bool   `json:"phone_matches"` // the applicant's phone number equals the owner's
	NoDocument bool   `json:"no_document,omitempty" doc:"true if the owner is listed without a document number, so that no digits can match"`
	Digits     bool   `json:"digits_match,omitempty" doc:"true if the applicant gave the same last six characters as the owner's document number has"`
}

type caseRow struct {
	View
	Flags
	Name, Phone, OwnerID string
	DigitsOwnerID        string
	// SourcePhone is set only if the resident was verified as the owner of a first home, and then added this home
	// without new proof. It is the HMAC of that owner's phone number as listed for the first home.
	SourcePhone string
}

var (
	caseColumns = `b.id, b.property_id, p.label, b.estate_id, e.name AS estate, b.relation, b.status, b.proof, b.reason,
b.created_at, b.decided_at, b.name, b.phone, b.owner_id, b.to_answer, b.reopened_for,
` + isEndable + " AS endable, " + hasFormerSay + ` AS former,
EXISTS (SELECT 1 FROM bindings x WHERE x.resident_id = b.resident_id AND x.property_id = b.property_id
AND x.ending_id <> '') AS ended_before,
COALESCE((SELECT o.phone_index FROM bindings f JOIN owners o ON o.id = f.owner_id WHERE f.id = b.source_id), '')
AS source_phone, b.digits_owner_id, ` + registry.IsUnlisted("b") + " AS unlisted, " + AwaitsSecond("b") +
		" AS awaits_second"
	casesByID = `FROM bindings b JOIN properties p ON p.id = b.property_id JOIN estates e ON e.id = b.estate_id
WHERE b.id`
	casesFrom = `FROM bindings b WHERE b.estate_id IN (SELECT id FROM estates WHERE area_code BETWEEN ?)
AND (b.status <> 'verified' OR ` + registry.ActiveBinding + ")"
)

// AwaitsSecond returns the SQL condition that the binding with the given alias has a proposed correction of the owners'
// list that awaits a second clerk's confirmation.
func AwaitsSecond(alias string) string { return endings.IsProposed(KindMending, alias+".id") }

// Filter is the filter and page for the staff's list of bindings. Empty fields are ignored.
type Filter struct {
	Status     model.BindingStatus `query:"status" enum:"@binding_status"`
	EstateID   string              `query:"estate_id" maxLength:"64"`
	PropertyID string              `query:"property_id" maxLength:"64"`
	Queue      string              `query:"queue" enum:"unlisted,review,decided,to_answer" doc:"unlisted: verified owners who are not on the owners' list; review: requests that await a second person; decided: requests that a person decided, latest first; to_answer: requests made only to answer, which status=pending lists only with property_id"`
	registry.Page
}

// ListBindings returns a page of the bindings in the caller's area that match the filter, by default the oldest first,
// and their total number. A list of pending requests omits sellers and those made only to answer a poll or survey,
// unless the filter names a home or a queue.
func (s *Service) ListBindings(ctx context.Context, caller model.Caller,
	c Filter) ([]Review, int64, error) {
	from, args := casesFrom, []any{access.Area(caller.AreaCode), s.Now()}
	if c.Status != "" {
		from, args = from+" AND b.status = ?", append(args, c.Status)
	}
	if c.EstateID != "" {
		from, args = from+" AND b.estate_id = ?", append(args, c.EstateID)
	}
	if c.PropertyID != "" {
		from, args = from+" AND b.property_id = ?", append(args, c.PropertyID)
	}
	list := store.List{Of: "bindings", Columns: caseColumns, From: from, Order: "b.created_at, b.id",
		Reversed: "b.created_at DESC, b.id DESC", ByID: casesByID, Args: args}
	switch c.Queue {
	case "":
		if c.Status == model.BindingPending && c.PropertyID == "" {
			list.From += " AND b.to_answer = 0 AND b.reopened_for <> 'sale'"
		}
	case "to_answer":
		list.From += " AND b.status = 'pending' AND b.to_answer = 1"
	case "unlisted":
		list.From += " AND " + registry.IsUnlisted("b") +
			" AND EXISTS (SELECT 1 FROM properties p WHERE p.id = b.property_id AND " + registry.NotRetired + ")"
	case "review":
		list.From += " AND " + AwaitsSecond("b")
	case "decided":
		list.From += " AND b.status <> 'ended' AND b.decided_by <> ''"
		list.Order = "b.decided_at DESC, b.id DESC"
		list.Reversed = "b.decided_at, b.id"
	}
	rows, total, err := store.Page[caseRow](s.DB.Read(ctx), list, c.Offset, c.Limit)
	if err != nil {
		return nil, 0, err
	}
	cases, err := s.newCases(ctx, rows)
	return cases, total, err
}

func (s *Service) newCases(ctx context.Context, rows []caseRow) ([]Review, error) {
	if len(rows) == 0 {
		return nil, nil
	}
	ids := slicex.Map(rows, func(r caseRow) string { return r.PropertyID })
	owners, err := registry.ReadOwners(s.DB.Read(ctx), ids)
	if err != nil {
		return nil, err
	}
	cases := make([]Review, 0, len(rows))
	for _, r := range rows {
		c, err := s.compareWithOwners(r, owners[r.PropertyID])
		if err != nil {
			return nil, err
		}
		cases = append(cases, c)
	}
	return cases, nil
}

func (s *Service) compareWithOwners(r caseRow, owners []model.Owner) (Review, error) {
	name, err := s.Vault.Decrypt(registry.BoundNameField, r.Name)
	if err != nil {
		return Review{}, fmt.Errorf("read binding %s: %w", r.ID, err)
	}
	phone, err := s.Vault.Decrypt(registry.BoundPhoneField, r.Phone)
	if err != nil {
		return Review{}, fmt.Errorf("read binding %s: %w", r.ID, err)
	}
	c := Review{View: r.View, Name: name, PhoneMasked: rule.MaskPhone(phone),
		Flags:      r.Flags,
		OnOldPhone: r.Status == model.BindingVerified && r.Proof == model.ProofRosterPhone}
	phoneIndex := s.Vault.Index(registry.OwnerPhoneField, phone)
	if r.SourcePhone != "" && r.SourcePhone == phoneIndex {
		c.OnOldPhone = false
	}
	for _, o := range owners {
		if o.PhoneIndex == phoneIndex && (r.OwnerID == "" || r.OwnerID == o.ID) {
			c.OnOldPhone = false
		}
		c.Owners = append(c.Owners, s.compareOwner(&o, name, phone, r.DigitsOwnerID))
	}
	return c, nil
}

func (s *Service) compareOwner(o *model.Owner, name, phone, digitsOwnerID string) OwnerMatch {
	return OwnerMatch{
		NameMasked: o.NameMasked,
		Name:       o.NameIndex == s.NameIndex(name),
		Phone:      phone != "" && o.PhoneIndex == s.Vault.Index(registry.OwnerPhoneField, phone),
		NoDocument: o.DocumentTailIndex == "",
		Digits:     o.ID == digitsOwnerID,
	}
}
