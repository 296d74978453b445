package doors

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// PrintCheck is what printing papers would give.
type PrintCheck struct {
	Papers   int             `json:"papers"`
	Warnings []motion.Remark `json:"warnings" doc:"glyph_missing, phone_code_missing, remark_death, remark_sale"`
}

// CheckPrinting counts the papers of one motion that a printing would make and warns as WarnOfPapers
// does, and of a missing phone code. It refuses with ErrNothingToPrint and stores no sheet.
func (s *Service) CheckPrinting(ctx context.Context, m *model.Motion, p Printing) (PrintCheck, error) {
	db := s.DB.Read(ctx)
	voters, err := s.sheetVoters(db, []*model.Motion{m}, p)
	if err != nil {
		return PrintCheck{}, err
	}
	warnings, err := s.WarnOfPapers(db, m, homesOfVoters(voters))
	if err != nil {
		return PrintCheck{}, err
	}
	ofCode, err := s.warnOfPhoneCode(ctx, m)
	return PrintCheck{Papers: len(voters), Warnings: append(warnings, ofCode...)}, err
}

// GlyphWarnings warns of characters that cannot be printed on a motion's papers: in its text, and
// in the owners' names of the given homes.
func (s *Service) GlyphWarnings(tx *gorm.DB, m *model.Motion, homes []model.RollProperty) ([]motion.Remark, error) {
	names, err := s.ownerNames(tx, homes, s.Now())
	if err != nil {
		return nil, err
	}
	texts := []string{m.Title, m.Question, m.Summary, m.Text, m.Convener, m.BallotBox, m.ScopeLabel}
	for _, item := range m.Items {
		texts = append(texts, item.Label)
	}
	for _, q := range m.Motions() {
		texts = append(texts, q.Title, q.Question, q.Summary, q.Text)
		for _, o := range q.Contest.Options {
			texts = append(texts, o.Label, o.Detail)
		}
	}
	var labels, rare []string
	for _, h := range homes {
		text := h.Label + strings.Join(names[h.PropertyID], "")
		missing, err := document.Missing(text)
		if err != nil {
			return nil, err
		}
		if len(missing) > 0 {
			labels, rare = append(labels, h.Label), append(rare, text)
		}
	}
	const mostNamed = 10
	whose := strings.Join(labels[:min(len(labels), mostNamed)], "、")
	if len(labels) > mostNamed {
		whose += fmt.Sprintf("等 %d 户", len(labels))
	}
	var out []motion.Remark
	for _, part := range [][2]string{
		{"表决内容", strings.Join(texts, "")}, {whose + "的产权人姓名或门牌", strings.Join(rare, "")},
	} {
		warning, err := document.MissingWarning(part[0], part[1])
		if err != nil {
			return nil, err
		}
		if warning != "" {
			out = append(out, motion.Remark{Code: "glyph_missing", Message: warning})
		}
	}
	return out, nil
}

// FindLine returns what a paper of one voter asks, for a paper whose code is not at hand.
func (s *Service) FindLine(ctx context.Context, m *model.Motion, voterID string) (SheetLine, error) {
	db := s.DB.Read(ctx)
	voter, err := roll.FindVoter(db, m.ID, voterID)
	if err != nil {
		return SheetLine{}, err
	}
	homes, err := roll.HomesOf(db, m.ID, voterID)
	return SheetLine{Motion: m, Voter: *voter, Homes: homes}, err
}
