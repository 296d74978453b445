package surveys

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// ConsentCount counts homes by their answer to the question on consent to renewal (改造意愿). If IsHidden is set, all
// counts are zero.
type ConsentCount struct {
	Participating, Agree int64
	Oppose               int64 // set only for a closed survey; excludes "don't know" (不清楚)
	IsHidden             bool
}

// PlaceConsent is the result of the consent question (改造意愿) for a survey's whole audience, or for one estate in it.
type PlaceConsent struct {
	ConsentCount
	EstateID, Label string
	Homes           int64
	IsFinal         bool // the survey is closed and the place is a whole estate, so the count is decisive
	IsDoubted       bool // an answer is in doubt (待核实), so even a final count gives no verdict yet
	CanAgree        bool // agreement in this survey counts as the estate's consent; see Survey.CanGiveConsent
}

// ConsentResults holds the results of a survey's question on consent to renewal (改造意愿).
type ConsentResults struct {
	Question string
	Whole    PlaceConsent
	ByStaff  int64          // number of consent answers that staff entered; 0 in an anonymous survey
	Estates  []PlaceConsent // results by estate, for a community's or street's survey
}

// markedConsent returns the index of the survey question that is marked as asking whether the household agrees to the
// renewal (改造意愿题), or -1 if there is none.
func markedConsent(questions []opinion.Question) int {
	return slices.IndexFunc(questions, func(q opinion.Question) bool { return q.Consent })
}

// AsksConsent reports whether a survey has a consent question (改造意愿题).
func AsksConsent(v *model.Survey) (bool, error) {
	questions, err := Questions(v)
	return markedConsent(questions) >= 0, err
}

// countFinalConsent counts an estate's answers on consent to the renewal (改造意愿) in a closed survey. f is the estate's
// tally, and answered is how many of its homes took part.
//
// In an anonymous survey f may lack a few answers: phone answers that are too few to count, or answers whose estate an
// earlier release lost. If those could change the outcome, the result has IsHidden set and no counts.
func countFinalConsent(f opinion.Figure, homes, answered int64) ConsentCount {
	participating, agree := f.CountConsent()
	lacking := max(answered-participating-f.Missing, 0)
	hasQuorum, isAgreed := opinion.DecideConsent(homes, participating, agree)
	for _, more := range []int64{0, lacking} {
		quorum, agreed := opinion.DecideConsent(homes, participating+lacking, agree+more)
		if quorum != hasQuorum || agreed != isAgreed {
			return ConsentCount{IsHidden: true}
		}
	}
	oppose := f.Valid - agree
	for _, c := range f.Counts {
		if c.Code == f.Question.UnknownOption {
			oppose -= c.N
		}
	}
	return ConsentCount{Participating: participating, Agree: agree, Oppose: oppose}
}

// ReadConsent returns the results of a survey's question on consent to renewal (改造意愿), or nil if it has none. r holds
// the survey's results, and by says how they are grouped, for example by building. For a survey of a whole community or
// street, it reads the results again by estate unless r is already grouped that way.
func (s *Service) ReadConsent(ctx context.Context, r *Results, by Slicing) (*ConsentResults, error) {
	v := r.Survey
	questions, err := Questions(v)
	if err != nil {
		return nil, err
	}
	i := markedConsent(questions)
	if i < 0 {
		return nil, nil
	}
	isClosed := v.HasResult(s.Now())
	out := &ConsentResults{Question: questions[i].Label}
	out.Whole = PlaceConsent{Label: v.AudienceLabel, Homes: r.Base, IsFinal: isClosed && v.AudienceType == model.ToEstate}
	out.Whole.IsHidden = r.Hidden
	out.Whole.CanAgree = v.CanGiveConsent()
	if !r.Hidden {
		out.Whole.Participating, out.Whole.Agree = r.Questions[i].CountConsent()
	}
	if r.PhonesLeftOut && !r.Hidden && out.Whole.IsFinal {
		out.Whole.ConsentCount = countFinalConsent(r.Questions[i], r.Base, r.turnout.Papers+r.turnout.Phones)
	}
	if door := r.entered; door != nil {
		figure := door.Figure(i)
		out.ByStaff, _ = figure.CountConsent()
	}
	doubts, err := s.listDoubts(s.DB.Read(ctx), v)
	if err != nil {
		return nil, err
	}
	out.Whole.IsDoubted = len(doubts) > 0
	if !isWide(v) {
		return out, nil
	}
	if by != ByEstate {
		if r, err = s.Results(ctx, v, ByEstate); err != nil {
			return nil, err
		}
	}
	out.Estates, err = readEstateConsents(s.DB.Read(ctx), r, i, isClosed)
	for i, e := range out.Estates {
		out.Estates[i].IsDoubted = hasDoubt(doubts, v.ID, e.EstateID)
	}
	return out, err
}

