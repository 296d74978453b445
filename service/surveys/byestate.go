package surveys

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// EstateSurvey is a survey that asks a whole estate for its consent to renewal (改造意愿) or its satisfaction, with that
// estate's results.
type EstateSurvey struct {
	Survey      *model.Survey
	Rated       *opinion.Question // the question that yields the satisfaction rate, or nil; see FindRated
	AsksConsent bool
	EndedAt     time.Time // when the survey ended, or will end
	Homes       int64     // number of the estate's homes in the audience; 0 in a draft
	Answered    int64

	// Consent counts the answers on consent to renewal (改造意愿). Consent and the following fields are set only once the
	// survey has its result.
	Consent   *ConsentCount
	IsDoubted bool // an answer from the estate is in doubt (待核实), so Consent gives no verdict yet
	// Grades holds the answer counts of the question Rated, grouped by satisfaction. It is zero if the survey's results
	// are withheld, or if the options' labels contradict the satisfaction levels assigned to the options.
	Grades        opinion.GradeCount
	LacksValid    bool // the grades were counted, and none is valid
	IsHidden      bool // the estate's results are withheld to protect anonymity
	GradeConflict string
	PhonesLeftOut bool // the anonymous survey has phone answers that are too few to count
	IsPapersOnly  bool // its figures are therefore those of the papers alone
	LacksPhones   bool // it gives no rate; see model.Survey.EndedUncounted
	LacksPlaces   bool // the anonymous survey covers several estates, and has no complete figures for each
}

// questionnaire says which of a survey's questions ask for consent to renewal and for satisfaction, and holds an empty
// tally for the questions.
type questionnaire struct {
	consent, satisfaction int // indexes of questions, or -1
	rated                 *opinion.Question
	gradeConflict         string
	blank                 *opinion.Tally
}

// askedSurvey is a survey together with the estates in its audience.
type askedSurvey struct {
	*model.Survey
	questionnaire
	turnout opinion.Turnout           // of an anonymous survey
	estates []askedEstate             // in the order of the survey's results
	tallies map[string]*opinion.Tally // by part key: the total and, for a community's or street's survey, each estate
}

type askedEstate struct {
	SurveyID, EstateID, AreaCode string
	Homes, Answered              int64
}

// Queries for the surveys that cover some estates. They read the surveys of every community in an estate's street, not
// just of its own, because the estate may have belonged to another community when it was surveyed.
const (
	surveysOverEstates = `SELECT v.*, (SELECT COUNT(*) FROM survey_responses r WHERE r.survey_id = v.id) AS answered,
` + turnoutColumns + ` FROM surveys v WHERE v.audience_type = 'estate' AND v.audience_id IN @estates
UNION ALL SELECT v.*, 0, ` + turnoutColumns + ` FROM surveys v WHERE v.audience_type IN ('community', 'street')
AND SUBSTR(v.audience_id, 1, 9) IN (SELECT SUBSTR(e.area_code, 1, 9) FROM estates e WHERE e.id IN @estates)`
	// estatesOfSurveys counts the homes and responses of each survey in @surveys, by estate. It covers the estates in
	// @estates or, for an anonymous survey, all estates of the street. An anonymous survey's stored results are hidden
	// for an estate if they could expose a few respondents, and that also depends on the other estates' counts.
	estatesOfSurveys = `SELECT v.id AS survey_id, e.id AS estate_id, e.area_code,
(SELECT COUNT(*) FROM survey_homes h WHERE h.survey_id = v.id AND h.estate_id = e.id) AS homes,
CASE WHEN v.anonymous = 1 THEN (SELECT COUNT(*) FROM survey_homes h CROSS JOIN survey_participants p
WHERE h.survey_id = v.id AND h.estate_id = e.id AND p.survey_id = h.survey_id AND p.party_id = h.property_id)
ELSE (SELECT COUNT(*) FROM survey_responses r WHERE r.survey_id = v.id AND r.estate_id = e.id) END AS answered
FROM surveys v CROSS JOIN estates e
WHERE v.id IN @surveys
AND e.area_code BETWEEN SUBSTR(v.audience_id, 1, 9) AND CONCAT(SUBSTR(v.audience_id, 1, 9), '999')
AND (v.anonymous = 1 OR e.id IN @estates) ORDER BY e.name, e.id`
)

