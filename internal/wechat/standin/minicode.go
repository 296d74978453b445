package standin

import (
	"bytes"
	"image/jpeg"
	"net/http"
	"regexp"
	"strings"

	"github.com/skip2/go-qrcode"
)

var sceneShaped = regexp.MustCompile(`^[0-9A-Za-z!#$&'()*+,/:;=?@\-._~]{1,32}$`)

// miniCode implements WeChat's getwxacodeunlimit endpoint. It returns a QR code picture that encodes
// standin://page?scene=….
func (p *Platform) miniCode(_ *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Scene, Page string
		Version     string `json:"env_version"`
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	switch {
	case !sceneShaped.MatchString(ask.Scene):
		return nil, newRefusal(40129)
	case strings.HasPrefix(ask.Page, "/") || strings.Contains(ask.Page, "?"):
		return nil, newRefusal(41030)
	}
	text := "standin://" + ask.Page + "?scene=" + ask.Scene
	switch ask.Version {
	case "", "release":
	case "trial", "develop":
		text += "#" + ask.Version
	default:
		return nil, newRefusal(40097)
	}
	code, err := qrcode.New(text, qrcode.Medium)
	if err != nil {
		return nil, newRefusal(40129)
	}
	var drawn bytes.Buffer
	if err := jpeg.Encode(&drawn, code.Image(430), nil); err != nil {
		return nil, newRefusal(-1)
	}
	return picture(drawn.Bytes()), nil
}

// picture is a response that is sent as a JPEG instead of JSON.
type picture []byte

// urlLink implements WeChat's generate_urllink endpoint. The returned link contains the page that it opens.
func (p *Platform) urlLink(_ *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Path, Query string
		Type        int `json:"expire_type"`
		Interval    int `json:"expire_interval"`
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	switch {
	case strings.HasPrefix(ask.Path, "/") || strings.Contains(ask.Path, "?"):
		return nil, newRefusal(40165)
	case ask.Type != 1 || ask.Interval < 1 || ask.Interval > 30:
		return nil, newRefusal(40212)
	}
	return struct {
		Code int    `json:"errcode"`
		Text string `json:"errmsg"`
		Link string `json:"url_link"`
	}{0, "ok", "https://wxaurl.cn/standin/" + ask.Path + "?" + ask.Query}, nil
}
