package ballot

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Reading is the content of a voter's paper ballot as the second checker reads it.
type Reading struct {
	MotionID, VoterID string
	Choice            vote.Choice
	Items, Options    []string
	Marks             []vote.Mark
	Form              surveys.FilledForm // The questionnaire answers; not compared if Answers is nil.
}

const dropReading = "DELETE FROM paper_readings WHERE motion_id = ? AND voter_id = ? AND version = ? AND read_by = ?"

// RecordReading records that the person who double-checks a pending paper ballot sees something other on the paper than
// the clerk entered (复核不一致). The ballot stays pending, and the difference appears in that clerk's work list. A later
// report by the same checker on the same ballot replaces the earlier report.
//
// It returns ErrNothingWaiting if no ballot is pending, ErrOwnEntry if the caller may not check it, and a validation
// error if r does not differ from the entry.
func (s *Service) RecordReading(ctx context.Context, caller model.Caller, r Reading) error {
	_, err := motion.ChangeVotes(ctx, s.Base, r.MotionID, func(tx *gorm.DB) (bool, error) {
		m, row, err := s.lockForPaper(tx, r.MotionID, r.VoterID)
		if err != nil {
			return false, err
		}
		entry, err := waitingEntry(tx, caller, m, row)
		if err != nil {
			return false, err
		}
		read, err := s.compareReading(tx, m, row, entry, r)
		if err != nil {
			return false, err
		}
		read.ReadBy, read.ByScrutineer = caller.ID, caller.Kind != model.StaffSession
		if err := tx.Exec(dropReading, r.MotionID, r.VoterID, entry.Version, caller.ID).Error; err != nil {
			return false, fmt.Errorf("replace a reading: %w", err)
		}
		if err := tx.Create(read).Error; err != nil {
			return false, fmt.Errorf("store a reading: %w", err)
		}
		return true, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &m.Motion, "read_differently", "")
	})
	return err
}

// compareReading is for a second checker who reads a paper ballot differently from the clerk who entered it. It
// validates the checker's reading r, and converts it to its stored form. It returns an error if r equals the clerk's
// entry, because the checker should then simply confirm that entry.
func (s *Service) compareReading(tx *gorm.DB, m *lockedMotion, row *model.RollVoter, entry *model.Ballot,
	r Reading) (_ *model.PaperReading, err error) {
	read := &model.PaperReading{ID: store.NewID(), MotionID: r.MotionID, VoterID: r.VoterID, Version: entry.Version,
		EnteredBy: entry.StaffID, Items: r.Items, ReadAt: m.now}
	seen := marking{choice: r.Choice, options: r.Options, marks: r.Marks, onPaper: true}
	read.Choice, read.Marks, err = m.checkMarks(seen)
	if err := cmp.Or(err, m.checkItems(r.Items)); err != nil {
		return nil, err
	}
	if r.Form.Answers != nil {
		r.Form.IsPaper = true
		if read.FormID, err = s.saveAnswers(tx, row, read.Choice, r.Form); err != nil {
			return nil, err
		}
	}
	if read.Choice == entry.Choice && sameMarks(read.Marks, entry.Marks) &&
		(read.FormID == "" || read.FormID == entry.FormID) &&
		slices.Equal(slices.Sorted(slices.Values(r.Items)), slices.Sorted(slices.Values(entry.Items))) {
		return nil, fault.InvalidField("body.choice", "与录入的内容一致，请直接核对通过")
	}
	return read, nil
}

// waitingEntry returns the voter's pending paper ballot, such as one that awaits its second check (复核) or its receipt
// log entry (收票登记). It returns ErrNothingWaiting if there is none, and ErrOwnEntry if the caller may not check it.
func waitingEntry(tx *gorm.DB, caller model.Caller, m *lockedMotion, row *model.RollVoter) (*model.Ballot, error) {
	if row.Unconfirmed == 0 {
		return nil, ErrNothingWaiting
	}
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return nil, err
	}
	entry := &versions[row.Unconfirmed-1]
	return entry, mayCheck(tx, caller, entry, m.now)
}

// OpenReading is an unresolved disagreement about a paper ballot (复核不一致): what a clerk entered, and what the second
// checker sees on the paper.
type OpenReading struct {
	model.PaperReading
	Entry model.Ballot
	Homes []model.RollProperty
	// Answers are a paper's questionnaire answers as the second checker (复核) read them. EnteredAnswers are those that the
	// first clerk entered.
	Answers, EnteredAnswers opinion.Answers
}

const openReadings = `SELECT r.* FROM paper_readings r
JOIN roll_voters v ON v.motion_id = r.motion_id AND v.id = r.voter_id AND v.unconfirmed = r.version
WHERE r.motion_id = ? ORDER BY v.position, r.id`

// ListReadings returns the reports in which a second checker says that a pending paper ballot shows something other
// than what the clerk entered (复核不一致), in door-to-door order. A caller who may check papers gets all of them; anybody
// else gets only the reports on papers that they entered.
func (s *Service) ListReadings(ctx context.Context, caller model.Caller, motionID string) ([]OpenReading, error) {
	db := s.DB.Read(ctx)
	var rows []model.PaperReading
	if err := db.Raw(openReadings, motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the readings of motion %s: %w", motionID, err)
	}
	var out []OpenReading
	for _, r := range rows {
		if r.EnteredBy != caller.ID && !caller.Role.May(model.CheckPaper) {
			continue
		}
		versions, err := readBallots(db, motionID, r.VoterID)
		if err != nil {
			return nil, err
		}
		homes, err := roll.HomesOf(db, motionID, r.VoterID)
		if err != nil {
			return nil, err
		}
		open := OpenReading{PaperReading: r, Entry: versions[r.Version-1], Homes: homes}
		if open.Answers, err = s.Surveys.AnswersOnForm(db, caller, r.FormID); err != nil {
			return nil, err
		}
		if open.EnteredAnswers, err = s.Surveys.AnswersOnForm(db, caller, open.Entry.FormID); err != nil {
			return nil, err
		}
		out = append(out, open)
	}
	return out, nil
}