// isWide reports whether a survey is addressed to a whole community or street, and so may cover several estates.
func isWide(v *model.Survey) bool {
	return v.AudienceType == model.ToCommunity || v.AudienceType == model.ToStreet
}

// needsTallies reports whether this closed survey's answer counts must be loaded to check the conditions of a project's
// step (关口). Usually the number of responses is enough. The answer counts are needed in two cases:
//   - the survey asks for consent to renewal (改造意愿);
//   - it is anonymous, so that only the answer counts show how many answers count.
func (a *askedSurvey) needsTallies() bool { return a.consent >= 0 || a.Anonymous }

// isUnplaced reports whether the survey is anonymous, covers several estates and has no figures by estate. Only
// releases up to 0.7.0 stored such figures.
func (a *askedSurvey) isUnplaced() bool {
	return a.Anonymous && isWide(a.Survey) && a.countPlaced() == 0
}

// countPlaced returns the number of answers in the tallies of single estates.
func (a *askedSurvey) countPlaced() int64 {
	return countAll(a.tallies) - cmp.Or(a.tallies[whole], a.blank).N
}

// ListByEstate returns, by estate ID, the surveys on consent to renewal or on satisfaction that cover the whole estate,
// alone or as part of a community or street. Drafts are included, and the survey that ends last comes first. An
// anonymous survey of several estates says nothing about one of them, and is left out. ListByEstate uses a
// fixed number of SQL queries and writes nothing. For the satisfaction counts, use ListRated.
func (s *Service) ListByEstate(tx *gorm.DB, estateIDs []string) (map[string][]EstateSurvey, error) {
	asked, err := readAskedSurveys(tx, estateIDs)
	if err != nil {
		return nil, err
	}
	now := s.Now()
	closed := slices.DeleteFunc(slices.Clone(asked), func(a *askedSurvey) bool {
		return !a.HasResult(now) || !a.needsTallies()
	})
	if err := s.addEstatesAndTallies(tx, estateIDs, asked, closed); err != nil {
		return nil, err
	}
	byEstate := groupByEstate(estateIDs, slices.DeleteFunc(asked, (*askedSurvey).isUnplaced))
	return byEstate, s.markDoubted(tx, byEstate)
}

// ListRated returns, by estate ID, the closed surveys that cover the whole estate and can yield a satisfaction rate
// (满意率). It also counts the satisfaction levels chosen in the estate; see EstateSurvey.Grades.
func (s *Service) ListRated(tx *gorm.DB, estateIDs []string) (map[string][]EstateSurvey, error) {
	asked, err := readAskedSurveys(tx, estateIDs)
	if err != nil {
		return nil, err
	}
	now := s.Now()
	asked = slices.DeleteFunc(asked, func(a *askedSurvey) bool {
		return !a.HasResult(now) || a.rated == nil
	})
	if err := s.addEstatesAndTallies(tx, estateIDs, asked, asked); err != nil {
		return nil, err
	}
	return groupByEstate(estateIDs, asked), nil
}

// addEstatesAndTallies loads the estates of the surveys in asked, and the answer counts of those in its subset closed.
func (s *Service) addEstatesAndTallies(tx *gorm.DB, estateIDs []string, asked, closed []*askedSurvey) error {
	if err := addEstatesOfWide(tx, asked, estateIDs); err != nil {
		return err
	}
	return s.addFinalTallies(tx, closed)
}

