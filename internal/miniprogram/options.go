package miniprogram

import (
	"net/netip"
	"regexp"
	"strconv"
	"strings"

	"gongdi/internal/fault"
)

// Options are the values that differ between deployments of the mini-program, such as the AppID and the server's URL.
type Options struct {
	AppID string
	URL   string // the server's base URL, without a path
	// Speech is the version of the WeChat plugin 微信同声传译, which reads text aloud. If it is empty, the mini-program is built
	// without that feature.
	Speech string
	// Preview builds the mini-program for testing. It turns off the check of server domains in WeChat's developer tools,
	// and allows a server address that uses plain HTTP or an IP address.
	Preview bool
}

// Patterns that validate the mini-program's Options. The options are written into its scripts, so the patterns admit
// nothing that would need escaping.
var (
	appIDPattern   = regexp.MustCompile(`^wx[0-9a-f]{16}$`)
	versionPattern = regexp.MustCompile(`^(\d{1,4}\.\d{1,4}\.\d{1,4}|latest)$`)
	urlPattern     = regexp.MustCompile(`^(https?)://([a-z0-9.-]{1,253})(?::(\d+))?$`)
	hostPattern    = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)*[a-z]([a-z0-9-]*[a-z0-9])?$`)
)

// normalize validates the options and returns them trimmed. An error names its field as body.appid, body.url or
// body.speech.
func (o Options) normalize() (Options, error) {
	o.AppID, o.Speech = strings.TrimSpace(o.AppID), strings.TrimSpace(o.Speech)
	o.URL = strings.TrimSuffix(strings.ToLower(strings.TrimSpace(o.URL)), "/")
	if !appIDPattern.MatchString(o.AppID) {
		return o, fault.InvalidField("body.appid", "小程序 ID 应为 wx 开头的 18 位字符，请从微信后台复制")
	}
	if problem := checkURL(o.URL, o.Preview); problem != "" {
		return o, fault.InvalidField("body.url", problem)
	}
	if o.Speech != "" && !versionPattern.MatchString(o.Speech) {
		return o, fault.InvalidField("body.speech", "朗读插件的版本号应形如 0.3.6；未添加插件的不填")
	}
	if strings.HasPrefix(o.URL, "https:") { // WeChat does not match HOST:443 with a registered HOST
		o.URL = strings.TrimSuffix(o.URL, ":443")
	}
	return o, nil
}

func checkURL(text string, preview bool) (problem string) {
	parts := urlPattern.FindStringSubmatch(text)
	if parts == nil {
		return "服务器地址应为带协议的完整网址，只到域名或端口为止，不带路径、空格和中文"
	}
	scheme, host, port := parts[1], parts[2], parts[3]
	ip, notIP := netip.ParseAddr(host)
	_, badPort := strconv.ParseUint(port, 10, 16)
	switch {
	case port != "" && (badPort != nil || port[0] == '0'):
		return "服务器地址的端口应在 1 到 65535 之间"
	case ip.IsUnspecified() || notIP != nil && !hostPattern.MatchString(host):
		return "服务器地址中的域名或 IP 有误"
	case !preview && (scheme != "https" || notIP == nil || !strings.Contains(host, ".")):
		return "正式发布须使用 HTTPS 和域名；其他地址只能用于预览"
	}
	return ""
}
