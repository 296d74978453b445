package committees

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Errors returned when a residents' body cannot be entered or changed.
var (
	ErrBodyEnded         = fault.New(fault.Conflict, "body_ended", "这个组织已经终止")
	ErrCommitteeInOffice = fault.New(fault.Conflict, "committee_stands", "本小区已有在任的业主委员会，请先登记终止")
)

// BodyPapers returns the reference under which the files of a residents' body are attached.
func BodyPapers(id string) model.About { return model.About{Type: "resident_body", ID: id} }

// CheckBody returns a not-found error unless the residents' body belongs to the estate.
func (s *Service) CheckBody(ctx context.Context, estateID, id string) error {
	_, err := store.One[model.ResidentBody](s.DB.Read(ctx), "body "+id,
		"SELECT * FROM resident_bodies WHERE estate_id = ? AND id = ?", estateID, id)
	return err
}

// EnterBody records an owners' committee or a self-management group from paper documents, with the members that the
// documents name.
func (s *Service) EnterBody(ctx context.Context, caller model.Caller, e *model.Estate, b model.ResidentBody,
	people []NewMember, papers []string) error {
	if b.SetUpOn > s.today() || b.RecordedOn > s.today() || b.RecordedOn != "" && b.RecordedOn < b.SetUpOn {
		return fault.InvalidField("body.set_up_on", "日期不能在将来，备案不能早于成立")
	}
	b.ID, b.EstateID, b.AreaCode, b.StaffID, b.EnteredAt = store.NewID(), e.ID, e.AreaCode, caller.ID, s.Now()
	b.Source = model.SourcePapers
	return s.change(ctx, caller, e, "set_up", "", func(tx *gorm.DB, r *records) error {
		b := b // a copy, because the transaction may be retried
		if err := r.checkTerm(&b); err != nil {
			return err
		}
		// Link a passed yes/no vote on a list of names. The names themselves come from the documents.
		for _, election := range r.elections {
			if b.Kind == model.Committee && !election.Motion.HasOptions() && election.Outcome == vote.Passed &&
				quantity.DateOf(election.SealedAt) <= b.SetUpOn {
				b.MotionID = election.Motion.ID
			}
		}
		if err := saveRow(tx, &b); err != nil {
			return err
		}
		if err := s.addFromPapers(tx, r, &b, people); err != nil {
			return err
		}
		return files.Attach(tx, caller, BodyPapers(b.ID), papers, "body.file_ids")
	})
}

// checkTerm validates the term of office of an owners' committee or a residents' self-management group. It rejects a
// term that ends before it starts, and a committee's term that is too long. It returns ErrCommitteeInOffice if two
// committees would be in office today.
func (r *records) checkTerm(b *model.ResidentBody) error {
	switch latest := r.rules.LatestTermEnd(b.SetUpOn); {
	case b.TermEndsOn != "" && b.TermEndsOn < b.SetUpOn:
		return fault.InvalidField("body.term_ends_on", "任期届满日不能早于成立日期")
	case b.Kind == model.Committee && b.TermEndsOn > latest:
		return fault.InvalidField("body.term_ends_on",
			fmt.Sprintf("任期最长 %d 年，届满日不能晚于%s", r.rules.TermYears, latest.Words()))
	}
	if b.Kind == model.Committee && b.IsActiveOn(r.today) &&
		slices.ContainsFunc(r.bodies, func(o model.ResidentBody) bool {
			return o.ID != b.ID && o.Kind == model.Committee && o.IsActiveOn(r.today)
		}) {
		return ErrCommitteeInOffice
	}
	return nil
}

// Amendment completes or corrects the record of a residents' body. Empty fields leave the record unchanged.
type Amendment struct {
	RecordedOn quantity.Date `json:"recorded_on,omitempty" format:"date" doc:"the day of the body's official filing (备案)"`
	TermEndsOn quantity.Date `json:"term_ends_on,omitempty" format:"date"`
	People     []NewMember   `json:"people,omitempty" maxItems:"100" doc:"the members to add"`
	Papers     []string      `json:"file_ids,omitempty" maxItems:"20" doc:"the ids of the files to add"`
	Reason     string        `json:"reason,omitempty" maxLength:"500" doc:"the reason for the change; required to correct a term_ends_on that is already set"`
}

// AmendBody updates a residents' body, such as an owners' committee: the end of its term of office, its filing date
// (备案), and further files and members. Recording the filing date also closes the committee's founding procedure (筹建).
func (s *Service) AmendBody(ctx context.Context, caller model.Caller, e *model.Estate, id string, a Amendment) error {
	return s.change(ctx, caller, e, "amend_body", a.Reason, func(tx *gorm.DB, r *records) error {
		b, err := r.findOpenBody(id)
		if err != nil {
			return err
		}
		if a.TermEndsOn != "" && a.TermEndsOn != b.TermEndsOn {
			if b.TermEndsOn != "" && a.Reason == "" {
				return fault.InvalidField("body.reason", "更正任期须写明依据")
			}
			b.TermEndsOn = a.TermEndsOn
			if err := r.checkTerm(b); err != nil {
				return err
			}
		}
		if a.RecordedOn != "" {
			b.RecordedOn = a.RecordedOn
			if err := s.recordFiling(tx, r, b); err != nil {
				return err
			}
		}
		return cmp.Or(s.addFromPapers(tx, r, b, a.People), saveRow(tx, b),
			files.Attach(tx, caller, BodyPapers(b.ID), a.Papers, "body.file_ids"))
	})
}

func (s *Service) recordFiling(tx *gorm.DB, r *records, b *model.ResidentBody) error {
	if err := s.checkDay("body.recorded_on", b.RecordedOn, b.SetUpOn, "成立日期"); err != nil {
		return err
	}
	return s.closeFoundingOf(tx, r, b, model.FoundingFiled)
}

func (r *records) findOpenBody(id string) (*model.ResidentBody, error) {
	b, err := r.findBody(id)
	if err == nil && b.HasEndedBy(r.today) {
		return nil, ErrBodyEnded
	}
	return b, err
}

// EndBody records the day on which a residents' body, such as an owners' committee, is dissolved (终止). The dissolution
// takes effect on that day. Until then, the day can be changed.
func (s *Service) EndBody(ctx context.Context, caller model.Caller, e *model.Estate, id string, on quantity.Date,
	reason string) error {
	return s.change(ctx, caller, e, "end_body", reason, func(tx *gorm.DB, r *records) error {
		b, err := r.findOpenBody(id)
		if err != nil {
			return err
		}
		if on < b.SetUpOn {
			return ErrBodyEnded.At("body.on", "终止日期不能早于成立日期（"+b.SetUpOn.Words()+"）")
		}
		return s.endBody(tx, r, b, on)
	})
}

func (s *Service) endBody(tx *gorm.DB, r *records, b *model.ResidentBody, on quantity.Date) error {
	b.EndedOn = on
	if err := saveRow(tx, b); err != nil {
		return err
	}
	return s.closeFoundingOf(tx, r, b, model.FoundingAbandoned)
}
