package schemes

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
)

// BallotTerm is one row of the table in which a resident's phone shows a scheme that is put to the vote.
type BallotTerm struct {
	Name  string `json:"name" example:"每户出多少"`
	Value string `json:"value" example:"约500元"`
	Note  string `json:"note,omitempty" example:"政府出37.2万元"`
	IsSum bool   `json:"sum,omitempty" doc:"true if value is the amount that an average home pays"`
}

// ListTerms returns the facts of a motion's summary as table rows. It returns nil unless the summary is exactly the one
// that the linked scheme version generates. So the rows say what was frozen at publication, and never stand in for
// words that a clerk wrote.
func (s *Service) ListTerms(ctx context.Context, m *model.Motion) ([]BallotTerm, error) {
	if m.SchemeWording == "" || m.HasOptions() {
		return nil, nil
	}
	db := s.DB.Read(ctx)
	linked, err := readVotedVersion(db, m.ID)
	if linked == nil {
		return nil, err
	}
	v, err := readVersion(db, &model.Scheme{ID: linked.ID}, linked.Version)
	if err != nil || v.summarize() != m.Summary {
		return nil, err
	}
	terms := []BallotTerm{{Name: "改什么", Value: v.nameWorks()}, v.newHomeTerm(), v.newCostTerm()}
	if v.As.StartsOn != "" {
		terms = append(terms, BallotTerm{Name: "什么时候", Value: v.sayMonths(quantity.DateOf(s.Now()))})
	}
	return terms, nil
}

func (v *Version) newHomeTerm() BallotTerm {
	term := BallotTerm{Name: "每户出多少", Value: "还没有定"}
	f := v.Financing()
	perHome, _ := f.PerHome()
	switch {
	case perHome > 0:
		term.Value = "约" + perHome.Words()
		term.IsSum = true
	case f.Residents == 0 && len(f.Sources) > 0:
		term.Value = "方案没让各家出钱"
	}
	return term
}

// newCostTerm returns the total cost. Its note lists the money that the homes do not pay themselves.
func (v *Version) newCostTerm() BallotTerm {
	if v.As.Estimate == 0 {
		return BallotTerm{Name: "总共", Value: "还没有估算"}
	}
	var notes []string
	if slices.ContainsFunc(v.Lines, isUnestimated) {
		notes = append(notes, "有的内容还没算进去")
	}
	for _, sum := range v.Financing().Sources {
		switch {
		case sum.Source == model.Fiscal:
			notes = append(notes, "政府出"+sayInWan(sum.Amount))
		case !sum.IsResidents():
			notes = append(notes, model.Sources[sum.Source]+sayInWan(sum.Amount))
		}
	}
	if gap := v.As.Estimate - v.As.Funds; gap > 0 {
		notes = append(notes, sayInWan(gap)+"还没着落")
	}
	return BallotTerm{Name: "总共", Value: sayInWan(v.As.Estimate), Note: strings.Join(notes, "\n")}
}

// sayInWan returns 38.4万元 for 384,000 yuan. It never rounds: an amount that needs more than two decimals is in yuan.
func sayInWan(amount quantity.Fen) string {
	const wan, hundredYuan = 1_000_000, 10_000
	if amount < wan || amount%hundredYuan != 0 {
		return amount.Words()
	}
	number := fmt.Sprintf("%d.%02d", int64(amount/wan), int64(amount%wan/hundredYuan))
	return strings.TrimSuffix(strings.TrimRight(number, "0"), ".") + "万元"
}

// sayMonths returns the months of the works in everyday words, such as 今年4月到6月.
func (v *Version) sayMonths(today quantity.Date) string {
	year := today.Start().In(quantity.Shanghai).Year()
	nearYears := strings.NewReplacer(strconv.Itoa(year)+"年", "今年", strconv.Itoa(year+1)+"年", "明年")
	return nearYears.Replace(v.describeMonths())
}
