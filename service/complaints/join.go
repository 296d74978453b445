package complaints

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
)

// Errors that reject joining a neighbour's case ("me too", 我也遇到).
var (
	ErrJoinClosed   = fault.New(fault.Conflict, "complaint_closed", "这件事已经办完了，还有问题请另外反映")
	ErrNotNeighbour = fault.New(fault.Forbidden, "not_a_neighbour", "住在这个小区的人才能点“我也遇到”，请先找到您家")
)

// NearbyCase is a similar case in the same estate, as shown to other residents. It contains no text that anybody wrote,
// and no location more exact than the building.
type NearbyCase struct {
	ID           string          `json:"id"`
	Number       string          `json:"number"`
	CategoryCode string          `json:"category"`
	CategoryName string          `json:"category_label"`
	Building     string          `json:"building,omitempty"`
	FiledAt      time.Time       `json:"filed_at"`
	Status       complaint.State `json:"status" enum:"@complaint_status"`
	Joined       int64           `json:"me_too"`
}

// nearDays is how many days back Nearby looks for similar cases.
const nearDays = 30

const nearbyCases = `SELECT c.id, c.number, c.category_code, c.building, c.status, c.filed_at, (SELECT COUNT(*)
FROM complaint_joins j WHERE j.complaint_id = c.id) AS joined
FROM complaints c WHERE c.estate_id = ? AND (? = '' OR c.category_code = ?) AND (? = '' OR c.building = ?)
AND c.status IN ? AND c.filed_at >= ?
AND c.kind IN ('complaint', 'help') AND c.category_code <> 'dispute' AND +c.lift_plan_id = ''
AND +c.outside_record_id = '' AND c.survey_id = '' AND c.resident_id <> ?
AND NOT EXISTS (SELECT 1 FROM complaint_joins m WHERE m.complaint_id = c.id AND m.resident_id = ?)
ORDER BY c.filed_at DESC, c.id DESC LIMIT 20`

// Nearby lists up to 20 recent open cases of an estate that resemble the one a resident is about to file. It omits the
// cases that the caller reported or joined, and private ones, such as disputes between neighbours.
func (s *Service) Nearby(ctx context.Context, caller model.Caller, estateID, category,
	building string) ([]NearbyCase, error) {
	rows := []NearbyCase{}
	since := s.Now().AddDate(0, 0, -nearDays)
	block := buildingIn(building)
	if err := s.DB.Read(ctx).Raw(nearbyCases, estateID, category, category, block, block, openStates(), since, caller.ID,
		caller.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("look for like cases: %w", err)
	}
	r, err := routingOn(s.DB.Read(ctx), "", quantity.DateOf(s.Now()))
	if err != nil {
		return nil, err
	}
	for i := range rows {
		category, _ := r.findCategory(rows[i].CategoryCode)
		rows[i].CategoryName = category.Label
	}
	return rows, nil
}

// CheckJoinable returns fault.ErrNotFound unless the case exists and may be shown to other residents.
func (s *Service) CheckJoinable(ctx context.Context, id string) error {
	const shown = `SELECT id FROM complaints WHERE id = ? AND estate_id <> '' AND kind IN ('complaint', 'help')
AND category_code <> 'dispute' AND lift_plan_id = '' AND outside_record_id = '' AND survey_id = ''`
	_, err := store.One[model.Complaint](s.DB.Read(ctx), "case "+id, shown, id)
	return err
}

// Joining is the result of a 我也遇到.
type Joining struct {
	Count int64  // how many residents have joined the case
	Own   *Filed // the case that was made of the neighbour's report; nil if there was none
}

// JoinCase records that the caller has the same problem as a neighbour's open case (我也遇到), so that the caller is
// notified of the answer. Words or files in f become her own case; see joinWithReport. Without them, f.Danger marks the
// joined case as a danger (险情), once per resident.
func (s *Service) JoinCase(ctx context.Context, caller model.Caller, id string, f Filing) (Joining, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (joining Joining, _ error) {
		c, err := s.lockCase(tx, id)
		if err != nil {
			return joining, err
		}
		hasReport := f.textOrPlaceholder() != ""
		if !c.Status.Open() && !hasReport {
			return joining, ErrJoinClosed
		}
		if lives, err := registry.LivesIn(tx, caller.ID, c.EstateID, s.Now()); err != nil || !lives {
			return joining, cmp.Or[error](err, ErrNotNeighbour)
		}
		d := &runningStep{Service: s, ctx: ctx, tx: tx, caller: caller, c: c, at: s.Now()}
		if hasReport {
			joining.Own, err = d.joinWithReport(f)
		} else {
			err = d.joinByTap(f.Danger)
		}
		if err != nil {
			return joining, err
		}
		joining.Count, err = countJoins(tx, id)
		return joining, err
	})
}

func (d *runningStep) joinByTap(danger model.Danger) error {
	if err := d.joinCase(d.tx, d.c, d.caller.ID, model.JoinedByTap); err != nil {
		return err
	}
	return d.markNeighboursDanger(danger)
}

func countJoins(db *gorm.DB, id string) (n int64, _ error) {
	return store.Value[int64](db, "the count of who joined case "+id,
		"SELECT COUNT(*) FROM complaint_joins WHERE complaint_id = ?", id)
}

// AddNote adds a supervision note (督办意见) to a case. The note is hidden from the resident.
func (s *Service) AddNote(ctx context.Context, caller model.Caller, id, words string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		c, err := s.lockCase(tx, id)
		if err != nil {
			return err
		}
		if err := checkWords(words); err != nil {
			return err
		}
		if err := s.insertStep(tx, caller, c, &model.ComplaintStep{Step: model.StepNote}, words); err != nil {
			return err
		}
		if err := s.notifyOffice(tx, c, model.StepNote, "", s.Now()); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductCases, c, "note", "")
	})
}

// AssignmentResult is the outcome of a bulk assignment for one case.
type AssignmentResult struct {
	ID     string          `json:"id"`
	Status complaint.State `json:"status,omitempty" enum:"@complaint_status"`
	Code   string          `json:"code,omitempty" doc:"the error code that says why the case was not assigned"`
	Detail string          `json:"detail,omitempty"`

	Number         string         `json:"number,omitempty"`
	WithoutAccount []PaperHandler `json:"without_account,omitempty" doc:"the assigned departments that have no account and need a printed handover (交办单)"`
}

// AssignAll assigns several cases, each in a transaction of its own: one that
// cannot be assigned does not hold up the rest.
func (s *Service) AssignAll(ctx context.Context, caller model.Caller, ids []string,
	act StepRequest) ([]AssignmentResult, error) {
	out := make([]AssignmentResult, 0, len(ids))
	for _, id := range ids {
		var one AssignmentResult
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			c, err := s.takeStep(ctx, tx, caller, id, act)
			if err != nil {
				return err
			}
			one = AssignmentResult{ID: id, Status: c.Status, Number: c.Number}
			one.WithoutAccount, err = listPaperHandlers(tx, c)
			return err
		})
		if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused {
			one = AssignmentResult{ID: id, Code: refusal.Code, Detail: refusal.Detail}
		} else if err != nil {
			return nil, err
		}
		out = append(out, one)
	}
	return out, nil
}
