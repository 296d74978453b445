package workbook

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"

	"gongdi/internal/fault"
)

// notATable returns ErrUnreadable with a sentence that says what the file is and what to do.
func notATable(kind, remedy string) error {
	return fault.New(fault.Invalid, ErrUnreadable.Code, "这是"+kind+"，不能导入：请"+remedy+"后再上传")
}

const (
	saveAsXLSX = "用 Excel 或 WPS 打开，另存为 .xlsx 格式"
	copyTable  = "把其中的表格复制到 Excel 或 WPS 表格，保存为 .xlsx 格式"
	askForXLSX = "向对方索取 Excel 表格，或者从原系统导出 .xlsx、.csv 格式"
	unpack     = "先解压，取出其中的表格"
)

var (
	errWord    = notATable(" Word 文档（.docx、.doc）", copyTable)
	errOldXLS  = notATable(" Excel 95 或更早版本的表格", saveAsXLSX)
	errPicture = notATable("图片", askForXLSX)
)

// refuseBySignature returns an error that names the file's type if its first bytes show that it is not a spreadsheet,
// and nil otherwise.
func refuseBySignature(head []byte) error {
	begins := func(signature string) bool { return bytes.HasPrefix(head, []byte(signature)) }
	switch {
	case begins("%PDF-"):
		return notATable(" PDF 文件", askForXLSX)
	case begins("Rar!\x1a"), begins("7z\xbc\xaf"), begins("\x1f\x8b"):
		return notATable("压缩包（.rar、.7z、.gz）", unpack)
	case begins("\x89PNG"), begins("\xff\xd8\xff"), begins("GIF8"):
		return errPicture
	case begins(`{\rtf`):
		return errWord
	}
	return nil
}

// refuseArchive returns the error for a zip archive that is not an .xlsx workbook. Its message names the file's likely
// type.
func refuseArchive(parts map[string]*zip.File) error {
	switch {
	case parts["word/document.xml"] != nil:
		return errWord
	case parts["ppt/presentation.xml"] != nil:
		return notATable(" PowerPoint 演示文稿", copyTable)
	case parts["xl/workbook.bin"] != nil:
		return notATable(" Excel 二进制工作簿（.xlsb）", saveAsXLSX)
	case parts["ofd.xml"] != nil:
		return notATable(" OFD 版式文件", askForXLSX)
	case parts["mimetype"] != nil && isOpenDocumentText(parts["mimetype"]):
		return notATable(" OpenDocument 文档（.odt）", copyTable)
	case parts["mimetype"] != nil || parts["content.xml"] != nil:
		return notATable(" OpenDocument 表格（.ods）", saveAsXLSX)
	}
	return notATable("压缩包（.zip）", unpack)
}

func isOpenDocumentText(mimetype *zip.File) bool {
	content, err := mimetype.Open()
	if err != nil {
		return false
	}
	defer func() { _ = content.Close() }()
	name, err := io.ReadAll(io.LimitReader(content, 100))
	return err == nil && strings.HasSuffix(string(name), "opendocument.text")
}

// AdviceForNoHeader ends each importer's error about missing headings. A UTF-8 file with a cut character is read as
// GB 18030, and then has none that are known.
const AdviceForNoHeader = "。已有表头的，请" + saveAsXLSX + "后再上传"
