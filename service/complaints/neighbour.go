package complaints

import (
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
)

// visibleToNeighbour is the SQL condition under which a resident who joined another's case (我也遇到) may see it. Its
// aliases are complaints c and complaint_joins j, and its parameter is the current time. The resident must still have a
// home in the estate. Failing that, they must have a merged case (并案) of their own, and either that case is in the same
// estate or a merge made them join. Disputes between neighbours are excluded.
const visibleToNeighbour = `c.category_code <> 'dispute' AND (EXISTS (SELECT 1 FROM ` + registry.ActiveBindings +
	` b WHERE b.resident_id = j.resident_id AND b.estate_id = c.estate_id)
OR EXISTS (SELECT 1 FROM complaints m WHERE m.resident_id = j.resident_id AND +m.status = 'merged'
AND (m.estate_id = c.estate_id OR j.origin = 'merge')))`

const joinsOf = "SELECT j.* FROM complaint_joins j JOIN complaints c ON c.id = j.complaint_id WHERE c.id = ? AND " +
	visibleToNeighbour

// joinOf returns the record that the calling resident has joined the case c, which a neighbour reported. It returns
// fault.ErrNotFound if the caller has not joined the case, or may no longer see it.
func joinOf(tx *gorm.DB, c *model.Complaint, caller model.Caller, now time.Time) (*model.ComplaintJoin, error) {
	return store.One[model.ComplaintJoin](tx, "who joined case "+c.ID, joinsOf+" AND j.resident_id = ?",
		c.ID, now, caller.ID)
}

// neighboursOf returns the IDs of the residents who joined a case and may still see it.
func neighboursOf(tx *gorm.DB, c *model.Complaint, now time.Time) ([]string, error) {
	rows, err := store.All[model.ComplaintJoin](tx, "who joined case "+c.ID, joinsOf+" ORDER BY j.resident_id", c.ID, now)
	return slicex.Map(rows, func(j model.ComplaintJoin) string { return j.ResidentID }), err
}

// asksNeighbour reports whether a case awaits the rating of a neighbour who joined it. That is so from the answer until
// the case is archived or open again, unless the neighbour has rated.
func asksNeighbour(status complaint.State, j *model.ComplaintJoin) bool {
	return j.RatedAt == nil && slices.Contains([]complaint.State{complaint.Answered, complaint.NotRated, complaint.Rated,
		complaint.CalledBack}, status)
}

// listNeighbourSteps returns the steps that a neighbour who joined a case may take now.
func listNeighbourSteps(status complaint.State, j *model.ComplaintJoin) []complaint.Step {
	if asksNeighbour(status, j) {
		return []complaint.Step{complaint.Rate}
	}
	return []complaint.Step{}
}

func (d *runningStep) mayRate() error {
	return d.checkAllowed(listNeighbourSteps(d.c.Status, d.joined))
}

// rateAsNeighbour stores a rating of a case's answer by a neighbour who reported the same problem (我也遇到). It does not
// change the case's status, because the case belongs to its original reporter.
func (d *runningStep) rateAsNeighbour() error {
	if err := d.mayRate(); err != nil {
		return err
	}
	if err := d.rateJoined(d.c); err != nil {
		return err
	}
	step := &model.ComplaintStep{Step: complaint.Rate,
		Detail: "也遇到的邻居：" + ratingOf(d.c, d.act.Stars, d.act.Resolved)}
	return d.insertStep(d.tx, d.caller, d.c, step, d.act.Words)
}

// rateJoined stores the caller's rating of somebody else's case that the caller joined (我也遇到), in complaint_joins.
func (d *runningStep) rateJoined(c *model.Complaint) error {
	const rate = `UPDATE complaint_joins SET stars = ?, resolved = ?, rating_words = ?, rated_at = ?
WHERE complaint_id = ? AND resident_id = ?`
	return store.Exec(d.tx, "rate case "+c.ID, rate, d.act.Stars, d.act.Resolved,
		d.Vault.Encrypt(ratingWords, d.act.Words), d.at, c.ID, d.caller.ID)
}

// privateSteps are the case steps that concern only the reporter and the office.
var privateSteps = []complaint.Step{complaint.Rate, model.StepMessage, model.StepSplit}
