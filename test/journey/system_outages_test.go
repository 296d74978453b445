package journey

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/robot"
	"gongdi/internal/robot/robottest"
	smsstandin "gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/system"
	"gongdi/service/system/phonecheck"
)

// outage is the way in which an outside service does not help.
type outage string

const (
	outageRefusal outage = "refuses" // it answers with an error code
	outageFailure outage = "fails"   // it answers with status 502, or drops the connection
	outageHang    outage = "hangs"   // it is silent until the client gives up
)

// outsideCalls has a check for each request to WeChat, the SMS provider and the group robot. Those that need an
// installation's settings are in cmd/outages_test.go.
var outsideCalls = map[string]func(*testing.T, *apitest.App, outage){
	"WeChat/access token":        checkTokenOutage,
	"WeChat/log-in":              checkLoginOutage,
	"WeChat/number of a binding": checkBindingNumberOutage,
	"WeChat/number of a check":   checkSelfCheckNumberOutage,
	"WeChat/subscribe message":   checkPushOutage,
	"WeChat/text moderation":     checkTextModerationOutage,
	"WeChat/picture moderation":  checkPictureModerationOutage,
	"WeChat/printed code":        checkPrintedCodeOutage,
	"WeChat/code of a check":     checkSelfCheckCodeOutage,
	"WeChat/link":                checkLinkOutage,
	"WeChat/templates":           checkTemplatesOutage,
	"SMS/batch":                  checkSMSBatchOutage,
	"SMS/receipts":               checkSMSReceiptsOutage,
	"SMS/test message":           checkSMSTestOutage,
	"robot/test message":         checkRobotTestOutage,
	"robot/danger":               checkDangerOutage,
	"robot/stored alarm":         checkStoredAlarmOutage,
	"robot/unstored alarm":       checkUnstoredAlarmOutage,
	"robot/missing database":     checkStartAlarmOutage,
	"robot/unwritable database":  checkWriteAlarmOutage,
}

// The checks run side by side, so that all hangs together last as long as one client's timeout.
func TestAnOutsideServiceMayRefuseFailOrHang(t *testing.T) {
	t.Parallel()
	for _, o := range []outage{outageRefusal, outageFailure, outageHang} {
		t.Run(string(o), func(t *testing.T) {
			if o == outageHang {
				dbtest.SkipUnlessLong(t)
			}
			var running sync.WaitGroup
			for name, check := range outsideCalls {
				running.Go(func() { t.Run(name, func(t *testing.T) { check(t, apitest.SQLite(t), o) }) })
			}
			running.Wait()
		})
	}
}

// breakWechat applies the outage to the next request to a path. A request that hangs is still carried out.
func (o outage) breakWechat(h *apitest.App, path string, errcode int) {
	h.T.Helper()
	fault := map[outage]standin.Fault{
		outageRefusal: {Path: path, Errcode: errcode},
		outageFailure: {Path: path, HTTP: http.StatusBadGateway},
		outageHang:    {Path: path, DelayMS: 60_000},
	}[o]
	apitest.Check(h.T, h.Wechat.Fail(fault))
}

// choose returns the first value for a refusal, and the second for no answer.
func (o outage) choose(ifRefused, otherwise string) string {
	if o == outageRefusal {
		return ifRefused
	}
	return otherwise
}

func checkLoginOutage(t *testing.T, h *apitest.App, o outage) {
	s := &street{App: h}
	o.breakWechat(h, "/sns/jscode2session", 40226)
	refused := h.Post("", "/api/v1/auth/wechat", object{"code": h.Wechat.LoginCode("newcomer")})
	wantText(t, "the error", refused.Text("code"), o.choose("wechat_user_blocked", "wechat_unavailable"))
	if n := s.count("SELECT COUNT(*) FROM residents"); n != 0 {
		t.Errorf("%d residents without a log-in", n)
	}
	h.Get(h.Resident("newcomer"), "/api/v1/me").Want(200)
}

const phoneNumberPath = "/wxa/business/getuserphonenumber"

