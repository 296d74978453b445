package projects

import (
	"context"
	"io"
	"time"

	"gongdi/api"
	"gongdi/api/body/schemebody"
	"gongdi/api/staff"
	staffvoting "gongdi/api/staff/voting"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/schemes"
	"gongdi/service/support/versions"
)

const schemesTag = "改造方案"

func (h *handlers) registerSchemes(a *api.API) {
	api.Handle(a, staff.CreateRoute("/schemes", schemesTag, "draft the scheme of an estate, a building or a stairwell",
		model.WriteSchemes).Versioned(versions.Scheme), h.createScheme)
	api.Handle(a, staff.PostRoute("/schemes/suggest", schemesTag,
		"suggest a scheme's contents from residents' wishes and cases, with the grounds; nothing is stored",
		model.WriteSchemes), h.suggestScheme)
	api.Handle(a, staff.GetRoute("/schemes", schemesTag, "the schemes of one's area", model.ReadSchemes), h.listSchemes)
	api.HandleOn(a, h.onScheme(staff.GetRoute("/schemes/{id}", schemesTag, "one version of a scheme",
		model.ReadSchemes)).Versioned(versions.Scheme), h.showScheme)
	api.Handle(a, h.onScheme(staff.PutRoute("/schemes/{id}", schemesTag,
		"change a draft, or make a new version of what is published", model.WriteSchemes)).Versioned(versions.Scheme),
		h.reviseScheme)
	api.Handle(a, h.onScheme(staff.PostRoute("/schemes/{id}/publish", schemesTag,
		"publish the current version, which can never change again, and begin its publicity period; "+
			"a notice that needs a review stays a draft", model.WriteSchemes)).Versioned(versions.Scheme), h.publishScheme)
	api.Handle(a, h.onScheme(staff.PostRoute("/schemes/{id}/withdraw", schemesTag,
		"take a scheme back that is not approved",
		model.WriteSchemes)), h.withdrawScheme)
	api.Handle(a, h.onScheme(staff.GetRoute("/schemes/{id}/versions", schemesTag, "list all versions of a scheme",
		model.ReadSchemes)), h.schemeVersions)
	api.HandleOn(a, h.onScheme(staff.GetRoute("/schemes/{id}/versions/{n}/diff", schemesTag,
		"the differences between a version and an earlier one", model.ReadSchemes)), h.schemeDiff)
	api.HandleOn(a, h.onScheme(staff.GetRoute("/schemes/{id}/scheme.pdf", schemesTag, "a version of a scheme, A4",
		model.ReadSchemes)), h.printScheme)
	api.Handle(a, h.onScheme(staff.GetRoute("/schemes/{id}/files/{file_id}", schemesTag, "a drawing", model.ReadSchemes)),
		h.schemeFile)
	api.Handle(a, h.onScheme(staff.GetRoute("/schemes/{id}/suggestions", schemesTag,
		"list residents' suggestions on a scheme, and how each was handled", model.WriteNotices)), h.schemeSuggestions)
	api.HandleOn(a, h.onScheme(staff.CreateRoute("/schemes/{id}/motion", schemesTag,
		"draft the owners' vote on the present version", model.DraftMotions)), h.draftSchemeMotion)
	api.HandleOn(a, h.onScheme(staff.GetRoute("/schemes/{id}/motion-wording", schemesTag,
		"preview the wording of the vote on the current version", model.DraftMotions)), h.wordSchemeMotion)
	api.Handle(a, h.onScheme(staff.PutRoute("/schemes/{id}/motion", schemesTag,
		"link an owners' vote to the current version", model.WriteSchemes)).Versioned(versions.Scheme),
		h.linkSchemeMotion)
	api.Handle(a, h.onScheme(staff.PutRoute("/schemes/{id}/collection", schemesTag,
		"skip collecting the residents' contribution to the approved version for now, or undo that", model.EnterFunds)).
		Versioned(versions.Scheme), h.passOverCollection)
	h.registerCatalogue(a)
}

// onScheme extends the route with a loader for the scheme in the path, which must be in the caller's area.
func (h *handlers) onScheme(r api.Route) api.RouteOn[*model.Scheme] {
	return api.On(r, api.ByID(h.Schemes.FindForStaff))
}

