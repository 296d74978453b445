package lifts

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
)

// ErrPaperWaiting rejects a signature sheet that lists a home whose paper signature on the same document and plan
// version still awaits its second check.
var ErrPaperWaiting = fault.New(fault.Conflict, "paper_waiting", "有的住户已经登记过签字，正在等待复核")

// SheetLine is one home's signature on a paper signature sheet.
type SheetLine struct {
	model.LiftSignature
	Label string
	Fen   quantity.Fen // the share and the advance in the signed version
}

// Sheet is a paper signature sheet for a lift plan that awaits a second person's check.
type Sheet struct {
	ID       string
	Lines    []SheetLine
	Scans    []string
	MayCheck bool // the caller may check the sheet, because somebody else entered it
	Outdated bool // the plan is withdrawn, or a revision has voided these signatures
}

const waitingLines = `SELECT g.*, s.label, s.fen + s.advance AS fen FROM lift_signatures g
JOIN lift_shares s ON s.plan_id = g.plan_id AND s.version = g.version AND s.property_id = g.property_id
WHERE g.plan_id IN ? AND g.channel = 'paper' AND g.confirmed_by = '' AND g.ending_id = '' AND g.lapsed_by = ''
ORDER BY s.position, g.id`

func readWaitingLines(tx *gorm.DB, planIDs ...string) (lines []SheetLine, _ error) {
	return store.All[SheetLine](tx, fmt.Sprintf("the unchecked papers of lift plans %v", planIDs), waitingLines, planIDs)
}

// ListWaitingSheets returns the paper signature sheets of the given lift plans that await their second check.
func (s *Service) ListWaitingSheets(ctx context.Context, caller model.Caller, plans []Plan) ([]Sheet, error) {
	db, byID := s.DB.Read(ctx), map[string]*Plan{}
	for i := range plans {
		byID[plans[i].Plan.ID] = &plans[i]
	}
	lines, err := readWaitingLines(db, slices.Collect(maps.Keys(byID))...)
	if err != nil {
		return nil, err
	}
	var ids []string
	bySheet := map[string][]SheetLine{}
	for _, line := range lines {
		if bySheet[line.Sheet()] == nil {
			ids = append(ids, line.Sheet())
		}
		bySheet[line.Sheet()] = append(bySheet[line.Sheet()], line)
	}
	scans, err := files.IDsOf(db, FilesOf("").Type, ids)
	if err != nil {
		return nil, err
	}
	sheets := make([]Sheet, 0, len(ids))
	for _, id := range ids {
		first := &bySheet[id][0].LiftSignature
		p := byID[first.PlanID]
		sheets = append(sheets, Sheet{ID: id, Lines: bySheet[id], Scans: scans[id],
			MayCheck: !caller.IsAccount(first.EnteredBy),
			Outdated: p.Plan.Stage != model.LiftOpen || !p.counts(first)})
	}
	return sheets, nil
}

// EnterSheet records several homes' signatures on a lift plan from one paper signature sheet, and returns the sheet's
// id. Either all are stored or none.
func (s *Service) EnterSheet(ctx context.Context, caller model.Caller, planID string, homes []Declaration,
	scans []string) (string, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		held, err := s.lockPlan(tx, planID)
		if err != nil {
			return "", err
		}
		if err := checkSheet(tx, held, homes); err != nil {
			return "", err
		}
		id := store.NewID()
		for i, d := range homes {
			if err := s.enterPaper(tx, caller, planID, d, id); err != nil {
				return "", locateOnSheet(err, i)
			}
		}
		if err := files.Attach(tx, caller, FilesOf(id), scans, "body.scan_file_ids"); err != nil {
			return "", err
		}
		return id, s.Audit.RecordOn(ctx, tx, caller, model.SignLifts, held, "enter", "")
	})
}

func checkSheet(tx *gorm.DB, p *model.LiftPlan, homes []Declaration) error {
	waiting, err := readWaitingLines(tx, p.ID)
	if err != nil {
		return err
	}
	for i, d := range homes {
		at := fmt.Sprintf("body.homes[%d].property_id", i)
		if slices.ContainsFunc(homes[:i], func(other Declaration) bool { return other.PropertyID == d.PropertyID }) {
			return fault.InvalidField(at, "房屋重复")
		}
		for _, line := range waiting {
			if line.PropertyID == d.PropertyID && line.Kind == d.Kind && line.Version == d.Version {
				return ErrPaperWaiting.At(at, line.Label)
			}
		}
	}
	return nil
}

