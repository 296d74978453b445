package surveybody

import (
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

// PlaceConsentBody counts the homes of a place, such as an estate, by their answer to a survey's consent question,
// which asks whether they agree to the renewal (同意改造).
type PlaceConsentBody struct {
	EstateID      string                `json:"estate_id,omitempty" doc:"the estate's id; returned in the entries of estates"`
	Label         string                `json:"label"`
	Homes         int64                 `json:"homes"`
	Participating *int64                `json:"participating,omitempty" doc:"the number of homes that answered the consent question, including with 不清楚; omitted if hidden to protect anonymity"`
	Agree         *int64                `json:"agree,omitempty"`
	AgreeRate     *quantity.BasisPoints `json:"agree_bp,omitempty" doc:"agree as a share of participating, in basis points"`
	HasQuorum     bool                  `json:"has_quorum,omitempty" doc:"true if at least two thirds of the homes answered the consent question; omitted if participating is hidden"`
	Agreed        bool                  `json:"agreed" doc:"true if the survey has its result, no answer is in doubt, at least two thirds of the estate's homes took part, at least two thirds of those agreed, and the answers count as consent (see the survey's warnings)"`
	Verdict       string                `json:"verdict,omitempty" example:"同意改造" doc:"the outcome in Chinese; returned for a whole estate once the survey is closed"`
}

// SurveyConsentBody is the result of a survey's consent question, which asks whether a household agrees to the renewal
// (同意改造).
type SurveyConsentBody struct {
	PlaceConsentBody
	ByStaff int64              `json:"by_staff" doc:"the number of answers to the consent question that staff entered; 0 in an anonymous survey"`
	Estates []PlaceConsentBody `json:"estates" doc:"the results by estate, for a survey of a community or a street"`
}

// NewSurveyConsent converts the result of a survey's consent question to its response body. It returns nil for nil.
func NewSurveyConsent(c *surveys.ConsentResults) *SurveyConsentBody {
	if c == nil {
		return nil
	}
	body := &SurveyConsentBody{PlaceConsentBody: newPlaceConsent(c.Whole), ByStaff: c.ByStaff}
	body.Estates = slicex.Map(c.Estates, newPlaceConsent)
	return body
}

func newPlaceConsent(p surveys.PlaceConsent) PlaceConsentBody {
	hasQuorum, isAgreed := opinion.DecideConsent(p.Homes, p.Participating, p.Agree)
	body := PlaceConsentBody{EstateID: p.EstateID, Label: p.Label, Homes: p.Homes,
		Agreed: p.IsFinal && !p.IsDoubted && isAgreed && p.CanAgree, Verdict: p.Verdict()}
	if !p.IsHidden {
		body.Participating = &p.Participating
		body.Agree = &p.Agree
		body.AgreeRate = quantity.FindShare(p.Agree, p.Participating)
		body.HasQuorum = hasQuorum
	}
	return body
}

// SurveyWarning is a non-blocking warning to staff about a survey.
type SurveyWarning struct {
	Code    string `json:"code" example:"anonymous_consent"`
	Message string `json:"message"`
}

// ListWarnings returns a warning if the survey asks households to consent to the renewal but its answers cannot count
// as consent, as in an anonymous survey. It also warns that an anonymous draft for several estates gives none a rate.
func ListWarnings(v *model.Survey, questions []opinion.Question) (warnings []SurveyWarning) {
	if !v.CanGiveConsent() && slices.ContainsFunc(questions, func(q opinion.Question) bool { return q.Consent }) {
		warnings = append(warnings, SurveyWarning{Code: "anonymous_consent", Message: surveys.AnonymousConsentWarning})
	}
	isWide := v.AudienceType == model.ToCommunity || v.AudienceType == model.ToStreet
	if v.Anonymous && isWide && v.Stage == model.SurveyDraft {
		warnings = append(warnings, SurveyWarning{Code: "anonymous_no_estates", Message: surveys.UnplacedWarning})
	}
	return warnings
}
