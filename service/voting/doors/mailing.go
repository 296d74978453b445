package doors

import (
	"context"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
	"gongdi/service/support/audit"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/reach"
)

// Recipient is a voter whose ballot goes by post.
type Recipient struct {
	VoterID      string `json:"voter_id"`
	PropertyID   string `json:"property_id" doc:"the id of the voter's first home"`
	Number       int    `json:"number" doc:"the voter's position on the roll, which is printed on the address sheet"`
	Label        string `json:"label"`
	OwnersMasked string `json:"owners_masked"`
	Letters      int    `json:"letters" doc:"the number of letters to the voter, one for each postal address"`
	Returned     bool   `json:"returned" doc:"true if a letter to the voter was returned and the voter has not taken part"`
	Unprintable  bool   `json:"unprintable" doc:"true if the font lacks a character of a name or address"`

	addresses []reach.Contact
}

// livesElsewhere reports whether a voter seems not to live in the estate. That is so if each of the voter's homes is
// rented out, empty or sold. It is also so if the voter has a postal address, and none of the voter's homes is recorded
// as owner-occupied.
func livesElsewhere(v *reach.Voter) bool {
	return v.Absent() || len(v.Addresses()) > 0 &&
		!slices.ContainsFunc(v.Homes, func(h reach.Home) bool { return h.Occupancy == model.OccupancyOwner })
}

// ListRecipients returns the voters who live elsewhere and have not received their ballot, whether or not their address
// is known. If voterID is set, it returns that voter only, wherever they live and even if they have received the
// ballot.
func (s *Service) ListRecipients(ctx context.Context, m *model.Motion, voterID string) (all []Recipient, _ error) {
	if m.Stage == model.StageDraft {
		return nil, motion.ErrNotPublished
	}
	db := s.DB.Read(ctx)
	voters, err := reach.Read(db, s.Vault, m, s.Now())
	if err != nil {
		return nil, err
	}
	silent, err := s.decideService(db, m, silentForService)
	if err != nil {
		return nil, err
	}
	services := indexVoters(silent)
	for i := range voters {
		v := &voters[i]
		service := services[v.ID]
		due := voterID == "" && service != nil && service.State != vote.Served && livesElsewhere(v)
		if !due && v.ID != voterID {
			continue
		}
		r, err := newRecipient(v)
		if err != nil {
			return nil, err
		}
		r.Number, r.Returned = i+1, service != nil && service.Returned
		all = append(all, r)
	}
	return all, nil
}

func newRecipient(v *reach.Voter) (Recipient, error) {
	addresses := v.Addresses()
	var text strings.Builder
	for _, c := range addresses {
		text.WriteString(c.Name + c.Address)
	}
	missing, err := document.FindUnprintable(text.String())
	return Recipient{VoterID: v.ID, PropertyID: v.Homes[0].PropertyID, Label: v.Label(), OwnersMasked: v.OwnersMasked,
		Letters: len(addresses), Unprintable: len(missing) > 0, addresses: addresses}, err
}

// LetterPrinting is a request to print ballots for mailing to the voters that ListRecipients returns.
type LetterPrinting struct {
	Purpose  string `json:"purpose" minLength:"1" maxLength:"200" doc:"the purpose of using the postal addresses, which is written to the audit log"`
	ReturnTo string `json:"return_to" minLength:"1" maxLength:"120" doc:"the address and addressee to which voters send their ballots back"`
	VoterID  string `json:"voter_id,omitempty" maxLength:"64" doc:"the id of a voter, to print only that voter's letters"`
}

// PrepareLetters is like PreparePapers, for ballots that are sent by post. It writes an audit log entry for each
// address that it reveals; the caller must have the model.RevealPerson permission. Printing does not count as delivery
// (送达).
func (s *Service) PrepareLetters(ctx context.Context, caller model.Caller, m *model.Motion,
	p LetterPrinting) (papers document.Papers, _ error) {
	switch p.Purpose, p.ReturnTo = strings.TrimSpace(p.Purpose), strings.TrimSpace(p.ReturnTo); {
	case p.Purpose == "":
		return papers, fault.InvalidField("body.purpose", "请填写使用通讯地址的用途")
	case p.ReturnTo == "":
		return papers, fault.InvalidField("body.return_to", "请填写寄回地址和收件人")
	}
	recipients, err := s.ListRecipients(ctx, m, p.VoterID)
	if err != nil {
		return papers, err
	}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) (err error) {
		if papers, err = s.drawLetters(tx, caller, m.ID, recipients); err != nil {
			return err
		}
		return s.auditLetters(ctx, tx, caller, m, recipients, p.Purpose)
	})
	if err != nil {
		return papers, err
	}
	if papers.Mailing == nil {
		return papers, errPrintRepeated
	}
	papers.Mailing.ReturnTo = p.ReturnTo
	papers.PhoneCode, err = s.phoneCode(ctx, m)
	return papers, err
}

func (s *Service) drawLetters(tx *gorm.DB, caller model.Caller, motionID string,
	recipients []Recipient) (document.Papers, error) {
	motions, err := s.findPrintable(tx, caller, []string{motionID})
	if err != nil {
		return document.Papers{}, err
	}
	addressed, mailing, err := s.addressLetters(tx, motions[0], recipients)
	if err != nil {
		return document.Papers{}, err
	}
	if len(addressed) == 0 {
		return document.Papers{}, ErrNothingToPrint.At("body", "没有留有通讯地址的待寄业主，请先在房屋页面补录地址")
	}
	papers, err := s.insertSheets(tx, caller, motions, addressed)
	papers.Mailing = mailing
	return papers, err
}

// addressLetters prepares the posting of paper ballots. It returns the postal addresses and, in the same order, the
// voter whose ballot goes to each. A voter with several addresses appears once for each.
func (s *Service) addressLetters(tx *gorm.DB, m *model.Motion,
	recipients []Recipient) ([]*sheetVoter, *document.Mailing, error) {
	voters, err := s.sheetVoters(tx, []*model.Motion{m}, Printing{})
	if err != nil {
		return nil, nil, err
	}
	byID := slicex.KeyBy(voters, func(v *sheetVoter) string { return v.row.ID })
	var mailing document.Mailing
	if len(m.Questions) > 0 {
		mailing.Preamble = m.Masked().Text
	}
	var addressed []*sheetVoter
	for _, r := range recipients {
		if byID[r.VoterID] == nil {
			return nil, nil, ErrNothingToPrint.At("body", "名册刚刚更正，请重新打印")
		}
		if r.Letters == 0 {
			mailing.Unaddressed = append(mailing.Unaddressed, r.Label)
		}
		for _, c := range r.addresses {
			addressed = append(addressed, byID[r.VoterID])
			mailing.To = append(mailing.To, document.Addressee{Number: r.Number, Name: c.Name, Address: c.Address})
		}
	}
	return addressed, &mailing, nil
}

func (s *Service) auditLetters(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	recipients []Recipient, purpose string) error {
	for _, r := range recipients {
		for _, c := range r.addresses {
			err := s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "print",
				ObjectType: "property", ObjectID: c.PropertyID, AreaCode: m.AreaCode, Reason: purpose})
			if err != nil {
				return err
			}
		}
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.PrintPapers, m, "print", purpose)
}