func checkBindingNumberOutage(t *testing.T, h *apitest.App, o outage) {
	s := open(t, h)
	token := h.Resident("newcomer")
	request := object{"property_id": s.homeIn(s.estates["临江花园"]), "name": "某人", "relation": "owner",
		"privacy_version": h.Get("", "/api/v1/public/privacy").Text("version")}
	bind := func() apitest.Answer {
		request["phone_code"] = h.Wechat.PhoneCode("newcomer", "19900000001")
		return h.Post(token, "/api/v1/me/bindings", request)
	}
	o.breakWechat(h, phoneNumberPath, 40029)
	wantText(t, "the error", bind().Text("code"), o.choose("phone_code_invalid", "wechat_unavailable"))
	if n := s.count("SELECT COUNT(*) FROM bindings"); n != 0 {
		t.Errorf("%d bindings without a number", n)
	}
	bind().Want(201)
	h.Get(token, "/api/v1/me").Want(200).Has("199****0001")
}

func checkSelfCheckNumberOutage(t *testing.T, h *apitest.App, o outage) {
	issued := h.Post(h.Staff(model.RoleAdmin, apitest.Street), checkCodesPath, object{"client": "trial"}).Want(201)
	o.breakWechat(h, phoneNumberPath, 1400001)
	h.Post("", "/api/v1/public/phone-checks", phonecheck.PhoneCheckReport{Code: issued.Text("code"), Run: "phone-001",
		Revision: 1, Device: checkedPhone, PhoneCode: h.Wechat.PhoneCode("tester", "19900000001"),
	}).Code(503, "wechat_unavailable")
	reports, err := h.PhoneChecks.List(t.Context())
	if err != nil || len(reports.Checks) != 1 {
		t.Errorf("%d reports are stored: %v", len(reports.Checks), err)
	}
}

// pushNotice publishes a notice, applies the outage, and runs the job for four hours. It counts the requests
// to send, the messages on the phone, and those that the office sees as undelivered.
func pushNotice(t *testing.T, h *apitest.App, o outage, path string) (requests, arrived, undelivered int) {
	h.Messages.Templates = map[string]messages.Template{"notice": noticeTemplate}
	s := open(t, h)
	phone := s.bind("listener", s.homeIn(s.estates["临江花园"]), "owner")
	h.Wechat.Grant("listener", noticeTemplate.ID, 9)
	s.Post(phone, "/api/v1/me/subscriptions", object{"results": object{"notice": "accept"}}).Want(200)
	s.publicity("临江花园", object{"title": "停车安排"})
	apitest.Check(t, h.Notices.Deliver(t.Context()))
	o.breakWechat(h, path, 45009)
	for range 4 {
		apitest.Check(t, h.Messages.Push(t.Context()))
		h.Wait(time.Hour)
	}
	s.Get(phone, "/api/v1/inbox").Want(200).Has("停车安排")
	dead := s.Get(h.Staff(model.RoleStreet, apitest.Street), staffAPI+"messages/dead").Want(200)
	return h.Wechat.Calls(subscribeSendPath), len(h.Wechat.Messages("listener")), int(dead.Number("total"))
}

const subscribeSendPath = "/cgi-bin/message/subscribe/send"

// Without an access token nothing is sent, so even after a hang the push is tried again.
func checkTokenOutage(t *testing.T, h *apitest.App, o outage) {
	const path = "/cgi-bin/stable_token"
	requests, arrived, undelivered := pushNotice(t, h, o, path)
	if tokens := h.Wechat.Calls(path); tokens != 2 || requests != 1 || arrived != 1 || undelivered != 0 {
		t.Errorf("%d tokens, %d requests, %d messages arrived, %d undelivered", tokens, requests, arrived, undelivered)
	}
}

// A push that WeChat did not take is sent again. One that it may have taken is left to the office.
func checkPushOutage(t *testing.T, h *apitest.App, o outage) {
	requests, arrived, undelivered := pushNotice(t, h, o, subscribeSendPath)
	isRight := requests == 2 && arrived == 1 && undelivered == 0
	if o == outageHang {
		isRight = requests == 1 && undelivered == 1
	}
	if !isRight {
		t.Errorf("%d requests, %d messages arrived, %d undelivered", requests, arrived, undelivered)
	}
}

