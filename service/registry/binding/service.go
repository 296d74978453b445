// Package binding ties residents to homes: by matching the owners' list, or by the community's decision.
package binding

import "gongdi/service/registry"

// Service works on the registry that it embeds.
type Service struct{ *registry.Service }
