package system

import (
	"context"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/support/settings"
)

// Site holds the site's sponsor (主办单位), personal data handler and filing numbers (备案号). Both clients show them.
type Site struct {
	Sponsor      string `json:"sponsor" maxLength:"60" doc:"the organisation that runs the site (主办单位)"`
	DataHandler  string `json:"data_handler" maxLength:"60" doc:"the personal information handler (个人信息处理者); if empty, each street's office is the handler"`
	ICPFiling    string `json:"icp_filing" maxLength:"60" doc:"the ICP filing number (ICP 备案号)"`
	PoliceFiling string `json:"police_filing" maxLength:"60" doc:"the public security filing number (公安联网备案号)"`
	AppFiling    string `json:"app_filing" maxLength:"60" doc:"the government app filing number (政务应用程序备案号)"`
}

type siteField struct {
	name, setting string
	value         *string
}

func (c *Site) fields() []siteField {
	return []siteField{
		{"sponsor", settings.Sponsor, &c.Sponsor}, {"data_handler", settings.DataHandler, &c.DataHandler},
		{"icp_filing", settings.ICPFiling, &c.ICPFiling}, {"police_filing", settings.PoliceFiling, &c.PoliceFiling},
		{"app_filing", settings.AppFiling, &c.AppFiling},
	}
}

// ReadSite returns the website's current legal details, such as its sponsor (主办单位) and filing numbers (备案号).
func (s *Service) ReadSite() (site Site) {
	for _, f := range site.fields() {
		*f.value = s.Settings.Value(f.setting)
	}
	return site
}

// SiteForm holds the initial values of the console's forms for the WeChat settings and the website's legal details,
// such as its sponsor (主办单位).
type SiteForm struct {
	Site       Site     `json:"site"`
	WebAppID   string   `json:"web_appid"`
	VerifyFile string   `json:"verify_file"`
	PublicURL  string   `json:"public_url"`
	Fixed      []string `json:"fixed" doc:"the names of the fields, in this object and in site, that the server's environment sets"`
}

// ReadSiteForm returns the current values for the console's forms on WeChat and the site's sponsor (主办单位). It includes
// no secrets. It reads the stored values, because this server applies those that another one saved only after a while.
func (s *Service) ReadSiteForm(ctx context.Context) (SiteForm, error) {
	form := SiteForm{Fixed: []string{}}
	fields := append(form.Site.fields(), siteField{"web_appid", settings.WebAppID, &form.WebAppID},
		siteField{"verify_file", settings.WebVerifyFile, &form.VerifyFile},
		siteField{"public_url", settings.PublicURL, &form.PublicURL})
	names := slicex.Map(fields, func(f siteField) string { return f.setting })
	stored, err := settings.ReadNamed(s.DB.Read(ctx), s.Vault, names...)
	if err != nil {
		return form, err
	}
	for _, f := range fields {
		*f.value = s.Settings.Value(f.setting)
		if s.Settings.IsFixed(f.setting) {
			form.Fixed = append(form.Fixed, f.name)
		} else if value, isStored := stored[f.setting]; isStored {
			*f.value = value
		}
	}
	return form, nil
}

// siteSettings validates the sponsor and filing numbers, and returns the settings to store. at is their location in the
// request body.
func (s *Service) siteSettings(at string, c Site) (map[string]string, error) {
	values := map[string]string{}
	for _, f := range c.fields() {
		switch value := strings.TrimSpace(*f.value); {
		case strings.ContainsFunc(value, unicode.IsControl):
			return nil, fault.InvalidField(at+"."+f.name, "不能换行")
		case s.conflicts(f.setting, value):
			return nil, ErrFixed
		case !s.Settings.IsFixed(f.setting):
			values[f.setting] = value
		}
	}
	return values, nil
}

// conflicts reports whether the environment fixes a setting to something other than the given non-empty value.
func (s *Service) conflicts(setting, value string) bool {
	given := strings.TrimSpace(s.Settings.Value(setting))
	return s.Settings.IsFixed(setting) && value != "" && strings.TrimSuffix(given, "/") != value
}

// SetSite stores the website's legal details, such as its sponsor (主办单位) and filing numbers (备案号), and puts them into
// effect.
func (s *Service) SetSite(ctx context.Context, caller model.Caller, c Site) error {
	values, err := s.siteSettings("body", c)
	if err != nil {
		return err
	}
	return s.saveAndReload(ctx, caller, "set_site", values)
}

// OfficialAccountChoice is the input for the WeChat official account (公众号) through which residents log in to the
// browser version.
type OfficialAccountChoice struct {
	AppID      string `json:"appid" minLength:"1" maxLength:"64"`
	Secret     string `json:"secret" minLength:"1" maxLength:"128"`
	PublicURL  string `json:"public_url" maxLength:"200" doc:"the server's public address, in the form https://HOST"`
	VerifyFile string `json:"verify_file,omitempty" maxLength:"80" doc:"the name of the file with which WeChat verifies the host, in the form MP_verify_….txt"`
}

