// Package title determines who was entitled to act for a home on a given day (权属), from its sales, deaths, heirs and
// bindings. It is pure. It goes mainly by the day on which a sale or death happened, even if that was entered later.
package title

import (
	"cmp"
	"slices"
	"time"

	"gongdi/model/quantity"
)

// History is the ownership history of one home: its owners, sales and deaths, the resident accounts bound to it (绑定),
// and those removed as impostors or with the number that had verified them.
type History struct {
	Owners    []string // the current owners, including deceased ones
	Sales     []Sale   // oldest first
	Deaths    []Death
	Impostors []Removal
	TakeBacks []TakeBack
	Tenants   []Tenant
	Bindings  []Binding
	Testators []string // the owners who have an approved heir; "" if the heir named no owner

	// Unverified holds the accounts whose number staff have marked as wrong, and that nobody has verified since.
	Unverified []Removal
}

// Entry identifies the record of a sale, a death or the removal of accounts from a home, with the time of recording.
type Entry struct {
	ID string
	At time.Time
}

// Sale is a change of owners.
type Sale struct {
	Entry
	On              quantity.Date
	Sellers, Buyers []string
	IsWhole         bool          // none of the previous owners remains
	IsInheritance   bool          // the buyers inherit from deceased sellers, and act for them from the death on
	BuyersAreHeirs  bool          // the recorded cause is inheritance, even if no death was recorded
	IsUndated       bool          // a correction or an import changed the owners, and On is only the day of that entry
	RevertedOn      quantity.Date // the day the sale was reverted, as if it had never happened
}

// Removal records that the office unlinked some resident accounts from one home (绑定), for example because they were
// impostors or their owner died.
type Removal struct {
	Entry
	Accounts []string
}

// TakeBack is the removal of an account because staff took back the phone number that had verified it.
type TakeBack struct {
	Removal
	Owners []string // the living owners at that time
}

// Death is an owner's death, with the resident accounts that it unbound from the home and the proxy grants (委托) that it
// ended.
type Death struct {
	Removal
	On             quantity.Date
	Owners, Grants []string
}

// Binding records that an account is or was verified as an owner, or as an owner's representative.
type Binding struct {
	ID       string
	Account  string
	OwnerID  string // empty if the binding matched no owner's name
	Since    time.Time
	IsActive bool
	SoldBy   string // the sale that ended the binding
	IsBarred bool   // the office has since removed the account from the home

	LostNumber bool // staff took back the phone number that had verified it
}

// Holds reports whether t, a resident account's link to a home (绑定), is still active or ended only because the home was
// sold.
func (t Binding) Holds() bool { return t.IsActive || t.SoldBy != "" && !t.IsBarred }

// Act describes who did something for the home, such as voting or signing, and when.
type Act struct {
	Account      string // the owner's account, even if an agent acted; empty for an act on paper
	Agent, Grant string
	On           quantity.Date
	At           time.Time // when the act was recorded
	NeedsOwner   bool

	IsOfRepresentative bool // the account acted under an approved representation, not as an owner
	IsInPoll           bool // a ballot of a willingness poll, which a tenant may answer too
	IsUnsealed         bool // a ballot of a vote that is not sealed yet

	// PublishedAt and RollOwners are set only for a ballot. PublishedAt is when the vote was published; the right to
	// vote belongs to those who owned the home on that day. RollOwners holds the IDs of the home's owners on the vote's
	// roll (表决名册).
	PublishedAt *time.Time
	RollOwners  []string
}

// decisiveMoment returns the day and time at which a person must have owned the home for their ballot, signature or
// other act to be valid. For a ballot, that is when the vote was published. Otherwise it is the time of the act itself.
func (a Act) decisiveMoment() (quantity.Date, time.Time) {
	if a.PublishedAt != nil {
		return quantity.DateOf(*a.PublishedAt), *a.PublishedAt
	}
	return a.On, a.At
}

// Flaw is the reason why a person was not entitled to vote or sign for a home, for example because the home had been
// sold.
type Flaw string

// The reasons why a person was not entitled to act for a home, for example to vote or sign.
const (
	Impostor     Flaw = "impostor"
	LostNumber   Flaw = "lost_number"
	WrongNumber  Flaw = "wrong_number"
	NeverOwned   Flaw = "never_owned"
	Dead         Flaw = "dead"
	NobodyLeft   Flaw = "nobody_left"
	Sold         Flaw = "sold"
	NotYetBought Flaw = "not_yet_bought"
	SaleReverted Flaw = "sale_reverted"
)

// Finding is the reason why a person was not entitled to act for a home, for example to vote. Entry identifies the
// recorded sale, death or removal of accounts that proves it.
type Finding struct {
	Flaw Flaw
	Entry
}

