package journey

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/sms"
)

// Two replicas send 1,000 messages. One is killed after the provider has carried out its request, the other before.
func TestNoSMSIsSentTwiceWhenReplicasAreKilled(t *testing.T) {
	t.Parallel()
	dbtest.SkipUnlessLong(t)
	binary := programPath(t)
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		db, err := store.Open(t.Context(), address)
		apitest.Check(t, err)
		t.Cleanup(func() { apitest.Check(t, db.Close()) })
		h := apitest.OpenAtPresent(t, db)
		confirm := prepareThousandSMS(h)

		var replicas []*program
		var sending, total atomic.Int32
		start := func(killAt int32, isCarriedOut bool) {
			var requests atomic.Int32
			started := make(chan *program, 1)
			web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Header.Get("X-TC-Action") == "SendSms" {
					total.Add(1)
					switch requests.Add(1) {
					case 1: // wait for the other, so that they compete
						for sending.Add(1); sending.Load() < 2 && t.Context().Err() == nil; {
							time.Sleep(10 * time.Millisecond)
						}
					case killAt:
						if isCarriedOut {
							h.Texts.ServeHTTP(httptest.NewRecorder(), r)
						}
						if err := (<-started).cmd.Process.Kill(); err != nil {
							t.Error(err)
						}
						return
					}
				}
				h.Texts.ServeHTTP(w, r)
			}))
			t.Cleanup(web.Close)
			listen := findFreeAddress(t)
			p := startProgram(t, t.TempDir(), []string{"GONGDI_LISTEN=" + listen, "GONGDI_DATABASE=" + address,
				"GONGDI_DATA_KEY_FILE=" + h.KeyFile, "GONGDI_LOG_LEVEL=debug", "GONGDI_SMS_BASE_URL=" + web.URL,
				"GONGDI_SMS_ANY_HOUR=true"}, binary, "serve")
			started <- p
			p.awaitStatus("http://"+listen+"/readyz", http.StatusOK)
			replicas = append(replicas, p)
		}
		start(5, true)
		start(7, false)
		id := confirm()
		readRun := func() *sms.Run {
			run, err := sms.FindRun(db.Read(t.Context()), id)
			apitest.Check(t, err)
			return run
		}
		for _, p := range replicas {
			p.await("the kill", p.hasExited)
		}
		if c := readRun().Counts; c.Queued != 400 || c.Unknown != 100 {
			t.Errorf("after the kills: %+v", c)
		}
		start(0, false)
		start(0, false)
		replicas[3].await("the end of the run", func() bool { return readRun().State == sms.Done })
		for _, p := range replicas {
			p.terminate()
			if log := p.readOutput(); log == "" || strings.Contains(log, "1990777") ||
				strings.Contains(log, standin.Account.SecretKey) {
				t.Errorf("the log is empty, or has a number or the key:\n%s", log)
			}
		}

		if total.Load() != 20 { // the stand-in's limits could hide a repetition
			t.Errorf("%d requests of 50 numbers", total.Load())
		}
		h.Wait(30 * time.Minute)
		apitest.Check(t, h.SMS.PullReceipts(t.Context()))
		apitest.Check(t, h.SMS.SendDue(t.Context()))
		if c := readRun().Counts; c != (sms.Counts{Delivered: 950, Unknown: 50, Parts: 950}) {
			t.Errorf("in the end: %+v", c)
		}
		received := map[string]int{}
		for _, m := range h.Texts.Sent() {
			received[h.SMS.HashNumber(m.Number)]++
		}
		stored, err := sms.ListMessages(db.Read(t.Context()), id)
		apitest.Check(t, err)
		for _, m := range stored {
			if n := received[m.NumberHash]; n > 1 || (n == 1) != (m.State == sms.Delivered) {
				t.Errorf("a message is %s and was received %d times", m.State, n)
			}
		}
	})
}

// prepareThousandSMS switches SMS on and previews a reminder to 1,000 owners. confirm returns the run's id.
func prepareThousandSMS(h *apitest.App) (confirm func() string) {
	const setup = "/api/v1/staff/system/sms"
	admin, a := h.Staff(model.RoleAdmin, "520523"), standin.Account
	values := h.Get(admin, setup).Want(200).At("settings").(map[string]any)
	values["secret_id"], values["secret_key"] = a.SecretID, a.SecretKey
	values["app_id"], values["sign_name"], values["daily_limit"] = a.AppID, a.SignName, 5000
	values["notice"].(map[string]any)["id"], values["reminder"].(map[string]any)["id"] = "1001", "1002"
	h.Put(admin, setup, values).Want(204)
	h.Post(admin, setup+"/test", map[string]any{"phone": "19907779999"}).Want(204)
	h.Post(admin, setup+"/enable", nil).Want(204)

	list := []byte("小区名称,楼栋,单元,房号,楼层,专有部分面积,产权人,联系电话\n")
	for i := range 1000 {
		list = fmt.Appendf(list, "千户里,%d栋,1单元,%d0%d,%[2]d,80,测%[4]c,1990777%04d\n", i/50+1, i%50/5+1, i%5+1, '岀'+i, i)
	}
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
	s.estates = map[string]string{"千户里": s.Upload(s.clerk, importsPath, "list.csv", list).Want(201).Text("estates", 0, "id")}
	path, draft := "/api/v1/staff/motions/"+s.put("千户里", nil)+"/sms", map[string]any{"kind": "reminder"}
	draft["digest"] = s.Post(s.clerk, path+"/preview", draft).Want(200).Text("digest")
	return func() string { return s.Post(s.clerk, path, draft).Want(201).Text("id") }
}
