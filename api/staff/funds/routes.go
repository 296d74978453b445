// Package funds serves the staff routes for money, such as pledges, collections (筹资), vouchers, ledgers, bank
// statements and the settlements of lifts.
package funds

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerFunds(a)
	h.registerSettlements(a)
	h.registerCollections(a)
	h.registerNotedDeclines(a)
}
