package voting

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

var errNotCopyable = fault.New(fault.Conflict, "motion_not_copyable", "只有全小区的、不针对某个方案的单项表决，才能复制到其他小区")

// EstateCopy names one estate and that estate's own motion, after a vote was copied to several estates (see
// CopyToEstates).
type EstateCopy struct {
	EstateID string `json:"estate_id"`
	MotionID string `json:"motion_id"`
}

const unfinishedCopies = `SELECT estate_id, id AS motion_id FROM motions WHERE estate_id IN ? AND ? IN (id, copied_from)
AND +stage IN ('draft', 'published')`

// CopyToEstates creates a draft copy of a vote for each of the given estates, in one transaction. If an estate already
// has the vote or a copy of it, as a draft or published, that existing vote is returned instead. A repeated request
// therefore creates no duplicates.
func (s *Service) CopyToEstates(ctx context.Context, caller model.Caller, of *model.Motion,
	estateIDs []string) ([]EstateCopy, error) {
	if of.ScopeType != model.ScopeEstate || of.IsAssembly() || of.AssemblyID != "" || of.HasOptions() ||
		of.VersionDigest != "" {
		return nil, errNotCopyable
	}
	drafts, err := s.draftCopies(ctx, caller, of, estateIDs)
	if err != nil {
		return nil, err
	}
	attachments := make([][][]string, len(drafts))
	for i := range drafts {
		if attachments[i], err = s.duplicateAttachments(ctx, caller, of); err != nil {
			return nil, err
		}
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) ([]EstateCopy, error) {
		if err := s.DB.LockRows(tx, "motions", "id = ?", of.ID); err != nil {
			return nil, err
		}
		var earlier []EstateCopy
		if err := tx.Raw(unfinishedCopies, estateIDs, of.ID).Scan(&earlier).Error; err != nil {
			return nil, fmt.Errorf("find the copies of motion %s: %w", of.ID, err)
		}
		copies := make([]EstateCopy, len(drafts))
		for i, m := range drafts {
			if at := slices.IndexFunc(earlier, func(c EstateCopy) bool { return c.EstateID == m.EstateID }); at >= 0 {
				copies[i] = earlier[at]
				continue
			}
			if _, err := s.insertDraft(ctx, tx, caller, *m, attachments[i]...); err != nil {
				return nil, err
			}
			copies[i] = EstateCopy{EstateID: m.EstateID, MotionID: m.ID}
		}
		return copies, nil
	})
}

func (s *Service) draftCopies(ctx context.Context, caller model.Caller, of *model.Motion,
	estateIDs []string) ([]*model.Motion, error) {
	from, err := s.findScope(ctx, caller, model.ScopeEstate, of.EstateID)
	if err != nil {
		return nil, err
	}
	drafts := make([]*model.Motion, len(estateIDs))
	for i, id := range estateIDs {
		at := fmt.Sprintf("body.estate_ids[%d]", i)
		to, err := s.findScope(ctx, caller, model.ScopeEstate, id)
		if errors.Is(err, fault.ErrInvalid) {
			return nil, fault.InvalidField(at, "没有找到这个小区，或者不在您的辖区之内")
		}
		if err != nil {
			return nil, err
		}
		d := moveDraft(of, from, to)
		if isTooLong(d) {
			return nil, fault.InvalidField(at, "换成“"+to.Label+"”以后字数超过上限，请缩短标题、问题或说明")
		}
		if drafts[i], err = s.newDraft(ctx, caller, d); err != nil {
			return nil, err
		}
		drafts[i].CopiedFrom = of.ID
	}
	return drafts, nil
}

// moveDraft copies a vote as a draft for another estate. It replaces the estate's name, the convener and the location
// of the ballot box, including where the vote's texts mention them.
func moveDraft(of *model.Motion, from, to place) Draft {
	d := DraftOf(of)
	d.ScopeID = to.EstateID
	d.Convener = to.Convener
	d.BallotBox = motion.DefaultBallotBox(to.Convener)
	d.Replaces = ""
	pairs := [][]string{{of.BallotBox, d.BallotBox}, {of.Convener, d.Convener}, {of.ScopeLabel, to.Label},
		{from.AreaName, to.AreaName}}
	pairs = slices.DeleteFunc(pairs, func(pair []string) bool { return pair[0] == "" })
	// Replace the longest names first, because one name may contain another.
	slices.SortStableFunc(pairs, func(a, b []string) int { return len(b[0]) - len(a[0]) })
	names := strings.NewReplacer(slices.Concat(pairs...)...)
	for _, text := range []*string{&d.Title, &d.Question, &d.Summary, &d.Text} {
		*text = names.Replace(*text)
	}
	d.Items = slices.Clone(d.Items)
	for i := range d.Items {
		d.Items[i].Label = names.Replace(d.Items[i].Label)
	}
	return d
}

// isTooLong reports whether the draft's title, question or summary exceeds its length limit.
func isTooLong(d Draft) bool {
	count := utf8.RuneCountInString
	return count(d.Title) > 100 || count(d.Question) > 100 || count(d.Summary) > 300
}
