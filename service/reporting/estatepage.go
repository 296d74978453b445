package reporting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/lifts"
)

// MaxItemsOnEstatePage is the maximum number of votes, of notices and of cases that an estate's page lists.
const MaxItemsOnEstatePage = 200

// EstateAffairs holds the votes, notices, lifts and money shown on an estate's page.
type EstateAffairs struct {
	Motions []model.Motion // running votes first, then the newest
	Notices []model.Notice // notices to the estate or a part of it, newest first
	Lifts   []EstateLift
	Money   []EstateLedger
}

// EstateLift is a stairwell that plans a lift, or whose owners want one.
type EstateLift struct {
	UnitID string     `json:"unit_id"`
	Unit   string     `json:"unit"`
	Plans  int        `json:"plans" doc:"the number of the stairwell's lift plans that are not withdrawn"`
	Step   model.Step `json:"step,omitempty" enum:"@lift_step" doc:"the furthest completed step of the stairwell's leading plan"`

	StageName string `json:"stage_name,omitempty" doc:"the label of the leading plan's stage" example:"已结算"`

	Next *NextStep `json:"next,omitempty" gorm:"-" doc:"the next step of the stairwell's leading plan; omitted if there is none"`

	Request lifts.RequestStatus `json:"request,omitempty" gorm:"-" enum:"@lift_request" doc:"for a stairwell without an open plan: its status, as in GET /staff/lift-campaigns"`
	Want    int                 `json:"want,omitempty" gorm:"-" doc:"with request: the number of homes that want a lift"`
}

// EstateLedger holds the totals of one ledger, as shown on an estate's page: the money received, spent and left. The
// ledger is that of the estate's renewal or of one of its lifts.
type EstateLedger struct {
	Type     model.PurposeType `json:"type" enum:"estate,lift"`
	ID       string            `json:"id"`
	Label    string            `json:"label"`
	Received quantity.Fen      `json:"received_fen" doc:"the money that came, less reversals, in fen; refunds are not deducted"`
	Refunded quantity.Fen      `json:"refunded_fen" doc:"the money refunded, in fen"`
	Spent    quantity.Fen      `json:"spent_fen"`
	Balance  quantity.Fen      `json:"balance_fen"`
}

const (
	motionsOnPage = `SELECT * FROM motions WHERE estate_id = @estate
ORDER BY stage = 'published' DESC, created_at DESC, id DESC LIMIT @most`
	noticesOnPage = `SELECT n.* FROM notices n WHERE n.area_code = @area AND ` + toEstate + `
ORDER BY n.created_at DESC, n.id DESC LIMIT @most`
	liftsOnPage = `SELECT u.id AS unit_id, CONCAT(b.label, u.label) AS unit, COUNT(l.id) AS plans FROM units u
JOIN buildings b ON b.id = u.building_id LEFT JOIN lift_plans l ON l.unit_id = u.id AND l.stage = 'open'
WHERE b.estate_id = @estate AND (l.id IS NOT NULL OR u.id IN @wishing)
GROUP BY u.id, b.sort_key, b.label, u.label ORDER BY b.sort_key, u.label`
	liftLedgersOnPage = `SELECT 'lift' AS type, l.id, CONCAT(b.label, u.label) AS label FROM lift_plans l
JOIN units u ON u.id = l.unit_id JOIN buildings b ON b.id = u.building_id
WHERE b.estate_id = @estate ORDER BY b.sort_key, u.label, l.id`
)

// ReadAffairs reads an estate's votes, notices, lifts and money.
func (s *Service) ReadAffairs(ctx context.Context, at *Estate) (*EstateAffairs, error) {
	var a EstateAffairs
	wishing, err := s.Funds.Lifts.ListUnplanned(ctx, at.AreaCode, at.ID)
	if err != nil {
		return nil, err
	}
	wishing = slices.DeleteFunc(wishing, func(c lifts.Campaign) bool { return c.Status == lifts.RequestWithdrawn })
	unitOf := func(c lifts.Campaign) string { return c.UnitID }
	wishOf := slicex.KeyBy(wishing, unitOf)
	values := map[string]any{"estate": at.ID, "area": at.AreaCode, "most": MaxItemsOnEstatePage,
		"wishing": slicex.Map(wishing, unitOf)}
	for query, into := range map[string]any{motionsOnPage: &a.Motions, noticesOnPage: &a.Notices,
		liftsOnPage: &a.Lifts, liftLedgersOnPage: &a.Money} {
		if err := s.DB.Read(ctx).Raw(query, values).Scan(into).Error; err != nil {
			return nil, fmt.Errorf("read the page of estate %s: %w", at.ID, err)
		}
	}
	for i, lift := range a.Lifts {
		a.Lifts[i].Request = wishOf[lift.UnitID].Status
		a.Lifts[i].Want = wishOf[lift.UnitID].Want
	}
	if err := s.setNextOfLifts(ctx, at, a.Lifts); err != nil {
		return nil, err
	}
	if a.Money, err = s.sumLedgers(ctx, at, a.Money); err != nil {
		return nil, err
	}
	return &a, s.Voting.MarkNoticeTitles(ctx, a.Notices)
}

// setNextOfLifts fills in the progress and next step (下一步) of each stairwell's lift. A stairwell with rival plans
// is represented by one of them.
func (s *Service) setNextOfLifts(ctx context.Context, at *Estate, stairwells []EstateLift) error {
	if len(stairwells) == 0 {
		return nil
	}
	ways, err := s.ListLiftWays(ctx, LiftFilter{Area: at.AreaCode, EstateID: at.ID})
	for _, w := range ways {
		i := slices.IndexFunc(stairwells, func(l EstateLift) bool { return l.UnitID == w.UnitID })
		if i < 0 || w.PlanID != w.LeadingID {
			continue
		}
		stairwells[i].Next = (*NextStep)(w.Next)
		stairwells[i].StageName = w.StageName
		for _, step := range w.Facts.ListSteps() {
			if step.DoneOn != "" && w.Facts.WithdrawnOn == "" {
				stairwells[i].Step = model.Step(step.Code)
			}
		}
	}
	return err
}

// sumLedgers returns the money totals of the estate and of its lifts, leaving out those with nothing booked.
func (s *Service) sumLedgers(ctx context.Context, at *Estate, plans []EstateLedger) (booked []EstateLedger, _ error) {
	totals, err := s.Funds.Totals(ctx, funds.Filter{Area: at.AreaCode, EstateID: at.ID}, funds.ByPurpose)
	if err != nil {
		return nil, err
	}
	ledgers := []EstateLedger{{Type: model.ForEstate, ID: at.ID, Label: "小区改造"}}
	for _, l := range plans {
		l.Label += "电梯"
		ledgers = append(ledgers, l)
	}
	for _, l := range ledgers {
		if i := slices.IndexFunc(totals, func(t funds.Total) bool { return t.Key == l.ID }); i >= 0 {
			l.Received = totals[i].In
			l.Refunded = totals[i].Refunded
			l.Spent = totals[i].Out
			l.Balance = totals[i].Balance()
			booked = append(booked, l)
		}
	}
	return booked, nil
}
