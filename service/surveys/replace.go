package surveys

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const responseOfParty = "SELECT * FROM survey_responses WHERE survey_id = ? AND party_id = ?"

// lockResponse locks and returns the response of a household or person. Its ID is empty if there is none.
func (s *Service) lockResponse(tx *gorm.DB, surveyID, partyID string) (*model.SurveyResponse, error) {
	row, err := store.Value[model.SurveyResponse](tx, "an answer of survey "+surveyID, s.DB.Locked(responseOfParty),
		surveyID, partyID)
	return &row, err
}

// insertResponse stores the single response of a household or person, replacing an earlier one where that is allowed.
// The caller must have locked the home's row.
func (s *Service) insertResponse(tx *gorm.DB, v *model.Survey, row *model.SurveyResponse) error {
	earlier, err := s.lockResponse(tx, row.SurveyID, row.PartyID)
	if err != nil {
		return err
	}
	row.EntryID = row.ID
	row.Version = earlier.Version + 1
	if err := s.flagRemark(v, row, earlier); err != nil {
		return err
	}
	if earlier.ID == "" {
		return s.writeResponse(tx, earlier, row)
	}
	if err := checkReplacement(earlier, row); err != nil {
		return err
	}
	if err := s.updateHistory(tx, v, earlier, row); err != nil {
		return err
	}
	// A waiting answer refers to the response that its acceptance made, and is overridden once that id is gone. Scans
	// are attached to the id too, so an owner's paper does not inherit those of a tenant's.
	overridesAccepted := earlier.Channel == model.SurveyAccepted && row.Channel != model.SurveyByPhone
	isCorrection := row.Channel == model.SurveyAtDoor && !overridesAccepted && !yields(earlier, row.Relation)
	if row.Channel == model.SurveyByPhone || isCorrection {
		row.ID = earlier.ID
	}
	if err := s.writeResponse(tx, earlier, row); err != nil || !overridesAccepted {
		return err
	}
	return s.AcceptedChanged(tx, earlier.ID, false)
}

// writeResponse stores row in the place of earlier, whose ID is empty if there is no earlier response.
func (s *Service) writeResponse(tx *gorm.DB, earlier, row *model.SurveyResponse) (err error) {
	if earlier.ID == "" {
		err = tx.Create(row).Error
	} else {
		err = tx.Table("survey_responses").Where("id = ?", earlier.ID).UpdateColumns(map[string]any{
			"id": row.ID, "property_id": row.PropertyID, "resident_id": row.ResidentID, "estate_id": row.EstateID,
			"building_id": row.BuildingID, "unit_id": row.UnitID, "floor_group": row.FloorGroup, "relation": row.Relation,
			"channel": row.Channel, "answers": row.Answers, "sealed": row.Sealed, "version": row.Version, "late": row.Late,
			"entered_by": row.EnteredBy, "answered_at": row.AnsweredAt, "updated_at": row.UpdatedAt,
			"unread_since": row.UnreadSince, "entry_id": row.EntryID,
		}).Error
	}
	if err != nil {
		return fmt.Errorf("store an answer of survey %s: %w", row.SurveyID, err)
	}
	return s.recordResponse(tx, row, earlier)
}

// checkReplacement returns ErrOwnerAnswered if row may not replace the earlier response.
func checkReplacement(earlier, row *model.SurveyResponse) error {
	isByStaff := row.Channel != model.SurveyByPhone
	switch {
	case yields(earlier, row.Relation):
		return nil
	case isByStaff && earlier.Channel == model.SurveyAccepted:
		return ErrOwnerAnswered.WithDetail("这户已在手机上作答并经社区核对，不能再录入")
	case isByStaff && isFinal(earlier):
		return ErrOwnerAnswered
	case isByStaff && earlier.Channel == model.SurveyByPhone:
		return ErrOwnerAnswered.WithDetail("这户的租户或家里人已在手机上作答，只有产权人的问卷能替换")
	case !outranks(earlier, row.Relation):
		return nil
	case isByStaff:
		return ErrOwnerAnswered.WithDetail("这户已录入产权人的问卷，以它为准；填写人录错的，请先撤回")
	}
	return ErrOwnerAnswered
}

// outranks reports whether a household's earlier response may not be replaced by a respondent whose relation to the
// home is next. Only an owner replaces an owner's response. A paper that names no respondent ranks as an owner's
// against a tenant or relative.
func outranks(earlier *model.SurveyResponse, next model.Relation) bool {
	if earlier.PartyID != earlier.PropertyID {
		return false
	}
	if earlier.Relation == "" {
		return next.IsNonOwner()
	}
	return earlier.Relation == model.RelationOwner && next != model.RelationOwner
}

// yields reports whether the earlier response is a tenant's or relative's, and a respondent whose relation to the home
// is next ranks above it.
func yields(earlier *model.SurveyResponse, next model.Relation) bool {
	return earlier.Relation.IsNonOwner() && !next.IsNonOwner()
}

// isFinal reports whether staff may never overwrite a survey response. That is so if an owner gave it in the
// mini-program, whether verified or accepted by a clerk (核对计入).
func isFinal(r *model.SurveyResponse) bool {
	return r.Relation == model.RelationOwner && r.Channel != model.SurveyAtDoor
}
