package model

import (
	"time"

	"gongdi/model/quantity"
)

// Purpose identifies what money is collected for: a lift plan, or an estate's works.
type Purpose struct {
	Type PurposeType
	ID   string
}

// PurposeType says whether money is for a lift or for an estate's works.
type PurposeType string

// The purposes for which money is raised and spent: a lift, or an estate's renewal works.
const (
	ForLift   PurposeType = "lift"
	ForEstate PurposeType = "estate"
)

// Pledge is a promise to contribute (认缴). It is not a payment, and not a debt until the cost agreement is signed.
type Pledge struct {
	ID          string `gorm:"primaryKey"`
	PurposeType PurposeType
	PurposeID   string
	EstateID    string
	AreaCode    string
	PlanVersion int // version of the lift plan; 0 for an estate's works
	Contributor Contributor
	PropertyID  string // set for a household's pledge
	Label       string // the label of the household's home
	Name        string // name of a contributor other than a household; encrypted
	ResidentID  string // the resident who pledged on the phone
	AsOwner     bool   // the resident was an owner at that time, so the pledge speaks for the home
	Payer       Payer  // the people who made the pledge, or whom staff later named as its payers
	KeptBy      Payer  // sellers of the home who still owe the pledge and receive its refunds
	Gift        bool
	Offer       OfferKind
	Note        string        `gorm:"serializer:encrypted" vault:"pledge.note"`
	Most        *quantity.Fen // condition: the home's own share is at most this amount
	LeastHomes  *int          // condition: at least this many homes pay
	DueOn       quantity.Date
	Ground      FiscalGround
	Stage       PledgeStage
	Lapse       string // why the pledge lapsed (失效); empty until a lapse is stored
	LapsedBy    string // ID of the change record (变更登记) that made the pledge lapse, or else of its lift plan
	RemindedOn  quantity.Date
	CreatedBy   string // the member of staff who entered the pledge; empty if made on the phone
	CreatedAt   time.Time
	UpdatedAt   time.Time

	CollectionID string       // the collection (筹资) that the pledge responds to; empty for any other pledge
	Promised     quantity.Fen // the amount promised to the collection; 0 if the home paid without promising
	PromisedAt   *time.Time   // time of the latest promise to the collection; nil in rows of earlier releases

	SaidPaidOn quantity.Date // the day a resident reported having paid (我交了); the next income voucher takes it over
}

// SaidPaidDays is the maximum number of days for which a resident's report of payment (我交了) suspends payment requests
// and stays on the office's task list.
const SaidPaidDays = 14

// IsPaymentRequestSuspended reports whether requests for payment are suspended today, because a resident's report of
// having paid (我交了) is less than SaidPaidDays old.
func IsPaymentRequestSuspended(saidPaidOn, today quantity.Date) bool {
	return saidPaidOn > today.AddDays(-SaidPaidDays)
}

// PledgePart is the amount of a pledge that comes from one source of money.
type PledgePart struct {
	PledgeID string `gorm:"primaryKey"`
	Source   Source `gorm:"primaryKey"`
	Amount   quantity.Fen
}

// PledgeStage is the stored stage of a pledge. Statuses that follow from a vote, a plan or the ledger, such as lapsed
// or paid, are not stages.
type PledgeStage string

// The stages of a pledge (认缴), a promise to contribute money.
const (
	PledgeMade      PledgeStage = "pledged"
	PledgeConfirmed PledgeStage = "confirmed" // 确认
	PledgeWithdrawn PledgeStage = "withdrawn"
)

// Contributor is a kind of contributor (出资人).
type Contributor string

// The kinds of party that contribute money to renewal works (出资人).
const (
	Household       Contributor = "household"
	AllOwners       Contributor = "all_owners"       // 全体业主, from the income of their common parts
	OriginalUnit    Contributor = "original_unit"    // 原产权单位
	PipelineCompany Contributor = "pipeline_company" // 管线单位
	SocialCapital   Contributor = "social_capital"   // 社会资本
	Treasury        Contributor = "treasury"         // 财政
)

// Source is where money comes from (资金来源).
//
// Law: 金府办〔2021〕140号 二(四).
type Source string

// The sources of money.
const (
	Cash             Source = "cash"             // 直接出资
	HousingFund      Source = "hpf"              // 住房公积金
	MaintenanceFund  Source = "maintenance_fund" // 住宅专项维修资金
	CommonIncome     Source = "common_income"    // 居民共同收益
	Donation         Source = "donation"         // 捐资
	InKind           Source = "in_kind"          // 捐物、投工投劳
	FromOriginalUnit Source = "original_unit"
	FromCapital      Source = "social_capital"
	FromPipelines    Source = "pipeline_company"
	Fiscal           Source = "fiscal" // 财政资金
)

// Sources maps each source of money to its Chinese label.
var Sources = map[Source]string{
	Cash: "直接出资", HousingFund: "住房公积金", MaintenanceFund: "维修资金", CommonIncome: "共同收益", Donation: "捐资", InKind: "捐物、投工投劳",
	FromOriginalUnit: "原产权单位", FromCapital: "社会资本", FromPipelines: "管线单位", Fiscal: "财政资金",
}

// SourceOrder lists all sources of money in the order used in printed documents.
var SourceOrder = []Source{
	Cash, HousingFund, MaintenanceFund, CommonIncome, Donation, InKind, FromOriginalUnit, FromPipelines, FromCapital,
	Fiscal,
}

// FiscalGround is the reason for which the policy allows the use of treasury money (财政资金).
//
// Law: 金府办〔2021〕140号 二(四).
type FiscalGround string

