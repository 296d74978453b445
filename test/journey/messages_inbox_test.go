package journey

import (
	"net/http"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/service/support/messages"
)

// messageState is how the inbox shows a message.
type messageState struct{ asks, isNew bool }

// wantInInbox checks the message of a kind, and that the home screen counts as the inbox does.
func (s *street) wantInInbox(token, kind string, want messageState) {
	s.T.Helper()
	inbox := s.Get(token, "/api/v1/inbox").Want(http.StatusOK)
	var found []messageState
	var unread float64
	for _, item := range inbox.Items("items") {
		message := item.(map[string]any)
		state := messageState{asks: message["asks"] == true, isNew: message["read_at"] == nil}
		if message["kind"] == kind {
			found = append(found, state)
		}
		if state.isNew {
			unread++
		}
	}
	if len(found) != 1 || found[0] != want {
		s.T.Errorf("%s is %+v, want %+v: %s", kind, found, want, inbox.Raw)
	}
	home := s.Get(token, "/api/v1/me/home").Want(http.StatusOK)
	if inbox.Number("unread") != unread || home.Number("unread") != unread {
		s.T.Errorf("%v are new; the inbox counts %v and the home screen %v", unread, inbox.At("unread"), home.At("unread"))
	}
}

func TestAnUnpaidBillAsksUntilItIsPaid(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		owner := c.owners[0]
		c.Wait(time.Second)
		c.start(nil)
		c.wantInInbox(owner, "collection", messageState{asks: true, isNew: true})

		c.promise(0, 120000).Want(http.StatusOK)
		pledge := c.ofHome(0, "pledge_id")
		if got := c.Get(owner, "/api/v1/me/home").Text("unread_messages", 0, "target_id"); got != pledge {
			t.Errorf("the message asks for %q, want the payment of pledge %s", got, pledge)
		}
		c.Post(owner, "/api/v1/inbox/read", nil).Want(http.StatusNoContent)
		c.wantInInbox(owner, "collection", messageState{asks: true})

		c.Wait(time.Second)
		c.check(c.pay(0, 120000, "")).Want(http.StatusOK)
		c.wantInInbox(owner, "collection", messageState{isNew: true}) // that the money has come is news
	})
}

func TestARequestToVoteIsReadOnceTheHomeHasVoted(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		voter, home := homeOf(s.voters(motion)[0])
		owner := s.bind("owner", home, "owner")
		apitest.Check(t, s.Voting.SendReminders(t.Context()))
		s.wantInInbox(owner, "motion_opened", messageState{asks: true, isNew: true})

		s.Put(owner, "/api/v1/motions/"+motion+"/ballots/"+voter, fields{"choice": "agree"}).Want(http.StatusOK)
		s.wantInInbox(owner, "motion_opened", messageState{})
		s.wantInInbox(owner, "binding_verified", messageState{isNew: true})
		if n := s.count("SELECT COUNT(*) FROM resident_tidings WHERE read_at IS NOT NULL"); n != 0 {
			t.Errorf("reading the inbox marked %d messages", n)
		}
	})
}

func TestARequestToSignIsReadOnceSheHasSigned(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		l.votes(l.plan, l.owners, func(motion apitest.Answer) {
			l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(http.StatusNoContent)
		})
		l.Wait(time.Second)
		l.wantInInbox(l.owners[0], "lift_sign", messageState{asks: true, isNew: true})
		l.signOnPhone(0)
		l.wantInInbox(l.owners[0], "lift_sign", messageState{})
		l.wantInInbox(l.owners[1], "lift_sign", messageState{asks: true, isNew: true})
	})
}

func TestAnAnswerToHerStaysBesideLaterNewsAndIsReadOnlyIfItAsked(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homeIn(s.estates["临江花园"]), "owner")
		resident := s.column("SELECT resident_id FROM bindings")
		for _, kind := range []string{"roll_report", "roll_check"} {
			s.Wait(time.Second)
			n := messages.Notification{Kind: kind, AboutType: "motion", AboutID: "m1", Text: "请看", Asks: kind == "roll_check"}
			apitest.Check(t, store.Tx(t.Context(), s.DB, func(tx *gorm.DB) error {
				return messages.Send(tx, resident, n, s.Now())
			}))
		}
		s.wantInInbox(owner, "roll_check", messageState{asks: true, isNew: true})
		apitest.Check(t, store.Tx(t.Context(), s.DB, func(tx *gorm.DB) error {
			return messages.MarkAnswered(tx, resident[0], "motion", "m1")
		}))
		s.wantInInbox(owner, "roll_check", messageState{})
		s.wantInInbox(owner, "roll_report", messageState{isNew: true})
	})
}

func TestAPushWithoutAPageNamesItsMessage(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		noon(h)
		h.Messages.Templates = map[string]messages.Template{"notice": noticeTemplate}
		s := open(t, h)
		s.bind("listener", s.homeIn(s.estates["临江花园"]), "owner")
		h.Wechat.Grant("listener", noticeTemplate.ID, 1)
		notice := s.publicity("临江花园", nil)
		apitest.Check(t, h.Notices.Deliver(t.Context()))
		apitest.Check(t, h.Messages.Push(t.Context()))
		pushes := h.Wechat.Messages("listener")
		if want := "pages/inbox/index?about=" + notice + "&kind=notice"; len(pushes) != 1 || pushes[0].Page != want {
			t.Errorf("the pushes are %+v, want one to %s", pushes, want)
		}
	})
}

func TestWhatSheCameForIsOfferedOnlyWhileItRuns(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		notice := s.publicity("临江花园", nil)
		_, home := homeOf(s.voters(motion)[0])
		owner := s.bind("owner", home, "owner")
		want := func(cameFor string, runs bool) {
			t.Helper()
			s.exec("UPDATE bindings SET came_for = ?", cameFor)
			if got := s.Get(owner, "/api/v1/me/home").At("homes", 0, "came_for_runs") == true; got != runs {
				t.Errorf("came_for_runs of %q is %t", cameFor, got)
			}
		}
		want("", false)
		want("motion:"+motion, true)
		want("scene:n:"+notice, true)
		s.endPublicity(notice)
		want("scene:n:"+notice, false)
		s.Post(s.clerk, staffMotion(motion)+"/cancel", fields{"reason": "方案要改"}).Want(http.StatusOK)
		want("motion:"+motion, false)
	})
}
