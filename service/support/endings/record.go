package endings

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/audit"
	"gongdi/service/support/figurelog"
)

// ErrWaiting is returned when a change record (变更登记) of the same kind and subject, or the same reversal, was already
// proposed and still awaits a second staff member's confirmation.
var ErrWaiting = fault.New(fault.Conflict, "ending_waiting", "这项变更已经提交，正在等待另一名工作人员复核")

const contentField vault.Field = "ending.content"

// Service stores, confirms and reverts change records (变更登记), such as sales, deaths and annulments.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	store.Clock
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	Events []Event
	// AfterCommit clears caches after Transact commits. If they were cleared inside the transaction, a reader could refill
	// them with old data.
	AfterCommit func()
}

// Request is the input for a new change record (变更登记), such as a sale or a death.
type Request struct {
	Kind, SubjectID string
	Cause           string
	On              quantity.Date // the day on which it happened; today if empty
	Reason          string
	FileIDs         []string
	Input           any // extra input for this kind of event; see Run.ReadInput
	// ProposedBy is the ID of a clerk who has already proposed this change in another workflow, such as by entering an
	// heir for approval. If that clerk is not the caller, the caller counts as the second clerk who confirms the change.
	ProposedBy string
}

type dryRunInContext struct{}

var errRollBack = errors.New("roll back the dry run")

// Transact runs fn in the transaction of a request that stores change records (变更登记). A dry run applies the changes,
// even those that need a second clerk's confirmation, and then rolls back, so the preview comes from the same code as
// the real change. Pass fn's context to Record.
func (s *Service) Transact(ctx context.Context, dryRun bool,
	fn func(context.Context, *gorm.DB) (*View, error)) (view *View, err error) {
	if !dryRun {
		return s.commit(ctx, fn)
	}
	ctx = context.WithValue(ctx, dryRunInContext{}, true)
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) (err error) {
		if err := store.CheckCondition(ctx, tx); err != nil {
			return err
		}
		view, err = fn(ctx, tx)
		return cmp.Or(err, errRollBack)
	})
	if errors.Is(err, errRollBack) {
		return view, nil
	}
	return nil, err
}

// commit runs fn, which writes a change record (变更登记), in a transaction and then clears caches. To answer a repeated
// request, it stores just the record's ID under the idempotency key. The full response is not stored, because the
// reason for a change is personal data.
func (s *Service) commit(ctx context.Context, fn func(context.Context, *gorm.DB) (*View, error)) (*View, error) {
	var view *View
	id, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (_ string, err error) {
		if view, err = fn(ctx, tx); err != nil || view == nil {
			return "", err
		}
		return view.ID, nil
	})
	if err == nil {
		s.AfterCommit()
	}
	if err != nil || id == "" || view != nil && view.ID == id {
		return view, err
	}
	r, err := s.Open(ctx, s.DB.Read(ctx), model.Caller{}, id)
	if err != nil {
		return nil, err
	}
	return r.view(), nil
}

// Submit authorises a clerk's request for a change record (变更登记) and stores it in a transaction of its own.
func (s *Service) Submit(ctx context.Context, caller model.Caller, q Request, dryRun bool) (*View, error) {
	event, err := s.findEvent(q.Kind)
	if err != nil {
		return nil, err
	}
	if !caller.May(event.Right) {
		return nil, fault.ErrForbidden
	}
	return s.Transact(ctx, dryRun, func(ctx context.Context, tx *gorm.DB) (*View, error) {
		return s.Record(ctx, tx, caller, q)
	})
}

// Record stores a change record (变更登记) in the caller's transaction and applies it, unless a second clerk must confirm
// it first.
func (s *Service) Record(ctx context.Context, tx *gorm.DB, caller model.Caller, q Request) (*View, error) {
	r, err := s.newRun(ctx, tx, caller, q)
	if err != nil {
		return nil, err
	}
	if err := r.event.Prepare(r); err != nil {
		return nil, err
	}
	if caller.Kind == model.StaffSession && !caller.Covers(r.AreaCode) {
		return nil, fault.ErrNotFound
	}
	if q.ProposedBy != "" && q.ProposedBy != caller.ID {
		r.NeedsSecond, r.ConfirmedBy = false, caller.ID
		r.content.Steps = []Step{{Action: "propose", StaffID: q.ProposedBy, At: r.Now, Reason: r.Reason}}
	}
	if err := s.supersedeProposal(r, q); err != nil {
		return nil, err
	}
	if err := tx.Create(&r.Ending).Error; err != nil {
		return nil, fmt.Errorf("store an ending: %w", err)
	}
	if err := files.Attach(tx, caller, Papers(r.ID), q.FileIDs, "body.file_ids"); err != nil {
		return nil, err
	}
	if r.mustWait() {
		r.RequestedBy = caller.ID
		return s.saveStep(r, "propose", r.Reason)
	}
	if err := r.apply(); err != nil {
		return nil, err
	}
	return s.saveStep(r, "record", r.Reason)
}

