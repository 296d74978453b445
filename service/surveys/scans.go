package surveys

import (
	"context"

	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// FilesOf returns the key under which the scans of a survey response are attached.
func FilesOf(responseID string) model.About {
	return model.About{Type: "survey_response", ID: responseID}
}

// HouseholdAnswer is a household's survey response as shown to staff, with its decrypted answers and its scans.
type HouseholdAnswer struct {
	model.SurveyResponse
	Whole    opinion.Answers
	ScanIDs  []string
	IsHidden bool // its words are secret from the caller, and so are its scans
}

// Response returns one household's survey response with its scans, and records the access in the audit log. It is for
// staff who may read individual answers. It returns fault.ErrNotFound if there is none, as in an anonymous survey. It
// does not find residents' own responses to a per-person survey. Whoever may not read its words gets no scans.
func (s *Service) Response(ctx context.Context, caller model.Caller, v *model.Survey,
	propertyID string) (*HouseholdAnswer, error) {
	db := s.DB.Read(ctx)
	const query = "SELECT * FROM survey_responses WHERE survey_id = ? AND property_id = ? AND party_id = ?"
	row, err := store.One[model.SurveyResponse](db, "an answer of survey "+v.ID, query, v.ID, propertyID, propertyID)
	if err != nil {
		return nil, err
	}
	a := &HouseholdAnswer{SurveyResponse: *row}
	if v.MotionID != "" { // The answers came with a ballot.
		a.AnsweredAt = model.HideTimeOfDay(a.AnsweredAt)
	}
	scans, err := files.List(db, FilesOf(a.ID))
	if err != nil {
		return nil, err
	}
	a.ScanIDs = slicex.Map(scans, func(f model.File) string { return f.ID })
	if a.Whole, err = s.answersOf(&a.SurveyResponse); err != nil {
		return nil, err
	}
	k, err := s.readSecrets(db, v, propertyID)
	if err != nil {
		return nil, err
	}
	if a.Whole, a.IsHidden = k.show(caller, propertyID, a.Whole); a.IsHidden {
		a.ScanIDs = []string{}
	}
	return a, s.recordAccess(ctx, caller, v, "read response", "")
}
