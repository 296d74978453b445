package notices_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/doorcode"
	"gongdi/service/notices"
)

func TestAnOutageSaysItsTimeOnceAndInvitesNoObjections(t *testing.T) {
	each(t, func(t *testing.T, c *committee) {
		from := day("2026-09-25")
		for length, want := range map[time.Duration]string{
			0:                "时间：2026年9月25日 09:00起",
			40 * time.Second: "时间：2026年9月25日 09:00起",
			time.Minute:      "时间：2026年9月25日 09:00至2026年9月25日 09:01",
			24 * time.Hour:   "时间：2026年9月25日 09:00至2026年9月26日 09:00",
		} {
			until := from.Add(length)
			n := c.shown(func(d *notices.Draft) {
				d.Kind = model.OutageNotice
				d.Title = "停水"
				d.PublicityDays = 0
				d.From = &from
				d.Until = &until
			})
			text, err := c.DoorText(t.Context(), n)
			c.must(err)
			if !slices.Equal(text.Lines, []string{want}) {
				t.Errorf("%s: the poster says %q, want %q", length, text.Lines, want)
			}
			var sent string
			c.must(c.DB.Read(t.Context()).Raw("SELECT text FROM broadcasts WHERE notice_id = ?", n.ID).Scan(&sent).Error)
			if sent != "请看新的停水停电通知：停水\n"+want {
				t.Errorf("%s: the phone is sent %q", length, sent)
			}
		}
	})
}

func TestWithoutPhonesOnlyAPublicityInvitesObjections(t *testing.T) {
	each(t, func(t *testing.T, c *committee) {
		codes := &doorcode.Service{DB: c.DB, OnPaper: true,
			Hooks: doorcode.Hooks{Telephone: noTelephone, MaskQuote: c.MaskQuote}}
		for kind, days := range map[model.NoticeKind]int{model.Publicity: 7, model.OutageNotice: 0, model.Announcement: 0} {
			text, err := c.DoorText(t.Context(), c.shown(func(d *notices.Draft) {
				d.Kind = kind
				d.Title = "标题"
				d.PublicityDays = days
			}))
			c.must(err)
			kit, err := codes.BuildGroupText(t.Context(), text)
			c.must(err)
			if strings.Contains(kit.Text, "公示期内可以提出书面异议") != (days > 0) {
				t.Errorf("%s: %s", kind, kit.Text)
			}
		}
	})
}

func noTelephone(context.Context, string) (string, error) { return "", nil }

func TestATemplatesBlankIsNotPublished(t *testing.T) {
	each(t, func(t *testing.T, c *committee) {
		shown := c.shown(func(d *notices.Draft) { d.Body = "【注意】请填写登记表" })
		for _, edit := range []notices.Revision{
			{Title: "【请选择：发布范围】停水通知", Body: "正文"},
			{Title: "停水通知", Body: "因【请填写：停水原因】停水"},
		} {
			n, err := c.Write(t.Context(), writer, draft(func(d *notices.Draft) {
				d.Title = edit.Title
				d.Body = edit.Body
			}))
			c.must(err)
			_, published := c.Publish(t.Context(), writer, n.ID, nil)
			_, revised := c.Revise(t.Context(), writer, shown.ID, edit)
			for _, err := range []error{published, revised} {
				var f *fault.Error
				if !errors.As(err, &f) || f.Code != "invalid_request" {
					t.Errorf("%s %s: %v", edit.Title, edit.Body, err)
				}
			}
		}
	})
}
