package document

import (
	"bytes"
	"fmt"
	"image"
	"image/draw"
	"image/jpeg"
	_ "image/png" // drawings are stored as JPEG or PNG
)

// drawDrawings draws each picture on its own page, under the title of the document that it belongs to.
func (s *sheet) drawDrawings(title string, pictures [][]byte) {
	for i, picture := range pictures {
		s.zoom = 1
		s.beginPage()
		s.drawInMiddle(textStyle{size: s.size(), shade: bold}, title, fmt.Sprintf("图纸（%d/%d）", i+1, len(pictures)))
		photo, err := convertToJPEG(picture)
		if err == nil {
			err = s.drawPhoto(photo, left, textWidth, bottom-s.y)
		}
		if err != nil {
			s.keepError(fmt.Errorf("place a drawing: %w", err))
		}
	}
}

// convertToJPEG converts a picture to JPEG on a white background, because gopdf cannot embed every PNG. A JPEG is
// returned unchanged.
func convertToJPEG(picture []byte) ([]byte, error) {
	if _, format, err := image.DecodeConfig(bytes.NewReader(picture)); err != nil || format == "jpeg" {
		return picture, err
	}
	decoded, _, err := image.Decode(bytes.NewReader(picture))
	if err != nil {
		return nil, err
	}
	bounds := decoded.Bounds()
	flat := image.NewRGBA(bounds)
	draw.Draw(flat, bounds, image.White, image.Point{}, draw.Src)
	draw.Draw(flat, bounds, decoded, bounds.Min, draw.Over)
	var out bytes.Buffer
	err = jpeg.Encode(&out, flat, &jpeg.Options{Quality: 90})
	return out.Bytes(), err
}
