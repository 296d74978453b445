package fundbody

import (
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// OfferedSourceBody is a SourceBody whose amount may be 0, for labour or goods without a price.
type OfferedSourceBody struct {
	Source model.Source `json:"source" enum:"@source"`
	Amount quantity.Fen `json:"amount_fen" minimum:"0" maximum:"1000000000000" doc:"the amount offered from this source; may be 0 only for labour or goods with a note"`
}

// OfferBody holds the note and kind of a voluntary pledge to an estate's works (自愿出资出力).
type OfferBody struct {
	Note  string          `json:"note,omitempty" maxLength:"200" doc:"a note on the offer, visible to staff and to its author; the note on a gift that staff entered is also visible to the giver"`
	Offer model.OfferKind `json:"offer,omitempty" enum:"@offer" doc:"whether the source in_kind is labour or goods; an offer of one kind does not replace an earlier offer of the other"`
}

// ApplyTo sets the amounts by funding source, the offer kind and the note of a pledge draft.
func (b OfferBody) ApplyTo(d *funds.Draft, sources ...OfferedSourceBody) {
	d.Note = strings.TrimSpace(b.Note)
	d.Offer = b.Offer
	for _, s := range sources {
		d.Parts = append(d.Parts, model.PledgePart{Source: s.Source, Amount: s.Amount})
	}
}
