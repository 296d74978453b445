package identity

import "regexp"

var deviceNames = []struct {
	pattern *regexp.Regexp
	name    string
}{
	{regexp.MustCompile(`iPhone`), "苹果手机"},
	{regexp.MustCompile(`(?i)HUAWEI|HONOR`), "华为手机"},
	{regexp.MustCompile(`(?i)Xiaomi|Redmi|MI `), "小米手机"},
	{regexp.MustCompile(`(?i)OPPO`), "OPPO手机"},
	{regexp.MustCompile(`(?i)vivo`), "VIVO手机"},
	{regexp.MustCompile(`Android`), "安卓手机"},
	{regexp.MustCompile(`Windows|Macintosh|Linux`), "电脑"},
}

// NameDevice returns the everyday Chinese name of the device that sent a User-Agent header.
func NameDevice(userAgent string) string {
	for _, device := range deviceNames {
		if device.pattern.MatchString(userAgent) {
			return device.name
		}
	}
	return "一部手机"
}
