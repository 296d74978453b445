package schemes

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/service/complaints"
	"gongdi/service/surveys"
)

// Advice lists the works suggested for a scheme on the basis of residents' survey answers and cases (诉求件). It is not
// binding.
type Advice struct {
	Survey *model.Survey // the latest survey of wishes that covered the place; nil if there is none
	Part   surveys.WishPart
	Since  quantity.Date // the date from which cases are counted
	Items  []Proposal
}

// Proposal is a kind of work that is suggested for a renewal scheme. It holds the evidence of demand: residents' wishes
// for this work, and the number of related complaints (诉求).
type Proposal struct {
	Content
	Wish  *opinion.Wish // nil if no resident wished for this work, or the survey's results are withheld
	Cases int64         // the number of cases in the work's categories, in the whole estate
}

// caseWindowDays is the number of past days over which residents' cases (诉求件) are counted.
const caseWindowDays = 365

// Suggest returns the kinds of work suggested for a place's scheme: first those that residents want most, then those
// with the most cases, then safety and underground works, which the policy puts first and which must always be
// examined.
func (s *Service) Suggest(ctx context.Context, caller model.Caller, kind model.ScopeType,
	placeID string) (*Advice, error) {
	db := s.DB.Read(ctx)
	place, err := s.findPlace(db, caller, kind, placeID)
	if err != nil {
		return nil, err
	}
	advice := &Advice{Since: quantity.DateOf(s.Now()).AddDays(-caseWindowDays)}
	if advice.Survey, advice.Part, err = s.Surveys.WishesOf(ctx, model.AudienceType(kind), place.ID); err != nil {
		return nil, err
	}
	byCategory, err := complaints.CountByCategory(db, place.EstateID, advice.Since.Start())
	if err != nil {
		return nil, err
	}
	all, err := readContents(db, place.AreaCode)
	if err != nil {
		return nil, err
	}
	for _, c := range all {
		if p := newProposal(c, advice.Part, byCategory); p != nil {
			advice.Items = append(advice.Items, *p)
		}
	}
	slices.SortStableFunc(advice.Items, compareProposals)
	return advice, nil
}

// newProposal suggests one kind of work for a renewal scheme, with the residents' survey wishes and the number of
// complaints (诉求) that call for it. It returns nil if that kind is no longer in use, or if no wish or complaint calls
// for it. Safety and underground works are suggested even without a wish or complaint.
func newProposal(c Content, part surveys.WishPart, cases map[string]int64) *Proposal {
	p := &Proposal{Content: c}
	p.Cases = slicex.Sum(strings.Fields(c.Categories), func(category string) int64 { return cases[category] })
	at := slices.IndexFunc(part.Wishes, func(w opinion.Wish) bool { return w.Code == c.Code })
	if at >= 0 && !part.Hidden {
		p.Wish = &part.Wishes[at]
	}
	if c.Retired || p.Wish == nil && p.Cases == 0 && !c.Underground && !c.Safety {
		return nil
	}
	return p
}

func compareProposals(a, b Proposal) int {
	switch {
	case a.Wish != nil && b.Wish != nil:
		return cmp.Or(cmp.Compare(a.Wish.Rank, b.Wish.Rank), cmp.Compare(b.Cases, a.Cases))
	case a.Wish != nil:
		return -1
	case b.Wish != nil:
		return 1
	}
	return cmp.Compare(b.Cases, a.Cases)
}
