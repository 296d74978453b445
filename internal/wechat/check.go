package wechat

import (
	"context"
	"time"
)

// CheckConnection returns an error unless WeChat issues an access token for the client's AppID and secret. A cached
// token that is still valid counts, so that checking uses none of the daily quota.
func (c *Client) CheckConnection(ctx context.Context) error {
	if !c.ready {
		return ErrUnavailable
	}
	_, err := c.tokens.currentToken(ctx)
	return err
}

// accountRefusal records a WeChat error that only the account's administrator can fix, such as a wrong AppID, secret or
// IP address, a missing permission or an exhausted quota.
type accountRefusal struct {
	err error
	at  time.Time
}

func (c *Client) noteOutcome(api string, err error) {
	if code := Code(err); accountCodes[code] != "" {
		c.refusals.Store(api, accountRefusal{err, c.tokens.now()})
	}
	if err == nil {
		c.refusals.Delete(api)
	}
}

// LastRefusal returns an error with which WeChat rejected this account within the last hour, such as a wrong secret or
// an exhausted quota, or nil. An error is forgotten once its endpoint succeeds again. CheckConnection can miss such
// errors, because it accepts a cached token.
func (c *Client) LastRefusal() (refusal error) {
	for _, value := range c.refusals.Range {
		if r, ok := value.(accountRefusal); ok && c.tokens.now().Sub(r.at) < time.Hour && Code(r.err) > Code(refusal) {
			refusal = r.err
		}
	}
	return refusal
}
