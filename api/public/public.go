// Package public holds endpoints that need no log-in, such as the pages behind a QR code on a door.
package public

import (
	"context"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/body/surveybody"
	"gongdi/api/body/votebody"
	"gongdi/service/support/identity"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"

	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
)

type handlers struct {
	app.Services
	handleEvent func(ctx context.Context, e wechat.Event) error
}

// Register declares the routes of this package. handleEvent receives the events that WeChat pushes.
func Register(a *api.API, s app.Services, handleEvent func(ctx context.Context, e wechat.Event) error) {
	h := &handlers{s, handleEvent}
	api.Handle(a, getRoute("/privacy", "公开",
		"the privacy notice: what data is kept about residents, and why"), h.showPrivacyNotice)
	api.Handle(a, getRoute("/motions/{id}", "公开", "what is put to the vote, and how to take part"), h.showMotion)
	api.Handle(a, getRoute("/assemblies/{id}", "公开", "what an assembly asks, and how to take part"), h.showAssembly)
	api.Handle(a, getRoute("/surveys/{id}/results", "公开", "the results of a survey that the office has made public"),
		h.showSurvey)
	api.Handle(a, getRoute("/codes/{scene}", "公开",
		"what a scanned code leads to, and what is under way there"), h.lookUpCode)
	api.Handle(a, getRoute("/notices/{id}", "公开",
		"a published notice, for anybody who scans its posted sheet"), h.showNotice)
	api.Handle(a, getRoute("/result-key", "公开", "the key that receipts and results are signed with"), h.resultKey)
	api.Handle(a, getRoute("/site", "公开", "the sponsor, the filing numbers, and how residents take part"), h.showSite)
	h.registerPushes(a)
	h.registerPhones(a)
}

func getRoute(path, tag, name string) api.Route {
	return api.Route{Method: http.MethodGet, Path: "/api/v1/public" + path, Tag: tag, Name: name, Audience: api.Anyone}
}

type motionBody struct {
	ID         string                   `json:"id"`
	Title      string                   `json:"title"`
	Text       string                   `json:"text"`
	Question   string                   `json:"question" doc:"the motion's question in one sentence, as printed on the paper ballot"`
	Summary    string                   `json:"summary" doc:"a summary of what is proposed, how much it costs and when; may be empty"`
	Version    string                   `json:"version_sm3,omitempty" doc:"the SM3 digest of the version of the scheme or lift plan that is put to the vote"`
	Kind       model.MotionKind         `json:"kind" enum:"@motion_kind"`
	Subject    model.Subject            `json:"subject" enum:"@motion_subject"`
	Scope      scopeBody                `json:"scope"`
	Convener   string                   `json:"convener"`
	Status     model.Status             `json:"status" enum:"scheduled,open,counting,closed,cancelled"`
	OpensAt    time.Time                `json:"opens_at"`
	ClosesAt   time.Time                `json:"closes_at"`
	EndedEarly *time.Time               `json:"ended_early_at,omitempty" doc:"when the office ended the voting, if it did so before closes_at"`
	CountUntil time.Time                `json:"count_until"`
	Postponed  bool                     `json:"postponed,omitempty" doc:"true if the result has had to wait beyond the first end of counting; count_until then does not say when it will come"`
	Cancelled  *votebody.Cancelled      `json:"cancelled,omitempty"`
	Hold       api.Maybe[votebody.Hold] `json:"hold" doc:"the reason why sealing the result is on hold (暂缓封存) until the street decides; null if there is no hold"`
	RollDigest string                   `json:"roll_sm3"`
	HowToBind  string                   `json:"how_to_bind"`
	Outcome    vote.Outcome             `json:"outcome,omitempty" enum:"@outcome" doc:"the outcome of the vote, once the result is sealed"`
	At         registry.Place           `json:"at"`
	votebody.Agenda

	TakesWaitingAnswers bool `json:"takes_waiting_answers,omitempty" doc:"true if residents can answer before they are verified"`
}

type keyBody struct {
	PEM         string `json:"pem" doc:"the public key in PEM format, for use with gongdi verify --key"`
	Fingerprint string `json:"fingerprint" doc:"the SM3 fingerprint of the key, as printed on notices and results"`
}

func (h *handlers) resultKey(context.Context, *struct{}) (*api.Body[keyBody], error) {
	key := h.Voting.Key.Public()
	return api.Answer(keyBody{PEM: key.PEM(), Fingerprint: key.Fingerprint()}), nil
}

