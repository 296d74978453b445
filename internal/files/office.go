package files

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/fault"
)

// Errors for rejected Word and Excel files.
var (
	ErrOfficeActive = fault.New(fault.Invalid, "document_active",
		"文件含有宏、嵌入对象或外部引用，请删除这些内容，或另存为 PDF 后上传")
	errOfficeType = fault.New(fault.Invalid, ErrUnsupported.Code,
		"附件应为图片、PDF、.docx 或 .xlsx；旧版格式和加密的文件请先另存")
	errOfficeDamaged = fault.New(fault.Invalid, ErrDamaged.Code, "文件已损坏，请用 Word、Excel 或 WPS 重新保存")
	errOfficeLarge   = fault.New(fault.TooLarge, ErrTooLarge.Code, "文件内容过多，请拆分，或另存为 PDF 后上传")
)

// The media types of Word and Excel files.
const (
	TypeDOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	TypeXLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)

// OfficeExtensions maps the media types of Word and Excel files to their file extensions.
var OfficeExtensions = map[string]string{TypeDOCX: "docx", TypeXLSX: "xlsx"}

const (
	mostOfficeParts = 2000
	mostOfficeBytes = 64 << 20 // the maximum unpacked size of all parts together
	longestPartName = 255      // the maximum length of a part's name, and of its content type
	zipMarker       = "PK\x03\x04"

	// freeMarkupBytes and mostMarkupRatio limit the unpacked size of the XML parts that a markupChecker reads in a Word
	// or Excel file. The limit is freeMarkupBytes plus mostMarkupRatio times the file's size.
	freeMarkupBytes = 4 << 20
	mostMarkupRatio = 200
)

var (
	// activeType matches the content types and relationship types of macros, other code, embedded files and data
	// connections.
	activeType = regexp.MustCompile(`(?i)macro|vba|activex|oleobject|jde|/(package|control|afchunk|connections)$`)
	// localTarget matches a link in an Office document that is a relative path or begins with a Windows drive letter,
	// such as the path of a Word template. Such a link is no reason to reject the upload.
	localTarget = regexp.MustCompile(`^((file:///)?[A-Za-z]:[\\/])?[^:\\/%\s][^:]*$`)
	activeField = regexp.MustCompile(`(?im)^[\s"]*(DDE|DDEAUTO|INCLUDETEXT|LINK)\b`)
)

// cleanAttachment is like cleanContent, but also accepts .docx and .xlsx files without active content such as macros,
// and without residents' ID numbers.
func cleanAttachment(ctx context.Context, content []byte) (mediaType string, kept []byte, err error) {
	if len(content) <= MaxUploadSize && bytes.HasPrefix(content, []byte(zipMarker)) {
		if mediaType, err = checkOffice(content); err != nil {
			return "", nil, err
		}
		return mediaType, content, refuseIDNumbers(ctx, content)
	}
	if mediaType, kept, err = cleanContent(ctx, content); errors.Is(err, ErrUnsupported) {
		err = errOfficeType
	}
	return mediaType, kept, err
}

// checkOffice reads every part of an Office Open XML package and returns its media type.
func checkOffice(content []byte) (string, error) {
	archive, err := openPackage(content)
	if err != nil {
		return "", err
	}
	types, err := readContentTypes(archive)
	if err != nil {
		return "", err
	}
	mediaType := ""
	markup := &markupChecker{room: freeMarkupBytes + mostMarkupRatio*uint64(len(content))}
	for _, part := range archive.File {
		name := "/" + strings.ToLower(part.Name)
		partType := cmp.Or(types[name], types[path.Ext(name)])
		if err := checkPart(part, name, partType, markup); err != nil {
			return "", err
		}
		if whole, isMain := strings.CutSuffix(partType, ".main+xml"); isMain {
			mediaType = whole
		}
	}
	if OfficeExtensions[mediaType] == "" {
		return "", errOfficeType
	}
	return mediaType, nil
}

