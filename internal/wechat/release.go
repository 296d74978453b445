package wechat

import (
	"context"
	"errors"

	"github.com/silenceper/wechat/v2/util"
)

// ErrNotReleased is returned when the requested page is not in the mini-program's released version.
var ErrNotReleased = errors.New("wechat: the page is not released")

// CheckReleased returns ErrNotReleased if WeChat says that page is not in the mini-program's released version. It
// requests a mini-program code with check_path, which WeChat generates only for a released page.
func (c *Client) CheckReleased(ctx context.Context, page string) error {
	request := map[string]any{"scene": "released", "page": page, "check_path": true}
	err := c.postJSON(ctx, "code", codeAddress, request, func(answer []byte) error {
		_, err := util.HandleFileResponse(answer, "CheckReleased")
		return err
	})
	if Code(err) == 41030 {
		return ErrNotReleased
	}
	return err
}
