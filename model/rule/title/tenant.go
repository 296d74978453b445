package title

import (
	"slices"

	"gongdi/model/quantity"
)

// Tenant is a listed owner who was found to be only a tenant or relative, with the accounts that were verified as her.
type Tenant struct {
	Removal
	OwnerID  string
	On       quantity.Date // the day on which that was found
	WasAlone bool          // the list had no real owner for the home
}

// FindRemoval returns the correction or import that took an owner off the list, or nil. An owner who left by a
// transfer did own the home until then.
func (h *History) FindRemoval(ownerID string) *Sale {
	for i, s := range h.Sales {
		if s.IsUndated && s.RevertedOn == "" && slices.Contains(s.Sellers, ownerID) {
			return &h.Sales[i]
		}
	}
	return nil
}

// checkTenants returns a finding if an act that needs an owner was a tenant's, who was listed as an owner at the time.
func (h *History) checkTenants(a Act) *Finding {
	if !a.NeedsOwner || a.IsInPoll {
		return nil
	}
	for _, t := range h.Tenants {
		isOnHerPaper := a.Account == "" && h.isPaperOf(t, a)
		if isOnHerPaper || h.isAccountOf(t, a) {
			return &Finding{NeverOwned, t.Entry}
		}
	}
	return nil
}

// isPaperOf reports whether a paper, which names no signer, was signed while the list had only t for the home.
func (h *History) isPaperOf(t Tenant, a Act) bool {
	day, _ := a.decisiveMoment()
	isEarlier := a.On < t.On || !a.At.After(t.At)
	return t.WasAlone && isEarlier && slices.Contains(h.listOwnersOn(day), t.OwnerID)
}

// ListTenantsAnswers returns the indexes of those of one voter's answers to a poll that were taken for an owner's and
// are a tenant's.
//
// Choice: a paper is hers only if it was typed before she was found out, because from then on the clerk knows whose it
// is; and only if she did not answer by phone, because a paper beside that answer is more likely the real owner's.
func (h *History) ListTenantsAnswers(answers []Act) (indexes []int) {
	for _, t := range h.Tenants {
		hasPhoned := slices.ContainsFunc(answers, func(a Act) bool { return h.isAccountOf(t, a) })
		for i, a := range answers {
			isOnHerPaper := !hasPhoned && a.Account == "" && !a.At.After(t.At) && h.isPaperOf(t, a)
			isHers := isOnHerPaper || h.isAccountOf(t, a)
			if isHers && a.NeedsOwner {
				indexes = append(indexes, i)
			}
		}
	}
	return indexes
}

// isAccountOf reports whether an act came from an account that passed for t, and has not been verified as a real owner
// since.
func (h *History) isAccountOf(t Tenant, a Act) bool {
	isHers := slices.Contains(t.Accounts, a.Account)
	for _, b := range h.Bindings {
		switch {
		case b.Account != a.Account:
		case b.OwnerID == t.OwnerID: // she ended that binding herself
			isHers = true
		case b.Holds():
			return false
		}
	}
	return isHers && !a.At.After(t.At)
}
