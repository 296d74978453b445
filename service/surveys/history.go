package surveys

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
)

// EntryID is entryIDOf as an SQL expression on a survey response with the alias r.
const EntryID = "COALESCE(NULLIF(r.entry_id, ''), r.id)"

// noAnswers is the column answers of a response that is empty or erased.
const noAnswers = "{}"

func entryIDOf(row *model.SurveyResponse) string { return cmp.Or(row.EntryID, row.ID) }

// updateHistory stores the earlier response before row replaces it. A paper that only repeats the earlier one is the
// same entry, so that a denial still applies to it.
func (s *Service) updateHistory(tx *gorm.DB, v *model.Survey, earlier, row *model.SurveyResponse) error {
	isRepeat, err := s.isSameResponse(earlier, row)
	if err != nil {
		return err
	}
	if !isRepeat || row.Channel == model.SurveyByPhone { // Only the later phone answer may come into doubt.
		return s.archiveResponse(tx, v, earlier, row)
	}
	if row.Channel == model.SurveyAtDoor {
		row.EntryID = entryIDOf(earlier)
	}
	return nil
}

func (s *Service) isSameResponse(a, b *model.SurveyResponse) (bool, error) {
	if a.Channel != b.Channel || a.ResidentID != b.ResidentID || a.Relation != b.Relation || a.Answers != b.Answers {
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

// archiveResponse copies a response to its home's history. Unread words that its successor does not repeat stay in the
// list of remarks. The successor is nil if there is none.
func (s *Service) archiveResponse(tx *gorm.DB, v *model.Survey, row, successor *model.SurveyResponse) error {
	scans, err := files.ListIDs(tx, FilesOf(row.ID))
	if err != nil {
		return err
	}
	replaced := newReplaced(row)
	replaced.ScanIDs = scans
	successor = cmp.Or(successor, &model.SurveyResponse{Answers: noAnswers})
	if replaced.IsListed, err = s.losesUnreadWords(v, row, successor); err != nil {
		return err
	}
	if replaced.IsListed {
		replaced.UnreadSince = row.UnreadSince
	}
	return store.Create(tx, "store a replaced answer of survey "+row.SurveyID, &replaced)
}

func newReplaced(row *model.SurveyResponse) model.ReplacedResponse {
	return model.ReplacedResponse{
		ID: entryIDOf(row), SurveyID: row.SurveyID, PropertyID: row.PropertyID, ResponseID: row.ID,
		ResidentID: row.ResidentID, Relation: row.Relation, Channel: row.Channel, Answers: row.Answers,
		Sealed: row.Sealed, Version: row.Version, Late: row.Late, EnteredBy: row.EnteredBy, AnsweredAt: row.AnsweredAt,
	}
}

// lockHistory locks and returns the replaced responses of a household or person that can be restored, the latest first.
func (s *Service) lockHistory(tx *gorm.DB, v *model.Survey, home, partyID string) ([]model.ReplacedResponse, error) {
	const query = `SELECT * FROM replaced_responses WHERE survey_id = ? AND property_id = ? AND removed_by = ''
ORDER BY version DESC, id DESC`
	rows, err := store.All[model.ReplacedResponse](tx, "the replaced answers of survey "+v.ID, s.DB.Locked(query), v.ID,
		home)
	return slices.DeleteFunc(rows, func(was model.ReplacedResponse) bool {
		// The person who gave such a response has closed her account.
		isOrphan := v.Unit == model.PerPerson && was.Channel == model.SurveyByPhone && was.ResidentID == ""
		return isOrphan || partyOf(v, home, was.ResidentID) != partyID
	}), err
}

// restoreReplaced deletes a response, and puts back the one that it had replaced. It returns that one, or nil if there
// was none.
func (s *Service) restoreReplaced(tx *gorm.DB, v *model.Survey,
	removed *model.SurveyResponse) (*model.ReplacedResponse, error) {
	history, err := s.lockHistory(tx, v, removed.PropertyID, removed.PartyID)
	if err != nil {
		return nil, err
	}
	if len(history) > 0 {
		return &history[0], s.restoreResponse(tx, v, &history[0], removed)
	}
	if err := deleteResponses(tx, v.ID, dropResponse, removed.PartyID); err != nil {
		return nil, err
	}
	return nil, s.notifyIfAccepted(tx, removed, false)
}

// restoreResponse moves a response from its home's history into the place of current, whose ID is empty if the place is
// free. The home must be in the survey.
func (s *Service) restoreResponse(tx *gorm.DB, v *model.Survey, was *model.ReplacedResponse,
	current *model.SurveyResponse) error {
	h, err := store.One[model.SurveyHome](tx, "a home of survey "+v.ID, homeOfSurvey, v.ID, was.PropertyID)
	if err != nil {
		return err
	}
	row := newResponse(h, was.Relation, was.Channel)
	row.ID = was.ResponseID
	row.EntryID = was.ID
	row.PartyID = partyOf(v, was.PropertyID, was.ResidentID)
	row.ResidentID = was.ResidentID
	row.Answers = was.Answers
	row.Sealed = was.Sealed
	row.Version = max(was.Version, current.Version) + 1
	row.Late = was.Late
	row.EnteredBy = was.EnteredBy
	row.AnsweredAt = was.AnsweredAt
	row.UpdatedAt = s.Now()
	if was.IsListed {
		row.UnreadSince = was.UnreadSince
	} else if err := s.flagRemark(v, row, current); err != nil {
		return err
	}
	const forget = "DELETE FROM replaced_responses WHERE id = ?"
	if err := store.Exec(tx, "restore an answer of survey "+v.ID, forget, was.ID); err != nil {
		return err
	}
	if err := s.writeResponse(tx, current, row); err != nil {
		return err
	}
	if err := s.notifyIfAccepted(tx, current, false); err != nil {
		return err
	}
	return s.notifyIfAccepted(tx, row, true)
}

const homeOfSurvey = "SELECT * FROM survey_homes WHERE survey_id = ? AND property_id = ?"

func (s *Service) notifyIfAccepted(tx *gorm.DB, row *model.SurveyResponse, counts bool) error {
	if row.Channel != model.SurveyAccepted {
		return nil
	}
	return s.AcceptedChanged(tx, row.ID, counts)
}

// BackfillEntries is a data upgrade that sets the EntryID of the responses to running surveys. Surveys that have ended
// are left alone, so no sale or death puts their phone answers in doubt.
func (s *Service) BackfillEntries(ctx context.Context) error {
	const identify = "UPDATE survey_responses SET entry_id = id WHERE survey_id = ? AND entry_id = ''"
	ids, err := s.listRunning(ctx)
	if err != nil {
		return err
	}
	for _, id := range ids {
		err := store.Tx(store.Alone(ctx), s.DB, func(tx *gorm.DB) error {
			return store.Exec(tx, "identify the answers of survey "+id, identify, id)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// listRunning returns the IDs of the published standalone surveys that have not closed.
func (s *Service) listRunning(ctx context.Context) ([]string, error) {
	const query = `SELECT id FROM surveys WHERE stage = 'published' AND motion_id = '' AND closed_at IS NULL
AND closes_at > ? ORDER BY id`
	return store.All[string](s.DB.Read(ctx), "the running surveys", query, s.Now())
}
