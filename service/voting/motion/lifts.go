package motion

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// VotedLift is the version of a lift plan that a motion, or one of its options, puts to the vote.
type VotedLift struct {
	MotionID string
	Option   string // The option's code; empty for a yes/no question.
	Version  model.LiftPlanVersion
	Shares   []model.LiftShare
	Outdated bool // True if the plan has since been changed, withdrawn or linked to another vote.
}

// FindLifts returns the lift plans on which one motion, or one motion of an owners' assembly, decides.
type FindLifts func(db *gorm.DB, question *model.Motion) ([]VotedLift, error)

// ListLifts returns the lift plans on which a vote decides. For an owners' assembly (业主大会) it covers all its motions.
// It skips any motion whose subject is not "lift".
func (s *Base) ListLifts(db *gorm.DB, m *model.Motion) (all []VotedLift, _ error) {
	for _, q := range m.Motions() {
		if q.Subject != "lift" {
			continue
		}
		found, err := s.Lifts(db, q)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// BallotLift is the description of a lift plan on one voter's ballot, including that voter's share of the cost.
type BallotLift struct {
	MotionID string       `json:"motion_id" doc:"the id of the motion; in an assembly, the id of the individual motion"`
	Option   string       `json:"option,omitempty" doc:"the code of the option that names the plan"`
	PlanID   string       `json:"plan_id"`
	Title    string       `json:"title"`
	Version  int          `json:"version" doc:"the version of the lift plan that is voted on"`
	Outdated bool         `json:"outdated" doc:"true if the plan has since been changed, withdrawn or linked to another vote"`
	Cost     quantity.Fen `json:"cost_fen"`
	ToShare  quantity.Fen `json:"to_share_fen"`
	Share    quantity.Fen `json:"share_fen" doc:"the total share of the cost for the voter's homes, in fen"`
	Homes    int          `json:"homes" doc:"the number of the voter's homes that the plan lists"`

	Compensation quantity.Fen `json:"compensation_fen,omitempty" doc:"the compensation that the voter's homes receive, in fen" example:"1000000"`
	Advance      quantity.Fen `json:"back_fen,omitempty" doc:"the part of the subsidy that the voter's homes pay on top of share_fen, and get back when the subsidy arrives" example:"1960800"`
	SharesHidden bool         `json:"shares_hidden,omitempty" doc:"true if the shares are hidden because the caller is a tenant; share_fen is then 0, whatever the home pays" example:"true"`

	AdvancedBy model.Advancer `json:"advanced_by,omitempty" enum:"@lift_advancer" example:"homes" doc:"who advances the subsidy, if the plan has one and says so"`

	Place    string   `json:"place,omitempty" doc:"the location of the lift"`
	Size     string   `json:"size,omitempty" doc:"the size of the shaft and the car, and the lift's stops"`
	Drawings []string `json:"drawing_ids,omitempty" doc:"the ids of the drawings of the plan version that is voted on"`
}

// LiftsOnBallot returns the lift plans to show on the ballot of the voter with the given homes, with those homes'
// shares of the cost. One yes/no question may cover the lifts of several stairwells. A voter with homes in some of
// those stairwells then sees only their plans.
func LiftsOnBallot(lifts []VotedLift, homes map[string]bool) (shown []BallotLift) {
	all, concerned := make([]BallotLift, len(lifts)), map[string]bool{}
	for i, l := range lifts {
		v := &l.Version
		all[i] = BallotLift{MotionID: l.MotionID, Option: l.Option, PlanID: v.PlanID, Title: v.Title,
			Version: v.Version, Outdated: l.Outdated, Cost: v.Terms.Bill.Cost, ToShare: v.ToShare,
			Place: v.Terms.Works.Place, Size: v.Terms.Works.Size, Drawings: v.Terms.DrawingIDs}
		if v.Subsidy > 0 {
			all[i].AdvancedBy = v.Terms.AdvancedBy
		}
		for _, s := range l.Shares {
			if homes[s.PropertyID] {
				all[i].Share += s.Fen
				all[i].Advance += s.Advance
				all[i].Compensation += s.Compensation
				all[i].Homes++
				concerned[l.MotionID] = true
			}
		}
	}
	return slicex.Filter(all, func(l BallotLift) bool { return l.Homes > 0 || l.Option != "" || !concerned[l.MotionID] })
}

// HideShare clears the share and compensation of the voter's homes, and sets SharesHidden.
func (l *BallotLift) HideShare() {
	l.Share = 0
	l.Advance = 0
	l.Compensation = 0
	l.SharesHidden = true
}

var advancerWords = map[model.Advancer]string{
	model.AdvancedByHomes: "补贴到账以前由各户垫付。", model.AdvancedByFirm: "补贴到账以前由施工单位垫付。"}

// DescribePlan returns the Chinese sentence with the plan's title and cost that is printed on paper ballots.
func (l BallotLift) DescribePlan() string {
	return fmt.Sprintf("“%s”（第 %d 版）：总价 %s 元，各户共出 %s 元。", l.Title, l.Version, l.Cost, l.ToShare) +
		advancerWords[l.AdvancedBy]
}

// DescribeShare returns the Chinese sentence with the voter's share of the cost that is printed on paper ballots.
func (l BallotLift) DescribeShare() string {
	given := ""
	if l.Compensation > 0 {
		given = fmt.Sprintf("，获得补偿 %s 元", l.Compensation)
	}
	payer := "本户"
	if l.Homes > 1 {
		payer = fmt.Sprintf("本户 %d 套房屋共", l.Homes)
	}
	switch {
	case l.Advance > 0:
		return fmt.Sprintf("%s先交 %s 元，补贴到了退回 %s 元，最后实出 %s 元%s。", payer, l.Share+l.Advance, l.Advance, l.Share, given)
	case l.Share == 0:
		return "本户不出资" + given + "。"
	}
	return fmt.Sprintf("%s出资 %s 元%s。", payer, l.Share, given)
}
