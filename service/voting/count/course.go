package count

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Day is the cumulative turnout at the end of one day.
type Day struct {
	Date          quantity.Date
	Participating vote.Count
}

// JoinFirstBallot is the SQL join that adds to each participating voter (alias v) the voter's first valid ballot
// version that was not retracted (alias b).
const JoinFirstBallot = `
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = COALESCE(
(SELECT MIN(f.version) FROM ballots f WHERE f.motion_id = v.motion_id AND f.voter_id = v.id
AND f.version < v.current_version AND f.word = '' AND f.confirms = 0 AND f.choice IN ('agree', 'oppose', 'abstain')
AND NOT EXISTS (SELECT 1 FROM ballots r WHERE r.motion_id = f.motion_id AND r.voter_id = f.voter_id
AND r.word = 'retract' AND r.confirms = f.version)), v.current_version)
AND v.choice IN ('agree', 'oppose', 'abstain')`

const firstBallots = "SELECT v.area, b.cast_at FROM roll_voters v" + JoinFirstBallot + " WHERE v.motion_id = ?"

// ReadDailyTurnout returns a vote's cumulative turnout for each day since it opened. The series ends today, on the
// closing day or on the day the result became final (封存), whichever is first. It is extended if paper ballots were
// entered later, so that its last value equals the tally. A voter counts from the day on which their first valid ballot
// was recorded, even if they change their choice later.
func ReadDailyTurnout(db *gorm.DB, m *model.Motion, now time.Time) ([]Day, error) {
	type arrival struct {
		area quantity.Area
		at   time.Time
	}
	var arrivals []*arrival
	err := store.RunQueries(db, store.Query{SQL: firstBallots, Args: []any{m.ID},
		NextRow: store.AppendTo(&arrivals, func(a *arrival) []any { return []any{&a.area, &a.at} })})
	if err != nil {
		return nil, fmt.Errorf("read the course of motion %s: %w", m.ID, err)
	}
	first := quantity.DateOf(m.OpensAt)
	last := min(quantity.DateOf(now), quantity.DateOf(m.ClosesAt))
	if m.SealedAt != nil {
		last = min(last, quantity.DateOf(*m.SealedAt))
	}
	added := map[quantity.Date]vote.Count{}
	for _, a := range arrivals {
		date := quantity.DateOf(a.at)
		added[date] = added[date].Add(vote.Count{Heads: 1, Area: a.area})
		first = min(first, date)
		last = max(last, date)
	}
	var days []Day
	var sum vote.Count
	for date := first; date <= last; date = date.AddDays(1) {
		sum = sum.Add(added[date])
		days = append(days, Day{Date: date, Participating: sum})
	}
	return days, nil
}
