// Package schemebody holds the HTTP request and response bodies of renewal schemes that several API packages share.
package schemebody

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/scheme"
	"gongdi/service/projects"
	"gongdi/service/schemes"
	"gongdi/service/voting"
)

// SchemeScopeBody identifies the estate, building or stairwell that a renewal scheme (改造方案) covers.
type SchemeScopeBody struct {
	Type  model.ScopeType `json:"type" enum:"@scope"`
	ID    string          `json:"id" minLength:"1" maxLength:"64"`
	Label string          `json:"label,omitempty"`
}

// SchemeText holds the text fields and dates of a scheme version.
type SchemeText struct {
	Title    string        `json:"title" minLength:"1" maxLength:"100"`
	Coverage string        `json:"coverage,omitempty" maxLength:"2000" doc:"the extent of the renewal (改造范围)"`
	Focus    string        `json:"focus,omitempty" maxLength:"2000" doc:"the priorities of the renewal (改造重点)"`
	Measures string        `json:"measures,omitempty" maxLength:"2000" doc:"the measures for carrying out the renewal (推进措施)"`
	StartsOn quantity.Date `json:"starts_on,omitempty" format:"date"`
	EndsOn   quantity.Date `json:"ends_on,omitempty" format:"date"`
}

// SchemeFundBody is an amount from one funding source that is planned for a scheme.
type SchemeFundBody struct {
	Source  model.Source       `json:"source" enum:"@source"`
	Content string             `json:"content,omitempty" maxLength:"32" doc:"the code of the planned content (改造内容) that the money is for; omitted if the money is for the whole scheme"`
	Amount  quantity.Fen       `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
	Ground  model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground" doc:"the ground on which the policy allows the treasury to pay; required for fiscal money"`
	Note    string             `json:"note,omitempty" maxLength:"500"`
}

// SchemeDrawingBody is a drawing with its name.
type SchemeDrawingBody struct {
	FileID string `json:"file_id" minLength:"1" maxLength:"26"`
	Title  string `json:"title" minLength:"1" maxLength:"100"`
}

// SchemeLineBody is one kind of work (改造内容) in a scheme version, with its quantity and estimate.
type SchemeLineBody struct {
	Code      string       `json:"code"`
	Name      string       `json:"name"`
	Part      int          `json:"part" doc:"the number of the policy's category of works that the content belongs to, from 1 to 6"`
	Class     string       `json:"class"`
	ClassName string       `json:"class_name"`
	Unit      string       `json:"unit"`
	State     scheme.State `json:"state" enum:"@scheme_state"`
	Quantity  int64        `json:"quantity_hundredths" doc:"the quantity, in hundredths of unit"`
	Estimate  quantity.Fen `json:"estimate_fen"`
	Note      string       `json:"note,omitempty"`
}

// SchemeBody is one version of a renewal scheme (改造方案).
type SchemeBody struct {
	ID        string            `json:"id"`
	EstateID  string            `json:"estate_id"`
	Scope     SchemeScopeBody   `json:"scope"`
	Status    model.SchemeStage `json:"status" enum:"@plan_status"`
	Version   int               `json:"version"`
	Latest    int               `json:"latest_version"`
	Approved  int               `json:"approved_version" doc:"the number of the version that the owners' vote passed; 0 if there is none"`
	Published *time.Time        `json:"published_at,omitempty" doc:"the time at which this version was published; omitted for a draft"`
	MotionID  string            `json:"motion_id,omitempty" doc:"the id of the owners' vote on this version"`
	Verdict   voting.Verdict    `json:"verdict" enum:"@verdict"`
	Suspended bool              `json:"suspended,omitempty" doc:"true if the verdict is undetermined only until the street office annuls or upholds the vote; otherwise an undetermined version can be put to a vote again"`
	Digest    string            `json:"digest,omitempty" doc:"the SHA-256 digest of the version's content, on which the owners vote"`
	Reason    string            `json:"reason,omitempty" doc:"the reason why this version replaced the previous one"`
	CreatedAt time.Time         `json:"created_at"`
	SchemeText
	PublishedTitle string     `json:"published_title,omitempty" doc:"the title as originally published, if the title was corrected later"`
	CorrectedAt    *time.Time `json:"corrected_at,omitempty" doc:"the time at which the title was corrected; a correction changes neither the version number nor the vote on it"`

	Contents []SchemeLineBody    `json:"contents"`
	Funds    []SchemeFundBody    `json:"funds"`
	Drawings []SchemeDrawingBody `json:"drawings"`
	Estimate quantity.Fen        `json:"estimate_fen" doc:"the estimated cost of the planned contents"`
	Found    quantity.Fen        `json:"funds_fen"`
	Gap      quantity.Fen        `json:"gap_fen" doc:"the amount by which estimate_fen exceeds funds_fen; 0 if the funds suffice"`

	ResidentsPart *SchemeResidentsPart `json:"residents_part,omitempty" doc:"the part of the cost that the homes pay; omitted if they pay nothing"`

	Difference string `json:"project_difference,omitempty" doc:"for the approved version: how the project's money now differs from what was voted on, as Chinese text"`

	Warnings []SchemeWarningBody `json:"warnings" doc:"warnings about this version; they block no action"`

	Publicity *SchemePublicityBody `json:"publicity,omitempty" doc:"the publicity period (公示) of this version; returned when staff read one scheme"`
}