func checkTextModerationOutage(t *testing.T, h *apitest.App, o outage) {
	const words = "多装一盏灯"
	f := openForum(t, h)
	f.suggest(words)
	o.breakWechat(h, "/wxa/msg_sec_check", 45009)
	f.work()
	if f.shows(f.reader, words) || !f.shows(f.writer, words) {
		t.Error("a text without a verdict is shown to a neighbour, or hidden from its author")
	}
	h.Wait(4 * time.Minute)
	f.work()
	if !f.shows(f.reader, words) {
		t.Error("the text is not checked again")
	}
}

func checkPictureModerationOutage(t *testing.T, h *apitest.App, o outage) {
	f := openForum(t, h)
	h.Wechat.SetMediaMode(standin.MediaMode{Never: true})
	f.object("请看照片")
	o.breakWechat(h, "/wxa/media_check_async", 45009)
	f.work()
	if f.pictures("pending") != 1 {
		t.Error("a picture without a verdict does not wait")
	}
	h.Wait(4 * time.Minute)
	f.work()
	trace := f.column("SELECT trace_id FROM safety_checks WHERE kind = 'picture'")[0]
	apitest.Check(t, h.Wechat.PushVerdict(t.Context(), trace, "pass", 100))
	if f.pictures("pass") != 1 {
		t.Error("the picture is not checked again")
	}
}

func checkPrintedCodeOutage(t *testing.T, h *apitest.App, o outage) {
	s := open(t, h)
	estate := s.estates["临江花园"]
	path := staffAPI + "codes/estate/" + estate
	o.breakWechat(h, drawPath, 45009)
	s.Get(s.clerk, path+"/card.pdf").Code(503, "code_not_drawn").Has(o.choose("调用次数已达上限", "微信暂时没有响应"))
	wantText(t, "the next code", readCode(t, s.Get(s.clerk, path).Want(200).Raw),
		"standin://pages/door/index?scene=e:"+estate)
}

func checkSelfCheckCodeOutage(t *testing.T, h *apitest.App, o outage) {
	o.breakWechat(h, drawPath, 48001)
	issued := h.Post(h.Staff(model.RoleAdmin, apitest.Street), checkCodesPath, object{"client": "trial"}).Want(201)
	issued.Has(o.choose("错误码 48001", "微信没有响应"))
	wantText(t, "the picture", issued.Text("picture"), "")
	reportCheck(h, issued.Text("code"), 1, 1).Want(200) // the digits work without it
}

func checkLinkOutage(t *testing.T, h *apitest.App, o outage) {
	s := open(t, h)
	h.Codes.Public = "https://gongdi.example.cn"
	motion := s.put("临江花园", nil)
	kit := staffAPI + "motions/" + motion + "/kit"
	o.breakWechat(h, "/wxa/generate_urllink", 45009)
	wantText(t, "the link", s.Get(s.clerk, kit).Want(200).Text("link"), "https://gongdi.example.cn/d/m:"+motion)
	s.Get(s.clerk, kit).Want(200).Has("https://wxaurl.cn/")
}

func checkTemplatesOutage(_ *testing.T, h *apitest.App, o outage) {
	const path = staffAPI + "system/message-templates"
	admin := h.Staff(model.RoleAdmin, apitest.Street)
	o.breakWechat(h, "/wxaapi/newtmpl/gettemplate", 48001)
	h.Get(admin, path).Code(422, "wechat_check_failed").Has(o.choose("没有这项接口权限", "无法连接微信"))
	h.Get(admin, path).Want(200).Has("standin-community")
}

// breakSMS applies the outage to the next request. One that is not refused is carried out, and its answer is lost.
func (o outage) breakSMS(h *apitest.App) {
	h.Texts.Fail(map[outage]smsstandin.Fault{
		outageRefusal: {Code: "AuthFailure.SecretIdNotFound"},
		outageFailure: {Process: true},
		outageHang:    {Process: true, Hang: true},
	}[o])
}

func (d *smsDesk) wantStates(run string, states ...string) {
	d.T.Helper()
	d.wantRows(d.Get(d.clerk, run+"/messages").Want(200).Items("items"), "state", states...)
}

