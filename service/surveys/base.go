package surveys

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
	"gongdi/service/waiting/answercount"
)

// runningOverEstate selects the standalone household surveys without a result whose audience may include homes of
// @estate. An estate that has moved to another community stays in the surveys that asked it.
const runningOverEstate = `SELECT v.* FROM estates e CROSS JOIN surveys v WHERE e.id = @estate
AND v.stage = 'published' AND +v.motion_id = '' AND v.unit = 'household' AND v.closed_at IS NULL
AND (v.closes_at > @now OR ` + IsCounting + `)
AND (v.audience_id IN (e.id, e.area_code, SUBSTR(e.area_code, 1, 9))
OR v.audience_id IN (SELECT id FROM buildings WHERE estate_id = e.id)
OR v.audience_id IN (SELECT id FROM units WHERE estate_id = e.id)
OR EXISTS (SELECT 1 FROM survey_homes h WHERE h.survey_id = v.id AND h.estate_id = e.id)) ORDER BY v.id`

// lockFollowing locks and returns the surveys whose homes follow an estate's registry: those that have a consent
// question (改造意愿题) and no result yet.
func (s *Service) lockFollowing(tx *gorm.DB, estateID string) (following []*model.Survey, _ error) {
	values := answercount.Parameters(s.Now())
	values["estate"] = estateID
	running, err := store.All[*model.Survey](tx, "the running surveys of estate "+estateID, runningOverEstate, values)
	if err != nil {
		return nil, err
	}
	for _, v := range running {
		asks, err := AsksConsent(v)
		if err != nil {
			return nil, err
		}
		if !asks {
			continue
		}
		if v, err = store.LockOne[model.Survey](s.DB, tx, "survey", "surveys", v.ID); err != nil {
			return nil, err
		}
		if !v.HasResult(s.Now()) {
			following = append(following, v)
		}
	}
	return following, nil
}

// FollowRegistry runs after an estate's homes have changed. It gives each survey that has a consent question and no
// result yet the homes that it would ask if it were published now. The answers of a home that leaves stop counting, and
// count again if it returns.
func (s *Service) FollowRegistry(tx *gorm.DB, estateID string) error {
	following, err := s.lockFollowing(tx, estateID)
	if err != nil {
		return err
	}
	for _, v := range following {
		if err := s.followEstate(tx, v, estateID); err != nil {
			return err
		}
	}
	return nil
}

// ReleaseHomes runs before homes are deleted from an estate. It takes those that joined a survey after its publication
// out again, unless the survey has its result, so that the mistake that added them can be undone.
func (s *Service) ReleaseHomes(tx *gorm.DB, estateID string, homes []string) error {
	const release = "DELETE FROM survey_homes WHERE survey_id = ? AND is_added = 1 AND property_id IN ?"
	following, err := s.lockFollowing(tx, estateID)
	if err != nil {
		return err
	}
	for _, v := range following {
		for some := range slices.Chunk(homes, store.IDsAtOnce) {
			if err := store.Exec(tx, "release homes of survey "+v.ID, release, v.ID, some); err != nil {
				return err
			}
		}
		if err := recountBase(tx, v); err != nil {
			return err
		}
	}
	return nil
}

