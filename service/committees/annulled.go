package committees

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
)

const bodiesElectedBy = `SELECT name FROM resident_bodies WHERE estate_id = @estate
AND (ended_on = '' OR ended_on > @today) AND (motion_id = @motion
OR id IN (SELECT body_id FROM body_members WHERE estate_id = @estate AND motion_id = @motion AND left_on = ''))
ORDER BY id`

// ReviewElection adds a task for the street office for each residents' body that has not ended and that was formed by,
// or has members from, the annulled election m.
func ReviewElection(r *endings.Run, m *model.Motion) error {
	var names []string
	args := map[string]any{"estate": m.EstateID, "motion": m.ID, "today": quantity.DateOf(r.Now)}
	if err := r.Tx.Raw(bodiesElectedBy, args).Scan(&names).Error; err != nil {
		return fmt.Errorf("find the bodies that motion %s elected: %w", m.ID, err)
	}
	for _, name := range names {
		err := r.AddTask("“"+name+"”有成员由这次选举产生，请决定是否终止其任职、重新选举", "/estates/"+m.EstateID+"/committee")
		if err != nil {
			return err
		}
	}
	return nil
}

// readAnnulments loads the annulments of the elections behind the bodies and members into r.annulments, and marks the
// members whose election was annulled.
func (r *records) readAnnulments(tx *gorm.DB) error {
	elections := map[string]*model.Annulment{}
	for i := range r.bodies {
		elections[r.bodies[i].MotionID] = nil
	}
	for i := range r.members {
		elections[r.members[i].MotionID] = nil
	}
	delete(elections, "")
	for id := range elections {
		m, err := motion.Read(tx, id)
		if err != nil {
			return err
		}
		elections[id] = m.Annulment()
	}
	for i := range r.members {
		r.members[i].annulled = elections[r.members[i].MotionID] != nil
	}
	r.annulments = elections
	return nil
}
