package journey

import (
	"bytes"
	"context"
	"fmt"
	"image"
	_ "image/jpeg"
	_ "image/png"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"gongdi/api/apitest"
	smsstandin "gongdi/internal/sms/standin"
	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

func readCode(t *testing.T, content []byte) string {
	t.Helper()
	picture, _, err := image.Decode(bytes.NewReader(content))
	apitest.Check(t, err)
	bits, err := gozxing.NewBinaryBitmapFromImage(picture)
	apitest.Check(t, err)
	// The picture holds a code and nothing else: no search for its corners.
	drawn := map[gozxing.DecodeHintType]any{gozxing.DecodeHintType_PURE_BARCODE: true}
	result, err := qrcode.NewQRCodeReader().Decode(bits, drawn)
	apitest.Check(t, err)
	return result.GetText()
}

const checks = "/api/v1/staff/content-checks"

// desk is an account that reads its own inbox, logging in each time: sessions
// end sooner than deadlines.
type desk struct {
	*street
	username string
}

func (s *street) desk(role model.Role, code string) desk {
	d := desk{s, "desk-" + store.NewID()}
	_, err := s.Identity.CreateStaff(s.T.Context(), identity.Console, identity.NewStaff{
		Username: d.username, Role: role, AreaCode: apitest.Street, Department: code, Password: apitest.Password,
	})
	apitest.Check(s.T, err)
	return d
}

func (d desk) enter() (token string) {
	d.T.Helper()
	return d.Post("", "/api/v1/staff/session", map[string]any{"username": d.username,
		"password": apitest.Password}).Want(200).Text("token")
}

// has wants so many messages in all, of which so many of one kind.
func (d desk) has(total int, kind string, of int) {
	d.T.Helper()
	inbox := d.Get(d.enter(), "/api/v1/staff/inbox?page_size=200").Want(200)
	n := 0
	for i := range inbox.Items("items") {
		if inbox.Text("items", i, "kind") == kind {
			n++
		}
	}
	if inbox.Number("total") != float64(total) || n != of {
		d.T.Errorf("%d of %s, want %d; %d in all wanted: %s", n, kind, of, total, inbox.Raw)
	}
}

// secondComplaints is the service of another replica.
func (s *street) secondComplaints() *complaints.Service {
	first := s.Complaints
	return &complaints.Service{DB: first.DB, Vault: first.Vault, Audit: first.Audit, Clock: first.Clock}
}

// checkNoticesSent sends what is left of one notice a kill. Every phone must have each,
// and a kill may repeat only the messages that were under way.
func (s *street) checkNoticesSent(platform *standin.Platform, url string, phones, kills int) {
	const sendersOfAProcess = 8
	t := s.T
	// What the dead held is free when their hold lapses.
	client, err := wechat.New(wechat.Config{AppID: "wx-test", Secret: "secret", BaseURL: url})
	apitest.Check(t, err)
	s.Wait(10 * time.Minute)
	s.Messages.Platform, s.Messages.Quiet = client, messages.QuietHours{}
	s.Messages.Templates, err = messages.ReadTemplates("", true)
	apitest.Check(t, err)
	apitest.Check(t, s.Notices.Deliver(t.Context()))
	apitest.Check(t, s.Messages.Push(context.WithoutCancel(t.Context())))
	twice := 0
	for i := range phones {
		got := map[string]int{} // by the notice it leads to
		for _, m := range platform.Messages(fmt.Sprint("p-", i)) {
			if m.Template == "standin-notice" {
				got[m.Page]++
			}
		}
		if len(got) != kills {
			t.Errorf("phone %d was told of %d notices, want %d", i, len(got), kills)
		}
		for _, n := range got {
			twice += n - 1
		}
	}
	if twice > kills*sendersOfAProcess {
		t.Errorf("%d messages came twice", twice)
	}
	t.Logf("%d messages came twice", twice)
}

// noon turns the clock to the next noon, when phones may ring.
func noon(h *apitest.App) {
	now := h.Now().In(quantity.Shanghai)
	next := time.Date(now.Year(), now.Month(), now.Day()+1, 12, 0, 0, 0, quantity.Shanghai)
	h.Wait(next.Sub(now))
}

var noticeTemplate = messages.Template{ID: "tmpl-notice", Fields: map[string]string{"title": "thing1", "time": "time2",
	"remark": "thing3"}}

const smsSetupPath = staffAPI + "system/sms"

// smsDesk is an open vote at 09:00 over homes 101, 102, …, each with an owner of its own.
type smsDesk struct {
	*street
	admin, motion, path string
	roll                []any
	tests               int
}

func smsNumber(n int) string { return fmt.Sprintf("1990545%04d", n) }

func openSMSDesk(t *testing.T, h *apitest.App, phones ...string) *smsDesk {
	t.Helper()
	h.SMS.AnyHour = false
	d := &smsDesk{street: &street{App: h}}
	d.waitUntil(24 + 9)
	rows := [][]any{{"社区", "小区名称", "楼栋", "房号", "专有部分面积", "产权人", "联系电话"}}
	for i, phone := range phones {
		rows = append(rows, []any{"新城社区", "临江里", "1栋", fmt.Sprint(101 + i), "80", "测试" + string([]rune("甲乙丙丁戊己庚辛壬癸")[i]), phone})
	}
	list := h.Upload(d.clerk, importsPath, "list.xlsx", workbook(t, rows...)).Want(201)
	d.estates = map[string]string{"临江里": list.Text("estates", 0, "id")}
	d.publishVote()
	return d
}

// hour counts from today's midnight in Shanghai.
func (d *smsDesk) hour(n time.Duration) time.Time {
	return quantity.DateOf(d.Now()).Start().Add(n * time.Hour)
}

func (d *smsDesk) waitUntil(hour time.Duration) {
	d.Wait(d.hour(hour).Sub(d.Now()) + time.Second)
	d.clerk, d.admin = d.Staff(model.RoleStreet, apitest.Street), d.Staff(model.RoleAdmin, apitest.Street[:6])
}

func (d *smsDesk) publishVote() {
	d.motion = d.put("临江里", object{"closes_at": d.hour(48 + 18), "count_until": d.hour(96)})
	d.path, d.roll = staffAPI+"motions/"+d.motion, d.voters(d.motion)
}

// saveSettings stores the present settings with some changes.
func (d *smsDesk) saveSettings(changes object) apitest.Answer {
	body := d.Get(d.admin, smsSetupPath).Want(200).At("settings").(object)
	for name, value := range changes {
		if kind, field, isNested := strings.Cut(name, "."); isNested {
			body[kind].(object)[field] = value
		} else {
			body[name] = value
		}
	}
	return d.Put(d.admin, smsSetupPath, body)
}

func (d *smsDesk) sendTests() apitest.Answer {
	d.tests++
	return d.Post(d.admin, smsSetupPath+"/test", object{"phone": smsNumber(9000 + d.tests), "other_phone": smsNumber(9500 + d.tests)})
}

func (d *smsDesk) enable(changes object) {
	d.T.Helper()
	a := smsstandin.Account
	d.saveSettings(object{"secret_id": a.SecretID, "secret_key": a.SecretKey, "app_id": a.AppID, "sign_name": a.SignName,
		"notice.id": "1001", "reminder.id": "1002"}).Want(204)
	d.saveSettings(changes).Want(204)
	d.sendTests().Want(204)
	d.Post(d.admin, smsSetupPath+"/enable", nil).Want(204)
}

func (d *smsDesk) preview(kind string) apitest.Answer {
	return d.Post(d.clerk, d.path+"/sms/preview", object{"kind": kind})
}

func (d *smsDesk) confirm(kind string, preview apitest.Answer) apitest.Answer {
	return d.Post(d.clerk, d.path+"/sms", object{"kind": kind, "digest": preview.Text("digest")})
}

// startRun confirms a fresh preview and returns the run's path.
func (d *smsDesk) startRun(kind string) string {
	d.T.Helper()
	return d.path + "/sms/" + d.confirm(kind, d.preview(kind)).Want(201).Text("id")
}

// runWorker sends what is due, requests the receipts and returns the vote's status.
func (d *smsDesk) runWorker() apitest.Answer {
	d.T.Helper()
	for range 3 {
		apitest.Check(d.T, d.SMS.SendDue(d.T.Context()))
		d.Wait(2 * time.Minute)
		apitest.Check(d.T, d.SMS.PullReceipts(d.T.Context()))
	}
	return d.Get(d.clerk, d.path+"/sms").Want(200)
}

func (d *smsDesk) enterPaper(i int) {
	voter, _ := homeOf(d.roll[i])
	d.Put(d.clerk, d.path+"/ballots/"+voter, object{"channel": "paper", "choice": "agree", "signed_on": d.today()}).Want(200)
}

func (d *smsDesk) markNumber(i int, mark string) {
	_, home := homeOf(d.roll[i])
	d.Do("PATCH", d.clerk, staffHomes+home+"/number-marks", object{mark: true, "position": 0,
		"owner_id": d.column("SELECT id FROM owners WHERE property_id = ?", home)[0],
		"version":  d.Get(d.clerk, staffHomes+home).Number("version")}).Want(204)
}

func (d *smsDesk) wantText(got any, want string) {
	d.T.Helper()
	if fmt.Sprint(got) != want {
		d.T.Errorf("got %v, want %s", got, want)
	}
}

// wantRows compares one field of each row.
func (d *smsDesk) wantRows(rows []any, field string, want ...string) {
	d.T.Helper()
	var got []string
	for _, row := range rows {
		got = append(got, fmt.Sprint(row.(object)[field]))
	}
	if !slices.Equal(got, want) {
		d.T.Errorf("%s: got %q, want %q", field, got, want)
	}
}

// wantSent compares the numbers that the provider has accepted, test messages aside.
func (d *smsDesk) wantSent(numbers ...int) {
	d.T.Helper()
	var got, want []string
	for _, m := range d.Texts.Sent() {
		if m.Number < smsNumber(9000) {
			got = append(got, m.Number)
		}
	}
	for _, n := range numbers {
		want = append(want, smsNumber(n))
	}
	slices.Sort(got)
	d.wantText(got, fmt.Sprint(want))
}

func (d *smsDesk) homeID(i int) string {
	_, id := homeOf(d.roll[i])
	return id
}

// publishWith turns the desk to a new owners' vote that runs for an hour.
func (d *smsDesk) publishWith(terms object) {
	d.motion = d.put("临江里", withFields(object{"kind": "ordinary", "paper_check": "single"}, terms))
	d.path = staffAPI + "motions/" + d.motion
	d.roll = d.voters(d.motion)
}

func (d *smsDesk) bindOwner(i int) string {
	_, home := homeOf(d.roll[i])
	return d.bind(fmt.Sprint("owner", i), home, "owner")
}

func (d *smsDesk) ballotPath(i int) string {
	voter, _ := homeOf(d.roll[i])
	return d.path + "/ballots/" + voter
}

func (d *smsDesk) sealVote() {
	d.T.Helper()
	d.Post(d.clerk, d.path+"/close", object{"reason": "均已送达"}).Want(200)
}

// wantWarning compares the homes that the seal's preflight lists under a code.
func (d *smsDesk) wantWarning(code string, homes ...string) {
	d.T.Helper()
	var got []any
	for _, item := range d.Get(d.clerk, d.path+"/seal-preflight").Want(200).Items("warnings") {
		if w := item.(object); w["code"] == code {
			got = w["homes"].([]any)
		}
	}
	d.wantText(got, fmt.Sprint(homes))
}
