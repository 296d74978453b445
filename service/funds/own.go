package funds

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// OwnView describes how a pledge relates to the resident who is viewing it.
type OwnView struct {
	PaymentsOnly bool         `json:"payments_only,omitempty" doc:"true if the pledge has passed to somebody else; the amounts then cover only the caller's own payments"`
	SellerPays   bool         `json:"seller_pays,omitempty" doc:"true if a former owner owes the rest of the pledge and gets the refunds"`
	Away         bool         `json:"away,omitempty" doc:"true if the caller is no longer bound to the home"`
	PaidByOthers quantity.Fen `json:"paid_by_others_fen,omitempty" doc:"the part of the money received that other people paid, such as former owners"`
	PledgedBy    string       `json:"pledged_by,omitempty" doc:"who made this pledge for the caller's home, if that was somebody else: a name, which may be masked, or 别人; omitted if it was a former owner"`

	isDebtor   bool
	isRelative bool // the viewer is a relative of the owner who owes the pledge
	today      quantity.Date
}

func (v *OwnView) mayChange() bool { return !v.PaymentsOnly && !v.SellerPays }

const pledgesNearResident = "SELECT p.* FROM pledges p WHERE p.property_id IN (" + registry.HomesEverBound + ")"

// listOwn is like listWithRelatives, but omits the pledges that the resident may see only as a family member of the
// home's owners.
func (s *Service) listOwn(db *gorm.DB, residentID, rest string, args ...any) ([]PledgeView, error) {
	all, err := s.listWithRelatives(db, residentID, rest, args...)
	return slices.DeleteFunc(all, func(p PledgeView) bool { return p.Own.isRelative }), err
}

// listWithRelatives returns the pledges (认缴) of a resident's current and former homes, reduced to the details that the
// resident may see. It includes the pledges of homes in which the resident is only a verified family member. The
// argument rest is SQL that is appended to the query's WHERE condition, and args are its parameters.
func (s *Service) listWithRelatives(db *gorm.DB, residentID, rest string, args ...any) ([]PledgeView, error) {
	args = append([]any{residentID}, args...)
	rows, err := store.All[model.Pledge](db, "a resident's pledges", pledgesNearResident+rest, args...)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	homes, err := s.readHouseholds(db, rows)
	if err != nil {
		return nil, err
	}
	all, err := s.ReadStandings(db, rows)
	if err != nil {
		return nil, err
	}
	moved, err := readBookedVouchers(db, all)
	var out []PledgeView
	for _, p := range all {
		if seen := homes[p.PropertyID].showTo(residentID, &p, moved[p.ID]); seen != nil {
			seen.hideNoteFrom(residentID)
			out = append(out, *seen)
		}
	}
	return out, err
}

// showTo returns a pledge (认缴) reduced to the details that the resident may see, or nil if the resident may see none.
// The argument moved holds the pledge's booked receipts and refunds.
func (h *household) showTo(residentID string, p *PledgeView, moved []model.Voucher) *PledgeView {
	if p.isEndedIntention() && h.isOfFormerOwner(&p.Pledge) {
		return nil
	}
	own := ownPayments(p, slices.DeleteFunc(moved, func(v model.Voucher) bool {
		return !h.isAccountOf(residentID, h.payerOf(&p.Pledge, &v), &p.Pledge)
	}))
	view := &OwnView{Away: !h.AccountOf(residentID).Active, PaidByOthers: p.Standing.Received - own.Standing.Received}
	view.today = quantity.DateOf(h.now)
	view.PledgedBy = h.nameOtherAuthor(residentID, &p.Pledge)
	switch st, isOfHome := p.Standing, !p.IsGift() && h.isOwner(residentID); {
	case h.isHolder(residentID, &p.Pledge):
		view.isDebtor = h.isAgreed(p)
	case isOfHome && p.KeptBy != "":
		view.SellerPays, p = true, bareCopy(p)
		p.Standing = PledgeState{Status: st.Status, Pledged: st.Pledged, Received: st.Received, Refunded: st.Refunded,
			BySource: st.BySource, Takings: st.Takings, Ended: true}
	case isOfHome:
	case own.Standing.Received+own.Standing.Refunded > 0:
		view.PaymentsOnly, view.PaidByOthers, p = true, 0, own
	default:
		return h.showBillToRelative(residentID, p)
	}
	if p.ResidentID != residentID && !h.promiserOf(&p.Pledge).Overlaps(h.owners()) {
		p.Most, p.LeastHomes = nil, nil // a seller's conditions are private
	}
	p.Own = view
	return p
}

