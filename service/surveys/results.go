package surveys

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// Slicing is the dimension by which survey results are broken down.
type Slicing string

// The dimensions by which survey results can be broken down. An anonymous survey has no breakdown, except
// those by estate and building that releases up to 0.7.0 stored.
const (
	Unsliced     Slicing = ""
	ByEstate     Slicing = "estate"
	ByBuilding   Slicing = "building"
	ByUnit       Slicing = "unit"
	ByFloorGroup Slicing = "floor_group"
	ByRelation   Slicing = "relation"
	ByChannel    Slicing = "channel"
)

// Results holds the aggregated results of a survey.
type Results struct {
	Survey    *model.Survey
	Base      int64               // number of homes in the audience
	Responses int64               // in an anonymous survey, without phone answers that are too few to count
	Counted   int64               // number of responses in the figures; 0 until an anonymous survey has its result
	Rate      *opinion.Hundredths // see opinion.ResponseRate
	Channels  map[string]int64    // number of responses by channel
	Visits    map[string]int64    // number of homes by the outcome of the latest door visit
	// Hidden is true if the survey's statistics are withheld because IsRunning is set, or fewer than five responses are
	// counted. This applies only to anonymous surveys and to results shown to the public.
	Hidden    bool
	Questions []opinion.Figure
	Slices    []Slice
	Kept      bool // the survey supports the requested breakdown

	IsRunning     bool // the survey is anonymous and has no result yet
	PhonesLeftOut bool // the anonymous survey closed with phone answers that are too few to count
	IsPapersOnly  bool // its figures are therefore those of the papers alone
	LacksRate     bool // Questions has no satisfaction rates; see model.Survey.EndedUncounted

	turnout opinion.Turnout // of an anonymous survey; not for staff
	entered *opinion.Tally  // tally of the responses that staff entered at the door; nil if there are none
}

// Slice holds the survey results of one subgroup of the audience, such as a building.
type Slice struct {
	Key, Label string
	Base       int64 // number of homes in the subgroup; 0 for a breakdown by relation or channel
	Responses  int64
	Rate       *opinion.Hundredths
	Hidden     bool // withheld because fewer than five took part, or because subtraction would reveal such a group
	Questions  []opinion.Figure

	around string // key of the enclosing place, such as a building's estate
}

// reply is one survey response, decoded for counting.
type reply struct {
	row     *model.SurveyResponse // supplies the attributes for the breakdowns
	answers opinion.Answers
}

func (r reply) sliceKey(by Slicing) string {
	switch by {
	case ByEstate:
		return r.row.EstateID
	case ByBuilding:
		return r.row.BuildingID
	case ByUnit:
		return r.row.UnitID
	case ByFloorGroup:
		return r.row.FloorGroup
	case ByRelation:
		return cmp.Or(string(r.row.Relation), "unknown")
	case ByChannel:
		return string(r.row.Channel)
	default:
		return ""
	}
}

// Results returns a survey's current results, broken down by the given dimension, such as building. It adds the latest
// responses to the stored tallies in memory and writes nothing.
func (s *Service) Results(ctx context.Context, v *model.Survey, by Slicing) (r *Results, err error) {
	err = s.DB.ReadSnapshot(ctx, func(db *gorm.DB) error {
		read, err := s.readFigures(db, v)
		if err != nil {
			return err
		}
		r = wholeResults(read[0])
		return s.addParts(db, read[0], by, r)
	})
	return r, err
}

// WholeResults returns the current results of several surveys over all their responses, without breakdowns or the
// counts by channel and door visit.
func (s *Service) WholeResults(ctx context.Context, surveys []*model.Survey) ([]*Results, error) {
	if len(surveys) == 0 {
		return nil, nil
	}
	results := make([]*Results, len(surveys))
	return results, s.DB.ReadSnapshot(ctx, func(db *gorm.DB) error {
		read, err := s.readFigures(db, surveys...)
		if err != nil {
			return err
		}
		for i, k := range read {
			results[i] = wholeResults(k)
		}
		return nil
	})
}

// wholeResults returns a survey's results over all responses, not split by subgroup.
func wholeResults(k *storedFigures) *Results {
	v := k.survey
	if v.Anonymous {
		return anonymousResults(k)
	}
	all := k.wholeNow()
	return &Results{Survey: v, Base: v.Base, Counted: all.N, Responses: all.N,
		Rate: opinion.ResponseRate(all.N, v.Base), Questions: all.Figures()}
}