func checkSMSBatchOutage(t *testing.T, h *apitest.App, o outage) {
	d := openSMSDesk(t, h, smsNumber(1), smsNumber(2))
	d.enable(nil)
	run := d.startRun("notice")
	o.breakSMS(h)
	apitest.Check(t, d.SMS.SendDue(t.Context()))
	state := o.choose("queued", "unknown")
	d.wantStates(run, state, state)
	if o == outageRefusal {
		d.Get(d.clerk, d.path+"/sms").Want(200).Has("腾讯云拒绝了密钥")
		d.Post(d.clerk, run+"/resume", nil).Want(204)
	}
	d.runWorker()
	d.wantStates(run, "delivered", "delivered")
	d.wantSent(1, 2)
}

func checkSMSReceiptsOutage(t *testing.T, h *apitest.App, o outage) {
	const warning = "无法查询短信回执"
	d := openSMSDesk(t, h, smsNumber(1))
	d.enable(nil)
	d.runWorker() // settles the test messages
	run := d.startRun("notice")
	apitest.Check(t, d.SMS.SendDue(t.Context()))
	d.Wait(2 * time.Minute)
	o.breakSMS(h)
	if d.SMS.PullReceipts(t.Context()) == nil {
		t.Error("the job reports no error")
	}
	d.wantStates(run, "accepted")
	d.Get(d.admin, staffAPI+"system/status").Want(200).Has(warning)
	d.runWorker()
	d.wantStates(run, "delivered")
	d.Get(d.admin, staffAPI+"system/status").Want(200).Lacks(warning)
	d.wantSent(1)
}

func checkSMSTestOutage(t *testing.T, h *apitest.App, o outage) {
	d := openSMSDesk(t, h, smsNumber(1))
	a := smsstandin.Account
	d.saveSettings(object{"secret_id": a.SecretID, "secret_key": a.SecretKey, "app_id": a.AppID,
		"sign_name": a.SignName, "notice.id": "1001", "reminder.id": "1002"}).Want(204)
	o.breakSMS(h)
	d.sendTests().Code(409, "sms_test_failed").Has(o.choose("腾讯云拒绝了密钥", "短信可能已发出"))
	d.Post(d.admin, smsSetupPath+"/enable", nil).Want(409)
	d.runWorker()
	wantText(t, "messages sent", fmt.Sprint(len(h.Texts.Sent())), o.choose("0", "1"))
	d.enable(nil)
}

// brokenGroup is a group robot that has an outage until it is repaired. Only its first request hangs.
type brokenGroup struct {
	robottest.Group
	robot      robot.Robot
	outage     outage
	isRepaired atomic.Bool
	requests   atomic.Int64
}

func (o outage) breakRobot(t *testing.T) *brokenGroup {
	g := &brokenGroup{outage: o}
	g.Busy.Store(true)
	web := httptest.NewServer(g)
	t.Cleanup(web.Close)
	g.robot = robot.Robot{Webhook: web.URL + robottest.WeCom}
	return g
}

func (g *brokenGroup) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	isFirst := g.requests.Add(1) == 1
	switch {
	case g.isRepaired.Load() || g.outage == outageRefusal:
		g.Group.ServeHTTP(w, r)
	case g.outage == outageHang && isFirst:
		// The HTTP server notices a disconnected client only after the body has been read.
		if _, err := io.Copy(io.Discard, r.Body); err == nil {
			<-r.Context().Done()
		}
	default:
		w.WriteHeader(http.StatusBadGateway)
	}
}

// wantOnceAfterRepair repairs the robot, runs a job three times, and wants one message with the words.
func (g *brokenGroup) wantOnceAfterRepair(t *testing.T, words string, job func()) {
	t.Helper()
	if g.requests.Load() == 0 {
		t.Fatal("nothing was sent during the outage")
	}
	g.isRepaired.Store(true)
	g.Busy.Store(false)
	for range 3 {
		job()
	}
	if sent := strings.Join(g.Drain(), "\n"); strings.Count(sent, words) != 1 {
		t.Errorf("the group reads %q, want %q once", sent, words)
	}
}

