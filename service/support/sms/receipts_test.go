package sms_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	provider "gongdi/internal/sms"
	"gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/service/support/sms"
)

func TestOutcomesAreKeptApartAndOutliveTheNumbers(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		f.Texts.SetPhone(phone(1), standin.Blacklisted)
		f.Texts.SetPhone(phone(2), standin.OutOfService)
		f.Texts.SetPhone(phone(3), standin.SwitchedOff)
		run := f.enqueue(append(phones(0, 4), phone(0))...)
		f.send(0)
		f.want(run, sms.Done, "", sms.Counts{Accepted: 3, Failed: 1, Parts: 3})
		f.now = f.now.Add(time.Minute)
		f.Texts.Fail(standin.Fault{Code: "UnauthorizedOperation"})
		warns := func() bool {
			return strings.Contains(fmt.Sprint(f.System.ReadStatus(t.Context())), "无法查询短信回执")
		}
		if f.SMS.PullReceipts(t.Context()) == nil || !warns() {
			t.Error("a refused request for a receipt is not reported")
		}
		if f.pull(time.Minute); warns() {
			t.Error("the warning stays")
		}
		for _, wantLength := range []int{11, 11, 0} { // the run expires after 3 days
			f.pull(11 * 24 * time.Hour)
			apitest.Check(t, f.SMS.EraseNumbers(t.Context()))
			stored, err := sms.ListMessages(f.read(), run)
			apitest.Check(t, err)
			for _, m := range stored {
				number, err := f.SMS.RevealNumber(m)
				if err != nil || len(number) != wantLength || (m.NumberHash == m.ID) != (number == "") ||
					m.PullAfter != nil || strings.Contains(fmt.Sprint(m), "19900000") {
					t.Errorf("%+v: %v", m, err)
				}
			}
		}
		f.want(run, sms.Done, "", sms.Counts{Accepted: 1, Delivered: 1, Failed: 2, Parts: 3})
	})
}

// sendOutside sends a message of which the database knows nothing.
func (f *fixture) sendOutside(number string) {
	f.SMS.Client.Send(f.T.Context(), standin.Account,
		provider.Request{Numbers: []string{number}, TemplateID: "1", Params: []string{"0"}})
}

func TestALostAnswerIsSettledOnlyByItsOwnReceipt(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		lose := func(i int, isSent bool) string {
			f.Texts.Fail(standin.Fault{Process: isSent, Code: "InternalError.Timeout"})
			defer f.send(0)
			return f.enqueue(phone(i))
		}
		unknown, delivered := sms.Counts{Unknown: 1}, sms.Counts{Delivered: 1, Parts: 1}
		f.enqueue(phone(2), phone(3))
		f.send(0)
		apitest.Check(t, f.SMS.SendTest(t.Context(), standin.Account, phone(4), "1", []string{"0"}))
		want := map[string]sms.Counts{
			lose(1, true): delivered,
			lose(2, true): delivered, lose(3, false): unknown, // beside another run's message
			lose(4, false): unknown, // beside a test message
			lose(5, false): unknown, // an hour before another system's message
		}
		sent, unsent := lose(6, true), lose(6, false) // one receipt for two
		want[sent], want[unsent] = unknown, unknown
		f.send(time.Hour)
		f.sendOutside(phone(5))
		for range 2 {
			f.pull(12 * time.Hour)
			for run, counts := range want {
				f.want(run, sms.Done, "", counts)
			}
			f.Texts.EnableLabels()
			want[sent] = delivered
		}
		f.send(0)
		f.wantSent(7)
	})
}

func TestARestoredQueueIsNotSentAgain(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		backedUpAt := f.now.Add(16 * time.Hour) // 02:00
		run, paused := f.enqueue(phone(1), phone(2)), f.enqueue(phone(3))
		apitest.Check(t, f.apply(f.SMS.Stop, paused))
		f.now = backedUpAt.Add(6 * time.Hour)
		f.sendOutside(phone(1))
		apitest.Check(t, store.Tx(t.Context(), f.DB, func(tx *gorm.DB) error { return f.SMS.CancelRestored(tx, backedUpAt) }))
		f.send(time.Hour)
		f.pull(0)
		f.want(run, sms.Cancelled, sms.Restored, sms.Counts{Delivered: 1, Unknown: 1, Parts: 1})
		f.want(paused, sms.Cancelled, sms.Restored, sms.Counts{Unknown: 1})
		f.wantSent(1)
	})
}