// The reasons that justify paying for renewal works with government money (财政资金).
const (
	GroundInfrastructure FiscalGround = "public_infrastructure" // 公共基础设施
	GroundNoOwnerUnit    FiscalGround = "no_owner_unit"         // 无产权单位管理
	GroundUnable         FiscalGround = "unable_to_pay"         // 居民或原产权单位无力承担
	GroundNoFund         FiscalGround = "no_maintenance_fund"   // 无维修资金
)

// Voucher is one entry of income or expenditure with its supporting document (凭证). One person enters it, and it is
// booked when another has checked it. The program itself books the vouchers for transfers between sources of money
// (归垫).
type Voucher struct {
	ID          string `gorm:"primaryKey"`
	Slot        string // unique key that prevents a second voucher for the same document while this one is valid
	PurposeType PurposeType
	PurposeID   string
	EstateID    string
	AreaCode    string
	Kind        VoucherKind
	Source      Source
	PledgeID    string
	PropertyID  string
	Amount      quantity.Fen
	OnDate      quantity.Date // the day the money moved
	Reference   string        // number of the bank slip or the invoice
	Note        string        `gorm:"serializer:encrypted" vault:"voucher.note"`
	Payee       string        // stored encrypted
	Payer       Payer         // for a household: who paid, or who received the refund
	MotionID    string        // the motion that authorizes the voucher
	Ground      FiscalGround
	Reverses    string // the voucher that a correction undoes
	Stage       VoucherStage
	EnteredBy   string
	EnteredAt   time.Time
	CheckedBy   string
	CheckedAt   *time.Time

	SaidPaidOn quantity.Date // the day of the resident's report of payment (我交了) that this receipt settles
	AboveShare quantity.Fen  // the part of a receipt that exceeded what was open of the home's lift share

	CompensatedID string // for a lift's expense: the home whose compensation it pays out
}

// MostRoundedUp is the largest excess over a lift share that counts as rounding up. It can be refunded like any other,
// but that is nobody's task while the lift goes on unsettled.
const MostRoundedUp quantity.Fen = 100_00

// VoucherKind is the type of a voucher (凭证), such as receipt, refund or expense.
type VoucherKind string

// The kinds of voucher (凭证), the record of one movement of money in a ledger.
const (
	Receipt  VoucherKind = "receipt"  // 到账
	Refund   VoucherKind = "refund"   // 退还
	Expense  VoucherKind = "expense"  // 支出
	Reversal VoucherKind = "reversal" // 冲销
)

// VoucherStage is the status of a voucher (凭证).
type VoucherStage string

// The stages of a voucher (凭证), the record of money received or paid out.
const (
	VoucherEntered  VoucherStage = "entered"
	VoucherBooked   VoucherStage = "booked"
	VoucherRejected VoucherStage = "rejected"
	VoucherReversed VoucherStage = "reversed"
)

// Ledger is the header row of the accounts of one lift or estate (收支台账). A transaction that books money locks this row.
type Ledger struct {
	PurposeType PurposeType `gorm:"primaryKey"`
	PurposeID   string      `gorm:"primaryKey"`
	OpenedAt    time.Time
	PayAccount
}

// PayAccount is the bank account into which households pay their pledges, and the due date. It is empty until the
// office sets it.
type PayAccount struct {
	Holder        string // 户名
	Bank          string // 开户行
	AccountNumber string // 账号
	DueOn         quantity.Date
}

// PayAccountChange is a payment account that one person has entered and another has yet to confirm. Households do not
// see it until then.
type PayAccountChange struct {
	PurposeType PurposeType `gorm:"primaryKey"`
	PurposeID   string      `gorm:"primaryKey"`
	ID          string
	EstateID    string
	AreaCode    string
	PayAccount
	EnteredBy string
	EnteredAt time.Time
}

// LedgerLine is one debit or credit line of a booking. Lines are never deleted and their amounts never change. The
// lines of one voucher balance.
type LedgerLine struct {
	VoucherID   string `gorm:"primaryKey"`
	Position    int    `gorm:"primaryKey"`
	PurposeType PurposeType
	PurposeID   string
	EstateID    string
	AreaCode    string
	Account     Account
	Source      Source
	Kind        VoucherKind // for a reversal: the kind of the reversed voucher, so that the two cancel out
	Debit       quantity.Fen
	Credit      quantity.Fen
	OnDate      quantity.Date // for a reversal: the date of the reversed voucher
	PledgeID    string
	At          time.Time
}

// Account is an account of the double-entry ledger.
type Account string

// The ledger accounts.
const (
	Assets Account = "assets" // money on hand
	Funds  Account = "funds"  // money received from contributors
	Spent  Account = "spent"  // money spent
)

// MaintenanceBalance is the balance of a home's account in the maintenance fund (分户账), as recorded by the office.
type MaintenanceBalance struct {
	PropertyID string `gorm:"primaryKey"`
	Balance    quantity.Fen
	AsOf       quantity.Date
	UpdatedBy  string
	UpdatedAt  time.Time
}

// FundRaise is a payment into a home's maintenance fund account (续筹、补建) after a special vote of the owners. One person
// enters it, and it is added to the balance when another has checked it.
type FundRaise struct {
	ID         string `gorm:"primaryKey"`
	Slot       string // unique key that prevents a second entry for the same document while this one is valid
	PropertyID string
	EstateID   string
	AreaCode   string
	MotionID   string // the motion that authorizes the payment
	Amount     quantity.Fen
	OnDate     quantity.Date // the day the money was received
	Reference  string        // number of the bank slip
	Note       string        `gorm:"serializer:encrypted" vault:"fund_raise.note"`
	Reverses   string        // the entry that a correction undoes
	Stage      VoucherStage
	EnteredBy  string
	EnteredAt  time.Time
	CheckedBy  string
	CheckedAt  *time.Time
}
