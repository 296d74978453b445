package registry

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

const (
	changesSince = "SELECT * FROM property_changes WHERE property_id IN ? AND at > ? AND before_state <> ''"
	marksSince   = `SELECT phone_index FROM wrong_numbers WHERE at > @since
UNION SELECT phone_index FROM sms_refusals WHERE at > @since`
)

// FindChangedNumbers returns the ids of the homes whose phone numbers have changed since the given time; an id may be
// repeated. A first number is no change. A number that was changed and then changed back still counts as changed. So
// does a number that was flagged "wrong number" or "no SMS" since that time, if the flag is still set. propertyIDs may
// hold at most BatchSize homes.
func FindChangedNumbers(db *gorm.DB, v *vault.Vault, propertyIDs []string, since time.Time) ([]string, error) {
	changed, err := findMarkedHomes(db, v, propertyIDs, since)
	if err != nil {
		return nil, err
	}
	var history []model.PropertyChange
	if err := db.Raw(changesSince, propertyIDs, since).Scan(&history).Error; err != nil {
		return nil, fmt.Errorf("read the recent changes of homes: %w", err)
	}
	for _, c := range history {
		states, err := DecryptChange(v, &c)
		if err != nil {
			return nil, err
		}
		if hasChangedNumber(states.Before, states.After) {
			changed = append(changed, c.PropertyID)
		}
	}
	return changed, nil
}

// hasChangedNumber reports whether an edit of a home removes one of its numbers, or gives it another spare number.
// Neither an owner's first number nor the first numbers of a home count.
func hasChangedNumber(before, after HomeState) bool {
	had := listNumbers(before)
	has := listNumbers(after)
	isLost := func(number string) bool { return !slices.Contains(has, number) }
	isAdded := func(number string) bool { return !slices.Contains(had, number) }
	gainsSpare := len(had) > 0 && slices.ContainsFunc(after.SparePhones, isAdded)
	return slices.ContainsFunc(had, isLost) || gainsSpare
}

// listNumbers returns a home's phone numbers. What a list has in place of a number, such as 无, is left out.
func listNumbers(home HomeState) []string {
	numbers := slices.Clone(home.SparePhones)
	for _, o := range home.Owners {
		if _, isValid := rule.CleanPhone(o.Phone); isValid {
			numbers = append(numbers, o.Phone)
		}
	}
	return numbers
}

func findMarkedHomes(db *gorm.DB, v *vault.Vault, propertyIDs []string, since time.Time) (marked []string, _ error) {
	var indexes []string
	if err := db.Raw(marksSince, map[string]any{"since": since}).Scan(&indexes).Error; err != nil {
		return nil, fmt.Errorf("read the recent marks of numbers: %w", err)
	}
	if len(indexes) == 0 {
		return nil, nil
	}
	isMarked := func(n Number) bool { return (n.Wrong || n.NoSMS) && slices.Contains(indexes, n.Index) }
	homes, err := ReadContacts(db, v, propertyIDs)
	for id, home := range homes {
		for _, o := range home.Owners {
			if slices.ContainsFunc(o.Numbers, isMarked) {
				marked = append(marked, id)
			}
		}
	}
	return marked, err
}
