package wechat

import (
	"context"
	"net/url"
	"strings"

	"github.com/silenceper/wechat/v2/officialaccount/config"
	oacontext "github.com/silenceper/wechat/v2/officialaccount/context"
	"github.com/silenceper/wechat/v2/officialaccount/oauth"

	"gongdi/internal/fault"
)

// ErrSnapshot is returned for a log-in by the dummy account that WeChat uses to preview a page (快照页).
var ErrSnapshot = fault.New(fault.Unauthenticated, "wechat_snapshot", "请点屏幕最下面的“使用完整服务”")

const authorizeHost = "https://open.weixin.qq.com"

// newOAuth returns the SDK's OAuth client. It escapes the AppID and the secret, because the SDK puts them into URLs
// unescaped.
func newOAuth(cfg Config) *oauth.Oauth {
	return oauth.NewOauth(&oacontext.Context{
		Config: &config.Config{AppID: url.QueryEscape(cfg.AppID), AppSecret: url.QueryEscape(cfg.Secret)},
	})
}

// AuthorizeURL returns the URL that starts an official account's log-in (网页授权). With withUnionID, WeChat shows a
// consent dialogue, which it requires for the unionid; otherwise the log-in is silent.
func (c *Client) AuthorizeURL(callback, state string, withUnionID bool) (string, error) {
	scope := "snsapi_base"
	if withUnionID {
		scope = "snsapi_userinfo"
	}
	address, err := c.oauth.GetRedirectURL(callback, scope, state)
	if base := strings.TrimSuffix(c.route.base.String(), "/"); base != apiBaseURL {
		address = strings.Replace(address, authorizeHost, base, 1)
	}
	return address, err
}

// LoginInBrowser exchanges the code from an official account's OAuth callback for the user's identity. It returns the
// same errors as Login, and also ErrSnapshot. The user's access token is discarded, because no profile is ever read.
func (c *Client) LoginInBrowser(ctx context.Context, code string) (Session, error) {
	if !wellFormed(code) {
		return Session{}, ErrCodeInvalid
	}
	var answer oauth.ResAccessToken
	err := c.callWithoutToken(ctx, "oauth", func(ctx context.Context) (err error) {
		if answer, err = c.oauth.GetUserAccessTokenContext(ctx, code); answer.ErrCode != 0 {
			return &answer.CommonError
		}
		return err
	})
	if err == nil && answer.OpenID == "" {
		err = &failure{api: "oauth", reason: "the answer names nobody"}
	}
	if err != nil {
		return Session{}, c.translateError(ctx, err, loginRefusals)
	}
	if answer.IsSnapShotUser != 0 {
		return Session{}, ErrSnapshot
	}
	return Session{OpenID: answer.OpenID, UnionID: answer.UnionID}, nil
}
