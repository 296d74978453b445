// Package robottest is a stand-in for the group robots of WeCom and DingTalk.
package robottest

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The webhook paths and the signing secret that the fake group chat robot accepts in tests. Its DingTalk webhook
// requires both a signature and the keyword 共缔 in the message.
const (
	WeCom    = "/cgi-bin/webhook/send?key=robot-key"
	DingTalk = "/robot/send?access_token=robot-key"
	Secret   = "SEC-of-tests" //nolint:gosec // of the stand-in
)

// Group is a fake group chat robot. It accepts at most 20 messages between two calls of Drain, as the real robots do in
// a minute.
type Group struct {
	Busy  atomic.Bool
	mu    sync.Mutex
	texts []string
}

// Drain returns the texts that were accepted since it was last called.
func (g *Group) Drain() (texts []string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	texts, g.texts = g.texts, nil
	return texts
}

func (g *Group) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	defer g.mu.Unlock()
	var message struct {
		Type string            `json:"msgtype"`
		Text map[string]string `json:"text"`
	}
	err := json.NewDecoder(r.Body).Decode(&message)
	text, code := message.Text["content"], 0
	isDingTalk := r.URL.Path+"?access_token="+r.URL.Query().Get("access_token") == DingTalk
	switch {
	case !isDingTalk && r.URL.RequestURI() != WeCom:
		code = 93000
	case g.Busy.Load(), len(g.texts) >= 20:
		code = 45009
	case r.Method != http.MethodPost, !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json"),
		err != nil, message.Type != "text", text == "", len(text) > 2048:
		code = 40008
	case isDingTalk && (!isSigned(r) || !strings.Contains(text, "共缔")):
		code = 310000
	default:
		g.texts = append(g.texts, text)
	}
	_, _ = fmt.Fprintf(w, `{"errcode":%d,"errmsg":"of robot-key"}`, code)
}

func isSigned(r *http.Request) bool {
	at, err := strconv.ParseInt(r.URL.Query().Get("timestamp"), 10, 64)
	mac := hmac.New(sha256.New, []byte(Secret))
	mac.Write(fmt.Appendf(nil, "%d\n%s", at, Secret))
	return err == nil && time.Since(time.UnixMilli(at)).Abs() < time.Hour &&
		r.URL.Query().Get("sign") == base64.StdEncoding.EncodeToString(mac.Sum(nil))
}
