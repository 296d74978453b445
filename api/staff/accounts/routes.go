// Package accounts serves the staff routes for sessions, accounts, streets and communities, the county's profile,
// uploads, data requests and the audit log.
package accounts

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerSessions(a)
	h.registerTOTP(a)
	h.registerAccounts(a)
	h.registerCounty(a)
	h.registerAuditLog(a)
	h.dataRequests(a)
	h.registerFiles(a)
}
