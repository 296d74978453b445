package notices

import (
	"context"

	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/doorcode"
	"gongdi/service/messages"
	"gongdi/service/registry"
)

// DoorText is what a stairwell is told of a notice. It refuses with
// ErrNotPublished for a draft and for one that was withdrawn.
func (s *Service) DoorText(ctx context.Context, n *model.Notice) (doorcode.DoorText, error) {
	if n.Stage != model.NoticePublished {
		return doorcode.DoorText{}, ErrNotPublished
	}
	return s.doorTextOf(ctx, n)
}

// PreviewText is the DoorText that a draft would have if it were published now. It refuses with
// ErrNotDraft.
func (s *Service) PreviewText(ctx context.Context, draft *model.Notice) (doorcode.DoorText, error) {
	if err := refuseUnlessDraft(draft); err != nil {
		return doorcode.DoorText{}, err
	}
	n := *draft
	if err := beginPeriod(s.DB.Read(ctx), &n, s.Now()); err != nil {
		return doorcode.DoorText{}, err
	}
	return s.doorTextOf(ctx, &n)
}

func (s *Service) doorTextOf(ctx context.Context, n *model.Notice) (doorcode.DoorText, error) {
	w := doorcode.DoorText{Kind: "notice", ID: n.ID, Sort: KindWords[n.Kind], Title: n.Title, Where: n.AudienceLabel}
	issuer, err := s.findIssuer(s.DB.Read(ctx), n)
	if err != nil {
		return w, err
	}
	w.Notice = &document.NoticeText{Body: n.Body, Attachments: len(n.Files.IDs()), Issuer: issuer,
		IssuedOn: n.BeginsOn, Draft: n.Stage == model.NoticeDraft, Reference: n.Reference}
	if n.HappensFrom != nil {
		w.Lines = append(w.Lines, formatHappening(n))
	}
	if n.EndsOn != "" {
		if n.StatusAt(s.Now()) == model.NoticeHasEnded {
			w.Lines = append(w.Lines, "公示期已于"+n.EndsOn.Words()+"届满。")
		} else {
			w.Lines = append(w.Lines, "公示期到"+n.EndsOn.Until(n.EndsProvisional)+"为止，含当日。")
			if n.EndsProvisional {
				w.Lines = append(w.Lines, "国务院办公厅公布该年节假日安排后，如有调整另行告知。")
			}
			w.Lines = append(w.Lines, "对内容有异议的，请在公示期内书面提出。")
		}
	}
	w.How = []string{"请各户打开查看，看后点“已知晓”。"}
	return w, nil
}

// formatHappening says when works, an outage or a meeting take place. The notice must have a start.
func formatHappening(n *model.Notice) string {
	start := "时间：" + messages.FormatInstant(*n.HappensFrom)
	if end := n.HappeningEnd(); end != nil {
		return start + "至" + messages.FormatInstant(*end)
	}
	return start + "起"
}

// ToRemind lists the households that have neither read a running notice nor
// been told of it, in walking order, as far as the caller may see.
func (s *Service) ToRemind(ctx context.Context, caller model.Caller, n *model.Notice,
	q registry.DoorFilter) ([]document.Reminder, int64, error) {
	if n.StatusAt(s.Now()) != model.NoticeIsPublished {
		return nil, 0, nil
	}
	q.Pending = true
	homes, total, err := s.ReadersOf(ctx, caller, n, q)
	if err != nil {
		return nil, 0, err
	}
	rows := make([]document.Reminder, 0, len(homes))
	for _, h := range homes {
		rows = append(rows, document.Reminder{Estate: h.Estate, Building: h.Building, Unit: h.Unit, Homes: h.Label})
	}
	return rows, total, nil
}
