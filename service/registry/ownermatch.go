package registry

import "gongdi/model"

// MatchesDigits reports whether lastSix is the end of an owner's document number.
func (s *Service) MatchesDigits(o *model.Owner, lastSix string) (bool, error) {
	return lastSix != "" && o.DocumentTailIndex == s.Vault.Index(OwnerTailField, lastSix), nil
}
