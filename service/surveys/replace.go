package surveys

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/files"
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
	if earlier.ID == "" {
		row.Version = 1
		if err := s.flagRemark(v, row, nil); err != nil {
			return err
		}
		if err := tx.Create(row).Error; err != nil {
			return fmt.Errorf("keep an answer of survey %s: %w", row.SurveyID, err)
		}
		return s.recordResponse(tx, row, earlier)
	}
	if err := checkReplacement(earlier, row); err != nil {
		return err
	}
	if err := s.updateHistory(tx, earlier, row); err != nil {
		return err
	}
	// A waiting answer refers to the response that its acceptance made, and is overridden once that id is gone.
	overridesAccepted := earlier.Channel == model.SurveyAccepted && row.Channel != model.SurveyByPhone
	if !overridesAccepted && row.Channel != model.SurveyAccepted {
		row.ID = earlier.ID
	}
	if err := s.overwriteResponse(tx, v, earlier, row); err != nil || !overridesAccepted {
		return err
	}
	return s.AcceptedChanged(tx, earlier.ID, false)
}

// overwriteResponse stores row in the place of earlier, as the next version.
func (s *Service) overwriteResponse(tx *gorm.DB, v *model.Survey, earlier, row *model.SurveyResponse) error {
	row.Version = earlier.Version + 1
	if err := s.flagRemark(v, row, earlier); err != nil {
		return err
	}
	err := tx.Table("survey_responses").Where("id = ?", earlier.ID).UpdateColumns(map[string]any{
		"id": row.ID, "property_id": row.PropertyID, "resident_id": row.ResidentID, "estate_id": row.EstateID,
		"building_id": row.BuildingID, "unit_id": row.UnitID, "floor_group": row.FloorGroup, "relation": row.Relation,
		"channel": row.Channel, "answers": row.Answers, "sealed": row.Sealed, "version": row.Version, "late": row.Late,
		"entered_by": row.EnteredBy, "answered_at": row.AnsweredAt, "updated_at": row.UpdatedAt,
		"unread_since": row.UnreadSince,
	}).Error
	if err != nil {
		return fmt.Errorf("replace an answer of survey %s: %w", row.SurveyID, err)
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

// updateHistory stores the earlier response for restoreReplaced if staff entered or accepted row, unless row only
// repeats it. A resident's own response cannot be taken back, so it clears the home's history.
func (s *Service) updateHistory(tx *gorm.DB, earlier, row *model.SurveyResponse) error {
	if row.PartyID != row.PropertyID {
		return nil
	}
	if row.Channel == model.SurveyByPhone {
		const forget = "DELETE FROM replaced_responses WHERE survey_id = ? AND property_id = ?"
		return store.Exec(tx, "delete the replaced answers of survey "+row.SurveyID, forget, row.SurveyID, row.PropertyID)
	}
	if isRepeat, err := s.isSameResponse(earlier, row); err != nil || isRepeat {
		return err
	}
	scans, err := files.IDsOf(tx, FilesOf(earlier.ID).Type, []string{earlier.ID})
	if err != nil {
		return err
	}
	replaced := model.ReplacedResponse{
		ID: store.NewID(), SurveyID: earlier.SurveyID, PropertyID: earlier.PropertyID, ResponseID: earlier.ID,
		ResidentID: earlier.ResidentID, Relation: earlier.Relation, Channel: earlier.Channel, Answers: earlier.Answers,
		Sealed: earlier.Sealed, Version: earlier.Version, Late: earlier.Late, EnteredBy: earlier.EnteredBy,
		AnsweredAt: earlier.AnsweredAt, ScanIDs: append([]string{}, scans[earlier.ID]...),
	}
	return store.Create(tx, "store a replaced answer of survey "+row.SurveyID, &replaced)
}

func (s *Service) isSameResponse(a, b *model.SurveyResponse) (bool, error) {
	if a.Channel != b.Channel || a.Relation != b.Relation || a.Answers != b.Answers {
		return false, nil
	}
	was, err := s.Vault.Decrypt(wordsField, a.Sealed)
	if err != nil {
		return false, fmt.Errorf("decrypt response %s: %w", a.ID, err)
	}
	is, err := s.Vault.Decrypt(wordsField, b.Sealed)
	if err != nil {
		return false, fmt.Errorf("decrypt response %s: %w", b.ID, err)
	}
	return was == is, nil
}

const lastReplaced = `SELECT * FROM replaced_responses WHERE survey_id = ? AND property_id = ?
ORDER BY version DESC LIMIT 1`

// restoreReplaced removes a household's response and its scans, and puts back the response that it had replaced. It
// returns that response, or nil if there was none.
func (s *Service) restoreReplaced(tx *gorm.DB, v *model.Survey,
	removed *model.SurveyResponse) (*model.SurveyResponse, error) {
	var was model.ReplacedResponse
	if err := tx.Raw(s.DB.Locked(lastReplaced), v.ID, removed.PropertyID).Scan(&was).Error; err != nil {
		return nil, fmt.Errorf("read a replaced answer of survey %s: %w", v.ID, err)
	}
	if err := files.DetachExcept(tx, FilesOf(removed.ID), was.ScanIDs); err != nil {
		return nil, err
	}
	if was.ID == "" {
		return nil, s.WithdrawHousehold(tx, v, removed.PropertyID)
	}
	if err := tx.Exec("DELETE FROM replaced_responses WHERE id = ?", was.ID).Error; err != nil {
		return nil, fmt.Errorf("restore an answer of survey %s: %w", v.ID, err)
	}
	row := *removed
	row.ID = was.ResponseID
	row.ResidentID = was.ResidentID
	row.Relation = was.Relation
	row.Channel = was.Channel
	row.Answers = was.Answers
	row.Sealed = was.Sealed
	row.Late = was.Late
	row.EnteredBy = was.EnteredBy
	row.AnsweredAt = was.AnsweredAt
	row.UpdatedAt = s.Now()
	return &row, s.overwriteResponse(tx, v, removed, &row)
}