// BackfillBases is a data upgrade that brings the earlier changes of the registry to the running surveys.
func (s *Service) BackfillBases(ctx context.Context) error {
	ids, err := s.listRunning(ctx)
	if err != nil {
		return err
	}
	for _, id := range ids {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			v, err := store.LockOne[model.Survey](s.DB, tx, "survey", "surveys", id)
			if err != nil {
				return err
			}
			return s.followRegistryOf(tx, v)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// followRegistryOf is FollowRegistry for one survey and all of its estates. The caller must have locked the survey.
func (s *Service) followRegistryOf(tx *gorm.DB, v *model.Survey) error {
	if asks, err := AsksConsent(v); err != nil || !asks || v.HasResult(s.Now()) {
		return err
	}
	estateIDs, err := listEstates(tx, v.ID)
	if err != nil {
		return err
	}
	for _, id := range estateIDs {
		if err := s.followEstate(tx, v, id); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) followEstate(tx *gorm.DB, v *model.Survey, estateID string) error {
	wanted, err := listHomesToAsk(tx, v, estateID)
	if err != nil {
		return err
	}
	stored, err := store.All[model.SurveyHome](tx, "the homes of survey "+v.ID,
		"SELECT * FROM survey_homes WHERE survey_id = ? AND estate_id = ? ORDER BY property_id", v.ID, estateID)
	if err != nil {
		return err
	}
	missing := slicex.KeyBy(wanted, func(h model.SurveyHome) string { return h.PropertyID })
	for _, was := range stored {
		h, isWanted := missing[was.PropertyID]
		delete(missing, was.PropertyID)
		switch {
		case !isWanted:
			err = s.dropHome(tx, v, was.PropertyID)
		case h.BuildingID != was.BuildingID || h.UnitID != was.UnitID || h.FloorGroup != was.FloorGroup:
			err = moveHome(tx, h)
		}
		if err != nil {
			return err
		}
	}
	added := slicex.Filter(wanted, func(h model.SurveyHome) bool { return missing[h.PropertyID].PropertyID != "" })
	if err := s.addHomes(tx, v, added); err != nil {
		return err
	}
	return recountBase(tx, v)
}

// askedAsItIs is the SQL condition that a survey has asked the home p from its publication, and that its use has not
// changed since. The first releases asked shops too. Its arguments are the survey's id and time of publication.
const askedAsItIs = `EXISTS (SELECT 1 FROM survey_homes h WHERE h.survey_id = ? AND h.property_id = p.id
AND h.is_added = 0) AND ` + registry.UseUnchangedSince

// listHomesToAsk returns the homes of an estate that belong in a household survey today, as rows to add to it.
func listHomesToAsk(tx *gorm.DB, v *model.Survey, estateID string) ([]model.SurveyHome, error) {
	kind := v.AudienceType
	place := v.AudienceID
	if isWide(v) {
		kind = model.ToEstate
		place = estateID
	}
	query := `SELECT ? AS survey_id, p.id AS property_id, p.estate_id, p.building_id, p.unit_id, 1 AS is_added,
` + floorGroup + " AS floor_group FROM properties p WHERE p.estate_id = ? AND (" + registry.Dwelling +
		" OR " + askedAsItIs + ") AND " + registry.InAudience[kind] + " ORDER BY p.id"
	return store.All[model.SurveyHome](tx, "the homes to ask in survey "+v.ID, query, v.ID, estateID, v.ID,
		v.PublishedAt, place)
}

// dropHome takes a home out of a survey. Its response goes to its history, and words with an undecided danger stay a
// task as unread ones.
func (s *Service) dropHome(tx *gorm.DB, v *model.Survey, home string) error {
	was, err := store.One[doorAnswer](tx, "the danger of a home of survey "+v.ID,
		"SELECT danger_at FROM survey_homes WHERE survey_id = ? AND property_id = ?", v.ID, home)
	if err != nil {
		return err
	}
	const drop = "DELETE FROM survey_homes WHERE survey_id = ? AND property_id = ?"
	if err := store.Exec(tx, "drop a home of survey "+v.ID, drop, v.ID, home); err != nil {
		return err
	}
	row, err := s.lockResponse(tx, v.ID, home)
	if err != nil || row.ID == "" {
		return err
	}
	row.UnreadSince = cmp.Or(row.UnreadSince, was.DangerAt)
	if err := s.archiveResponse(tx, v, row, nil); err != nil {
		return err
	}
	return s.WithdrawHousehold(tx, v, home)
}

// moveHome gives a survey's home and its response the building, stairwell and floors of h.
func moveHome(tx *gorm.DB, h model.SurveyHome) error {
	const move = " SET building_id = ?, unit_id = ?, floor_group = ? WHERE survey_id = ? AND property_id = ?"
	for _, update := range []string{"UPDATE survey_homes" + move, "UPDATE survey_responses" + move} {
		err := store.Exec(tx, "move a home of survey "+h.SurveyID, update, h.BuildingID, h.UnitID, h.FloorGroup, h.SurveyID,
			h.PropertyID)
		if err != nil {
			return err
		}
	}
	return figurelog.Record(tx, figurelog.Survey, h.SurveyID)
}

// addHomes adds homes to a survey, and restores the responses of those that were in it before.
func (s *Service) addHomes(tx *gorm.DB, v *model.Survey, homes []model.SurveyHome) error {
	if len(homes) == 0 {
		return nil
	}
	if err := store.InsertAll(tx, homes); err != nil {
		return err
	}
	answered, err := store.All[string](tx, "the homes with replaced answers in survey "+v.ID,
		"SELECT DISTINCT property_id FROM replaced_responses WHERE survey_id = ? AND removed_by = ''", v.ID)
	if err != nil {
		return err
	}
	for _, h := range homes {
		if !slices.Contains(answered, h.PropertyID) {
			continue
		}
		history, err := s.lockHistory(tx, v, h.PropertyID, h.PropertyID)
		if err != nil {
			return err
		}
		if err := s.restoreResponse(tx, v, &history[0], &model.SurveyResponse{}); err != nil {
			return err
		}
		if err := updateVisit(tx, v.ID, h.PropertyID); err != nil {
			return err
		}
	}
	return nil
}

func recountBase(tx *gorm.DB, v *model.Survey) (err error) {
	if v.Base, err = store.Value[int64](tx, "the count of the homes of survey "+v.ID, countHomes, v.ID); err != nil {
		return err
	}
	return store.Exec(tx, "store the base of survey "+v.ID, "UPDATE surveys SET base = ? WHERE id = ?", v.Base, v.ID)
}
