package voting

import (
	"fmt"

	"gongdi/internal/store"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
)

// RowsOfEstate lists this package's tables whose area code must be updated when an estate moves to another community.
// No MAC, digest or signature covers that code, so none needs recomputing.
var RowsOfEstate = []registry.EstateRows{
	{Table: "motions", Words: "表决", Figures: figurelog.Motion, Subject: "id"},
	{Table: "grants", Words: "委托"},
	{Table: "sheets"},
}

// RefreshLabels updates the scope label of drafts after an estate, building or stairwell is renamed. Published motions
// keep their label, because their MAC covers it.
var RefreshLabels = registry.RefreshLabels("motions", "scope_label", "scope_id",
	"estate_id = @estate AND stage = 'draft'")

const changeConvener = `UPDATE motions SET convener = @to, updated_at = @now,
ballot_box = CASE WHEN ballot_box = CONCAT(@from, '办公室') THEN CONCAT(@to, '办公室') ELSE ballot_box END
WHERE estate_id = @estate AND stage = 'draft' AND convener = @from`

// ChangeConvener runs when an estate moves to another community. In the estate's draft votes, it replaces the former
// community with the new one as convener (召集人).
var ChangeConvener = registry.FollowEstate("motions", func(r *endings.Run, m registry.Relocation) error {
	from, to, err := m.ReadAreas(r.Tx)
	if err != nil {
		return err
	}
	args := map[string]any{"estate": r.EstateID, "from": from.Office(), "to": to.Office(), "now": r.Now}
	drafts := r.Tx.Exec(changeConvener, args)
	if drafts.Error != nil {
		return fmt.Errorf("change the convener of drafts: %w", drafts.Error)
	}
	if drafts.RowsAffected > 0 {
		r.Describe("%d 份表决草稿的召集人改为%s", drafts.RowsAffected, to.Office())
	}
	titles, err := store.All[string](r.Tx, "the running votes of estate "+r.EstateID,
		"SELECT title FROM motions WHERE estate_id = @estate AND stage = 'published' ORDER BY id", args)
	if err != nil {
		return err
	}
	for _, title := range titles {
		r.Describe("表决《%s》照常进行，已公告的召集人和票箱地点不变，纸质票请移交%s", title, to.Name)
	}
	return nil
})
