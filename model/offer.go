package model

// OfferKind says what a pledge from the source InKind is. It is empty for money, and where nobody has said which.
type OfferKind string

// The kinds.
const (
	OfferLabour OfferKind = "labour" // 投工投劳
	OfferGoods  OfferKind = "goods"  // 捐物
)

// OfferKinds are the kinds with the office's words.
var OfferKinds = map[OfferKind]string{OfferLabour: "出力", OfferGoods: "出物"}

// IsOffer reports whether a pledge is a household's voluntary offer to its estate (自愿出资出力).
func (p *Pledge) IsOffer() bool {
	return p.PurposeType == ForEstate && p.PropertyID != "" && p.CollectionID == ""
}

// DescribeInKind names what an offer of labour or goods gives.
func (k OfferKind) DescribeInKind() string {
	if k == "" {
		return "出力或出物"
	}
	return OfferKinds[k]
}
