package jobs

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/model"
)

// Size limits, in bytes, of one part of an exported file and of the whole file. An export is stored in parts, so that
// only one part is in memory while it is written. The first part is stored as the job's file. Each further
// part's storage name combines the job's ID, the first part's ID and the part's number.
const (
	partSize      = 4 << 20
	largestExport = 16 << 30
)

func aboutPart(jobID, firstID string, n int) model.About {
	return aboutJob(fmt.Sprintf("%s/%s/%d", jobID, firstID, n))
}

// partWriter is an io.Writer that passes its data to store in parts of partSize bytes. Call flush to store the last
// part.
type partWriter struct {
	part  []byte
	store func(part []byte) error
}

func (w *partWriter) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		if len(w.part) == partSize {
			if err := w.flush(); err != nil {
				return len(p) - len(rest), err
			}
		}
		n := min(len(rest), partSize-len(w.part))
		w.part = append(w.part, rest[:n]...)
		rest = rest[n:]
	}
	return len(p), nil
}

func (w *partWriter) flush() error {
	if err := w.store(w.part); err != nil {
		return err
	}
	w.part = w.part[:0]
	return nil
}

func (s *Service) storeInParts(ctx context.Context, row *model.Job, r *Result) (*madeFile, error) {
	made := &madeFile{name: r.Name}
	w := partWriter{store: func(part []byte) error {
		if made.size >= largestExport {
			return files.ErrGeneratedTooLarge
		}
		about := aboutJob(row.ID)
		if made.file != nil {
			about = aboutPart(row.ID, made.file.ID, int(made.size/partSize))
			if err := s.Files.CheckRoom(); err != nil {
				return err
			}
		}
		f, err := s.Files.Store(ctx, files.NewFile{OwnerID: row.StaffID, About: about, MediaType: r.MediaType, Content: part})
		made.file = cmp.Or(made.file, f)
		made.size += int64(len(part))
		return err
	}}
	if err := r.Write(&w); err != nil {
		return nil, fmt.Errorf("make the file of job %s: %w", row.ID, err)
	}
	return made, w.flush()
}

// sendParts writes to w the file that a background job produced, which is stored in numbered chunks. part is the first
// chunk, already opened; the others are opened one at a time.
func (s *Service) sendParts(ctx context.Context, row *model.Job, part io.Reader, w io.Writer) error {
	left := row.FileSize
	for n := 1; ; n++ {
		sent, err := io.Copy(w, part)
		left -= sent
		if err != nil || left <= 0 {
			return err
		}
		about := aboutPart(row.ID, row.FileID, n)
		next, err := files.List(s.DB.Read(ctx), about)
		if err != nil || len(next) == 0 {
			return cmp.Or(err, error(ErrGone))
		}
		if _, part, err = s.Files.Content(ctx, about, next[0].ID); err != nil {
			return err
		}
	}
}

// discardEnded discards the files of all jobs that have failed, were cancelled or have expired.
func discardEnded(tx *gorm.DB) error {
	return files.DiscardWhere(tx, aboutJob("").Type,
		"SUBSTR(about_id, 1, 26) NOT IN (SELECT id FROM jobs WHERE stage IN ('waiting', 'running', 'done'))")
}
