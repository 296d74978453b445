package county

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
)

// Setting is a kind of setting that a street stores for itself, as JSON by code. It holds no personal data.
type Setting[T any] string

// Read returns what the street of an area has set, by code. The county's area reads the county's own rows.
func (k Setting[T]) Read(db *gorm.DB, area string) (map[string]T, error) {
	var rows []model.AreaSetting
	err := db.Raw("SELECT * FROM area_settings WHERE area_code = ? AND kind = ?", model.StreetOf(area), string(k)).
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the settings of kind %s: %w", k, err)
	}
	values := make(map[string]T, len(rows))
	for _, row := range rows {
		var value T
		if err := json.Unmarshal([]byte(row.Content), &value); err != nil {
			return nil, fmt.Errorf("decode the setting %s %s: %w", k, row.Code, err)
		}
		values[row.Code] = value
	}
	return values, nil
}

// Save stores or replaces one value of a street.
func (k Setting[T]) Save(tx *gorm.DB, street, code string, value T) error {
	content, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode the setting %s %s: %w", k, code, err)
	}
	row := model.AreaSetting{AreaCode: street, Kind: string(k), Code: code, Content: string(content)}
	if err := tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row).Error; err != nil {
		return fmt.Errorf("store the setting %s %s: %w", k, code, err)
	}
	return nil
}

// Overlay returns the county's rows with a street's own in their place, and its further ones after them.
func (k Setting[T]) Overlay(db *gorm.DB, area string, rows []T, codeOf func(T) string) ([]T, error) {
	own, err := k.Read(db, area)
	if err != nil {
		return nil, err
	}
	for i, row := range rows {
		if value, isSet := own[codeOf(row)]; isSet {
			rows[i] = value
			delete(own, codeOf(row))
		}
	}
	for _, code := range slices.Sorted(maps.Keys(own)) {
		rows = append(rows, own[code])
	}
	return rows, nil
}

// Write stores a value as the street's own, or calls shared where the caller changes the county's rows.
func (k Setting[T]) Write(tx *gorm.DB, caller model.Caller, code string, value T, shared func() error) error {
	street, err := ReadScope(tx, caller)
	if err != nil {
		return err
	}
	if street == "" {
		return shared()
	}
	return k.Save(tx, street, code, value)
}

// FormerNames holds the code of each renamed community by its former name, which old lists still use.
const FormerNames Setting[string] = "former_name"
