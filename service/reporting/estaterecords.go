package reporting

import (
	"context"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
)

// EstateRecords holds the schemes, surveys and projects shown on an estate's page, and counts of how its residents can
// be reached.
type EstateRecords struct {
	Schemes   []EstateScheme  `json:"schemes" doc:"the schemes of the estate, its buildings and its stairwells, without withdrawn ones"`
	Surveys   []EstateSurvey  `json:"surveys" doc:"the surveys of the estate or of a part of it, without those that are attached to a vote"`
	Projects  []EstateProject `json:"projects"`
	Steps     []EstateStep    `json:"project_steps" doc:"the completed steps of the estate's projects"`
	Residents EstateResidents `json:"residents"`
}

// EstateScheme is a renewal scheme (改造方案) in its current version, as listed on an estate's page.
type EstateScheme struct {
	ID          string          `json:"id"`
	ScopeType   model.ScopeType `json:"scope_type" enum:"estate,building,unit"`
	Title       string          `json:"title"`
	Version     int             `json:"version"`
	PublishedAt *time.Time      `json:"published_at,omitempty"`
}

// EstateSurvey is a survey with its end time, as listed on an estate's page.
type EstateSurvey struct {
	ID      string    `json:"id"`
	Title   string    `json:"title"`
	IsDraft bool      `json:"draft"`
	IsOver  bool      `json:"over"`
	EndsAt  time.Time `json:"ends_at"`
}

// EstateProject is a renewal project with its creation time, as listed on an estate's page.
type EstateProject struct {
	ID        string        `json:"id"`
	Name      string        `json:"name"`
	BatchYear int           `json:"batch_year"`
	CreatedAt time.Time     `json:"created_at"`
	StoppedOn quantity.Date `json:"stopped_on,omitempty" format:"date"`
}

// EstateStep is a completed step of a project.
type EstateStep struct {
	ProjectID   string       `json:"project_id"`
	Step        project.Step `json:"step" enum:"@project_step"`
	Words       string       `json:"words" gorm:"-" doc:"the Chinese name of the step, as the estate's stages use it"`
	DoneAt      time.Time    `json:"done_at"`
	LetPass     bool         `json:"passed_by_county"`
	IsAutomatic bool         `json:"automatic,omitempty" doc:"true if another act completed the step, such as recording the start of works"`
}

// EstateResidents holds counts of how an estate's residents can be reached. Pending counts requests; the other fields
// count homes.
type EstateResidents struct {
	Bound       int64 `json:"bound" doc:"the number of homes to which a resident's account is bound"`
	Pending     int64 `json:"pending" doc:"the number of binding requests that are waiting for staff"`
	Absent      int64 `json:"absent" doc:"the number of homes that are let or empty"`
	WrongNumber int64 `json:"wrong_number" doc:"the number of homes with a living owner whose phone number is marked as wrong"`

	ByPhone int64 `json:"by_phone" doc:"the number of homes with a bound owner, or with a living owner who has a usable mobile or document number in the owners' list; parking spaces, storage rooms and common parts are not counted"`
	Offline int64 `json:"offline" doc:"the number of homes whose owners cannot yet vote, sign or pledge by phone; parking spaces, storage rooms and common parts are not counted"`
}

const (
	schemesOnPage = `SELECT s.id, s.scope_type, v.title, v.version, v.published_at FROM schemes s
JOIN scheme_versions v ON v.scheme_id = s.id AND v.version = s.version
WHERE s.estate_id = @estate AND s.stage = 'open' ORDER BY s.created_at, s.id`
	surveysOnPage = `SELECT id, title, stage, opens_at, closes_at, closed_at, has_papers FROM surveys
WHERE area_code = @area AND motion_id = '' AND audience_id IN ` + registry.PlacesOfEstate + ` ORDER BY created_at, id`
	projectsOnPage = `SELECT id, name, batch_year, created_at, stopped_on FROM projects WHERE estate_id = @estate
ORDER BY batch_year, id`
	stepsOnPage = `SELECT t.project_id, t.step, t.done_at, t.pass_reason <> '' AS let_pass, t.is_automatic
FROM projects p JOIN project_steps t ON t.project_id = p.id WHERE p.estate_id = @estate ORDER BY t.done_at`
	residentsOnPage = `SELECT (SELECT COUNT(DISTINCT x.property_id) FROM ` + registry.ActiveBindingsNow + ` x
  WHERE x.estate_id = @estate) AS bound,
(SELECT COUNT(*) FROM properties p JOIN bindings x ON x.property_id = p.id
  WHERE p.estate_id = @estate AND ` + registry.AwaitsOffice + `) AS pending,
(SELECT COUNT(*) FROM properties p WHERE p.estate_id = @estate AND p.retired_at IS NULL
  AND p.occupancy IN ('let', 'empty')) AS absent,
(SELECT COUNT(DISTINCT p.id) FROM wrong_numbers w CROSS JOIN owners o ON o.id = w.owner_id
  AND o.phone_index = w.phone_index CROSS JOIN properties p ON p.id = o.property_id
  WHERE p.estate_id = @estate AND p.retired_at IS NULL
  AND NOT EXISTS (SELECT 1 FROM deaths d WHERE d.owner_id = o.id)) AS wrong_number,
(SELECT COUNT(*) FROM properties p WHERE p.estate_id = @estate AND p.retired_at IS NULL
  AND ` + registry.NotAccessory + `) AS by_phone`
)

// ReadRecords reads an estate's schemes, surveys and projects, and counts its homes by how their residents can be
// reached.
func (s *Service) ReadRecords(ctx context.Context, at *Estate) (EstateRecords, error) {
	var r EstateRecords
	var surveys []model.Survey
	values := map[string]any{"estate": at.ID, "area": at.AreaCode, "now": s.Now()}
	for query, into := range map[string]any{schemesOnPage: &r.Schemes, surveysOnPage: &surveys,
		projectsOnPage: &r.Projects, stepsOnPage: &r.Steps, residentsOnPage: &r.Residents} {
		if err := s.DB.Read(ctx).Raw(query, values).Scan(into).Error; err != nil {
			return r, fmt.Errorf("read the records of estate %s: %w", at.ID, err)
		}
	}
	offline, err := s.Registry.CountOwnersOffline(ctx, model.ToEstate, at.ID)
	if err != nil {
		return r, err
	}
	r.Residents.Offline = offline
	r.Residents.ByPhone -= offline // the query counted the offline homes too
	for i, step := range r.Steps {
		r.Steps[i].Words = project.ConfirmWords[step.Step]
	}
	for i := range surveys {
		v := &surveys[i]
		r.Surveys = append(r.Surveys, EstateSurvey{ID: v.ID, Title: v.Title, IsDraft: v.Stage == model.SurveyDraft,
			IsOver: v.HasResult(s.Now()), EndsAt: v.EndsAt()})
	}
	return r, nil
}
