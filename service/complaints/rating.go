package complaints

import (
	"cmp"
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
)

// satisfiedStars is the lowest rating that counts as satisfied.
const satisfiedStars = 4

// setRating stores a resident's rating (评价) on the case, replacing any earlier rating. The argument department is the
// department that answered the case, and the rating counts towards its statistics.
func (d *runningStep) setRating(department string) {
	c := d.c
	c.Stars = d.act.Stars
	c.Resolved = d.act.Resolved
	c.RatedAt = &d.at
	c.RatingWords = d.Vault.Encrypt(ratingWords, d.act.Words)
	c.RatedDepartment = department
}

// awaitRatings reopens the rating of a case, so that its reporter and the neighbours who joined it (我也遇到) can rate its
// next answer. Until they do, their last rating counts.
func (d *runningStep) awaitRatings() error {
	c := d.c
	if c.HasRating() {
		c.RatedDepartment = cmp.Or(c.RatedDepartment, c.DepartmentCode) // 0.3.0 and earlier did not store it
	}
	c.RatedAt = nil
	c.CallBack = model.NotCalledBack
	return store.Exec(d.tx, "await new ratings of case "+c.ID,
		"UPDATE complaint_joins SET rated_at = NULL WHERE complaint_id = ?", c.ID)
}

// describeOutcome returns in Chinese whether a case is resolved or, of a concern about a lift, whether its answer is
// accepted.
func describeOutcome(c *model.Complaint, resolved bool) string {
	if c.LiftPlanID != "" {
		return map[bool]string{true: "接受答复", false: "不接受答复"}[resolved]
	}
	return map[bool]string{true: "已解决", false: "未解决"}[resolved]
}

// ratingOf formats a resident's rating of a case as Chinese text: its outcome, and the stars if any were given.
func ratingOf(c *model.Complaint, stars int, resolved bool) string {
	words := describeOutcome(c, resolved)
	if stars == 0 {
		return words
	}
	return fmt.Sprintf("%d星，%s", stars, words)
}
