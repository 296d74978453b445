package wechat

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"github.com/silenceper/wechat/v2/cache"
	"github.com/silenceper/wechat/v2/credential"
	"github.com/silenceper/wechat/v2/miniprogram/auth"
	"github.com/silenceper/wechat/v2/miniprogram/config"
	mpcontext "github.com/silenceper/wechat/v2/miniprogram/context"
)

const (
	apiBaseURL      = "https://api.weixin.qq.com"
	callTimeout     = 10 * time.Second       // the default timeout of one request, including retries
	firstRetryPause = 200 * time.Millisecond // the default wait before the first retry; doubled for the second
)

// Config holds the credentials of a WeChat mini-program or official account, and the client's timeouts.
type Config struct {
	// AppID and Secret are the account's credentials. They may be empty, because an office may run without a
	// mini-program. Every request then fails without being sent.
	AppID, Secret string
	// Token and AESKey are the secrets for the messages that WeChat pushes to the server. The client does not use them;
	// PushReceiver has its own fields for them.
	Token, AESKey string
	// BaseURL is the address of a stand-in for WeChat's API. If it is empty, the real API is used.
	BaseURL string
	// Trial makes subscribe messages open the mini-program's trial version (体验版). Set it while there is no released
	// version.
	Trial bool
	// Timeout limits the time of one call to WeChat, including its retries. Zero means ten seconds.
	Timeout time.Duration
	// Pause is the wait before retrying when WeChat is busy, doubled for the second retry. Zero means a fifth of a second.
	Pause time.Duration
	// Transport sends the HTTP requests. If it is nil, the client uses its own connection pool.
	Transport http.RoundTripper
	// Log receives the reasons for log-in and phone number requests that fail with ErrUnavailable. If it is nil, slog's
	// default is used.
	Log *slog.Logger
	// Now returns the current time. If it is nil, time.Now is used.
	Now func() time.Time
}

// New returns a WeChat client without making any request. Clients with different base URLs can be used side by side.
func New(cfg Config) (*Client, error) {
	line, err := newRoute(cfg.BaseURL, cfg.Transport)
	if err != nil {
		return nil, err
	}
	c := &Client{
		route:   line,
		oauth:   newOAuth(cfg),
		ready:   cfg.AppID != "" && cfg.Secret != "",
		timeout: cmp.Or(cfg.Timeout, callTimeout),
		pause:   cmp.Or(cfg.Pause, firstRetryPause),
		log:     cmp.Or(cfg.Log, slog.Default()),
		trial:   cfg.Trial,
		// The SDK puts the AppID and secret into the login URL without escaping them.
		auth: auth.NewAuth(&mpcontext.Context{
			Config: &config.Config{
				AppID:     url.QueryEscape(cfg.AppID),
				AppSecret: url.QueryEscape(cfg.Secret),
			},
			AccessTokenContextHandle: contextTokens{},
		}),
	}
	now := cfg.Now
	if now == nil {
		now = time.Now
	}
	fetch, err := c.stableToken(cfg.AppID, cfg.Secret)
	if err != nil {
		return nil, err
	}
	c.tokens = &tokens{fetch: fetch, now: now}
	installTransport()
	return c, nil
}

// stableToken returns the function that fetches a stable access token (稳定版接口调用凭据) from WeChat. The SDK's constructor
// demands a token cache, but the returned function bypasses it.
func (c *Client) stableToken(appID, secret string) (fetchToken, error) {
	handle := credential.NewStableAccessToken(appID, secret, "", cache.NewMemory())
	sdk, ok := handle.(*credential.StableAccessToken)
	if !ok {
		return nil, errors.New("wechat: the SDK's token source is of another kind")
	}
	return func(ctx context.Context, force bool) (string, time.Duration, error) {
		var value string
		var life time.Duration
		err := c.callWithoutToken(ctx, "token", func(ctx context.Context) error {
			answer, err := sdk.GetAccessTokenDirectly(ctx, force)
			if answer.ErrCode != 0 {
				return &answer.CommonError
			}
			value, life = answer.AccessToken, time.Duration(answer.ExpiresIn)*time.Second
			return err
		})
		if err == nil && (value == "" || life <= 0) {
			err = &failure{api: "token", reason: "the answer holds no live token"}
		}
		return value, life, err
	}, nil
}
