package system

import (
	"gongdi/service/support/county"
	"gongdi/service/system"
	"gongdi/service/system/phonecheck"
	"gongdi/service/system/practice"
	"gongdi/service/voting/texting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	County      *county.Service
	PhoneChecks *phonecheck.Service
	Practice    *practice.Service
	System      *system.Service
	Texting     *texting.Service
}
