package doubts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// KindDecided is the kind of change record (变更登记) that stores the ruling on a disputed act (存疑事项). The record's Cause
// holds the outcome.
const KindDecided = "doubt_decided"

// Errors returned when a ruling on a disputed act (存疑事项) is rejected.
var (
	ErrNotOpen      = fault.New(fault.Conflict, "doubt_not_open", "这一项已经核实，或者不再存疑，请刷新后查看")
	ErrOwnDenial    = fault.New(fault.Forbidden, "own_denial", "不能核实自己登记的否认，请由其他工作人员办理")
	ErrNeedsStreet  = fault.New(fault.Forbidden, "doubt_needs_street", "两名工作人员中须有一名来自街道")
	ErrNotImpartial = fault.New(fault.Forbidden, "doubt_needs_impartial", "认定有效须由没有参与录入、核对的街道工作人员办理")
)

// Decision is a clerk's ruling on whether a disputed act (存疑事项), such as a ballot, is valid: the outcome, the reason
// and any supporting files.
type Decision struct {
	Outcome model.DoubtStatus `json:"outcome" enum:"struck,stands"`
	Reason  string            `json:"reason" minLength:"1" maxLength:"500" doc:"the reason for the decision; an owner who denied the act can read it"`
	FileIDs []string          `json:"file_ids,omitempty" maxItems:"20"`
}

// Decide records a clerk's ruling on whether a disputed act (存疑事项) is valid. If a colleague has already proposed the
// same outcome, it confirms that proposal; if a different one, it returns endings.ErrWaiting.
func (s *Service) Decide(ctx context.Context, caller model.Caller, d *Doubt, in Decision,
	dryRun bool) (*endings.View, error) {
	// A vote whose counting has ended is sealed (封存) before a ruling can affect it.
	if err := s.Voting.SealIfOverByID(ctx, d.MotionID); err != nil {
		return nil, err
	}
	waiting, err := endings.FindProposal(s.DB.Read(ctx), KindDecided, d.ID)
	switch {
	case errors.Is(err, endings.ErrNotWaiting):
	case err != nil:
		return nil, err
	case waiting.Cause != string(in.Outcome):
		return nil, endings.ErrWaiting
	default:
		return s.Endings.Confirm(ctx, caller, waiting.ID, in.Reason, dryRun, in.FileIDs...)
	}
	return s.Endings.Submit(ctx, caller, endings.Request{Kind: KindDecided, SubjectID: d.ID, Cause: string(in.Outcome),
		Reason: in.Reason, FileIDs: in.FileIDs, Input: decisionInput{HasScan: len(in.FileIDs) > 0}}, dryRun)
}

type decisionInput struct {
	HasScan bool `json:"has_scan"`
}

const byInvolvedKey = "by_involved"

// NewEvent returns the definition of the change record (变更登记) that stores the ruling on a disputed act (存疑事项), for
// registration with package endings.
func (s *Service) NewEvent() endings.Event {
	return endings.Event{
		Kind: KindDecided, Title: "核实存疑事项", Right: model.CheckPaper,
		Causes:  map[string]string{string(model.DoubtStruck): "作废", string(model.DoubtStands): "认定有效"},
		Prepare: s.prepareDecision, PrepareRevert: s.prepareRevert, CheckTask: s.checkTask,
		Consequences: []endings.Consequence{s.newConsequence(s.applyDecision)},
		Columns:      "by_involved",
	}
}

// lockDoubt takes database locks on the home and the vote of the disputed act that r rules on. It returns the dispute,
// read again under those locks, and the vote, if any.
func (s *Service) lockDoubt(r *endings.Run) (*Doubt, *model.Motion, error) {
	find := func() (*Doubt, error) {
		all, err := s.Find(r.Tx, Filter{EstateID: estateOf(r.SubjectID)})
		if d := findDoubtByID(all, r.SubjectID); d != nil || err != nil {
			return d, err
		}
		return nil, ErrNotOpen
	}
	d, err := find()
	if err != nil {
		return nil, nil, err
	}
	m, err := s.lockHomeAndVote(r.Tx, d)
	if err != nil {
		return nil, nil, err
	}
	d, err = find()
	return d, m, err
}

