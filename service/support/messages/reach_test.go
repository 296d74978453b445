package messages_test

import (
	"testing"
	"time"

	"gongdi/internal/wechat"
	"gongdi/service/support/messages"
)

func TestANoticeLeavesTheLastConsentToAReminderOrAnAnswer(t *testing.T) {
	for notice, awaited := range map[string]string{
		messages.KindVoteNotice: "motion_opened", "notice": "motion_closing_48h", "work_day": "answer_decided",
	} {
		t.Run(notice, func(t *testing.T) {
			eachDesk(t, 3, func(d *desk) {
				d.allow("r0", "a", "accept")
				d.allow("r1", "a", "accept")
				d.allow("r1", "b", "accept")
				d.tell(messages.Notification{Kind: notice}, "r0", "r1", "r2")
				d.push(0, 1, 0)
				d.tell(messages.Notification{Kind: awaited}, "r0", "r1", "r2")
				d.push(1, 2, 1)
			})
		})
	}
}

func TestANoticeTakesTheLastConsentIfItIsUrgentOrSharesNoTemplate(t *testing.T) {
	eachDesk(t, 1, func(d *desk) {
		d.allow("r0", "a", "accept")
		d.tell(messages.Notification{Kind: "notice", Urgent: true}, "r0")
		d.push(1)

		d.Templates["notice"] = d.Templates["*"]
		d.Templates["*"] = messages.Template{ID: "of-the-rest"}
		d.must(d.RecordConsents(d.t.Context(), "r0", "b", map[string]string{"notice": "accept"}))
		d.tell(messages.Notification{Kind: "notice"}, "r0")
		d.push(2)
	})
}

func TestAHouseholdCountsUnderTheFirstWayThatReachedIt(t *testing.T) {
	eachDesk(t, 4, func(d *desk) {
		n := messages.Notification{Kind: "notice", AboutID: "n", Urgent: true}
		d.allow("r0", "a", "accept")
		d.allow("r1", "a", "accept")
		d.allow("r2", "a", "ban")
		d.tell(n, "r3") // an earlier version's
		d.wait(time.Minute)
		d.tell(n, "r0", "r1", "r2")
		home := func(texted bool, residents ...string) messages.Household {
			return messages.Household{AboutID: "n", Residents: residents, Texted: texted}
		}
		mailing := messages.Mailing{Kinds: []string{"notice"}, Since: d.now(), Households: []messages.Household{
			home(true, "r0", "r2"), home(false, "r1"), home(false, "r2"), home(true, "r2"), home(true),
			home(false, "r3"), home(false),
		}}
		want := func(when string, s *messages.Service, byWechat int) {
			got, err := s.CountByChannel(d.DB.Read(d.t.Context()), mailing)
			d.must(err)
			split := map[int]messages.ChannelCounts{
				0: {SMS: 3, InboxOnly: 2, NotReached: 2},
				1: {Wechat: 1, SMS: 2, InboxOnly: 2, NotReached: 2},
				2: {Wechat: 2, SMS: 2, InboxOnly: 1, NotReached: 2},
			}[byWechat]
			if got != split {
				d.t.Errorf("%s: %+v, want %+v", when, got, split)
			}
		}
		want("queued", d.Service, 2)
		d.tell(messages.Notification{Kind: "work_day", AboutID: "n"}, "r0", "r1", "r2")
		mailing.Kinds = []string{"work_day"}
		want("queued, and not to take the last consent", d.Service, 0)
		mailing.Kinds = []string{"notice"}
		want("without templates", &messages.Service{AppID: d.AppID}, 0)
		want("without accounts of the mini-program", &messages.Service{AppID: "other", Templates: d.Templates}, 0)
		d.post.instead = func(n wechat.SubscribeMessage) error { return map[string]error{"o1": wechat.ErrNoGrant}[n.To] }
		d.push(1, 0, 0)
		want("one sent, one refused", d.Service, 1)
	})
}
