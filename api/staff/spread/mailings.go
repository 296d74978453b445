package spread

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/voting"
)

// mailingsBody counts the households by how the automatic messages about a vote, notice or survey reached them. A count
// is absent if it does not apply, or if some of the messages may be older than the retention period. For a vote, that
// age is measured from its publication.
type mailingsBody struct {
	All     *messages.ChannelCounts `json:"all,omitempty" doc:"the households counted by the channel that reached them; for a vote, the counts are of voters and cover its notice and reminders together"`
	Pending *messages.ChannelCounts `json:"pending,omitempty" doc:"for an open vote: the same counts as in the field all, but of the voters who have not taken part"`
	Result  *messages.ChannelCounts `json:"result,omitempty" doc:"the counts for the message that announces a vote's result or cancellation"`
}

func (h *handlers) splitMotionMessages(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[mailingsBody], error) {
	mailings, err := h.Voting.ReadMailings(ctx, m)
	if err != nil {
		return nil, err
	}
	return h.splitMailings(ctx, mailings)
}

// splitOneMessage returns a handler that counts households by how the inbox message announcing a notice or survey
// reached them. The function read loads that message's recipients.
func splitOneMessage[T any](h *handlers, read func(context.Context, model.Caller, T) (*messages.Mailing, error),
) func(context.Context, T, *api.IDPath) (*api.Body[mailingsBody], error) {
	return func(ctx context.Context, thing T, _ *api.IDPath) (*api.Body[mailingsBody], error) {
		mailing, err := read(ctx, api.Caller(ctx), thing)
		if err != nil {
			return nil, err
		}
		return h.splitMailings(ctx, voting.Mailings{All: mailing})
	}
}

func (h *handlers) splitMailings(ctx context.Context, of voting.Mailings) (*api.Body[mailingsBody], error) {
	retention := h.Privacy.Retention
	var splits [3]*messages.ChannelCounts
	for i, mailing := range []*messages.Mailing{of.All, of.Pending, of.Result} {
		if mailing == nil || retention > 0 && h.Messages.Now().Sub(mailing.Since) > retention {
			continue
		}
		split, err := h.Messages.CountByChannel(h.Messages.DB.Read(ctx), *mailing)
		if err != nil {
			return nil, err
		}
		splits[i] = &split
	}
	return api.Answer(mailingsBody{All: splits[0], Pending: splits[1], Result: splits[2]}), nil
}
