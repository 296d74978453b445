package voting

import (
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/notices"
	"gongdi/service/voting/motion"
)

// checkTextClose adds a warning to f if the texts of a draft give voting another deadline than its ClosesAt.
func checkTextClose(m *model.Motion, now time.Time, f *Preflight) {
	texts := []string{m.Title, m.Question, m.Summary, m.Text}
	for _, q := range m.Questions {
		texts = append(texts, q.Title, q.Question, q.Summary, q.Text)
	}
	opens := m.OpensAt
	if opens.Before(now) {
		opens = now
	}
	f.TextClose = notices.FindOtherClose(strings.Join(texts, "\n"), opens, m.ClosesAt)
	if f.TextClose != nil {
		f.Warnings = append(f.Warnings, motion.NewRemark(notices.DeadlineDiffers,
			"文中的期限写着“%s”，所填的截止时间却是%s。两个期限都会印在公告上", f.TextClose.Quote, quantity.InstantWords(m.ClosesAt)))
	}
}
