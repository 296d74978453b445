package waiting

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/waiting/answercount"
)

// Row is an unverified resident's answer as listed for the clerk to check. It does not include what the resident
// answered.
type Row struct {
	ID string `json:"id"`
	Subject
	Title       string         `json:"title"`
	EstateID    string         `json:"estate_id"`
	Estate      string         `json:"estate"`
	PropertyID  string         `json:"property_id"`
	Label       string         `json:"label"`
	BindingID   string         `json:"binding_id"`
	Name        string         `json:"name" doc:"the name that the applicant entered"`
	Relation    model.Relation `json:"relation" enum:"owner,tenant,family"`
	Phone       string         `json:"phone" doc:"the phone number on which to call the applicant; may be empty"`
	ListedNames []string       `json:"listed_names" doc:"the names of the home's owners; for a poll, of those on its roll"`
	AnsweredAt  time.Time      `json:"answered_at" doc:"when the resident answered; for a poll, the start of that day"`
	DecidedAt   *time.Time     `json:"decided_at,omitempty"`
	Overridden  bool           `json:"overridden,omitempty" doc:"true if the answer was accepted and staff later retracted or overwrote it"`

	Proposed  bool     `json:"proposed" doc:"true if the answer is preselected for the clerk to accept"`
	Group     string   `json:"group" enum:"ticked,unconfirmed,look" doc:"for a waiting answer: ticked if it is preselected; unconfirmed if it lacks only a full name on the owners' list or a confirmed phone number; look if it needs a closer check"`
	CanAccept bool     `json:"can_accept"`
	Reasons   []Reason `json:"reasons" doc:"the reasons why the answer is not preselected"`
}

// Reason is a reason why a clerk should check an unverified resident's answer before accepting it.
type Reason struct {
	Code    string `json:"code" example:"name_differs"`
	Message string `json:"message"`
	isLack  bool   // information is merely missing; nothing speaks against the applicant
}

// Filter filters the clerk's list of unverified residents' answers.
type Filter struct {
	Subject
	EstateID   string `query:"estate_id" maxLength:"64"`
	PropertyID string `query:"property_id" maxLength:"64"`
	State      string `query:"state" enum:"waiting,accepted" doc:"the state of the answers to list; accepted lists who gave the accepted answers"`
}

const inFilter = ` AND @estate IN ('', e.id) AND @home IN ('', p.id)
AND @motion IN ('', w.motion_id) AND @survey IN ('', w.survey_id) AND e.area_code BETWEEN @area`

// List returns a page of the unverified residents' answers in the caller's area, ordered by estate and home, and their
// total number. It records the access in the audit log.
func (s *Service) List(ctx context.Context, caller model.Caller, f Filter, page registry.Page) ([]Row, int64, error) {
	db := s.DB.Read(ctx)
	state := answercount.IsWaiting
	if f.State == stateAccepted {
		state = "w.state = 'accepted'"
	}
	values := answercount.Parameters(s.Now())
	values["area"] = access.Area(caller.AreaCode)
	values["estate"] = f.EstateID
	values["home"] = f.PropertyID
	values["motion"] = f.MotionID
	values["survey"] = f.SurveyID
	answers, total, err := store.Page[*answer](db, store.List{Of: "waiting answers", Columns: answerColumns,
		From: answersFrom + state + inFilter, Order: "e.name, e.id, p.sort_key, p.id, w.id", Args: []any{values},
	}, page.Offset, page.Limit)
	if err != nil || len(answers) == 0 {
		return nil, total, err
	}
	applicants, err := s.readApplicants(db, answers)
	if err != nil {
		return nil, 0, err
	}
	rows := make([]Row, len(answers))
	for i, a := range answers {
		if rows[i], err = s.newRow(a, applicants[a.ID]); err != nil {
			return nil, 0, err
		}
	}
	return rows, total, s.Bindings.LogReading(ctx, caller, "", fmt.Sprintf("%d 份手机作答的姓名、电话和名册上的姓名", len(rows)))
}

