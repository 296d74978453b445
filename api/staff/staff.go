// Package staff holds the helpers and bodies that the staff routes share. The routes themselves are in its subpackages,
// one for each subject.
package staff

import (
	"context"
	"net/http"
	"strings"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// NewRoute returns a staff route below /api/v1/staff that requires the given right.
func NewRoute(method, path, tag, name string, right model.Right) api.Route {
	return api.Route{Method: method, Path: "/api/v1/staff" + path, Tag: tag, Name: name, Audience: api.Staff, Right: right}
}

// GetRoute returns a staff GET route.
func GetRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodGet, path, tag, name, right)
}

// PostRoute returns a staff POST route.
func PostRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodPost, path, tag, name, right)
}

// CreateRoute returns a staff POST route whose success status is 201.
func CreateRoute(path, tag, name string, right model.Right) api.Route {
	r := PostRoute(path, tag, name, right)
	r.Status = http.StatusCreated
	return r
}

// PutRoute returns a staff PUT route.
func PutRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodPut, path, tag, name, right)
}

// DeleteRoute returns a staff DELETE route.
func DeleteRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodDelete, path, tag, name, right)
}

// PDFType is the media type of a PDF file.
const PDFType = "application/pdf"

// WorkbookType is the media type of an .xlsx file.
const WorkbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

// ReasonBody is a request about one object that carries only a reason.
type ReasonBody struct {
	ID   string `path:"id"`
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}

// DoorQuery is the query parameter that filters a list by a home's door number, such as 1-1-101.
type DoorQuery struct {
	Q string `query:"q" maxLength:"64" doc:"a door number in any spelling, such as 1-1-101 or 1号楼1单元101, or a part of one; the best matches come first"`
}

// Door returns the trimmed door number from the query, or "" if there is none.
func (q DoorQuery) Door() string { return strings.TrimSpace(q.Q) }

// BuildingUnitQuery holds the query parameters that limit a list of homes to one building or stairwell.
type BuildingUnitQuery struct {
	Building string `query:"building" maxLength:"64"`
	Unit     string `query:"unit" maxLength:"64"`
}

// ParseOptionalDate is like ParseDate, but accepts an empty text and returns an empty date for it.
func ParseOptionalDate(at, text string) (quantity.Date, error) {
	if text == "" {
		return "", nil
	}
	return ParseDate(at, text)
}

// ParseDate parses a date from a request's body or query. The argument at is the field's location, for the validation
// error.
func ParseDate(at, text string) (quantity.Date, error) {
	day, err := quantity.ParseDate(text)
	if err != nil || day < "1970-01-01" || day > "9998-12-31" {
		return "", fault.ErrInvalid.At(at, "应为日期，如 2026-09-18")
	}
	return day, nil
}

// IgnoreProgress is a progress callback that does nothing, for exports that are generated within the request.
func IgnoreProgress(_, _ int64) {}

// OnEstate extends the route with a check that the estate in the path is in the caller's area.
func OnEstate(estates *registry.Service, r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return estates.CheckEstateInArea(ctx, caller, param("id"))
	}
	return r
}

// NoticesTag is the OpenAPI tag of the notice routes.
const NoticesTag = "公告公示"

// SurveysTag is the OpenAPI tag of the survey routes.
const SurveysTag = "问卷"
