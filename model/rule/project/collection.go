package project

import (
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// CodeOpenCollection is the code of the next step that starts collecting the residents' contribution (筹资).
const CodeOpenCollection = "open_collection"

// Share is the total that residents are to contribute to an approved renewal scheme, while published collections (筹资)
// do not cover it yet.
type Share struct {
	SchemeID     string
	Amount       quantity.Fen
	DraftID      string // the draft of its collection
	IsPassedOver bool
}

// owesCollection reports whether an approved scheme asks residents to pay a share that published collections (筹资) do
// not cover yet, and that the office has not deferred.
func (p *Progress) owesCollection() bool { return p.nextOfShares() != nil }

func (p *Progress) nextOfShares() *way.Step {
	i := slices.IndexFunc(p.Shares, func(s Share) bool { return !s.IsPassedOver })
	if i < 0 {
		return nil
	}
	return p.openCollection(p.Shares[i])
}

func (s Share) describe() string {
	return "方案中的居民出资 " + s.Amount.String() + " 元尚未开始筹集"
}

func (p *Progress) openCollection(s Share) *way.Step {
	step := &way.Step{Code: CodeOpenCollection, Title: "筹集居民出资", Detail: s.describe() + "。", Role: way.Community,
		TargetID: s.SchemeID, Button: "发起筹资", Link: "/estates/" + p.EstateID + "?do=new_collection&scheme=" + s.SchemeID}
	if s.DraftID != "" {
		step.Button = "打开筹资草稿"
		step.Link = "/funds/collections/" + s.DraftID
	}
	return step
}

// listUncollected returns a "still missing" item (还缺) for each approved renewal scheme that asks residents for money
// which published collections (筹资) do not cover yet. It returns nothing for a terminated project.
//
// At StageVote it lists only the collections that staff have postponed, because the others come up in turn as the next
// step.
func (p *Progress) listUncollected(stage Stage) []Lack {
	var lacking []Lack
	for _, s := range p.Shares {
		if stage != StageStopped && (s.IsPassedOver || stage != StageVote) {
			lacking = append(lacking, Lack{Code: CodeOpenCollection, Message: s.describe(), Link: p.openCollection(s).Link,
				Stage: StageVote})
		}
	}
	return lacking
}
