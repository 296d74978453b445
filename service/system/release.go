package system

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"

	"gongdi/internal/fault"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/support/settings"
)

var errNotReleased = fault.New(fault.Invalid, ErrWechatRefused.Code,
	"微信答复：这个小程序尚无正式版，或正式版不是本系统的代码包。审核通过后，还须在小程序后台点“发布”")

// ReleaseChoice is the administrator's statement of whether the mini-program has been released (发布) on WeChat.
type ReleaseChoice struct {
	AppID    string `json:"appid" minLength:"1" maxLength:"64" doc:"the AppID of the mini-program that is currently configured"`
	Released bool   `json:"released"`
	Version  string `json:"version,omitempty" pattern:"^[0-9a-f]{8}$" doc:"the version of the released build, if known"`
}

// SeedRelease creates the setting that says which mini-program AppID has been released (发布) to the public, if that
// setting is missing. It stores the AppID that is configured now, which may be empty. A mini-program that was in use
// before Gongdi had this setting thus counts as released, and its QR codes (小程序码) stay in use. An AppID that is
// configured later starts as unreleased.
func (s *Service) SeedRelease(ctx context.Context) error {
	stored, err := settings.Load(ctx, s.DB, s.Vault)
	if _, seeded := stored[settings.ReleasedAppID]; seeded || err != nil {
		return err
	}
	return settings.AddIfMissing(ctx, s.DB, s.Vault, settings.ReleasedAppID, s.Settings.Value(settings.WechatAppID))
}

// SetRelease marks the mini-program as released, if WeChat confirms that, or as unreleased. New QR codes and links open
// the mini-program only while it is marked as released.
func (s *Service) SetRelease(ctx context.Context, caller model.Caller, c ReleaseChoice) error {
	if c.AppID != s.Settings.Value(settings.WechatAppID) {
		return fault.InvalidField("body.appid", "这不是当前接入的小程序，请刷新页面后核对")
	}
	if !c.Released {
		return s.saveAndReload(ctx, caller, "unrelease_weapp", map[string]string{settings.ReleasedAppID: ""})
	}
	if s.CheckRelease == nil {
		return ErrFixed
	}
	if err := s.CheckRelease(ctx); errors.Is(err, wechat.ErrNotReleased) {
		return errNotReleased
	} else if err != nil {
		slog.WarnContext(ctx, "WeChat did not confirm the release", "error", err)
		if code := wechat.Code(err); code != 0 {
			return fault.New(fault.Invalid, ErrWechatRefused.Code,
				fmt.Sprintf("微信未能确认（错误码 %d），%s", code, cmp.Or(wechat.Explain(code), "请稍后重试")))
		}
		return ErrWechatRefused
	}
	return s.saveAndReload(ctx, caller, "release_weapp",
		map[string]string{settings.ReleasedAppID: c.AppID, settings.ReleasedVersion: c.Version})
}

func (s *Service) checkMiniProgram(ctx context.Context) (Check, error) {
	if s.Settings.Value(settings.WechatAppID) == "" {
		return Check{Level: model.CheckUnset, Summary: "未接入小程序", Detail: "可先用微信测试号在手机上试用，见部署手册"}, nil
	}
	if !s.Settings.MiniProgramReleased() {
		c := Check{Level: model.CheckWarning, Summary: "尚未发布：打印件不带码，群消息不带链接",
			Detail: "预览版和体验版可以使用。在微信后台发布后，由管理员在此确认"}
		if s.Settings.Value(settings.WebAppID) != "" && s.Settings.Value(settings.PublicURL) != "" {
			c.Summary = "尚未发布：打印件和群消息仍使用公众号的二维码和链接"
		}
		return c, nil
	}
	stored, err := settings.Load(ctx, s.DB, s.Vault)
	c := Check{Level: model.CheckOK, Summary: "已发布，打印件使用小程序码"}
	switch released, own := stored[settings.ReleasedVersion], s.MiniProgram.Version(); released {
	case own:
		c.Detail = "线上版本 " + own + "，与本系统的代码包一致"
	case "":
		c.Detail = "未登记线上版本。本系统的代码包是 " + own + "，线上不是这一版的，请重新上传"
	default:
		c.Level, c.Summary = model.CheckWarning, "代码包已随系统更新，请重新下载、上传并发布"
		c.Detail = "线上版本 " + released + "，本系统的代码包是 " + own + "。已打印的码继续有效"
	}
	return c, err
}
