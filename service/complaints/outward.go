package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry/address"
)

// The outward text of a case, with its place, is what everybody but the insiders reads of the report. It is derived
// from the reporter's words whenever it is read, so that it follows a later danger or wish for secrecy. Only a clerk's
// edit is stored.

const (
	outwardText  vault.Field = "complaint.outward_text"
	outwardPlace vault.Field = "complaint.outward_place"
)

// matter is the decrypted report of a case.
type matter struct {
	words   string
	summary string // a clerk's line for a report without words
	place   string
}

// text returns what says most about the matter.
func (m matter) text() string { return cmp.Or(m.summary, m.words) }

func (m matter) redact(r redaction) matter {
	return matter{redactReporter(m.words, r), redactReporter(m.summary, r), redactReporter(m.place, r)}
}

func (s *Service) decryptMatter(c *model.Complaint) (m matter, err error) {
	if m.words, err = s.Vault.Decrypt(caseWords, c.Words); err != nil {
		return m, fmt.Errorf("read case %s: %w", c.ID, err)
	}
	if m.summary, err = s.Vault.Decrypt(caseSummary, c.Summary); err != nil {
		return m, fmt.Errorf("read the summary of case %s: %w", c.ID, err)
	}
	if m.place, err = s.Vault.Decrypt(casePlace, c.Place); err != nil {
		return m, fmt.Errorf("read the place of case %s: %w", c.ID, err)
	}
	return m, nil
}

// readMatter returns the report of a case as an audience may read it.
func (s *Service) readMatter(db *gorm.DB, c *model.Complaint, a audience) (matter, error) {
	matters, err := s.readMatters(db, []model.Complaint{*c}, always(a))
	if err != nil {
		return matter{}, err
	}
	return matters[0], nil
}

// readMatters returns the reports of some cases, in their order. audienceFor says who reads each.
func (s *Service) readMatters(db *gorm.DB, cases []model.Complaint,
	audienceFor func(*model.Complaint) audience) ([]matter, error) {
	redactions, err := s.readRedactions(db, cases, audienceFor)
	if err != nil {
		return nil, err
	}
	matters := make([]matter, len(cases))
	for i := range cases {
		c := &cases[i]
		if matters[i], err = s.showMatter(c, audienceFor(c), redactions[c.ID]); err != nil {
			return nil, err
		}
	}
	return matters, nil
}

// showMatter returns the reporter's own words to insiders, and the outward text to any other audience. r is the case's
// redaction for that audience.
func (s *Service) showMatter(c *model.Complaint, a audience, r redaction) (matter, error) {
	own, err := s.decryptMatter(c)
	if err != nil || a == insiders {
		return own, err
	}
	if isReportHeld(c) {
		return matter{words: heldText}, nil
	}
	proposed := own.redact(r)
	if c.OutwardText == "" && c.OutwardPlace == "" {
		return proposed, nil
	}
	if a == departments { // A door that the clerk wrote is the site of the work.
		r = r.keepingDoors()
	}
	text, err := s.Vault.Decrypt(outwardText, c.OutwardText)
	if err != nil {
		return matter{}, fmt.Errorf("read the outward text of case %s: %w", c.ID, err)
	}
	place, err := s.Vault.Decrypt(outwardPlace, c.OutwardPlace)
	if err != nil {
		return matter{}, fmt.Errorf("read the outward place of case %s: %w", c.ID, err)
	}
	edited := proposed
	edited.place = cmp.Or(redactReporter(place, r), proposed.place)
	if proposed.summary != "" {
		edited.summary = cmp.Or(redactReporter(text, r), proposed.summary)
	} else {
		edited.words = cmp.Or(redactReporter(text, r), proposed.words)
	}
	if c.Danger != model.NoDanger && !hidesDoor(c) {
		edited.addDoorsOf(proposed)
	}
	return edited, nil
}

// addDoorsOf adds to the place the doors of other that m lacks. Help must find the door in a danger, even if a clerk
// edited the text before the case became one.
func (m *matter) addDoorsOf(other matter) {
	text := other.place + "\n" + other.text()
	var lacking []string
	for _, door := range address.FindDoors(text, nil) {
		number := text[door.Start:door.End]
		if !strings.Contains(m.place+m.text(), number) && !slices.Contains(lacking, number) {
			lacking = append(lacking, number)
		}
	}
	if len(lacking) > 0 {
		m.place += "（门牌：" + strings.Join(lacking, "、") + "）"
	}
}

// hideEditedDoors hides the reporter's door in a clerk's edit that was made before the case became secret. The caller
// must store c.
func (s *Service) hideEditedDoors(db *gorm.DB, c *model.Complaint) error {
	if c.OutwardText == "" && c.OutwardPlace == "" {
		return nil
	}
	m, err := s.readProposed(db, c, accusedCommunity)
	if err != nil {
		return err
	}
	if c.OutwardText != "" {
		c.OutwardText = s.Vault.Encrypt(outwardText, m.text())
	}
	if c.OutwardPlace != "" {
		c.OutwardPlace = s.Vault.Encrypt(outwardPlace, m.place)
	}
	return nil
}

// Outward is what others read of a reporter who is hidden from them, once the street has passed it on.
type Outward struct {
	Text, Place string
	IsHeld      bool // the report itself is not passed on yet
	IsTask      bool // the street has words to pass on
	Additions   []ShownAddition
}

// readProposed returns the report of a case as an audience reads it once it is passed on.
func (s *Service) readProposed(db *gorm.DB, c *model.Complaint, a audience) (matter, error) {
	passed := *c
	passed.ReportHeld = false
	return s.readMatter(db, &passed, a)
}

// addOutward shows the street the outward texts of an anonymous case.
func (s *Service) addOutward(db *gorm.DB, o *CaseView, handled *model.Complaint) error {
	c := &o.Complaint
	if !c.Anonymous {
		return nil
	}
	m, err := s.readProposed(db, c, departments)
	if err != nil {
		return err
	}
	o.Outward = &Outward{Text: m.text(), Place: m.place, IsHeld: isReportHeld(c)}
	o.Outward.IsTask = c.HeldSince != nil && handled.Status.Open()
	o.Outward.Additions, err = s.listOutwardAdditions(db, c)
	return err
}

// editOutward stores the outward text and place of a request, where they differ from those that the clerk was shown.
func (d *runningStep) editOutward() error {
	if d.act.OutwardText == nil && d.act.OutwardPlace == nil {
		return nil
	}
	shown, err := d.readProposed(d.tx, d.c, departments)
	if err != nil {
		return err
	}
	text := strings.TrimSpace(*cmp.Or(d.act.OutwardText, new(shown.text())))
	place := strings.TrimSpace(*cmp.Or(d.act.OutwardPlace, &shown.place))
	switch {
	case text == "":
		return fault.InvalidField("body.outward_text", "请填写对外事项")
	case d.act.OutwardText != nil && utf8.RuneCountInString(text) > wordsMost:
		return fault.InvalidField("body.outward_text", "最多 2000 个字")
	case d.act.OutwardPlace != nil && utf8.RuneCountInString(place) > placeMost:
		return fault.InvalidField("body.outward_place", "最多 200 个字")
	}
	if text != strings.TrimSpace(shown.text()) {
		d.c.OutwardText = d.Vault.Encrypt(outwardText, text)
	}
	if place != strings.TrimSpace(shown.place) {
		d.c.OutwardPlace = d.Vault.Encrypt(outwardPlace, cmp.Or(place, redacted)) // An empty column means no edit.
	}
	return nil
}