// SchemePublicityBody is the status of a scheme version's publicity period (公示), with the title and text for a new
// notice.
type SchemePublicityBody struct {
	NoticeID string        `json:"notice_id,omitempty" doc:"the id of the notice of the latest publicity period (公示)"`
	EndsOn   quantity.Date `json:"ends_on,omitempty" format:"date" doc:"the last day of the latest publicity period"`
	DraftID  string        `json:"draft_id,omitempty" doc:"the id of a publicity notice that is not yet published"`

	Title       string `json:"title" doc:"the suggested title for a new publicity notice on this version"`
	Text        string `json:"text" doc:"the suggested text for a new publicity notice on this version"`
	NeedsReview bool   `json:"needs_review,omitempty" doc:"true if a second person must review a publicity notice before it is published"`
}

// SchemeResidentsPart is the amount that the homes in a scheme's scope would pay themselves, in cash or from their
// housing fund.
type SchemeResidentsPart struct {
	Amount  quantity.Fen `json:"amount_fen"`
	Homes   int          `json:"homes" doc:"the number of homes in the scheme's scope when the version was published; for a draft, the current number"`
	PerHome quantity.Fen `json:"per_home_fen" doc:"the average amount per home, rounded half up; 0 if there are no homes"`
	Words   string       `json:"words" doc:"the residents' part in words, as notices and ballots state it"`
}

// SchemeWarningBody warns that a renewal scheme funds work that only adds comfort, while it leaves safety or
// underground work unresolved.
type SchemeWarningBody struct {
	Code    string           `json:"code" enum:"comfort_before_safety"`
	Message string           `json:"message"`
	Early   []string         `json:"early" doc:"the names of the funded contents that only add comfort"`
	Open    []SchemeOpenBody `json:"open" doc:"the safety and underground contents that the scheme leaves unresolved"`
}

// SchemeOpenBody names one piece of safety or underground work that a renewal scheme has not dealt with, and says why.
type SchemeOpenBody struct {
	Code  string       `json:"code"`
	Name  string       `json:"name"`
	Cause scheme.Cause `json:"cause" enum:"@scheme_cause"`
}

// SchemeOf returns the response for a version of a renewal scheme, with the result of the owners' vote, the approved
// version and any warning. The argument latest is the number of the newest version that the caller may see.
func SchemeOf(ctx context.Context, s *schemes.Service, ledger *projects.Service, v *schemes.Version,
	latest int) (*api.Body[SchemeBody], error) {
	b := newSchemeBody(v, latest)
	var err error
	if b.Approved, err = s.ApprovedVersion(ctx, &v.Scheme); err != nil {
		return nil, err
	}
	if b.Verdict, err = s.VerdictOn(ctx, v); err != nil {
		return nil, err
	}
	if b.Suspended, err = s.IsSuspended(ctx, v, b.Verdict); err != nil {
		return nil, err
	}
	if b.Approved == b.Version {
		if b.Difference, err = ledger.DescribeDifference(ctx, b.EstateID); err != nil {
			return nil, err
		}
	}
	warning, err := s.WarningOn(ctx, v)
	if warning != nil {
		b.Warnings = append(b.Warnings, schemeWarning(warning))
	}
	return api.Answer(b), err
}

// SchemeVersions names two versions of a scheme to be compared.
type SchemeVersions struct {
	N    string `path:"n" doc:"the number of the version to compare, 2 or higher; residents can read only published versions"`
	From int    `query:"from" minimum:"0" maximum:"100000" doc:"the number of the version to compare with; defaults to the version before n"`
}

