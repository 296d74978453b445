package surveys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/waiting/answercount"
)

// Home is a home of a survey's audience that a resident is bound to.
type Home struct {
	model.SurveyHome
	Label    string
	Relation model.Relation
}

const homesOfResident = `SELECT h.*, p.label, b.relation FROM ` + registry.ActiveBindings + ` b
JOIN survey_homes h ON h.property_id = b.property_id JOIN properties p ON p.id = h.property_id
WHERE b.resident_id = ? AND h.survey_id = ?
ORDER BY p.sort_key, p.id, CASE b.relation WHEN 'owner' THEN 0 ELSE 1 END`

// homesOf returns a resident's homes in a survey's audience, each once. The relation "owner" takes precedence over any
// other.
func (s *Service) homesOf(tx *gorm.DB, surveyID, residentID string) ([]Home, error) {
	var rows []Home
	if err := tx.Raw(homesOfResident, s.Now(), residentID, surveyID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find a resident's homes in survey %s: %w", surveyID, err)
	}
	return slices.CompactFunc(rows, func(a, b Home) bool { return a.PropertyID == b.PropertyID }), nil
}

// FindForResident returns a published survey that covers a home to which the resident is bound. Otherwise it returns
// fault.ErrNotFound.
func (s *Service) FindForResident(ctx context.Context, caller model.Caller, id string) (*model.Survey, error) {
	db := s.DB.Read(ctx)
	v, err := readSurvey(db, surveyByID, id)
	if err != nil {
		return nil, err
	}
	own, err := s.homesOf(db, id, caller.ID)
	if err == nil && (v.Stage == model.SurveyDraft || len(own) == 0) {
		err = fault.ErrNotFound
	}
	return v, err
}

var mineStatus = map[model.SurveyStatus]string{
	"":                    "",
	model.SurveyOpen:      " AND s.opens_at <= @now AND s.closes_at > @now AND s.closed_at IS NULL",
	model.SurveyScheduled: " AND s.opens_at > @now AND s.closed_at IS NULL",
	model.SurveyClosed:    " AND (s.closes_at <= @now OR s.closed_at IS NOT NULL)",
}

// ListMine returns a page of the published surveys that cover a resident's homes, the latest closing time first.
func (s *Service) ListMine(ctx context.Context, caller model.Caller, status model.SurveyStatus, offset,
	limit int) ([]model.Survey, int64, error) {
	from := `FROM surveys s WHERE s.stage = 'published' AND s.id IN (SELECT h.survey_id FROM ` +
		registry.ActiveBindingsNow + ` b JOIN survey_homes h ON h.property_id = b.property_id
WHERE b.resident_id = @resident)` + mineStatus[status]
	return store.Page[model.Survey](s.DB.Read(ctx), store.List{
		Of: "a resident's surveys", Columns: "s.*", From: from, Order: "s.closes_at DESC, s.id DESC",
		Args: []any{map[string]any{"resident": caller.ID, "now": s.Now()}},
	}, offset, limit)
}

// GivenAnswers describes the survey response of one of a resident's homes, as far as the resident may see it.
type GivenAnswers struct {
	PropertyID string          `json:"property_id"`
	Label      string          `json:"label"`
	Answered   bool            `json:"answered"`
	Final      bool            `json:"final,omitempty" doc:"true if the caller cannot replace the response because it is anonymous, or because an owner gave it and the caller is not an owner"`
	Answers    opinion.Answers `json:"answers,omitempty" doc:"the answers that the caller gave; never returned for an anonymous survey"`
	At         *time.Time      `json:"answered_at,omitempty"`

	EnteredConsent string `json:"entered_consent,omitempty" example:"同意" doc:"for an owner: the answer to the consent question, in Chinese, in a response that staff entered or accepted"`
	Accepted       bool   `json:"accepted,omitempty" doc:"true if entered_consent comes from an unverified resident's answer that staff accepted"`
	EnteredID      string `json:"-"` // the EntryID of the response that staff entered

	EntryID      string            `json:"entry_id,omitempty" doc:"the id of the entry with which the caller can deny the answer in entered_consent; see GET /me/entries"`
	DenialStatus model.DoubtStatus `json:"denial_status,omitempty" enum:"@doubt_status" doc:"the status of that denial, once an owner has made it"`
}

// ListOwnResponses returns, for each of a resident's homes in a survey, whether it has answered. Unless the survey is
// anonymous, it includes the answers that the resident personally gave.
func (s *Service) ListOwnResponses(ctx context.Context, caller model.Caller, v *model.Survey) ([]GivenAnswers, error) {
	db := s.DB.Read(ctx)
	own, err := s.homesOf(db, v.ID, caller.ID)
	if err != nil {
		return nil, err
	}
	parties := []string{caller.ID}
	for _, h := range own {
		parties = append(parties, h.PropertyID)
	}
	var rows []model.SurveyResponse
	var there []string
	err = errors.Join(
		db.Raw("SELECT * FROM survey_responses WHERE survey_id = ? AND party_id IN ?", v.ID, parties).Scan(&rows).Error,
		db.Raw("SELECT party_id FROM survey_participants WHERE survey_id = ? AND party_id IN ?", v.ID,
			parties).Scan(&there).Error,
	)
	if err != nil {
		return nil, fmt.Errorf("read what a resident answered: %w", err)
	}
	questions, err := Questions(v)
	if err != nil {
		return nil, err
	}
	out := make([]GivenAnswers, 0, len(own))
	for _, h := range own {
		party := partyOf(v, h.PropertyID, caller.ID)
		g := GivenAnswers{PropertyID: h.PropertyID, Label: h.Label, Answered: slices.Contains(there, party)}
		g.Final = g.Answered && v.Anonymous
		for i := range rows {
			if rows[i].PartyID != party {
				continue
			}
			if err := s.describeResponse(db, &g, &rows[i], questions, caller.ID, h.Relation); err != nil {
				return nil, err
			}
		}
		out = append(out, g)
	}
	return out, nil
}

