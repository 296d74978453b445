// Package funds serves the office's routes for pledges, vouchers, ledgers and bank lists.
package funds

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct{ staff.Handlers }

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
	h.registerFunds(a)
	h.registerSettlements(a)
	h.registerCollections(a)
}