var errOfficialRefused = fault.New(fault.Invalid, ErrWechatRefused.Code,
	"无法连接公众号。请核对开发者 ID 和密码，并确认服务器可访问外网、其 IP 已加入公众号的白名单")

// officialSettings validates the official account's credentials, also by trying them with WeChat, and returns the
// settings to store.
func (s *Service) officialSettings(ctx context.Context, at string, c OfficialAccountChoice) (map[string]string, error) {
	c.AppID, c.Secret, c.VerifyFile = strings.TrimSpace(c.AppID), strings.TrimSpace(c.Secret),
		strings.TrimSpace(c.VerifyFile)
	c.PublicURL = strings.TrimSuffix(strings.TrimSpace(c.PublicURL), "/")
	switch {
	case s.Settings.IsFixed(settings.WebAppID) || s.CheckWechat == nil || s.conflicts(settings.PublicURL, c.PublicURL):
		return nil, ErrFixed
	case c.AppID == s.Settings.Value(settings.WechatAppID):
		return nil, fault.InvalidField(at+".appid", "这是小程序的 ID，请填写公众号的开发者 ID")
	case !s.isSiteAddress(c.PublicURL):
		return nil, fault.InvalidField(at+".public_url", siteAddressHint)
	case c.VerifyFile != "" && !settings.IsVerifyFile(c.VerifyFile):
		return nil, fault.InvalidField(at+".verify_file", "请填写从公众号后台下载的校验文件的完整文件名")
	}
	if err := s.CheckWechat(ctx, c.AppID, c.Secret); err != nil {
		slog.WarnContext(ctx, "WeChat refused the official account's AppID and secret", "error", err)
		return nil, explainRefusal(err, "公众号", errOfficialRefused)
	}
	return map[string]string{
		settings.WebAppID: c.AppID, settings.WebSecret: c.Secret, settings.WebVerifyFile: c.VerifyFile,
		settings.PublicURL: c.PublicURL,
	}, nil
}

// SetOfficialAccount verifies the official account's (公众号) credentials with WeChat, stores them and puts them into
// effect.
func (s *Service) SetOfficialAccount(ctx context.Context, caller model.Caller, c OfficialAccountChoice) error {
	values, err := s.officialSettings(ctx, "body", c)
	if err != nil {
		return err
	}
	return s.saveAndReload(ctx, caller, "set_wechat", values)
}

func (s *Service) checkSite(context.Context) (Check, error) {
	site := s.ReadSite()
	if site.Sponsor == "" {
		return Check{Level: model.CheckUnset, Summary: "未填写主办单位", Detail: "主办单位和备案号显示在工作台和居民端"}, nil
	}
	filings := slices.DeleteFunc([]string{site.ICPFiling, site.PoliceFiling, site.AppFiling},
		func(number string) bool { return number == "" })
	if len(filings) == 0 {
		filings = []string{"未填写备案号"}
	}
	return Check{Level: model.CheckOK, Summary: site.Sponsor, Detail: strings.Join(filings, "，")}, nil
}

const askInstaller = "请安装人员在服务器配置文件中填写"

func (s *Service) checkNetworks(context.Context) (Check, error) {
	switch {
	case len(s.StaffNetworks) == 0:
		return Check{Level: model.CheckUnset, Summary: "工作人员可从任何网络登录", Detail: askInstaller + " GONGDI_STAFF_NETWORKS"}, nil
	case !s.TrustsProxy && s.Certificate == nil:
		return Check{Level: model.CheckWarning, Summary: "未指定可信代理：经反向代理的访问，都按代理的地址判断", Detail: askInstaller}, nil
	}
	return Check{Level: model.CheckOK, Summary: "仅限 " + strings.Join(s.StaffNetworks, "、"),
		Detail: "启用动态口令的网格员不受限制"}, nil
}

func (s *Service) checkAccessLog(ctx context.Context) (Check, error) {
	if s.AccessLog == nil {
		return Check{Level: model.CheckUnset, Summary: "未启用", Detail: askInstaller + " GONGDI_ACCESS_LOG"}, nil
	}
	c := Check{Level: model.CheckOK, Summary: "正在记录，保留 " + strconv.Itoa(s.AccessLog.Days) + " 天",
		Detail: s.AccessLog.Folder + "（不在自动备份之内）"}
	if err := s.AccessLog.Check(); err != nil {
		slog.WarnContext(ctx, "the access log cannot be written", "error", err)
		c.Level, c.Summary = model.CheckWarning, "无法写入，请检查目录权限和磁盘空间"
	}
	return c, nil
}
