// Package accountbody holds the HTTP handlers and response bodies for the inbox, log-in sessions and uploads, which
// the resident and staff APIs share.
package accountbody

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/support/messages"
)

// InboxBody is one page of the inbox messages of a resident or a member of staff.
type InboxBody struct {
	Items  []MessageBody `json:"items"`
	Total  int64         `json:"total"`
	Unread int64         `json:"unread"`
}

// MessageBody is one inbox message.
type MessageBody struct {
	ID     string       `json:"id"`
	Kind   string       `json:"kind" doc:"the kind of message; new kinds may be added, and their text says what the reader should do"`
	About  MessageAbout `json:"about"`
	Text   string       `json:"text" doc:"the text of the message; the first line says what happened and what to do now"`
	Asks   bool         `json:"asks" doc:"true if the message awaits the reader's answer, vote, signature or payment"`
	At     time.Time    `json:"at"`
	ReadAt *time.Time   `json:"read_at" doc:"when the message was read; for a resident's unopened reminder whose action is no longer pending, equal to at"`

	TargetID string `json:"target_id,omitempty" doc:"for a resident: the target_id of the step in GET /me/home that the message asks for"`
	PlaceID  string `json:"place_id,omitempty" doc:"for a resident with homes in several estates: the id of the estate, building, stairwell, home or area that the message concerns"`
}

// MessageAbout identifies the object that a message refers to, such as a motion or a notice.
type MessageAbout struct {
	Type string `json:"type" doc:"the type of object that the message is about, such as motion, notice or complaint; new types may be added"`
	ID   string `json:"id"`
}

// Inbox holds the inbox handlers that residents and staff share.
type Inbox struct{ Messages *messages.Service }

// List returns a page of the caller's messages, newest first.
func (i Inbox) List(ctx context.Context, in *struct{ api.Page }) (*api.Body[InboxBody], error) {
	inbox, err := i.Messages.InboxOf(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	body := InboxBody{Total: inbox.Total, Unread: inbox.Unread}
	for _, m := range inbox.Messages {
		body.Items = append(body.Items, MessageBody{
			ID: m.ID, Kind: m.Kind, About: MessageAbout{Type: m.AboutType, ID: m.AboutID}, Text: m.Text, Asks: m.Asks,
			At: m.At, ReadAt: m.ReadAt,
		})
	}
	return api.Answer(body), nil
}

// CheckOwner returns an error unless the message whose ID is in the request path is in the caller's inbox.
func (i Inbox) CheckOwner(ctx context.Context, caller model.Caller, param api.Params) error {
	return i.Messages.CheckOwn(ctx, caller, param("id"))
}

// MarkRead marks one of the caller's messages as read.
func (i Inbox) MarkRead(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, i.Messages.MarkRead(ctx, api.Caller(ctx), in.ID)
}

// MarkAllRead marks all of the caller's messages as read.
func (i Inbox) MarkAllRead(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, i.Messages.MarkAllRead(ctx, api.Caller(ctx))
}