// describeResponse adds to g the parts of a home's survey response that the resident may read. The resident who gave
// the response sees all its answers. If staff entered the response, an owner of the home sees its answer on consent to
// renewal (改造意愿), unless that owner acquired the home afterwards.
func (s *Service) describeResponse(db *gorm.DB, g *GivenAnswers, row *model.SurveyResponse,
	questions []opinion.Question, residentID string, relation model.Relation) error {
	g.Answered = true
	g.Final = outranks(row, relation)
	answers, err := s.answersOf(row)
	if err != nil {
		return err
	}
	isOwn := row.ResidentID == residentID
	if row.Channel == model.SurveyAccepted {
		if isOwn, err = answercount.IsAuthor(db, residentID, row.ID); err != nil {
			return err
		}
	}
	switch i := markedConsent(questions); {
	case isOwn:
		g.At = &row.AnsweredAt
		g.Answers = answers
	case i >= 0 && row.Channel != model.SurveyByPhone && relation == model.RelationOwner:
		homes, err := registry.ReadHouseholds(db, s.Vault, []string{row.PropertyID}, s.Now())
		if err != nil || homes[row.PropertyID].IsNewOwnerSince(residentID, row.UpdatedAt) {
			return err
		}
		g.EnteredConsent = sayConsent(&questions[i], answers)
		g.EnteredID = entryIDOf(row)
		g.Accepted = row.Channel == model.SurveyAccepted
	}
	return nil
}

// partyOf returns the ID of the party that may answer a survey once. That is the resident if the survey is answered per
// person and residentID is not empty, and otherwise the home.
func partyOf(v *model.Survey, propertyID, residentID string) string {
	if v.Unit == model.PerPerson && residentID != "" {
		return residentID
	}
	return propertyID
}

// waitingForResident selects the surveys that await a resident's answer. Its arguments are the current time, the
// resident's id three times, and the current time twice. It begins with her homes and looks each answer up by its key.
// With NOT EXISTS instead of the outer joins, MariaDB may read all answers of a survey.
const waitingForResident = store.SelectInOrder + `DISTINCT s.id, s.title, s.closes_at
FROM ` + registry.ActiveBindingsOfOne + ` b
CROSS JOIN survey_homes h /*! FORCE INDEX (survey_homes_property) */ ON h.property_id = b.property_id
CROSS JOIN surveys s ON s.id = h.survey_id
LEFT JOIN survey_responses r /*! FORCE INDEX (survey_responses_party) */
ON r.survey_id = s.id AND r.party_id = ` + partyOfHome + `
LEFT JOIN survey_participants p ON p.survey_id = s.id AND p.party_id = ` + partyOfHome + `
WHERE s.stage = 'published' AND +s.motion_id = '' AND s.opens_at <= ? AND s.closes_at > ? AND s.closed_at IS NULL
AND r.party_id IS NULL AND p.party_id IS NULL ORDER BY s.closes_at, s.id`

// partyOfHome is partyOf in SQL, for survey s and its home h. Its argument is the resident's id.
const partyOfHome = "CASE s.unit WHEN 'person' THEN ? ELSE h.property_id END"

// ListUnanswered lists the open surveys that still await an answer from one of the caller's homes or, in a per-person
// survey, from the caller. Only ID, title and closing time are set. It omits questionnaires attached to a motion, which
// are answered with the ballot.
func (s *Service) ListUnanswered(ctx context.Context, caller model.Caller) ([]model.Survey, error) {
	return s.waitingFor(s.DB.Read(ctx), caller.ID)
}

func (s *Service) waitingFor(db *gorm.DB, residentID string) ([]model.Survey, error) {
	now := s.Now()
	return store.All[model.Survey](db, "the surveys that wait for a resident", waitingForResident, now, residentID,
		residentID, residentID, now, now)
}

// noteAnswered marks a survey's invitation in the resident's inbox as answered, once none of the resident's homes still
// has to answer.
func (s *Service) noteAnswered(tx *gorm.DB, surveyID, residentID string) error {
	if residentID == "" { // Staff entered the response at the door.
		return nil
	}
	waiting, err := s.waitingFor(tx, residentID)
	if err != nil || slices.ContainsFunc(waiting, func(w model.Survey) bool { return w.ID == surveyID }) {
		return err
	}
	return messages.MarkAnswered(tx, residentID, "survey", surveyID)
}
