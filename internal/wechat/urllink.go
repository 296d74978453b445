package wechat

import (
	"context"
	"errors"
	"fmt"

	"github.com/silenceper/wechat/v2/util"
)

const linkAddress = apiBaseURL + "/wxa/generate_urllink?access_token="

// linkDays is the longest lifetime, in days, that WeChat allows for a URL Link.
const linkDays = 30

// URLLink returns a WeChat URL Link, which opens a page of the mini-program from a chat, an SMS or a web page. The link
// is valid for 30 days.
func (c *Client) URLLink(ctx context.Context, page, query string) (link string, err error) {
	ask := struct {
		Path     string `json:"path"`
		Query    string `json:"query"`
		Expires  int    `json:"expire_type"` // 1: the link expires after Interval days
		Interval int    `json:"expire_interval"`
	}{page, query, 1, linkDays}
	err = c.postJSON(ctx, "link", linkAddress, ask, func(answer []byte) error {
		var made struct {
			util.CommonError
			Link string `json:"url_link"`
		}
		err := util.DecodeWithError(answer, &made, "URLLink")
		link = made.Link
		return err
	})
	if err == nil && link == "" {
		err = errors.New("the answer holds no link")
	}
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return link, nil
}
