package registry

import (
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

// AddFormerLabels stores the old names or numbers of renamed places, such as a renumbered home. endingID is the id of
// the change record (变更登记) that renamed them.
func AddFormerLabels(tx *gorm.DB, endingID string, at time.Time, labels ...model.FormerLabel) error {
	for i := range labels {
		labels[i].ID, labels[i].EndingID, labels[i].At = store.NewID(), endingID, at
	}
	return store.InsertAll(tx, labels)
}

// FormerLabelsIn returns the former labels of an estate's buildings, stairwells and homes, the newest first. Another
// place may currently use one of these labels.
func FormerLabelsIn(db *gorm.DB, estateID string) ([]model.FormerLabel, error) {
	return readFormerLabels(db, "place_type IN ('building', 'unit', 'home') AND estate_id = ?", estateID)
}

// FormerEstateNames returns the names that estates in an area had before they were renamed or moved, the newest first.
// An estate may since have left the area, and a name may still be in use.
func FormerEstateNames(db *gorm.DB, areaCode string) ([]model.FormerLabel, error) {
	return readFormerLabels(db, "place_type = 'estate' AND area_code BETWEEN ?", access.Area(areaCode))
}

func readFormerLabels(db *gorm.DB, where string, arg any) (labels []model.FormerLabel, _ error) {
	return store.All[model.FormerLabel](db, "former labels",
		"SELECT * FROM former_labels WHERE "+where+" ORDER BY at DESC, id DESC", arg)
}

// estateAliases selects the former names of estates. It leaves out a name that a non-retired estate now has in the
// community where the name was used.
const estateAliases = `SELECT f.estate_id AS id, f.label AS name FROM former_labels f WHERE f.place_type = 'estate'
AND NOT EXISTS (SELECT 1 FROM estates o WHERE o.area_code = f.area_code AND o.name = f.label AND o.retired_at IS NULL)`

// EstatesByName is the SQL subquery by which an import looks up non-retired estates by name. An estate has one row
// under its current name, and one under each of its former names. A former name is left out if a non-retired estate in
// the same street now has that name.
const EstatesByName = `(SELECT id, name, area_code, built_year FROM estates WHERE retired_at IS NULL
UNION SELECT x.id, f.label, x.area_code, x.built_year FROM former_labels f JOIN estates x ON x.id = f.estate_id
WHERE f.place_type = 'estate' AND x.retired_at IS NULL AND NOT EXISTS (SELECT 1 FROM estates o
WHERE o.name = f.label AND o.retired_at IS NULL AND SUBSTR(o.area_code, 1, 9) = SUBSTR(x.area_code, 1, 9)))`

// addressIsFree is the SQL condition that a home's former address (alias f), from before it was renumbered, is not the
// address of any current home.
const addressIsFree = `NOT EXISTS (SELECT 1 FROM buildings fb JOIN units fu ON fu.building_id = fb.id
JOIN properties fp ON fp.estate_id = fb.estate_id AND fp.building_id = fb.id AND fp.unit_id = fu.id
WHERE fb.estate_id = f.estate_id AND fb.label = f.building AND fu.label = f.unit AND fp.room = f.room
AND fp.retired_at IS NULL)`
