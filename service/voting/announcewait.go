package voting

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/voting/motion"
)

const (
	lateReceipts = `SELECT id, sheets, at, late_reason FROM paper_receipts
WHERE motion_id = ? AND late_reason <> '' AND struck_at IS NULL ORDER BY at, id`
	homesOfReceipt = labelsOf + `EXISTS (SELECT 1 FROM ballots b WHERE b.motion_id = v.motion_id AND b.voter_id = v.id
AND b.version = v.current_version AND b.receipt_id = ?)` + byPosition
)

// readSealWait returns how a sealed vote's open matters were finished, for its printed result. None of it is signed.
func readSealWait(db *gorm.DB, m *model.Motion) (document.SealWait, error) {
	var wait document.SealWait
	if m.PostponedFrom != nil {
		wait.FirstEnd = *m.PostponedFrom
	}
	for _, w := range m.ListConfirmedWriteOffs() {
		wait.WriteOffs = append(wait.WriteOffs, document.WriteOff{Sheets: w.Sheets, Reason: w.Reason})
	}
	if tick := m.FindNoneCame(*m.SealedAt); tick != nil && tick.ConfirmedBy != "" {
		papers, err := motion.CountPapers(db, m)
		if err != nil {
			return wait, err
		}
		wait.NoneCame = papers[m.ID].IsEmpty()
	}
	var lines []model.PaperReceipt
	if err := db.Raw(lateReceipts, m.ID).Scan(&lines).Error; err != nil {
		return wait, fmt.Errorf("read the late receipts of motion %s: %w", m.ID, err)
	}
	for _, line := range lines {
		late := document.LateReceipt{At: line.At, Sheets: line.Sheets, Reason: line.LateReason}
		if err := db.Raw(homesOfReceipt, m.ID, line.ID).Scan(&late.Homes).Error; err != nil {
			return wait, fmt.Errorf("list the homes of receipt %s: %w", line.ID, err)
		}
		wait.LateReceipts = append(wait.LateReceipts, late)
	}
	return wait, nil
}