// groupByEstate returns, for each estate in estateIDs, those of the surveys in asked that cover it.
func groupByEstate(estateIDs []string, asked []*askedSurvey) map[string][]EstateSurvey {
	out := slicex.ToMap(estateIDs, func(id string) (string, []EstateSurvey) { return id, nil })
	for _, a := range asked {
		for i, e := range a.describeEstates() {
			id := a.estates[i].EstateID
			if list, isWanted := out[id]; isWanted {
				out[id] = append(list, e)
			}
		}
	}
	return out
}

func readAskedSurveys(tx *gorm.DB, estateIDs []string) ([]*askedSurvey, error) {
	var rows []struct {
		model.Survey
		opinion.Turnout
		Answered int64
	}
	if err := tx.Raw(surveysOverEstates, map[string]any{"estates": estateIDs}).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the surveys of estates: %w", err)
	}
	var asked []*askedSurvey
	parsed := questionnaireCache{}
	for i := range rows {
		v := &rows[i].Survey
		q, err := parsed.parse(v)
		if err != nil {
			return nil, err
		}
		if q.consent < 0 && q.satisfaction < 0 {
			continue
		}
		a := &askedSurvey{Survey: v, questionnaire: q, turnout: rows[i].Turnout}
		if !isWide(v) {
			a.estates = []askedEstate{
				{EstateID: v.AudienceID, Homes: v.Base, Answered: rows[i].Answered + a.turnout.CountShown()},
			}
		}
		asked = append(asked, a)
	}
	slices.SortFunc(asked, func(a, b *askedSurvey) int {
		return cmp.Or(b.EndsAt().Compare(a.EndsAt()), cmp.Compare(b.ID, a.ID))
	})
	return asked, nil
}

// questionnaireCache caches parsed questionnaires, so that identical ones are parsed once. Most surveys come from a
// template.
type questionnaireCache map[questionnaireKey]questionnaire

type questionnaireKey struct {
	questions               string
	unit                    model.SurveyUnit
	isCarried, fairlyCounts bool
}

func (c questionnaireCache) parse(v *model.Survey) (questionnaire, error) {
	key := questionnaireKey{v.Questions, v.Unit, v.MotionID != "", v.FairlyCounts}
	if q, isParsed := c[key]; isParsed {
		return q, nil
	}
	questions, err := Questions(v)
	if err != nil {
		return questionnaire{}, err
	}
	q := questionnaire{
		consent:      markedConsent(questions),
		satisfaction: FindRated(v, questions),
		blank:        opinion.NewTally(questions, v.FairlyCounts),
	}
	if q.satisfaction >= 0 {
		q.rated = &questions[q.satisfaction]
		q.gradeConflict = q.rated.GradeConflict()
	}
	c[key] = q
	return q, nil
}

// addEstatesOfWide fills in the estates covered by each survey that is addressed to a whole community or street. A
// published survey covers the estates whose homes it asked. A draft covers the estates that are now in its community or
// street.
func addEstatesOfWide(tx *gorm.DB, asked []*askedSurvey, estateIDs []string) error {
	ids := surveyIDs(asked, func(a *askedSurvey) bool { return isWide(a.Survey) })
	if len(ids) == 0 {
		return nil
	}
	var rows []askedEstate
	args := map[string]any{"surveys": ids, "estates": estateIDs}
	if err := tx.Raw(estatesOfSurveys, args).Scan(&rows).Error; err != nil {
		return fmt.Errorf("count the homes of surveys by estate: %w", err)
	}
	bySurvey := slicex.GroupBy(rows, func(e askedEstate) string { return e.SurveyID })
	for _, a := range asked {
		for _, e := range bySurvey[a.ID] {
			if e.Homes > 0 || a.Stage == model.SurveyDraft && strings.HasPrefix(e.AreaCode, a.AudienceID) {
				a.estates = append(a.estates, e)
			}
		}
	}
	return nil
}