// Compare loads two versions of a renewal scheme with the function read, and returns their differences. It compares
// version in.N with version in.From, which defaults to the previous one. It returns fault.ErrNotFound unless in.N is a
// number of at least 2.
func (in SchemeVersions) Compare(ctx context.Context, row *model.Scheme,
	read func(context.Context, *model.Scheme, int) (*schemes.Version, error)) (*api.Body[SchemeDiffBody], error) {
	to, err := strconv.Atoi(in.N)
	if err != nil || to < 2 {
		return nil, fault.ErrNotFound
	}
	after, err := read(ctx, row, to)
	if err != nil {
		return nil, err
	}
	before, err := read(ctx, row, cmp.Or(in.From, to-1))
	if err != nil {
		return nil, err
	}
	return api.Answer(SchemeDiff(schemes.Compare(before, after))), nil
}

func newSchemeBody(v *schemes.Version, latest int) SchemeBody {
	b := SchemeBody{
		ID: v.Scheme.ID, EstateID: v.Scheme.EstateID, Scope: schemeScope(&v.Scheme), Status: v.Scheme.Stage,
		Version: v.As.Version,
		Latest:  latest, Published: v.As.PublishedAt, MotionID: v.As.MotionID,
		Digest: v.As.Digest, Reason: v.As.Reason, CreatedAt: v.As.CreatedAt, SchemeText: schemeText(&v.As),
		PublishedTitle: v.As.PublishedTitle, CorrectedAt: v.As.CorrectedAt,

		Estimate: v.As.Estimate, Found: v.As.Funds, Gap: max(0, v.As.Estimate-v.As.Funds),
	}
	b.Contents = slicex.Map(v.Lines, schemeLine)
	for _, m := range v.Funds {
		b.Funds = append(b.Funds, SchemeFundBody{Source: m.Source, Content: m.Content, Amount: m.Amount,
			Ground: m.Ground, Note: m.Note})
	}
	if money := v.Financing(); money.Residents > 0 {
		perHome, _ := money.PerHome()
		b.ResidentsPart = &SchemeResidentsPart{Amount: money.Residents, Homes: money.Homes, PerHome: perHome,
			Words: money.DescribeResidents()}
	}
	b.Drawings = slicex.Map(v.As.Drawings, newDrawingBody)
	return b
}

func newDrawingBody(d model.SchemeDrawing) SchemeDrawingBody { return SchemeDrawingBody(d) }

func schemeWarning(w *schemes.Warning) SchemeWarningBody {
	b := SchemeWarningBody{Code: "comfort_before_safety", Message: w.Words(), Early: w.Early}
	b.Open = slicex.Map(w.Open, func(o schemes.OpenContent) SchemeOpenBody { return SchemeOpenBody(o) })
	return b
}

func schemeScope(s *model.Scheme) SchemeScopeBody {
	return SchemeScopeBody{Type: s.ScopeType, ID: s.ScopeID, Label: s.ScopeLabel}
}

func schemeText(v *model.SchemeVersion) SchemeText {
	return SchemeText{Title: v.Title, Coverage: v.Coverage, Focus: v.Focus, Measures: v.Measures,
		StartsOn: v.StartsOn, EndsOn: v.EndsOn}
}

func schemeLine(l model.SchemeLine) SchemeLineBody {
	return SchemeLineBody{
		Code: l.Code, Name: l.Name, Part: l.Part, Class: l.ClassCode, ClassName: l.ClassName, Unit: l.Unit,
		State:    l.State,
		Quantity: l.Quantity, Estimate: l.Estimate, Note: l.Note,
	}
}

// SchemeListBody is a scheme in a list.
type SchemeListBody struct {
	ID        string            `json:"id"`
	EstateID  string            `json:"estate_id"`
	Scope     SchemeScopeBody   `json:"scope"`
	Status    model.SchemeStage `json:"status" enum:"@plan_status"`
	Title     string            `json:"title"`
	Version   int               `json:"version"`
	Published *time.Time        `json:"published_at,omitempty" doc:"the time at which this version was published; omitted for a draft"`
	Estimate  quantity.Fen      `json:"estimate_fen"`
	Found     quantity.Fen      `json:"funds_fen"`
	MotionID  string            `json:"motion_id,omitempty"`
	UpdatedAt time.Time         `json:"updated_at"`
	Verdict   voting.Verdict    `json:"verdict" enum:"@verdict" doc:"the result of the owners' vote on this version"`
}

// SchemeListed converts a row of a scheme list to its response body.
func SchemeListed(l schemes.ListedScheme) SchemeListBody {
	return SchemeListBody{
		ID: l.Scheme.ID, EstateID: l.Scheme.EstateID, Scope: schemeScope(&l.Scheme), Status: l.Scheme.Stage,
		Title: l.As.Title, Version: l.As.Version,
		Published: l.As.PublishedAt, Estimate: l.As.Estimate, Found: l.As.Funds,
		MotionID: l.As.MotionID, Verdict: l.Verdict, UpdatedAt: l.Scheme.UpdatedAt,
	}
}

