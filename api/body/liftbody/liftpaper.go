package liftbody

import (
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/voting"
)

// LiftSignatureBody is one home's signature on, or refusal of, a document of one version of a lift plan. The document
// is the cost-sharing agreement (费用分摊协议) or the consent to use the home's property (占用专有部分同意书).
type LiftSignatureBody struct {
	ID         string           `json:"id"`
	PropertyID string           `json:"property_id"`
	Version    int              `json:"agreement_version"`
	Kind       model.LiftPaper  `json:"kind" enum:"@lift_paper" doc:"the kind of document; consent is the consent to the use of the home's own part (专有部分)"`
	Accept     bool             `json:"accept"`
	Status     string           `json:"status" enum:"@signature_status"`
	Channel    string           `json:"channel" enum:"@channel"`
	SignedOn   quantity.Date    `json:"signed_on" format:"date"`
	At         time.Time        `json:"at"`
	IsOutside  bool             `json:"outside,omitempty" doc:"true if the home signed the owners' own paper agreement instead of this version's text"`
	Receipt    *LiftReceiptBody `json:"receipt,omitempty" doc:"the receipt for a signature or refusal that was given on the phone"`
}

// LiftReceiptBody is the office's signed receipt (回执) for a home's signature on a lift plan.
type LiftReceiptBody struct {
	Text      string `json:"text" doc:"the receipt's text, which signature covers"`
	Signature string `json:"signature" doc:"the digital signature of text: SM2 with SM3, DER-encoded, in base64"`
}

// LiftSignature converts a home's signature on a lift plan to its response body, including the receipt. It returns nil
// if s is nil.
func LiftSignature(s *model.LiftSignature) *LiftSignatureBody {
	if s == nil {
		return nil
	}
	b := &LiftSignatureBody{
		ID: s.ID, PropertyID: s.PropertyID, Version: s.Version, Accept: s.Accept, Status: "signed", Channel: s.Channel,
		Kind: s.Kind, SignedOn: s.SignedOn, At: s.At, IsOutside: s.IsOutside,
	}
	switch {
	case !s.IsConfirmed():
		b.Status = "unconfirmed"
	case !s.Accept:
		b.Status = "taken_back"
	}
	if s.Receipt != "" {
		b.Receipt = &LiftReceiptBody{Text: lifts.ReceiptText(s), Signature: s.Receipt}
	}
	return b
}

// LiftStateBody is the signing progress of the cost-sharing agreement (费用分摊协议) of one version of a lift plan.
type LiftStateBody struct {
	Version   int            `json:"version"`
	Verdict   voting.Verdict `json:"verdict" enum:"@verdict" doc:"the verdict of the owners' vote on this version"`
	Suspended bool           `json:"suspended,omitempty" doc:"true if the vote is challenged; meanwhile no signatures are accepted and no money is requested"`
	Formed    bool           `json:"formed" doc:"true if all paying homes have signed"`
	InForce   bool           `json:"in_force" doc:"true if the agreement is in force. That requires that all paying homes have signed, the vote has passed the plan, all owners of occupied parts consent, and suspended is false. While homes are joining, this describes the earlier version"`
	Paying    int            `json:"paying"`
	Signed    int            `json:"signed" doc:"the number of paying homes that have signed"`
	Waiting   int            `json:"waiting" doc:"the number of paper signatures that await the second person's check"`

	InForceVersion  int    `json:"in_force_version,omitempty"`
	OutsideRecordID string `json:"outside_record_id,omitempty" doc:"the id of the outside record (线下登记) that verdict comes from"`
	Joining         bool   `json:"joining,omitempty" doc:"true if homes are joining the lift later (后加入) and the joining can still be cancelled"`
	OtherInForce    string `json:"other_in_force,omitempty" doc:"the id of the stairwell's other plan that is in force, which keeps this plan out of force"`
	Note            string `json:"note,omitempty" doc:"an explanation for staff of what applies and what to do, such as after a lapse, during a joining, or when another plan is in force"`

	Homes []LiftHomeStateBody `json:"homes"`
}

// LiftHomeStateBody is one home's share of a lift's cost, with the status of its signature on the cost-sharing
// agreement and of its consent to the use of its property.
type LiftHomeStateBody struct {
	LiftShareBody
	Signed    bool               `json:"signed"`
	Refused   bool               `json:"refused,omitempty" doc:"true if the home has refused this version's agreement"`
	Consents  bool               `json:"consents" doc:"true if the home consents to the use of its own part (专有部分), or no consent is needed"`
	Agreement *LiftSignatureBody `json:"agreement,omitempty"`
	Consent   *LiftSignatureBody `json:"consent,omitempty"`
	Paper     *LiftSignatureBody `json:"paper,omitempty" doc:"the home's paper signature that awaits the second person's check"`
	Lapsed    *LiftSignatureBody `json:"lapsed,omitempty" doc:"the home's latest signature or refusal of the agreement that has lapsed (失效)"`
}

// LiftState converts the signing progress of a lift agreement to its response body.
func LiftState(s *lifts.State) LiftStateBody {
	b := LiftStateBody{
		Version: s.Plan.As.Version, Verdict: s.Verdict, Formed: s.Formed(), Waiting: s.Waiting, Signed: s.CountSigned(),
		Homes: make([]LiftHomeStateBody, 0, len(s.Homes)), Joining: s.CanCancelJoining(), Note: s.Note(),
		Suspended: s.IsSuspended(), Paying: s.CountPaying(),
	}
	if binding := s.VersionInForce(); binding != nil && !b.Suspended {
		b.InForce, b.InForceVersion = true, binding.Plan.As.Version
	}
	if s.Record != nil {
		b.OutsideRecordID = s.Record.ID
	}
	if s.Rival != nil {
		b.OtherInForce = s.Rival.Plan.ID
	}
	for i := range s.Homes {
		h := &s.Homes[i]
		b.Homes = append(b.Homes, LiftHomeStateBody{
			LiftShareBody: LiftShare(h.Share), Signed: h.Signed(), Consents: h.Consents(),
			Agreement: signatureOf(h.Agreement), Consent: signatureOf(h.Consent), Paper: signatureOf(h.Paper),
			Lapsed: signatureOf(h.Lapsed), Refused: h.Refuses(model.LiftAgreement),
		})
	}
	return b
}

func signatureOf(s *model.LiftSignature) *LiftSignatureBody {
	b := LiftSignature(s)
	if b != nil {
		b.Receipt = nil // A receipt is for the signing home, so the list of all homes omits it.
	}
	return b
}
