package files

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io/fs"
	"log/slog"
	"strings"

	"golang.org/x/image/draw"

	"gongdi/internal/fault"
	"gongdi/model"
)

// ErrNoThumbnail is returned when a thumbnail is requested for a file that is not a picture.
var ErrNoThumbnail = fault.New(fault.Invalid, "no_thumbnail", "只有图片有缩略图")

const (
	thumbSide    = 480 // pixels of the longer side
	thumbQuality = 80
)

func thumbID(id string) string { return "t-" + id }

// Thumbnail returns a small JPEG of a picture that is attached to the given record. The thumbnail is generated on the
// first request and stored beside the picture; one that cannot be decrypted is generated again.
func (s *Service) Thumbnail(ctx context.Context, about model.About, id string) (*model.File, []byte, error) {
	f, err := s.fileOf(ctx, about, id)
	if err != nil {
		return nil, nil, err
	}
	if !strings.HasPrefix(f.MediaType, "image/") {
		return nil, nil, ErrNoThumbnail
	}
	small := *f
	small.MediaType = typeJPEG
	if sealed, err := s.Storage.Get(ctx, thumbID(id)); err == nil {
		if kept, err := s.Vault.Decrypt(content, string(sealed)); err == nil && kept != "" {
			return &small, []byte(kept), nil
		}
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, nil, err
	}
	drawn, err := s.drawThumbnail(ctx, f)
	if err != nil {
		return nil, nil, err
	}
	if err := s.Storage.Put(ctx, thumbID(id), []byte(s.Vault.Encrypt(content, string(drawn)))); err != nil {
		slog.WarnContext(ctx, "a thumbnail is not kept", "file", id, "error", err)
	}
	return &small, drawn, nil
}

func (s *Service) drawThumbnail(ctx context.Context, f *model.File) ([]byte, error) {
	leave, err := s.ImageQueue.Enter(ctx, f.OwnerID)
	if err != nil {
		return nil, err
	}
	defer leave()
	whole, err := s.readContent(ctx, f)
	if err != nil {
		return nil, err
	}
	decoded, _, err := image.Decode(contextIO{ctx, bytes.NewReader(whole), nil})
	if err != nil {
		return nil, fmt.Errorf("read picture %s: %w", f.ID, err)
	}
	var out bytes.Buffer
	if err := jpeg.Encode(&out, shrinkPicture(decoded), &jpeg.Options{Quality: thumbQuality}); err != nil {
		return nil, fmt.Errorf("draw the thumbnail of %s: %w", f.ID, err)
	}
	return out.Bytes(), nil
}

// shrinkPicture scales a picture down so that its longer side is at most thumbSide, and makes transparent areas white.
// A smaller picture keeps its size.
func shrinkPicture(i image.Image) image.Image {
	w, h := i.Bounds().Dx(), i.Bounds().Dy()
	if longer := max(w, h); longer > thumbSide {
		w, h = max(w*thumbSide/longer, 1), max(h*thumbSide/longer, 1)
	}
	small := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(small, small.Bounds(), image.White, image.Point{}, draw.Src)
	draw.ApproxBiLinear.Scale(small, small.Bounds(), i, i.Bounds(), draw.Over, nil)
	return small
}
