package cmd

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/robot/robottest"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/system"
)

// watched is an installation of two replicas with a group robot.
type watched struct {
	*apitest.App
	robottest.Group
	now      time.Time
	replicas []*app
	watches  []*system.Watch
	folder   string
}

func newWatched(t *testing.T, address string) *watched {
	root, _ := install(t, "development")
	w := &watched{now: time.Date(2027, 3, 1, 1, 0, 0, 0, time.UTC), folder: filepath.Join(root, "nightly")}
	platform := standin.New(standin.Config{AppID: "wx", Secret: "secret", Now: time.Now})
	t.Cleanup(platform.Close)
	serve := func(h http.Handler) string {
		web := httptest.NewServer(h)
		t.Cleanup(web.Close)
		return web.URL
	}
	for name, value := range map[string]string{"DATABASE": address, "ALARM_SECRET": robottest.Secret,
		"ALARM_WEBHOOK": serve(&w.Group) + robottest.DingTalk, "WECHAT_BASE_URL": serve(platform), "WECHAT_APPID": "wx",
		"WECHAT_SECRET": "secret", "RATE_LIMIT": "0"} {
		t.Setenv("GONGDI_"+name, value)
	}
	for range 2 {
		h := openTestApp(t, func() time.Time { return w.now })
		w.replicas, w.watches = append(w.replicas, h), append(w.watches, h.System.NewWatch())
	}
	w.App = &apitest.App{Server: w.replicas[0].Server, T: t, URL: serve(w.replicas[0].API.Handler()), Wechat: platform}
	return w
}

// isOfThisDisk reports whether an alarm is about the disk that the test runs on, which may well be full.
func isOfThisDisk(text string) bool { return strings.Contains(text, "磁盘将满") }

// wantSent has both replicas look at once, and wants one message for each of some words.
func (w *watched) wantSent(after time.Duration, words ...string) {
	w.T.Helper()
	w.now = w.now.Add(after)
	var replicas sync.WaitGroup
	for _, watch := range w.watches {
		replicas.Go(func() {
			if _, err := watch.RaiseAlarms(w.T.Context()); err != nil && !w.Busy.Load() {
				w.T.Error(err)
			}
		})
	}
	replicas.Wait()
	sent := slices.DeleteFunc(w.Drain(), isOfThisDisk)
	if len(sent) != len(words) || slices.ContainsFunc(words, func(word string) bool {
		return !strings.Contains(strings.Join(sent, ""), word)
	}) {
		w.T.Fatalf("sent %q, want %q", sent, words)
	}
}

func (w *watched) countInbox(token string) (n int) {
	for _, m := range w.Get(token, ofStaff+"inbox").Items("items") {
		if !isOfThisDisk(m.(map[string]any)["text"].(string)) {
			n++
		}
	}
	return n
}

func TestEachCauseIsToldOnceADayByOneReplica(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		w := newWatched(t, address)
		w.wantSent(0) // before the setup
		admin, clerk := w.Staff(model.RoleAdmin, "520523"), w.Staff(model.RoleStreet, apitest.Street)
		other := w.Staff(model.RoleAdmin, apitest.Street)
		w.Post(admin, ofStaff+"areas", map[string]any{"code": "520523002", "name": "岩孔镇"}).Want(201)
		w.Put(admin, ofStaff+"system/backup-settings", system.BackupChoice{Folder: w.folder, Passphrase: sheetPassphrase}).Want(204)
		apitest.Check(t, w.System.Backups.RunDue(t.Context()))
		end := w.now.Add(21*24*time.Hour + time.Second)
		w.replicas[1].System.Certificate = func() (time.Time, error) { return end, nil }
		w.wantSent(0)
		w.wantSent(time.Second, "证书将于 2027年3月22日")

		apitest.Check(t, errors.Join(os.RemoveAll(w.folder), os.WriteFile(w.folder, nil, 0o600)))
		w.Post(admin, ofStaff+"system/backups", nil).Want(204)
		if w.System.Backups.RunDue(t.Context()) == nil {
			t.Fatal("the backup succeeded")
		}
		w.Busy.Store(true)
		w.wantSent(0)
		w.Post(admin, ofStaff+"system/robot-test", nil).Code(409, "robot_failed")
		status := string(w.Get(admin, ofStaff+"system/status").Raw)
		if !strings.Contains(status, "错误码 45009") || strings.Contains(status, "robot-key") {
			t.Error(status)
		}
		if a, c, o := w.countInbox(admin), w.countInbox(clerk), w.countInbox(other); a != 3 || c+o != 0 {
			t.Errorf("the administrator has %d messages, the clerk %d, one street's administrator %d", a, c, o)
		}
		if w.Get(clerk, ofStaff+"system/backup-warning").Want(200).Text("warning") == "" {
			t.Error("one street of two is not warned")
		}
		w.Get("", "/readyz").Want(200)
		w.Busy.Store(false)
		w.wantSent(10 * time.Minute)
		w.wantSent(time.Minute, "备份失败：备份目录无法写入", "文件已丢失")
		w.wantSent(24*time.Hour - 11*time.Minute - time.Second)
		w.wantSent(3*time.Hour, "证书", "备份失败", "已 27 小时未完成备份")

		end, w.now = end.AddDate(1, 0, 0), w.now.AddDate(0, 0, 2)
		apitest.Check(t, os.Remove(w.folder))
		apitest.Check(t, w.System.Backups.RunDue(t.Context()))
		w.wantSent(0)

		// The secret was reset, and the cached token still works.
		fault := strings.NewReader(`{"path":"/sns/jscode2session","errcode":40125,"times":1}`)
		_, err := http.Post(os.Getenv("GONGDI_WECHAT_BASE_URL")+"/_standin/faults", "application/json", fault)
		apitest.Check(t, err)
		w.Post("", "/api/v1/auth/wechat", map[string]any{"code": w.Wechat.LoginCode("somebody")}).Want(503)
		w.wantSent(0)
		w.wantSent(time.Minute, "40125")
		w.Resident("somebody")
		if active, err := w.watches[0].RaiseAlarms(t.Context()); err != nil || active[system.WechatRefusal] != "" {
			t.Errorf("after a log-in: %v, %v", active, err)
		}
	})
}