type schemeVersionQuery struct {
	api.IDPath
	Version int `query:"version" minimum:"0" maximum:"100000" doc:"the number of the version to return; defaults to the current version"`
}

func (h *handlers) answerWithScheme(ctx context.Context, v *schemes.Version,
	err error) (*api.Body[schemebody.SchemeBody], error) {
	if err != nil {
		return nil, err
	}
	return schemebody.SchemeOf(ctx, h.Schemes, h.Projects, v, v.Scheme.Version)
}

func (h *handlers) createScheme(ctx context.Context, in *struct {
	Body struct {
		Scope schemebody.SchemeScopeBody `json:"scope"`
		schemebody.SchemeDraftBody
	}
}) (*api.Body[schemebody.SchemeBody], error) {
	v, err := h.Schemes.Create(ctx, api.Caller(ctx), in.Body.Scope.Type, in.Body.Scope.ID,
		in.Body.Draft(""))
	return h.answerWithScheme(ctx, v, err)
}

func (h *handlers) listSchemes(ctx context.Context, in *struct {
	api.Page
	EstateID string `query:"estate_id" maxLength:"64"`
}) (*api.Body[api.List[schemebody.SchemeListBody]], error) {
	rows, total, err := h.Schemes.ListOfEstate(ctx, api.Caller(ctx), in.EstateID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, schemebody.SchemeListed)
}

func (h *handlers) showScheme(ctx context.Context, row *model.Scheme,
	in *schemeVersionQuery) (*api.Body[schemebody.SchemeBody], error) {
	v, err := h.Schemes.Read(ctx, row, in.Version)
	return h.answerWithPublicity(ctx, v, err)
}

func (h *handlers) answerWithPublicity(ctx context.Context, v *schemes.Version,
	err error) (*api.Body[schemebody.SchemeBody], error) {
	answer, err := h.answerWithScheme(ctx, v, err)
	if err != nil {
		return nil, err
	}
	shown, err := h.Schemes.ReadPublicity(ctx, v)
	proposed := v.PublicityDraft(0)
	answer.Body.Publicity = &schemebody.SchemePublicityBody{NoticeID: shown.NoticeID, EndsOn: shown.LastDay,
		DraftID: shown.DraftID, Title: proposed.Title, Text: proposed.Body,
		NeedsReview: h.Notices.NeedsReview(proposed.Kind)}
	return answer, err
}

func (h *handlers) reviseScheme(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		schemebody.SchemeDraftBody
		Reason string `json:"reason,omitempty" maxLength:"500" doc:"the reason for the change; required if the current version is published, unless only the title changes"`
	}
}) (*api.Body[schemebody.SchemeBody], error) {
	v, err := h.Schemes.Revise(ctx, api.Caller(ctx), in.ID, in.Body.Draft(in.Body.Reason))
	return h.answerWithScheme(ctx, v, err)
}

type schemePublication struct {
	Days int `json:"publicity_days,omitempty" minimum:"0" maximum:"366" doc:"the length of the publicity period (公示) in days; defaults to the minimum that the street has set"`
}

func (h *handlers) publishScheme(ctx context.Context, in *struct {
	api.IDPath
	Body *schemePublication
}) (*api.Body[schemebody.SchemeBody], error) {
	days := 0
	if in.Body != nil {
		days = in.Body.Days
	}
	v, err := h.Schemes.Publish(ctx, api.Caller(ctx), in.ID, days)
	return h.answerWithPublicity(ctx, v, err)
}

func (h *handlers) withdrawScheme(ctx context.Context, in *staff.ReasonBody) (*api.Nothing, error) {
	return nil, h.Schemes.Withdraw(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
}

func (h *handlers) schemeVersions(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[schemebody.SchemeVersionBody]], error) {
	rows, err := h.Schemes.Versions(ctx, in.ID, false)
	return api.ConvertAll(rows, err, schemebody.SchemeVersion)
}

func (h *handlers) schemeDiff(ctx context.Context, row *model.Scheme, in *struct {
	api.IDPath
	schemebody.SchemeVersions
}) (*api.Body[schemebody.SchemeDiffBody], error) {
	return in.Compare(ctx, row, h.Schemes.Read)
}

