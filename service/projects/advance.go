package projects

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting"
)

// isOffice reports whether the caller works for the street or a community, whose acts alone complete steps.
func isOffice(caller model.Caller) bool {
	return caller.Role == model.RoleStreet || caller.Role == model.RoleCommunity
}

// FollowAct does what is due after an act that concerns an estate's renewal, in that act's transaction. It opens the
// project, copies passed schemes into its ledger entry, and completes steps; see project.Progress.ListDue. What is due
// follows from the stored facts alone, so the order of the acts does not matter.
//
// When the clock has sealed a vote, the caller is identity.Console, and only the schemes are copied.
func (s *Service) FollowAct(ctx context.Context, tx *gorm.DB, caller model.Caller, estateID string) error {
	if !isOffice(caller) && caller != identity.Console {
		return nil
	}
	if err := s.DB.LockRows(tx, "estates", "id = ?", estateID); err != nil {
		return err
	}
	views, err := s.readProjects(tx, "p.estate_id = ?", estateID)
	if err != nil {
		return err
	}
	if len(views) == 0 {
		return ignoreBrokenResult(s.openIfDue(ctx, tx, caller, estateID))
	}
	followed := slices.MaxFunc(views, func(a, b View) int { return compareToFollow(&a, &b) })
	return s.advance(ctx, tx, caller, followed.ID)
}

// ignoreBrokenResult lets an act succeed although one of the estate's signed results fails its check. Nothing is due on
// such a result, and the estate's page reports it.
func ignoreBrokenResult(err error) error {
	if errors.Is(err, voting.ErrResultBroken) {
		return nil
	}
	return err
}

// openIfDue opens a project in this year's batch if one is due. The estate must be locked, and have no project.
func (s *Service) openIfDue(ctx context.Context, tx *gorm.DB, caller model.Caller, estateID string) error {
	estate, err := readEstate(tx, estateID)
	if err != nil || estate.RetiredAt != nil || !isOffice(caller) {
		return err
	}
	e := Entry{Project: model.Project{EstateID: estateID, BatchYear: s.thisYear(), Origin: model.ProjectAutomatic}}
	progress, err := s.readProgress(tx, &View{Entry: e})
	if err != nil || !progress.IsProjectDue() {
		return err
	}
	if _, err := s.copySchemes(ctx, tx, &e); err != nil {
		return err
	}
	if err := s.createProject(ctx, tx, caller, &e); err != nil {
		return err
	}
	v, err := s.readView(tx, e.ID)
	if err != nil {
		return err
	}
	done, err := s.completeDue(ctx, tx, caller, v, project.Steps)
	if err != nil {
		return err
	}
	return s.tellStreet(tx, v, fmt.Sprintf("已自动立项，列入%d年计划，年份可以在台账中修改。", v.BatchYear), done)
}

// advance copies passed schemes into a project's ledger entry, and completes the steps that are due.
func (s *Service) advance(ctx context.Context, tx *gorm.DB, caller model.Caller, id string) error {
	if !isOffice(caller) && caller != identity.Console {
		return nil
	}
	return s.advanceThrough(ctx, tx, caller, id, project.Steps)
}

// advanceThrough is like advance for any caller, but completes no step except the given ones.
func (s *Service) advanceThrough(ctx context.Context, tx *gorm.DB, caller model.Caller, id string,
	steps []project.Step) error {
	v, err := s.lockView(tx, id)
	if errors.Is(err, ErrStopped) {
		return nil
	}
	if err != nil || v.CurrentStep() == "" {
		return err
	}
	if v, err = s.followSchemes(ctx, tx, caller, v); err != nil || caller == identity.Console {
		return ignoreBrokenResult(err)
	}
	done, err := s.completeDue(ctx, tx, caller, v, steps)
	if err != nil || len(done) == 0 {
		return ignoreBrokenResult(err)
	}
	return s.tellStreet(tx, v, "", done)
}

// advanceAndRead is like advance, and returns the project afterwards.
func (s *Service) advanceAndRead(ctx context.Context, tx *gorm.DB, caller model.Caller, id string) (*View, error) {
	if err := s.advance(ctx, tx, caller, id); err != nil {
		return nil, err
	}
	return s.readView(tx, id)
}

// completeDue completes those of the given steps that are due in a locked project, and returns them.
func (s *Service) completeDue(ctx context.Context, tx *gorm.DB, caller model.Caller, v *View,
	steps []project.Step) ([]project.Step, error) {
	progress, err := s.readProgress(tx, v)
	if err != nil {
		return nil, err
	}
	due := slicex.Filter(progress.ListDue(), func(step project.Step) bool { return slices.Contains(steps, step) })
	for _, step := range due {
		row := model.ProjectStep{ProjectID: v.ID, Step: step, StaffID: caller.ID, DoneAt: s.Now(),
			Lacked: []project.Gap{}, IsAutomatic: true}
		if err := s.recordStep(ctx, tx, caller, &v.Project, &row); err != nil {
			return nil, err
		}
	}
	return due, nil
}

// tellStreet sends the street one message for all that an act has done. The text begins with opening, if any.
func (s *Service) tellStreet(tx *gorm.DB, v *View, opening string, done []project.Step) error {
	text := v.Estate + "：" + opening
	if len(done) > 0 {
		names := slicex.Map(done, func(step project.Step) string { return "“" + project.StepStageNames[step] + "”" })
		text += strings.Join(names, "") + "的条件齐备，已自动完成。有误的，可以写明理由退回。"
	}
	return messages.NotifyDesks(tx, []string{model.StreetDepartment}, v.AreaCode, messages.Notification{
		Kind: "office_project_advanced", AboutType: "project", AboutID: v.ID, PushText: "小区改造有新进展", Text: text,
	}, s.Now())
}

// setSentBack stores which of a project's steps were sent back and await the street.
func setSentBack(tx *gorm.DB, projectID string, steps []project.Step) error {
	return updateColumns(tx, &model.Project{ID: projectID, SentBack: steps}, "sent_back")
}

func updateColumns(tx *gorm.DB, p *model.Project, columns ...string) error {
	if err := tx.Model(p).Select(columns).UpdateColumns(p).Error; err != nil {
		return fmt.Errorf("update %s of project %s: %w", strings.Join(columns, ", "), p.ID, err)
	}
	return nil
}
