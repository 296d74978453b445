package wechat

import (
	"context"
	"fmt"
	"net/http"

	"github.com/silenceper/wechat/v2/util"
)

const codeAddress = apiBaseURL + "/wxa/getwxacodeunlimit?access_token="

// MiniCode returns the picture and media type of a mini-program code (小程序码) that opens page with the given scene value.
// If WeChat responds with anything but a picture, it returns ErrUnavailable.
func (c *Client) MiniCode(ctx context.Context, scene, page string) ([]byte, string, error) {
	return c.MiniCodeOfVersion(ctx, "release", scene, page)
}

// MiniCodeOfVersion is MiniCode for the version "release", "trial" or "develop".
func (c *Client) MiniCodeOfVersion(ctx context.Context, version, scene, page string) ([]byte, string, error) {
	ask := struct {
		Scene     string `json:"scene"`
		Page      string `json:"page"`
		CheckPath bool   `json:"check_path"`
		Version   string `json:"env_version"`
	}{scene, page, false, version}
	var picture []byte
	err := c.postJSON(ctx, "code", codeAddress, ask, func(answer []byte) (err error) {
		picture, err = util.HandleFileResponse(answer, "MiniCode")
		return err
	})
	mediaType := http.DetectContentType(picture)
	if err == nil && mediaType != "image/jpeg" && mediaType != "image/png" {
		err = &failure{api: "code", reason: "the answer is no picture"}
	}
	if err != nil {
		return nil, "", fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return picture, mediaType, nil
}
