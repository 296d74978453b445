package surveys

import (
	"context"
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// WishPart lists the renewal works (改造内容) that a survey's whole audience, or one estate, building or stairwell, asked
// for, the most wanted first.
type WishPart struct {
	Key, Label      string
	Base, Responses int64 // number of homes; number of responses
	Rate            *opinion.Hundredths
	Hidden          bool // withheld to protect the respondents of an anonymous survey
	Wishes          []opinion.Wish
}

// Wishes holds the renewal works (改造内容) asked for in a survey, in total and by place, as the policy
// 「一区一个方案、一栋一个方案、一单元一个方案」 requires.
type Wishes struct {
	Whole WishPart
	Kept  bool // the survey supports the requested breakdown
	Parts []WishPart
}

// Wishes ranks the renewal works (改造内容) that respondents asked for in a survey, in total and by the given level.
func (s *Service) Wishes(ctx context.Context, v *model.Survey, by Slicing) (*Wishes, error) {
	r, err := s.Results(ctx, v, by)
	if err != nil {
		return nil, err
	}
	w := &Wishes{Kept: r.Kept, Parts: make([]WishPart, 0, len(r.Slices)), Whole: WishPart{
		Label: v.AudienceLabel, Base: r.Base, Responses: r.Responses, Rate: r.Rate, Hidden: r.Hidden,
		Wishes: opinion.Wishes(r.Questions),
	}}
	for _, part := range r.Slices {
		w.Parts = append(w.Parts, WishPart{part.Key, part.Label, part.Base, part.Responses, part.Rate, part.Hidden,
			opinion.Wishes(part.Questions)})
	}
	return w, nil
}

// latestWishes selects the most recently opened survey that asked an estate, building or stairwell which renewal works
// it wants.
const latestWishes = `SELECT s.* FROM surveys s WHERE s.stage = 'published' AND s.opens_at <= ?
AND s.questions LIKE '%%"wish":true%%'
AND EXISTS (SELECT 1 FROM properties p JOIN survey_homes h ON h.property_id = p.id AND h.survey_id = s.id
WHERE p.%s = ?) ORDER BY s.opens_at DESC, s.id DESC LIMIT 1`

var levels = map[model.AudienceType]struct {
	by     Slicing
	column string
}{
	model.ToEstate: {ByEstate, "estate_id"}, model.ToBuilding: {ByBuilding, "building_id"}, model.ToUnit: {ByUnit,
		"unit_id"},
}

// WishesOf returns the latest survey that asked an estate, building or stairwell which renewal works it wants, and that
// place's results. If there is no such survey, it returns nil and an empty WishPart.
func (s *Service) WishesOf(ctx context.Context, level model.AudienceType, id string) (*model.Survey, WishPart, error) {
	l, known := levels[level]
	if !known {
		return nil, WishPart{}, nil
	}
	query := fmt.Sprintf(latestWishes, l.column)
	v, err := store.First[model.Survey](s.DB.Read(ctx), "the survey of wishes of place "+id, query, s.Now(), id)
	if err != nil || v == nil {
		return nil, WishPart{}, err
	}
	w, err := s.Wishes(ctx, v, l.by)
	if err != nil {
		return nil, WishPart{}, err
	}
	if v.Anonymous && v.AudienceID == id {
		w.Whole.Key = id
		return v, w.Whole, nil
	}
	for _, part := range w.Parts {
		if part.Key == id {
			return v, part, nil
		}
	}
	return v, WishPart{Key: id, Hidden: !w.Kept}, nil
}
