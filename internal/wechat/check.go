package wechat

import "context"

// CheckConnection reports whether WeChat gives an access token for the client's AppID and secret.
// A token that is still valid counts, so that checking costs none of the day's quota.
func (c *Client) CheckConnection(ctx context.Context) error {
	if !c.ready {
		return ErrUnavailable
	}
	_, err := c.tokens.currentToken(ctx)
	return err
}
