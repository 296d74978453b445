package outside

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// KindRecorded is the kind of change record (变更登记) that registers a vote, survey or publicity period held outside this
// system (线下登记).
const KindRecorded = "outside_record"

// Errors returned when an offline record (线下登记) is rejected or cannot be relied on.
var (
	ErrNeedsStreet = fault.New(fault.Forbidden, "record_needs_street", "两名工作人员中须有一名来自街道，请交街道办理")
	ErrRepeated    = fault.New(fault.Conflict, "record_exists", "同样的内容已经登记过，不用再登记")
	ErrObjected    = fault.New(fault.Conflict, "record_objected", ObjectedText+"；答复以前不能据此办理")
)

// Service stores offline records (线下登记) of votes, surveys and publicity periods held without Gongdi.
type Service struct {
	DB       *store.DB
	Endings  *endings.Service
	Registry *registry.Service
	store.Clock
}

// Enter validates the record of a vote, survey or publicity period held offline (线下登记), and stores it for a second
// clerk to confirm. It also returns a warning if the record's totals differ from the registry of homes.
func (s *Service) Enter(ctx context.Context, caller model.Caller, e Entry, dryRun bool) (*endings.View, string, error) {
	place, err := s.Registry.PlaceInArea(ctx, caller, string(e.ScopeType), e.ScopeID)
	if errors.Is(err, fault.ErrNotFound) {
		return nil, "", fault.InvalidField("body.scope.id", "没有找到，或者不在您的辖区之内")
	}
	if err != nil {
		return nil, "", err
	}
	e.EstateID = place.EstateID
	e.Organiser = strings.TrimSpace(e.Organiser)
	e.Company = strings.TrimSpace(e.Company)
	if err := e.check(quantity.DateOf(s.Now())); err != nil {
		return nil, "", err
	}
	e.decide()
	warning, err := compareWithRegistry(s.DB.Read(ctx), &e.OutsideRecord)
	if err != nil {
		return nil, "", err
	}
	record := Record{OutsideRecord: e.OutsideRecord, Place: place.Estate + place.Building + place.Unit}
	view, err := s.Endings.Submit(ctx, caller, endings.Request{Kind: KindRecorded, On: e.EndedOn, FileIDs: e.FileIDs,
		Reason: strings.Join(record.ListFacts(), "；") + "（" + way.OutsideMark + "）", Input: record}, dryRun)
	return view, warning, err
}

// PlanFinder finds the lift plan that a stairwell's new record of an offline vote or publicity period (线下登记) is about,
// and sets that plan in the record.
type PlanFinder func(*gorm.DB, *model.OutsideRecord) error

// Prepare returns the function that validates and stores a new record of a vote, survey or publicity period held
// outside Gongdi (线下登记). It is used as endings.Event.Prepare.
func (s *Service) Prepare(findPlan PlanFinder) func(*endings.Run) error {
	return func(r *endings.Run) error {
		var record Record
		if err := r.ReadInput(&record); err != nil {
			return err
		}
		estate, err := store.LockOne[model.Estate](s.DB, r.Tx, "estate", "estates", record.EstateID)
		if err != nil {
			return err
		}
		if estate.RetiredAt != nil {
			return registry.ErrEstateRetired
		}
		r.SubjectID = r.ID
		r.Locate(estate.AuditObject(), estate.ID, record.Place+record.Title())
		if err := RequireTwo(r); err != nil || r.RequestedBy != "" {
			return err
		}
		if err := findPlan(r.Tx, &record.OutsideRecord); err != nil {
			return err
		}
		return insert(r, record.OutsideRecord)
	}
}

func insert(r *endings.Run, row model.OutsideRecord) error {
	earlier, err := listBy(r.Tx, "scope_id", row.ScopeID)
	if err != nil {
		return err
	}
	row.ID = r.ID
	row.EnteredAt = r.Now
	for _, other := range earlier {
		// A new record must not be used to avoid answering an objection.
		if other.Kind == row.Kind && other.ObjectionID != "" {
			return ErrObjected
		}
		other.ID = row.ID
		other.EnteredAt = row.EnteredAt
		if other.OutsideRecord == row && !other.IsWithdrawn() {
			return ErrRepeated
		}
	}
	return store.Create(r.Tx, "store an outside record", &row)
}

// RequireTwo makes the record of a vote, survey or publicity period held offline (线下登记) wait for a second clerk's
// confirmation (复核). The same applies to reverting such a record. At the confirmation it returns ErrNeedsStreet if
// neither clerk works for the street office.
func RequireTwo(r *endings.Run) error {
	r.NeedsSecond = true
	if r.RequestedBy == "" {
		return nil
	}
	return CheckOneOfStreet(r.Tx, r.Caller, r.RequestedBy)
}

// CheckOneOfStreet returns ErrNeedsStreet unless the clerk who made a request (firstID) or the clerk who confirms it
// (second) works for the street office.
func CheckOneOfStreet(db *gorm.DB, second model.Caller, firstID string) error {
	var first model.Role
	if err := db.Raw("SELECT role FROM staff WHERE id = ?", firstID).Scan(&first).Error; err != nil {
		return fmt.Errorf("read the role of account %s: %w", firstID, err)
	}
	if second.Role != model.RoleStreet && first != model.RoleStreet {
		return ErrNeedsStreet
	}
	return nil
}

// Follow lets another package react to the record of a vote, survey or publicity period held outside Gongdi (线下登记). It
// returns a hook that calls follow when the record is confirmed, and again if it is reverted.
//
// The argument tables lists, separated by spaces, the database tables that follow takes care of. A test uses such lists
// to check that no affected table is forgotten.
func Follow(tables string, follow func(*endings.Run, *Record) error) endings.Consequence {
	run := func(r *endings.Run) error {
		record, err := Read(r.Tx, r.ID)
		if err != nil {
			return err
		}
		return follow(r, record)
	}
	return endings.Consequence{Tables: tables, Apply: run, Revert: run}
}

// Explain writes the sentences that clerks read when they enter or confirm the record of a vote, survey or publicity
// period held outside Gongdi (线下登记). The sentences state a vote's outcome and rule, and any difference between the
// entered totals and the registry of homes. For a withdrawal, they say that the record no longer counts.
func Explain(r *endings.Run, record *Record) error {
	if record.IsWithdrawn() {
		r.Describe("这项登记不再作为办理的依据；登记的内容和扫描件保留")
		return nil
	}
	if rule := record.DescribeRule(); rule != "" {
		r.Describe("结论：%s。通过的条件：%s", record.DescribeOutcome(), rule)
	}
	warning, err := compareWithRegistry(r.Tx, &record.OutsideRecord)
	if warning != "" {
		r.Describe("%s", warning)
	}
	r.Describe("页面和打印的材料都标明“%s”", way.OutsideMark)
	return err
}
