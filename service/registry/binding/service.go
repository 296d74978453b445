// Package binding binds residents to homes (绑定), either by matching the owners' list or by the community's decision.
package binding

import "gongdi/service/registry"

// Service binds residents to homes. It embeds the registry service.
type Service struct{ *registry.Service }
