package jobs

import (
	"fmt"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// RevokeExports is a step that runs when an estate moves to another community. It expires the former community's
// running and finished exports, because they may contain the estate's data. A queued export is left alone, because it
// is authorized when it runs.
var RevokeExports = registry.FollowEstate("jobs", func(r *endings.Run, m registry.Relocation) error {
	if model.IsWithinArea(m.To.AreaCode, m.From.AreaCode) {
		return nil
	}
	ids, err := store.All[string](r.Tx, "the exports of community "+m.From.AreaCode,
		"SELECT id FROM jobs WHERE area_code = ? AND stage IN ('running', 'done')", m.From.AreaCode)
	if err != nil {
		return err
	}
	for _, id := range ids {
		err := r.Tx.Exec("UPDATE jobs SET stage = 'expired', file_id = '', lease_until = NULL WHERE id = ?", id).Error
		if err != nil {
			return fmt.Errorf("revoke export %s: %w", id, err)
		}
		if err := files.Discard(r.Tx, aboutJob(id)); err != nil {
			return err
		}
	}
	if len(ids) > 0 {
		r.Describe("原社区的 %d 份导出文件不能再下载，需要的请重新导出", len(ids))
	}
	return nil
})
