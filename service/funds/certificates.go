package funds

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/identity"
	"gongdi/service/registry"
)

// ErrNothingToCertify says that there is neither a pledge that stands nor money.
var ErrNothingToCertify = fault.New(fault.Conflict, "nothing_to_certify", "没有有效的认缴，也没有到账，不能出具出资证明")

// mostCertificates of one file.
const mostCertificates = 3_000

const (
	pledgesOfHome = "FROM pledges p WHERE p.purpose_type = ? AND p.purpose_id = ? AND p.property_id = ?"
	pledgesOfOne  = "FROM pledges p WHERE p.id = ?"
	visiblePart   = " AND " + ownPledge
)

// Certificate certifies what the contributor of a pledge has pledged and paid
// for its purpose: a household with all its pledges, with its owners' full
// names. That it left is logged.
func (s *Service) Certificate(ctx context.Context, caller model.Caller,
	of *model.Pledge) ([]document.Certificate, error) {
	out, err := s.certifyPledge(ctx, caller, of, "", func(o owner) string { return o.Name })
	if err != nil {
		return nil, err
	}
	return out, s.recordExport(ctx, caller, model.PrintPapers, aboutPledge(of.ID), of.AreaCode)
}

// OwnCertificate certifies to a resident what they see of their home's pledges.
// Of the owners only they themselves are named in full.
func (s *Service) OwnCertificate(ctx context.Context, caller model.Caller,
	of *model.Pledge) ([]document.Certificate, error) {
	homes, err := registry.HomesBoundTo(s.DB.Read(ctx), caller.ID, s.Now())
	if err != nil {
		return nil, err
	}
	oneself := map[string]bool{} // by the owner's row that matched, and by name where the office looked
	for _, h := range homes {
		if h.PropertyID != of.PropertyID || h.Relation != model.RelationOwner {
			continue
		}
		name, err := s.Vault.Reveal("binding.name", h.Name)
		if err != nil {
			return nil, fmt.Errorf("read who asks for a certificate of pledge %s: %w", of.ID, err)
		}
		oneself[h.OwnerID], oneself[name] = true, true
	}
	return s.certifyPledge(ctx, caller, of, visiblePart, func(o owner) string {
		if oneself[o.ID] || oneself[o.Name] {
			return o.Name
		}
		return o.NameMasked
	})
}

func (s *Service) certifyPledge(ctx context.Context, caller model.Caller, of *model.Pledge, visible string,
	name func(owner) string) ([]document.Certificate, error) {
	from, args := pledgesOfOne, []any{of.ID}
	if of.PropertyID != "" {
		from, args = pledgesOfHome, []any{of.PurposeType, of.PurposeID, of.PropertyID}
	}
	if visible != "" {
		from, args = from+visible, append(args, s.valuesOfOwnPledge(caller)...)
	}
	rows, _, err := s.listPledges(ctx, from, args, 0, MostPrinted)
	if err != nil {
		return nil, err
	}
	p, err := purposeOf(s.DB.Read(ctx), model.Purpose{Type: of.PurposeType, ID: of.PurposeID})
	if err != nil {
		return nil, err
	}
	return s.makeCertificates(ctx, caller, p, rows, name)
}

// CertificatesFor certifies everybody who pledged to a purpose; that they left
// is logged.
func (s *Service) CertificatesFor(ctx context.Context, caller model.Caller,
	p *Purpose) ([]document.Certificate, error) {
	rows, total, err := s.PledgesTo(ctx, p.Purpose, 0, MostRows)
	if err == nil {
		err = checkRowCount(total, MostRows)
	}
	if err != nil {
		return nil, err
	}
	out, err := s.makeCertificates(ctx, caller, p, rows, func(o owner) string { return o.Name })
	if err == nil {
		err = checkRowCount(int64(len(out)), mostCertificates)
	}
	if err != nil {
		return nil, err
	}
	return out, s.recordExport(ctx, caller, model.PrintPapers, model.About{Type: "certificates_" + string(p.Type),
		ID: p.ID}, p.AreaCode)
}

