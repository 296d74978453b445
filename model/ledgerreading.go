package model

import "gongdi/model/quantity"

// ProjectReading is a project's values in the ledger (项目台账) from a day on. The ledger itself has only the current
// ones, and the monthly report needs those of a month's end.
type ProjectReading struct {
	ProjectID string `gorm:"primaryKey"`
	ID        string `gorm:"primaryKey"`
	OnDate    quantity.Date
	Zone      string
	Total     quantity.Fen
	Works     []WorkDone `gorm:"serializer:json"`
	// SetsProgress is false if WorksDone and Paid were not changed in the ledger. They may then be a progress report's,
	// which has its own date and can be corrected.
	SetsProgress bool
	WorksDone    int  // 形象进度, in hundredths of a percent
	Paid         *int // 支付进度, in hundredths of a percent; nil if it was not entered
}

// WorkDone is the completed quantity (完成量) of a work item, in hundredths of its unit.
type WorkDone struct {
	Item string `json:"item"`
	Unit string `json:"unit"`
	Done int64  `json:"done"`
}

// ZoneReading is the shared budget of a renewal zone (片区) from a day on, with the payment progress entered for it.
type ZoneReading struct {
	StreetCode string        `gorm:"primaryKey"`
	Zone       string        `gorm:"primaryKey"`
	OnDate     quantity.Date `gorm:"primaryKey"`
	Total      quantity.Fen
	Paid       *int
}
