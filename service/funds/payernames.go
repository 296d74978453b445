package funds

import (
	"context"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
)

// PayerNames holds the ids and masked names of a home's payers, for display to staff.
type PayerNames struct {
	IDs   []string `json:"ids" doc:"the ids of the payers; empty if only the home is known"`
	Names string   `json:"names" doc:"the payers' names, masked"`
	Note  string   `json:"note,omitempty" doc:"a note on how the payers are related to the home or to the pledge"`
}

func (h *household) newNames(who model.Payer) *PayerNames {
	return &PayerNames{IDs: who.IDs(), Names: strings.Join(h.listNames(who, nil), "、")}
}

// nameHolders sets the Holder field of each pledge (认缴) that belongs to a home. The holders are the people who owe the
// pledge and get its refunds.
func (s *Service) nameHolders(db *gorm.DB, all []PledgeView) error {
	homes, err := s.readHouseholds(db, pledgeRows(all))
	for i := range all {
		p, h := &all[i], homes[all[i].PropertyID]
		if h == nil {
			continue
		}
		holder, promiser := h.holderOf(&p.Pledge), h.promiserOf(&p.Pledge)
		switch p.Holder = h.newNames(holder); {
		case p.KeptBy != "":
			p.Holder.Note = "原产权人，按约定继续承担"
		case !h.isAgreed(p) && h.isPersonal(&p.Pledge):
			p.Holder.Note = "已去世，不催缴"
		case !h.isAgreed(p):
			p.Holder.Note = "过户前答应的，不催缴"
		case promiser != model.UnknownPayer && !promiser.Overlaps(holder):
			p.Holder.Note = "过户后承接"
		case holder != model.UnknownPayer && !holder.Overlaps(h.owners()) && !h.isOwner(p.ResidentID):
			p.Holder.Note = "不是现产权人"
		}
	}
	return err
}

// NamePayers returns, by voucher id, the people who paid each household receipt or received each household refund.
func (s *Service) NamePayers(ctx context.Context, vouchers []model.Voucher) (map[string]*PayerNames, error) {
	db := s.DB.Read(ctx)
	ids := slicex.Map(vouchers, func(v model.Voucher) string { return v.PledgeID })
	pledges, err := findPledges(db, "id IN ? AND property_id <> ''", ids)
	if err != nil {
		return nil, err
	}
	homes, err := s.readHouseholds(db, pledges)
	if err != nil {
		return nil, err
	}
	out := map[string]*PayerNames{}
	for _, v := range vouchers {
		at := slices.IndexFunc(pledges, func(p model.Pledge) bool { return p.ID == v.PledgeID })
		if at >= 0 && v.Kind != model.Reversal {
			h := homes[pledges[at].PropertyID]
			out[v.ID] = h.newNames(h.payerOf(&pledges[at], &v))
		}
	}
	return out, nil
}

// PossiblePayer is a current or former owner or resident of a home whom staff can select as a payer.
type PossiblePayer struct {
	ID     string `json:"id"`
	Name   string `json:"name" doc:"the person's name, masked"`
	Owner  bool   `json:"owner" doc:"true for a current or former owner; false for a resident who is or was bound to the home but is not on the owners' list"`
	Former bool   `json:"former"`
}

// ListPossiblePayers lists a home's present and former owners, and its present and former residents whose link to the
// home (绑定) holds a name and a proof of identity. A sale can clear that proof.
func (s *Service) ListPossiblePayers(ctx context.Context, propertyID string) ([]PossiblePayer, error) {
	h, err := s.readHousehold(s.DB.Read(ctx), propertyID)
	if err != nil {
		return nil, err
	}
	return h.listPeople(), nil
}

func (h *household) listPeople() (people []PossiblePayer) {
	for _, m := range h.Members {
		if m.IsOwner {
			people = append(people, PossiblePayer{ID: m.ID, Name: m.Masked, Owner: true, Former: !h.owners().Has(m.ID)})
		} else if a := h.AccountOf(m.ID); a.MemberID() == m.ID && a.Proof != model.ProofNone && m.Name != "" {
			people = append(people, PossiblePayer{ID: m.ID, Name: m.Masked, Former: !a.Active})
		}
	}
	return people
}

func (h *household) checkPeople(ids []string, at string) error {
	for _, id := range ids {
		if !slices.ContainsFunc(h.listPeople(), func(p PossiblePayer) bool { return p.ID == id }) {
			return fault.InvalidField(at, "请从本户现在或以前的产权人、住户中选择")
		}
	}
	return nil
}
