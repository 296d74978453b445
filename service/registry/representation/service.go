// Package representation records who acts for an owner: guardians, representatives of
// organisations, heirs and lawful possessors.
package representation

import "gongdi/service/registry/binding"

// Service manages representations (代表资格). It embeds the binding service.
type Service struct{ *binding.Service }
