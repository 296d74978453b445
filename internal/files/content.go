package files

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"regexp"
	"time"

	"github.com/gabriel-vasile/mimetype"
	_ "golang.org/x/image/webp" // reads pictures that phones send

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
)

// Errors for rejected uploads.
var (
	ErrEmpty       = fault.New(fault.Invalid, "file_empty", "文件是空的，请重新选择")
	ErrTooLarge    = fault.New(fault.TooLarge, "file_too_large", "文件超过 20 MB，请压缩后再上传")
	ErrUnsupported = fault.New(fault.Invalid, "file_type_unsupported",
		"只能上传 JPEG、PNG、WebP 图片、PDF 文件或 MP3、AAC、M4A、AMR、WAV、WebM、Ogg 录音")
	ErrHEIC             = fault.New(fault.Invalid, "file_type_heic", "暂不支持 HEIC 照片，请在手机相机设置中改为“兼容性最佳”（JPEG）后再拍")
	ErrDamaged          = fault.New(fault.Invalid, "file_damaged", "文件已损坏，打不开，请重新拍摄或扫描")
	ErrPictureTooLarge  = fault.New(fault.Invalid, "picture_too_large", "图片尺寸过大，请缩小后再上传")
	ErrPDFActiveContent = fault.New(fault.Invalid, "pdf_active", "PDF 文件中含有加密或可执行内容，请重新扫描")
)

// Limits and media types of uploads. MaxUploadSize is the maximum size of an upload in bytes.
const (
	MaxUploadSize = 20 << 20
	maxSidePixels = 12_000     // the maximum width or height of a picture, in pixels
	mostArea      = 50_000_000 // the maximum number of pixels in a picture
	quality       = 88
	typeJPEG      = "image/jpeg"
	typePNG       = "image/png"
	typeWebP      = "image/webp" // converted to JPEG for storage
	typePDF       = "application/pdf"
	pdfMarker     = "%PDF-"

	drawnWithin = 30 * time.Second
	mostDrawn   = 2 * MaxUploadSize // the maximum size of a re-encoded picture, in bytes
)

// cleanContent validates an upload by its content, not its name, and returns its media type and the bytes to store. A
// picture is re-encoded without the camera's metadata, such as the location. A JPEG is also turned upright.
func cleanContent(ctx context.Context, content []byte) (mediaType string, kept []byte, err error) {
	switch {
	case len(content) == 0:
		return "", nil, ErrEmpty
	case len(content) > MaxUploadSize:
		return "", nil, ErrTooLarge
	}
	found := mimetype.Detect(content)
	switch {
	case found.Is(typeJPEG), found.Is(typeWebP):
		if err := checkScans(content); found.Is(typeJPEG) && err != nil {
			return "", nil, err
		}
		kept, err = redrawPicture(ctx, content, func(to io.Writer, i image.Image) error {
			return jpeg.Encode(to, turnUpright(i, readOrientation(content)), &jpeg.Options{Quality: quality})
		})
		return typeJPEG, kept, err
	case found.Is(typePNG):
		kept, err = redrawPicture(ctx, content, func(to io.Writer, i image.Image) error { return png.Encode(to, i) })
		return typePNG, kept, err
	case mediaTypeOf(found) != "":
		return mediaTypeOf(found), content, nil
	case found.Is("video/mp4") && hasOnlySound(content):
		return "audio/mp4", content, nil
	case found.Is("video/webm") && hasOnlyWebMSound(content):
		return "audio/webm", content, nil
	case found.Is(typePDF):
		if err := checkPDF(content); err != nil {
			return "", nil, err
		}
		return typePDF, content, nil
	case found.Is("image/heic"), found.Is("image/heif"), found.Is("image/heic-sequence"), found.Is("image/heif-sequence"):
		return "", nil, ErrHEIC
	}
	return "", nil, ErrUnsupported
}

// redrawPicture decodes a picture and re-encodes it with draw. It checks the dimensions before decoding, because a few
// bytes may claim a billion pixels. It stops when ctx ends, or after half a minute.
func redrawPicture(ctx context.Context, content []byte, draw func(io.Writer, image.Image) error) ([]byte, error) {
	size, _, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil || size.Width <= 0 || size.Height <= 0 {
		return nil, ErrDamaged
	}
	if size.Width > maxSidePixels || size.Height > maxSidePixels || size.Width*size.Height > mostArea {
		return nil, ErrPictureTooLarge
	}
	limited, cancel := context.WithTimeout(ctx, drawnWithin)
	defer cancel()
	decoded, _, err := image.Decode(contextIO{limited, bytes.NewReader(content), nil})
	var out bytes.Buffer
	if err == nil {
		err = draw(contextIO{limited, nil, &out}, decoded)
	}
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("draw a picture: %w", ctx.Err())
	case limited.Err() != nil, out.Len() > mostDrawn:
		return nil, ErrPictureTooLarge
	case err != nil:
		return nil, ErrDamaged
	}
	return out.Bytes(), nil
}

// contextIO is a reader and writer that fails once its context has ended. It cancels image decoders and encoders,
// which take no context.
type contextIO struct {
	ctx  context.Context
	from io.Reader
	to   io.Writer
}

func (w contextIO) Read(p []byte) (int, error) {
	if err := w.ctx.Err(); err != nil {
		return 0, err
	}
	return w.from.Read(p)
}

func (w contextIO) Write(p []byte) (int, error) {
	if err := w.ctx.Err(); err != nil {
		return 0, err
	}
	return w.to.Write(p)
}

// audioTypes maps the detected media types of phone recordings (语音) to the types under which they are stored.
var audioTypes = map[string]string{
	"audio/mpeg": "audio/mpeg", "audio/aac": "audio/aac", "audio/x-m4a": "audio/mp4", "audio/mp4": "audio/mp4",
	"audio/amr": "audio/amr", "audio/wav": "audio/wav", "audio/ogg": "audio/ogg",
}

// hasOnlySound reports whether an MP4 file has audio tracks and no video tracks. It is needed because many phones and
// browsers label their audio recordings with a video media type. It reads each track's type from bytes 8 to 11 after
// the box name "hdlr".
func hasOnlySound(content []byte) bool {
	kinds := map[string]bool{}
	for _, box := range bytes.Split(content, []byte("hdlr"))[1:] {
		if len(box) >= 12 {
			kinds[string(box[8:12])] = true
		}
	}
	return kinds["soun"] && !kinds["vide"]
}

// webMCodec finds the start of a track's codec name, such as A_OPUS or V_VP8.
var webMCodec = regexp.MustCompile(`[AV]_[A-Z][A-Z0-9]{2}`)

// hasOnlyWebMSound reports whether a WebM file has audio tracks and no video tracks. The tracks are listed before the
// file's first cluster.
func hasOnlyWebMSound(content []byte) bool {
	const cluster, longestHead = "\x1f\x43\xb6\x75", 64 << 10
	const seekID = "\x53\xab\x84" // an index before the tracks names the cluster too
	head := bytes.ReplaceAll(content[:min(len(content), longestHead)], []byte(seekID+cluster), nil)
	head, _, found := bytes.Cut(head, []byte(cluster))
	kinds := slicex.ToMap(webMCodec.FindAll(head, -1), func(codec []byte) (byte, bool) { return codec[0], true })
	return found && kinds['A'] && !kinds['V']
}

func mediaTypeOf(found *mimetype.MIME) string {
	for known, kept := range audioTypes {
		if found.Is(known) {
			return kept
		}
	}
	return ""
}
