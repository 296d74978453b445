// Package importing stores owners' lists in the registry, as a dry run or for good, and takes an
// import back. It also adds and removes single homes.
package importing

import "gongdi/service/registry"

// Service works on the registry that it embeds.
type Service struct{ *registry.Service }
