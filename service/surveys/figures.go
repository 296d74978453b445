package surveys

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/figurelog"
	"gongdi/service/waiting/answercount"
)

const tallyField vault.Field = "survey_tally.state"

// whole is the key of the tally that covers all responses to a survey.
const whole = "all"

func partOf(by Slicing, key string) string { return string(by) + "/" + key }

// slicings are the dimensions by which survey responses are tallied.
var slicings = []Slicing{ByEstate, ByBuilding, ByUnit, ByFloorGroup, ByRelation, ByChannel}

// storedFigures holds a survey's stored overall tally, and the changes to its tallies that are not yet stored. Each
// change is keyed by the tally that it applies to: the overall one, or that of a group such as a building.
type storedFigures struct {
	survey    *model.Survey
	questions []opinion.Question
	blank     *opinion.Tally
	whole     *opinion.Tally     // the stored total; nil if none is stored or it is stale
	entries   []figurelog.Change // the change log entries that are counted in changes
	changes   map[string]*opinion.Tally
	recounted bool // changes cover every response, so the stored tallies must be ignored
	hasResult bool
	turnout   opinion.Turnout // of an anonymous survey
}

func (s *Service) newStoredFigures(v *model.Survey) (*storedFigures, error) {
	questions, err := Questions(v)
	if err != nil {
		return nil, err
	}
	return &storedFigures{survey: v, questions: questions, blank: opinion.NewTally(questions, v.FairlyCounts),
		changes: map[string]*opinion.Tally{}, hasResult: v.HasResult(s.Now())}, nil
}

func (k *storedFigures) tallyID(part string) string { return k.survey.ID + "/" + part }

func (k *storedFigures) tallyOf(part string) *opinion.Tally {
	t, there := k.changes[part]
	if !there {
		t = k.blank.NewEmpty()
		k.changes[part] = t
	}
	return t
}

// countReply calls the function do, which adds or removes a response, on the tally of all responses and on that of
// every subgroup to which the response belongs.
func (k *storedFigures) countReply(r reply, do func(*opinion.Tally, opinion.Answers)) {
	do(k.tallyOf(whole), r.answers)
	for _, by := range slicings {
		do(k.tallyOf(partOf(by, r.sliceKey(by))), r.answers)
	}
}

// delta is a change log record of a response that is added to a survey's figures or removed from them.
type delta struct {
	Leaves                         bool
	Estate, Building, Unit, Floors string
	Relation                       model.Relation
	Channel                        model.SurveyChannel
	Answers                        string
}

func subjectOf(surveyID string) figurelog.Subject {
	return figurelog.Subject{Kind: figurelog.Survey, ID: surveyID}
}

// recordResponse logs a new survey response (row) and the response that it replaces (earlier), so that the survey's
// stored tallies can be updated later. If it replaces none, earlier has an empty ID.
func (s *Service) recordResponse(tx *gorm.DB, row, earlier *model.SurveyResponse) error {
	var deltas []delta
	for _, r := range []*model.SurveyResponse{earlier, row} {
		if r.ID == "" {
			continue
		}
		answers, err := s.answersOf(r)
		if err != nil {
			return err
		}
		d := delta{Leaves: r == earlier, Estate: r.EstateID, Building: r.BuildingID, Unit: r.UnitID,
			Floors: r.FloorGroup, Relation: r.Relation, Channel: r.Channel}
		if d.Answers, err = opinion.Encode(answers); err != nil {
			return err
		}
		deltas = append(deltas, d)
	}
	text, err := json.Marshal(deltas)
	if err != nil {
		return fmt.Errorf("write down what response %s changes: %w", row.ID, err)
	}
	return figurelog.RecordDelta(tx, subjectOf(row.SurveyID), s.Vault.Encrypt(figurelog.DeltaField, string(text)))
}

func (s *Service) countDelta(k *storedFigures, sealed string) error {
	text, err := s.Vault.Decrypt(figurelog.DeltaField, sealed)
	if err != nil {
		return fmt.Errorf("open a change of survey %s: %w", k.survey.ID, err)
	}
	var deltas []delta
	if err := json.Unmarshal([]byte(text), &deltas); err != nil {
		return fmt.Errorf("read a change of survey %s: %w", k.survey.ID, err)
	}
	for _, d := range deltas {
		answers, err := opinion.Decode(d.Answers)
		if err != nil {
			return err
		}
		count := (*opinion.Tally).Add
		if d.Leaves {
			count = (*opinion.Tally).Remove
		}
		k.countReply(reply{&model.SurveyResponse{EstateID: d.Estate, BuildingID: d.Building, UnitID: d.Unit,
			FloorGroup: d.Floors, Relation: d.Relation, Channel: d.Channel}, answers}, count)
	}
	return nil
}

