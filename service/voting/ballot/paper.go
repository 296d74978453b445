package ballot

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Paper is a signed paper ballot (纸质表决票) as a staff member enters it.
type Paper struct {
	MotionID, VoterID string
	Channel           vote.Channel // vote.Paper or vote.Proxy.
	Choice            vote.Choice
	Items             []string
	Options           []string // The chosen option codes, for a motion with options.
	// Marks are the paper ballot's answers to the questions of an owners' assembly (业主大会). For an assembly, Marks must
	// not be nil unless the whole ballot is invalid, although every answer may be blank.
	Marks            []vote.Mark
	InvalidReason    model.InvalidReason
	SignedOn         quantity.Date
	ReceivedAt       *time.Time
	ReceiptID        string // The receipt log entry (收票登记) with which the paper came in.
	Proxy            *Proxy
	Another          bool   // True for a further sheet of the voter.
	Reason           string // The reason for correcting a sheet.
	Corrects         int    // The sheet to correct, from 1; 0 for the last.
	Scans            []string
	SheetID          string             // The printed sheet on which the ballot was filled in.
	RepresentationID string             // The representation (代表资格) of the person who signed in the owner's place.
	Relation         model.Relation     // In a willingness poll, the signer's relation to the home; empty for the owner.
	Form             surveys.FilledForm // The answers to the motion's questionnaire.
}

// Proxy holds the details that a written power of attorney (委托书) must state when it comes with a paper ballot. It need
// not have been registered in Gongdi beforehand. The agent is known only by name, so it is the clerk who checks that
// the agent is not barred and does not act for too many owners.
//
// Law: Civil Code art. 165, 「应当载明代理人的姓名或者名称、代理事项、权限和期限」.
type Proxy struct {
	Agent  string
	Matter string
	Scope  string
	Until  quantity.Date
}

const ballotProxy vault.Field = "ballot.proxy"

// Errors for entering a paper ballot.
var (
	ErrPaperLate     = fault.New(fault.Invalid, "paper_late", "收到时间不在发布至截止之间，逾期的不能计入")
	ErrReasonMissing = fault.New(fault.Invalid, "reason_required", "这一户已有录入：更正须说明理由，又交来一张的请按另一张录入")
)

// EnterPaper records a paper ballot and returns its status. It is allowed from the opening of the vote until the end of
// counting. A paper is a further sheet if it says so, and a correction if it has a reason. Otherwise, repeating a sheet
// creates no new version, unless the paper lacked proof of arriving in time (收票登记) and now has it or no longer needs
// it.
func (s *Service) EnterPaper(ctx context.Context, caller model.Caller, p Paper) (vote.Standing, error) {
	return motion.ChangeVotes(ctx, s.Base, p.MotionID, func(tx *gorm.DB) (vote.Standing, error) {
		return s.enterPaper(ctx, tx, caller, p)
	})
}

func (s *Service) enterPaper(ctx context.Context, tx *gorm.DB, caller model.Caller, p Paper) (vote.Standing, error) {
	w, row, err := s.lockForPaper(tx, p.MotionID, p.VoterID)
	if err != nil {
		return "", err
	}
	versions, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return "", err
	}
	b, earlier, err := s.preparePaper(tx, caller, w, row, p, versions)
	if err != nil {
		return "", err
	}
	if earlier != nil {
		same, err := s.samePaper(earlier, b)
		if err != nil {
			return "", err
		}
		unlogged := ledger.Sheet(earlier.SheetNumber).Unlogged
		isOldConflict := row.OpenConflict == earlier.Version && !ledger.HasFurtherSheets() && outranksPhone(b, versions)
		switch {
		case same && unlogged.Version == earlier.Version && !b.Unlogged: // The same paper, now with its receipt log entry.
			if err := continueEntry(tx, b, earlier, unlogged); err != nil {
				return "", err
			}
		case same && isOldConflict: // An earlier release stored it without Outranks.
		case same: // A repeated entry, perhaps now with a scan.
			return currentStatusOf(row, earlier, ledger),
				files.Attach(tx, caller, scansOf(earlier.ID), p.Scans, "body.scan_file_ids")
		case p.Reason == "":
			return "", ErrReasonMissing.At("body.reason", "请填写更改的理由")
		}
	}
	err = s.savePaper(ctx, tx, caller, w, versions, b, row, p)
	return b.Standing, err
}

