package workbook

import "strings"

// expansion holds the limits on the unpacked size of an .xlsx, as a guard against zip bombs. They grow with the file's
// size, so that a small file cannot take seconds to read. They always leave room for a million empty rows that only
// carry formatting.
type expansion struct {
	sheetBytes, sheetTags int    // the limits for all sheets together
	otherBytes            uint64 // the limit for each part that is not a sheet
}

func allowExpansion(fileBytes int) expansion {
	return expansion{
		sheetBytes: 64<<20 + 100*fileBytes,
		sheetTags:  6<<20 + 10*fileBytes,
		otherBytes: uint64(4<<20 + 100*fileBytes),
	}
}

var errExpansion = tooLarge("表格太大：解压后的内容过多。一个文件最多 %d 万个单元格，请把需要的行和列复制到新文件后上传",
	Large.Cells/10_000)

// readOther is like readPart for a part that is not a sheet. It returns errExpansion if the part unpacks to more than
// is allowed.
func (x *xlsx) readOther(name string, visit func(*xmlReader) error) error {
	if part := x.parts[strings.ToLower(name)]; part != nil && part.UncompressedSize64 > x.allowed.otherBytes {
		return errExpansion
	}
	return x.readPart(name, maxTexts, visit)
}