// openPackage opens a Word or Excel file as a zip archive, and rejects it if its parts are too many or their declared
// sizes too large. archive/zip itself fails on a part that exceeds its declared size.
func openPackage(content []byte) (*zip.Reader, error) {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, errOfficeDamaged
	}
	room, seen := uint64(mostOfficeBytes), map[string]bool{}
	for i, part := range archive.File {
		name := strings.ToLower(part.Name)
		switch {
		case i >= mostOfficeParts || part.UncompressedSize64 > room:
			return nil, errOfficeLarge
		case seen[name]:
			return nil, errOfficeDamaged
		}
		room, seen[name] = room-part.UncompressedSize64, true
	}
	return archive, nil
}

// readContentTypes returns content types by "/part/name" and by ".extension", all in lower case.
func readContentTypes(archive *zip.Reader) (map[string]string, error) {
	part, err := archive.Open("[Content_Types].xml")
	if err != nil {
		return nil, errOfficeType
	}
	defer func() { _ = part.Close() }() // opened only for reading
	var list struct {
		Entries []struct {
			PartName    string `xml:",attr"`
			Extension   string `xml:",attr"`
			ContentType string `xml:",attr"`
		} `xml:",any"`
	}
	if xml.NewDecoder(io.LimitReader(part, 1<<20)).Decode(&list) != nil {
		return nil, errOfficeDamaged
	}
	types := map[string]string{}
	for _, e := range list.Entries {
		types[strings.ToLower(cmp.Or(e.PartName, "."+e.Extension))] = strings.ToLower(e.ContentType)
	}
	return types, nil
}

// activeName matches where Word, Excel and WPS store code and embedded files.
var activeName = regexp.MustCompile(`/(vbaproject|vbadata|jdedata)\.|/(macrosheets|embeddings|activex)/.`)

func checkPart(part *zip.File, name, partType string, markup *markupChecker) error {
	if len(name) > longestPartName || len(partType) > longestPartName {
		return errOfficeDamaged
	}
	if activeType.MatchString(partType) || activeName.MatchString(name) {
		return ErrOfficeActive
	}
	opened, err := part.Open()
	if err != nil {
		return errOfficeDamaged
	}
	defer func() { _ = opened.Close() }() // opened only for reading
	content := bufio.NewReader(opened)
	head, err := content.Peek(4)
	switch {
	case err != nil && !errors.Is(err, io.EOF):
		return errOfficeDamaged
	case string(head) == zipMarker, string(head) == "\xd0\xcf\x11\xe0", bytes.HasPrefix(head, []byte("MZ")):
		return ErrOfficeActive // an archive, an OLE object or a program
	case strings.HasSuffix(partType, "+xml") && partType != "image/svg+xml", strings.HasSuffix(name, ".rels"),
		strings.HasSuffix(name, ".xml") && !strings.HasPrefix(name, "/customxml/"):
		return markup.readPart(content, part.UncompressedSize64)
	}
	if _, err := io.Copy(io.Discard, content); err != nil {
		return errOfficeDamaged
	}
	return nil
}

// isCheckedElement reports whether an XML element must be parsed: it is one that isActiveElement examines, or part of a
// Word field.
func isCheckedElement(name []byte) bool {
	switch string(name) {
	case "macrosheet", "ddeLink", "oleLink", "oleObject", "OLEObject", "altChunk", "fldSimple", "Relationship",
		"instrText", "fldChar":
		return true
	}
	return false
}

func isActiveElement(e xml.StartElement) bool {
	has := func(name string, matches func(string) bool) bool {
		return slices.ContainsFunc(e.Attr, func(a xml.Attr) bool { return a.Name.Local == name && matches(a.Value) })
	}
	switch e.Name.Local {
	case "macrosheet", "ddeLink", "oleLink", "oleObject", "OLEObject", "altChunk":
		return true
	case "fldSimple":
		return has("instr", activeField.MatchString)
	case "Relationship":
		return has("Type", activeType.MatchString) ||
			has("TargetMode", func(mode string) bool { return mode != "Internal" }) &&
				has("Type", func(t string) bool { return !strings.HasSuffix(t, "/hyperlink") }) &&
				has("Target", func(target string) bool { return !localTarget.MatchString(target) })
	}
	return false
}
