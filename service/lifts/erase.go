package lifts

import "gongdi/internal/store"

// Rules for erasing personal data after its retention period. EraseIntents deletes households' opinions on a lift
// (意愿摸底). EraseCampaignStarter clears which resident and home first asked for a lift in a stairwell (发起). Plans and
// signatures are not erased.
var (
	EraseIntents         = store.DeleteRows("lift_intents").By("property_id")
	EraseCampaignStarter = store.EmptyColumns("lift_campaigns", "resident_id", "property_id")
)

// EraseOrganiser deletes the row that names a stairwell's organiser (牵头人).
var EraseOrganiser = store.DeleteRows("lift_organisers").By("unit_id")
