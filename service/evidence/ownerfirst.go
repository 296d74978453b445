package evidence

import (
	"slices"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// ownerFirstFeature is a feature name for the "requires" list of a poll's signed result. It says that some ballot
// version has Version.Outranks, which earlier verifiers would replay as a conflict.
const ownerFirstFeature = "owner_first"

// requireOwnerFirst adds ownerFirstFeature to the result's requirements if one of the ballot versions needs it.
func (s *Sealed) requireOwnerFirst(lines []BallotLine) {
	if slices.ContainsFunc(lines, func(l BallotLine) bool { return l.Outranks }) {
		s.Requires = append(s.Requires, ownerFirstFeature)
	}
}

// MayOutrank reports whether the version is an owner's valid paper ballot, the only kind that may have Outranks set.
func (v Version) MayOutrank() bool {
	return v.isPaper() && v.Relation == model.RelationOwner && v.Choice != vote.Invalid
}

const ownerFirstExplanation = `
业主的回答优先

意愿征询中，业主的回答优先于承租人、家人的回答。ballots.jsonl 中写有 outranks 的一行是业主的纸质票：当时计入的若是 relation 为 tenant 或 family 的手机票，` +
	`这张票直接取代它，不必等业主确认。其摘要在最后另有 outranks 一个字段，内容为 true。result.json 的 requires 因此列有 owner_first。
`
