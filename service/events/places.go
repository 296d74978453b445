package events

import (
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/lifts"
	"gongdi/service/registry/places"
	"gongdi/service/reporting"
	"gongdi/service/support/endings"
	"gongdi/service/voting/roll"
)

// The kinds of change record (变更登记) that retire (注销) a home or estate, or renumber a home, stairwell or building.
const (
	RetireHome       = "retire_home"
	RetireEstate     = "retire_estate"
	RenumberHome     = "renumber_home"
	RenumberUnit     = "renumber_unit"
	RenumberBuilding = "renumber_building"
)

// ErrEstateHasHistory is returned when staff try to retire (注销) an estate that already has a history, such as votes,
// schemes or projects, for any reason other than demolition.
var ErrEstateHasHistory = fault.New(fault.Conflict, "estate_has_history",
	"这个小区已有表决、方案、项目或业主组织，不能按重复登记注销。请注销没有记录的那一个；两个小区都有记录的，不能合并或拆分")

const causeDemolished = "demolished"

// RetireCauses maps the reasons for retiring (注销) a home or estate to their Chinese labels.
var RetireCauses = map[string]string{"duplicate": "重复登记", causeDemolished: "已拆除", "joined": "并入其他房屋"}

// Tables that refer to a home by its ID and are not changed when the home is retired (注销), grouped by the reason. The
// home's history stays (homeHistory). Published votes and surveys keep the home (homeVotes). Outstanding money or a
// signed lift agreement prevents the retirement (homeMoney).
const (
	homeHistory = `owners former_owners property_changes roster_import_homes binding_tries data_requests notice_reads
		objections meeting_attendees lift_campaigns lift_hearings body_members roll_omissions seller_accounts
		roll_answers questioned_owners lift_compensations lift_organisers`
	homeVotes = `grant_properties representations roll_reports survey_homes survey_responses survey_forms waiting_answers
		survey_remarks replaced_responses`
	homeMoney = "vouchers fund_raises maintenance_balances lift_signatures"
)

func (s *Services) placeEvents() []endings.Event {
	p := places.Service{DB: s.Registry.DB}
	return []endings.Event{
		s.newHomeRetirement(p), s.newEstateRetirement(p), s.newHomeRenumbering(p),
		s.newRenumbering(p, RenumberUnit, "更改单元号", model.PlaceUnit),
		s.newRenumbering(p, RenumberBuilding, "更改楼栋号", model.PlaceBuilding, complaints.FollowBuildingLabel()),
	}
}

func checkInOrder(checks ...func(*endings.Run) error) func(*endings.Run) error {
	return func(r *endings.Run) error {
		for _, check := range checks {
			if err := check(r); err != nil {
				return err
			}
		}
		return nil
	}
}

func (s *Services) newHomeRetirement(p places.Service) endings.Event {
	return endings.Event{
		Kind: RetireHome, Title: "注销房屋", Right: model.EditRegistry, Columns: "property_id",
		Causes:        RetireCauses,
		Prepare:       checkInOrder(p.PrepareHomeRetirement, s.Funds.CheckNoMoney, lifts.CheckNothingSigned),
		PrepareRevert: p.PrepareHomeRestoration,
		Consequences: []endings.Consequence{
			places.RetireHomes(), s.Registry.FollowHomesInRecord(), lifts.DescribeOutdatedPlans(),
			s.Funds.WithdrawPledgesOfPlace(), collection.LeaveOutRetiredHomes(),
		},
		Unaffected: map[string]string{
			"history stays": homeHistory,
			"votes keep their homes; HomesChanged updates the surveys that ask consent": homeVotes,
			"refused while money or an agreement stands":                                homeMoney,
			"only those of living homes are read":                                       "lift_intents noted_declines",
		},
	}
}

func (s *Services) newEstateRetirement(p places.Service) endings.Event {
	e := s.newHomeRetirement(p)
	e.Kind, e.Title, e.Columns = RetireEstate, "注销小区", "estate_id property_id"
	e.Prepare = checkInOrder(p.PrepareEstateRetirement, s.Funds.CheckNoMoney, lifts.CheckNothingSigned, refuseMerger)
	e.PrepareRevert = p.PrepareEstateRestoration
	e.Consequences = append(e.Consequences, places.RetireEstate(),
		endings.Consequence{Tables: "projects schemes resident_bodies", Apply: reportRemainingWork})
	e.Unaffected["the estate's history stays, and its cases are still answered"] = `buildings units former_labels endings
		doubts outside_records

		complaints estate_findings estate_managements foundings grants sheets ledger_lines pay_account_changes project_days`
	return e
}

func refuseMerger(r *endings.Run) error {
	history, err := reporting.ListEstateHistory(r.Tx, r.EstateID)
	if len(history) > 0 && r.Cause != causeDemolished {
		return ErrEstateHasHistory.WithExtra("history", history)
	}
	return err
}

func reportRemainingWork(r *endings.Run) error {
	history, err := reporting.ListEstateHistory(r.Tx, r.EstateID)
	if len(history) == 0 {
		return err
	}
	return r.AddTask("核对"+r.Label+"的"+strings.Join(history, "、")+"，尚未结束的须另行终止", "/estates/"+r.EstateID)
}

func (s *Services) newRenumbering(p places.Service, kind, title string, level model.PlaceType,
	more ...endings.Consequence) endings.Event {
	return endings.Event{
		Kind: kind, Title: title, Right: model.EditRegistry, Columns: "property_id unit_id building",
		Prepare:       func(r *endings.Run) error { return p.PrepareRenumbering(r, level) },
		PrepareRevert: func(r *endings.Run) error { return p.PrepareRenumberingRevert(r, level) },
		Consequences: slices.Concat([]endings.Consequence{
			s.Voting.Roll.FreezeLabels(), places.Renumber(), roll.DescribeRenumbering(), funds.FollowHomeLabels(),
			s.Registry.FollowHomesInRecord(),
		}, s.labelConsequences(), more),
		Unaffected: map[string]string{
			"the place keeps its id": strings.Join([]string{homeHistory, homeVotes, homeMoney,
				"collection_homes noted_declines lift_intents lift_plans lift_requests staff_buildings project_days"}, " "),
			"it names no door":                  "lift_trials",
			"a digest covers the label":         "lift_shares",
			"a count of buildings, not a label": "projects",
			"a case names no stairwell or room": "complaints",
		},
	}
}

// newHomeRenumbering defines the change record (变更登记) for a home's new door number. A move to another stairwell needs a
// second clerk's confirmation, and is rejected if the home has signed a lift agreement.
func (s *Services) newHomeRenumbering(p places.Service) endings.Event {
	e := s.newRenumbering(p, RenumberHome, "更改门牌", model.PlaceHome, lifts.DescribeOutdatedPlans())
	checkMove := func(r *endings.Run) error {
		if r.NeedsSecond || r.ConfirmedBy != "" {
			return lifts.CheckNothingSigned(r)
		}
		return nil
	}
	e.Prepare, e.PrepareRevert = checkInOrder(e.Prepare, checkMove), checkInOrder(e.PrepareRevert, checkMove)
	return e
}
