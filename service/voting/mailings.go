package voting

import (
	"context"

	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/voting/reach"
	"gongdi/service/voting/texting"
)

// Mailings are a vote's automatic messages with the voters that they were for; nil where there are none.
type Mailings struct {
	All     *messages.Mailing // the notice and the reminders
	Pending *messages.Mailing // the same, of those who have not taken part in an open vote
	Result  *messages.Mailing // the result or the cancellation
}

// ReadMailings returns the mailings of a motion.
func (s *Service) ReadMailings(ctx context.Context, m *model.Motion) (out Mailings, _ error) {
	if m.Stage == model.StageDraft {
		return out, nil
	}
	voters, err := reach.Read(s.DB.Read(ctx), s.Vault, m, s.Now())
	if err != nil {
		return out, err
	}
	texted, err := texting.Reached(s.DB.Read(ctx), m.ID)
	if err != nil {
		return out, err
	}
	all := messages.Mailing{Kinds: append([]string{messages.KindVoteNotice}, messages.VoteReminders...),
		Since: *m.PublishedAt}
	pending, result := all, messages.Mailing{Kinds: []string{messages.KindVoteResult}, Since: all.Since}
	for i := range voters {
		v := &voters[i]
		h := messages.Household{AboutID: m.ID, Residents: v.Residents}
		result.Households = append(result.Households, h) // no SMS carries a result
		h.Texted = texted[v.ID]
		all.Households = append(all.Households, h)
		if v.Pending() {
			pending.Households = append(pending.Households, h)
		}
	}
	out.All = &all
	if m.StatusAt(s.Now()) == model.StatusOpen {
		out.Pending = &pending
	}
	if m.Stage != model.StagePublished {
		out.Result = &result
	}
	return out, nil
}