func readEstateConsents(db *gorm.DB, r *Results, question int, isClosed bool) ([]PlaceConsent, error) {
	answered := map[string]int64{}
	if isClosed && r.Kept {
		var rows []askedEstate
		table := "survey_responses"
		if r.Survey.Anonymous {
			table = "survey_participants"
		}
		query := "SELECT h.estate_id, COUNT(*) AS answered FROM survey_homes h JOIN " + table + ` r
ON r.survey_id = h.survey_id AND r.party_id = h.property_id WHERE h.survey_id = ? GROUP BY h.estate_id`
		if err := db.Raw(query, r.Survey.ID).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("count who answered survey %s by estate: %w", r.Survey.ID, err)
		}
		for _, row := range rows {
			answered[row.EstateID] = row.Answered
		}
	}
	out := make([]PlaceConsent, len(r.Slices))
	for i, slice := range r.Slices {
		out[i] = PlaceConsent{EstateID: slice.Key, Label: slice.Label, Homes: slice.Base, IsFinal: isClosed,
			CanAgree: r.Survey.CanGiveConsent()}
		switch {
		case slice.Hidden:
			out[i].IsHidden = true
		case isClosed:
			out[i].ConsentCount = countFinalConsent(slice.Questions[question], slice.Base, answered[slice.Key])
		default:
			out[i].Participating, out[i].Agree = slice.Questions[question].CountConsent()
		}
	}
	return out, nil
}

// sayConsent returns a home's answer to the consent question as the text shown to its owner.
func sayConsent(q *opinion.Question, answers opinion.Answers) string {
	answer, isGiven := answers[q.Code]
	if !isGiven {
		return "没有回答"
	}
	return opinion.FormatAnswer(q, answer)
}

// notifyOfEnteredConsent notifies a home's owners that staff have entered or accepted the home's answer to a survey's
// question on consent to renewal (改造意愿). It also notifies the owners if staff replaced an earlier response with one
// that leaves this question blank. The message goes to owners whose account is linked to the home (绑定), and does not
// show the answer.
func (s *Service) notifyOfEnteredConsent(tx *gorm.DB, v *model.Survey, questions []opinion.Question,
	row *model.SurveyResponse, answers opinion.Answers) error {
	i := markedConsent(questions)
	if i < 0 || row.Channel == model.SurveyByPhone {
		return nil
	}
	if _, isGiven := answers[questions[i].Code]; !isGiven && row.Version == 1 {
		return nil
	}
	door, err := registry.ReadHomeLabel(tx, row.PropertyID)
	if err != nil {
		return err
	}
	who := "工作人员"
	if row.Channel == model.SurveyAccepted {
		who = "有人用手机"
	}
	change := ""
	if v.StatusAt(s.Now()) == model.SurveyOpen {
		change = quantity.InstantWords(v.ClosesAt) + "以前可以自己改；"
	}
	text := fmt.Sprintf("%s替您家填了改造意愿，请您看一下\n%s，%s。%s不是您家答的，可以告诉街道。", who, door, v.Title, change)
	return registry.SendToOwners(tx, row.PropertyID, messages.Notification{
		Kind: messages.AnswerEntered, AboutType: "survey", AboutID: v.ID, Text: text,
		PushText: who + "替您家填了问卷，请核对",
		Fields: map[string]string{
			"title": v.Title, "estate": v.AudienceLabel, "closes": quantity.InstantWords(v.ClosesAt),
		},
	}, s.Now())
}
