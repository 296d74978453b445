package registry

import (
	"context"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Change is one entry of a home's change history. Personal data is masked in Before and After, but not in Reason.
type Change struct {
	ID       string    `json:"id"`
	Version  int       `json:"version"`
	At       time.Time `json:"at"`
	StaffID  string    `json:"-"`
	ImportID string    `json:"import_id" doc:"the id of the import that made the change, or whose reversal made it; empty if a person made the change by hand"`
	Reason   string    `json:"reason"`
	Fields   []string  `json:"fields" enum:"@home_field"`
	Before   State     `json:"before"`
	After    State     `json:"after"`
}

// State is a snapshot of a home in its change history, with personal data masked.
type State struct {
	Area       *quantity.Area   `json:"area_m2" nullable:"true"`
	AreaSource model.AreaSource `json:"area_source" enum:"@area_source,"`
	Floor      *int             `json:"floor" nullable:"true"`
	Use        model.Use        `json:"use" enum:"@use,"`
	Incomplete string           `json:"incomplete" enum:"@incomplete,"`
	Owners     []Owner          `json:"owners"`
	Occupancy  model.Occupancy  `json:"occupancy,omitempty" enum:"@occupancy"`
	Note       string           `json:"note_masked,omitempty"`
}

// HistoryOf returns a page of a home's change history, the latest first, and the total number of changes.
func (s *Service) HistoryOf(ctx context.Context, propertyID string, p Page) ([]Change, int64, error) {
	rows, total, err := store.Page[model.PropertyChange](s.DB.Read(ctx), store.List{
		Of: "the changes of home " + propertyID, Columns: "*", From: "FROM property_changes WHERE property_id = ?",
		Order: "version DESC", Args: []any{propertyID},
	}, p.Offset, p.Limit)
	if err != nil {
		return nil, 0, err
	}
	changes := make([]Change, 0, len(rows))
	for _, row := range rows {
		states, err := DecryptChange(s.Vault, &row)
		if err != nil {
			return nil, 0, err
		}
		changes = append(changes, Change{
			ID: row.ID, Version: row.Version, StaffID: row.StaffID, ImportID: row.ImportID, Reason: row.Reason,
			Fields: strings.Split(row.Fields, ","), At: row.At, Before: maskState(states.Before), After: maskState(states.After),
		})
	}
	return changes, total, nil
}

func maskState(h HomeState) State {
	return State{
		Area: h.Area, AreaSource: h.AreaSource, Floor: h.Floor, Use: h.Use, Incomplete: h.Incomplete,
		Owners: slicex.Map(h.Owners, maskOwner), Occupancy: h.Occupancy, Note: h.MaskedRemark(),
	}
}
