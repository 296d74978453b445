package standin

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

const (
	visitLife   = 2 * time.Hour // WeChat moderates a user's content only this long after the user's last visit
	longestText = 2500
)

// judgement is WeChat's moderation result for a text or a picture.
type judgement struct {
	Suggest string `json:"suggest"`
	Label   int    `json:"label"`
}

var (
	harmless = judgement{"pass", 100}
	doubtful = judgement{"review", 20001}
	unlawful = judgement{"risky", 20002}
)

// moderateText returns the moderation result for a text. The marker 【risky】 or 【review】 in the text selects that
// result, and any other text passes.
func moderateText(text string) judgement {
	switch {
	case strings.Contains(text, "【risky】"):
		return unlawful
	case strings.Contains(text, "【review】"):
		return doubtful
	}
	return harmless
}

type detail struct {
	Strategy string `json:"strategy"`
	Errcode  int    `json:"errcode"`
	judgement
	Prob int `json:"prob"`
}

func newDetails(j judgement) []detail { return []detail{{"content_model", 0, j, 90}} }

// checkText implements WeChat's msg_sec_check endpoint.
func (p *Platform) checkText(_ *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Content, OpenID string
		Version, Scene  int
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	if no := p.checkModerationRequest(ask.OpenID, ask.Version, ask.Scene); no != nil {
		return nil, no
	}
	if n := utf8.RuneCountInString(ask.Content); n == 0 || n > longestText {
		return nil, refuseFor(40129, " content")
	}
	j := moderateText(ask.Content)
	return struct {
		refusal
		Detail []detail  `json:"detail"`
		Trace  string    `json:"trace_id"`
		Result judgement `json:"result"`
	}{refusal{0, "ok"}, newDetails(j), randomHex(16), j}, nil
}

// checkModerationRequest validates the user, version and scene of a moderation request. The caller must hold the lock.
func (p *Platform) checkModerationRequest(openID string, version, scene int) *refusal {
	switch u := p.users[openID]; {
	case version != 2, scene < 1, scene > 4:
		return newRefusal(40129)
	case u == nil:
		return newRefusal(40003)
	case p.cfg.Now().Sub(u.seen) > visitLife:
		return newRefusal(61010)
	}
	return nil
}

// MediaMode configures when and how the stand-in pushes moderation verdicts on pictures.
type MediaMode struct {
	DelayMS int    `json:"delay_ms"`
	Never   bool   `json:"never"` // push no verdict automatically
	Twice   bool   `json:"twice"` // push each verdict twice
	First   bool   `json:"first"` // push the verdict before responding to the request
	Fetch   bool   `json:"fetch"` // fetch the URL, and reject the request unless it is a picture
	Suggest string `json:"suggest"`
	Label   int    `json:"label"`
}

// SetMediaMode sets how moderation verdicts on pictures are pushed from then on.
func (p *Platform) SetMediaMode(m MediaMode) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.media = m
}

// checkPicture implements WeChat's media_check_async endpoint.
func (p *Platform) checkPicture(r *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Media          string `json:"media_url"`
		MediaType      int    `json:"media_type"`
		Version, Scene int
		OpenID         string
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	if no := p.checkModerationRequest(ask.OpenID, ask.Version, ask.Scene); no != nil {
		return nil, no
	}
	address, err := url.Parse(ask.Media)
	if err != nil || address.Host == "" || address.Scheme != "http" && address.Scheme != "https" || ask.MediaType < 1 ||
		ask.MediaType > 2 {
		return nil, newRefusal(40066)
	}
	if p.media.Fetch && fetchAddress(r.Context(), ask.Media) != nil {
		return nil, newRefusal(40066)
	}
	trace := randomHex(16)
	p.traces[trace] = ask.OpenID
	answer := struct {
		refusal
		Trace string `json:"trace_id"`
	}{refusal{0, "ok"}, trace}
	mode := p.media
	j := judgement{mode.Suggest, mode.Label}
	if j.Suggest == "" {
		j = harmless
	}
	if mode.Never || p.pushTo == "" {
		return answer, nil
	}
	send := func(ctx context.Context) {
		for range map[bool]int{false: 1, true: 2}[mode.Twice] {
			_ = p.Push(ctx, p.mediaEvent(trace, ask.OpenID, j)) // if the push fails, the server never gets the verdict
		}
	}
	if mode.First {
		return delayedAnswer{answer, func() { send(r.Context()) }}, nil
	}
	p.runLater(time.Duration(mode.DelayMS)*time.Millisecond, send)
	return answer, nil
}

// delayedAnswer is a response that the stand-in holds back until a callback has run.
type delayedAnswer struct {
	answer any
	before func()
}

// mediaEvent returns the wxa_media_check event that carries a verdict on a picture.
func (p *Platform) mediaEvent(trace, openID string, j judgement) map[string]any {
	return map[string]any{
		"ToUserName": originalID, "FromUserName": openID, "CreateTime": p.cfg.Now().Unix(), "MsgType": "event",
		"Event": "wxa_media_check",
		"appid": p.cfg.AppID, "trace_id": trace, "version": 2, "detail": newDetails(j), "errcode": 0, "errmsg": "ok",
		"result": j,
	}
}

// PushVerdict immediately pushes a moderation verdict on the picture with the given trace id.
func (p *Platform) PushVerdict(ctx context.Context, trace, suggest string, label int) error {
	p.mu.Lock()
	openID, known := p.traces[trace]
	p.mu.Unlock()
	if !known {
		return errors.New("no picture has this trace")
	}
	return p.Push(ctx, p.mediaEvent(trace, openID, judgement{suggest, label}))
}

// Traces returns the trace ids of the pictures that were submitted for moderation.
func (p *Platform) Traces() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.AppendSeq([]string{}, maps.Keys(p.traces))
}

func fetchAddress(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	ask, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	answer, err := http.DefaultClient.Do(ask) //nolint:gosec // the caller's own picture, on a loopback
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK || !strings.HasPrefix(answer.Header.Get("Content-Type"), "image/") {
		return fmt.Errorf("no picture: status %d", answer.StatusCode)
	}
	return nil
}