func TestTheRobotIsToldWithoutADatabase(t *testing.T) {
	w := newWatched(t, dbtest.SQLiteAddress(t))
	apitest.Check(t, w.replicas[0].db.Close())
	for range 6 {
		if active, err := w.watches[0].RaiseAlarms(t.Context()); err == nil || active[system.CheckFailed] == "" {
			t.Fatalf("%v, %v", active, err)
		}
	}
	if sent := w.Drain(); len(sent) != 1 || !strings.Contains(sent[0], "自检无法完成") {
		t.Errorf("%q", sent)
	}
	start := system.NewStartAlarm(w.System.Robot, w.now)
	for i, minutes := range []time.Duration{4, 5, 24*60 + 4, 24*60 + 5} {
		start.RaiseIfDue(t.Context(), w.now.Add(minutes*time.Minute))
		if sent := w.Drain(); len(sent) != i%2 {
			t.Errorf("after waiting %d minutes to start: %q", minutes, sent)
		}
	}
}

func TestMissingHolidaysAreAnAlarmFromDecemberUntilTheyAreImported(t *testing.T) {
	w := newWatched(t, dbtest.SQLiteAddress(t))
	w.now = time.Date(2090, 11, 30, 23, 59, 59, 0, quantity.Shanghai) // no library knows these years
	admin := w.Staff(model.RoleAdmin, "520523")
	importYear := func(year int) {
		notice := fmt.Sprintf(`{"year":%d,"days":[{"name":"元旦","date":"%[1]d-01-01","isOffDay":true}]}`, year)
		w.Post(admin, ofStaff+"calendar/notices", map[string]any{"text": notice}).Want(200)
	}
	wantMissing := func(when, years string) {
		t.Helper()
		active, err := w.watches[0].RaiseAlarms(t.Context())
		apitest.Check(t, err)
		text := active[system.HolidaysMissing]
		if (text == "") != (years == "") || text != "" && !strings.HasPrefix(text, "尚未导入 "+years+" 年") {
			t.Errorf("%s: alarm %q, want one for %q", when, text, years)
		}
		status := string(w.Get(admin, ofStaff+"system/status").Want(200).Raw)
		if strings.Contains(status, `"item":"holidays","level":"warning","summary":"`+text) != (years != "") {
			t.Errorf("%s: %s", when, status)
		}
	}
	wantMissing("without this year", "2090")
	const whatToDo = "“系统状态 → 节假日安排”中点“导入”"
	if sent := strings.Join(w.Drain(), ""); strings.Count(sent, whatToDo) != 1 {
		t.Errorf("the robot has %q", sent)
	}
	if inbox := string(w.Get(admin, ofStaff+"inbox").Raw); !strings.Contains(inbox, whatToDo) {
		t.Errorf("the administrator has %s", inbox)
	}
	importYear(2090)
	wantMissing("in the last second of November", "")
	w.now = w.now.Add(time.Second)
	wantMissing("on 1 December in Shanghai", "2091")
	importYear(2091)
	wantMissing("after the import", "")
}
