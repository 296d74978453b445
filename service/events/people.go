package events

import (
	"maps"

	"gongdi/model"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
	"gongdi/service/voting/doors"
)

// The Chinese labels of the reasons for ending a binding (解除绑定) and for a change of owners.
var (
	BindingCauses = map[string]string{
		binding.CauseNotThePerson: "账号不是本人的", "phone_changed": "手机丢失或换号", "moved_out": "已搬离", "other": "其他",
	}
	SaleCauses = map[string]string{
		registry.CauseSale: "买卖", registry.CauseInheritance: "继承", registry.CauseGift: "赠与",
		registry.CauseCorrection: "更正", registry.CauseImport: "导入名册",
	}
)

func (s *Services) peopleEvents() []endings.Event {
	return []endings.Event{s.bindingEndEvent(), s.deathEvent(), s.saleEvent(), s.Doubts.NewStrikeEvent(),
		s.Doubts.NewEvent(), s.verifyAndCorrectEvent()}
}

const peopleColumns = "property_id owner_id binding_id"

// unaffectedByPeople returns the database tables that need no update when an owner dies, sells or is unlinked from a
// home. Each key of the result explains why no update is needed, and its value lists the table names, separated by
// white space. The entries of the argument more are added to the result.
func unaffectedByPeople(more map[string]string) map[string]string {
	all := map[string]string{
		"it belongs to the home, whoever owns it": `lift_shares collection_homes survey_homes maintenance_balances fund_raises
			roster_import_homes`,
		"it records what happened": `binding_tries notice_reads meeting_attendees lift_campaigns lift_hearings
			roll_omissions vouchers seller_accounts phone_calls survey_remarks`,
		"it stands, and no other resident reads it":                   "objections roll_reports data_requests survey_forms",
		"it stands, unless it is an impostor's or a doubt strikes it": "survey_responses replaced_responses",
		"it is read only while the home has the same owners":          "roll_answers questioned_owners",
		"it is read only for present, living owners":                  "wrong_numbers",
		"the committee's page derives who has sold or died":           "body_members",
		"its owner is the account that uploaded it":                   "files",
		"it counts only while its binding does":                       "lift_organisers",
	}
	maps.Copy(all, more)
	return all
}

func (s *Services) bindingEndEvent() endings.Event {
	duringVote := func(prepare func(*endings.Run) error) func(*endings.Run) error {
		return checkInOrder(prepare, registry.WithDeparture(voting.RequireSecondDuringVote))
	}
	prepare := func(r *endings.Run) error {
		if r.Cause == registry.CauseNumberTakenBack { // one clerk's entry made the binding, so one clerk can undo it
			return s.Bindings.PrepareEnd(r)
		}
		return duringVote(s.Bindings.PrepareEnd)(r)
	}
	causes := maps.Clone(BindingCauses)
	causes[registry.CauseNumberTakenBack] = "登记的电话已撤回"
	return endings.Event{
		Kind: registry.KindBindingEnd, Title: "解除绑定", Right: model.DecideBindings,
		Causes:        causes,
		Prepare:       prepare,
		PrepareRevert: duringVote(registry.WithDeparture(s.Bindings.PrepareEndRevert)),
		Consequences: []endings.Consequence{
			s.Registry.EndBindings(), registry.EndFormerOwnerVoting, s.Voting.Authority.EndGrants(), lifts.HideIntents,
			s.Lifts.EndCompensationAnswers(),
			registry.NotifyOwners("社区不再把另一个人算作您家的人，您不受影响\n%s。有疑问请联系社区。",
				"社区又把另一个人算作您家的人了\n%s。有疑问请联系社区。"),
			binding.PointOutRemaining, registry.AllowSMSAgain, funds.DescribeUnchangedPledges, collection.EndDeclines(),
			{Apply: registry.WithDeparture(s.removeImpostorsAnswers), Revert: s.Surveys.RestoreAnswers},
			doors.DoubtOpenings, s.Doubts.DescribeRaised(), {Apply: registry.WithDeparture(s.Waiting.ReviewImpostor)},
		},
		Columns: peopleColumns,
		Unaffected: unaffectedByPeople(map[string]string{
			"the owners stay who they are": "owners deaths purchases property_changes roll_properties noted_declines",
		}),
	}
}

func (s *Services) removeImpostorsAnswers(r *endings.Run, d *registry.Departure) error {
	if r.Cause != binding.CauseNotThePerson {
		return nil
	}
	return s.Surveys.RemoveAnswersOf(r, d.Accounts, d.Homes)
}

func (s *Services) deathEvent() endings.Event {
	return endings.Event{
		Kind: registry.KindDeath, Title: "登记去世", Right: model.EditRegistry,
		Prepare: s.Registry.PrepareDeath, PrepareRevert: registry.WithDeparture(s.Registry.PrepareDeathRevert),
		Consequences: []endings.Consequence{
			registry.MarkDeceased, s.Registry.EndBindings(), registry.EndFormerOwnerVoting, s.Voting.Authority.EndGrants(),
			lifts.HideIntents, s.Lifts.EndCompensationAnswers(), s.Registry.FollowLateDeath(),
			registry.NotifyOwners("社区登记了您家一位产权人去世，您仍然可以替家里投票\n%s。登记有误请联系社区。",
				"社区撤回了您家产权人的去世登记\n%s。有疑问请联系社区。"),
			collection.EndDeclines(), funds.EndDeclineNotes, s.Collections.HandOverAmounts(),
			s.Funds.LapseIntentions(), funds.DescribeUnchangedPledges,
			doors.DoubtOpenings, s.Doubts.DescribeRaised(),
		},
		Columns: peopleColumns,
		Unaffected: unaffectedByPeople(map[string]string{
			"the owner stays on list and rolls until the heirs are registered": `owners purchases property_changes
				roll_properties`,
		}),
	}
}

func (s *Services) saleEvent() endings.Event {
	return endings.Event{
		Kind: registry.KindSale, Title: "产权人变更", Right: model.EditRegistry,
		Causes:  SaleCauses,
		Prepare: s.Registry.PrepareSale, PrepareRevert: registry.WithDeparture(s.Registry.PrepareSaleRevert),
		Consequences: []endings.Consequence{
			s.Funds.KeepUnlistedPayers(),
			funds.RememberSellers, s.Registry.NameSellers(), s.Registry.ReplaceOwners(),
			s.Registry.EndBindings(), lifts.HideIntents, s.Lifts.EndCompensationAnswers(),
			registry.NotifyOwners("名册上您家的共有人变了，您不用做什么\n%s。有疑问请联系社区。",
				"名册上您家的共有人改回来了，您不用做什么\n%s。有疑问请联系社区。"),
			voting.DescribeSale, s.Registry.FollowSaleRevert(), lifts.DescribeUnchangedSignatures,
			collection.EndDeclines(), funds.EndDeclineNotes, s.Collections.HandOverAmounts(), s.Funds.PassOnShares(),
			s.Funds.LapseIntentions(),
			s.Doubts.DescribeRaised(),
		},
		Columns: peopleColumns,
		Unaffected: unaffectedByPeople(map[string]string{
			"a grant counts only in votes whose roll has its principal": "grant_properties",
			"it holds again if the sale is taken back":                  "deaths",
		}),
	}
}
