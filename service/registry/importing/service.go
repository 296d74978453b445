// Package importing imports owners' lists (业主名册) into the registry, previews imports as dry runs, and reverts them. It
// also adds and removes single homes.
package importing

import "gongdi/service/registry"

// Service imports owners' lists. It embeds the registry service.
type Service struct{ *registry.Service }
