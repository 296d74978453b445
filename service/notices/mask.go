package notices

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// A mask holds the mobile numbers that residents must not read in a notice's texts.
type mask map[string]bool

// newMask returns a notice's mask. It hides the numbers that the register has today, and those that it had when the
// notice was written, unless their holders agree.
func newMask(n *model.Notice, listedToday []string) mask {
	m := slicex.Set(slices.Concat(listedToday, n.ListedPhones.Numbers()))
	for _, number := range n.AgreedPhones.Numbers() {
		delete(m, number)
	}
	return m
}

// findListedToday returns the owners' mobile numbers in some texts. It sends no query if they have no mobile number.
func (s *Service) findListedToday(db *gorm.DB, texts ...string) ([]string, error) {
	return registry.FilterOwnersPhones(db, s.Vault, roster.FindMobilesIn(texts...))
}

// hide returns a text with its ID numbers and the mask's mobile numbers masked.
func (m mask) hide(text string) string { return roster.MaskMobilesIn(roster.MaskNumbersIn(text), m) }

func (m mask) hideInBody(body, html *string) {
	if masked := m.hide(*body); masked != *body {
		*body = masked
		*html = renderHTML(masked)
	}
}

// hideInNotice changes a notice to what residents read of it. A withdrawn one loses its text and its files.
func (m mask) hideInNotice(n *model.Notice) {
	if n.Stage == model.NoticeWithdrawn {
		n.Reference = ""
		n.Body = ""
		n.HTML = ""
		n.Files = ""
		n.PictureID = ""
	}
	n.Title = m.hide(n.Title)
	n.Reference = m.hide(n.Reference)
	n.WithdrawnReason = m.hide(n.WithdrawnReason)
	m.hideInBody(&n.Body, &n.HTML)
}

func listTexts(n *model.Notice, versions ...model.NoticeVersion) []string {
	texts := []string{n.Title, n.Reference, n.Body, n.WithdrawnReason}
	for _, v := range versions {
		texts = append(texts, v.Title, v.Reference, v.Body, v.Reason)
	}
	return texts
}

// maskAll changes some notices to what residents read of them. They must not be stored afterwards. A query that selects
// only some of their columns must include phoneColumns.
func (s *Service) maskAll(db *gorm.DB, rows []model.Notice) error {
	var texts []string
	for i := range rows {
		texts = append(texts, listTexts(&rows[i])...)
	}
	listed, err := s.findListedToday(db, texts...)
	if err != nil {
		return err
	}
	for i := range rows {
		newMask(&rows[i], listed).hideInNotice(&rows[i])
	}
	return nil
}

const phoneColumns = "listed_phones, agreed_phones"

// listMasked returns the notices that a query selects, as residents read them.
func (s *Service) listMasked(db *gorm.DB, what, query string, args ...any) ([]model.Notice, error) {
	rows, err := store.All[model.Notice](db, what, query, args...)
	if err != nil {
		return nil, err
	}
	return rows, s.maskAll(db, rows)
}

// Mask returns a copy of a notice as residents read it: with ID numbers and owners' mobile numbers masked, and without
// text or files if it is withdrawn. The copy must not be stored.
func (s *Service) Mask(ctx context.Context, n *model.Notice) (*model.Notice, error) {
	copies := []model.Notice{*n}
	return &copies[0], s.maskAll(s.DB.Read(ctx), copies)
}

// MaskWithVersions is like Mask, and also returns the notice's versions as residents read them. A withdrawn notice has
// none.
func (s *Service) MaskWithVersions(ctx context.Context,
	n *model.Notice) (_ *model.Notice, versions []model.NoticeVersion, err error) {
	if n.Stage != model.NoticeWithdrawn {
		if versions, err = s.Versions(ctx, n.ID); err != nil {
			return nil, nil, err
		}
	}
	listed, err := s.findListedToday(s.DB.Read(ctx), listTexts(n, versions...)...)
	if err != nil {
		return nil, nil, err
	}
	m := newMask(n, listed)
	for i := range versions {
		v := &versions[i]
		v.Title = m.hide(v.Title)
		v.Reference = m.hide(v.Reference)
		v.Reason = m.hide(v.Reason)
		m.hideInBody(&v.Body, &v.HTML)
	}
	shown := *n
	m.hideInNotice(&shown)
	return &shown, versions, nil
}

// maskText returns a text that quotes a notice, such as a message about it, masked like the notice.
func (s *Service) maskText(db *gorm.DB, n *model.Notice, text string) (string, error) {
	listed, err := s.findListedToday(db, text)
	if err != nil {
		return "", err
	}
	return newMask(n, listed).hide(text), nil
}

// MaskQuote masks a text that quotes a notice, such as its title, like the notice itself. It sends no query if the text
// has no mobile number.
func (s *Service) MaskQuote(ctx context.Context, noticeID, text string) (string, error) {
	if len(roster.FindMobilesIn(text)) == 0 {
		return roster.MaskNumbersIn(text), nil
	}
	db := s.DB.Read(ctx)
	// A meeting outlives the draft of its notice, so there may be no row.
	n, err := store.Value[model.Notice](db, "notice "+noticeID, "SELECT "+phoneColumns+" FROM notices WHERE id = ?",
		noticeID)
	if err != nil {
		return "", err
	}
	return s.maskText(db, &n, text)
}

// MaskMeeting changes a meeting to what residents read of it. Its texts are masked like the notice that announces it.
func (s *Service) MaskMeeting(ctx context.Context, m *model.Meeting) (err error) {
	for _, text := range []*string{&m.Title, &m.Place, &m.CancelledReason} {
		if *text, err = s.MaskQuote(ctx, m.NoticeID, *text); err != nil {
			return err
		}
	}
	return nil
}