type scopeBody struct {
	Type  model.ScopeType `json:"type" enum:"@scope"`
	Label string          `json:"label"`
}

// howToBind returns the instructions for taking part: by mini-program, in WeChat's browser, or only on paper if there
// is neither a mini-program nor an official account.
func (h *handlers) howToBind() string {
	if h.Codes.OnPaper {
		return "请到社区领取纸质表决票，填好签名后交回社区或投入票箱。"
	}
	if h.Codes.InBrowser {
		return "用微信扫描单元门或公告上的二维码，选择房屋，填写产权人姓名和证件号码后六位，即可参与。不方便用手机的，可到社区领取纸质表决票。"
	}
	return "打开微信小程序登录，选择小区和房屋，填写产权人姓名和证件号码后六位（或用登记的手机号验证），即可参与。不方便用手机的，可到社区领取纸质表决票。"
}

func (h *handlers) showAssembly(ctx context.Context, in *api.IDPath) (*api.Body[motionBody], error) {
	if _, err := motion.OnlyAssembly(h.Voting.FindPublished(ctx, in.ID)); err != nil {
		return nil, err
	}
	return h.showMotion(ctx, in)
}

func (h *handlers) showMotion(ctx context.Context, in *api.IDPath) (*api.Body[motionBody], error) {
	m, err := h.Voting.FindPublished(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if m, err = h.Voting.SealIfOver(ctx, m); err != nil {
		return nil, err
	}
	at, err := h.Registry.PlaceOf(ctx, string(m.ScopeType), m.ScopeID)
	if err != nil {
		return nil, err
	}
	m = m.Masked()
	body := motionBody{
		ID: m.ID, Title: m.Title, Text: m.Text, Question: m.Question, Version: m.VersionDigest,
		Summary: motion.WithReplaces(m.Summary, m.Contest),
		At:      *at, Kind: m.Kind, Subject: m.Subject, TakesWaitingAnswers: m.TakesWaitingAnswers(),
		Scope: scopeBody{Type: m.ScopeType, Label: m.ScopeLabel}, Convener: m.Convener,
		Status: m.StatusAt(h.Voting.Now()), OpensAt: m.OpensAt, ClosesAt: m.ClosesAt,
		EndedEarly: m.EndedEarlyAt(), CountUntil: m.CountUntil, Postponed: m.PostponedFrom != nil,
		Cancelled:  votebody.CancelledAt(m.CancelledAt, m.CancelReason),
		RollDigest: m.RollDigest, HowToBind: m.Reword(h.howToBind()), Hold: votebody.HoldOf(m), Agenda: votebody.AgendaOf(m),
	}
	if body.Status == model.StatusClosed {
		t, err := h.Voting.Tally(ctx, m.ID)
		if err != nil {
			return nil, err
		}
		body.Outcome = t.Result.Outcome
		body.AddOutcomes(t)
	}
	return api.Answer(body), nil
}

type privacyBody struct {
	Version   string `json:"version" doc:"the version of the privacy notice, which a binding request sends to say that the resident has read and accepted it"`
	Text      string `json:"text" doc:"the privacy notice in Chinese, as Markdown"`
	Agreement string `json:"agreement" doc:"the service agreement alone, which is also the last part of text"`
}

func (h *handlers) showPrivacyNotice(ctx context.Context, in *struct {
	Area     string `query:"area" maxLength:"12" doc:"the area code that selects which street's privacy notice is returned, if there are several streets"`
	Property string `query:"property_id" maxLength:"64" doc:"the id of a home whose street's privacy notice is returned; an alternative to area"`
}) (*api.Body[privacyBody], error) {
	version, text, err := h.Identity.ShowPrivacy(ctx, in.Area, in.Property)
	return api.Answer(privacyBody{Version: version, Text: text, Agreement: identity.Agreement}), err
}

type surveyPage struct {
	Title    string                 `json:"title"`
	Audience string                 `json:"audience"`
	Results  surveybody.ResultsBody `json:"results"`

	PerHousehold bool `json:"per_household" doc:"true if each home answers once, false if each person does"`
}

// showSurvey returns the statistics of a survey whose results the office has made public. It never includes free-text
// answers.
func (h *handlers) showSurvey(ctx context.Context, in *api.IDPath) (*api.Body[surveyPage], error) {
	r, err := h.Surveys.PublicResults(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(surveyPage{r.Survey.Title, r.Survey.AudienceLabel,
		surveybody.SurveyResults(r, surveys.Unsliced), r.Survey.Unit == model.PerHousehold}), nil
}
