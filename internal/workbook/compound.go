package workbook

import (
	"bytes"
	"io"
	"strings"

	"github.com/richardlehane/mscfb"
	"github.com/xuri/excelize/v2"

	"gongdi/internal/fault"
)

// errPassword is the variant of ErrUnreadable that tells the user to remove the file's password.
var errPassword = fault.New(fault.Invalid, ErrUnreadable.Code, "文件设有打开密码，无法读取：请用 Excel 或 WPS 打开，去掉密码后另存为 .xlsx 格式再上传")

// constantPassword is the password with which Office encrypts a workbook that is protected without a password. Office
// opens such a file without asking.
const constantPassword = "VelvetSweatshop"

// openCompound opens a file in the old Office container format (OLE compound file): an .xls, or an encrypted .xlsx.
func openCompound(src io.ReaderAt, size int64) (tables []table, err error) {
	defer func() { // the libraries can panic on damaged files
		if recover() != nil {
			tables, err = nil, ErrUnreadable
		}
	}()
	doc, err := mscfb.New(io.NewSectionReader(src, 0, size))
	if err != nil {
		return nil, ErrUnreadable
	}
	refusal := error(ErrUnreadable)
	for _, file := range doc.File {
		if len(file.Path) > 0 { // the stream belongs to an embedded object
			continue
		}
		switch strings.ToLower(file.Name) { // [MS-CFB] 2.6.4: names are compared without case
		case "workbook":
			return openXLS(file)
		case "book":
			if tables, err := openXLS(file); err == nil {
				return tables, nil
			}
			refusal = errOldXLS
		case "worddocument":
			refusal = errWord
		case "encryptioninfo":
			if !isAffordable(file) {
				return nil, errPassword
			}
			return openEncrypted(src, size)
		}
	}
	return nil, refusal
}

// maxSpins is the most password hashing rounds that an encrypted workbook may demand. Office programs use 100,000.
const maxSpins = 1_000_000

func isAffordable(info *mscfb.File) bool {
	head, err := io.ReadAll(io.LimitReader(info, 1<<16))
	if err != nil || len(head) < 8 {
		return false
	}
	if bytes.HasPrefix(head, []byte{4, 0, 4, 0}) { // this version has an XML header; the others always use 50,000 rounds
		for tags := newXMLReader(bytes.NewReader(head[8:])); tags.nextToken(); {
			if tags.kind == xmlOpen && (parseCount(tags.attribute("spinCount")) > maxSpins ||
				len(tags.attribute("spinCount")) > 7) {
				return false
			}
		}
	}
	return true
}

func openEncrypted(src io.ReaderAt, size int64) ([]table, error) {
	if size > maxXLS {
		return nil, ErrTooLarge
	}
	sealed, err := io.ReadAll(io.NewSectionReader(src, 0, size))
	if err != nil {
		return nil, ErrUnreadable
	}
	plain, err := excelize.Decrypt(sealed, &excelize.Options{Password: constantPassword})
	if err != nil || !bytes.HasPrefix(plain, []byte("PK")) {
		return nil, errPassword
	}
	return openXLSX(bytes.NewReader(plain), int64(len(plain)))
}
