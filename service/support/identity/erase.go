package identity

import "gongdi/internal/store"

// EraseAcceptances erases which privacy notices somebody agreed to.
var EraseAcceptances = store.DeleteRows("privacy_acceptances")
