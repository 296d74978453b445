package doorcode

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"slices"
	"strings"

	"gongdi/service/document"
)

// DoorText is what a whole stairwell is told of a thing: nothing personal. Whoever
// keeps the thing words it, and sees to it that the caller may.
type DoorText struct {
	Kind, ID string // what its code leads to
	Sort     string // 表决, 公示, 问卷
	Title    string
	Where    string
	Lines    []string             // by when
	How      []string             // to take part with the mini-program; none once it is over
	Notice   *document.NoticeText // printed in full; nil for a vote or a survey
}

// GroupText is a ready-made text for a chat group (业主群), and the link in it. The
// link is empty, and the text without one, while the platform makes none and
// the office has no address of its own.
type GroupText struct{ Text, Link, Scene string }

func (w DoorText) isDraft() bool { return w.Notice != nil && w.Notice.Draft }

func (w DoorText) toScene() string { return kinds[w.Kind].letter + ":" + w.ID }

// KitOf makes the text for a chat group. The platform's link opens the
// mini-program and lives 30 days; the office's own stands in for it.
func (s *Service) KitOf(ctx context.Context, w DoorText) (GroupText, error) {
	k := GroupText{Scene: w.toScene()}
	lines, err := s.linesOf(ctx, w)
	if err != nil {
		return k, err
	}
	head := w.Title
	if !strings.Contains(head, w.Where) {
		head = w.Where + "：" + head
	}
	lines = append([]string{"【" + w.Sort + "】" + head}, lines...)
	if s.OnPaper {
		k.Text = strings.Join(lines, "\n")
		return k, nil
	}
	if s.InBrowser {
		k.Link = s.pageAddress(k.Scene)
	} else if k.Link, err = s.Platform.URLLink(ctx, page, "scene="+k.Scene); err != nil {
		slog.WarnContext(ctx, "the platform makes no link; the office's own stands in", "error", err)
		if s.Public != "" {
			k.Link = s.pageAddress(k.Scene)
		}
	}
	if k.Link != "" {
		lines = append(lines, "点击打开："+k.Link)
	}
	k.Text = strings.Join(lines, "\n")
	return k, nil
}

// linesOf says by when and how to take part: on paper alone until there is a mini-program.
func (s *Service) linesOf(ctx context.Context, w DoorText) ([]string, error) {
	if !s.OnPaper || len(w.How) == 0 {
		return slices.Concat(w.Lines, w.How), nil
	}
	query := kinds[w.Kind].query
	if w.isDraft() {
		query = "SELECT area_code, publicity_days FROM notices WHERE id = ?"
	}
	t, err := s.lookUpTarget(ctx, query, w.ID)
	if err != nil {
		return nil, err
	}
	how, err := s.onPaper(ctx, w.Kind, t)
	return slices.Concat(w.Lines, how), err
}

// Poster writes what a stairwell is told, with the code that leads to it: A4.
func (s *Service) Poster(ctx context.Context, w DoorText, out io.Writer) error {
	lines, err := s.linesOf(ctx, w)
	if err != nil {
		return err
	}
	if w.Notice != nil { // a template's text has the time already
		lines = slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(w.Notice.Body, line) })
	}
	p := document.PosterText{Sort: cmp.Or(w.Sort, "通知"), Title: w.Title, Where: w.Where, Lines: lines,
		Notice: w.Notice}
	p.CodeToCome = !s.OnPaper && w.isDraft()
	if s.OnPaper || p.CodeToCome {
		return document.WritePoster(out, p)
	}
	c, err := s.drawCode(ctx, w.Title, w.toScene())
	if err != nil {
		return err
	}
	p.Code = c.Picture
	return document.WritePoster(out, p)
}