// addParts adds to r the response counts by channel, the requested breakdown and the door visit counts.
func (s *Service) addParts(db *gorm.DB, k *storedFigures, by Slicing, r *Results) error {
	v := k.survey
	r.Kept = !v.Anonymous || by == Unsliced
	if r.IsRunning {
		return nil
	}
	if !v.Anonymous {
		channels, err := s.talliesBy(db, k, ByChannel)
		if err != nil {
			return err
		}
		r.entered = channels[string(model.SurveyAtDoor)]
		r.Channels = make(map[string]int64, len(channels))
		for channel, t := range channels {
			r.Channels[channel] = t.N
		}
	}
	if by != Unsliced {
		parts, err := s.talliesBy(db, k, by)
		if err != nil {
			return err
		}
		if r.Kept = r.Kept || len(parts) > 0; r.Kept {
			if r.Slices, err = s.readSlices(db, k, by, parts, r); err != nil {
				return err
			}
		}
	}
	return s.countVisits(db, v, r)
}

func (s *Service) countVisits(db *gorm.DB, v *model.Survey, r *Results) error {
	var rows []struct {
		Visit string
		N     int64
	}
	if err := db.Raw("SELECT visit, COUNT(*) AS n FROM survey_homes WHERE survey_id = ? GROUP BY visit",
		v.ID).Scan(&rows).Error; err != nil {
		return fmt.Errorf("count visits of survey %s: %w", v.ID, err)
	}
	r.Visits = map[string]int64{}
	for _, row := range rows {
		if row.Visit != "" {
			r.Visits[row.Visit] = row.N
		}
	}
	return nil
}

