package voting

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
	"gongdi/service/voting/ballot"
)

// addDecidedSheets lists on a result the homes whose differing sheets were decided, by who decided and how.
func addDecidedSheets(db *gorm.DB, m *model.Motion, r *document.Result) error {
	decisions, err := ballot.FindSheetDecisions(db, m.ID)
	if err != nil || len(decisions) == 0 {
		return err
	}
	homes, err := store.All[model.RollProperty](db, "the homes of motion "+m.ID,
		"SELECT voter_id, label FROM roll_properties WHERE motion_id = ? ORDER BY position", m.ID)
	for _, home := range homes {
		decision, isDecided := decisions[home.VoterID]
		switch {
		case !isDecided:
		case decision.Kind == vote.Neither:
			r.Sheets.Undecidable = append(r.Sheets.Undecidable, home.Label)
		case decision.ConfirmedByOwner:
			r.Sheets.ByOwner = append(r.Sheets.ByOwner, home.Label)
		default:
			r.Sheets.ByStaff = append(r.Sheets.ByStaff, home.Label)
		}
	}
	return err
}
