package system

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/settings"
	"gongdi/service/voting"
)

// Check is the result of one system check, shown in Chinese as a line of the status page (系统状态).
type Check struct {
	Item    string           `json:"item" enum:"@system_check"`
	Level   model.CheckLevel `json:"level" enum:"@check_level"`
	Summary string           `json:"summary"`
	Detail  string           `json:"detail"`

	alarms map[Cause]string // sent to outside services, so they must contain no user-written text
}

func (c *Check) addWarning(text string) {
	if c.Level == model.CheckWarning {
		text = c.Summary + "；" + text
	}
	c.Level, c.Summary = model.CheckWarning, text
}

// addAlarm adds a warning that also raises an alarm to the administrators.
func (c *Check) addAlarm(cause Cause, text string) {
	if c.alarms == nil {
		c.alarms = map[Cause]string{}
	}
	c.alarms[cause] = text
	c.addWarning(text)
}

// ReadStatus runs all checks of the administrator's status page. A check that cannot run is reported as a warning.
func (s *Service) ReadStatus(ctx context.Context) []Check { return s.runChecks(ctx, false) }

func (s *Service) runChecks(ctx context.Context, onlyAlarms bool) (checks []Check) {
	checkStorage := s.checkStorage
	if onlyAlarms {
		checkStorage = s.checkDisks // Skip summing the uploads, which never raises an alarm.
	}
	for _, c := range []struct {
		item     string
		check    func(context.Context) (Check, error)
		mayAlarm bool
	}{
		{"version", s.checkVersion, false}, {"backup", s.checkBackup, true}, {"storage", checkStorage, true},
		{"wechat", s.checkWechat, true}, {"templates", s.checkTemplates, true}, {"messages", s.checkMessages, false},
		{"holidays", s.checkHolidays, true}, {"site", s.checkSite, false}, {"networks", s.checkNetworks, false},
		{"access_log", s.checkAccessLog, false}, {"areas", s.checkAreas, false}, {"backup_copy", s.checkCopy, true},
		{"certificate", s.checkCertificate, true}, {"holds", s.checkHolds, true}, {"alarms", s.checkRobot, false},
		{"sms", s.checkSMS, true}, {"mini_program", s.checkMiniProgram, false}, {"database", s.checkDatabase, true},
		{"second_factor", s.checkSecondFactor, false}, {"second_admin", s.checkSecondAdmin, false},
		{"password_age", s.checkPasswordAge, false}, {"settings", s.checkSettings, false},
		{"dangers", s.checkDangerAlerts, false},
	} {
		if onlyAlarms && !c.mayAlarm {
			continue
		}
		result, err := c.check(ctx)
		if err != nil && ctx.Err() == nil {
			slog.ErrorContext(ctx, "a check of the status failed", "item", c.item, "error", err)
		}
		if err != nil {
			result = Check{Level: model.CheckWarning, Summary: "无法检测，原因见服务器日志",
				alarms: map[Cause]string{CheckFailed: "系统自检无法完成，数据库或磁盘可能出现故障，原因见服务器日志"}}
		}
		result.Item = c.item
		checks = append(checks, result)
	}
	return checks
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
		c.Detail = quantity.InstantWords(s.StartedAt) + " 启动"
	}
	return c, nil
}

func (s *Service) checkStorage(ctx context.Context) (Check, error) {
	database, uploads, err := s.Backups.Sizes(ctx)
	if err != nil {
		return Check{}, err
	}
	c, err := s.checkDisks(ctx)
	c.Detail = fmt.Sprintf("数据库 %s，上传文件 %s", formatBytes(database), formatBytes(uploads))
	return c, err
}

func (s *Service) checkDisks(context.Context) (Check, error) {
	c := Check{Level: model.CheckOK, Summary: "数据库和上传文件均不在本机"}
	for _, folder := range s.Backups.DataFolders() {
		disk, err := store.ReadDisk(folder)
		if err != nil {
			return Check{}, err
		}
		used := disk.Total - disk.Free
		c.Summary = fmt.Sprintf("已用 %s，共 %s", formatBytes(used), formatBytes(disk.Total))
		if disk.IsNearlyFull() || disk.Free < files.MinFreeBytes {
			c.addAlarm(DataDisk, "数据磁盘将满："+c.Summary)
			break
		}
	}
	if s.Vault.Refresh() != nil { // The job that reloads the keys logs the reason.
		c.addAlarm(DataKey, "数据密钥文件无法读取，登录和备份可能失败，请安装人员检查文件是否还在、是否属于服务的运行账号")
	}
	return c, nil
}