func (s *Service) newRow(a *answer, c *applicant) (row Row, err error) {
	row = Row{ID: a.ID, Subject: a.subject(), Title: a.Title, EstateID: a.EstateID, Estate: a.Estate,
		PropertyID: a.PropertyID, Label: a.Label, BindingID: a.BindingID, Name: c.Name, Relation: c.Request.Relation,
		Phone: c.Phone, ListedNames: c.ListedNames, AnsweredAt: a.AnsweredAt, DecidedAt: a.DecidedAt, Group: "ticked"}
	if a.MotionID != "" {
		row.AnsweredAt = model.HideTimeOfDay(a.AnsweredAt)
	}
	if a.State == model.AnswerAccepted {
		row.Overridden = a.IsOverridden
		row.Relation = a.Relation
		if row.Name, err = s.Vault.Decrypt(registry.BoundNameField, a.Name); err != nil {
			return row, fmt.Errorf("decrypt waiting answer %s: %w", a.ID, err)
		}
		row.Phone, err = s.Vault.Decrypt(registry.BoundPhoneField, a.Phone)
		return row, err
	}
	row.Reasons = listReasons(a, c)
	row.Proposed = len(row.Reasons) == 0
	row.CanAccept = !a.IsAnswered && c.OffRoll == ""
	if slices.ContainsFunc(row.Reasons, func(r Reason) bool { return !r.isLack }) {
		row.Group = "look"
	} else if !row.Proposed {
		row.Group = "unconfirmed"
	}
	return row, nil
}

// listReasons returns the reasons why a clerk should check an unverified resident's answer before accepting it, the
// most serious first. An answer without any is preselected for acceptance.
func listReasons(a *answer, c *applicant) (reasons []Reason) {
	add := func(applies bool, r Reason) {
		if applies {
			reasons = append(reasons, r)
		}
	}
	if c.OffRoll != "" {
		return []Reason{{Code: string(notOnRoll), Message: c.OffRoll}}
	}
	add(a.IsAnswered, Reason{Code: string(homeHasAnswered), Message: "这户已有回答"})
	if c.Request.Status == model.BindingVerified {
		return reasons
	}
	isOwner := c.Request.Relation == model.RelationOwner
	isListed := len(c.ListedNames) > 0
	add(c.HasRival, Reason{Code: "several_answers", Message: "这户还有别人作答"})
	add(c.HasBoundOwner, Reason{Code: "owner_bound", Message: "这户已有房主核实过身份"})
	add(c.WasRefused || a.WasRefused, Reason{Code: "refused_before", Message: "这个账号以前被拒绝或解除过"})
	add(c.UsedOtherName, Reason{Code: "other_name", Message: "这个账号还填过别的姓名"})
	add(!isOwner, Reason{Code: "not_owner", Message: "不是房主本人"})
	add(c.NamesDeceased, Reason{Code: "owner_deceased", Message: "这位房主已登记去世"})
	add(slices.Contains(c.Hints, roster.HintDeath), Reason{Code: "remark_death", Message: "名册备注提到去世，尚未登记"})
	add(slices.Contains(c.Hints, roster.HintSale), Reason{Code: "remark_sale", Message: "名册备注提到已卖或过户，尚未登记"})
	isUnmatched := isOwner && isListed && !c.NameMatches && !c.NamesDeceased
	add(c.HasNewcomer && !c.NameMatches, Reason{Code: "home_sold", Message: "这户已过户或产权人有变动，新房主不能回答这次征询"})
	add(isUnmatched && !c.FitsPartial, Reason{Code: "name_differs", Message: "姓名和名册不一样"})
	add(isUnmatched && c.FitsPartial, Reason{Code: "listed_name_partial", Message: "名册上的姓名不全，写出的字对得上", isLack: true})
	add(!isListed, Reason{Code: "no_listed_name", Message: "名册上没有姓名", isLack: true})
	add(!c.IsPhoneConfirmed, Reason{Code: "phone_unconfirmed", Message: "没有微信确认的手机号", isLack: true})
	return reasons
}
