package doorcode

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"slices"
	"strings"

	"gongdi/model/rule/roster"
	"gongdi/service/document"
	"gongdi/service/support/county"
)

// DoorText is what a whole stairwell is told of a thing: nothing personal. Whoever
// keeps the thing words it, and sees to it that the caller may.
type DoorText struct {
	Kind, ID string // what its code leads to
	Sort     string // 表决, 公示, 问卷; empty where the title says it
	Title    string
	Where    string
	AreaCode string               // whose telephone is printed
	Issuer   string               // the office of that area unless given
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
	head := roster.MaskNumbersIn(w.Title)
	if !strings.Contains(head, w.Where) {
		head = w.Where + "：" + head
	}
	if w.Sort == "" {
		head = "【" + head + "】"
	} else {
		head = "【" + w.Sort + "】" + head
	}
	lines = append([]string{head}, lines...)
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
	t, err := s.lookUpTarget(ctx, kinds[w.Kind].query, w.ID)
	if err != nil {
		return nil, err
	}
	how, err := s.onPaper(ctx, w.Kind, t)
	return slices.Concat(w.Lines, how), err
}

// Poster writes what a stairwell is told, with the code that leads to it: A4.
func (s *Service) Poster(ctx context.Context, w DoorText, out io.Writer) error {
	p, err := s.PosterTextOf(ctx, w)
	if err != nil {
		return err
	}
	return document.WritePoster(out, p)
}

// PosterTextOf completes a text with its issuer, telephone and code.
func (s *Service) PosterTextOf(ctx context.Context, w DoorText) (p document.PosterText, _ error) {
	area, err := county.ReadArea(s.DB.Read(ctx), w.AreaCode)
	if err != nil {
		return p, err
	}
	p = document.PosterText{Sort: w.Sort, Title: roster.MaskNumbersIn(w.Title), Where: w.Where, Notice: w.Notice,
		Issuer: cmp.Or(w.Issuer, area.Office()), CodeToCome: !s.OnPaper && w.isDraft()}
	if w.Notice == nil {
		p.Lines, err = s.linesOf(ctx, w)
		if err != nil || s.OnPaper { // those lines name the telephone
			return p, err
		}
	}
	p.Telephone, err = s.Telephone(ctx, w.AreaCode)
	if err != nil || s.OnPaper || p.CodeToCome {
		return p, err
	}
	c, err := s.drawCode(ctx, w.Title, w.toScene())
	if err != nil {
		return p, err
	}
	p.Code = c.Picture
	return p, nil
}