func (s *Service) prepareDecision(r *endings.Run) error {
	d, m, err := s.lockDoubt(r)
	if err != nil {
		return err
	}
	if d.Status != model.DoubtOpen {
		return ErrNotOpen
	}
	estate, err := readEstate(r.Tx, d.EstateID)
	if err != nil {
		return err
	}
	r.Locate(d.homeIn(estate), estate.ID, estate.Name+d.Label()+"的"+model.ActWords[d.Latest().Kind])
	if d.RecordedBy != "" {
		if err := identity.CheckDifferentPerson(r.Caller, d.RecordedBy, ErrOwnDenial); err != nil {
			return err
		}
	}
	if r.Cause == string(model.DoubtStands) {
		err = prepareRulingValid(r, d)
	} else {
		r.NeedsSecond, err = s.needsSecondToStrike(r, d, m)
	}
	if err != nil || r.ConfirmedBy == "" {
		return err
	}
	return checkOneOfStreet(r)
}

// checkOneOfStreet returns ErrNeedsStreet unless the street office takes part in a ruling on a disputed ballot,
// signature or the like. Either the clerk who requested the ruling or the clerk who now confirms it (r.Caller) must
// work there.
func checkOneOfStreet(r *endings.Run) error {
	street, err := listStreetAccounts(r.Tx, r.AreaCode)
	if err == nil && r.Caller.Role != model.RoleStreet && !slices.Contains(street, r.RequestedBy) {
		return ErrNeedsStreet
	}
	return err
}

func listStreetAccounts(db *gorm.DB, area string) ([]string, error) {
	const query = `SELECT id FROM staff WHERE role = 'street' AND area_code = ? AND disabled_at IS NULL
AND unconfirmed_by = ''`
	return store.All[string](db, "the accounts of the street", query, model.StreetOf(area))
}

// needsSecondToStrike reports whether a second clerk (复核人) must confirm a ruling that a disputed ballot, signature or
// pledge (存疑事项) is invalid. This is normally required.
//
// The exception is a paper ballot that the owner denies having cast, in a vote whose result is not yet final (封存). The
// ruling needs no confirmation if that ballot no longer counts anyway, or if the caller would be allowed to retract it
// as an entry mistake (录错撤回).
func (s *Service) needsSecondToStrike(r *endings.Run, d *Doubt, m *model.Motion) (bool, error) {
	if d.Cause != model.DoubtDenied || d.Latest().Kind != model.ActBallot || m.Stage == model.StageSealed {
		return true, nil
	}
	needsOther := slices.ContainsFunc(d.Acts, func(a model.Act) bool {
		isGuarded := a.IsAccepted || m.PaperCheck == model.PaperDouble
		return isGuarded && a.EnteredBy == r.Caller.ID
	})
	plan, err := s.Voting.Ballots.PlanStrike(r.Tx, m.ID, d.Latest().VoterID, d.ListActIDs())
	return plan.MustVoid || len(plan.Retract) > 0 && needsOther, err
}

// prepareRulingValid validates a ruling that a disputed act (存疑事项), such as a ballot or a signature, remains valid. The
// ruling must come from a street office account that did not enter or check the act, or record its denial (否认). If
// there is no such account, two clerks must agree.
func prepareRulingValid(r *endings.Run, d *Doubt) error {
	struck, err := readStored(r.Tx, "estate_id = ? AND status = 'struck'", d.EstateID)
	if err != nil {
		return err
	}
	if listDecidedActs(struck)[keyOf(d.Latest())] {
		return fault.InvalidField("body.outcome", "这一项已因别的事由作废，不能认定有效，请选“作废”")
	}
	impartial, err := listImpartial(r.Tx, r.AreaCode, d)
	if err != nil {
		return err
	}
	r.NeedsSecond = len(impartial) == 0
	if !r.NeedsSecond && !slices.Contains(impartial, r.Caller.ID) {
		return ErrNotImpartial
	}
	var in decisionInput
	if err := r.ReadInput(&in); err != nil {
		return err
	}
	needsScan, err := d.needsScan(r.Tx)
	if err != nil {
		return err
	}
	if needsScan && !in.HasScan {
		return fault.InvalidField("body.file_ids", "认定有效须有签字原件的扫描件，请上传")
	}
	return r.Save(byInvolvedKey, r.NeedsSecond)
}

