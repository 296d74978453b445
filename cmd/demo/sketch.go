package demo

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"

	"gongdi/model/rule/project"
)

// uploadSketch stores a made-up picture of a house and a pipe, and returns its file id. The argument done is how much
// of the pipe is drawn, in hundredths of a percent.
func (s *Street) uploadSketch(ctx context.Context, done int) (string, error) {
	const width, height, ground = 480, 270, 160
	picture := image.NewRGBA(image.Rect(0, 0, width, height))
	fill := func(area image.Rectangle, r, g, b uint8) {
		draw.Draw(picture, area, image.NewUniform(color.RGBA{R: r, G: g, B: b, A: 255}), image.Point{}, draw.Src)
	}
	fill(image.Rect(0, 0, width, ground), 207, 204, 192)
	for x := 25; x < width; x += 78 {
		fill(image.Rect(x, 20, x+40, 55), 111, 128, 132)
		fill(image.Rect(x, 85, x+40, 120), 111, 128, 132)
	}
	fill(image.Rect(0, ground, width, height), 163, 170, 165)
	fill(image.Rect(0, 195, width, 245), 84, 72, 57)
	fill(image.Rect(0, 212, width*done/project.AllDone, 228), 92, 141, 179)
	var content bytes.Buffer
	if err := png.Encode(&content, picture); err != nil {
		return "", fmt.Errorf("draw a sketch: %w", err)
	}
	file, err := s.Files.Upload(ctx, s.clerk, &content)
	if err != nil {
		return "", err
	}
	return file.ID, nil
}