func (h *handlers) printScheme(ctx context.Context, row *model.Scheme, in *schemeVersionQuery) (*api.File, error) {
	v, err := h.Schemes.Read(ctx, row, in.Version)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/pdf", "scheme.pdf", func(w io.Writer) error { return h.Schemes.Print(ctx, v, w) })
}

func (h *handlers) schemeFile(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, schemes.FilesOf(in.ID), in.FileID)
}

func (h *handlers) schemeSuggestions(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[schemebody.SchemeSuggestionBody]], error) {
	rows, err := h.Schemes.Suggestions(ctx, in.ID, "")
	return api.ConvertAll(rows, err, schemebody.SchemeSuggestion(api.Caller(ctx)))
}

func (h *handlers) wordSchemeMotion(ctx context.Context, row *model.Scheme,
	_ *api.IDPath) (*api.Body[schemes.MotionWording], error) {
	wording, err := h.Schemes.ComposeMotion(ctx, row)
	return api.Answer(wording), err
}

func (h *handlers) draftSchemeMotion(ctx context.Context, row *model.Scheme, in *struct {
	api.IDPath
	Body struct {
		Kind     model.MotionKind `json:"kind" enum:"ordinary,special"`
		OpensAt  time.Time        `json:"opens_at"`
		ClosesAt time.Time        `json:"closes_at"`
		staffvoting.DoorListChoice
	}
}) (*api.Body[staffvoting.MotionBody], error) {
	m, err := h.Schemes.DraftMotion(ctx, api.Caller(ctx), row, schemes.Vote{
		Kind: in.Body.Kind, OpensAt: in.Body.OpensAt, ClosesAt: in.Body.ClosesAt, DoorList: in.Body.HasDoorList(),
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(staffvoting.NewMotionBody(ctx, h.Voting, m)), nil
}

func (h *handlers) linkSchemeMotion(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		MotionID string `json:"motion_id" minLength:"1" maxLength:"64" doc:"the id of a special or ordinary motion with the subject scheme that has not opened; its scope must be the scheme's, or the enclosing building or estate"`
	}
}) (*api.Nothing, error) {
	return nil, h.Schemes.LinkMotion(ctx, api.Caller(ctx), in.ID, in.Body.MotionID)
}

func (h *handlers) passOverCollection(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		PassedOver bool `json:"passed_over" doc:"true postpones the collection (暂不筹资), which is then listed among what the estate still lacks (还缺); false undoes this"`
	}
}) (*api.Nothing, error) {
	return nil, h.Schemes.SkipCollection(ctx, api.Caller(ctx), in.ID, in.Body.PassedOver)
}

type adviceBody struct {
	SurveyID   string                      `json:"survey_id,omitempty" doc:"the id of the latest survey of residents' wishes in this scope; omitted if there is none"`
	Survey     string                      `json:"survey,omitempty"`
	Base       int64                       `json:"base" doc:"the number of homes that the survey asked"`
	Responses  int64                       `json:"responses"`
	Suppressed bool                        `json:"suppressed" doc:"true if the results of an anonymous survey are withheld, because too few people answered or the scope is a stairwell"`
	CasesSince quantity.Date               `json:"cases_since" format:"date" doc:"the date from which cases are counted; the counts cover the whole estate"`
	Items      []schemebody.SchemeWishBody `json:"items" doc:"the suggested contents: first those most wanted, then those with cases, then the safety and underground works that the policy gives priority"`
}

func (h *handlers) suggestScheme(ctx context.Context, in *struct {
	Body struct {
		Scope schemebody.SchemeScopeBody `json:"scope"`
	}
}) (*api.Body[adviceBody], error) {
	advice, err := h.Schemes.Suggest(ctx, api.Caller(ctx), in.Body.Scope.Type, in.Body.Scope.ID)
	if err != nil {
		return nil, err
	}
	b := adviceBody{CasesSince: advice.Since, Suppressed: advice.Part.Hidden}
	if advice.Survey != nil {
		b.SurveyID, b.Survey, b.Base = advice.Survey.ID, advice.Survey.Title, advice.Part.Base
	}
	if !advice.Part.Hidden {
		b.Responses = advice.Part.Responses
	}
	b.Items = slicex.Map(advice.Items, schemebody.SchemeWish)
	return api.Answer(b), nil
}
