package lifts

import "gongdi/internal/store"

// How the first opinions on a lift are erased. Plans and signatures stay.
var (
	EraseIntents         = store.DeleteRows("lift_intents").By("property_id")
	EraseCampaignStarter = store.EmptyColumns("lift_campaigns", "resident_id", "property_id")
)
