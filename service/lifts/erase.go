package lifts

import "gongdi/internal/store"

// The erasure rules for residents' initial opinions on a lift (意愿摸底) and for who started the campaign. Plans and
// signatures are not erased.
var (
	EraseIntents         = store.DeleteRows("lift_intents").By("property_id")
	EraseCampaignStarter = store.EmptyColumns("lift_campaigns", "resident_id", "property_id")
)
