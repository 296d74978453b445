package server

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/api/app"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/doorcode"
	"gongdi/service/doubts"
	"gongdi/service/events"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/registry"
	"gongdi/service/schemes"
	"gongdi/service/support/calendar"
	"gongdi/service/support/endings"
	"gongdi/service/support/sms"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/voting/assembly"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// setHooks sets every hook, by which a service calls another that it cannot import. All services must exist by then.
func (s *Server) setHooks() {
	advance := registry.EstateHooks{s.Projects.FollowAct}
	s.Calendar.Hooks = calendar.Hooks{Changed: []calendar.Recompute{s.Notices.Recompute, s.Complaints.Recompute}}
	s.Codes.Hooks = doorcode.Hooks{Telephone: s.Identity.TelephoneOf, MaskQuote: s.Notices.MaskQuote}
	s.Collections.Hooks = collection.Hooks{ReadConsent: s.Projects.ReadSchemeConsent}
	s.Complaints.Hooks = complaints.Hooks{DangerReported: s.Surveys.FollowReport}
	s.Endings.Hooks = endings.Hooks{
		Events: (&events.Services{
			Bindings: s.Bindings, Collections: s.Collections, Endings: s.Endings, Funds: s.Funds, Identity: s.Identity,
			Lifts: s.Lifts, Projects: s.Projects, Registry: s.Registry, Voting: s.Voting, Doubts: s.Doubts,
			Outside: s.Outside, Surveys: s.Surveys, Waiting: s.Waiting,
		}).List(),
		AfterCommit: s.Voting.Tallies.Clear,
	}
	s.Funds.Hooks = funds.Hooks{ListDoubtedActs: s.Doubts.ListDoubtedActs}
	s.Lifts.Hooks = lifts.Hooks{Pledges: s.Funds, TextOwners: s.Texting.QueueForLiftPaper,
		ListDeniedActs: doubts.ListDeniedActs}
	s.Notices.Hooks = notices.Hooks{ListConcerns: lifts.ListConcernsOf, NewAuthorFilter: complaints.NewAuthorFilter,
		Progressed: advance}
	s.Registry.Hooks = registry.Hooks{
		Voted:          roll.HasHomeSince,
		OwnerBound:     s.notifyNewOwner,
		RequestChanged: s.Waiting.FollowRequest,
		NumbersChanged: s.Bindings.MatchAgain,
		HomesChanged:   s.followRegistry,
		HomesLeaving:   s.Surveys.ReleaseHomes,
		EstateDated:    advance,
	}
	s.Schemes.Hooks = schemes.Hooks{Written: advance}
	s.SMS.Hooks = sms.Hooks{ReadConfig: s.Texting.ReadConfig, Check: s.Texting.CheckBeforeSending}
	s.Surveys.Hooks = surveys.Hooks{
		AcceptedChanged: s.Waiting.FollowEntry,
		ReadWaiting:     s.Waiting.ReadForms,
		FindReports:     s.Complaints.FindReports,
		AsksForSecrecy:  complaints.AsksForSecrecy,
		ReadCases:       complaints.ReadSecrecy,
		ListDoubted:     s.Doubts.ListOnAnswers,
		Closed:          advance,
	}
	s.Voting.Hooks = voting.Hooks{
		Links: map[model.RefType]voting.LinkOption{
			model.RefScheme: s.Schemes.LinkOption, model.RefLiftPlan: s.Lifts.LinkOption,
		},
		Unlinks: []voting.Unlink{schemes.Unlink, lifts.Unlink},
		OutcomeHooks: []voting.OutcomeHook{
			s.Lifts.FollowOutcome, s.Collections.FollowOutcome, s.Doubts.FollowCancellation,
		},
		CaveatHooks:      []voting.CaveatHook{s.Lifts.FollowChallenge, s.Collections.FollowCaveat},
		CompareShares:    lifts.CompareShares,
		DoorListCode:     s.Codes.DoorListCodeImage,
		SummarizeDoubts:  s.Doubts.Summarize,
		ListDoubtMatters: s.Doubts.ListMatters,
		Progressed:       advance,
	}
	s.Voting.Base.Hooks = motion.Hooks{
		Code:       s.Codes.MotionCodeImage,
		TextOwners: s.Texting.QueueForBallot,
		Versions: map[model.RefType]motion.FindVersion{
			model.RefScheme: schemes.FindForOption, model.RefLiftPlan: lifts.FindForOption,
		},
		Lifts: lifts.FindVoted,
	}
	s.Voting.Assembly.Hooks = assembly.Hooks{Committees: s.Committees}
	s.Voting.Ballots.Hooks = ballot.Hooks{AcceptedChanged: s.Waiting.FollowEntry}
}

// notifyNewOwner tells a newly verified owner of her stairwell's lift, and of what her home owes for it.
func (s *Server) notifyNewOwner(tx *gorm.DB, b *model.Binding) error {
	if hasLift, err := lifts.HasLift(tx, b.PropertyID); err != nil || !hasLift {
		return err
	}
	if err := s.Lifts.NotifyNewOwner(tx, b); err != nil {
		return err
	}
	return s.Funds.NotifyNewOwner(tx, b)
}

// followRegistry brings a change of an estate's homes to its running surveys and votes.
func (s *Server) followRegistry(ctx context.Context, tx *gorm.DB,
	change registry.HomesChange) ([]registry.RollProposal, error) {
	if err := s.Surveys.FollowRegistry(tx, change.EstateID); err != nil {
		return nil, err
	}
	if err := s.Doubts.RerankTenants(tx, change.Caller.ID, change.EstateID); err != nil {
		return nil, err
	}
	return s.Voting.FollowRegistry(ctx, tx, change)
}

// checkHooks returns an error that names the hooks that are nil. Services call their hooks without checking.
func checkHooks(s *app.Services) error {
	var missing []string
	for name, hook := range findHooks(s) {
		if hook.IsZero() {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	slices.Sort(missing)
	return fmt.Errorf("hooks are not set: %s", strings.Join(missing, ", "))
}

// findHooks returns the fields of the Hooks of the services, and of the services that those point to. A key reads like
// "lifts.Hooks.Pledges".
func findHooks(s *app.Services) map[string]reflect.Value {
	hooks := map[string]reflect.Value{}
	seen := map[any]bool{}
	var visit func(service reflect.Value)
	visit = func(service reflect.Value) {
		for field, value := range service.Fields() {
			if field.Name == "Hooks" {
				for hook, set := range value.Fields() {
					hooks[field.Type.String()+"."+hook.Name] = set
				}
			} else if field.IsExported() && isService(value) && !seen[value.Interface()] {
				seen[value.Interface()] = true
				visit(value.Elem())
			}
		}
	}
	visit(reflect.ValueOf(s).Elem())
	return hooks
}

// isService reports whether v points to a struct of a package below service.
func isService(v reflect.Value) bool {
	pointsToStruct := v.Kind() == reflect.Pointer && v.Elem().Kind() == reflect.Struct
	return pointsToStruct && strings.HasPrefix(v.Elem().Type().PkgPath(), "gongdi/service/")
}
