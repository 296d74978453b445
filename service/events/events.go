// Package events defines the kinds of change record (变更登记), such as a sale, a death or an annulment. Each kind lists
// the steps (endings.Consequence) that update the affected tables. Package endings runs them.
package events

import (
	"slices"

	"gongdi/service/doubts"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/lifts"
	"gongdi/service/outside"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/waiting"
)

// Services holds the services whose tables are updated when a change record (变更登记), such as a sale, takes effect.
type Services struct {
	Bindings    *binding.Service
	Collections *collection.Service
	Doubts      *doubts.Service
	Endings     *endings.Service
	Funds       *funds.Service
	Identity    *identity.Service
	Lifts       *lifts.Service
	Outside     *outside.Service
	Projects    *projects.Service
	Registry    *registry.Service
	Surveys     *surveys.Service
	Voting      *voting.Service
	Waiting     *waiting.Service
}

// List returns the definitions of all kinds of change record (变更登记), such as a sale, a death or an annulment.
func (s *Services) List() []endings.Event {
	return slices.Concat(s.peopleEvents(), s.accountEvents(), s.placeEvents(), s.estateEvents(), s.decisionEvents(),
		s.projectEvents(), s.payerEvents(), s.outsideEvents())
}