// bareCopy returns a copy of a pledge (认缴) without its payment state, conditions, due date and payment account. The
// copy is shown to a resident who does not have to pay the pledge, such as a home's buyer when the seller has agreed to
// keep paying.
func bareCopy(p *PledgeView) *PledgeView {
	out := &PledgeView{Pledge: p.Pledge, Parts: p.Parts}
	out.DueOn, out.Most, out.LeastHomes = "", nil, nil
	out.SaidPaidOn = ""
	return out
}

// ownPayments returns a copy of a pledge (认缴) whose amounts and status are computed from the given vouchers alone, such
// as the payments and refunds of one payer.
func ownPayments(p *PledgeView, vouchers []model.Voucher) *PledgeView {
	st := PledgeState{Status: StatusReceived, BySource: map[model.Source]quantity.Fen{}, Ended: true}
	st.Takings = TakingsBySource{}
	var parts []model.PledgePart
	for _, v := range vouchers {
		if v.Kind == model.Receipt {
			st.Received += v.Amount
			st.Takings.add(v.Source, v.Amount, 0)
			st.BySource[v.Source] += v.Amount
			parts = append(parts, model.PledgePart{PledgeID: p.ID, Source: v.Source, Amount: v.Amount})
		} else {
			st.Refunded += v.Amount
			st.Takings.add(v.Source, 0, v.Amount)
			st.BySource[v.Source] -= v.Amount
		}
	}
	if st.Pledged = st.Received; st.Refunded >= st.Received {
		st.Status = StatusRefunded
	}
	out := bareCopy(p)
	out.Parts, out.Standing = joinParts(parts), st
	return out
}

// PledgesOfResident returns a page of a resident's pledges (认缴), and their total number. They include the resident's
// personal gifts, the cost shares of the homes that the resident owns, and pledges that the resident paid for a home
// before selling it.
func (s *Service) PledgesOfResident(ctx context.Context, caller model.Caller, offset,
	limit int) ([]PledgeView, int64, error) {
	all, err := s.listOwn(s.DB.Read(ctx), caller.ID, " ORDER BY p.created_at, p.id")
	page := all[min(offset, len(all)):]
	return page[:min(limit, len(page))], int64(len(all)), err
}

// VisiblePledge returns a pledge (认缴) if the calling resident may see it as its payer or as an owner of its home.
// Otherwise it returns fault.ErrNotFound, even to a family member who is shown what the home has to pay.
func (s *Service) VisiblePledge(ctx context.Context, caller model.Caller, id string) (*model.Pledge, error) {
	return s.findOwn(ctx, caller, id, func(*OwnView) bool { return true })
}

// OwnPledge returns a pledge if the calling resident may change it, and fault.ErrNotFound otherwise.
func (s *Service) OwnPledge(ctx context.Context, caller model.Caller, id string) (*model.Pledge, error) {
	return s.findOwn(ctx, caller, id, (*OwnView).mayChange)
}

func (s *Service) findOwn(ctx context.Context, caller model.Caller, id string,
	accepts func(*OwnView) bool) (*model.Pledge, error) {
	found, err := s.listOwn(s.DB.Read(ctx), caller.ID, " AND p.id = ?", id)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 || !accepts(found[0].Own) {
		return nil, fault.ErrNotFound
	}
	return readPledge(s.DB.Read(ctx), pledgeByID, id)
}