func (s *Service) checkWechat(ctx context.Context) (Check, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	var names, ids []string
	var problem string
	for _, account := range []struct {
		name, id, secret string
		refused          *fault.Error
	}{
		{"公众号", settings.WebAppID, settings.WebSecret, errOfficialRefused},
		{"小程序", settings.WechatAppID, settings.WechatSecret, ErrWechatRefused},
	} {
		appID := s.Settings.Value(account.id)
		if appID == "" || s.CheckWechat == nil {
			continue
		}
		names, ids = append(names, account.name), append(ids, account.name+" AppID："+appID)
		if err := s.CheckWechat(ctx, appID, s.Settings.Value(account.secret)); err != nil {
			slog.WarnContext(ctx, "WeChat gives no token", "appid", appID, "error", err)
			problem = explainRefusal(err, account.name, account.refused).Detail
		}
	}
	// An earlier refusal is read after the checks, because a successful one clears it.
	if problem == "" && s.WechatRefusal != nil {
		if refusal := s.WechatRefusal(); refusal != nil {
			problem = describeRefusal(refusal)
		}
	}
	if public := s.Settings.Value(settings.PublicURL); s.Settings.IsTrialAddress(public) {
		ids = append(ids, "局域网地址，传输不加密，仅供测试号试用")
	} else if s.Settings.Value(settings.WebAppID) != "" && !strings.HasPrefix(public, "https:") {
		problem = "未设置使用 HTTPS 的居民访问地址，居民无法通过公众号登录"
	}
	switch {
	case len(names) == 0:
		return Check{Level: model.CheckUnset, Summary: "未接入公众号或小程序", Detail: "居民不能通过手机投票，也不会收到微信消息"}, nil
	case problem != "":
		c := Check{Detail: strings.Join(ids, "，")}
		c.addAlarm(WechatRefusal, problem)
		return c, nil
	}
	return Check{Level: model.CheckOK, Summary: strings.Join(names, "、") + "已连接", Detail: strings.Join(ids, "，")}, nil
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

// missingHolidays is the alarm text for years whose holiday notice is not imported. It gives full directions, because
// readers in the group chat may not know the console.
const missingHolidays = "尚未导入 %s 年节假日安排，相关的公示期和办理期限只能暂定。" +
	"请管理员（有多个街道时为县级管理员）在“系统状态 → 节假日安排”中点“导入”，粘贴国务院办公厅的放假通知全文"

// checkHolidays raises an alarm if this year's holiday notice is missing and, from 1 December, if next year's is. The
// notice is usually published in October or November.
func (s *Service) checkHolidays(ctx context.Context) (Check, error) {
	today := s.Now().In(quantity.Shanghai)
	year := today.Year()
	_, hasThis, err := s.Calendar.ListHolidays(ctx, year)
	if err != nil {
		return Check{}, err
	}
	_, hasNext, err := s.Calendar.ListHolidays(ctx, year+1)
	if err != nil {
		return Check{}, err
	}
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("已导入 %d 年安排", year)}
	var missing []string
	if !hasThis {
		missing = append(missing, strconv.Itoa(year))
	}
	switch {
	case hasNext:
		c.Detail = fmt.Sprintf("已导入 %d 年安排", year+1)
	case today.Month() == time.December:
		missing = append(missing, strconv.Itoa(year+1))
		c.Detail = "导入后，暂定的期限自动重新计算"
	default:
		c.Detail = fmt.Sprintf("%d 年安排尚未导入，跨年期限标注“暂定”", year+1)
	}
	if len(missing) > 0 {
		c.addAlarm(HolidaysMissing, fmt.Sprintf(missingHolidays, strings.Join(missing, "、")))
	}
	return c, nil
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

// certificateNotice is how long before its expiry a TLS certificate raises an alarm, unless it is renewed automatically
// (ACME).
const certificateNotice = 21 * 24 * time.Hour

func (s *Service) checkCertificate(context.Context) (Check, error) {
	if s.Certificate == nil {
		return Check{Level: model.CheckUnset, Summary: "本系统未直接提供 HTTPS", Detail: "反向代理上的证书不在检测之内"}, nil
	}
	end, refused := s.Certificate()
	if s.UsesACME {
		return s.checkACME(end, refused), nil
	}
	c := Check{Level: model.CheckOK, Summary: "有效期至 " + quantity.InstantWords(end), Detail: "替换证书文件后自动生效，无须重启"}
	if left := end.Sub(s.Now()); left < 0 {
		c.addAlarm(CertificateExpiry, "HTTPS 证书已于 "+quantity.InstantWords(end)+" 到期，居民无法访问，请立即更换")
	} else if left <= certificateNotice {
		c.addAlarm(CertificateExpiry, "HTTPS 证书将于 "+quantity.InstantWords(end)+" 到期，请及时更换")
	}
	if refused != nil {
		c.addAlarm(CertificateRefused, explainCertificateFiles(refused))
	}
	return c, nil
}

func (s *Service) checkHolds(ctx context.Context) (Check, error) {
	counts, err := voting.CountHolds(s.DB.Read(ctx))
	var parts []string
	for reason, n := range counts {
		parts = append(parts, fmt.Sprintf("%s %d 项", voting.HoldWords[reason], n))
	}
	slices.Sort(parts)
	c := Check{Level: model.CheckOK, Summary: "没有暂缓封存的表决"}
	if len(parts) > 0 {
		c.addAlarm(VoteHeld, "有表决暂缓封存（"+strings.Join(parts, "，")+"），请通知街道在“今日待办”中处理")
	}
	return c, err
}
