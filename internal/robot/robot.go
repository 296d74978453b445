// Package robot posts text messages to a group chat robot of WeCom (企业微信) or DingTalk (钉钉). Both accept the same JSON,
// and report errors with status 200 and an errcode.
package robot

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// maxTextBytes is the maximum length of a message. It is WeCom's limit, which is lower than DingTalk's.
const maxTextBytes = 2048

// Robot is the webhook of a group chat's robot (群机器人).
type Robot struct {
	Webhook string // the robot's URL, which contains its secret key
	Secret  string // DingTalk's signing secret (加签); optional
	IsMuted bool   // true on a rehearsal (演练), which sends nothing
}

var client = &http.Client{Timeout: 10 * time.Second,
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

var adviceByCode = map[int]string{
	93000: "，地址无效或机器人已被移除", 310000: "，请核对安全设置中的关键词（共缔）、加签密钥或 IP 地址",
}

// Send posts a text message to the group chat. Its errors are in Chinese, for the administrator, and never contain the
// webhook's URL.
func (r Robot) Send(ctx context.Context, text string) error {
	if r.IsMuted {
		return errors.New("本系统是演练，不向群机器人发送消息")
	}
	request, err := r.newRequest(ctx, text)
	if err != nil {
		return errors.New("群机器人的地址格式不正确")
	}
	response, err := client.Do(request)
	if err != nil {
		return errors.New("无法连接群机器人，请确认服务器可访问外网")
	}
	defer response.Body.Close()
	var answer struct {
		Code *int `json:"errcode"`
	}
	err = json.NewDecoder(io.LimitReader(response.Body, 1<<16)).Decode(&answer)
	if err != nil || answer.Code == nil || response.StatusCode != http.StatusOK {
		return fmt.Errorf("群机器人的应答无法识别（状态码 %d），请核对地址", response.StatusCode)
	}
	if *answer.Code != 0 {
		return fmt.Errorf("群机器人拒收（错误码 %d）%s", *answer.Code, adviceByCode[*answer.Code])
	}
	return nil
}

func (r Robot) newRequest(ctx context.Context, text string) (*http.Request, error) {
	address, err := url.Parse(r.Webhook)
	if err != nil {
		return nil, err
	}
	if r.Secret != "" {
		timestamp := strconv.FormatInt(time.Now().UnixMilli(), 10)
		mac := hmac.New(sha256.New, []byte(r.Secret))
		mac.Write([]byte(timestamp + "\n" + r.Secret))
		query := address.Query()
		query.Set("timestamp", timestamp)
		query.Set("sign", base64.StdEncoding.EncodeToString(mac.Sum(nil)))
		address.RawQuery = query.Encode()
	}
	text = strings.ToValidUTF8(text[:min(len(text), maxTextBytes)], "")
	body, err := json.Marshal(map[string]any{"msgtype": "text", "text": map[string]string{"content": text}})
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address.String(), bytes.NewReader(body))
	if err == nil {
		request.Header.Set("Content-Type", "application/json; charset=utf-8")
	}
	return request, err
}
