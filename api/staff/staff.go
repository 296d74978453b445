// Package staff holds what the office's routes share. The routes themselves are
// in its subpackages, one for each subject, and stay inside the caller's area.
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

// NewRoute declares a route below /api/v1/staff.
func NewRoute(method, path, tag, name string, right model.Right) api.Route {
	return api.Route{Method: method, Path: "/api/v1/staff" + path, Tag: tag, Name: name, Audience: api.Staff, Right: right}
}

// GetRoute declares a GET route.
func GetRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodGet, path, tag, name, right)
}

// PostRoute declares a POST route.
func PostRoute(path, tag, name string, right model.Right) api.Route {
	return NewRoute(http.MethodPost, path, tag, name, right)
}

// DeleteRoute declares a DELETE route that answers 204.
func DeleteRoute(path, tag, name string, right model.Right) api.Route {
	r := NewRoute(http.MethodDelete, path, tag, name, right)
	r.Status = http.StatusNoContent
	return r
}

// WithStatusNoContent makes a route answer 204.
func WithStatusNoContent(r api.Route) api.Route {
	r.Status = http.StatusNoContent
	return r
}

// WithStatusCreated makes a route answer 201.
func WithStatusCreated(r api.Route) api.Route {
	r.Status = http.StatusCreated
	return r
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

// DoorQuery narrows a list to the homes that a typed door fits.
type DoorQuery struct {
	Q string `query:"q" maxLength:"64" doc:"a door in any spelling, such as 1-1-101 or 1号楼1单元101, or a part of one; the best fits come first"`
}

// Door returns the typed door, or "" for none.
func (q DoorQuery) Door() string { return strings.TrimSpace(q.Q) }

// SpreadDoors narrows doors to a building or a unit.
type SpreadDoors struct {
	Building string `query:"building" maxLength:"64"`
	Unit     string `query:"unit" maxLength:"64"`
}

// MaybeDay parses a date that may be empty.
func MaybeDay(at, text string) (quantity.Date, error) {
	if text == "" {
		return "", nil
	}
	return DayIn(at, text)
}

// DayIn reads a day of a body or query.
func DayIn(at, text string) (quantity.Date, error) {
	day, err := quantity.ParseDate(text)
	if err != nil || day < "1970-01-01" || day > "9998-12-31" {
		return "", fault.ErrInvalid.At(at, "应为日期，如 2026-09-18")
	}
	return day, nil
}

// IgnoreProgress is the progress of a file that is made while somebody waits for it.
func IgnoreProgress(_, _ int64) {}

// OnEstate puts a route under an estate of the caller's area.
func OnEstate(estates *registry.Service, r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return estates.HasEstate(ctx, caller, param("id"))
	}
	return r
}

// NoticesTag groups the routes of notices.
const NoticesTag = "公告公示"

// SurveysTag groups the routes of surveys.
const SurveysTag = "问卷"
