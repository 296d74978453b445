package document

import (
	"fmt"

	"github.com/skip2/go-qrcode"
)

// QR encodes text as a QR code and returns a square PNG, pixels wide including the quiet zone. The code tolerates the
// loss of 15 % of its area. QR returns an error if the text is too long (over about 2,300 bytes).
func QR(text string, pixels int) ([]byte, error) {
	png, err := qrcode.Encode(text, qrcode.Medium, pixels)
	if err != nil {
		return nil, fmt.Errorf("draw code: %w", err)
	}
	return png, nil
}

// qrModules returns the modules of the QR code for text, row by row, true for dark, without a quiet zone.
func qrModules(text string) ([][]bool, error) {
	code, err := qrcode.New(text, qrcode.Medium)
	if err != nil {
		return nil, fmt.Errorf("draw code: %w", err)
	}
	code.DisableBorder = true
	return code.Bitmap(), nil
}
