package voting

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/voting/assembly"
	"gongdi/service/voting/motion"
)

// The length limits, in characters, for a draft motion's summary and text.
const (
	longestSummary = 300
	longestText    = 5000
)

// AppendFinancing appends a statement of who would pay for a scheme (the argument financing) to the summary and text of
// a draft motion or draft assembly question. If they contain the previous statement (the argument outdated), that is
// replaced instead. Nothing is appended where the statement's first line is already present. A published vote is left
// unchanged.
func (s *Service) AppendFinancing(tx *gorm.DB, motionID, financing, outdated string) error {
	of, err := motion.Read(tx, motionID)
	if err != nil || of.Stage != model.StageDraft {
		return err
	}
	m, err := s.LockMotion(tx, of.VoteID())
	if err != nil {
		return err
	}
	summary, text := &m.Summary, &m.Text
	if q := assembly.QuestionIn(m, motionID); q != nil {
		summary, text = &q.Summary, &q.Text
	}
	return motion.KeepAuthentic(tx, s.Vault, m, func() error {
		*summary = withFinancing(*summary, financing, outdated)
		*text = withFinancing(*text, financing, outdated)
		over := max(utf8.RuneCountInString(*summary)-longestSummary, utf8.RuneCountInString(*text)-longestText)
		if over > 0 {
			return fault.InvalidField("body.motion_id", fmt.Sprintf("表决的摘要或全文太长，写不下资金来源，请先删去 %d 个字", over))
		}
		return motion.Save(tx, m)
	})
}

func withFinancing(text, financing, outdated string) string {
	if outdated != "" {
		text = strings.Replace(text, outdated, financing, 1)
	}
	// Look for the first line only, because a clerk may have edited the later lines.
	if first, _, _ := strings.Cut(financing, "\n"); strings.Contains(text, first) {
		return text
	}
	return strings.TrimSpace(text + "\n" + financing)
}
