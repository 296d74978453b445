package standin

import (
	"crypto/rand"
	"encoding/base64"
	"net/http"
	"strings"
	"time"
)

// answerLogin implements WeChat's jscode2session endpoint. It rejects a repeated parameter as an injection attempt.
func (p *Platform) answerLogin(r *http.Request, _ []byte) (any, *refusal) {
	q := r.URL.Query()
	if no := p.checkApp(q.Get("appid"), q.Get("secret")); no != nil {
		return nil, no
	}
	for _, values := range q {
		if len(values) > 1 {
			return nil, newRefusal(40029)
		}
	}
	if q.Get("grant_type") != "authorization_code" {
		return nil, newRefusal(40002)
	}
	if q.Get("js_code") == "" {
		return nil, newRefusal(41008)
	}
	now := p.cfg.Now()
	c, no := p.codes.redeemCode(q.Get("js_code"), loginCode, now)
	if no != nil {
		return nil, no
	}
	if p.findUser(c.openID).isTooFast(now, p.cfg.LoginsPerMinute) {
		return nil, newRefusal(45011)
	}
	key := make([]byte, 16)
	_, _ = rand.Read(key)
	return struct {
		SessionKey string `json:"session_key"`
		OpenID     string `json:"openid"`
		UnionID    string `json:"unionid,omitempty"`
	}{base64.StdEncoding.EncodeToString(key), c.openID, p.unionIDOf(c.openID)}, nil
}

// isTooFast counts a log-in of the user, and reports whether it exceeds the limit for the current minute.
func (u *user) isTooFast(now time.Time, limit int) bool {
	if minute := now.Truncate(time.Minute); !minute.Equal(u.minute) {
		u.minute, u.logins = minute, 0
	}
	u.logins++
	return limit > 0 && u.logins > limit
}

type watermark struct {
	Timestamp int64  `json:"timestamp"`
	AppID     string `json:"appid"`
}

type phoneInfo struct {
	PhoneNumber     string    `json:"phoneNumber"`
	PurePhoneNumber string    `json:"purePhoneNumber"`
	CountryCode     string    `json:"countryCode"`
	Watermark       watermark `json:"watermark"`
}

// answerPhoneNumber implements WeChat's getuserphonenumber endpoint.
func (p *Platform) answerPhoneNumber(_ *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Code string `json:"code"`
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	now := p.cfg.Now()
	c, no := p.codes.redeemCode(ask.Code, phoneCode, now)
	if no != nil {
		return nil, newRefusal(40029)
	}
	pure := strings.TrimPrefix(c.phone, "+86")
	return struct {
		Code  int       `json:"errcode"`
		Text  string    `json:"errmsg"`
		Phone phoneInfo `json:"phone_info"`
	}{0, "ok", phoneInfo{pure, pure, "86", watermark{now.Unix(), p.cfg.AppID}}}, nil
}