// supersedeProposal handles a new change record (变更登记) that duplicates one still awaiting a second clerk's
// confirmation. r is the new record, and q the request for it. If the new record needs a confirmation too, it returns
// ErrWaiting. Otherwise it cancels the waiting record.
func (s *Service) supersedeProposal(r *Run, q Request) error {
	waiting, err := FindProposal(r.Tx, q.Kind, q.SubjectID)
	if errors.Is(err, ErrNotWaiting) {
		return nil
	}
	if err != nil || r.NeedsSecond {
		return cmp.Or[error](err, ErrWaiting)
	}
	if q.On == "" && q.ProposedBy != "" {
		r.HappenedOn = waiting.HappenedOn
	}
	return s.dropWaiting(r.Ctx, r.Tx, r.Caller, waiting.ID, "同一事项已另行登记")
}

// DropProposal cancels the change record (变更登记) of the given kind and subject that awaits a second clerk's
// confirmation, if there is one.
func (s *Service) DropProposal(tx *gorm.DB, caller model.Caller, kind, subjectID, reason string) error {
	waiting, err := FindProposal(tx, kind, subjectID)
	if errors.Is(err, ErrNotWaiting) {
		return nil
	}
	if err != nil {
		return err
	}
	return s.dropWaiting(tx.Statement.Context, tx, caller, waiting.ID, reason)
}

func (s *Service) dropWaiting(ctx context.Context, tx *gorm.DB, caller model.Caller, id, reason string) error {
	r, err := s.hold(ctx, tx, caller, id)
	if err != nil {
		return err
	}
	r.Status = model.EndingDeclined
	r.RequestedBy = ""
	_, err = s.saveStep(r, "cancel", reason)
	return err
}

func (s *Service) newRun(ctx context.Context, tx *gorm.DB, caller model.Caller, q Request) (*Run, error) {
	event, err := s.findEvent(q.Kind)
	if err != nil {
		return nil, err
	}
	r := &Run{Ctx: ctx, Tx: tx, Caller: caller, Now: s.Now(), event: event}
	today := quantity.DateOf(r.Now)
	switch r.Reason, err = checkReason(q.Reason); {
	case err != nil:
		return nil, err
	case q.On > today:
		return nil, fault.InvalidField("body.on", "日期不能晚于今天")
	case q.On != "" && q.On < "1949-01-01":
		return nil, fault.InvalidField("body.on", "请核对年份")
	case q.Cause != "" && event.Causes[q.Cause] == "":
		return nil, fault.UnknownCode("body.cause", "没有这种事由", slices.Sorted(maps.Keys(event.Causes)))
	}
	r.Ending = model.Ending{ID: store.NewID(), Kind: q.Kind, SubjectID: q.SubjectID, Cause: q.Cause,
		HappenedOn: cmp.Or(q.On, today), Status: model.EndingProposed, ProposedBy: cmp.Or(q.ProposedBy, caller.ID)}
	r.content.Values = map[string]json.RawMessage{}
	return r, r.Save(inputKey, q.Input)
}

func checkReason(reason string) (string, error) {
	if reason = strings.TrimSpace(reason); reason == "" {
		return "", fault.InvalidField("body.reason", "请填写理由")
	}
	return reason, nil
}

func (s *Service) findEvent(kind string) (*Event, error) {
	for i := range s.Events {
		if s.Events[i].Kind == kind {
			return &s.Events[i], nil
		}
	}
	return nil, fmt.Errorf("unknown kind of ending %q", kind)
}

func (r *Run) mustWait() bool { return r.NeedsSecond && r.Ctx.Value(dryRunInContext{}) == nil }

func (r *Run) apply() error {
	r.EffectiveAt = &r.Now
	return r.runConsequences(model.EndingEffective)
}

func (r *Run) runConsequences(status model.EndingStatus) error {
	r.Status, r.RequestedBy = status, ""
	if err := r.update(); err != nil {
		return err
	}
	for _, c := range r.event.Consequences {
		run := c.Apply
		if status == model.EndingReverted {
			run = c.Revert
		}
		if run == nil {
			continue
		}
		if err := run(r); err != nil {
			return err
		}
	}
	if r.EstateID == "" {
		return nil
	}
	return figurelog.Record(r.Tx, figurelog.Estate, r.EstateID)
}

func (r *Run) update() error {
	if err := r.Tx.Select("*").Updates(&r.Ending).Error; err != nil {
		return fmt.Errorf("update ending %s: %w", r.ID, err)
	}
	return nil
}

// saveStep adds an entry to the history of a change record (变更登记) and to the audit log. The audit entry omits the
// reason, which may name a person.
func (s *Service) saveStep(r *Run, action, reason string) (*View, error) {
	r.content.Steps = append(r.content.Steps,
		Step{Action: action, StaffID: r.Caller.ID, At: r.Now, Reason: reason, Consequences: r.sentences})
	if err := s.Flush(r); err != nil {
		return nil, err
	}
	return r.view(), s.Audit.RecordOn(r.Ctx, r.Tx, r.Caller, model.HandleEndings, &r.Ending, action,
		r.event.Title+"："+r.Label)
}

// Flush writes the change record (变更登记) r to its database row now, including the values passed to r.Save so far. Those
// are normally written only after all steps have run, so a step that queries the stored change records must call Flush
// first.
func (s *Service) Flush(r *Run) error {
	text, err := json.Marshal(r.content)
	if err != nil {
		return fmt.Errorf("encode ending %s: %w", r.ID, err)
	}
	r.Content = s.Vault.Encrypt(contentField, string(text))
	return r.update()
}

// Papers returns the reference under which the files of a change record (变更登记) are attached.
func Papers(id string) model.About { return model.About{Type: "ending", ID: id} }
