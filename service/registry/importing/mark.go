package importing

import (
	"context"
	"errors"
	"fmt"
	"io"

	"gongdi/model"
	"gongdi/service/registry/roster"
)

// Mark writes to w a copy of an owners' list (业主名册) spreadsheet with its errors and warnings highlighted. It stores
// nothing, and reports only problems visible in the file itself.
func (s *Service) Mark(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64, o ImportOptions,
	w io.Writer) error {
	if err := s.placeList(ctx, caller, &o); err != nil {
		return err
	}
	report, err := s.readRoster(ctx, src, size, o, func(roster.Row) error { return nil })
	if err != nil && !errors.Is(err, roster.ErrEstateUnknown) {
		return fmt.Errorf("read a list: %w", err)
	}
	if err := roster.Mark(ctx, src, size, append(report.Errors, report.Warnings...), w); err != nil {
		return fmt.Errorf("mark a list: %w", err)
	}
	return nil
}