// readFigures reads each survey's overall answer counts from the database. Those counts may lag behind the responses,
// so it also works out the difference and keeps it in the result's field changes. It writes nothing. db must be a
// consistent snapshot (see ReadSnapshot).
func (s *Service) readFigures(db *gorm.DB, surveys ...*model.Survey) (all []*storedFigures, _ error) {
	var ids []string
	var subjects []figurelog.Subject
	for _, v := range surveys {
		k, err := s.newStoredFigures(v)
		if err != nil {
			return nil, err
		}
		all, ids, subjects = append(all, k), append(ids, k.tallyID(whole)), append(subjects, subjectOf(v.ID))
	}
	var rows []model.SurveyTally
	if err := db.Raw(talliesByID, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the figures of surveys: %w", err)
	}
	entries, err := figurelog.List(db, subjects...)
	if err != nil {
		return nil, err
	}
	for _, k := range all {
		stored, err := s.openTallies(k, rows)
		if err != nil {
			return nil, err
		}
		k.whole, k.entries = stored[whole], entries[subjectOf(k.survey.ID)]
		if err := s.countChanges(db, k); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// countChanges brings k, a survey's stored answer counts, up to date with the responses. For a non-anonymous survey it
// normally applies the changes logged since the last count. It recounts all responses instead if no counts are stored,
// or if a logged change does not say how the counts differ.
func (s *Service) countChanges(db *gorm.DB, k *storedFigures) error {
	if k.survey.Anonymous {
		return s.countAnonymous(db, k)
	}
	if k.whole == nil || slices.ContainsFunc(k.entries, func(c figurelog.Change) bool { return c.Delta == "" }) {
		k.whole, k.recounted = nil, true
		hasSensitive := slices.ContainsFunc(k.questions, func(q opinion.Question) bool { return q.Sensitive })
		return s.eachResponse(db, k.survey, hasSensitive, "", func(r reply) { k.countReply(r, (*opinion.Tally).Add) })
	}
	for _, c := range k.entries {
		if err := s.countDelta(k, c.Delta); err != nil {
			return err
		}
	}
	return nil
}

// storeFigures brings a survey's cached statistics up to date by applying the logged changes to its responses. It
// returns figurelog.ErrTaken if another replica has applied them meanwhile. For an anonymous survey it calls
// storeFinalTotal instead.
func (s *Service) storeFigures(ctx context.Context, v *model.Survey) error {
	var read []*storedFigures
	err := s.DB.ReadSnapshot(ctx, func(db *gorm.DB) (err error) {
		read, err = s.readFigures(db, v)
		return err
	})
	if err != nil {
		return err
	}
	k := read[0]
	if v.Anonymous {
		return s.storeFinalTotal(ctx, k)
	}
	if len(k.entries) == 0 {
		return nil
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := figurelog.Remove(tx, subjectOf(v.ID), k.entries); err != nil {
			return err
		}
		if k.recounted {
			if err := tx.Exec("DELETE FROM survey_tallies WHERE survey_id = ?", v.ID).Error; err != nil {
				return fmt.Errorf("begin the figures of survey %s anew: %w", v.ID, err)
			}
		}
		return s.saveTallies(tx, k)
	})
}

// saveTallies adds the changes in answer counts that k has accumulated in memory to the survey's tallies in the
// database.
func (s *Service) saveTallies(tx *gorm.DB, k *storedFigures) error {
	parts := slices.Sorted(maps.Keys(k.changes))
	for some := range slices.Chunk(parts, 300) {
		before, err := s.queryTallies(tx, k, talliesByID, slicex.Map(some, k.tallyID))
		if err != nil {
			return err
		}
		rows := make([]model.SurveyTally, 0, len(some))
		for _, part := range some {
			t := cmp.Or(before[part], k.blank.NewEmpty())
			t.Merge(k.changes[part])
			rows = append(rows, model.SurveyTally{ID: k.tallyID(part), SurveyID: k.survey.ID,
				State: s.Vault.Encrypt(tallyField, t.Save())})
		}
		if err := store.Upsert(tx, "keep the figures of survey "+k.survey.ID, &rows); err != nil {
			return err
		}
	}
	return nil
}

const talliesByID = "SELECT * FROM survey_tallies WHERE id IN ?"

// queryTallies runs a query for some stored tallies of a survey, and returns them as openTallies does.
func (s *Service) queryTallies(db *gorm.DB, k *storedFigures, query string,
	args ...any) (map[string]*opinion.Tally, error) {
	var rows []model.SurveyTally
	if err := db.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the figures of survey %s: %w", k.survey.ID, err)
	}
	return s.openTallies(k, rows)
}

