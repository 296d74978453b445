package roll

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// composeByNumbers builds the roll of a vote that has no model.RollBasis, by the rule under which it was published:
// document numbers alone join homes, whatever the names. A correction of such a roll must not regroup its voters.
func composeByNumbers(tx *gorm.DB, v *vault.Vault, m *model.Motion, homes []rollHome,
	owners map[string][]model.Owner) (*Roll, error) {
	homes = slices.DeleteFunc(homes, func(h rollHome) bool { return !m.IncludesUse(h.Use) })
	cut, err := findCutNumbers(tx, v, homes, owners)
	if err != nil {
		return nil, err
	}
	return composeRoll(m, homes, owners, func(id string) (numbers []string) {
		for _, o := range owners[id] {
			if cut[o.DocumentIndex] {
				return nil
			}
			numbers = append(numbers, o.DocumentIndex)
		}
		return numbers
	}), nil
}

// findCutNumbers returns the hashes of the document numbers that differently named owners of different homes share,
// and that a spreadsheet may have rounded. One in eleven rounded numbers passes its check digit by chance.
func findCutNumbers(tx *gorm.DB, v *vault.Vault, homes []rollHome,
	owners map[string][]model.Owner) (map[string]bool, error) {
	holders := map[string][]model.Owner{}
	for _, h := range homes {
		for _, o := range owners[h.ID] {
			holders[o.DocumentIndex] = append(holders[o.DocumentIndex], o)
		}
	}
	delete(holders, "")
	cut := map[string]bool{}
	for index, all := range holders {
		first := all[0]
		differs := func(o model.Owner) bool { return o.NameIndex != first.NameIndex && o.PropertyID != first.PropertyID }
		if !slices.ContainsFunc(all, differs) {
			continue
		}
		isCut, err := mayBeCut(tx, v, first)
		if err != nil {
			return nil, err
		}
		cut[index] = isCut
	}
	return cut, nil
}

func mayBeCut(tx *gorm.DB, v *vault.Vault, o model.Owner) (bool, error) {
	if o.Document == "" { // a present owner is read without her number
		if err := tx.Raw("SELECT document FROM owners WHERE id = ?", o.ID).Scan(&o.Document).Error; err != nil {
			return false, fmt.Errorf("read owner %s: %w", o.ID, err)
		}
	}
	number, err := v.Decrypt("owner.document", o.Document)
	if err != nil {
		return false, fmt.Errorf("read the number of owner %s: %w", o.ID, err)
	}
	return rule.MayBeRounded(number), nil
}
