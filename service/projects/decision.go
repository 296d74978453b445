package projects

import (
	"fmt"
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/support/endings"
)

// projectsPastStep selects the projects that completed a step since some time. Works that a department has recorded as
// started complete no step, so they count for the design until it is completed.
const projectsPastStep = `SELECT p.id, p.name FROM projects p
LEFT JOIN project_steps s ON s.project_id = p.id AND s.step = @step WHERE p.estate_id = @estate
AND (s.done_at >= @since OR s.step IS NULL AND @step = 'design' AND p.stopped_on = '' AND p.origin <> 'imported'
AND EXISTS (SELECT 1 FROM project_dates d WHERE d.project_id = p.id AND d.milestone = 'started' AND d.actual <> ''))
ORDER BY p.id`

// ReviewDecision adds review tasks for the street office when an estate-wide vote is no longer in force, as after an
// annulment. For a vote on property management, it adds one task. For a willingness poll or a vote on the renewal
// scheme, it adds a task for each project that may have relied on the vote, because it completed the corresponding step
// after the vote was sealed (封存).
func ReviewDecision(r *endings.Run, m *model.Motion) error {
	step := project.Design
	switch {
	case m.ScopeType != model.ScopeEstate || m.OtherMatter:
		return nil
	case !m.IsOwnersVote():
		step = project.Survey
	case slices.Contains(ManagementSubjects, m.Subject):
		return r.AddTask("“"+m.Title+"”涉及小区的管理方式，请核查物业服务合同和登记的内容", "/estates/"+m.EstateID)
	case m.Subject != schemeSubject:
		return nil
	}
	return reviewSteps(r, step, m.SealedAt)
}

// reviewSteps gives the street office a task for each of the estate's projects that completed the given step at or
// after the time since. The task is to decide whether to continue the project, vote again or terminate it.
func reviewSteps(r *endings.Run, step project.Step, since *time.Time) error {
	var rows []struct{ ID, Name string }
	args := map[string]any{"estate": r.EstateID, "step": step, "since": since}
	if err := r.Tx.Raw(projectsPastStep, args).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find the projects that rest on %s: %w", r.SubjectID, err)
	}
	for _, p := range rows {
		text := fmt.Sprintf("项目“%s”已经%s，请决定继续、重新表决还是终止", p.Name, project.ConfirmWords[step])
		if err := r.AddTask(text, project.Link(r.EstateID, p.ID)); err != nil {
			return err
		}
	}
	return nil
}
