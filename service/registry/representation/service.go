// Package representation records who acts for an owner: guardians, representatives of
// organisations, heirs and lawful possessors.
package representation

import "gongdi/service/registry/binding"

// Service works on the registry that it embeds.
type Service struct{ *binding.Service }
