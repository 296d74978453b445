package model

import "time"

// Occupancy says who lives in a home (居住情况). It has no bearing on who votes.
type Occupancy string

// The ways in which a home can be occupied: by its owner, by a tenant or by nobody. The empty value means unknown.
const (
	OccupancyUnknown Occupancy = ""
	OccupancyOwner   Occupancy = "owner_occupied" // 自住
	OccupancyLet     Occupancy = "let"            // 出租
	OccupancyEmpty   Occupancy = "empty"          // 空置
)

// IsAbsent reports whether the owners are known to live elsewhere.
func (o Occupancy) IsAbsent() bool { return o == OccupancyLet || o == OccupancyEmpty }

// WrongNumber records that a phone number does not reach an owner. It applies while the owners' list has that number
// for that owner.
type WrongNumber struct {
	OwnerID    string `gorm:"primaryKey"`
	PhoneIndex string `gorm:"primaryKey"`
	At         time.Time
	Reopened   string // the bindings that went back for verification, as JSON
}

// SmsRefusal says that the holder of a number wants no SMS, about any home.
type SmsRefusal struct {
	PhoneIndex string `gorm:"primaryKey"`
	ResidentID string // the resident who refused in the app; empty if staff recorded the refusal
	At         time.Time
}
