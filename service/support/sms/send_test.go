package sms_test

import (
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/fault"
	"gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/sms"
)

func TestNothingIsSentAtNightOrBeyondANumbersLimit(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		f.enqueue(phone(1))
		f.enqueue(phone(1))
		f.send(0)
		third := f.enqueue(phone(1), phone(2))
		f.send(11*time.Hour - time.Minute)
		f.want(third, sms.Running, sms.NumberLimit, sms.Counts{Queued: 1, Accepted: 1, Parts: 1})
		late := f.enqueue(phone(3))
		f.send(time.Minute)
		f.send(11*time.Hour - time.Minute)
		f.want(late, sms.Running, sms.Night, sms.Counts{Queued: 1})
		if err := f.SMS.SendTest(t.Context(), standin.Account, phone(4), "1", nil); !errors.Is(err, sms.ErrNight) {
			t.Error(err)
		}
		f.send(time.Minute)
		f.want(third, sms.Done, "", sms.Counts{Accepted: 2, Parts: 2})
		f.wantSent(5)
	})
}

func TestReplicasShareAStreetsDailyLimit(t *testing.T) {
	each(t, func(_ *testing.T, f *fixture) { checkDailyLimit(f, f.DB, f.DB, f.DB) })
}

func TestOnAClusterReplicasShareAStreetsDailyLimit(t *testing.T) {
	nodes := dbtest.Cluster(t)
	checkDailyLimit(newFixture(apitest.Open(t, nodes[0], nil)), nodes...)
}

func checkDailyLimit(f *fixture, nodes ...*store.DB) {
	f.config.DailyLimit = 130
	for i := range 4 {
		f.enqueue(phones(i*100, 70)...)
	}
	f.enqueueIn("520523002", phones(900, 5))
	for _, total := range []int{135, 265, 285} {
		var replicas sync.WaitGroup
		for _, db := range nodes {
			replica := *f.SMS
			replica.DB = db
			replicas.Go(func() {
				if err := replica.SendDue(f.T.Context()); err != nil {
					f.T.Error(err)
				}
			})
		}
		replicas.Wait()
		f.wantSent(total)
		f.now = f.now.Add(24 * time.Hour)
	}
}

func TestAnEmptyBalanceStopsTheRunUntilItIsResumed(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		f.config.DailyLimit = 60 // refused messages do not count
		f.Texts.SetBalance(7)
		run := f.enqueue(phones(0, 60)...)
		f.send(0)
		f.Texts.SetBalance(100)
		f.send(time.Hour)
		f.want(run, sms.Stopped, sms.NoBalance, sms.Counts{Queued: 53, Accepted: 7, Parts: 7})
		f.wantTold(sms.NoBalance)
		f.wantAlarm(sms.NoBalance)
		apitest.Check(t, f.apply(f.SMS.Resume, run))
		f.send(0)
		f.want(run, sms.Done, "", sms.Counts{Accepted: 60, Parts: 60})
		f.wantSent(60)
		f.wantAlarm("")
		if !errors.Is(f.apply(f.SMS.Resume, run), sms.ErrNotStopped) || !errors.Is(f.apply(f.SMS.Cancel, run), sms.ErrEnded) {
			t.Error("a finished run can be changed")
		}
	})
}

func TestARefusalStopsTheRunAndFailsTheTestMessage(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		for cause, spoil := range map[sms.Cause]func(){
			sms.KeyRefused:      func() { f.config.SecretKey = "wrong" },
			sms.SignRefused:     func() { f.config.SignName = "别处" },
			sms.TemplateRefused: func() { f.Texts.Approve("1", "") },
			sms.Refused:         func() { f.config.Region = "ap-jinsha" },
		} {
			f.config.Account = standin.Account
			spoil()
			run := f.enqueue(phone(1))
			f.send(0)
			f.want(run, sms.Stopped, cause, sms.Counts{Queued: 1})
			f.wantTold(cause)
			f.wantAlarm(cause)
			var refusal *fault.Error
			err := f.SMS.SendTest(t.Context(), f.config.Account, phone(1), "1", []string{"0"})
			if !errors.As(err, &refusal) || !strings.Contains(refusal.Detail, sms.CauseWords[cause]) {
				t.Errorf("%s: %#v", cause, err)
			}
			apitest.Check(t, f.apply(f.SMS.Cancel, run))
			f.wantAlarm("")
		}
	})
}

func TestAnOutageCostsAtMostThreeRequests(t *testing.T) {
	each(t, func(_ *testing.T, f *fixture) {
		f.Texts.Fail(standin.Fault{Code: "RequestLimitExceeded"}, standin.Fault{Code: "Never.Seen"}, standin.Fault{})
		run := f.enqueue(phones(0, 110)...)
		f.send(0)
		f.want(run, sms.Running, sms.Unreachable, sms.Counts{Queued: 110})
		f.send(time.Minute)
		f.send(time.Minute)
		f.want(run, sms.Stopped, sms.NoAnswer, sms.Counts{Queued: 10, Unknown: 100})
		f.wantAlarm(sms.NoAnswer)
		f.send(72 * time.Hour)
		f.want(run, sms.Cancelled, sms.Expired, sms.Counts{Skipped: 10, Unknown: 100})
		f.wantTold(sms.Expired)
		f.wantAlarm("")
	})
}

func TestChangesSinceTheConfirmationAreHonoured(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		run := f.enqueue(phone(1))
		f.verdict.Wait = true
		f.send(0)
		f.want(run, sms.Running, sms.OnHold, sms.Counts{Queued: 1})
		queue, err := sms.ListMessages(f.read(), run)
		apitest.Check(t, err)
		f.verdict = sms.Verdict{Skip: map[string]sms.Cause{queue[0].ID: sms.TookPart}}
		f.send(time.Minute)
		f.want(run, sms.Done, "", sms.Counts{Skipped: 1})

		run, f.off = f.enqueue(phone(1)), true
		f.send(0)
		f.want(run, sms.Stopped, sms.SwitchedOff, sms.Counts{Queued: 1})
		f.off, f.config.SignName = false, "别处"
		f.send(time.Minute)
		f.want(run, sms.Cancelled, sms.SettingsChanged, sms.Counts{Skipped: 1})

		run = f.enqueue(phone(1))
		apitest.Check(t, f.apply(f.SMS.Stop, run))
		f.send(time.Minute)
		f.wantAlarm("")
		f.verdict.Cancel = sms.VoteChanged
		f.send(time.Minute)
		f.want(run, sms.Cancelled, sms.VoteChanged, sms.Counts{Skipped: 1})
		f.wantTold(sms.VoteChanged)
		f.wantSent(0)
	})
}

func TestARunCancelledDuringARequestQueuesNothingAgain(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		f.Texts.SetBalance(5)
		run := f.enqueue(phones(0, 60)...)
		f.underWay = func() {
			f.want(run, sms.Running, "", sms.Counts{Queued: 10, Unknown: 50}) // the claim is committed
			apitest.Check(t, f.apply(f.SMS.Cancel, run))
		}
		f.send(0)
		f.want(run, sms.Cancelled, sms.ByStaff, sms.Counts{Accepted: 5, Skipped: 55, Parts: 5})
	})
}
