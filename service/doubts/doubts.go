// Package doubts manages disputed acts (存疑事项), called doubts in code: ballots, signatures, pledges and other acts that
// may not be the owner's. Either an owner denies the act, or its author was not entitled to act on that day. The act
// stays in effect until a clerk rules on it; the ruling is stored as a change record (变更登记) of package endings.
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
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/title"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/endings"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
)

// Service finds disputed acts (存疑事项), such as ballots that may not be the owner's, and records clerks' rulings on them.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Endings  *endings.Service
	Registry *registry.Service
	Voting   *voting.Service
	Funds    *funds.Service
	Surveys  *surveys.Service
	store.Clock
}

const (
	nameField   vault.Field = "doubt.name"
	wordsField  vault.Field = "doubt.words"
	answerField vault.Field = "doubt.answer"
)

// Filter selects disputed acts (存疑事项). An empty field matches everything.
type Filter struct {
	Area, EstateID                        string
	PropertyID, MotionID, VoterID, PlanID string
	SurveyID                              string
	Status                                model.DoubtStatus
}

// Doubt is a disputed act (存疑事项): a ballot, signature or the like that may not be the owner's. It is either stored, or
// computed from a change record (变更登记) such as a sale or a death.
type Doubt struct {
	model.Doubt
	raisedBy string // ID of the change record (变更登记), such as a sale, that put the act in doubt
	group    string // grouping key, equal for all acts that this doubt can cover
}

// keyOf returns a unique key for an owner's act, such as a ballot or a signature. An agreement to pay extra for a lift
// (补交) keeps its key when it is copied to a new final account (结算).
func keyOf(a *model.Act) string {
	id := a.ID
	if a.Kind == model.ActTopUp {
		id = a.PaperID
	}
	return strings.Join([]string{groupKeyOf(a), id, a.ResidentID, string(a.Day)}, " ")
}

// groupKeyOf returns the key that groups acts into one dispute: the same kind of act, on the same vote, plan or pledge,
// by the same voter or home.
func groupKeyOf(a *model.Act) string {
	return strings.Join([]string{string(a.Kind), cmp.Or(a.MotionID, a.SurveyID), a.QuestionID, a.OwnerID, a.PlanID,
		a.PledgeID, cmp.Or(a.VoterID, a.PropertyID)}, " ")
}

