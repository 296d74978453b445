package ballot

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/identity"
	"gongdi/service/voting/motion"
)

// Errors for writing off logged papers (核销).
var (
	ErrOwnWriteOff = fault.New(fault.Forbidden, "own_write_off", "不能确认自己提出的核销，请由另一名工作人员确认")
	ErrWrittenOff  = fault.New(fault.Conflict, "papers_written_off",
		"登记的票都已录入或核销。核销的票又找到了的，请先撤回核销；另外收到的，请先做收票登记")
)

// WriteOff records that some logged papers will not be typed (核销), so that the seal need not wait for them. Their lines
// of the receipt log stay valid. In an owners' vote it takes effect once a colleague confirms it.
func (s *Service) WriteOff(ctx context.Context, caller model.Caller, motionID string, sheets int,
	reason string) (*model.Motion, error) {
	reason = strings.TrimSpace(reason)
	if reason == "" {
		return nil, fault.InvalidField("body.reason", "请填写理由")
	}
	return s.changeWriteOffs(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		papers, err := motion.CountPapers(tx, m)
		if err != nil {
			return err
		}
		if left := papers[m.ID].Unentered - m.WriteOffs.SumSheets(); sheets > left {
			return fault.InvalidField("body.sheets", fmt.Sprintf("登记了还没录入、也没有核销的只有 %d 张", max(0, left)))
		}
		m.WriteOffs = append(m.WriteOffs,
			model.WriteOff{ID: store.NewID(), Sheets: sheets, Reason: reason, StaffID: caller.ID, At: s.Now()})
		return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, m, "write_off", fmt.Sprintf("%d 张：%s", sheets, reason))
	})
}

// ConfirmWriteOff records a colleague's confirmation of a write-off. Repeating it changes nothing.
func (s *Service) ConfirmWriteOff(ctx context.Context, caller model.Caller, motionID, id string) (*model.Motion,
	error) {
	return s.changeWriteOffs(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		i, err := findWriteOff(m, id)
		if err != nil {
			return err
		}
		w := &m.WriteOffs[i]
		if m.IsConfirmed(w.ConfirmedBy) {
			return nil
		}
		if err := identity.CheckDifferentPerson(caller, w.StaffID, ErrOwnWriteOff); err != nil {
			return err
		}
		w.ConfirmedBy = caller.ID
		return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, m, "confirm_write_off", fmt.Sprintf("%d 张", w.Sheets))
	})
}

// WithdrawWriteOff removes a write-off, confirmed or not, so that the seal waits for its papers again.
func (s *Service) WithdrawWriteOff(ctx context.Context, caller model.Caller, motionID, id string) (*model.Motion,
	error) {
	return s.changeWriteOffs(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		i, err := findWriteOff(m, id)
		if err != nil {
			return err
		}
		sheets := m.WriteOffs[i].Sheets
		m.WriteOffs = slices.Delete(m.WriteOffs, i, i+1)
		return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, m, "withdraw_write_off", fmt.Sprintf("%d 张", sheets))
	})
}

func findWriteOff(m *model.Motion, id string) (int, error) {
	i := slices.IndexFunc(m.WriteOffs, func(w model.WriteOff) bool { return w.ID == id })
	if i < 0 {
		return 0, fault.ErrNotFound
	}
	return i, nil
}

// changeWriteOffs locks a motion that still takes papers, lets change edit its write-offs, and saves them.
func (s *Service) changeWriteOffs(ctx context.Context, motionID string,
	change func(*gorm.DB, *model.Motion) error) (*model.Motion, error) {
	return s.ChangeMotion(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		if err := takesPaper(m, s.Now()); err != nil {
			return err
		}
		if err := change(tx, m); err != nil {
			return err
		}
		return motion.Save(tx, m)
	})
}

// checkNotWrittenOff returns ErrWrittenOff if the paper could only be one of those that were written off, because the
// result would then both count it and say that it was never typed.
func checkNotWrittenOff(tx *gorm.DB, locked *lockedMotion, b *model.Ballot) error {
	var stored model.Motion // Locking a voter reads only some of the motion's columns.
	if err := tx.Raw("SELECT write_offs FROM motions WHERE id = ?", locked.ID).Scan(&stored).Error; err != nil {
		return fmt.Errorf("read the write-offs of motion %s: %w", locked.ID, err)
	}
	if len(stored.WriteOffs) == 0 || b.InvalidReason == model.InvalidLate {
		return nil
	}
	counts, err := motion.CountPapers(tx, &locked.Motion)
	if err != nil {
		return err
	}
	papers := counts[locked.ID]
	if !papers.HasTyped(sheetOf(b)) && papers.Unentered <= stored.WriteOffs.SumSheets() {
		return ErrWrittenOff
	}
	return nil
}