func checkRobotTestOutage(t *testing.T, h *apitest.App, o outage) {
	const path = staffAPI + "system/robot-test"
	g := o.breakRobot(t)
	h.System.Robot = g.robot
	admin := h.Staff(model.RoleAdmin, apitest.Street[:6])
	reason := map[outage]string{outageRefusal: "错误码 45009", outageFailure: "状态码 502", outageHang: "无法连接群机器人"}[o]
	h.Post(admin, path, nil).Code(409, "robot_failed").Has(reason).Lacks("robot-key")
	g.wantOnceAfterRepair(t, "测试消息", sync.OnceFunc(func() { h.Post(admin, path, nil).Want(204) }))
}

func checkDangerOutage(t *testing.T, h *apitest.App, o outage) {
	g := o.breakRobot(t)
	h.Complaints.Robot = g.robot
	s := open(t, h)
	d := dangerDesk{&walk{street: s, resident: h.Resident("somebody")}, s.desk(model.RoleStreet, "")}
	id := d.report("楼道里煤气味很重")
	d.pass(30 * time.Minute)
	if h.Complaints.SendUnaccepted(t.Context()) == nil {
		t.Error("the job reports no error")
	}
	d.read(id).Has("未能通知工作群").Lacks("robot-key")
	g.wantOnceAfterRepair(t, "编号 "+d.read(id).Text("number"), func() {
		d.pass(2 * time.Minute)
		apitest.Check(t, h.Complaints.SendUnaccepted(t.Context()))
	})
	d.read(id).Lacks("未能通知工作群")
}

// watchWithoutHolidays returns a watch in a year whose holidays no library knows, which is an alarm.
func watchWithoutHolidays(h *apitest.App, g *brokenGroup) (_ *system.Watch, admin string) {
	h.System.Robot = g.robot
	h.Wait(60 * 365 * 24 * time.Hour)
	return h.System.NewWatch(), h.Staff(model.RoleAdmin, apitest.Street[:6])
}

func checkStoredAlarmOutage(t *testing.T, h *apitest.App, o outage) {
	g := o.breakRobot(t)
	watch, admin := watchWithoutHolidays(h, g)
	if _, err := watch.RaiseAlarms(t.Context()); err == nil {
		t.Error("the job reports no error")
	}
	h.Get(admin, staffAPI+"inbox").Want(200).Has("尚未导入")
	h.Get(admin, staffAPI+"system/status").Want(200).Has("的告警未能发送到群").Lacks("robot-key")
	g.wantOnceAfterRepair(t, "尚未导入", func() {
		h.Wait(12 * time.Minute)
		_, err := watch.RaiseAlarms(t.Context())
		apitest.Check(t, err)
	})
}

func checkUnstoredAlarmOutage(t *testing.T, h *apitest.App, o outage) {
	g := o.breakRobot(t)
	watch, _ := watchWithoutHolidays(h, g)
	makeReadOnly(t, h.DB)
	raise := func() {
		h.Wait(time.Minute)
		if _, err := watch.RaiseAlarms(t.Context()); err == nil {
			t.Error("the alarm was stored")
		}
	}
	raise()
	raise() // the second failure goes to the robot
	g.wantOnceAfterRepair(t, "尚未导入", raise)
}

func checkStartAlarmOutage(t *testing.T, h *apitest.App, o outage) {
	g := o.breakRobot(t)
	alarm := system.NewStartAlarm(g.robot, h.Now())
	raise := func() {
		h.Wait(12 * time.Minute)
		alarm.RaiseIfDue(t.Context(), h.Now())
	}
	raise()
	g.wantOnceAfterRepair(t, "无法连接数据库", raise)
}

func checkWriteAlarmOutage(t *testing.T, h *apitest.App, o outage) {
	g := o.breakRobot(t)
	alarm := system.NewWriteAlarm(g.robot)
	noteFailure := func() {
		h.Wait(2 * time.Minute)
		alarm.NoteFailure(t.Context(), h.Now(), store.ErrUnavailable)
	}
	noteFailure()
	noteFailure() // the grace has passed
	g.wantOnceAfterRepair(t, "排除故障后自动恢复", noteFailure)
}
