package complaints

import (
	"context"
	"fmt"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

var errHasMerged = fault.New(fault.Conflict, ErrStep.Code, "有其他诉求并入了这一件，请先撤销并案，再逐件转交")

// TransferCase transfers an open case to another street, where it awaits acceptance and has no estate. Its number and
// deadline are unchanged.
func (s *Service) TransferCase(ctx context.Context, caller model.Caller, id, streetCode, reason string) error {
	_, err := s.changeOpenCase(ctx, caller, id, func(d *runningStep) error {
		if d.c.OutsideRecordID != "" {
			return d.refuseState()
		}
		if err := d.prepareStep(StepRequest{Step: model.StepTransfer, Words: reason}); err != nil {
			return err
		}
		street, err := findStreet(d.r.directory.Division, streetCode)
		if err != nil {
			return err
		}
		if err := d.checkTransfer(street); err != nil {
			return err
		}
		d.step.Detail = "转交" + street.Name + "办理，编号和期限不变"
		if err := d.leaveStreet(street); err != nil {
			return err
		}
		return d.enterStreet(street)
	})
	return err
}

func (d *runningStep) checkTransfer(street model.Area) error {
	if model.IsWithinArea(d.c.AreaCode, street.Code) {
		return fault.InvalidField("body.street_code", "这件诉求已经在"+street.Name+"，请选择另一个街道")
	}
	merged, err := listMergedInto(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	if len(merged) > 0 {
		return errHasMerged
	}
	if has, err := messages.HasStreetAccount(d.tx, street.Code); err != nil || has {
		return err
	}
	return fault.InvalidField("body.street_code", street.Name+"还没有街道账号，转过去无人受理。请先电话告知，并请管理员开通账号")
}

// leaveStreet prepares the transfer of a case to another street. It notifies the old street's staff, the handling
// departments and the neighbours who joined the case, and removes those departments and neighbours from it.
func (d *runningStep) leaveStreet(to model.Area) error {
	c := d.c
	parts, err := readParts(d.tx, c.ID)
	if err != nil {
		return err
	}
	codes := []string{model.StreetDepartment}
	for _, part := range parts {
		codes = append(codes, part.DepartmentCode)
	}
	n := messages.Notification{Kind: "case_transferred", AboutType: "former_complaint", AboutID: c.ID,
		Text: "诉求 " + c.Number + " 已" + d.step.Detail, PushText: "一件诉求已转交其他街道"}
	if err := messages.NotifyDesks(d.tx, codes, c.AreaCode, n, d.at); err != nil {
		return err
	}
	neighbours, err := neighboursOf(d.tx, c, d.at)
	if err != nil {
		return err
	}
	n.Kind = "complaint"
	n.PushText = "您也遇到的事转给别的街道办了"
	n.Text = n.PushText + "\n编号" + c.Number + "转给了" + to.Name + "。您的小区里也有这件事的，请另外反映。"
	if err := messages.Send(d.tx, neighbours, n, d.at); err != nil {
		return err
	}
	if err := d.tx.Exec("DELETE FROM complaint_joins WHERE complaint_id = ?", c.ID).Error; err != nil {
		return fmt.Errorf("end the joins of case %s: %w", c.ID, err)
	}
	if err := d.deleteHandlers(); err != nil {
		return err
	}
	if err := recordChange(d.tx, c); err != nil {
		return err
	}
	// Both streets' audit logs record the transfer.
	return d.Audit.RecordOn(d.ctx, d.tx, d.caller, model.ConductCases, c, "transfer", "")
}

func (d *runningStep) enterStreet(street model.Area) error {
	c := d.c
	c.AreaCode = street.Code
	c.EstateID = ""
	c.Status = complaint.Submitted
	clearAssignment(c)
	if err := followArea(d.tx, c, nil); err != nil {
		return err
	}
	return d.saveResumed()
}
