package resident

import (
	"context"
	"slices"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
)

const mostCurrentNotices = 200

// currentNotices holds the number of notices that still apply, and the first few for the home screen.
type currentNotices struct {
	Total int64           `json:"total" doc:"the number of current notices, as GET /notices?period=current counts them"`
	Items []currentNotice `json:"items" doc:"the first few current notices that are in neither waiting nor running"`
}

type currentNotice struct {
	ID          string    `json:"id"`
	Title       string    `json:"title"`
	Issuer      string    `json:"issuer,omitempty" doc:"the office in whose name the notice was published"`
	PublishedAt time.Time `json:"published_at"`

	From  *time.Time `json:"from,omitempty" doc:"the start time of the works, outage or meeting that the notice announces"`
	Until *time.Time `json:"until,omitempty"`
}

// addNotices adds the current notices to the home screen: publicity notices (公示) and unread urgent notices as tasks,
// and the first few others by title. The publicity of a vote's result is never a task, and has no row while the result
// has one.
func (h *handlers) addNotices(ctx context.Context, r homeReader, body *homeBody) error {
	all, total, err := h.Notices.ListCurrent(ctx, r.Audiences, mostCurrentNotices)
	if err != nil {
		return err
	}
	ids := make([]string, 0, len(all))
	for _, n := range all {
		body.currentNoticeIDs = append(body.currentNoticeIDs, n.ID)
		if n.Urgent || n.Kind == model.Publicity {
			ids = append(ids, n.ID)
		}
	}
	read, err := h.Notices.ListReadIDs(ctx, r.caller, ids)
	if err != nil {
		return err
	}
	var others []model.Notice
	for _, n := range all {
		task := newNoticeTask(&n)
		switch {
		case n.IsResult():
			isShown := slices.ContainsFunc(body.Results, func(v finishedVote) bool { return v.ID == n.AboutID })
			if !isShown && len(others) < mostNotices {
				others = append(others, n)
			}
		case !slices.Contains(read, n.ID) && (n.Urgent || n.Kind == model.Publicity):
			body.Waiting = append(body.Waiting, task)
		case n.Kind == model.Publicity:
			task.Urgent = false
			body.Running = append(body.Running, task)
		case len(others) < mostNotices:
			others = append(others, n)
		}
	}
	if err := h.Voting.MarkNoticeTitles(ctx, others); err != nil {
		return err
	}
	body.Notices.Total = total
	body.Notices.Items = slicex.Map(others, newCurrentNotice)
	return nil
}

// addPostedNotices adds to the home screen the titles of the current notices for homes whose binding (绑定) the resident
// has requested but staff have not approved.
func (h *handlers) addPostedNotices(ctx context.Context, r homeReader, body *homeBody) error {
	posted, _, err := h.Notices.ListCurrent(ctx, r.Walls, mostCurrentNotices)
	if err != nil {
		return err
	}
	posted = slices.DeleteFunc(posted, func(n model.Notice) bool { return slices.Contains(body.currentNoticeIDs, n.ID) })
	if err := h.Voting.MarkNoticeTitles(ctx, posted); err != nil {
		return err
	}
	body.PostedNotices = slicex.Map(posted, newCurrentNotice)
	return nil
}

func newCurrentNotice(n model.Notice) currentNotice {
	return currentNotice{ID: n.ID, Title: n.Title, Issuer: n.Issuer, PublishedAt: *n.PublishedAt,
		From: n.HappensFrom, Until: n.HappeningEnd()}
}

func newNoticeTask(n *model.Notice) taskBody {
	return taskBody{Type: "notice", ID: n.ID, Do: "read", Title: n.Title, Urgent: n.Urgent,
		EndsAt: findEndOfDay(n.EndsOn)}
}
