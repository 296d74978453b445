package doors

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// PrintCheck is a preview of printing paper ballots: the number of ballots and pages, and any warnings.
type PrintCheck struct {
	Papers int `json:"papers"`
	document.PageCount
	Warnings []motion.Remark `json:"warnings" doc:"the warnings about printing, with the codes glyph_missing, phone_code_missing, remark_death or remark_sale"`
}

// CheckPrinting counts the paper ballots and pages that printing one motion would produce, without storing any sheet.
// It includes the warnings of WarnOfPapers, and one if WeChat failed to generate the QR code. It returns
// ErrNothingToPrint if no voter matches p's building, stairwell and voter id.
func (s *Service) CheckPrinting(ctx context.Context, m *model.Motion, p Printing) (PrintCheck, error) {
	db := s.DB.Read(ctx)
	voters, err := s.sheetVoters(db, []*model.Motion{m}, p)
	if err != nil {
		return PrintCheck{}, err
	}
	var mailing *document.Mailing
	if p.ByPost {
		recipients, err := s.ListRecipients(ctx, m, p.VoterID)
		if err != nil {
			return PrintCheck{}, err
		}
		if voters, mailing, err = s.addressLetters(db, m, recipients); err != nil {
			return PrintCheck{}, err
		}
	}
	papers, err := s.papersFor(db, []*model.Motion{m}, voters)
	if err != nil {
		return PrintCheck{}, err
	}
	papers.Mailing = mailing
	if papers.PhoneCode, err = s.phoneCode(ctx, m); err != nil {
		return PrintCheck{}, err
	}
	pages, err := document.CountPages(papers)
	if err != nil {
		return PrintCheck{}, fmt.Errorf("count the pages of motion %s: %w", m.ID, err)
	}
	warnings, err := s.WarnOfPapers(db, m, homesOfVoters(voters))
	if err != nil {
		return PrintCheck{}, err
	}
	if s.ByPhone && len(papers.PhoneCode) == 0 {
		warnings = append(warnings, motion.Remark{Code: "phone_code_missing",
			Message: "微信暂时未能生成小程序码。现在打印的仍然有效，但不能扫码参加；可以稍后再打印"})
	}
	return PrintCheck{Papers: len(voters), PageCount: pages, Warnings: warnings}, nil
}

// namesToPrint returns the owners' names for a motion's paper ballots, by home id. A draft has no stored roll yet, and
// will get the present owners.
func (s *Service) namesToPrint(tx *gorm.DB, m *model.Motion, homes []model.RollProperty) (map[string][]string, error) {
	if m.Stage != model.StageDraft {
		return s.ownerNames(tx, homes, s.Now())
	}
	names := map[string][]string{}
	for chunk := range slices.Chunk(homes, registry.BatchSize) {
		ids := slicex.Map(chunk, func(h model.RollProperty) string { return h.PropertyID })
		owners, err := registry.ReadLivingOwners(tx, ids...)
		if err != nil {
			return nil, err
		}
		for _, o := range owners {
			name, err := s.Vault.Decrypt("owner.name", o.Name)
			if err != nil {
				return nil, fmt.Errorf("read an owner to print: %w", err)
			}
			names[o.PropertyID] = append(names[o.PropertyID], name)
		}
	}
	return names, nil
}

// GlyphWarnings warns of characters that cannot be printed on a motion's paper ballots. It checks the motion's text and
// the labels of the given homes. For an owners' vote, it also checks the names of those homes' owners.
func (s *Service) GlyphWarnings(tx *gorm.DB, m *model.Motion, homes []model.RollProperty) ([]motion.Remark, error) {
	names, err := s.namesToPrint(tx, m, homes)
	if err != nil {
		return nil, err
	}
	if !m.IsOwnersVote() { // A poll's forms do not print names.
		names = nil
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
		missing, err := document.FindUnprintable(text)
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

// FindLine looks up by voter id what a clerk needs to enter a paper ballot: the motion, the voter and the voter's
// homes. It is used when the code printed on the ballot paper is not available.
func (s *Service) FindLine(ctx context.Context, m *model.Motion, voterID string) (SheetLine, error) {
	db := s.DB.Read(ctx)
	voter, err := roll.FindVoter(db, m.ID, voterID)
	if err != nil {
		return SheetLine{}, err
	}
	homes, err := roll.HomesOf(db, m.ID, voterID)
	return SheetLine{Motion: m, Voter: *voter, Homes: homes}, err
}