// openTallies decrypts those of rows that belong to the survey k.survey. It returns the tallies keyed by what they
// cover: "all", or a subgroup such as "building/<ID>". It returns none if k.recounted is set, because the stored
// tallies are then out of date.
func (s *Service) openTallies(k *storedFigures, rows []model.SurveyTally) (map[string]*opinion.Tally, error) {
	out := make(map[string]*opinion.Tally, len(rows))
	if k.recounted {
		return out, nil
	}
	for _, row := range rows {
		if row.SurveyID != k.survey.ID {
			continue
		}
		state, err := s.Vault.Decrypt(tallyField, row.State)
		if err != nil {
			return nil, fmt.Errorf("open the figures %s: %w", row.ID, err)
		}
		t := k.blank.NewEmpty()
		if err := t.Restore(state); err != nil {
			return nil, fmt.Errorf("read the figures %s: %w", row.ID, err)
		}
		out[strings.TrimPrefix(row.ID, k.survey.ID+"/")] = t
	}
	return out, nil
}

// wholeNow returns a survey's current answer counts over all respondents. It adds the counts that are so far only in
// memory (k.changes) to those read from the database (k.whole).
func (k *storedFigures) wholeNow() *opinion.Tally {
	now := k.blank.NewEmpty()
	now.Merge(cmp.Or(k.whole, k.blank))
	now.Merge(cmp.Or(k.changes[whole], k.blank))
	return now
}

// talliesBy returns a survey's current tallies for the subgroups of one dimension, by subgroup key. It omits empty
// tallies. A small subgroup may have no tally, to protect anonymity.
func (s *Service) talliesBy(db *gorm.DB, k *storedFigures, by Slicing) (map[string]*opinion.Tally, error) {
	const slicesOf = "SELECT * FROM survey_tallies WHERE id >= ? AND id < ?" // "0" is the character after "/".
	parts, err := s.queryTallies(db, k, slicesOf, k.tallyID(string(by))+"/", k.tallyID(string(by))+"0")
	if err != nil {
		return nil, err
	}
	k.addChanges(parts, partOf(by, ""))
	out := make(map[string]*opinion.Tally, len(parts))
	for part, t := range parts {
		if t.N > 0 {
			out[strings.TrimPrefix(part, partOf(by, ""))] = t
		}
	}
	return out, nil
}

// addChanges adds the survey answer counts that are so far only in memory (k.changes) to kept, which holds the
// subgroups' counts as read from the database. It covers only the subgroups whose key starts with prefix, such as
// "building/".
func (k *storedFigures) addChanges(kept map[string]*opinion.Tally, prefix string) {
	for part, change := range k.changes {
		if !strings.HasPrefix(part, prefix) {
			continue
		}
		if kept[part] == nil {
			kept[part] = k.blank.NewEmpty()
		}
		kept[part].Merge(change)
	}
}

// toCatchUp selects the surveys whose stored tallies need updating: the named surveys in @ids, and the anonymous
// surveys that have their result and lack their total. One that ended by the clock waits until @now, which lies so far
// back that no replica accepts answers any more.
const toCatchUp = `SELECT v.* FROM surveys v WHERE v.id IN @ids AND v.anonymous = 0
OR v.anonymous = 1 AND v.stage = 'published' AND (v.closes_at <= @now OR v.closed_at IS NOT NULL)
AND NOT ` + IsCounting + `
AND NOT EXISTS (SELECT 1 FROM survey_tallies t WHERE t.id = CONCAT(v.id, '/` + whole + `')) ORDER BY v.id`

// RefreshFigures brings the stored tallies of surveys up to date, so that a request for results has few answers left to
// count.
func (s *Service) RefreshFigures(ctx context.Context) error {
	ids, err := listBehind(s.DB.Read(ctx))
	if err != nil {
		return err
	}
	var behind []model.Survey
	values := answercount.Parameters(s.Now().Add(-extensionMargin))
	values["ids"] = ids
	if err := s.DB.Read(ctx).Raw(toCatchUp, values).Scan(&behind).Error; err != nil {
		return fmt.Errorf("find whose figures have fallen behind: %w", err)
	}
	for i := range behind {
		if err := s.storeFigures(ctx, &behind[i]); err != nil && !errors.Is(err, figurelog.ErrTaken) {
			return err
		}
	}
	return nil
}
