package sms_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	provider "gongdi/internal/sms"
	"gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/sms"
	"gongdi/service/system"
)

// fixture is a server whose SMS clock stands at 10:00 in Shanghai.
type fixture struct {
	*apitest.App
	now      time.Time
	config   sms.Config
	off      bool
	verdict  sms.Verdict
	clerk    string
	runs     int
	underWay func() // runs once, when the next request arrives
}

func each(t *testing.T, test func(t *testing.T, f *fixture)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) { test(t, newFixture(h)) })
}

func newFixture(h *apitest.App) *fixture {
	f := &fixture{App: h, now: time.Date(2027, 3, 1, 10, 0, 0, 0, quantity.Shanghai),
		config: sms.Config{Account: standin.Account, DailyLimit: 1000}}
	h.SMS.AnyHour, h.SMS.Clock = false, func() time.Time { return f.now }
	h.SMS.ReadConfig = func(*gorm.DB) (sms.Config, bool, error) { return f.config, !f.off, nil }
	h.SMS.Check = func(*gorm.DB, *sms.Run, []sms.Message) (sms.Verdict, error) { return f.verdict, nil }
	h.Texts = standin.New(h.SMS.Clock)
	h.Texts.Approve("1", "第{1}次通知")
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if hook := f.underWay; hook != nil {
			f.underWay = nil
			hook()
		}
		h.Texts.ServeHTTP(w, r)
	}))
	h.T.Cleanup(web.Close)
	var err error
	h.SMS.Client, err = provider.NewLocal(web.URL)
	apitest.Check(h.T, err)
	h.Staff(model.RoleStreet, apitest.Street)
	apitest.Check(h.T, f.read().Raw("SELECT id FROM staff").Scan(&f.clerk).Error)
	return f
}

func (f *fixture) read() *gorm.DB { return f.DB.Read(f.T.Context()) }

func phone(i int) string { return fmt.Sprint(19900000000 + i) }

func phones(first, n int) (numbers []string) {
	for i := range n {
		numbers = append(numbers, phone(first+i))
	}
	return numbers
}

func (f *fixture) enqueue(numbers ...string) string { return f.enqueueIn(apitest.Street, numbers) }

func (f *fixture) enqueueIn(street string, numbers []string) string {
	f.runs++
	run := sms.Run{MotionID: store.NewID(), Street: street, TemplateID: "1", Params: []string{fmt.Sprint(f.runs)},
		Text: "【" + f.config.SignName + "】通知", ExpiresAt: f.now.Add(72 * time.Hour), CreatedBy: f.clerk}
	apitest.Check(f.T, store.Tx(f.T.Context(), f.DB, func(tx *gorm.DB) error {
		_, err := f.SMS.Enqueue(tx, &run, numbers)
		return err
	}))
	return run.ID
}

func (f *fixture) apply(change func(*gorm.DB, string) error, run string) error {
	return store.Tx(f.T.Context(), f.DB, func(tx *gorm.DB) error { return change(tx, run) })
}

func (f *fixture) send(after time.Duration) {
	f.T.Helper()
	f.now = f.now.Add(after)
	apitest.Check(f.T, f.SMS.SendDue(f.T.Context()))
}

func (f *fixture) pull(after time.Duration) {
	f.T.Helper()
	f.now = f.now.Add(after)
	apitest.Check(f.T, f.SMS.PullReceipts(f.T.Context()))
}

func (f *fixture) want(id string, state sms.RunState, cause sms.Cause, counts sms.Counts) {
	f.T.Helper()
	run, err := sms.FindRun(f.read(), id)
	apitest.Check(f.T, err)
	if run.State != state || run.Cause != cause || run.Counts != counts {
		f.T.Fatalf("%s (%s %s) %+v, want %s (%s) %+v", run.State, run.Cause, run.Code, run.Counts, state, cause, counts)
	}
}

func (f *fixture) wantSent(n int) {
	f.T.Helper()
	if got := len(f.Texts.Sent()); got != n {
		f.T.Fatalf("the provider has %d messages, want %d", got, n)
	}
}

// wantTold wants exactly one message about a cause in the clerk's inbox.
func (f *fixture) wantTold(cause sms.Cause) {
	f.T.Helper()
	var inbox []model.InboxMessage
	apitest.Check(f.T, f.read().Find(&inbox, "staff_id = ?", f.clerk).Error)
	if strings.Count(fmt.Sprint(inbox), "原因："+sms.CauseWords[cause]) != 1 {
		f.T.Fatalf("not told once of %s: %v", cause, inbox)
	}
}

// wantAlarm wants the alarm to name a cause; for an empty one, no alarm.
func (f *fixture) wantAlarm(cause sms.Cause) {
	f.T.Helper()
	active, err := f.System.NewWatch().RaiseAlarms(f.T.Context())
	apitest.Check(f.T, err)
	if text := active[system.SMSStopped]; (text == "") != (cause == "") || !strings.Contains(text, sms.CauseWords[cause]) {
		f.T.Fatalf("alarm %q, want one for %q", text, cause)
	}
}
