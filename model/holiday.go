package model

import "gongdi/model/quantity"

// Holiday is a day listed in the State Council's yearly holiday schedule (节假日安排): a holiday, or a working weekend day
// (调休上班).
type Holiday struct {
	Day        quantity.Date `gorm:"primaryKey"`
	NoticeYear int
	Name       string
	Off        bool
}
