package files

// Limits on the structure of a JPEG. A scan takes a few bytes but may touch every pixel, so a quarter of a million
// scans would take hours to decode. Cameras write one scan, and web tools about ten.
const (
	mostScans    = 32
	mostSegments = 4_000
	// mostAreaProgressive is the maximum number of pixels in a progressive JPEG. Such an image is held whole in memory
	// while it is decoded.
	mostAreaProgressive = 25_000_000
)

// checkScans guards against JPEGs that are too costly to decode. It returns ErrPictureTooLarge if the file has too many
// scans or segments, or is a progressive JPEG with too many pixels. It walks the file's markers in the same way as the
// decoder.
func checkScans(content []byte) error {
	scans, segments := 0, 0
	for at := 2; at+3 < len(content); {
		marker := content[at+1]
		switch {
		case content[at] != 0xff || marker == 0xff:
			at++
			continue
		case marker == 0 || marker >= 0xd0 && marker <= 0xd7: // an escaped data byte, or a restart marker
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
			return ErrPictureTooLarge
		}
		if marker == 0xc2 && at+9 <= len(content) {
			height, width := int(content[at+5])<<8|int(content[at+6]), int(content[at+7])<<8|int(content[at+8])
			if width*height > mostAreaProgressive {
				return ErrPictureTooLarge
			}
		}
		at += 2 + int(content[at+2])<<8 + int(content[at+3])
	}
	return nil
}
