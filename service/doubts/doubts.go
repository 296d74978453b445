// Package doubts manages doubts (待核实): ballots, signatures, pledges and other acts that may not be the owner's. Either
// an owner denies the act, or its author was not entitled to act on that day. A doubt changes nothing by itself; the
// decision on it is recorded as an ending (变更登记).
package doubts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/title"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
)

// Service finds and decides doubts (待核实), which are acts that may not be the owner's.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Endings  *endings.Service
	Registry *registry.Service
	Voting   *voting.Service
	Funds    *funds.Service
	store.Clock
}

const (
	nameField   vault.Field = "doubt.name"
	wordsField  vault.Field = "doubt.words"
	answerField vault.Field = "doubt.answer"
)

// Filter selects doubts (待核实). An empty field matches every doubt.
type Filter struct {
	Area, EstateID                        string
	PropertyID, MotionID, VoterID, PlanID string
	Status                                model.DoubtStatus
}

// Doubt (待核实) is an act that may not be the owner's. It is either stored, or derived from an ending (变更登记) such as a
// sale or a death.
type Doubt struct {
	model.Doubt
	raisedBy string // the ID of the ending from which the doubt is derived
	group    string // grouping key, equal for all acts that this doubt can cover
}

// keyOf returns a key that identifies an act uniquely. A top-up (补交) keeps its key when a new settlement carries it
// over.
func keyOf(a *model.Act) string {
	id := a.ID
	if a.Kind == model.ActTopUp {
		id = a.PaperID
	}
	return strings.Join([]string{matterOf(a), id, a.ResidentID, string(a.Day)}, " ")
}

// matterOf returns a grouping key that is equal for all acts that one doubt can cover.
func matterOf(a *model.Act) string {
	return strings.Join([]string{string(a.Kind), a.MotionID, a.QuestionID, a.OwnerID, a.PlanID, a.PledgeID,
		cmp.Or(a.VoterID, a.PropertyID)}, " ")
}

// gather adds act to the doubt in all that has the same subject and reason. If there is none, it appends a new doubt
// copied from like.
func gather(all []*Doubt, like Doubt, act model.Act) []*Doubt {
	like.group += like.Why + matterOf(&act)
	i := slices.IndexFunc(all, func(d *Doubt) bool { return d.group == like.group })
	if i < 0 {
		i = len(all)
		like.EstateID = act.EstateID
		like.MotionID = act.MotionID
		all = append(all, &like)
	}
	d := all[i]
	d.Acts = append(d.Acts, act)
	digest := sha256.Sum256([]byte(d.Why + keyOf(&act)))
	d.ID = act.EstateID + "-" + hex.EncodeToString(digest[:12]) // The ID is the same before and after the doubt is stored.
	return all
}

func estateOf(doubtID string) string {
	estateID, _, _ := strings.Cut(doubtID, "-")
	return cmp.Or(estateID, "-") // An empty filter would select every estate.
}

func (f Filter) matches(d *Doubt) bool {
	is := func(wanted, value string) bool { return wanted == "" || wanted == value }
	return is(string(f.Status), string(d.Status)) && slices.ContainsFunc(d.Acts, func(a model.Act) bool {
		return is(f.PropertyID, a.PropertyID) && is(f.MotionID, a.MotionID) && is(f.VoterID, a.VoterID) &&
			is(f.PlanID, a.PlanID)
	})
}

func (f Filter) listEstates(db *gorm.DB) ([]string, error) {
	query := db.Table("estates")
	if f.Area != "" {
		query = query.Where("area_code BETWEEN ?", access.Area(f.Area))
	}
	for _, narrow := range [][2]string{{"id = ?", f.EstateID},
		{"id = (SELECT estate_id FROM properties WHERE id = ?)", f.PropertyID},
		{"id = (SELECT estate_id FROM motions WHERE id = ?)", f.MotionID},
		{"id = (SELECT estate_id FROM lift_plans WHERE id = ?)", f.PlanID}} {
		if narrow[1] != "" {
			query = query.Where(narrow[0], narrow[1])
		}
	}
	var ids []string
	if err := query.Pluck("id", &ids).Error; err != nil {
		return nil, fmt.Errorf("find the estates of doubts: %w", err)
	}
	return ids, nil
}

// Find returns the stored and derived doubts that match the filter, open ones first and then oldest first.
func (s *Service) Find(db *gorm.DB, f Filter) ([]*Doubt, error) {
	estateIDs, err := f.listEstates(db)
	if err != nil {
		return nil, err
	}
	stored, err := readStored(db, "estate_id IN ?", estateIDs)
	if err != nil {
		return nil, err
	}
	derived, err := s.deriveDoubts(db, estateIDs, f, stored)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(slices.Concat(stored, derived), func(d *Doubt) bool { return !f.matches(d) })
	slices.SortFunc(all, func(a, b *Doubt) int { // "open" also sorts first alphabetically.
		return cmp.Or(cmp.Compare(a.Status, b.Status), a.RaisedAt.Compare(b.RaisedAt), cmp.Compare(a.ID, b.ID))
	})
	return all, nil
}

func readStored(db *gorm.DB, where string, args ...any) ([]*Doubt, error) {
	var rows []model.Doubt
	if err := db.Raw("SELECT * FROM doubts WHERE "+where, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the stored doubts: %w", err)
	}
	all := make([]*Doubt, len(rows))
	for i := range rows {
		all[i] = &Doubt{Doubt: rows[i]}
	}
	return all, nil
}

