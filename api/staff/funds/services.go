package funds

import (
	"gongdi/internal/files"
	"gongdi/service/funds"
	"gongdi/service/funds/bank"
	"gongdi/service/funds/collection"
	"gongdi/service/funds/settlement"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/support/endings"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Bank        *bank.Service
	Collections *collection.Service
	Endings     *endings.Service
	Files       *files.Service
	Funds       *funds.Service
	Lifts       *lifts.Service
	Notices     *notices.Service
	Settlements *settlement.Service
}