// SchemeVersionBody is one entry in a scheme's version history.
type SchemeVersionBody struct {
	Version   int          `json:"version"`
	Title     string       `json:"title"`
	Reason    string       `json:"reason,omitempty"`
	Published *time.Time   `json:"published_at,omitempty"`
	MotionID  string       `json:"motion_id,omitempty"`
	Estimate  quantity.Fen `json:"estimate_fen"`
	Found     quantity.Fen `json:"funds_fen"`
	Digest    string       `json:"digest,omitempty"`
}

// SchemeVersion converts a scheme version to an entry of the version history.
func SchemeVersion(v model.SchemeVersion) SchemeVersionBody {
	return SchemeVersionBody{
		Version: v.Version, Title: v.Title, Reason: v.Reason, Published: v.PublishedAt, MotionID: v.MotionID,
		Estimate: v.Estimate, Found: v.Funds, Digest: v.Digest,
	}
}

// SchemeDiffBody holds the differences between two versions of a scheme.
type SchemeDiffBody struct {
	From     int                    `json:"from"`
	To       int                    `json:"to"`
	Reason   string                 `json:"reason,omitempty"`
	Text     []SchemeTextChange     `json:"text" doc:"the text and date fields that differ between the two versions"`
	Contents []SchemeLineChangeBody `json:"contents"`
	Funds    []SchemeFundChangeBody `json:"funds"`
	Added    []SchemeDrawingBody    `json:"drawings_added"`
	Removed  []SchemeDrawingBody    `json:"drawings_removed"`

	EstimateBefore quantity.Fen `json:"estimate_before_fen"`
	EstimateAfter  quantity.Fen `json:"estimate_after_fen"`
}