// Check returns why the person who voted, signed or otherwise acted for the home was not entitled to, or nil if nothing
// suggests that.
//
// Law: Civil Code art. 13 (capacity ends with death), art. 209 (a sale takes effect when it is registered) and art. 230
// (an heir owns from the death on).
// Choice: on the day of a sale, both seller and buyer could act; an act on the day of a death is accepted too.
func (h *History) Check(a Act) *Finding {
	for _, r := range h.Impostors {
		if r.covers(a) {
			return &Finding{Impostor, r.Entry}
		}
	}
	for _, t := range h.TakeBacks {
		if t.covers(a) && !h.isVerifiedAgain(t) {
			return &Finding{LostNumber, t.Entry}
		}
	}
	for _, d := range h.Deaths {
		if d.On < a.On && (d.covers(a) || slices.Contains(d.Grants, a.Grant)) {
			return &Finding{Dead, d.Entry}
		}
	}
	var found *Finding
	switch {
	case !a.NeedsOwner:
	case a.Account == "":
		found = h.checkPaper(a)
	default:
		found = h.checkAccount(a)
	}
	return cmp.Or(found, h.checkTenants(a), h.checkNumbers(a))
}

// checkNumbers returns a finding if a ballot came from an account that only a wrong number had verified.
//
// Choice: a number may also have changed hands since it verified the account. So the mark does not reach sealed votes
// or signatures; a clerk who finds an impostor removes the account, and that does.
func (h *History) checkNumbers(a Act) *Finding {
	for _, r := range h.Unverified {
		if a.IsUnsealed && slices.Contains(r.Accounts, a.Account) {
			return &Finding{WrongNumber, r.Entry}
		}
	}
	return nil
}

// covers reports whether an act, such as a ballot, was made by one of the accounts that r unlinked from a home, before
// they were unlinked. A later act is not covered: to act again, the account must have been verified for the home again.
func (r Removal) covers(a Act) bool {
	return !a.At.After(r.At) && (slices.Contains(r.Accounts, a.Account) || slices.Contains(r.Accounts, a.Agent))
}

// isVerifiedAgain reports whether the account that t removed has since been verified as one of the owners of that time.
// Its earlier acts were then an owner's after all.
func (h *History) isVerifiedAgain(t TakeBack) bool {
	return slices.ContainsFunc(h.Bindings, func(b Binding) bool {
		return !b.LostNumber && slices.Contains(t.Accounts, b.Account) && slices.Contains(t.Owners, b.OwnerID)
	})
}

// checkPaper checks whether an act on paper, such as a ballot, can have come from an owner of the home. Gongdi does not
// record which owner signed a paper. So checkPaper reports a problem only if all owners had died before the act, and
// none of them has an approved heir.
func (h *History) checkPaper(a Act) *Finding {
	if slices.Contains(h.Testators, "") {
		return nil
	}
	var last *Finding
	day, _ := a.decisiveMoment()
	for _, owner := range h.listOwnersOn(day) {
		death := h.findDeath(owner)
		if death == nil || death.On >= a.On || slices.Contains(h.Testators, owner) {
			return nil
		}
		last = &Finding{NobodyLeft, death.Entry}
	}
	return last
}

func (h *History) findDeath(owner string) *Death {
	if i := slices.IndexFunc(h.Deaths, func(d Death) bool { return slices.Contains(d.Owners, owner) }); i >= 0 {
		return &h.Deaths[i]
	}
	return nil
}

func (h *History) listOwnersOn(day quantity.Date) []string {
	owners := slices.Clone(h.Owners)
	for _, s := range slices.Backward(h.Sales) {
		if s.RevertedOn != "" || s.On < day {
			continue
		}
		if s.On > day && !s.IsInheritance {
			owners = slices.DeleteFunc(owners, func(id string) bool { return slices.Contains(s.Buyers, id) })
		}
		owners = append(owners, s.Sellers...)
	}
	return owners
}

// checkAccount returns why the resident account that performed an act, such as casting a ballot, was not entitled to
// act for the home, or nil. If the account has had several bindings (绑定) to the home, it is enough that one of them
// gave that right.
func (h *History) checkAccount(a Act) *Finding {
	var last *Finding
	for _, binding := range h.Bindings {
		if binding.Account != a.Account {
			continue
		}
		if last = h.checkBinding(binding, a); last == nil {
			return nil
		}
	}
	if last != nil {
		return last
	}
	for _, s := range h.Sales { // reverting a sale leaves its buyers without a binding
		isOnRoll := slices.ContainsFunc(s.Buyers, func(id string) bool { return slices.Contains(a.RollOwners, id) })
		isAsHeir := (s.IsInheritance || s.BuyersAreHeirs) && !a.IsOfRepresentative // an heir casts without being on the roll
		if quantity.DateOf(s.At) <= a.On && a.On <= s.RevertedOn && (a.PublishedAt == nil || isOnRoll || isAsHeir) {
			return &Finding{SaleReverted, s.Entry}
		}
	}
	return nil
}

