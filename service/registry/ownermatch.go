package registry

import "gongdi/model"

// MatchesDigits reports whether lastSix is the end of an owner's document number, or of the 15 digits with which
// the list gave it.
func (s *Service) MatchesDigits(o *model.Owner, lastSix string) bool {
	index := s.Vault.Index(OwnerTailField, lastSix)
	return lastSix != "" && (o.DocumentTailIndex == index || o.OldTailIndex == index)
}
