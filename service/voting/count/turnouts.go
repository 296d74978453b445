package count

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

const (
	turnoutsOfVotes = `SELECT motion_id, COUNT(*) AS heads, SUM(area) AS area FROM roll_voters
WHERE motion_id IN ? AND choice IN ('agree', 'oppose', 'abstain') GROUP BY motion_id`
	// papersOfAssemblies selects the counted ballots in owners' assemblies (业主大会) on which the answer to some question
	// is invalid, for example because it is unclear. Only a paper ballot can have such an answer.
	papersOfAssemblies = `SELECT v.motion_id, v.area, b.marks FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id IN ? AND v.choice IN ('agree', 'oppose', 'abstain') AND v.channel <> 'online'
AND b.marks LIKE '%invalid%'`
)

type voteTurnout struct {
	MotionID string
	vote.Count
}

type markedPaper struct {
	MotionID string
	Area     quantity.Area
	Marks    []vote.Mark `gorm:"serializer:json"`
}

// ReadTurnouts returns the turnout of each of the given running motions, keyed by motion id. A motion may be one of
// several in an owners' assembly (业主大会). The turnout is counted in the same way as in the motion's tally. It runs two
// SQL statements.
func ReadTurnouts(db *gorm.DB, motions []*model.Motion) (map[string]vote.Count, error) {
	var voteIDs, assemblyIDs []string
	for _, m := range motions {
		voteIDs = append(voteIDs, m.VoteID())
		if m.AssemblyID != "" {
			assemblyIDs = append(assemblyIDs, m.AssemblyID)
		}
	}
	var rows []voteTurnout
	if err := db.Raw(turnoutsOfVotes, voteIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the turnout of running votes: %w", err)
	}
	var papers []markedPaper
	if err := db.Raw(papersOfAssemblies, assemblyIDs).Scan(&papers).Error; err != nil {
		return nil, fmt.Errorf("find the spoiled questions of running assemblies: %w", err)
	}
	ofVote := slicex.ToMap(rows, func(row voteTurnout) (string, vote.Count) { return row.MotionID, row.Count })
	papersOf := slicex.GroupBy(papers, func(p markedPaper) string { return p.MotionID })
	turnouts := make(map[string]vote.Count, len(motions))
	for _, m := range motions {
		turnout := ofVote[m.VoteID()]
		for _, paper := range papersOf[m.VoteID()] {
			if vote.MarkOn(m.ID, vote.Abstain, paper.Marks).Choice == vote.Invalid {
				turnout = turnout.Sub(vote.Count{Heads: 1, Area: paper.Area})
			}
		}
		turnouts[m.ID] = turnout
	}
	return turnouts, nil
}