// makeCertificates makes one of each contributor, in the order of their first pledge.
func (s *Service) makeCertificates(ctx context.Context, caller model.Caller, p *Purpose, rows []Pledged,
	name func(owner) string) ([]document.Certificate, error) {
	db := s.DB.Read(ctx)
	whole, state, err := s.certificateFrame(db, caller, p)
	if err != nil {
		return nil, err
	}
	owners, err := s.ownersTo(db, p.Purpose)
	if err != nil {
		return nil, err
	}
	moved, err := movedFor(db, rows)
	if err != nil {
		return nil, err
	}
	groups, order := map[string][]*Pledged{}, []string{}
	for i := range rows {
		key := cmp.Or(rows[i].PropertyID, rows[i].ID)
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], &rows[i])
	}
	var out []document.Certificate
	for _, key := range order {
		c, first := whole, groups[key][0]
		c.Number = certificateNumber(&first.Pledge)
		if c.Home = first.Label; first.PropertyID == "" {
			c.Owners = []string{contributorName(first.Contributor, first.Called)}
		} else if state != nil {
			share := state.shareOf(first.PropertyID)
			c.Share = &share
		}
		for _, o := range owners[first.PropertyID] {
			c.Owners = append(c.Owners, name(o))
		}
		if sumContributions(&c, groups[key], moved) {
			out = append(out, c)
		}
	}
	if len(out) == 0 {
		return nil, ErrNothingToCertify
	}
	return out, nil
}

// certificateFrame is what all certificates of a purpose have alike.
func (s *Service) certificateFrame(db *gorm.DB, caller model.Caller,
	p *Purpose) (document.Certificate, *planState, error) {
	c := document.Certificate{Purpose: p.Label, Lift: p.Type == model.ForLift, On: quantity.DateOf(s.Now()),
		From: document.Provenance{At: s.Now(), By: "住户在手机上自行下载"}}
	var err error
	if c.Issuer, err = identity.OfficeOf(db, p.AreaCode); err != nil {
		return c, nil, err
	}
	if caller.Kind == model.StaffSession {
		if c.From, err = s.newProvenance(db, caller); err != nil {
			return c, nil, err
		}
	}
	state, err := s.stateOf(db, &model.Pledge{PurposeType: p.Type, PurposeID: p.ID})
	if state != nil {
		c.Scheme = fmt.Sprintf("%s（第 %d 版）", state.Plan.As.Title, state.Plan.As.Version)
	}
	return c, state, err
}

// certificateNumber stays the same however often a certificate is printed.
func certificateNumber(first *model.Pledge) string {
	return "CZ" + strings.ReplaceAll(string(quantity.DateOf(first.CreatedAt)), "-", "") + "-" +
		strings.ToUpper(first.ID[max(len(first.ID)-6, 0):])
}

// sumContributions adds up what one contributor has pledged and paid; nothing of
// either is not certified.
func sumContributions(c *document.Certificate, of []*Pledged, moved map[string][]model.Voucher) bool {
	parts := map[model.Source]*document.CertifiedPart{}
	part := func(source model.Source) *document.CertifiedPart {
		if parts[source] == nil {
			parts[source] = &document.CertifiedPart{Source: model.Sources[source], HousingFund: source == model.HousingFund}
		}
		return parts[source]
	}
	for _, p := range of {
		c.RefundDue += p.Standing.RefundDue
		for _, pledged := range p.Parts {
			if !p.Standing.isOver() {
				part(pledged.Source).Pledged += pledged.Amount
			}
		}
		for _, v := range moved[p.ID] {
			if v.Kind == model.Receipt {
				part(v.Source).In += v.Amount
			} else {
				part(v.Source).Back += v.Amount
			}
			c.Vouchers = append(c.Vouchers, document.CertifiedVoucher{On: v.OnDate, Kind: VoucherWords[v.Kind],
				Source: model.Sources[v.Source], Reference: v.Reference, Fen: v.Amount})
		}
	}
	for _, source := range model.SourceOrder {
		if parts[source] != nil {
			c.Parts = append(c.Parts, *parts[source])
		}
	}
	return len(parts) > 0
}

// What a reversal took back was never paid, so that neither is printed.
const movedForPledges = `SELECT * FROM vouchers WHERE pledge_id IN ? AND stage = 'booked'
AND kind IN ('receipt', 'refund') ORDER BY on_date, checked_at, id`

// movedFor is what came in and went back for pledges, by pledge.
func movedFor(db *gorm.DB, of []Pledged) (map[string][]model.Voucher, error) {
	ids := make([]string, 0, len(of))
	for i := range of {
		ids = append(ids, of[i].ID)
	}
	out := map[string][]model.Voucher{}
	for some := range slices.Chunk(ids, atOnce) {
		var rows []model.Voucher
		if err := db.Raw(movedForPledges, some).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read what came in for pledges: %w", err)
		}
		for _, v := range rows {
			out[v.PledgeID] = append(out[v.PledgeID], v)
		}
	}
	return out, nil
}