// needsScan reports whether a scan must be uploaded before a disputed ballot, signature or the like can be ruled valid.
// That is so if staff entered its latest version, and the records that listPapers returns for it hold no scan.
func (d *Doubt) needsScan(db *gorm.DB) (bool, error) {
	scans, err := files.ListIDs(db, listPapers(d.Latest())...)
	return d.Latest().EnteredBy != "" && len(scans) == 0, err
}

func listImpartial(db *gorm.DB, area string, d *Doubt) ([]string, error) {
	street, err := listStreetAccounts(db, area)
	if err != nil {
		return nil, err
	}
	involved := []string{d.RecordedBy}
	for _, a := range d.Acts {
		involved = append(involved, a.EnteredBy, a.CheckedBy)
	}
	// A paper may have been checked since it was denied.
	present, err := listActs(db, listHomes(d.Acts), d.MotionID)
	for _, a := range present {
		if slices.Contains(d.ListActIDs(), a.ID) {
			involved = append(involved, a.CheckedBy)
		}
	}
	return slices.DeleteFunc(street, func(id string) bool { return slices.Contains(involved, id) }), err
}

func (s *Service) applyDecision(r *endings.Run) error {
	d, _, err := s.lockDoubt(r)
	if err != nil {
		return err
	}
	if err := r.Load(byInvolvedKey, &d.ByInvolved); err != nil {
		return err
	}
	return s.settleDoubt(r, d, model.DoubtStatus(r.Cause))
}

// settleDoubt stores the ruling on a disputed ballot, signature or other act (存疑事项). If the ruling is "invalid", it
// invalidates the acts that the dispute covers and notifies the home's owners. If the ruling is "valid", the owners are
// notified only if an owner had denied making the act (否认).
func (s *Service) settleDoubt(r *endings.Run, d *Doubt, outcome model.DoubtStatus) error {
	d.Status = outcome
	d.EndingID = r.ID
	d.Answer = s.Vault.Encrypt(answerField, r.Reason)
	d.DecidedAt = new(s.Now())
	if err := r.Tx.Save(&d.Doubt).Error; err != nil {
		return fmt.Errorf("store the decision on doubt %s: %w", d.ID, err)
	}
	headline := "核实过了，这一项不算数"
	if outcome == model.DoubtStands {
		headline = "核实过了，这一项仍然算数"
		r.Describe("本户的%s仍然有效", model.ActWords[d.Latest().Kind])
	} else if err := s.strikeActs(r, d); err != nil {
		return err
	}
	if err := closeEarlierTasks(r, d); err != nil {
		return err
	}
	if d.ByInvolved {
		r.Describe("街道没有未经手此事的账号，由两人共同认定，记录写明这一点")
	}
	if err := s.Voting.EndDenialHold(r, d.MotionID); err != nil {
		return err
	}
	if d.Cause == model.DoubtDenied {
		return s.notifyOwners(r, d, headline, "理由："+r.Reason)
	}
	if outcome == model.DoubtStruck {
		return s.notifyOwners(r, d, headline, d.Why+"。有疑问请找街道。")
	}
	return nil
}

// closeEarlierTasks closes the to-do task that versions up to 0.2.0 stored for a disputed ballot or signature.
func closeEarlierTasks(r *endings.Run, d *Doubt) error {
	if d.MotionID != "" {
		return endings.CloseTasksAt(r, d.raisedBy, "/motions/"+d.MotionID)
	}
	return endings.CloseTasksAt(r, d.raisedBy, "/lifts/plans/"+d.Latest().PlanID)
}