// preparePaper validates a paper and returns its new version, which is not stored yet. It also returns the latest
// version of the sheet that the paper corrects or repeats, or nil if the paper is a new sheet.
func (s *Service) preparePaper(tx *gorm.DB, caller model.Caller, m *lockedMotion, row *model.RollVoter, p Paper,
	versions []model.Ballot) (b, earlier *model.Ballot, err error) {
	sheets := listSheets(versions)
	ledger := replayVersions(versions)
	if earlier, err = findCorrected(p, sheets); err != nil {
		return nil, nil, err
	}
	if err := s.completeCorrection(&p, earlier); err != nil {
		return nil, nil, err
	}
	if err := errors.Join(m.checkPaper(p), m.checkItems(p.Items), m.checkSigner(p)); err != nil {
		return nil, nil, fault.First(err)
	}
	if err := cmp.Or(m.checkPaperMarks(&p), checkRepresentation(tx, p), mayReplace(ledger)); err != nil {
		return nil, nil, err
	}
	if b, err = s.newPaperBallot(caller, p, m, row); err != nil {
		return nil, nil, err
	}
	p.Form.IsPaper = true
	if b.FormID, err = s.saveAnswers(tx, row, p.Choice, p.Form); err != nil {
		return nil, nil, err
	}
	if earlier == nil && !p.Another {
		if earlier, err = s.findRepeated(b, sheets); err != nil {
			return nil, nil, err
		}
	}
	if yieldsToOwner(p, earlier, ledger) {
		return nil, nil, ErrOwnerHasAnswered
	}
	if b.SheetNumber, err = numberPaper(tx, b, earlier, sheets, ledger); err != nil {
		return nil, nil, err
	}
	if err := checkNotWrittenOff(tx, m, b); err != nil {
		return nil, nil, err
	}
	return b, earlier, s.attachToReceipt(tx, m, b, p.ReceiptID)
}

// continueEntry lets b, a new version of a paper ballot, take over from the old version, last, so that staff need not
// repeat their work. The new version gets the scans, the printed sheet's ID and any differences that checkers reported.
// It needs a second check (复核) only if last still awaited one, which unlogged.Double tells.
//
// It is used when a paper that lacked proof of arriving in time (收票登记) gets that proof or no longer needs it.
func continueEntry(tx *gorm.DB, b, last *model.Ballot, unlogged vote.Entry) error {
	b.DoubleCheck = unlogged.Double
	if unlogged.IsDemoted {
		b.Relation = model.RelationTenant
	}
	if b.SheetID == "" {
		b.SheetID = last.SheetID
	}
	const moveReadings = "UPDATE paper_readings SET version = ? WHERE motion_id = ? AND voter_id = ? AND version = ?"
	if err := tx.Exec(moveReadings, b.Version, b.MotionID, b.VoterID, last.Version).Error; err != nil {
		return fmt.Errorf("move the readings of ballot %s: %w", last.ID, err)
	}
	return files.Move(tx, scansOf(last.ID), scansOf(b.ID))
}

// savePaper stores a paper ballot with its scans, and notifies the owners.
func (s *Service) savePaper(ctx context.Context, tx *gorm.DB, caller model.Caller, m *lockedMotion,
	versions []model.Ballot,
	b *model.Ballot, row *model.RollVoter, p Paper) error {
	if err := s.appendVersion(tx, versions, b, row); err != nil {
		return err
	}
	if b.SheetNumber > 0 { // The ranking of sheets would take in one that was ruled invalid while it did not count.
		if err := s.retractRevived(tx, caller.ID, row); err != nil {
			return err
		}
	}
	if err := files.Attach(tx, caller, scansOf(b.ID), p.Scans, "body.scan_file_ids"); err != nil {
		return err
	}
	if err := s.notifyOfEntry(tx, &m.Motion, row, versions, b); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, &m.Motion, "enter", p.Reason)
}

func (s *Service) lockForPaper(tx *gorm.DB, motionID, voterID string) (*lockedMotion, *model.RollVoter, error) {
	m, row, err := s.lockVoter(tx, motionID, voterID)
	if err != nil {
		return nil, nil, err
	}
	return m, row, takesPaper(&m.Motion, m.now)
}

