package reporting

import (
	"context"
	"slices"

	"gongdi/model/rule/collect"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
)

// BoardSummary holds the totals of some estates of the progress board (进展表).
type BoardSummary struct {
	Estates     int   `json:"estates"`
	Communities int   `json:"communities"`
	Homes       int64 `json:"homes" doc:"the number of homes (房屋), with shops and parking spaces"`

	Consents map[project.ConsentState]int `json:"consent_states" example:"{\"passed\":4,\"not_passed\":1,\"running\":3,\"not_asked\":2}" doc:"the number of estates with each consent_state; the four numbers add up to the field estates. passed covers polls and stopped estates too, which consent_groups counts apart"`

	Attention int `json:"attention" doc:"the number of estates that count in at least one of in_danger, at_risk, overdue, refused and doubted"`
	InDanger  int `json:"in_danger"`
	AtRisk    int `json:"at_risk" doc:"the number of estates with a running vote that has not reached its quorum"`
	Overdue   int `json:"overdue"`
	Refused   int `json:"refused" example:"1" doc:"the number of estates whose vote or survey on consent did not pass, and whose renewal process has not ended"`
	Doubted   int `json:"doubted" doc:"the number of estates whose row has a doubted_motion_id"`

	LateCases    int `json:"late_cases" doc:"of overdue: the number of estates with an overdue case"`
	LatePayments int `json:"late_payments" doc:"of overdue: the number of estates with a collection past its date"`
	LateWork     int `json:"late_work" doc:"of overdue: the number of estates whose next step, or a problem of whose project, is past its date"`

	Lifts     int           `json:"lifts" doc:"the number of these estates' lifts that have not been given up"`
	Money     *collect.Dues `json:"-"`
	LiftMoney *collect.Dues `json:"-"`
}

// selectZone stores the names of the rows' renewal zones (片区) in b.Zones. It returns the rows of the given zone, or all
// rows if zone is empty.
func (b *Board) selectZone(rows []*BoardRow, zone string) []*BoardRow {
	for _, row := range rows {
		if row.Zone != "" && !slices.Contains(b.Zones, row.Zone) {
			b.Zones = append(b.Zones, row.Zone)
		}
	}
	slices.Sort(b.Zones)
	return slices.DeleteFunc(rows, func(row *BoardRow) bool { return zone != "" && row.Zone != zone })
}

// countGroups stores in b.Groups how many estates of the chosen stage each consent group has.
func (b *Board) countGroups(rows []*BoardRow, f BoardFilter) {
	b.Groups = map[project.ConsentGroup]int{}
	for _, group := range project.ConsentGroups {
		b.Groups[group] = 0
	}
	for _, row := range rows {
		if f.admitsStage(row) {
			b.Groups[row.ConsentGroup]++
		}
	}
}

// addSummaries loads the homes of the rows on the page, and computes the totals of all rows and of the selected ones.
func (s *Service) addSummaries(ctx context.Context, board *Board, all, selected []*BoardRow) (err error) {
	for some := range slices.Chunk(board.Rows, waysAtOnce) {
		if err := s.addHomes(ctx, some); err != nil {
			return err
		}
	}
	if board.Summary, err = s.sumRows(ctx, all, board.Rows); err != nil {
		return err
	}
	board.Selected = board.Summary
	if len(selected) < len(all) {
		board.Selected, err = s.sumRows(ctx, selected, board.Rows)
	}
	return err
}

// sumRows returns the totals of rows. Those that are also in page have their homes loaded already.
func (s *Service) sumRows(ctx context.Context, rows, page []*BoardRow) (*BoardSummary, error) {
	sum := &BoardSummary{Estates: len(rows), Consents: map[project.ConsentState]int{}}
	for _, state := range project.ConsentStates {
		sum.Consents[state] = 0
	}
	onPage := indexByEstate(page)
	others := slices.DeleteFunc(listEstateIDs(rows), func(id string) bool { return onPage[id] != nil })
	for some := range slices.Chunk(others, waysAtOnce) {
		homes, err := registry.CountHomes(s.DB.Read(ctx), some)
		if err != nil {
			return nil, err
		}
		sum.Homes += homes
	}
	communities := map[string]bool{}
	for _, row := range rows {
		if row.Community != "" {
			communities[row.Street+row.Community] = true
		}
		sum.addRow(row)
	}
	sum.Communities = len(communities)
	return sum, nil
}

func (sum *BoardSummary) addRow(row *BoardRow) {
	sum.Homes += row.Homes
	sum.Consents[row.ConsentState]++
	sum.Lifts += row.Lifts
	sum.Money = addMoney(sum.Money, row.Money)
	sum.LiftMoney = addMoney(sum.LiftMoney, row.LiftMoney)
	countIf(&sum.InDanger, row.DangerCases > 0)
	countIf(&sum.AtRisk, row.isAtRisk())
	countIf(&sum.Overdue, row.hasOverdue())
	countIf(&sum.LateCases, row.hasLateCases())
	countIf(&sum.LatePayments, len(row.OverdueCollections) > 0)
	countIf(&sum.LateWork, row.hasLateWork())
	countIf(&sum.Refused, row.Refusal != "")
	countIf(&sum.Doubted, row.DoubtedID != "")
	countIf(&sum.Attention, row.needsAttention())
}

func countIf(n *int, holds bool) {
	if holds {
		*n++
	}
}