// eachResponse calls fn for every response that counts in a survey. The argument named "and" is an extra SQL condition,
// which is appended to the WHERE clause. Encrypted answers, such as free text, are left out unless decrypts is set.
// For an anonymous survey, both "and" and decrypts are ignored.
func (s *Service) eachResponse(db *gorm.DB, v *model.Survey, decrypts bool, and string, fn func(reply)) (err error) {
	if v.Anonymous {
		return s.eachShownAnswer(db, v, fn)
	}
	rows, err := db.Raw(`SELECT id, estate_id, building_id, unit_id, floor_group, relation, channel, answers, sealed,
property_id FROM survey_responses WHERE survey_id = ?`+and, v.ID).Rows()
	if err != nil {
		return fmt.Errorf("read the responses of survey %s: %w", v.ID, err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		var row model.SurveyResponse
		if err := rows.Scan(&row.ID, &row.EstateID, &row.BuildingID, &row.UnitID, &row.FloorGroup, &row.Relation,
			&row.Channel, &row.Answers, &row.Sealed, &row.PropertyID); err != nil {
			return fmt.Errorf("read the responses of survey %s: %w", v.ID, err)
		}
		if !decrypts {
			row.Sealed = ""
		}
		answers, err := s.answersOf(&row)
		if err != nil {
			return err
		}
		fn(reply{&row, answers})
	}
	return rows.Err()
}

var basesOf = map[Slicing]string{
	ByEstate: `SELECT h.estate_id AS slice, e.name AS label, '' AS around, COUNT(*) AS base FROM survey_homes h
JOIN estates e ON e.id = h.estate_id WHERE h.survey_id = ? GROUP BY h.estate_id, e.name ORDER BY e.name, h.estate_id`,
	ByBuilding: `SELECT h.building_id AS slice, CONCAT(e.name, b.label) AS label, h.estate_id AS around,
COUNT(*) AS base FROM survey_homes h
JOIN estates e ON e.id = h.estate_id JOIN buildings b ON b.id = h.building_id WHERE h.survey_id = ?
GROUP BY h.building_id, e.name, b.label, b.sort_key, h.estate_id ORDER BY e.name, b.sort_key, h.building_id`,
	ByUnit: `SELECT h.unit_id AS slice, CONCAT(e.name, b.label, u.label) AS label, h.building_id AS around,
COUNT(*) AS base FROM survey_homes h
JOIN estates e ON e.id = h.estate_id JOIN buildings b ON b.id = h.building_id JOIN units u ON u.id = h.unit_id
WHERE h.survey_id = ?
GROUP BY h.unit_id, e.name, b.label, u.label, b.sort_key, u.sort_key, h.building_id
ORDER BY e.name, b.sort_key, u.sort_key, h.unit_id`,
	ByFloorGroup: `SELECT floor_group AS slice, floor_group AS label, '' AS around, COUNT(*) AS base FROM survey_homes
WHERE survey_id = ? GROUP BY floor_group ORDER BY floor_group`,
}

var sliceWords = map[string]string{
	"owner": "业主", "tenant": "租户", "family": "家属", "agent": "受托人", "unknown": "未注明",
	"mini_program": "微信", "door": "入户", "1": "1层及以下", "2-3": "2—3层", "4-5": "4—5层", "6+": "6层及以上",
	"accepted": model.AcceptedWords,
}

// readSlices returns the breakdown of the results r, given the tallies of its subgroups by key.
func (s *Service) readSlices(db *gorm.DB, k *storedFigures, by Slicing, parts map[string]*opinion.Tally,
	r *Results) (_ []Slice, err error) {
	v := k.survey
	var bases []struct {
		Slice, Label, Around string
		Base                 int64
	}
	if query, known := basesOf[by]; known {
		if err := db.Raw(query, v.ID).Scan(&bases).Error; err != nil {
			return nil, fmt.Errorf("count the homes of survey %s: %w", v.ID, err)
		}
	}
	out := make([]Slice, 0, len(bases))
	for _, b := range bases {
		out = append(out, Slice{Key: b.Slice, Label: cmp.Or(sliceWords[b.Label], b.Label), Base: b.Base, around: b.Around})
	}
	there := slicex.ToMap(out, func(known Slice) (string, bool) { return known.Key, true })
	for key := range parts {
		if !there[key] {
			out = append(out, Slice{Key: key, Label: cmp.Or(sliceWords[key], key)})
		}
	}
	slices.SortStableFunc(out[len(bases):], func(a, b Slice) int { return cmp.Compare(a.Key, b.Key) })
	for i := range out {
		if t := parts[out[i].Key]; t != nil {
			out[i].Responses = t.N
		}
		out[i].Rate = opinion.ResponseRate(out[i].Responses, out[i].Base)
	}
	if v.Anonymous {
		estates := parts
		if by != ByEstate {
			if estates, err = s.talliesBy(db, k, ByEstate); err != nil {
				return nil, err
			}
		}
		hideSmallSlices(out, by, estates, r.Counted)
	}
	addsUp := countAll(parts) == r.Counted && !r.LacksRate
	for i := range out {
		switch t := parts[out[i].Key]; {
		case out[i].Hidden:
			out[i].Responses, out[i].Rate = 0, nil
		case t == nil:
			out[i].Questions = k.blank.Figures()
		default:
			out[i].Questions = t.Figures()
		}
		if v.Anonymous && !addsUp {
			removeRates(out[i].Questions)
		}
	}
	return out, nil
}

// countAll returns the number of answers that the tallies cover together.
func countAll(tallies map[string]*opinion.Tally) (n int64) {
	for _, t := range tallies {
		n += t.N
	}
	return n
}

// hideSmallSlices protects anonymity when a survey's results are broken down by estate or building. It marks as hidden
// the groups with few responses, and further groups so that the hidden ones cannot be derived by subtraction. Estates
// are checked against the total, and buildings against their estate. The buildings of a hidden estate are hidden too.
func hideSmallSlices(out []Slice, by Slicing, kept map[string]*opinion.Tally, counted int64) {
	estates := make([]Slice, 0, len(kept))
	if by == ByEstate {
		estates = out
	} else {
		for _, b := range out {
			if !slices.ContainsFunc(estates, func(e Slice) bool { return e.Key == b.around }) {
				estates = append(estates, Slice{Key: b.around})
				if t := kept[b.around]; t != nil {
					estates[len(estates)-1].Responses = t.N
				}
			}
		}
	}
	hideAmong(estates, counted, func(int) bool { return true })
	if by == ByEstate {
		return
	}
	for _, e := range estates {
		hideAmong(out, e.Responses, func(i int) bool { return out[i].around == e.Key })
		for i := range out {
			out[i].Hidden = out[i].Hidden || e.Hidden && out[i].around == e.Key
		}
	}
}

// hideAmong hides the results of those subgroups of an anonymous survey, such as buildings, that could expose a few
// respondents. The subgroups are the elements out[i] for which member(i) is true. The parameter `of` is the total
// number of responses in the place that contains them, such as the estate. That total may be larger than the sum over
// the subgroups.
func hideAmong(out []Slice, of int64, member func(i int) bool) {
	var sizes []int64
	var places []int
	for i := range out {
		if member(i) {
			sizes, places, of = append(sizes, out[i].Responses), append(places, i), of-out[i].Responses
		}
	}
	for j, hidden := range opinion.FindHiddenSlices(sizes, of) {
		out[places[j]].Hidden = hidden
	}
}

// PublicResults returns the results of a survey that the office has made public. The figures are hidden if there are
// fewer than five responses.
func (s *Service) PublicResults(ctx context.Context, id string) (*Results, error) {
	v, err := readSurvey(s.DB.Read(ctx), surveyByID, id)
	if err == nil && !v.Open {
		err = fault.ErrNotFound
	}
	if err != nil {
		return nil, err
	}
	r, err := s.Results(ctx, v, Unsliced)
	if err != nil {
		return nil, err
	}
	if r.Counted < opinion.FewestShown {
		r.Hidden, r.Questions, r.Channels = true, nil, nil
	}
	r.Visits = nil
	return r, nil
}
