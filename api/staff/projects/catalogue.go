package projects

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/schemes"
	"gongdi/service/support/versions"
)

func (h *handlers) registerCatalogue(a *api.API) {
	api.Handle(a, staff.GetRoute("/scheme-catalogue", schemesTag,
		"the catalogue of works that schemes may contain, by class", model.ReadSchemes), h.showCatalogue)
	api.Handle(a, staff.PutRoute("/scheme-catalogue/classes/{code}", schemesTag,
		"add or change a class of the catalogue", model.EditCatalogue).Versioned(versions.SchemeClass), h.setSchemeClass)
	api.Handle(a, staff.PutRoute("/scheme-catalogue/contents/{code}", schemesTag,
		"add, change or retire a kind of work in the catalogue", model.EditCatalogue).Versioned(versions.SchemeContent),
		h.setSchemeContent)
}

type catalogueBody struct {
	Parts    []string            `json:"parts" doc:"the names of the policy's six categories of works, in order; the first is part 1"`
	Classes  []schemeClassBody   `json:"classes"`
	Contents []schemeContentBody `json:"contents"`
}

type schemeClassBody struct {
	Code string `json:"code"`
	SchemeClassFields

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// SchemeClassFields holds the editable fields of a class of works, such as 基础类, in the scheme catalogue.
type SchemeClassFields struct {
	Name      string `json:"name" minLength:"1" maxLength:"20"`
	Position  int    `json:"position" minimum:"0" maximum:"1000000"`
	ComesLast bool   `json:"comes_last,omitempty" doc:"whether the class only adds comfort; a scheme that funds it while safety works are unresolved gets a warning"`
}

type schemeContentBody struct {
	Code      string `json:"code"`
	ClassName string `json:"class_name"`
	SchemeContentFields

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// SchemeContentFields holds the editable fields of one kind of work (改造内容) in the scheme catalogue.
type SchemeContentFields struct {
	Part        int    `json:"part" minimum:"1" maximum:"6" doc:"the number of the policy's category of works that the content belongs to, from 1 to 6"`
	Class       string `json:"class" minLength:"1" maxLength:"32"`
	Name        string `json:"name" minLength:"1" maxLength:"50"`
	Unit        string `json:"unit" minLength:"1" maxLength:"10"`
	Position    int    `json:"position" minimum:"0" maximum:"1000000"`
	Categories  string `json:"categories,omitempty" maxLength:"400" doc:"the codes of the case categories that indicate a need for this content, separated by spaces"`
	Underground bool   `json:"underground,omitempty" doc:"whether the content is underground work, which comes before work above ground (先地下，后地上)"`
	Safety      bool   `json:"safety,omitempty" doc:"whether the content concerns building safety, which is dealt with first (先解决房屋安全)"`
	Retired     bool   `json:"retired,omitempty" doc:"whether the content is no longer offered; scheme versions that already include it keep it"`
}

// CataloguePath is the path parameter with the code of a class or kind of work in the scheme catalogue. The code may be
// new.
type CataloguePath struct {
	Code string `path:"code" pattern:"^[a-z][a-z0-9_]{0,31}$"`
}

func (h *handlers) showCatalogue(ctx context.Context, _ *struct{}) (*api.Body[catalogueBody], error) {
	classTags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.SchemeClass)
	if err != nil {
		return nil, err
	}
	contentTags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.SchemeContent)
	if err != nil {
		return nil, err
	}
	classes, contents, err := h.Schemes.Catalogue(ctx, api.Caller(ctx).AreaCode)
	if err != nil {
		return nil, err
	}
	b := catalogueBody{Parts: model.SchemeParts}
	for _, c := range classes {
		fields := SchemeClassFields{c.Name, c.Position, c.ComesLast}
		b.Classes = append(b.Classes, schemeClassBody{c.Code, fields, classTags.ETag(c.Code)})
	}
	for _, c := range contents {
		body := schemeContent(c)
		body.ETag = contentTags.ETag(c.Code)
		b.Contents = append(b.Contents, body)
	}
	return api.Answer(b), nil
}

func schemeContent(c schemes.Content) schemeContentBody {
	return schemeContentBody{Code: c.Code, ClassName: c.ClassName, SchemeContentFields: SchemeContentFields{
		Part: c.Part, Class: c.ClassCode, Name: c.Name, Unit: c.Unit, Position: c.Position, Categories: c.Categories,
		Underground: c.Underground, Safety: c.Safety, Retired: c.Retired,
	}}
}

func (h *handlers) setSchemeClass(ctx context.Context, in *struct {
	CataloguePath
	Body SchemeClassFields
}) (*api.Body[catalogueBody], error) {
	err := h.Schemes.SetClass(ctx, api.Caller(ctx), model.SchemeClass{Code: in.Code, Name: in.Body.Name,
		Position: in.Body.Position, ComesLast: in.Body.ComesLast})
	if err != nil {
		return nil, err
	}
	return h.showCatalogue(ctx, nil)
}

func (h *handlers) setSchemeContent(ctx context.Context, in *struct {
	CataloguePath
	Body SchemeContentFields
}) (*api.Body[catalogueBody], error) {
	b := in.Body
	err := h.Schemes.SetContent(ctx, api.Caller(ctx), model.SchemeContent{
		Code: in.Code, Part: b.Part, ClassCode: b.Class, Name: b.Name, Unit: b.Unit, Position: b.Position,
		Categories: b.Categories, Underground: b.Underground, Safety: b.Safety, Retired: b.Retired,
	})
	if err != nil {
		return nil, err
	}
	return h.showCatalogue(ctx, nil)
}
