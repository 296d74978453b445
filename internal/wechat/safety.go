package wechat

import (
	"context"
	"errors"

	"github.com/silenceper/wechat/v2/miniprogram/security"
)

// Suggest is the result of WeChat's content moderation (内容审核) of a text or picture.
type Suggest string

// The three results of WeChat's content moderation. No other value is valid.
const (
	SuggestPass   Suggest = "pass"
	SuggestReview Suggest = "review" // a person should review the content
	SuggestRisky  Suggest = "risky"
)

func (s Suggest) isKnown() bool { return s == SuggestPass || s == SuggestReview || s == SuggestRisky }

// Verdict is the result of WeChat's content moderation, with its category label: 100 for normal, 10001 advertising,
// 20001 politics, 20002 pornography, 20003 abuse and so on.
type Verdict struct {
	Suggest Suggest
	Label   int
	TraceID string
}

// ErrCannotModerate means that WeChat will not moderate this content, even on a retry: the author has not opened the
// mini-program in the last two hours, or the content cannot be checked. A person must review it.
var ErrCannotModerate = errors.New("wechat: the platform does not judge this")

// cannotModerateCodes is the set of errcodes after which retrying a moderation request is pointless.
var cannotModerateCodes = map[int64]bool{40003: true, 40066: true, 40129: true, 45002: true, 47001: true, 61010: true}

// forumScene is the scene value of WeChat's moderation API for users' posts.
const forumScene = 3

// LongestText is the maximum number of characters that WeChat moderates in one request.
const LongestText = 2500

// CheckText submits a user's text to WeChat's content moderation (msg_sec_check, version 2) and returns the verdict.
// ErrCannotModerate is permanent; ErrUnavailable means that the text was not checked.
func (c *Client) CheckText(ctx context.Context, openID, text string) (Verdict, error) {
	var v Verdict
	err := c.withToken(ctx, "check text", func(ctx context.Context) error {
		answer, err := c.newSecurity().MsgCheckContext(ctx, &security.MsgCheckRequest{OpenID: openID, Scene: forumScene,
			Content: text})
		if err != nil {
			return err
		}
		v = Verdict{Suggest(answer.Result.Suggest), int(answer.Result.Label), answer.TraceID}
		return nil
	})
	if err == nil && !v.Suggest.isKnown() {
		err = &failure{api: "check text", reason: "the answer holds no judgement"}
	}
	return v, classifyModerationError(err)
}

const picture = 2

// CheckPicture submits the picture at a URL to WeChat's content moderation (media_check_async) and returns a trace id.
// WeChat pushes the verdict separately with that id, possibly before CheckPicture returns. The errors are those of
// CheckText.
func (c *Client) CheckPicture(ctx context.Context, openID, address string) (trace string, err error) {
	err = c.withToken(ctx, "check picture", func(ctx context.Context) (err error) {
		trace, err = c.newSecurity().MediaCheckAsyncContext(ctx, &security.MediaCheckAsyncRequest{
			MediaURL: address, MediaType: picture, OpenID: openID, Scene: forumScene,
		})
		return err
	})
	if err == nil && trace == "" {
		err = &failure{api: "check picture", reason: "the answer holds no trace"}
	}
	return trace, classifyModerationError(err)
}

func (c *Client) newSecurity() *security.Security { return security.NewSecurity(c.auth.Context) }

func classifyModerationError(err error) error {
	switch {
	case err == nil:
		return nil
	case cannotModerateCodes[Code(err)]:
		return errors.Join(ErrCannotModerate, err)
	}
	return errors.Join(ErrUnavailable, err)
}
