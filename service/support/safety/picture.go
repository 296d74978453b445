package safety

import (
	"context"
	"crypto/hmac"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
	"gongdi/model"
)

const mediaAddress vault.Field = "safety.media"

// pictureAddress returns the URL from which WeChat fetches a picture for moderation. The URL is signed, so it cannot be
// guessed, and it expires when the verdict is no longer awaited.
func (s *Service) pictureAddress(ctx context.Context, c *model.SafetyCheck) (string, error) {
	f, err := s.Files.Find(ctx, c.Part)
	if err != nil && !errors.Is(err, fault.ErrNotFound) {
		return "", err
	}
	if err != nil || s.Public == "" || !strings.HasPrefix(f.MediaType, "image/") {
		return "", wechat.ErrCannotModerate
	}
	until := strconv.FormatInt(c.MadeAt.Add(VerdictWithin).Unix(), 10)
	return strings.TrimSuffix(s.Public, "/") + "/api/v1/public/media/" + c.Part + "-" + until + "-" +
		s.signAddress(c.Part, until), nil
}

func (s *Service) signAddress(file, until string) string {
	return s.Vault.Index(mediaAddress, file+"-"+until)
}

// Picture returns the picture for the token of a signed moderation URL. It returns a not-found error for an invalid or
// expired token.
func (s *Service) Picture(ctx context.Context, token string) (*model.File, io.ReadSeeker, error) {
	parts := strings.Split(token, "-")
	if len(parts) != 3 || !hmac.Equal([]byte(s.signAddress(parts[0], parts[1])), []byte(parts[2])) {
		return nil, nil, fault.ErrNotFound
	}
	end, err := strconv.ParseInt(parts[1], 10, 64)
	if err != nil || s.Now().After(time.Unix(end, 0)) {
		return nil, nil, fault.ErrNotFound
	}
	f, err := s.Files.Find(ctx, parts[0])
	if err != nil {
		return nil, nil, err
	}
	return s.Files.Content(ctx, model.About{Type: f.AboutType, ID: f.AboutID}, f.ID)
}

// PictureOf returns the picture of a moderation check, for manual review.
func (s *Service) PictureOf(ctx context.Context, c *model.SafetyCheck) (*model.File, io.ReadSeeker, error) {
	if c.Kind != model.SafetyPicture {
		return nil, nil, fault.ErrNotFound
	}
	f, content, err := s.Files.Content(ctx, model.About{Type: c.AboutType, ID: c.AboutID}, c.Part)
	if err != nil {
		return nil, nil, fmt.Errorf("show the picture of check %s: %w", c.ID, err)
	}
	return f, content, nil
}
