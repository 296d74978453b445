package assembly

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// mostCodeBytes limits the total size of the option codes on one ballot, so that the ballot fits a database column and
// a line of the evidence bundle.
const mostCodeBytes = 4 << 10

// CheckBallotSize returns an error if the option codes are so long that a fully marked ballot could not be stored.
func CheckBallotSize(m *model.Motion) error {
	size := 0
	for _, q := range m.Form() {
		longest := 0
		for _, code := range q.Codes {
			longest = max(longest, len(code))
		}
		size += longest * q.Seats
	}
	if size > mostCodeBytes {
		return fault.InvalidField("body.motions", "选项的编号太长，请缩短")
	}
	return nil
}

// StoreQuestions saves the list of motions (议题) of a draft owners' assembly. The last argument is the previous list. A
// new motion gets an id, and a removed motion is deleted with its attachments. A motion that stays keeps its links to a
// version of a scheme or lift plan, and to an earlier round of voting.
func StoreQuestions(tx *gorm.DB, m *model.Motion, before []model.Question) error {
	dropped := slices.Clone(before)
	for i := range m.Questions {
		q := &m.Questions[i]
		if q.ID == "" {
			q.ID = store.NewID()
			if err := tx.Create(&model.AssemblyMotion{ID: q.ID, AssemblyID: m.ID}).Error; err != nil {
				return fmt.Errorf("add a question to assembly %s: %w", m.ID, err)
			}
			continue
		}
		at := slices.IndexFunc(dropped, func(b model.Question) bool { return b.ID == q.ID })
		if at < 0 {
			return fault.InvalidField(fmt.Sprintf("body.motions[%d].id", i), "这次业主大会没有这项议题，或者填了两次")
		}
		q.VersionDigest, q.Contest.FollowsID = dropped[at].VersionDigest, dropped[at].Contest.FollowsID
		dropped = slices.Delete(dropped, at, at+1)
	}
	for _, q := range dropped {
		if err := files.Discard(tx, motion.AttachmentsOf(q.ID)); err != nil {
			return err
		}
		if err := tx.Exec("DELETE FROM assembly_motions WHERE id = ?", q.ID).Error; err != nil {
			return fmt.Errorf("drop a question of assembly %s: %w", m.ID, err)
		}
	}
	return nil
}

// QuestionIn returns a pointer to the assembly's question with the given id, so that the caller can modify it, or nil
// if there is none.
func QuestionIn(m *model.Motion, id string) *model.Question {
	if at := slices.IndexFunc(m.Questions, func(q model.Question) bool { return q.ID == id }); at >= 0 {
		return &m.Questions[at]
	}
	return nil
}