// SchemeTextChange is a text or date field that differs between two scheme versions.
type SchemeTextChange struct {
	Field  string `json:"field" enum:"@scheme_field"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// SchemeLineChangeBody is a kind of work (改造内容) that was added, removed or changed between two scheme versions.
type SchemeLineChangeBody struct {
	Code   string                    `json:"code"`
	Change string                    `json:"change" enum:"@change"`
	Before api.Maybe[SchemeLineBody] `json:"before"`
	After  api.Maybe[SchemeLineBody] `json:"after"`
}

// SchemeFundChangeBody is a funding amount that differs between two scheme versions.
type SchemeFundChangeBody struct {
	Source  model.Source `json:"source" enum:"@source"`
	Content string       `json:"content,omitempty"`
	Before  quantity.Fen `json:"before_fen"`
	After   quantity.Fen `json:"after_fen"`
}

// SchemeDiff converts the differences between two scheme versions to their response body.
func SchemeDiff(d schemes.Difference) SchemeDiffBody {
	b := SchemeDiffBody{
		From: d.From.As.Version, To: d.To.As.Version, Reason: d.To.As.Reason,
		Added: drawingsMissingFrom(d.To, d.From), Removed: drawingsMissingFrom(d.From, d.To),
		EstimateBefore: d.From.As.Estimate, EstimateAfter: d.To.As.Estimate,
	}
	was, is := &d.From.As, &d.To.As
	for _, c := range []SchemeTextChange{
		{"title", was.Title, is.Title}, {"coverage", was.Coverage, is.Coverage}, {"focus", was.Focus, is.Focus}, {"measures",
			was.Measures, is.Measures},
		{"starts_on", string(was.StartsOn), string(is.StartsOn)}, {"ends_on", string(was.EndsOn), string(is.EndsOn)},
	} {
		if c.Before != c.After {
			b.Text = append(b.Text, c)
		}
	}
	for _, c := range d.Lines {
		change := SchemeLineChangeBody{Code: c.Code, Change: "changed"}
		if c.Before == nil {
			change.Change = "added"
		} else {
			change.Before = api.Some(schemeLine(*c.Before))
		}
		if c.After == nil {
			change.Change = "removed"
		} else {
			change.After = api.Some(schemeLine(*c.After))
		}
		b.Contents = append(b.Contents, change)
	}
	b.Funds = slicex.Map(d.Funds, func(f schemes.FundChange) SchemeFundChangeBody { return SchemeFundChangeBody(f) })
	return b
}

// drawingsMissingFrom returns the drawings that are in the first scheme version but not in the other.
func drawingsMissingFrom(of, other *schemes.Version) []SchemeDrawingBody {
	there := slicex.ToMap(other.As.Drawings, func(d model.SchemeDrawing) (string, bool) { return d.FileID, true })
	missing := slicex.Filter(of.As.Drawings, func(d model.SchemeDrawing) bool { return !there[d.FileID] })
	return slicex.Map(missing, newDrawingBody)
}

// SchemeSuggestionBody is a suggestion on a scheme, with the version that it was made on and the version that adopted
// it.
type SchemeSuggestionBody struct {
	noticebody.SuggestionBody
	NoticeID  string `json:"notice_id" doc:"the id of the notice on which the suggestion was made and is answered"`
	On        int    `json:"scheme_version"`
	AdoptedIn int    `json:"adopted_in_version,omitempty" doc:"the number of the first version that was published after the suggestion was adopted"`
}

// SchemeSuggestion returns a function that converts a suggestion on a scheme to its response body for the caller.
func SchemeSuggestion(caller model.Caller) func(schemes.SuggestionOnScheme) SchemeSuggestionBody {
	return func(g schemes.SuggestionOnScheme) SchemeSuggestionBody {
		return SchemeSuggestionBody{SuggestionBody: noticebody.Suggestion(caller)(g.SuggestionView), NoticeID: g.NoticeID,
			On:        g.On,
			AdoptedIn: g.AdoptedIn}
	}
}

// SchemeDraftBody is the request body with the content of a scheme version.
type SchemeDraftBody struct {
	SchemeText
	Contents []SchemeEntryBody   `json:"contents,omitempty" maxItems:"200"`
	Funds    []SchemeFundBody    `json:"funds,omitempty" maxItems:"200"`
	Drawings []SchemeDrawingBody `json:"drawings,omitempty" maxItems:"50" doc:"the drawings; each file is one of the caller's uploads, or a drawing of the previous version"`
}

// SchemeEntryBody is one kind of work (改造内容) in a request that writes a scheme version.
type SchemeEntryBody struct {
	Code     string       `json:"code" minLength:"1" maxLength:"32" doc:"the code of the content (改造内容) in the catalogue"`
	State    scheme.State `json:"state,omitempty" enum:"@scheme_state" doc:"whether the content is part of these works, needed but deferred, or sound as it is; defaults to planned"`
	Quantity int64        `json:"quantity_hundredths,omitempty" minimum:"0" maximum:"1000000000000" doc:"the quantity, in hundredths of the content's unit"`
	Estimate quantity.Fen `json:"estimate_fen,omitempty" minimum:"0" maximum:"1000000000000"`
	Note     string       `json:"note,omitempty" maxLength:"500"`
}

// Draft converts the request body to a schemes.Draft, with the given reason for the new version.
func (b *SchemeDraftBody) Draft(reason string) schemes.Draft {
	d := schemes.Draft{
		Title: b.Title, Coverage: b.Coverage, Focus: b.Focus, Measures: b.Measures, StartsOn: b.StartsOn,
		EndsOn: b.EndsOn, Reason: reason,
	}
	for _, c := range b.Contents {
		c.State = cmp.Or(c.State, scheme.Planned)
		d.Lines = append(d.Lines, scheme.Line(c))
	}
	for _, f := range b.Funds {
		d.Funds = append(d.Funds, model.SchemeFund{
			Source: f.Source, Content: f.Content, Amount: f.Amount,
			Ground: f.Ground, Note: f.Note,
		})
	}
	d.Drawings = slicex.Map(b.Drawings, func(f SchemeDrawingBody) model.SchemeDrawing { return model.SchemeDrawing(f) })
	return d
}

// SchemeWishBody is a kind of work proposed for a renewal scheme, with the demand for it in a survey and the number of
// related complaints.
type SchemeWishBody struct {
	Code        string `json:"code"`
	Name        string `json:"name"`
	Part        int    `json:"part"`
	Class       string `json:"class"`
	ClassName   string `json:"class_name"`
	Unit        string `json:"unit"`
	Underground bool   `json:"underground"`
	Safety      bool   `json:"safety"`

	Wish  api.Maybe[opinion.Wish] `json:"wish" doc:"the demand for this content in the survey; null if nobody named it or the results are suppressed"`
	Cases int64                   `json:"cases" doc:"the number of cases (诉求件) in the categories that are linked to this content"`
}

// SchemeWish converts a kind of work proposed for a scheme to its response body.
func SchemeWish(p schemes.Proposal) SchemeWishBody {
	return SchemeWishBody{
		Code: p.Code, Name: p.Name, Part: p.Part, Class: p.ClassCode, ClassName: p.ClassName, Unit: p.Unit,
		Underground: p.Underground, Safety: p.Safety, Cases: p.Cases, Wish: api.Maybe[opinion.Wish]{Value: p.Wish},
	}
}
