package surveys

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/waiting/answercount"
)

// removal records the responses of one household or person that a change record (变更登记) removed from a survey. It is
// stored with that record.
type removal struct {
	SurveyID   string `json:"survey_id"`
	PropertyID string `json:"property_id"`
	PartyID    string `json:"party_id"`
	EntryID    string `json:"entry_id,omitempty"`    // the removed response that counted, if any
	RestoredID string `json:"restored_id,omitempty"` // the response that counted again in its place, if any
}

const removalsKey = "removed_answers"

// StrikeAnswer removes a survey response that staff have ruled invalid (作废). With a paper go the earlier papers of the
// same rank, which it had corrected.
func (s *Service) StrikeAnswer(r *endings.Run, a *model.Act) error {
	v, err := readSurvey(r.Tx, surveyByID, a.SurveyID)
	if err != nil {
		return err
	}
	return s.removeResponses(r, v, a.PropertyID, a.PropertyID, func(all []model.ReplacedResponse) []string {
		i := slices.IndexFunc(all, func(was model.ReplacedResponse) bool { return was.ID == a.ID })
		if i < 0 {
			return nil
		}
		ids := []string{a.ID}
		for _, earlier := range all[i+1:] {
			arePapers := all[i].Channel == model.SurveyAtDoor && earlier.Channel == model.SurveyAtDoor
			if arePapers && earlier.Relation.IsNonOwner() == all[i].Relation.IsNonOwner() {
				ids = append(ids, earlier.ID)
			}
		}
		return ids
	})
}

// answeredByAccount selects the standalone surveys, and the homes among @homes, for which @account gave a response.
// A survey that ended under a release up to 0.8.0 stays as it is.
const answeredByAccount = `SELECT a.survey_id, a.property_id FROM (
SELECT survey_id, property_id FROM survey_responses WHERE resident_id = @account
UNION SELECT survey_id, property_id FROM replaced_responses WHERE resident_id = @account
UNION SELECT survey_id, property_id FROM waiting_answers WHERE resident_id = @account AND +state = 'accepted') a
JOIN surveys v ON v.id = a.survey_id WHERE +v.motion_id = '' AND v.ended_uncounted = 0 AND a.property_id IN @homes
ORDER BY a.survey_id, a.property_id`

// RemoveAnswersOf removes what an impostor's accounts answered for the given homes in named surveys, verified or
// accepted by a clerk. A vote's questionnaire follows its ballot instead.
func (s *Service) RemoveAnswersOf(r *endings.Run, accounts, homes []string) error {
	for _, account := range accounts {
		answered, err := store.All[model.SurveyHome](r.Tx, "the surveys that an impostor answered", answeredByAccount,
			map[string]any{"account": account, "homes": homes})
		if err != nil {
			return err
		}
		accepted, err := answercount.ListEntriesOf(r.Tx, account)
		if err != nil {
			return err
		}
		pick := func(all []model.ReplacedResponse) []string {
			own := slicex.Filter(all, func(was model.ReplacedResponse) bool {
				isAccepted := was.Channel == model.SurveyAccepted && slices.Contains(accepted, was.ResponseID)
				return isAccepted || was.ResidentID == account
			})
			return slicex.Map(own, func(was model.ReplacedResponse) string { return was.ID })
		}
		for _, h := range answered {
			v, err := readSurvey(r.Tx, surveyByID, h.SurveyID)
			if err != nil {
				return err
			}
			if err := s.removeResponses(r, v, h.PropertyID, partyOf(v, h.PropertyID, account), pick); err != nil {
				return err
			}
		}
	}
	return nil
}

// removeResponses removes some responses of a household or person. pick gets the one that counts and those that it
// replaced, the latest first, and returns the IDs to remove. The latest that remains counts.
func (s *Service) removeResponses(r *endings.Run, v *model.Survey, home, partyID string,
	pick func([]model.ReplacedResponse) []string) error {
	if err := s.lockHome(r.Tx, v.ID, home); err != nil {
		return err
	}
	current, err := s.lockResponse(r.Tx, v.ID, partyID)
	if err != nil || isErased(current) { // The survey's figures can no longer be counted again.
		return err
	}
	all, err := s.lockHistory(r.Tx, v, home, partyID)
	if err != nil {
		return err
	}
	if current.ID != "" {
		all = slices.Insert(all, 0, newReplaced(current))
	}
	ids := pick(all)
	if len(ids) == 0 {
		return nil
	}
	done := removal{SurveyID: v.ID, PropertyID: home, PartyID: partyID}
	if slices.Contains(ids, entryIDOf(current)) {
		done.EntryID = entryIDOf(current)
		if err := s.archiveResponse(r.Tx, v, current, nil); err != nil {
			return err
		}
	}
	const mark = "UPDATE replaced_responses SET removed_by = ? WHERE id IN ?"
	if err := store.Exec(r.Tx, "remove answers of survey "+v.ID, mark, r.ID, ids); err != nil {
		return err
	}
	if done.EntryID != "" {
		if done.RestoredID, err = s.uncountResponse(r, v, current); err != nil {
			return err
		}
	}
	var removals []removal
	if err := r.Load(removalsKey, &removals); err != nil {
		return err
	}
	return r.Save(removalsKey, append(removals, done))
}

