package server

import (
	"sync"

	"gongdi/clients"
	"gongdi/config"
	"gongdi/service/evidence"
	"gongdi/service/system/phonecheck"
)

var loadScrubber = sync.OnceValues(func() (*phonecheck.Scrubber, error) {
	return phonecheck.NewScrubber(clients.Built, "resident/dist/assets/*.js")
})

// addPhoneChecks creates the phone self-check service for the resident clients that the settings enable.
func (s *Server) addPhoneChecks(o Options, key *evidence.Key) error {
	var served []phonecheck.Client
	if o.Settings.Wechat.AppID != "" {
		served = append(served, phonecheck.Develop, phonecheck.Trial, phonecheck.Release)
	}
	if o.Settings.Web.AppID != "" || o.Settings.Env == config.Development && o.Settings.Wechat.BaseURL != "" {
		served = append(served, phonecheck.Browser)
	}
	scrubber, err := loadScrubber()
	s.PhoneChecks = &phonecheck.Service{DB: o.DB, Audit: s.Audit, Clock: o.Now, Key: key, Platform: o.Platform,
		Scrubber: scrubber, PublicURL: o.Settings.PublicURL, Clients: served}
	return err
}

func phoneCheckWords() map[string]WordList {
	return map[string]WordList{
		"phone_client": listOf([]word[phonecheck.Client]{
			{phonecheck.Develop, "小程序开发版"}, {phonecheck.Trial, "小程序体验版"}, {phonecheck.Release, "小程序正式版"},
			{phonecheck.Browser, "网页版"},
		}),
		"phone_check_step": sortWords(map[string]string{
			"login": "登录", "picture": "显示图片", "signature": "核对签名", "upload": "上传照片", "pdf": "打开文件",
			"recording": "录音", "consent": "消息授权", "number": "微信手机号", "copy": "复制", "share": "转发（人工确认）",
			"speech": "朗读（人工确认）",
		}, phonecheck.Steps...),
		"phone_check_outcome": listOf([]word[string]{{"passed", "通过"}, {"failed", "未通过"}, {"not_tried", "未检测"}}),
		"script_error_kind":   listOf([]word[string]{{"vue", "页面错误"}, {"uncaught", "脚本错误"}, {"rejection", "异步错误"}}),
	}
}
