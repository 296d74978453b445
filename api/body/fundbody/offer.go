package fundbody

import (
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// OfferedSourceBody is a SourceBody that may lack a price.
type OfferedSourceBody struct {
	Source string       `json:"source" enum:"@source,housing_fund,labour"`
	Amount quantity.Fen `json:"amount_fen" minimum:"0" maximum:"1000000000000" doc:"0 only for labour or goods with a note"`
}

// OfferBody describes a pledge to an estate's works.
type OfferBody struct {
	Note  string          `json:"note,omitempty" maxLength:"200" doc:"read by the office and by who wrote it"`
	Offer model.OfferKind `json:"offer,omitempty" enum:"@offer" doc:"what in_kind is; one kind does not replace the other"`
}

// ApplyTo sets the parts, kind and text of a draft that has its purpose. The source labour says its own kind.
func (b OfferBody) ApplyTo(d *funds.Draft, sources ...OfferedSourceBody) {
	d.Note = strings.TrimSpace(b.Note)
	d.Offer = b.Offer
	for _, s := range sources {
		d.Parts = append(d.Parts, model.PledgePart{Source: SourceOf(s.Source), Amount: s.Amount})
		if s.Source == string(model.OfferLabour) && d.Offer == "" && d.Purpose.Type == model.ForEstate {
			d.Offer = model.OfferLabour
		}
	}
}