func (h *History) checkBinding(binding Binding, a Act) *Finding {
	day, _ := a.decisiveMoment()
	for _, s := range h.Sales {
		switch {
		case s.RevertedOn != "" && slices.Contains(s.Buyers, binding.OwnerID):
			return &Finding{SaleReverted, s.Entry}
		case s.RevertedOn != "" || s.IsInheritance:
		case s.On < day && s.isSeller(binding):
			return &Finding{Sold, s.Entry}
		// the seller's death is not recorded yet
		case s.BuyersAreHeirs && s.isSeller(binding) && (s.On < a.On || s.At.Before(a.At)):
			return &Finding{Dead, s.Entry}
		case s.On > day && s.isBuyer(binding) && !slices.Contains(a.RollOwners, binding.OwnerID):
			return &Finding{NotYetBought, s.Entry}
		}
	}
	return nil
}

func (s Sale) isSeller(binding Binding) bool {
	return slices.Contains(s.Sellers, binding.OwnerID) || s.IsWhole && binding.SoldBy == s.ID
}

func (s Sale) isBuyer(binding Binding) bool {
	isUnnamedNewcomer := binding.OwnerID == "" && s.IsWhole && len(s.Sellers) > 0 && binding.Since.After(s.At)
	return isUnnamedNewcomer || slices.Contains(s.Buyers, binding.OwnerID)
}

// CheckCandidate returns why an owner can no longer be elected, or nil.
func (h *History) CheckCandidate(owner string) *Finding {
	if death := h.findDeath(owner); death != nil {
		return &Finding{Dead, death.Entry}
	}
	for _, s := range h.Sales {
		if s.RevertedOn == "" && slices.Contains(s.Sellers, owner) {
			return &Finding{Sold, s.Entry}
		}
		if s.RevertedOn != "" && slices.Contains(s.Buyers, owner) {
			return &Finding{SaleReverted, s.Entry}
		}
	}
	return nil
}

// Owned reports whether the person whom binding links to the home (绑定) owned it at the time of an act such as a
// signature, or is such an owner's heir. For a ballot, that time is when the vote was published, but a later buyer who
// is on the vote's roll (表决名册) counts too. A sale on the same day counts as earlier unless it was recorded after that
// time. Callers use Owned to decide who may deny (否认) the act.
func (h *History) Owned(binding Binding, a Act) bool {
	for _, s := range h.Sales {
		isEarlier := s.precedes(a)
		switch {
		case s.RevertedOn != "":
		case (s.IsInheritance || s.BuyersAreHeirs) && !isEarlier && s.isBuyer(binding):
			return slices.ContainsFunc(s.Sellers, func(id string) bool { return h.Owned(Binding{OwnerID: id}, a) })
		case s.IsInheritance:
		case isEarlier && s.isSeller(binding),
			!isEarlier && s.isBuyer(binding) && !slices.Contains(a.RollOwners, binding.OwnerID):
			return false
		}
	}
	return true
}

// ListDeniers returns the accounts that may deny (否认) a ballot, signature or other act made in the home's name. These
// are the linked accounts of people who owned the home at the time of the act, and of their heirs. For a ballot, that
// time is when the vote was published.
func (h *History) ListDeniers(a Act) []string {
	var accounts []string
	for _, binding := range h.Bindings {
		if binding.Holds() && h.Owned(binding, a) && !slices.Contains(accounts, binding.Account) {
			accounts = append(accounts, binding.Account)
		}
	}
	return accounts
}

func (s Sale) precedes(a Act) bool {
	day, at := a.decisiveMoment()
	return s.On < day || s.On == day && !s.At.After(at)
}

// FindSaleBefore returns the ID of the home's last sale before an act, such as a signature, or "" if there is none. For
// a ballot, it is the last sale before the vote was published. Reverted sales are ignored.
func (h *History) FindSaleBefore(a Act) string {
	for _, s := range slices.Backward(h.Sales) {
		if s.RevertedOn == "" && s.precedes(a) {
			return s.ID
		}
	}
	return ""
}

// MayFindFlaw reports whether Check could find that somebody voted, signed or otherwise acted for this home without
// being entitled to. If it returns false, callers can skip Check. It is true if the home has a removal or a reverted
// sale. It is also true if any account was linked to the home as an owner (绑定), because its holder may have acted
// before buying or after selling.
func (h *History) MayFindFlaw() bool {
	isReverted := func(s Sale) bool { return s.RevertedOn != "" }
	return h.HasRemovals() || len(h.Bindings) > 0 || slices.ContainsFunc(h.Sales, isReverted)
}

// HasRemovals reports whether the home has a recorded death, an impostor, a listed owner who was only a tenant, or an
// account whose number was taken back or marked as wrong.
func (h *History) HasRemovals() bool {
	return len(h.Deaths)+len(h.Impostors)+len(h.TakeBacks)+len(h.Tenants)+len(h.Unverified) > 0
}