// locateOnSheet rewrites a validation error about one home on a lift plan's paper signature sheet, so that it points to
// body.homes[index] in the request.
func locateOnSheet(err error, index int) error {
	at := fmt.Sprintf("body.homes[%d]", index)
	refusal, refused := errors.AsType[*fault.Error](err)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		return fault.InvalidField(at+".property_id", "这一户不在方案之内")
	case errors.Is(err, ErrNotJoined), errors.Is(err, ErrNotOccupied):
		return refusal.At(at+".property_id", fmt.Sprintf("所列第 %d 户", index+1))
	case refused && len(refusal.Fields) == 1 && refusal.Fields[0].Location == "body.signed_on":
		return fault.InvalidField(at+".signed_on", refusal.Fields[0].Message)
	}
	return err
}

// readSheet returns the signatures entered from one signed paper of a lift plan that still await their second check
// (复核). It returns fault.ErrNotFound for an unknown paper, and ErrNothingSigned if none of its signatures awaits a
// check.
func readSheet(tx *gorm.DB, planID, sheetID string) ([]SheetLine, error) {
	if _, err := findSheet(tx, planID, sheetID); err != nil {
		return nil, err
	}
	lines, err := readWaitingLines(tx, planID)
	lines = slices.DeleteFunc(lines, func(line SheetLine) bool { return line.Sheet() != sheetID })
	if err == nil && len(lines) == 0 {
		return nil, ErrNothingSigned
	}
	return lines, err
}

// FindSheet checks that a paper signature sheet belongs to a lift plan, and returns the sheet's id. The argument id may
// identify the sheet, one of the signatures on it, or a home's 补偿协议.
func (s *Service) FindSheet(ctx context.Context, planID, id string) (string, error) {
	sheet, err := findSheet(s.DB.Read(ctx), planID, id)
	if !errors.Is(err, fault.ErrNotFound) {
		return sheet, err
	}
	_, err = store.One[model.LiftCompensation](s.DB.Read(ctx), "a paper on compensation",
		"SELECT * FROM lift_compensations WHERE plan_id = ? AND id = ?", planID, id)
	return id, err
}

func findSheet(tx *gorm.DB, planID, id string) (string, error) {
	row, err := store.One[model.LiftSignature](tx, "a paper on lift plan "+planID,
		"SELECT * FROM lift_signatures WHERE plan_id = ? AND (id = ? OR sheet_id = ?) LIMIT 1", planID, id, id)
	if err != nil {
		return "", err
	}
	return row.Sheet(), nil
}

// ConfirmSheet records a second person's check (复核) of the unchecked signatures that were entered from one paper
// signature sheet of a lift plan.
func (s *Service) ConfirmSheet(ctx context.Context, caller model.Caller, planID, sheetID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		held, err := s.lockPlan(tx, planID)
		if err != nil {
			return err
		}
		lines, err := readSheet(tx, planID, sheetID)
		if err != nil {
			return err
		}
		for i := range lines {
			if err := s.confirmPaper(tx, caller, held, &lines[i].LiftSignature); err != nil {
				return err
			}
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.SignLifts, held, "confirm", "")
	})
}

// ReturnSheet deletes the unchecked signatures of a paper sheet. It notifies the clerk who entered them, unless that
// clerk is the caller. The homes and the reason are recorded in the audit log.
func (s *Service) ReturnSheet(ctx context.Context, caller model.Caller, planID, sheetID, reason string) error {
	if reason = strings.TrimSpace(reason); reason == "" {
		return fault.InvalidField("body.reason", "请填写退回的原因")
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		held, err := s.lockAnyPlan(tx, planID)
		if err != nil {
			return err
		}
		lines, err := readSheet(tx, planID, sheetID)
		if err != nil {
			return err
		}
		ids := slicex.Map(lines, func(line SheetLine) string { return line.ID })
		labels := slicex.Map(lines, func(line SheetLine) string { return line.Label })
		if err := tx.Exec("DELETE FROM lift_signatures WHERE id IN ?", ids).Error; err != nil {
			return fmt.Errorf("send back a paper on lift plan %s: %w", planID, err)
		}
		// No signature of the sheet was confirmed individually, so the scans can be deleted.
		if _, err = findSheet(tx, planID, sheetID); errors.Is(err, fault.ErrNotFound) {
			err = files.Discard(tx, FilesOf(sheetID))
		}
		if err != nil {
			return err
		}
		if err := s.reconcile(tx, held.UnitID, ""); err != nil {
			return err
		}
		note := reason + "（" + strings.Join(labels, "、") + "）"
		if author := lines[0].EnteredBy; author != caller.ID {
			if err := messages.NotifyAccount(tx, author, describeReturn(held, note), s.Now()); err != nil {
				return err
			}
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.SignLifts, held, "return_sheet", note)
	})
}

func describeReturn(p *model.LiftPlan, note string) messages.Notification {
	return messages.Notification{
		Kind: "office_lift_sheet", AboutType: "lift_unit", AboutID: p.UnitID, PushText: "您登记的电梯签字被退回",
		Text: store.FitColumn("您登记的"+p.UnitLabel+"加装电梯签字被退回，请重新登记："+note, 400),
	}
}