func surveyIDs(asked []*askedSurvey, matches func(*askedSurvey) bool) (ids []string) {
	for _, a := range asked {
		if matches(a) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// describeEstates returns one EstateSurvey for each estate that the survey covers. Only a closed survey has tallies.
func (a *askedSurvey) describeEstates() []EstateSurvey {
	out := make([]EstateSurvey, len(a.estates))
	for i, e := range a.estates {
		out[i] = EstateSurvey{Survey: a.Survey, Rated: a.rated, AsksConsent: a.consent >= 0,
			EndedAt: a.EndsAt(), Homes: e.Homes, Answered: e.Answered}
	}
	if a.isUnplaced() {
		for i := range out {
			out[i].Answered = 0
			out[i].LacksPlaces = true
		}
		return out
	}
	if a.tallies == nil {
		return out
	}
	counted := cmp.Or(a.tallies[whole], a.blank).N
	for i, t := range a.shownTallies() {
		e := &out[i]
		if !isWide(a.Survey) && a.Anonymous {
			e.Answered = counted
		}
		if t != nil { // In an anonymous per-person survey, only the tally shows how many answered.
			e.Answered = max(e.Answered, t.N)
		}
		if e.AsksConsent {
			e.Consent = a.countConsent(t, a.estates[i])
		}
		e.GradeConflict = a.gradeConflict
		if a.Anonymous {
			e.IsHidden = t == nil && a.mayHaveAnswered(e)
			e.PhonesLeftOut = a.turnout.CountLeftOut(counted) > 0
			e.IsPapersOnly = a.turnout.IsPapersOnly(counted)
			e.LacksPhones = a.EndedUncounted && a.turnout.LacksRate(counted)
			e.LacksPlaces = isWide(a.Survey) && a.countPlaced() != counted
		}
		if e.LacksPhones || e.LacksPlaces {
			continue
		}
		if e.Rated != nil && t != nil && a.gradeConflict == "" {
			figure := t.Figure(a.satisfaction)
			e.Grades = figure.CountGrades()
			e.LacksValid = e.Grades.Valid == 0
		}
	}
	return out
}

// mayHaveAnswered reports whether anybody in the estate may have answered an anonymous survey.
func (a *askedSurvey) mayHaveAnswered(e *EstateSurvey) bool {
	if isWide(a.Survey) {
		return e.Answered > 0 || a.Unit == model.PerPerson
	}
	return a.turnout.Papers+a.turnout.Phones > 0
}

// shownTallies returns a survey's tally for each estate. An entry is nil if it must be hidden to keep answers
// anonymous, as it is in the survey's own results.
func (a *askedSurvey) shownTallies() []*opinion.Tally {
	all := cmp.Or(a.tallies[whole], a.blank)
	tallies := make([]*opinion.Tally, len(a.estates))
	parts := make([]Slice, len(a.estates))
	for i, e := range a.estates {
		tallies[i] = all
		if isWide(a.Survey) {
			tallies[i] = cmp.Or(a.tallies[partOf(ByEstate, e.EstateID)], a.blank)
		}
		parts[i].Responses = tallies[i].N
	}
	if a.Anonymous {
		hideSmallSlices(parts, ByEstate, nil, all.N)
	}
	for i := range parts {
		if parts[i].Hidden {
			tallies[i] = nil
		}
	}
	return tallies
}

// countConsent counts an estate's answers to a survey's question on consent to the renewal. t is the estate's tally, or
// nil if its counts are hidden; the result is then marked IsHidden.
func (a *askedSurvey) countConsent(t *opinion.Tally, e askedEstate) *ConsentCount {
	if t == nil {
		return &ConsentCount{IsHidden: true}
	}
	answered := e.Answered
	if a.Anonymous && !isWide(a.Survey) {
		answered = a.turnout.Papers + a.turnout.Phones
	}
	return new(countFinalConsent(t.Figure(a.consent), e.Homes, answered))
}
