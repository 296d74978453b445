package system

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/backup"
	"gongdi/service/settings"
)

// Check is one line of the status page, in Chinese.
type Check struct {
	Item    string           `json:"item" enum:"@system_check"`
	Level   model.CheckLevel `json:"level" enum:"@check_level"`
	Summary string           `json:"summary"`
	Detail  string           `json:"detail"`
}

// fullPercent is the share of a disk above which it is a warning.
const fullPercent = 85

// ReadStatus checks what an administrator has to look after. A check that fails is a warning.
func (s *Service) ReadStatus(ctx context.Context) []Check {
	var checks []Check
	for _, c := range []struct {
		item  string
		check func(context.Context) (Check, error)
	}{
		{"version", s.checkVersion}, {"backup", s.checkBackup}, {"storage", s.checkStorage}, {"wechat", s.checkWechat},
		{"templates", s.checkTemplates}, {"messages", s.checkMessages}, {"holidays", s.checkHolidays},
		{"site", s.checkSite}, {"networks", s.checkNetworks}, {"access_log", s.checkAccessLog},
		{"areas", s.checkAreas},
	} {
		result, err := c.check(ctx)
		if err != nil {
			slog.ErrorContext(ctx, "a check of the status failed", "item", c.item, "error", err)
			result = Check{Level: model.CheckWarning, Summary: "无法检测，原因见服务器日志"}
		}
		result.Item = c.item
		checks = append(checks, result)
	}
	return checks
}

func formatInstant(t time.Time) string {
	return t.In(quantity.Shanghai).Format("2006年1月2日 15:04")
}

func formatBytes(n uint64) string {
	if n < 1<<20 {
		return fmt.Sprintf("%d KB", (n+1<<10-1)>>10)
	}
	if n < 1<<30 {
		return fmt.Sprintf("%.1f MB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f GB", float64(n)/(1<<30))
}

func (s *Service) checkVersion(context.Context) (Check, error) {
	c := Check{Level: model.CheckOK, Summary: s.Version}
	if !s.StartedAt.IsZero() {
		c.Detail = formatInstant(s.StartedAt) + " 启动"
	}
	return c, nil
}

func (s *Service) checkBackup(ctx context.Context) (Check, error) {
	st, err := s.Backups.ReadStatus(ctx)
	if err != nil || st.Folder == "" {
		return Check{Level: model.CheckUnset, Summary: backup.ErrSwitchedOff.Detail}, err
	}
	c := Check{Level: model.CheckWarning, Summary: st.Warning, Detail: "尚无校验通过的备份"}
	if st.Verified.Number > 0 {
		c.Detail = fmt.Sprintf("最近一次校验通过：%s，%s", formatInstant(st.Verified.StartedAt),
			formatBytes(uint64(st.Verified.Size))) //nolint:gosec // a file's size
	}
	if st.Warning != "" {
		return c, nil
	}
	if !st.HasPassphrase {
		c.Summary = backup.ErrNoPassphrase.Detail
		return c, nil
	}
	folder, err := s.Backups.MeasureFolder(st.Folder)
	switch {
	case errors.Is(err, backup.ErrFolder):
		c.Summary, err = backup.ErrFolder.Detail, nil
	case len(st.Recent) > 0 && st.Recent[0].Problem != "":
		c.Summary = "最近一次备份：" + backup.DescribeProblem(st.Recent[0])
	case folder.Shared:
		c.Summary = "备份与数据在同一磁盘，磁盘损坏时会一起丢失，请改用另一块磁盘"
	default:
		c.Level, c.Summary = model.CheckOK, "每日 02:00 自动备份，备份磁盘剩余 "+formatBytes(folder.Free)
	}
	return c, err
}

func (s *Service) checkStorage(ctx context.Context) (Check, error) {
	database, uploads, err := s.Backups.Sizes(ctx)
	if err != nil {
		return Check{}, err
	}
	c := Check{Level: model.CheckOK, Summary: "数据库和上传文件均不在本机",
		Detail: fmt.Sprintf("数据库 %s，上传文件 %s", formatBytes(database), formatBytes(uploads))}
	for _, folder := range s.Backups.DataFolders() {
		disk, err := store.ReadDisk(folder)
		if err != nil {
			return Check{}, err
		}
		used := disk.Total - disk.Free
		c.Summary = fmt.Sprintf("已用 %s，共 %s", formatBytes(used), formatBytes(disk.Total))
		if used > disk.Total/100*fullPercent || disk.Free < files.Reserve {
			c.Level, c.Summary = model.CheckWarning, "磁盘将满："+c.Summary
			break
		}
	}
	return c, nil
}

func (s *Service) checkWechat(ctx context.Context) (Check, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	var names, ids []string
	var problem string
	for _, account := range []struct{ name, id, secret, refused string }{
		{"公众号", settings.WebAppID, settings.WebSecret, errOfficialRefused.Detail},
		{"小程序", settings.WechatAppID, settings.WechatSecret, ErrWechatRefused.Detail},
	} {
		appID := s.Settings.Value(account.id)
		if appID == "" || s.CheckWechat == nil {
			continue
		}
		names, ids = append(names, account.name), append(ids, account.name+" AppID："+appID)
		if err := s.CheckWechat(ctx, appID, s.Settings.Value(account.secret)); err != nil {
			slog.WarnContext(ctx, "WeChat gives no token", "appid", appID, "error", err)
			problem = account.refused
		}
	}
	if s.Settings.Value(settings.WebAppID) != "" && !strings.HasPrefix(s.Settings.Value(settings.PublicURL), "https:") {
		problem = "未设置使用 HTTPS 的居民访问地址，居民无法通过公众号登录"
	}
	switch {
	case len(names) == 0:
		return Check{Level: model.CheckUnset, Summary: "未接入公众号或小程序", Detail: "居民不能通过手机投票，也不会收到微信消息"}, nil
	case problem != "":
		return Check{Level: model.CheckWarning, Summary: problem, Detail: strings.Join(ids, "，")}, nil
	}
	return Check{Level: model.CheckOK, Summary: strings.Join(names, "、") + "已连接", Detail: strings.Join(ids, "，")}, nil
}

func (s *Service) checkTemplates(context.Context) (Check, error) {
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("已为 %d 类消息配置模板", len(s.Messages.Templates))}
	if len(s.Messages.Templates) == 0 {
		c = Check{Level: model.CheckWarning, Summary: "未配置模板，消息只进入小程序的消息列表", Detail: "请安装人员在服务器配置文件中填写"}
	}
	if s.Settings.Value(settings.WechatAppID) == "" {
		c = Check{Level: model.CheckUnset, Summary: "接入小程序后配置"}
	}
	return c, nil
}

