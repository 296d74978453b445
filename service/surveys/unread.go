package surveys

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// flagRemark sets row.UnreadSince if the response belongs in the survey's list of remarks. A response that repeats the
// grade and words of earlier, the one that it replaces, inherits that one's state. A first response replaces a
// row whose ID is empty.
func (s *Service) flagRemark(v *model.Survey, row, earlier *model.SurveyResponse) error {
	row.UnreadSince = nil
	if !isReadByDoor(v) {
		return nil
	}
	asked, err := Questions(v)
	if err != nil {
		return err
	}
	questions := listReadByDoor(asked)
	remark, err := s.readRemark(questions, row)
	if err != nil || !remark.Dissatisfied && len(remark.Words) == 0 {
		return err
	}
	row.UnreadSince = new(row.UpdatedAt)
	if earlier.ID == "" {
		return nil
	}
	before, err := s.readRemark(questions, earlier)
	if before.Grade == remark.Grade && slices.Equal(before.Words, remark.Words) {
		row.UnreadSince = earlier.UnreadSince
	}
	return err
}

// losesUnreadWords reports whether earlier has words that no clerk has read and that row, its successor, lacks.
func (s *Service) losesUnreadWords(v *model.Survey, earlier, row *model.SurveyResponse) (bool, error) {
	if earlier.UnreadSince == nil {
		return false, nil
	}
	asked, err := Questions(v)
	if err != nil {
		return false, err
	}
	questions := listReadByDoor(asked)
	before, err := s.readRemark(questions, earlier)
	if err != nil {
		return false, err
	}
	after, err := s.readRemark(questions, row)
	isLost := func(text string) bool { return !slices.Contains(after.Words, text) }
	return slices.ContainsFunc(before.Words, isLost), err
}

// readRemark returns the grade and the words of a response.
func (s *Service) readRemark(questions []opinion.Question, row *model.SurveyResponse) (Remark, error) {
	answers, err := s.answersOf(row)
	remark := Remark{Words: listWords(questions, answers)}
	remark.setGrade(findGraded(questions), answers)
	return remark, err
}

// newUnreadKey identifies one version of a response that no clerk has been through. It is empty for any other.
func newUnreadKey(row *model.SurveyResponse) string {
	if row.UnreadSince == nil {
		return ""
	}
	return row.ID + "." + strconv.Itoa(row.Version)
}

// MarkRemarksRead records that a clerk has been through the remarks with the given Remark.UnreadKey values. A response
// that has replaced a listed one stays unread, and so do words that the caller may not read.
func (s *Service) MarkRemarksRead(ctx context.Context, caller model.Caller, v *model.Survey, keys []string) error {
	if !isReadByDoor(v) {
		return errNotByDoor
	}
	keys, err := s.dropHiddenKeys(s.DB.Read(ctx), caller, v, keys)
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var marked int64
		for _, key := range keys {
			n, err := markRead(tx, v.ID, key)
			if err != nil {
				return err
			}
			marked += n
		}
		if marked == 0 {
			return nil
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ExportSurveys, v, "read_remarks", fmt.Sprintf("%d条", marked))
	})
}

// markRead marks the response with the given Remark.UnreadKey as read, and returns the number of rows changed.
func markRead(tx *gorm.DB, surveyID, key string) (int64, error) {
	const isUnread = " = ? AND version = ? AND survey_id = ? AND unread_since IS NOT NULL"
	id, number, _ := strings.Cut(key, ".")
	version, err := strconv.Atoi(number)
	if err != nil {
		return 0, fault.InvalidField("body.unread_keys", "没有这条留言，请重新查看")
	}
	for _, mark := range []string{
		"UPDATE survey_responses SET unread_since = NULL WHERE id" + isUnread,
		"UPDATE replaced_responses SET unread_since = NULL WHERE response_id" + isUnread,
	} {
		done := tx.Exec(mark, id, version, surveyID)
		if done.Error != nil {
			return 0, fmt.Errorf("mark a remark of survey %s as read: %w", surveyID, done.Error)
		}
		if done.RowsAffected > 0 {
			return done.RowsAffected, nil
		}
	}
	return 0, nil
}

// BackfillUnread is a data upgrade that marks remarks as unread, unless they have become cases. It covers the surveys
// that are running or ended within model.LateAnswerDays.
func (s *Service) BackfillUnread(ctx context.Context) error {
	const recent = "SELECT * FROM surveys WHERE by_door = 1 AND stage = 'published' AND COALESCE(closed_at, closes_at) > ?"
	var all []model.Survey
	if err := s.DB.Read(ctx).Raw(recent, s.Now().AddDate(0, 0, -model.LateAnswerDays)).Scan(&all).Error; err != nil {
		return fmt.Errorf("list the recent surveys that are read by door: %w", err)
	}
	for _, v := range all {
		if !isReadByDoor(&v) {
			continue
		}
		if err := s.backfillUnread(ctx, &v); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) backfillUnread(ctx context.Context, v *model.Survey) error {
	const flag = "UPDATE survey_responses SET unread_since = updated_at WHERE id IN ? AND unread_since IS NULL"
	list, err := s.readRemarks(s.DB.Read(ctx), v, "")
	if err != nil {
		return err
	}
	var ids []string
	for _, r := range list.Items {
		if r.responseID != "" && r.CaseID == "" {
			ids = append(ids, r.responseID)
		}
	}
	for some := range slices.Chunk(ids, store.IDsAtOnce) {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Exec(flag, some).Error }); err != nil {
			return fmt.Errorf("mark the remarks of survey %s as unread: %w", v.ID, err)
		}
	}
	return nil
}
