package files

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/rule/roster"
)

// Errors about Word and Excel files that residents must not get.
var (
	ErrIDNumber = fault.New(fault.Invalid, "document_id_number", "文件里有居民身份证号码，不能作为附件")
	ErrWithheld = fault.New(fault.Conflict, "file_withheld", "这份附件里可能有个人信息，不能下载。请向发布单位查阅")
)

const (
	searchedWithin = 30 * time.Second
	mostPlaces     = 3 // that a message names
	verdictLife    = 30 * 24 * time.Hour
)

var (
	errEnoughPlaces   = errors.New("files: enough ID numbers found")
	errSearchTimedOut = errOfficeLarge.WithDetail("半分钟内没有查完文件里有没有身份证号码。请稍后再试，或者换一个小一些的文件")
)

// refuseIDNumbers returns ErrIDNumber, with the places in its message, if a Word or Excel file has a resident's ID
// number anywhere. It refuses a file that it cannot search, or not within half a minute.
func refuseIDNumbers(ctx context.Context, content []byte) error {
	limited, cancel := context.WithTimeout(ctx, searchedWithin)
	defer cancel()
	var places []string
	more := ""
	err := workbook.ReadPassages(limited, bytes.NewReader(content), int64(len(content)), func(p workbook.Passage) error {
		if !roster.HasNumberIn(p.Text) {
			return limited.Err()
		}
		places = slicex.AppendNew(places, roster.MaskLongNumbers(p.Place()))
		if len(places) <= mostPlaces {
			return nil
		}
		places = places[:mostPlaces]
		more = " 等处"
		return errEnoughPlaces
	})
	switch {
	case len(places) > 0:
		return ErrIDNumber.WithDetail(ErrIDNumber.Detail + "。号码在：" + strings.Join(places, "；") + more +
			"。隐藏的行、列和文字也算，请删去后重新上传")
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("search a document: %w", ctx.Err())
	case limited.Err() != nil:
		return errSearchTimedOut
	case errors.Is(err, workbook.ErrUnreadable):
		return errOfficeDamaged
	}
	return errOfficeLarge
}

// FindRefusal returns why a stored file would be refused as an attachment today, or "". An earlier release stored Word
// and Excel files without searching them for ID numbers. A file never changes, so the result is cached.
func (s *Service) FindRefusal(ctx context.Context, f *model.File) (string, error) {
	if OfficeExtensions[f.MediaType] == "" {
		return "", nil
	}
	if refusal, _, ok := s.refusals.Get(f.ID, s.Now()); ok {
		return refusal, nil
	}
	leave, err := s.ImageQueue.Enter(ctx, f.ID)
	if err != nil {
		return "", err
	}
	defer leave()
	refusal, ticket, ok := s.refusals.Get(f.ID, s.Now()) // Another request may have searched it meanwhile.
	if ok {
		return refusal, nil
	}
	whole, err := s.readContent(ctx, f)
	if err != nil {
		return "", err
	}
	err = refuseIDNumbers(ctx, whole)
	if refused, isRefused := errors.AsType[*fault.Error](err); isRefused {
		refusal = refused.Detail
	} else if err != nil {
		return "", err
	}
	life := verdictLife
	if refusal == errSearchTimedOut.Detail { // The server may only have been busy.
		life = time.Minute
	}
	s.refusals.PutUntil(f.ID, refusal, ticket, s.Now().Add(life))
	return refusal, nil
}

// PublicContent is like Content for a file that goes to residents. It returns ErrWithheld if FindRefusal refuses it.
func (s *Service) PublicContent(ctx context.Context, about model.About, id string) (*model.File, io.ReadSeeker, error) {
	f, reader, err := s.Content(ctx, about, id)
	if err != nil {
		return nil, nil, err
	}
	refusal, err := s.FindRefusal(ctx, f)
	if err != nil {
		return nil, nil, err
	}
	if refusal != "" {
		return nil, nil, ErrWithheld
	}
	return f, reader, nil
}