// takesPaper returns an error if paper ballots cannot be entered now, such as before the vote opens or after counting
// has ended.
func takesPaper(m *model.Motion, now time.Time) error {
	if status := m.StatusAt(now); status != model.StatusOpen && status != model.StatusCounting {
		return motion.NotOpenError(m)
	}
	return nil
}

// checkPaper validates a paper ballot's fields and dates. It must be signed between the day of publication and the
// closing day. Unless it is entered as invalid for lateness, its time of receipt, if given, must be between publication
// and the close.
func (m *lockedMotion) checkPaper(p Paper) error {
	switch {
	case (p.Choice == vote.Invalid) != (p.InvalidReason != model.InvalidNone):
		return fault.InvalidField("body.invalid_reason", "无效票须说明原因，有效票不填")
	case (p.Channel == vote.Proxy) != (p.Proxy != nil):
		return fault.InvalidField("body.proxy", "委托投票须填写代理人、事项、权限和期限")
	case p.Proxy != nil && p.Proxy.Until < p.SignedOn && p.Choice != vote.Invalid:
		return fault.InvalidField("body.proxy.until", "签署时委托期限已过，请核对日期，或者按无效票录入")
	case p.SignedOn > quantity.DateOf(m.now):
		return fault.InvalidField("body.signed_on", "签署日期不能在将来")
	case p.SignedOn < quantity.DateOf(*m.PublishedAt) || p.SignedOn > quantity.DateOf(m.ClosesAt):
		return fault.InvalidField("body.signed_on", "签署日期应在发布日至截止日之间")
	case p.ReceivedAt != nil && p.ReceivedAt.After(m.now):
		return fault.InvalidField("body.received_at", "收到时间不能在将来")
	case p.ReceivedAt != nil && p.InvalidReason != model.InvalidLate && !m.inTime(*p.ReceivedAt):
		return ErrPaperLate.At("body.received_at", "应在发布后、截止前")
	}
	return nil
}

// checkSigner validates the signer of a paper ballot. A tenant or relative may sign only in a willingness poll.
func (m *lockedMotion) checkSigner(p Paper) error {
	if p.Relation.IsNonOwner() && m.Kind != model.Willingness {
		return fault.InvalidField("body.relation", "业主表决须由产权人签名")
	}
	return nil
}

func (m *lockedMotion) inTime(received time.Time) bool {
	return received.Before(m.ClosesAt) && !received.Before(*m.PublishedAt)
}

func (s *Service) newPaperBallot(caller model.Caller, p Paper, m *lockedMotion, row *model.RollVoter) (*model.Ballot,
	error) {
	proxy := ""
	if p.Proxy != nil {
		text, err := json.Marshal(p.Proxy)
		if err != nil {
			return nil, fmt.Errorf("write a proxy: %w", err)
		}
		proxy = s.Vault.Encrypt(ballotProxy, string(text))
	}
	received := p.ReceivedAt
	if received != nil {
		received = new(store.Millisecond(*received))
	}
	return &model.Ballot{
		MotionID: p.MotionID, VoterID: p.VoterID, Version: row.Version + 1, ID: store.NewID(),
		Channel: p.Channel, Choice: p.Choice, Items: p.Items, Marks: p.Marks, InvalidReason: p.InvalidReason,
		SignedOn: p.SignedOn, ReceivedAt: received, CastAt: m.now, StaffID: caller.ID,
		Relation: cmp.Or(p.Relation, model.RelationOwner), Proof: model.ProofPaper, Proxy: proxy,
		DoubleCheck: m.PaperCheck == model.PaperDouble, Reason: p.Reason, SheetID: p.SheetID,
		RepresentationID: p.RepresentationID, Area: row.Area,
	}, nil
}