func pick(all []*Doubt, id string) *Doubt {
	if i := slices.IndexFunc(all, func(d *Doubt) bool { return d.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// FindForStaff returns the doubt with the given ID, or a not-found error if it is not in the caller's area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*Doubt, error) {
	all, err := s.Find(s.DB.Read(ctx), Filter{Area: caller.AreaCode, EstateID: estateOf(id)})
	if d := pick(all, id); d != nil {
		return d, nil
	}
	return nil, cmp.Or[error](err, fault.ErrNotFound)
}

// readTitles returns the ownership history of the given estates' homes: sales, deaths and accounts found to be
// impostors.
func (s *Service) readTitles(db *gorm.DB, estateIDs []string) (registry.Titles, error) {
	runs, err := s.Endings.ListApplied(db, estateIDs, registry.KindSale, registry.KindDeath, registry.KindBindingEnd)
	if err != nil {
		return nil, err
	}
	titles := registry.Titles{}
	add := registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		ended, err := authority.ReadEndedGrants(r)
		if err != nil {
			return err
		}
		var onPaper []string
		for _, g := range ended {
			if g.OnPaper {
				onPaper = append(onPaper, g.ID)
			}
		}
		return titles.AddEnding(r, d, onPaper)
	})
	byKind := store.GroupBy(runs, func(r **endings.Run) string { return (*r).Kind })
	runs = slices.Concat(byKind[registry.KindBindingEnd], byKind[registry.KindDeath], byKind[registry.KindSale])
	for _, r := range runs {
		if err := add(r); err != nil {
			return nil, err
		}
	}
	return titles, nil
}

// deriveDoubts computes the open doubts about whether an act's author was entitled to act. It skips acts that are
// already decided.
func (s *Service) deriveDoubts(db *gorm.DB, estateIDs []string, f Filter, stored []*Doubt) ([]*Doubt, error) {
	titles, err := s.readTitles(db, estateIDs)
	if err != nil || len(titles) == 0 {
		return nil, err
	}
	acts, err := listCandidacies(db, estateIDs)
	if err != nil {
		return nil, err
	}
	for i := range acts {
		acts[i].EnteredBy = "" // A candidate's death or sale casts no doubt on a paper document.
	}
	for homes := range slices.Chunk(titles.ListUnsettled(), registry.BatchSize) {
		if err := s.Registry.CompleteTitles(db, titles, homes); err != nil {
			return nil, err
		}
		homes = slices.DeleteFunc(homes, func(home string) bool { return !titles.Of(home).MayFindFlaw() })
		some, err := listActs(db, homes, f.MotionID)
		if err != nil {
			return nil, err
		}
		acts = append(acts, some...)
	}
	decided := listDecidedActs(stored)
	var all []*Doubt
	for _, act := range acts {
		d := checkAct(titles.Of(act.PropertyID), &act)
		if d != nil && !decided[keyOf(&act)] && !decided[keyOf(&act)+d.Why] {
			all = gather(all, *d, act)
		}
	}
	return all, nil
}

// listDecidedActs returns the set of decided acts. An invalidated act is listed by its key; an act ruled valid is
// listed by its key followed by the reason for which it was doubted.
func listDecidedActs(stored []*Doubt) map[string]bool {
	decided := map[string]bool{}
	for _, d := range stored {
		for i := range d.Acts {
			if d.Status == model.DoubtStruck {
				decided[keyOf(&d.Acts[i])] = true
			}
			if d.Status == model.DoubtStands {
				decided[keyOf(&d.Acts[i])+d.Why] = true
			}
		}
	}
	return decided
}

func listHomes(acts []model.Act) []string {
	homes := make([]string, len(acts))
	for i := range acts {
		homes[i] = acts[i].PropertyID
	}
	slices.Sort(homes)
	return slices.Compact(homes)
}

// flawWords maps each defect in an act to its Chinese description. The text is stored with a decision and identifies
// which doubt was decided, so changing a text reopens the doubts that were ruled valid under it.
var flawWords = map[title.Flaw]string{
	title.Impostor: "提交的账号不是本人的", title.Dead: "提交时产权人已经去世", title.Sold: "提交人当时已不是产权人",
	title.NobodyLeft: "签于产权人去世之后，且没有登记继承人", title.NotYetBought: "提交人当时还不是产权人",
	title.SaleReverted: "提交人取得房屋的登记已撤回",
}

// checkAct checks an act against the home's ownership history. It returns a new open doubt without acts, or nil if the
// act raises no doubt.
func checkAct(h *title.History, a *model.Act) *Doubt {
	found := h.Check(newTitleAct(a))
	if a.Kind == model.ActCandidacy {
		found = h.CheckCandidate(a.OwnerID)
	}
	if found == nil || !a.Counts {
		return nil
	}
	d := &Doubt{raisedBy: found.ID, group: found.ID, Doubt: model.Doubt{Cause: model.DoubtNotEntitled,
		Status: model.DoubtOpen, Why: flawWords[found.Flaw], RaisedAt: found.At}}
	switch {
	case found.Flaw == title.Impostor:
		d.Cause = model.DoubtImpostor
	case a.Kind == model.ActCandidacy && found.Flaw == title.Dead:
		d.Why = "候选人已经去世"
	case a.Kind == model.ActCandidacy:
		d.Why = "候选人已不是这一户的产权人"
	}
	if a.At.After(d.RaisedAt) {
		d.RaisedAt = a.At
	}
	return d
}

func newTitleAct(a *model.Act) title.Act {
	act := title.Act{Account: a.ResidentID, Grant: a.GrantID, On: a.Day, At: a.At, NeedsOwner: a.NeedsOwner,
		PublishedAt: a.PublishedAt, RollOwners: strings.FieldsFunc(a.RollOwners, func(r rune) bool { return r == ',' })}
	if a.GrantID != "" {
		act.Agent = a.ResidentID
		act.Account = a.PrincipalID
	}
	return act
}
