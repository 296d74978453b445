package evidence

import (
	"slices"

	"gongdi/model/rule/vote"
)

// rerankedFeature is a feature name for the "requires" list of a poll's signed result. It says that some ballot version
// is a vote.Rerank, which earlier verifiers cannot replay.
const rerankedFeature = "reranked"

// requireReranked adds rerankedFeature to the result's requirements if one of the ballot versions needs it.
func (s *Sealed) requireReranked(lines []BallotLine) {
	if slices.ContainsFunc(lines, func(l BallotLine) bool { return l.Word == vote.Rerank }) {
		s.Requires = append(s.Requires, rerankedFeature)
	}
}

const rerankedExplanation = `
回答的人原来不是业主

ballots.jsonl 中 word 为 rerank 的一行，把 confirms 所指那一版的 relation 改为本行的，再从头推算。因此改为 tenant 的手机票，` +
	`不论先后，都让位于业主的回答。result.json 的 requires 因此列有 reranked。
`
