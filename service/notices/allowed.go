package notices

import (
	"cmp"
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// Allowed returns the names of the actions that the caller may take on a notice now, such as "publish". Most actions
// require the notice to be in the caller's area. The exception is "post", which records that a paper copy was put up on
// site (现场张贴): a community's staff may also do that for the street's notices.
func (s *Service) Allowed(ctx context.Context, caller model.Caller, n *model.Notice) ([]string, error) {
	draft := func() error { return refuseUnlessDraft(n) }
	step := func(name string, refuse func() error) identity.Step {
		return identity.Step{Name: name, Right: model.WriteNotices, Refuse: func() error {
			if err := registry.CheckArea(caller, n.AreaCode); err != nil {
				return err
			}
			return refuse()
		}}
	}
	return identity.Allowed(caller,
		step("edit", func() error { return cmp.Or(draft(), refuseGenerated(n)) }),
		step("discard", draft),
		step("review", func() error { return s.refuseReview(s.DB.Read(ctx), caller, n) }),
		step("publish", func() error { return s.refusePublication(n) }),
		step("revise", func() error { return s.checkRevisable(n) }),
		step("withdraw", func() error { return refuseUnlessPublished(n) }),
		identity.Step{Name: "post", Right: model.ReadNotices, Refuse: func() error { return refuseUnlessShown(n, s.Now()) }},
	)
}

func refuseUnlessDraft(n *model.Notice) error {
	if n.Stage != model.NoticeDraft {
		return ErrNotDraft
	}
	return nil
}

func (s *Service) refusePublication(n *model.Notice) error {
	if n.Stage == model.NoticeDraft && s.NeedsReview(n.Kind) && n.ReviewedBy == "" {
		return ErrReviewMissing
	}
	return refuseUnlessDraft(n)
}

func refuseUnlessPublished(n *model.Notice) error {
	if n.Stage != model.NoticePublished {
		return ErrNotPublished
	}
	return nil
}

func refuseUnlessShown(n *model.Notice, now time.Time) error {
	if !wasShown(n, now) {
		return ErrNotPublished
	}
	return refuseUnlessPublished(n)
}

// refuseReview returns an error unless the caller may review the notice's draft or pending revision. Nobody may review
// a draft that they created, or a revision that they were the last to edit.
func (s *Service) refuseReview(tx *gorm.DB, caller model.Caller, n *model.Notice) error {
	if n.Stage != model.NoticePublished {
		if err := refuseUnlessDraft(n); err != nil {
			return err
		}
		return identity.CheckDifferentPerson(caller, n.CreatedBy, ErrOwnReview)
	}
	r, err := findRevision(tx, n.ID)
	if err != nil {
		return err
	}
	if err := identity.CheckDifferentPerson(caller, r.ProposedBy, ErrOwnReview); err != nil {
		return err
	}
	return s.checkRevisable(n)
}
