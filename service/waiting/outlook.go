package waiting

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
)

// VerificationNeeds tells an applicant with a pending binding request (绑定申请) which votes, lift plans and collections at
// her home require verification, and how she can be verified. It reveals nothing about the home's owners or what they
// have done, except to a seller that a vote is still hers.
type VerificationNeeds struct {
	Concerns        []OpenMatter `json:"concerns,omitempty" doc:"for a pending binding request: the matters under way for the home; votes first, then lift plans, then collections"`
	NumberCanVerify bool         `json:"number_can_verify,omitempty" doc:"true if the request can be verified automatically when the owners' list gets the phone number that WeChat confirmed for the applicant"`
	ConfirmedPhone  string       `json:"confirmed_phone_masked,omitempty" doc:"the masked phone number that WeChat confirmed for the applicant, while the request is pending"`
	NoDocuments     bool         `json:"no_documents,omitempty" doc:"true if the estate's owners' list has no document numbers, so that id_last6 cannot match"`

	Sold       bool         `json:"sold,omitempty" doc:"true if the applicant is known to have sold the home; she then needs no verification, and concerns is empty"`
	PaperVotes []OpenMatter `json:"paper_votes,omitempty" doc:"for a seller: the votes that are still hers and that her phone cannot cast, so that she votes on paper"`
}

// OpenMatter is an owners' vote, a lift plan or a collection of money (筹资) that is in progress for a home.
type OpenMatter struct {
	Kind     string        `json:"kind" enum:"vote,lift,collection"`
	ID       string        `json:"id"`
	Title    string        `json:"title"`
	BeginsAt time.Time     `json:"begins_at"`
	ClosesAt *time.Time    `json:"closes_at,omitempty" doc:"for a vote: the time when voting closes"`
	DueOn    quantity.Date `json:"due_on,omitempty" format:"date" doc:"for a collection: the day on which payment is due"`
}

// SQL fragments for the votes, lift plans and collections in progress for a home. Each follows FROM and ends with a
// comparison to which the home's id is appended.
const (
	votesOfHome = `roll_properties h CROSS JOIN motions m ON m.id = h.motion_id
WHERE m.kind <> 'willingness' AND m.stage = 'published' AND m.closes_at > @now AND h.property_id = `
	liftsOfHome = `properties h CROSS JOIN lift_plans l ON l.unit_id = h.unit_id
CROSS JOIN lift_plan_versions v ON v.plan_id = l.id AND v.version = l.version WHERE ` + lifts.IsRunning + " AND h.id = "
	collectionsOfHome = `properties g CROSS JOIN collections c ON c.estate_id = g.estate_id
CROSS JOIN collection_homes h ON h.collection_id = c.id AND h.property_id = g.id
WHERE c.stage = 'open' AND h.asked > 0 AND g.id = `
)

// NeedsVerifying is the SQL condition that a binding request (alias x) is not a tenant's and that an owners' vote, lift
// plan or collection of money is in progress for its home. It takes @now.
const NeedsVerifying = "x.relation <> 'tenant' AND (EXISTS (SELECT 1 FROM " + votesOfHome +
	"x.property_id) OR EXISTS (SELECT 1 FROM " + liftsOfHome +
	"x.property_id) OR EXISTS (SELECT 1 FROM " + collectionsOfHome + "x.property_id))"

// outlookOfRequest selects what is in progress for the home that a resident has asked to link their account to (绑定申请).
// It returns one row for each vote, lift plan or collection of money (筹资). If nothing is in progress, it returns a
// single row whose kind column has no value.
var outlookOfRequest = "SELECT k.*, r.phone, " + registry.LacksDocuments("@estate") + " AS no_documents, " +
	binding.StaysWithClerk + " AS stays_with_clerk, x.name, " + registry.HasFormerOwner("x.property_id") + ` AS was_sold,
x.reopened_for FROM bindings x JOIN residents r ON r.id = x.resident_id LEFT JOIN (
SELECT 1 AS place, 'vote' AS kind, m.id, m.title, m.opens_at AS begins_at, m.closes_at, '' AS due_on
FROM ` + votesOfHome + `@home
UNION ALL SELECT 2, 'lift', l.id, v.title, l.created_at, NULL, '' FROM ` + liftsOfHome + `@home
UNION ALL SELECT 3, 'collection', c.id, c.title, c.published_at, NULL, c.due_on FROM ` + collectionsOfHome + `@home
) k ON 1 = 1 WHERE x.id = @id ORDER BY k.place, k.closes_at, k.due_on, k.id`

// readOutlook serves a resident whose request to link her account to a home (绑定申请) awaits verification. It returns the
// votes, lift plans and fundraising collections (筹资) for which she needs to be verified, and how she can be verified.
// It normally uses one query, because every screen that she sees needs this data.
func (s *Service) readOutlook(db *gorm.DB, residentID string, b binding.View) (o VerificationNeeds, _ error) {
	var rows []struct {
		OpenMatter
		Phone                                string `gorm:"serializer:encrypted" vault:"resident.phone"`
		Name                                 string `gorm:"serializer:encrypted" vault:"binding.name"`
		NoDocuments, StaysWithClerk, WasSold bool
		ReopenedFor                          model.Reopening
	}
	values := map[string]any{"id": b.ID, "home": b.PropertyID, "estate": b.EstateID, "now": s.Now()}
	if err := db.Raw(outlookOfRequest, values).Scan(&rows).Error; err != nil {
		return o, fmt.Errorf("find what concerns request %s: %w", b.ID, err)
	}
	for _, row := range rows {
		o.NumberCanVerify = s.ConfirmsNumbers && b.Relation == model.RelationOwner && !row.StaysWithClerk
		o.ConfirmedPhone = roster.MaskPhone(row.Phone)
		o.NoDocuments = row.NoDocuments
		if row.Kind != "" {
			row.Title = roster.MaskNumbersIn(row.Title)
			o.Concerns = append(o.Concerns, row.OpenMatter)
		}
	}
	if len(rows) == 0 || b.Relation != model.RelationOwner {
		return o, nil
	}
	hasSold := rows[0].ReopenedFor == model.ReopenedForSale
	if !hasSold && !rows[0].WasSold {
		return o, nil
	}
	seller, err := s.Voting.Authority.FindSellerVotes(db, residentID, b.PropertyID, rows[0].Name)
	if err != nil {
		return o, err
	}
	if !hasSold && !seller.IsSeller {
		return o, nil
	}
	o = VerificationNeeds{Sold: true, ConfirmedPhone: o.ConfirmedPhone, NoDocuments: o.NoDocuments}
	for _, m := range seller.OnPaper {
		o.PaperVotes = append(o.PaperVotes, OpenMatter{Kind: "vote", ID: m.ID, Title: m.Masked().Title,
			BeginsAt: m.OpensAt, ClosesAt: &m.ClosesAt})
	}
	return o, nil
}
