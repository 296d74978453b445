package wechat

import (
	"context"
	"time"

	"github.com/silenceper/wechat/v2/util"
)

// busy is WeChat's errcode for «system error»: nothing was done, and the request may be retried.
const busy = -1

const retries = 2

// send makes one request through the WeChat SDK. It may be called more than once.
type send func(ctx context.Context) error

// callWithoutToken makes a WeChat request that needs no access token.
func (c *Client) callWithoutToken(ctx context.Context, api string, call send) error {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	return c.callWithRetry(ctx, api, "", call)
}

// withToken makes a WeChat request with an access token. If WeChat rejects the token, it gets a new one and retries
// once. That is safe even with a single-use code, because a rejected request has no effect.
func (c *Client) withToken(ctx context.Context, api string, call send) error {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	for again := false; ; again = true {
		token, err := c.tokens.currentToken(ctx)
		if err != nil {
			return scrubError("token", err)
		}
		err = c.callWithRetry(ctx, api, token, call)
		if again || !tokenRefused(Code(err)) {
			return err
		}
		c.tokens.rejectToken(token)
	}
}

// postJSON posts request to an endpoint that the SDK does not offer, and passes the response to decode. The access
// token is appended to address.
func (c *Client) postJSON(ctx context.Context, api, address string, request any, decode func([]byte) error) error {
	return c.withToken(ctx, api, func(ctx context.Context) error {
		token, err := contextTokens{}.GetAccessTokenContext(ctx)
		if err != nil {
			return err
		}
		answer, err := util.PostJSONContext(ctx, address+token, request)
		if err != nil {
			return err
		}
		return decode(answer)
	})
}

func tokenRefused(code int64) bool {
	return code == 40001 || code == 40014 || code == 42001
}

// callWithRetry makes a WeChat request, and retries it a few times while WeChat reports that it is busy. Other failures
// are not retried, because they may have used up a single-use code.
func (c *Client) callWithRetry(ctx context.Context, api, token string, call send) error {
	if !c.ready {
		return &failure{api: api, reason: "no mini-program is configured"}
	}
	ctx = withRequestContext(ctx, requestContext{route: c.route, token: token})
	pause := c.pause
	for tries := 0; ; tries++ {
		err := scrubError(api, call(ctx))
		if Code(err) != busy || tries == retries {
			c.noteOutcome(api, err)
			return err
		}
		select {
		case <-ctx.Done():
			return scrubError(api, ctx.Err())
		case <-time.After(pause):
		}
		pause *= 2
	}
}