func isErased(row *model.SurveyResponse) bool { return row.Answers == noAnswers && row.Sealed == "" }

// uncountResponse takes a removed response out of its survey's figures. It returns the EntryID of the response that
// counts again in its place, or "".
func (s *Service) uncountResponse(r *endings.Run, v *model.Survey, row *model.SurveyResponse) (string, error) {
	restored, err := s.restoreReplaced(r.Tx, v, row)
	if err != nil {
		return "", err
	}
	if err := updateVisit(r.Tx, v.ID, row.PropertyID); err != nil {
		return "", err
	}
	door, err := registry.ReadHomeLabel(r.Tx, row.PropertyID)
	if err != nil {
		return "", err
	}
	if restored == nil {
		r.Describe("问卷“%s”中%s的这份回答不再计入", v.Title, door)
		return "", nil
	}
	r.Describe("问卷“%s”中%s的这份回答不再计入，改算被它替换的那一份", v.Title, door)
	return restored.ID, nil
}

// updateVisit makes the outcome of a home's visit say "answered" exactly if a paper counts for the home.
func updateVisit(tx *gorm.DB, surveyID, home string) error {
	const update = `UPDATE survey_homes SET visit = CASE WHEN EXISTS (SELECT 1 FROM survey_responses r
WHERE r.survey_id = @survey AND r.party_id = @home AND r.channel = 'door') THEN 'answered'
WHEN visit = 'answered' THEN '' ELSE visit END WHERE survey_id = @survey AND property_id = @home`
	return store.Exec(tx, "update a visit of survey "+surveyID, update, map[string]any{"survey": surveyID, "home": home})
}

// RestoreAnswers undoes StrikeAnswer and RemoveAnswersOf when their change record is reverted. A response that was
// given meanwhile stays, unless it is a tenant's or relative's and the removed one an owner's.
func (s *Service) RestoreAnswers(r *endings.Run) error {
	var removals []removal
	if err := r.Load(removalsKey, &removals); err != nil {
		return err
	}
	for _, done := range slices.Backward(removals) {
		if err := s.undoRemoval(r, done); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) undoRemoval(r *endings.Run, done removal) error {
	v, err := readSurvey(r.Tx, surveyByID, done.SurveyID)
	if err != nil {
		return err
	}
	if err := s.lockHome(r.Tx, v.ID, done.PropertyID); err != nil {
		return err
	}
	current, err := s.lockResponse(r.Tx, v.ID, done.PartyID)
	if err != nil {
		return err
	}
	// This finds nothing if the survey's answers have been erased, or the home has left it.
	const removedOfHome = `SELECT r.* FROM replaced_responses r
JOIN survey_homes h ON h.survey_id = r.survey_id AND h.property_id = r.property_id WHERE r.id = ?`
	was, err := store.First[model.ReplacedResponse](r.Tx, "a removed answer of survey "+v.ID, removedOfHome, done.EntryID)
	if err != nil {
		return err
	}
	isAnsweredSince := current.ID != "" && entryIDOf(current) != done.RestoredID
	if was != nil && isAnsweredSince && !yields(current, was.Relation) {
		r.Describe("问卷“%s”已重新作答，以新的回答为准", v.Title)
		return nil
	}
	const unmark = `UPDATE replaced_responses SET removed_by = ''
WHERE survey_id = ? AND property_id = ? AND removed_by = ?`
	err = store.Exec(r.Tx, "restore answers of survey "+v.ID, unmark, v.ID, done.PropertyID, r.ID)
	if err != nil || was == nil {
		return err
	}
	if current.ID != "" {
		if err := s.archiveResponse(r.Tx, v, current, nil); err != nil {
			return err
		}
	}
	if err := s.restoreResponse(r.Tx, v, was, current); err != nil {
		return err
	}
	r.Describe("问卷“%s”中的这份回答重新计入", v.Title)
	return updateVisit(r.Tx, v.ID, done.PropertyID)
}
