package lifts

import (
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// CompensationAnswer is what a home says of the compensation that a lift plan offers it.
type CompensationAnswer string

// The answers on a compensation.
const (
	CompensationAccepted   CompensationAnswer = "accepted"
	CompensationRefused    CompensationAnswer = "refused"
	CompensationUnanswered CompensationAnswer = "unanswered"
)

// Compensation is the sum that a lift plan offers one home, with the home's answer. Only staff and that home's owners
// may read the answer.
type Compensation struct {
	PropertyID string
	Label      string
	Amount     quantity.Fen
	Answer     CompensationAnswer
	AnsweredOn quantity.Date // empty without an answer
	IsOnPaper  bool
	IsDenied   bool   // the home's latest paper is denied (否认) and awaits the ruling, so Answer leaves it out
	PaperID    string // the entry of that paper, or of the paper that Answer comes from

	Paid     quantity.Fen  // the expenses that name the home, including unchecked ones
	ClosedOn quantity.Date // when the sum was paid out or the lift settled; empty while the answer can change

	counted *model.LiftCompensation // the row that Answer comes from
}

// Payouts says how far the compensations of a lift have been paid out.
type Payouts struct {
	ByHome    map[string]Payout
	SettledOn quantity.Date // the day of a confirmed settlement (结算) that has no unpaid bills left
}

// Payout is the sum of the expenses that pay one home's compensation.
type Payout struct {
	Fen    quantity.Fen
	LastOn quantity.Date
}

// storedAnswer is an answer on a compensation, with the terms of the version that the home read.
type storedAnswer struct {
	model.LiftCompensation
	Terms model.LiftTerms `gorm:"serializer:json"`
}

const answersOnCompensation = `SELECT c.*, v.terms FROM lift_compensations c
JOIN lift_plan_versions v ON v.plan_id = c.plan_id AND v.version = c.version
WHERE c.plan_id = ? AND c.ending_id = '' ORDER BY c.answered_on, c.at, c.id`

// readAnswers returns the valid answers on the compensations of all versions of a plan, in the order of their dates.
func readAnswers(db *gorm.DB, planID string) ([]storedAnswer, error) {
	return store.All[storedAnswer](db, "the answers on compensation of lift plan "+planID, answersOnCompensation, planID)
}

// hasSiteOf reports whether this version builds the lift where the earlier terms do. A drawing may have been added,
// but one that was replaced may have moved the shaft.
func (p *Plan) hasSiteOf(earlier model.LiftTerms) bool {
	squeeze := func(words string) string { return strings.Join(strings.Fields(words), "") }
	t := p.As.Terms
	isDropped := func(drawing string) bool { return !slices.Contains(t.DrawingIDs, drawing) }
	return squeeze(t.Works.Place) == squeeze(earlier.Works.Place) &&
		squeeze(t.Works.Size) == squeeze(earlier.Works.Size) && !slices.ContainsFunc(earlier.DrawingIDs, isDropped)
}

// keepsOffer reports whether this version offers a home the sum and the site that the earlier terms offered it.
func (p *Plan) keepsOffer(propertyID string, earlier model.LiftTerms) bool {
	own := p.Share(propertyID)
	return own != nil && own.Compensation == earlier.FindHousehold(propertyID).Compensation && p.hasSiteOf(earlier)
}

// ListCompensations returns the compensated homes of a plan version with their answers, in the order of the shares.
func (s *Service) ListCompensations(db *gorm.DB, state *State) ([]Compensation, error) {
	return s.listCompensations(db, state.Plan)
}

// FindCompensation returns a home's compensation under a plan version. It returns nil, and runs no SQL, if there is
// none.
func (s *Service) FindCompensation(db *gorm.DB, p *Plan, propertyID string) (*Compensation, error) {
	if own := p.Share(propertyID); own == nil || own.Compensation == 0 {
		return nil, nil
	}
	all, err := s.listCompensations(db, p)
	if err != nil {
		return nil, err
	}
	return &all[slices.IndexFunc(all, func(c Compensation) bool { return c.PropertyID == propertyID })], nil
}

func (s *Service) listCompensations(db *gorm.DB, p *Plan) ([]Compensation, error) {
	shares := slicex.Filter(p.Shares, func(own model.LiftShare) bool { return own.Compensation > 0 })
	if len(shares) == 0 {
		return nil, nil
	}
	answers, err := readAnswers(db, p.Plan.ID)
	if err != nil {
		return nil, err
	}
	answers = slicex.Filter(answers, func(a storedAnswer) bool { return p.keepsOffer(a.PropertyID, a.Terms) })
	var denied []string
	if slices.ContainsFunc(answers, func(a storedAnswer) bool { return a.EnteredBy != "" }) {
		if denied, err = s.ListDeniedActs(db, []string{p.Plan.EstateID}); err != nil {
			return nil, err
		}
	}
	payouts, err := s.Pledges.ReadPayouts(db, p.Plan.ID)
	if err != nil {
		return nil, err
	}
	return slicex.Map(shares, func(own model.LiftShare) Compensation {
		c := Compensation{PropertyID: own.PropertyID, Label: own.Label, Amount: own.Compensation,
			Answer: CompensationUnanswered, Paid: payouts.ByHome[own.PropertyID].Fen, ClosedOn: payouts.SettledOn}
		if c.Paid >= c.Amount {
			c.ClosedOn = payouts.ByHome[own.PropertyID].LastOn
		}
		for i := range answers {
			if answers[i].PropertyID == own.PropertyID {
				c.addAnswer(&answers[i].LiftCompensation, slices.Contains(denied, answers[i].ID))
			}
		}
		return c
	}), nil
}

// addAnswer lets a later answer replace the one that counts, unless it is a denied paper.
func (c *Compensation) addAnswer(row *model.LiftCompensation, isDenied bool) {
	c.PaperID = ""
	if row.EnteredBy != "" {
		c.PaperID = row.ID
	}
	c.IsDenied = isDenied
	if c.IsDenied {
		return
	}
	c.counted = row
	c.AnsweredOn = row.AnsweredOn
	c.IsOnPaper = row.EnteredBy != ""
	c.Answer = CompensationRefused
	if row.Accept {
		c.Answer = CompensationAccepted
	}
}

// IsOpen reports whether the home can still give or change its answer, provided that the plan has not ended.
func (c *Compensation) IsOpen() bool { return c.ClosedOn == "" }
