package system

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/settings"
)

func (s *Service) checkSettings(context.Context) (Check, error) {
	c := Check{Level: model.CheckOK, Summary: "随每次备份加密保存"}
	if n := len(s.Settings.ListUnrestored()); n > 0 {
		c.addWarning(fmt.Sprintf("从备份恢复后，有 %d 项配置与原服务器不同", n))
		c.Detail = "改为一致或确认之前，不会按较短的保存期限清除数据"
	}
	if names := s.Settings.ListRepeated(); len(names) > 0 {
		c.addWarning("配置文件重复填写了 " + strings.Join(names, "、") + "，只有最后一行生效")
	}
	if settings.HasPath(s.Settings.Value(settings.PublicURL)) {
		c.addWarning("居民访问地址（GONGDI_PUBLIC_URL）带有路径，从该地址打开的页面会是空白；请改用独立的域名或端口，去掉路径")
	}
	return c, nil
}

// AcceptSettings records an administrator's decision to keep this server's settings after a restore from a backup,
// although they differ from the old server's. It deletes the old server's settings, which the restore kept for
// comparison, so that the status page stops warning of the differences.
func (s *Service) AcceptSettings(ctx context.Context, caller model.Caller) error {
	names := slicex.Map(s.Settings.ListUnrestored(), func(d settings.Difference) string { return d.Name })
	if len(names) == 0 {
		return nil
	}
	err := store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := settings.ReplaceRestored(tx, s.Vault, nil); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.ManageSystem, Verb: "accept_settings",
			Reason: strings.Join(names, "、")})
	})
	if err == nil {
		s.reload(ctx)
	}
	return err
}
