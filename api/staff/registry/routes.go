// Package registry serves the staff routes for estates, homes, owners and their representatives, owners' lists (业主名册),
// and residents' bindings to homes (绑定).
package registry

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerImports(a)
	h.registerEstates(a)
	h.registerRollAnswers(a)
	h.registerProperties(a)
	h.registerContacts(a)
	h.registerOwnerPhones(a)
	h.registerPlaces(a)
	h.registerHomeChanges(a)
	h.registerBindings(a)
	h.registerRepresentations(a)
}
