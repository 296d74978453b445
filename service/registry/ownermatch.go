package registry

import "gongdi/model"

// MatchesDigits reports whether lastSix is the end of an owner's ID number, either in its stored form or in the old
// 15-digit form that the owners' list had.
func (s *Service) MatchesDigits(o *model.Owner, lastSix string) bool {
	index := s.Vault.Index(OwnerTailField, lastSix)
	return lastSix != "" && (o.DocumentTailIndex == index || o.OldTailIndex == index)
}