// addActToDoubts groups a questionable act, such as a ballot or signature that may not be the owner's, into a Doubt
// (待核实), and returns the updated list. If the list already has a Doubt with the same subject and reason, made from a
// template with the same group key, the act joins that Doubt. If not, a new Doubt is appended, with the argument like
// as its template.
func addActToDoubts(all []*Doubt, like Doubt, act model.Act) []*Doubt {
	like.group += like.Why + groupKeyOf(&act)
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
			is(f.PlanID, a.PlanID) && is(f.SurveyID, a.SurveyID)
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
		{"id IN (SELECT estate_id FROM survey_homes WHERE survey_id = ?)", f.SurveyID},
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

// Find returns the disputed ballots, signatures and the like (存疑事项) that match the filter. Some are stored, and others
// are derived from current data. They are sorted by status, open ones first, and then oldest first.
func (s *Service) Find(db *gorm.DB, f Filter) ([]*Doubt, error) {
	estateIDs, err := f.listEstates(db)
	if err != nil {
		return nil, err
	}
	return s.findInEstates(db, estateIDs, f)
}

func (s *Service) findInEstates(db *gorm.DB, estateIDs []string, f Filter) ([]*Doubt, error) {
	stored, err := readStored(db, "estate_id IN ?", estateIDs)
	if err != nil {
		return nil, err
	}
	titles, err := s.readTitles(db, estateIDs)
	if err != nil {
		return nil, err
	}
	derived, err := s.deriveDoubts(db, estateIDs, titles, f, stored)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(slices.Concat(stored, derived), func(d *Doubt) bool { return !f.matches(d) })
	slices.SortFunc(all, func(a, b *Doubt) int { // "open" also sorts first alphabetically.
		return cmp.Or(cmp.Compare(a.Status, b.Status), a.shownRaisedAt().Compare(b.shownRaisedAt()), cmp.Compare(a.ID, b.ID))
	})
	return all, nil
}

func readStored(db *gorm.DB, where string, args ...any) ([]*Doubt, error) {
	rows, err := store.All[model.Doubt](db, "the stored doubts", "SELECT * FROM doubts WHERE "+where, args...)
	return slicex.Map(rows, func(row model.Doubt) *Doubt { return &Doubt{Doubt: row} }), err
}

func findDoubtByID(all []*Doubt, id string) *Doubt {
	if i := slices.IndexFunc(all, func(d *Doubt) bool { return d.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// FindForStaff returns the disputed act (存疑事项) with the given ID, or a not-found error if it is not in the caller's
// area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*Doubt, error) {
	all, err := s.Find(s.DB.Read(ctx), Filter{Area: caller.AreaCode, EstateID: estateOf(id)})
	if d := findDoubtByID(all, id); d != nil {
		return d, nil
	}
	return nil, cmp.Or[error](err, fault.ErrNotFound)
}

// readTitles returns the ownership history of the given estates' homes: sales, deaths, tenants who were listed as
// owners, and doubted accounts. The assumed change records are taken as if they were in effect.
func (s *Service) readTitles(db *gorm.DB, estateIDs []string,
	assumed ...*endings.Run) (registry.OwnershipHistories, error) {
	runs, err := s.Endings.ListApplied(db, estateIDs, registry.KindSale, registry.KindDeath, registry.KindBindingEnd)
	if err != nil {
		return nil, err
	}
	titles := registry.OwnershipHistories{}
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
	byKind := slicex.GroupBy(append(runs, assumed...), func(r *endings.Run) string { return (*r).Kind })
	runs = slices.Concat(byKind[registry.KindBindingEnd], byKind[registry.KindDeath], byKind[registry.KindSale])
	for _, r := range runs {
		if err := add(r); err != nil {
			return nil, err
		}
	}
	if len(byKind[registry.KindSale]) > 0 { // A tenant leaves the list by a change of owners.
		questions, err := registry.ListOwnerQuestions(db, estateIDs)
		if err != nil {
			return nil, err
		}
		if err := titles.AddTenants(questions); err != nil {
			return nil, err
		}
	}
	return titles, titles.AddUnverified(db, estateIDs)
}

// deriveDoubts computes the open disputes (存疑事项) about ballots, signatures and other acts made by someone who may not
// have been entitled to, for example after a sale or a death. It skips an act that staff have ruled invalid. It also
// skips an act that they have ruled valid, unless the reason for doubt is now a different one.
func (s *Service) deriveDoubts(db *gorm.DB, estateIDs []string, titles registry.OwnershipHistories, f Filter,
	stored []*Doubt) ([]*Doubt, error) {
	if len(titles) == 0 {
		return nil, nil
	}
	acts, err := listCandidacies(db, estateIDs)
	if err != nil {
		return nil, err
	}
	for i := range acts {
		acts[i].EnteredBy = "" // The doubt is about the candidate, not a paper, so no scan is needed.
	}
	ofBuyers, err := s.findBuyersBallots(db, titles)
	if err != nil {
		return nil, err
	}
	for homes := range slices.Chunk(ofBuyers.addHomesTo(titles.ListUnsettled()), registry.BatchSize) {
		if err := s.Registry.CompleteTitles(db, titles, homes); err != nil {
			return nil, err
		}
		homes = slices.DeleteFunc(homes, func(home string) bool {
			return !titles.Of(home).MayFindFlaw() && ofBuyers[home] == nil
		})
		some, err := listActs(db, homes, f.MotionID)
		if err != nil {
			return nil, err
		}
		acts = append(acts, some...)
	}
	decided := listDecidedActs(stored)
	versions := slicex.GroupBy(acts, sheetKeyOf)
	var all []*Doubt
	for _, act := range acts {
		d := checkAct(titles.Of(act.PropertyID), &act, ofBuyers[act.PropertyID][act.ID])
		if d == nil || decided[keyOf(&act)] {
			continue
		}
		stands := func(version model.Act) bool { return decided[keyOf(&version)+d.Why] }
		if !slices.ContainsFunc(versions[sheetKeyOf(act)], stands) {
			all = addActToDoubts(all, *d, act)
		}
	}
	return all, nil
}

// sheetKeyOf is like keyOf, but equal for the versions of one signed ballot paper. A paper gets a new version when it
// is attached to a receipt line, and a ruling on who signed it still holds then.
func sheetKeyOf(a model.Act) string {
	if a.Kind == model.ActBallot && a.EnteredBy != "" && !a.IsAccepted {
		a.ID = fmt.Sprint("sheet ", a.SheetNumber)
	}
	return keyOf(&a)
}

// listDecidedActs returns a set with one key for each disputed ballot, signature or other act (待核实) on which staff have
// ruled. For an act ruled invalid, the key is keyOf(act). For an act ruled valid, it is keyOf(act) plus the reason for
// the dispute, so that the act can still be disputed for another reason.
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
	homes := slicex.Map(acts, func(a model.Act) string { return a.PropertyID })
	return slicex.SortUnique(homes)
}

// flawWords maps each reason for disputing a ballot, signature or other act to its Chinese description. Do not reword
// these texts: a stored ruling that an act is valid is matched to its dispute by this text, so the act would appear as
// disputed again.
var flawWords = map[title.Flaw]string{
	title.Impostor: "提交的账号不是本人的", title.Dead: "提交时产权人已经去世", title.Sold: "提交人当时已不是产权人",
	title.NobodyLeft: "签于产权人去世之后，且没有登记继承人", title.NotYetBought: "提交人当时还不是产权人",
	title.SaleReverted: "提交人取得房屋的登记已撤回", title.LostNumber: "核实账号所凭的电话已撤回",
	title.WrongNumber: "核实账号所凭的电话已标为号码有误", title.NeverOwned: "名册所列的产权人实为租户或家属",
}

// checkAct checks an act made in a home's name, such as a ballot or a signature, against the home's ownership history.
// If the act still counts and its author may not have been entitled to act, it returns a new open Doubt (存疑事项), whose
// Acts field is still empty. Otherwise it returns nil. byName is what the author's name has shown, or nil.
func checkAct(h *title.History, a *model.Act, byName *title.Finding) *Doubt {
	found := cmp.Or(h.Check(newTitleAct(a)), byName)
	if a.Kind == model.ActCandidacy {
		found = h.CheckCandidate(a.OwnerID)
	}
	if found == nil || !a.Counts {
		return nil
	}
	d := &Doubt{raisedBy: found.ID, group: found.ID, Doubt: model.Doubt{Cause: model.DoubtNotEntitled,
		Status: model.DoubtOpen, Why: flawWords[found.Flaw], RaisedAt: found.At}}
	switch {
	case found.Flaw == title.Impostor, found.Flaw == title.LostNumber, found.Flaw == title.WrongNumber:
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
	act.IsOfRepresentative = a.IsOfRepresentative
	act.IsInPoll = a.IsInPoll
	act.IsUnsealed = a.IsUnsealed
	if a.GrantID != "" {
		act.Agent = a.ResidentID
		act.Account = a.PrincipalID
	}
	return act
}
