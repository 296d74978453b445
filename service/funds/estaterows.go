package funds

import (
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

const purposeSubject = "CONCAT(purpose_type, ':', purpose_id)"

// RowsOfEstate lists the tables of this package whose rows move with an estate when it is moved to another area.
var RowsOfEstate = []registry.EstateRows{
	{Table: "pledges", Words: "认缴", Figures: figurelog.Purpose, Subject: purposeSubject},
	{Table: "vouchers", Words: "收支凭证"},
	{Table: "ledger_lines", Figures: figurelog.Purpose, Subject: purposeSubject},
	{Table: "collections", Words: "筹资"},
	{Table: "fund_raises"},
	{Table: "pay_account_changes"},
	{Table: "safety_checks", Where: "about_id IN (SELECT id FROM pledges WHERE purpose_type = 'estate' " +
		"AND purpose_id = @estate)"},
}
