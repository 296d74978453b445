package funds

import (
	"context"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// ErrNothingToCertify means that no contribution certificate (出资证明) can be issued, for example because there is neither
// a valid pledge nor a payment, or because a resident asks for one on someone else's money.
var ErrNothingToCertify = fault.New(fault.Conflict, "nothing_to_certify", "没有答应出钱，也没有到账，不能出具出资证明")

// mostCertificates is the maximum number of contribution certificates in one file.
const mostCertificates = 3_000

const (
	pledgesOfHome = "FROM pledges p WHERE p.purpose_type = ? AND p.purpose_id = ? AND p.property_id = ?"
	pledgesOfOne  = "FROM pledges p WHERE p.id = ?"
)

// Certificate returns a contribution certificate (出资证明) for each payer of a pledge who has an amount to certify. Names
// are not masked for staff. Each certificate covers what the payer has pledged and paid for the same home and purpose.
// The export is recorded in the audit log.
func (s *Service) Certificate(ctx context.Context, caller model.Caller,
	of *model.Pledge) ([]document.Certificate, error) {
	out, err := s.BuildCertificates(ctx, caller, of)
	if err != nil {
		return nil, err
	}
	return out, s.RecordExport(ctx, caller, model.PrintPapers, AboutPledge(of.ID), of.AreaCode)
}

// BuildCertificates returns a pledge's contribution certificates (出资证明) like Certificate, but writes no audit record. A
// resident gets only their own certificate, with the names of co-payers masked.
func (s *Service) BuildCertificates(ctx context.Context, caller model.Caller,
	of *model.Pledge) ([]document.Certificate, error) {
	from, args := pledgesOfOne, []any{of.ID}
	if of.PropertyID != "" {
		from, args = pledgesOfHome, []any{of.PurposeType, of.PurposeID, of.PropertyID}
	}
	rows, _, err := s.listPledges(ctx, from, args, 0, MaxPrintedRows)
	if err != nil {
		return nil, err
	}
	p, err := purposeOf(s.DB.Read(ctx), model.Purpose{Type: of.PurposeType, ID: of.PurposeID})
	if err != nil {
		return nil, err
	}
	return s.makeCertificates(ctx, caller, p, rows, of.ID)
}

// CertificatesFor returns the contribution certificates (出资证明) for a lift or estate, and records the export in the
// audit log. Contributors with nothing to certify get none.
func (s *Service) CertificatesFor(ctx context.Context, caller model.Caller,
	p *Purpose) ([]document.Certificate, error) {
	rows, total, err := s.PledgesTo(ctx, p.Purpose, 0, MaxWorkbookRows)
	if err == nil {
		err = CheckRowCount(total, MaxWorkbookRows)
	}
	if err != nil {
		return nil, err
	}
	out, err := s.makeCertificates(ctx, caller, p, rows, "")
	if err == nil {
		err = CheckRowCount(int64(len(out)), mostCertificates)
	}
	if err != nil {
		return nil, err
	}
	return out, s.RecordExport(ctx, caller, model.PrintPapers, model.About{Type: "certificates_" + string(p.Type),
		ID: p.ID}, p.AreaCode)
}

// makeCertificates builds one contribution certificate for each payer who has an amount to certify that the caller may
// see (see isShownTo), in the order of their first pledges. If pledgeID is not empty, it includes only the payers of
// that pledge.
func (s *Service) makeCertificates(ctx context.Context, caller model.Caller, p *Purpose, rows []PledgeView,
	pledgeID string) ([]document.Certificate, error) {
	db := s.DB.Read(ctx)
	whole, state, err := s.certificateFrame(db, caller, p)
	if err != nil {
		return nil, err
	}
	homes, err := s.readHouseholds(db, pledgeRows(rows))
	if err != nil {
		return nil, err
	}
	moved, err := readBookedVouchers(db, rows)
	if err != nil {
		return nil, err
	}
	var out []document.Certificate
	for _, group := range groupContributions(caller, rows, homes, moved) {
		if pledgeID != "" && !slices.ContainsFunc(group, func(c *contribution) bool { return c.pledge.ID == pledgeID }) {
			continue
		}
		c, first := whole, group[0].pledge
		h := homes[first.PropertyID]
		c.Number, c.Home = certificateNumber(group[0], h), first.Label
		c.Owners = []string{contributorName(first.Contributor, first.ContributorName)}
		if h != nil {
			c.Owners = h.listNames(group[0].payer, func(m *registry.Member) bool { return h.mayReadName(caller, m) })
		}
		if h != nil && slices.ContainsFunc(group, h.isPayerInDoubt) {
			c.Owners = nil
		}
		isShare := slices.ContainsFunc(group, func(c *contribution) bool { return !c.pledge.IsGift() })
		if h != nil && state != nil && isShare && !h.isTenant(caller.ID) {
			c.Share = new(certifiedShare(state, group))
		}
		if sumContributions(&c, group) {
			out = append(out, c)
		}
	}
	if len(out) == 0 {
		return nil, ErrNothingToCertify
	}
	return out, nil
}

// certificateFrame returns a certificate with only the fields that all certificates of an estate or lift share. For a
// lift it also returns the plan's state.
func (s *Service) certificateFrame(db *gorm.DB, caller model.Caller,
	p *Purpose) (document.Certificate, *planState, error) {
	c := document.Certificate{Purpose: p.Label, Lift: p.Type == model.ForLift, On: quantity.DateOf(s.Now()),
		From: model.Provenance{At: s.Now(), By: "住户在手机上自行下载"}}
	var err error
	if c.Issuer, err = identity.OfficeOf(db, p.AreaCode); err != nil {
		return c, nil, err
	}
	if caller.Kind == model.StaffSession {
		if c.From, err = s.NewProvenance(db, caller); err != nil {
			return c, nil, err
		}
	}
	state, err := s.stateOf(db, &model.Pledge{PurposeType: p.Type, PurposeID: p.ID})
	if state != nil {
		c.Scheme = fmt.Sprintf("%s（第 %d 版）", state.Plan.As.Title, state.Plan.As.Version)
		if state.Earlier != nil {
			c.Scheme += fmt.Sprintf("，签齐以前原出资户按第 %d 版分摊", state.Earlier.Plan.As.Version)
		}
		if state.Record != nil {
			c.Scheme += "，表决为" + way.OutsideMark
		}
		if caveat := state.Verdict.CaveatText(); caveat != "" {
			c.Scheme += "，" + caveat
		}
	}
	return c, state, err
}

// mayReadName reports whether the caller may see a household member's full name on a contribution certificate (出资证明).
// Staff may see every name. A resident may see their own, and that of an owner whom they represent.
func (h *household) mayReadName(caller model.Caller, m *registry.Member) bool {
	if caller.Kind == model.StaffSession {
		return true
	}
	own := slicex.Filter(h.sellers, func(a model.SellerAccount) bool { return a.ResidentID == caller.ID })
	return h.AccountOf(caller.ID).OwnerID == m.ID || h.Member(caller.ID).Name == m.Name ||
		len(own) == 1 && own[0].OwnerID == m.ID
}

// certificateNumber returns the number of a contribution certificate (出资证明). It is derived from the pledge and the
// payer, so a reprint normally has the same number. If a pledge has several payers, such as a seller and a buyer, a
// suffix tells their certificates apart.
func certificateNumber(c *contribution, h *household) string {
	p := &c.pledge.Pledge
	number := "CZ" + strings.ReplaceAll(string(quantity.DateOf(p.CreatedAt)), "-", "") + "-" +
		strings.ToUpper(p.ID[max(len(p.ID)-6, 0):])
	if h == nil || h.isPersonal(p) && c.holds || !h.isPersonal(p) && c.payer == h.firstOwnersOf(p) {
		return number
	}
	return fmt.Sprintf("%s-%04X", number, crc32.ChecksumIEEE([]byte(c.payer))>>16)
}

// movedForPledges selects the booked receipts and refunds of the given pledges, for printing on contribution
// certificates. It leaves out reversed vouchers (冲销) and their reversals, because that money counts as never paid.
const movedForPledges = `SELECT * FROM vouchers WHERE pledge_id IN ? AND stage = 'booked'
AND kind IN ('receipt', 'refund') ORDER BY on_date, checked_at, id`

// readBookedVouchers returns the booked receipts and refunds of the given pledges, by pledge id.
func readBookedVouchers(db *gorm.DB, of []PledgeView) (map[string][]model.Voucher, error) {
	ids := slicex.Map(of, func(p PledgeView) string { return p.ID })
	rows, err := store.AllByIDs[model.Voucher](db, "what came in for pledges", movedForPledges, ids)
	return slicex.GroupBy(rows, func(v model.Voucher) string { return v.PledgeID }), err
}

// certifiedShare returns the home's share of a lift's cost (分摊额) to print on a contribution certificate (出资证明). While a
// final settlement (结算) is in effect, this is the settled share, capped at the larger of what the home agreed to pay
// and what it has paid. Otherwise it is the share in the version of the lift plan that the home pays under. It
// never includes a subsidy that the home advances.
func certifiedShare(state *planState, group []*contribution) quantity.Fen {
	for _, c := range group {
		if line := c.pledge.Standing.Settled; line != nil {
			return c.pledge.Standing.Settlement.findNetPart(state.Plan, line)
		}
	}
	home := group[0].pledge.PropertyID
	if state.PaysEarlier(home) {
		return state.Earlier.Plan.Share(home).Fen
	}
	return state.shareOf(home).Fen
}
