package notices

import (
	"context"
	"strings"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
	"gongdi/service/support/calendar"
)

func (h *handlers) registerCalendar(a *api.API) {
	const tag = "日历"
	api.Handle(a, staff.GetRoute("/calendar/publicity-end", tag,
		"the last day of a publicity period counted in calendar days", model.ReadCalendar), h.publicityEnd)
	api.Handle(a, staff.GetRoute("/calendar/holidays", tag,
		"a year's holidays and working weekend days; only the statutory holidays until its notice is imported",
		model.ReadCalendar), h.listHolidays)
	api.Handle(a, staff.PostRoute("/calendar/notices", tag,
		"import the State Council's holiday notice from pasted text; in effect at once", model.EditCalendar), h.pasteHolidays)
}

func (h *handlers) publicityEnd(ctx context.Context, in *struct {
	From string `query:"from" required:"true" format:"date"`
	Days int    `query:"days" required:"true" minimum:"1" maximum:"366"`
}) (*api.Body[term.End], error) {
	from, err := quantity.ParseDate(in.From)
	if err != nil || from < "2000-01-01" || from > "2100-01-01" {
		return nil, fault.InvalidField("query.from", "应为日期，如 2026-09-18")
	}
	end, err := h.Calendar.PublicityEnd(ctx, from, in.Days)
	return api.Answer(end), err
}

type holidayBody struct {
	Date quantity.Date `json:"date" format:"date"`
	Name string        `json:"name"`
	Off  bool          `json:"isOffDay" doc:"true for a holiday, false for a weekend day that is a working day (调休)"`
}

func newHolidayBodies(days []model.Holiday) []holidayBody {
	return slicex.Map(days, func(d model.Holiday) holidayBody {
		return holidayBody{Date: d.Day, Name: d.Name, Off: d.Off}
	})
}

type holidaysBody struct {
	api.List[holidayBody]
	Published bool `json:"published" doc:"true if the official holiday notice of every requested year is known; for a year without one, only the statutory holidays are listed"`
}

func (h *handlers) listHolidays(ctx context.Context, in *struct {
	Year int `query:"year" required:"true" minimum:"2000" maximum:"2100"`
	Last int `query:"until_year" maximum:"2100" doc:"also returns the years after year, up to and including this one"`
}) (*api.Body[holidaysBody], error) {
	var days []model.Holiday
	published := true
	for year := in.Year; year <= max(in.Year, in.Last); year++ {
		ofYear, hasNotice, err := h.Calendar.ListHolidays(ctx, year)
		if err != nil {
			return nil, err
		}
		days, published = append(days, ofYear...), published && hasNotice
	}
	return api.Answer(holidaysBody{api.List[holidayBody]{Items: newHolidayBodies(days), Total: int64(len(days))},
		published}), nil
}

type holidayChangeBody struct {
	Year    int           `json:"year"`
	Days    []holidayBody `json:"days" doc:"all the days that the holiday notice names"`
	Added   []holidayBody `json:"added"`
	Changed []holidayBody `json:"changed"`
	Removed []holidayBody `json:"removed"`
}

func (h *handlers) pasteHolidays(ctx context.Context, in *struct {
	DryRun bool `query:"dry_run" doc:"returns the changes without applying them"`
	Body   struct {
		Text string `json:"text" minLength:"1" maxLength:"20000" doc:"the full text of the State Council's holiday notice, from its title to its end"`
	}
}) (*api.Body[holidayChangeBody], error) {
	notice := strings.NewReader(in.Body.Text)
	var change calendar.Change
	var err error
	if in.DryRun {
		change, err = h.Calendar.Check(ctx, notice)
	} else {
		change, err = h.Calendar.Publish(ctx, api.Caller(ctx), notice)
	}
	if err != nil {
		return nil, err
	}
	return api.Answer(holidayChangeBody{
		Year: change.Year, Days: newHolidayBodies(change.Days), Added: newHolidayBodies(change.Added),
		Changed: newHolidayBodies(change.Changed), Removed: newHolidayBodies(change.Removed),
	}), nil
}