func (s *Service) notifyOwners(r *endings.Run, d *Doubt, headline, detail string) error {
	e, err := s.readEntries(r.Tx, listHomes(d.Acts))
	if err != nil {
		return err
	}
	owners := e.listDeniers(d)
	told := d.newMessage("doubt_decided", headline, detail)
	if d.Cause != model.DoubtDenied { // The phone lists only denials.
		told.AboutType = "property"
	} else if len(owners) == 0 {
		r.Describe("本户没有绑定的产权人，请当面或电话告知结论和理由")
	} else {
		r.Describe("在手机上告知本户 %d 位产权人，他们能看到结论和理由", len(owners))
	}
	return messages.Send(r.Tx, owners, told, r.Now)
}

// prepareRevert checks that the ruling on a disputed act (存疑事项), such as a ballot, can be undone. A second clerk must
// confirm the undoing. It is refused if:
//   - the vote was cancelled, or a newer ruling exists;
//   - the ruling invalidated a pledge or an extra payment (补交);
//   - the ruling invalidated a ballot or candidacy before the vote's result became final (封存).
func (s *Service) prepareRevert(r *endings.Run) error {
	d, m, err := s.lockDoubt(r)
	if err != nil {
		return err
	}
	if d.EndingID != r.ID || m != nil && m.Stage == model.StageCancelled {
		return registry.RefuseRevert("表决已经取消，或者这一项已重新核实，不必撤回")
	}
	isBeforeSeal := m != nil && (m.SealedAt == nil || !d.DecidedAt.After(*m.SealedAt))
	if d.Status == model.DoubtStruck && (isBeforeSeal || d.Latest().PledgeID != "") {
		return registry.RefuseRevert("已作废的表决票、认缴、补缴和候选人资格不能恢复；确属本人意愿的，请重新提交或录入")
	}
	r.NeedsSecond = true
	if r.RequestedBy == "" {
		return nil
	}
	return checkOneOfStreet(r)
}

// reopenDoubts undoes the change record (变更登记) r: it reopens the disputed acts (存疑事项) that r ruled on, and restores the
// lift signatures that r invalidated. If r invalidated all of an account's submissions (registry.KindStrike), the
// ballots among them stay invalid.
func (s *Service) reopenDoubts(r *endings.Run) error {
	if err := s.Funds.Lifts.RestoreSignatures(r); err != nil {
		return err
	}
	if err := s.Funds.Lifts.RestoreCompensations(r); err != nil {
		return err
	}
	if err := s.Surveys.RestoreAnswers(r); err != nil {
		return err
	}
	decided, err := readStored(r.Tx, "estate_id = ? AND ending_id = ?", r.EstateID, r.ID)
	if err != nil {
		return err
	}
	for _, d := range decided {
		if err := s.reopenDoubt(r, d); err != nil {
			return err
		}
	}
	return nil
}

const reopenDenial = `UPDATE doubts SET status = 'open', ending_id = '', answer = '', by_involved = 0,
decided_at = NULL WHERE id = ?`

func (s *Service) reopenDoubt(r *endings.Run, d *Doubt) error {
	if r.Kind == registry.KindStrike && d.MotionID != "" {
		r.Describe("已作废的表决票不恢复，本户可以在截止前重新投票")
		return nil
	}
	r.Describe("本户的%s重新列入待核实", model.ActWords[d.Latest().Kind])
	reopen := "DELETE FROM doubts WHERE id = ?"
	if d.Cause == model.DoubtDenied {
		reopen = reopenDenial
		if err := s.notifyOwners(r, d, "原来的结论撤回了，街道会重新核实", ""); err != nil {
			return err
		}
	}
	if err := r.Tx.Exec(reopen, d.ID).Error; err != nil {
		return fmt.Errorf("reopen doubt %s: %w", d.ID, err)
	}
	if d.Status == model.DoubtStruck && d.MotionID != "" {
		return s.weighStruck(r, d.MotionID)
	}
	return nil
}
