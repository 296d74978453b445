package files

// Limits of a JPEG beside its pixels. A scan is a few bytes and may touch every
// pixel: a quarter of a million of them would be decoded for hours. Cameras
// write one scan, programs for the web some ten.
const (
	mostScans           = 32
	mostSegments        = 4_000
	mostAreaProgressive = 25_000_000 // pixels of a progressive one, which is held whole while it grows
)

// checkScans counts scans and segments as the decoder will come upon them.
func checkScans(content []byte) error {
	scans, segments := 0, 0
	for at := 2; at+3 < len(content); {
		marker := content[at+1]
		switch {
		case content[at] != 0xff || marker == 0xff:
			at++
			continue
		case marker == 0 || marker >= 0xd0 && marker <= 0xd7: // a byte of pixels, or a restart
			at += 2
			continue
		case marker == 0xd9:
			return nil
		}
		segments++
		if marker == 0xda {
			scans++
		}
		if scans > mostScans || segments > mostSegments {
			return ErrPicture
		}
		if marker == 0xc2 && at+9 <= len(content) {
			height, width := int(content[at+5])<<8|int(content[at+6]), int(content[at+7])<<8|int(content[at+8])
			if width*height > mostAreaProgressive {
				return ErrPicture
			}
		}
		at += 2 + int(content[at+2])<<8 + int(content[at+3])
	}
	return nil
}