func (s *Service) checkMessages(ctx context.Context) (Check, error) {
	p, err := s.Messages.ProgressOf(ctx, model.About{})
	failed := p.States["dead"] + p.States["unknown"]
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("发送失败 %d 条，等待重试 %d 条", failed, p.States["retry"]),
		Detail: "统计最近 7 天"}
	if failed > 0 {
		c.Level, c.Detail = model.CheckWarning, "统计最近 7 天，街道工作人员可重新发送"
	}
	return c, err
}

func (s *Service) checkHolidays(ctx context.Context) (Check, error) {
	today := s.Now().In(quantity.Shanghai)
	year := today.Year()
	_, hasThis, err := s.Calendar.Year(ctx, year)
	_, hasNext, nextErr := s.Calendar.Year(ctx, year+1)
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("已导入 %d 年安排", year),
		Detail: fmt.Sprintf("%d 年安排尚未导入，跨年期限标注“暂定”", year+1)}
	switch {
	case !hasThis:
		c.Level, c.Summary = model.CheckWarning, fmt.Sprintf("尚未导入 %d 年安排，期限均标注“暂定”", year)
	case !hasNext && today.Month() == time.December: // the notice comes in October or November
		c.Level, c.Summary, c.Detail = model.CheckWarning, c.Detail, c.Summary
	}
	if hasNext {
		c.Detail = fmt.Sprintf("已导入 %d 年安排", year+1)
	}
	return c, errors.Join(err, nextErr)
}

func (s *Service) checkAreas(ctx context.Context) (Check, error) {
	d, _, err := s.County.Show(ctx)
	differences, compareErr := s.County.ListDifferences(ctx)
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("%s，%d 个街道（乡镇）", d.County.Name, len(d.Streets))}
	if len(differences) > 0 {
		c = Check{Level: model.CheckWarning, Summary: strings.Join(differences, "；"),
			Detail: "修改配置文件不会增加街道或更名，请在“辖区”页面办理，并请安装人员将配置改为一致"}
	}
	return c, errors.Join(err, compareErr)
}
