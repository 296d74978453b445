package identity

import "gongdi/internal/store"

// EraseAcceptances deletes the records of which privacy notices a resident agreed to.
var EraseAcceptances = store.DeleteRows("privacy_acceptances")
