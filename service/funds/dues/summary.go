package dues

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

// Summary is a collection (筹资) with its homes and totals.
type Summary struct {
	model.Collection
	ScopeLabel string
	Homes      []AskedHome
	Progress   collect.Progress
	Left       quantity.Fen // the money that the collection still holds
	RefundDue  quantity.Fen
	Claim      quantity.Fen
	HomeCount  int // the number of homes in the whole collection, even if Homes holds only some
}

const scopeLabel = `SELECT CONCAT(e.name, COALESCE(b.label, ''), COALESCE(u.label, '')) FROM estates e
LEFT JOIN units u ON u.id = ? LEFT JOIN buildings b ON b.id = COALESCE(u.building_id, ?) WHERE e.id = ?`

// Summarize returns the totals of a fundraising collection (筹资) over its homes, with the name of the estate, building
// or stairwell that it covers. account is nil for a draft, and if only some homes are given.
func Summarize(db *gorm.DB, c *model.Collection, homes []AskedHome, account *Account) (*Summary, error) {
	v := &Summary{Collection: *c, Homes: homes, HomeCount: len(homes)}
	for i := range homes {
		v.Progress.Add(homes[i].Dues())
		v.RefundDue += homes[i].RefundDue
		v.Claim += homes[i].Claim
	}
	if account != nil {
		v.Left = account.SumLeft()
		v.Progress.Takings = collect.Takings{} // A retired home is not listed, but its money came and went back.
		for _, ofHome := range account.ByPledge {
			v.Progress.Takings = v.Progress.Takings.Plus(SumPayments(ofHome).Takings)
		}
	}
	if err := db.Raw(scopeLabel, c.ScopeID, c.ScopeID, c.EstateID).Scan(&v.ScopeLabel).Error; err != nil {
		return nil, fmt.Errorf("name scope %s: %w", c.ScopeID, err)
	}
	return v, nil
}

// DescribePublicProgress returns a Chinese description of a collection's progress for residents. It leaves out the
// total that is asked for, which would reveal exemptions.
func (v *Summary) DescribePublicProgress() string {
	text := collect.Dues{Takings: v.Progress.Takings}.DescribeReceived()
	switch tenths, shown := v.Progress.PublicTenths(v.HomeCount); {
	case shown && tenths == 0:
		text += "，不到一成"
	case shown:
		text += fmt.Sprintf("，有%c成了", []rune("一二三四五六七八九")[tenths-1])
	}
	switch {
	case v.Target == 0:
		return text
	// Saying that such a high target is met would reveal that the missing money is exempt.
	case v.Target > collect.Whole*9/10:
		return text + "；目标是" + quantity.BasisPoints(v.Target).String()
	}
	return text + v.describeTarget()
}

func (v *Summary) describeTarget() string {
	switch {
	case v.Target == 0:
		return ""
	case v.Progress.Meets(v.Target):
		return "；已达到" + quantity.BasisPoints(v.Target).String() + "的目标"
	}
	return "；还没达到" + quantity.BasisPoints(v.Target).String() + "的目标"
}

// DescribeProgress returns a Chinese description of a collection's progress for staff, with exact figures.
func (v *Summary) DescribeProgress() string {
	p := v.Progress
	return fmt.Sprintf("%s，出资率%s，%d户中%d户交齐%s", p.Describe(), quantity.BasisPoints(p.Share()).String(),
		p.HomesAsked, p.HomesPaid, v.describeTarget())
}
