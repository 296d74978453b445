package lifts

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/document"
)

// DrawingsOf returns the reference under which the drawings of all of a lift plan's versions are stored.
func DrawingsOf(planID string) model.About { return model.About{Type: "lift_drawing", ID: planID} }

// attachDrawings attaches the caller's uploads to a plan. It accepts pictures and PDFs.
func attachDrawings(tx *gorm.DB, caller model.Caller, planID string, ids []string) error {
	const location = "body.drawing_ids"
	if err := files.Attach(tx, caller, DrawingsOf(planID), ids, location); err != nil {
		return err
	}
	attached, err := files.List(tx, DrawingsOf(planID))
	if slices.ContainsFunc(attached, func(f model.File) bool { return strings.HasPrefix(f.MediaType, "audio/") }) {
		return fault.InvalidField(location, "图纸应为图片或 PDF")
	}
	return err
}

// reviseDrawings returns the drawing ids for a plan's next version, and attaches the files to the plan. If ids is nil,
// it returns the current version's drawings.
func reviseDrawings(tx *gorm.DB, caller model.Caller, p *model.LiftPlan, ids []string) ([]string, error) {
	if ids != nil {
		return ids, attachDrawings(tx, caller, p.ID, ids)
	}
	present, err := readVersionRow(tx, p.ID, p.Version)
	if err != nil {
		return nil, err
	}
	return present.Terms.DrawingIDs, nil
}

// releaseDrawings detaches a lift plan's unused drawing files so that they can be deleted. It keeps the files that a
// version of the plan uses, and those whose ids are in proposed.
func releaseDrawings(tx *gorm.DB, planID string, proposed []string) error {
	versions, err := listAllVersions(tx, planID)
	if err != nil {
		return err
	}
	used := slices.Clone(proposed)
	for i := range versions {
		used = append(used, versions[i].Terms.DrawingIDs...)
	}
	return files.DetachExcept(tx, DrawingsOf(planID), used)
}

// ListVersionsWithDrawing returns the versions of a lift plan that include the given drawing. It returns
// fault.ErrNotFound if none does, such as for a drawing that is only in a proposed revision.
func (s *Service) ListVersionsWithDrawing(ctx context.Context, planID, fileID string) ([]model.LiftPlanVersion, error) {
	versions, err := listAllVersions(s.DB.Read(ctx), planID)
	versions = slices.DeleteFunc(versions, func(v model.LiftPlanVersion) bool {
		return !slices.Contains(v.Terms.DrawingIDs, fileID)
	})
	if err == nil && len(versions) == 0 {
		return nil, fault.ErrNotFound
	}
	return versions, err
}

func listAllVersions(db *gorm.DB, planID string) (versions []model.LiftPlanVersion, _ error) {
	return store.All[model.LiftPlanVersion](db, "the versions of lift plan "+planID,
		"SELECT * FROM lift_plan_versions WHERE plan_id = ?", planID)
}

// FindPublicisedVersion returns the lift plan version that a publicity notice (公示) is about, or nil if there is none.
func (s *Service) FindPublicisedVersion(ctx context.Context, n *model.Notice) (*model.LiftPlanVersion, error) {
	db := s.DB.Read(ctx)
	p, err := findPublicised(db, n)
	if p == nil {
		return nil, err
	}
	v, err := readVersionRow(db, p.ID, n.AboutVersion)
	if errors.Is(err, fault.ErrNotFound) {
		return nil, nil
	}
	return v, err
}

// AddDrawings adds to a printed notice the drawings of the lift plan version that it publicises. Only pictures are
// added; PDFs are only counted.
func (s *Service) AddDrawings(ctx context.Context, from *files.Service, n *model.Notice,
	text *document.NoticeText) error {
	v, err := s.FindPublicisedVersion(ctx, n)
	if v == nil {
		return err
	}
	text.Drawings = len(v.Terms.DrawingIDs)
	for _, id := range v.Terms.DrawingIDs {
		f, content, err := from.Content(ctx, DrawingsOf(v.PlanID), id)
		if err != nil {
			return err
		}
		if !strings.HasPrefix(f.MediaType, "image/") {
			continue
		}
		picture, err := io.ReadAll(content)
		if err != nil {
			return fmt.Errorf("read drawing %s: %w", id, err)
		}
		text.Pictures = append(text.Pictures, picture)
	}
	return nil
}
