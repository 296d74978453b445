package model

import "time"

// Sheet is a printed ballot paper or poll form for one voter (表决票、征询表). Its code identifies the voter and the motions
// printed on it.
type Sheet struct {
	ID        string `gorm:"primaryKey"`
	Code      string
	EstateID  string
	AreaCode  string
	PrintedBy string
	PrintedAt time.Time

	IsEnlarged bool // printed enlarged to fill the page; scans are read with the layout that was printed
	IsShort    bool // printed with the compact layout: half a page for a poll form, one page for a ballot on a scheme

	HasSmallCode  bool // on an owners' vote, the clerk's code is printed small and the resident's code large
	HasLargeBoxes bool // a ballot on a scheme has the type sizes and tick boxes of a poll form
}

// SheetBallot links a printed ballot paper to one motion on it, and to the voter.
type SheetBallot struct {
	SheetID  string `gorm:"primaryKey"`
	MotionID string `gorm:"primaryKey"`
	VoterID  string
}

// PaperReceipt is an entry in the receipt log of paper ballots (收票登记): how, where and when they arrived, how many, and
// who collected them.
type PaperReceipt struct {
	ID         string `gorm:"primaryKey"`
	MotionID   string
	Way        string // box 票箱, visit 入户, counter 窗口, post 邮寄
	Place      string
	Sheets     int
	Collectors string // the collectors' names; encrypted
	ReceivedAt time.Time
	StaffID    string
	At         time.Time
	OfAnswers  bool // the entry covers phone answers that a clerk accepted, not papers; Way is then meaningless
	// AlreadyEntered is true if the entry's papers had been typed before they were logged (补登).
	AlreadyEntered bool
	// LateReason is the street office's reason for an entry made after the first end of counting; otherwise empty.
	LateReason string
	// StruckAt is when this entry in the log of received paper ballots was invalidated (作废). The entry stays in the log
	// but no longer counts.
	StruckAt     *time.Time
	StruckBy     string
	StruckReason string
	// StrikeProposedBy is the clerk who asked a colleague to strike the entry, and ProposedReason is her reason.
	StrikeProposedBy string
	ProposedReason   string
}

// Scrutineer is an owner appointed to check the entry of paper ballots (监票人).
type Scrutineer struct {
	MotionID   string `gorm:"primaryKey"`
	ResidentID string `gorm:"primaryKey"`
	Name       string // stored encrypted
	NamedBy    string
	NamedAt    time.Time
	// DismissedAt is when the scrutineer (监票人) was dismissed. The checks that the scrutineer made before then stay valid.
	DismissedAt *time.Time
}

// Dispute is a co-owner's objection to the ballot that currently counts for their home (共有人异议).
type Dispute struct {
	ID         string `gorm:"primaryKey"`
	MotionID   string
	VoterID    string
	Version    int // the ballot version that records the dispute in the ballot history
	ResidentID string
	Reason     string // stored encrypted
	Status     DisputeStatus
	SettledBy  Settlement
	SharesNum  int64 // numerator of the ownership share held by the co-owners who settled
	SharesDen  int64
	Words      string // stored encrypted
	OpenedAt   time.Time
	EndedAt    *time.Time
}

// DisputeStatus is the status of a co-owner's objection to their home's ballot (共有人异议). If the objection is still open
// when the result becomes final (封存), the ballot is treated as invalid, like an owner's ballot whose marks are unclear.
type DisputeStatus string

// The states of a co-owner's objection to the ballot cast for a shared home (共有人异议).
const (
	DisputeOpen      DisputeStatus = "open"
	DisputeWithdrawn DisputeStatus = "withdrawn"
	DisputeSettled   DisputeStatus = "settled"
)

// Settlement is how co-owners settled a dispute about their home's ballot.
type Settlement string

// The ways to settle a dispute among a home's co-owners over its ballot: all co-owners agree, or the holders of at
// least two thirds of the shares do.
//
// Law: Civil Code art. 301.
const (
	ByAgreement Settlement = "agreement"
	ByShares    Settlement = "shares"
)

// RollReport is a verified owner's report of an error in their home's data, made while the voter roll is open for
// checking (名册核对).
type RollReport struct {
	ID         string `gorm:"primaryKey"`
	MotionID   string
	PropertyID string
	ResidentID string
	Words      string // stored encrypted
	Status     ReportStatus
	Answer     string `gorm:"serializer:encrypted" vault:"roll_report.answer"`
	AnsweredBy string
	AnsweredAt *time.Time
	At         time.Time
}

// ReportStatus is the status of an owner's report of an error in the voter roll.
type ReportStatus string

// The states of an owner's report of an error in the voter roll (名册核对). The report is open, has led to a correction
// (ReportMended), or was answered without a correction (ReportKept).
const (
	ReportOpen   ReportStatus = "open"
	ReportMended ReportStatus = "mended"
	ReportKept   ReportStatus = "kept"
)
