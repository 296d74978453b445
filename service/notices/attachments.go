package notices

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gongdi/internal/files"
	"gongdi/model"
)

// CheckAttachments returns a warning for each of the given attachments of a notice that is withheld from residents.
// Only a file that an earlier release accepted can be such.
func (s *Service) CheckAttachments(ctx context.Context, noticeID string, ids []string) (out []Warning, _ error) {
	if len(ids) == 0 {
		return nil, nil
	}
	attached, err := files.List(s.DB.Read(ctx), FilesOf(noticeID))
	if err != nil {
		return nil, err
	}
	for i, id := range ids {
		at := slices.IndexFunc(attached, func(f model.File) bool { return f.ID == id })
		if at < 0 { // It is a new upload.
			continue
		}
		refusal, err := s.Files.FindRefusal(ctx, &attached[at])
		if err != nil && !errors.Is(err, files.ErrLost) {
			return nil, err
		}
		if refusal != "" {
			out = append(out, Warning{Code: "file_withheld", Message: fmt.Sprintf("附件 %d 不给居民下载：%s", i+1, refusal)})
		}
	}
	return out, nil
}

// refuseWithheld returns files.ErrIDNumber if a notice would be published with an attachment that residents cannot get.
// If ids is nil, it checks the notice's present attachments. It reads files, so call it outside a transaction.
func (s *Service) refuseWithheld(ctx context.Context, noticeID string, ids []string) error {
	if ids == nil {
		n, err := readNotice(s.DB.Read(ctx), noticeByID, noticeID)
		if err != nil {
			return err
		}
		ids = n.Files.IDs()
	}
	warnings, err := s.CheckAttachments(ctx, noticeID, ids)
	if len(warnings) > 0 {
		return files.ErrIDNumber.WithDetail(warnings[0].Message)
	}
	return err
}