// samePaper reports whether two ballot versions record the same paper ballot. It is false if either was not a real
// paper but an unverified resident's online answer that a clerk accepted (核对计入). Proxy details are decrypted for the
// comparison, because equal texts encrypt differently. If b was entered after voting closed, the times of receipt are
// not compared: only the log of received papers (收票登记) can then establish that time.
func (s *Service) samePaper(a, b *model.Ballot) (bool, error) {
	if a.Proof == model.ProofAccepted || b.Proof == model.ProofAccepted {
		// Otherwise entering a paper would reveal the accepted answer to the clerk.
		return false, nil
	}
	was, err := s.Vault.Decrypt(ballotProxy, a.Proxy)
	if err != nil {
		return false, fmt.Errorf("read the proxy of ballot %s: %w", a.ID, err)
	}
	is, err := s.Vault.Decrypt(ballotProxy, b.Proxy)
	if err != nil {
		return false, fmt.Errorf("read the proxy of ballot %s: %w", b.ID, err)
	}
	return a.Channel == b.Channel && a.Relation == b.Relation && a.Choice == b.Choice &&
		a.InvalidReason == b.InvalidReason && was == is && a.RepresentationID == b.RepresentationID &&
		a.SignedOn == b.SignedOn && a.FormID == b.FormID && slices.Equal(a.Items, b.Items) && sameMarks(a.Marks, b.Marks) &&
		(b.Unlogged || b.ReceiptID != "" || sameInstant(a.ReceivedAt, b.ReceivedAt)), nil
}

// currentStatusOf returns the present status of b, a paper ballot that was entered earlier: counted, awaiting
// confirmation, in conflict or rejected.
func currentStatusOf(row *model.RollVoter, b *model.Ballot, ledger vote.Ledger) vote.Standing {
	switch {
	case ledger.HasFurtherSheets():
		return ledger.StandingOfSheet(entryOf(b))
	case b.Version == row.OpenConflict:
		return vote.Conflict
	case b.Version == row.Unconfirmed:
		return vote.Unconfirmed
	case b.Choice != vote.Invalid && b.Choice == row.Choice && vote.KeyOf(b.Marks) == ledger.Current().Marks:
		return vote.Counted
	}
	return vote.Rejected
}

func sameInstant(a, b *time.Time) bool {
	return a == nil && b == nil || a != nil && b != nil && a.Equal(*b)
}

var representationOn = "SELECT t.status, t.until_at, t.ended_at, " + roll.IsOwner + " AS is_on_roll FROM " +
	registry.RepresentativeLinks + ` t JOIN roll_properties p ON p.property_id = t.property_id
WHERE t.id = ? AND p.motion_id = ? AND p.voter_id = ?`

// checkRepresentation validates a paper ballot that a representative, such as a guardian or heir, signed for the owner.
// Staff must have approved that person's right to act (代表资格) for an owner on the roll, and the right must not have
// ended before the day of signing. It returns nil if p names no representative.
func checkRepresentation(tx *gorm.DB, p Paper) error {
	if p.RepresentationID == "" {
		return nil
	}
	var rows []struct {
		model.Representation
		IsOnRoll bool
	}
	if err := tx.Raw(representationOn, p.RepresentationID, p.MotionID, p.VoterID).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find representation %s: %w", p.RepresentationID, err)
	}
	switch {
	case len(rows) == 0:
		return fault.InvalidField("body.representation_id", "没有经审核的、对这一户的代表资格")
	case !rows[0].IsOnRoll:
		return fault.InvalidField("body.representation_id", "这户已过户，他代表的产权人不在本次表决的名册上")
	case rows[0].UntilAt != nil && p.SignedOn > quantity.DateOf(*rows[0].UntilAt),
		rows[0].Status == model.RepresentationEnded && p.SignedOn > quantity.DateOf(*rows[0].EndedAt):
		return fault.InvalidField("body.representation_id", "签署时代表资格已经结束")
	}
	return nil
}

// EnterSheet records the given ballots of one printed sheet in a single transaction: all succeed or none.
func (s *Service) EnterSheet(ctx context.Context, caller model.Caller, sheet *model.Sheet, entries []Paper,
	scans []string) ([]vote.Standing, error) {
	standings, err := store.Do(ctx, s.DB, func(tx *gorm.DB) ([]vote.Standing, error) {
		out := make([]vote.Standing, 0, len(entries))
		if err := files.Attach(tx, caller, scansOfSheet(sheet.ID), scans, "body.scan_file_ids"); err != nil {
			return nil, err
		}
		for i, p := range entries {
			p.SheetID = sheet.ID
			standing, err := s.enterPaper(ctx, tx, caller, p)
			if err != nil {
				return nil, motion.RelocateFieldErrors(err, "body.", fmt.Sprintf("body.entries[%d].", i))
			}
			out = append(out, standing)
		}
		return out, nil
	})
	if err == nil {
		for _, p := range entries {
			s.Tallies.Drop(p.MotionID)
		}
	}
	return standings, err
}
