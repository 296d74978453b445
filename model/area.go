// Package model says what the office's things are: areas and estates, people
// and staff, motions, rolls and ballots, the states they go through, and who
// may do what. It holds no queries and knows no JSON.
package model

import (
	"strings"
	"time"
)

// AreaType is a level of the administrative division.
type AreaType string

// The levels that the product knows.
const (
	County    AreaType = "county"    // 县
	Street    AreaType = "street"    // 街道
	Community AreaType = "community" // 社区
)

// Area is a part of the administrative division (行政区划), named by its
// statistical code: six digits a county, nine a street, twelve a community.
// A code's prefix is the area above it.
type Area struct {
	Code      string `gorm:"primaryKey"`
	Name      string
	Type      AreaType
	Parent    string
	Telephone string // whom residents call; may be empty
	Address   string // where residents come in person; may be empty
	Hours     string // when the office is open; may be empty
	CreatedAt time.Time
	// AddedLater tells the streets that were added from the one that the installation began with.
	AddedLater bool
}

// AreaSetting is one setting of a street, or with an empty area of the county. Its content is JSON.
type AreaSetting struct {
	AreaCode string `gorm:"primaryKey"`
	Kind     string `gorm:"primaryKey"`
	Code     string `gorm:"primaryKey"`
	Content  string
}

// offices are, after the name of their area, who calls owners together where
// they have no committee of their own, and in whose name papers go out.
var offices = map[AreaType]string{County: "推进老旧小区改造工作组办公室", Street: "办事处", Community: "居民委员会"}

// Office is the office of an area by its name: 石岭社区居民委员会.
func (a *Area) Office() string {
	switch {
	case a.Type == Street && (strings.HasSuffix(a.Name, "镇") || strings.HasSuffix(a.Name, "乡")):
		return a.Name + "人民政府"
	case a.Type == Street && strings.HasSuffix(a.Name, offices[Street]):
		return a.Name
	}
	return a.Name + offices[a.Type]
}

// Within reports whether an area code lies in, or is, another one.
func Within(code, outer string) bool { return outer != "" && strings.HasPrefix(code, outer) }

// StreetOf is the street that a community's or street's code belongs to, and
// nothing for a county.
func StreetOf(code string) string {
	if len(code) < 9 {
		return ""
	}
	return code[:9]
}

// AddressWithHours returns where the office is and, if known, when it is open.
func (a *Area) AddressWithHours() string {
	if a.Address == "" || a.Hours == "" {
		return a.Address
	}
	return a.Address + "（" + a.Hours + "）"
}
