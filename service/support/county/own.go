package county

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// Setting is a kind of setting that each street can store for itself, as JSON values keyed by code. It must hold no
// personal data.
type Setting[T any] string

// Read returns the values set by the street that contains the area, keyed by code. For the county's area it returns the
// county's own values.
func (k Setting[T]) Read(db *gorm.DB, area string) (map[string]T, error) {
	rows, err := store.All[model.AreaSetting](db, fmt.Sprintf("the settings of kind %s", k),
		"SELECT * FROM area_settings WHERE area_code = ? AND kind = ?", model.StreetOf(area), string(k))
	if err != nil {
		return nil, err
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

// Save stores or replaces a street's setting value under the given code.
func (k Setting[T]) Save(tx *gorm.DB, street, code string, value T) error {
	content, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("encode the setting %s %s: %w", k, code, err)
	}
	row := model.AreaSetting{AreaCode: street, Kind: string(k), Code: code, Content: string(content)}
	return store.Upsert(tx, fmt.Sprintf("store the setting %s %s", k, code), &row)
}

// Overlay merges a street's own values of a setting into the county-wide list rows. A street value replaces the row
// with the same code, and the street's other values are appended.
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

// Write stores value under the key code in the settings of the caller's street. If the caller edits the county-wide
// settings instead, Write only runs the function passed as its last argument, which must store the value for the
// county.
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

// FormerNames is the setting that maps the former name of each renamed community to the community's area code. Old
// lists still use the former names.
const FormerNames Setting[string] = "former_name"
