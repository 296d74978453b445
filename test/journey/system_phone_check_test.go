package journey

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/system/phonecheck"
)

const (
	phoneReportsPath = staffAPI + "system/phone-reports"
	checkCodesPath   = staffAPI + "system/phone-check-codes"
)

var checkedPhone = phonecheck.PhoneDevice{Client: phonecheck.Trial, Model: "HUAWEI ELS-AN00", Wechat: "8.0.50"}

func reportCheck(h *apitest.App, code string, phone, revision int, steps ...phonecheck.PhoneCheckStep) apitest.Answer {
	return h.Post("", "/api/v1/public/phone-checks", phonecheck.PhoneCheckReport{
		Code: code, Run: fmt.Sprintf("phone-%03d", phone), Revision: revision, Device: checkedPhone, Steps: steps,
	})
}

func TestAPhoneReportsItsSelfCheckWithoutALogIn(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		admin := h.Staff(model.RoleAdmin, apitest.Street)
		issued := h.Post(admin, checkCodesPath, map[string]any{"client": "trial"}).Want(201)
		code := issued.Text("code")
		picture, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(issued.Text("picture"), "data:image/jpeg;base64,"))
		apitest.Check(t, err)
		if text := readCode(t, picture); text != "standin://pages/check/index?scene="+code+"#trial" {
			t.Fatalf("the code opens %s", text)
		}

		sample := reportCheck(h, code, 1, 1).Want(200)
		key, err := evidence.ParsePublicKey(sample.Text("public_key"))
		apitest.Check(t, err)
		if !key.Signed([]byte(sample.Text("result")), sample.Text("signature")) {
			t.Error("the sample's signature is wrong")
		}
		login := phonecheck.PhoneCheckStep{Step: "login", Outcome: "failed", Cause: "wechat", Detail: "HTTP 503 王测试"}
		reportCheck(h, code, 2, 1).Want(200)
		reportCheck(h, code, 1, 3, login).Want(200)
		reportCheck(h, code, 1, 2).Want(200) // overtaken on the way
		reportCheck(h, code, 1, 4, login, login).Want(422)
		shown := h.Get(admin, phoneReportsPath).Want(200)
		for text, want := range map[string]int{"ELS-AN00": 2, `"detail":"HTTP 503 *"`: 1, "not_tried": 21} {
			if bytes.Count(shown.Raw, []byte(text)) != want {
				t.Errorf("%s is not %d times in %s", text, want, shown.Raw)
			}
		}

		h.Wait(30 * time.Minute)
		reportCheck(h, code, 3, 1).Code(403, "check_code_invalid")
		apitest.Check(t, h.PhoneChecks.DeleteExpired(t.Context()))
		reportCheck(h, code, 1, 5).Want(200)
		h.Wait(90 * time.Minute)
		reportCheck(h, code, 1, 6).Code(403, "check_code_invalid")
		wantReportsToExpire(t, h)
	})
}

func TestASelfCheckExchangesAPhoneCodeAndDropsTheNumber(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const path, number = "/api/v1/public/phone-checks", "19900001234"
		admin := h.Staff(model.RoleAdmin, apitest.Street)
		report := phonecheck.PhoneCheckReport{
			Code: "wrong", Run: "phone-001", Device: checkedPhone, PhoneCode: h.Wechat.PhoneCode("tester", number),
		}
		h.Post("", path, report).Code(403, "check_code_invalid") // which does not spend the phone code
		report.Code = h.Post(admin, checkCodesPath, map[string]any{"client": "trial"}).Want(201).Text("code")
		for _, answer := range []apitest.Answer{h.Post("", path, report), h.Get(admin, phoneReportsPath)} {
			if bytes.Contains(answer.Want(200).Raw, []byte(number)) {
				t.Errorf("the number is in %s", answer.Raw)
			}
		}
		h.Post("", path, report).Code(422, "phone_code_invalid")
	})
}

func wantReportsToExpire(t *testing.T, h *apitest.App) {
	t.Helper()
	for _, days := range []time.Duration{29, 1} {
		h.Wait(days * 24 * time.Hour)
		apitest.Check(t, h.PhoneChecks.DeleteExpired(t.Context()))
		all, err := h.PhoneChecks.List(t.Context())
		if left := len(all.Checks) + len(all.Errors); err != nil || (left > 0) != (days == 29) {
			t.Errorf("%d days later %d reports are left: %v", days, left, err)
		}
	}
}

func TestASelfCheckCodeWorksWithoutWechatAndIsBounded(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		admin := h.Staff(model.RoleAdmin, apitest.Street)
		h.Post(admin, checkCodesPath, map[string]any{"client": "browser"}).Want(422) // no official account
		apitest.Check(t, h.Wechat.Fail(standin.Fault{Path: "/wxa/getwxacodeunlimit", Errcode: 48001, Times: 1}))
		issued := h.Post(admin, checkCodesPath, map[string]any{"client": "develop"}).Want(201)
		if issued.Text("picture") != "" || !strings.Contains(issued.Text("problem"), "48001") {
			t.Errorf("issued %s", issued.Raw)
		}
		for phone := range 20 {
			reportCheck(h, issued.Text("code"), phone, 1).Want(200)
		}
		h.Wait(time.Minute)
		reportCheck(h, issued.Text("code"), 20, 1).Code(403, "check_code_invalid")
		for range 9 {
			reportCheck(h, "不是码", 1, 1).Code(403, "check_code_invalid")
		}
		reportCheck(h, issued.Text("code"), 1, 2).Code(429, "phone_reports_limited")
		h.Wait(time.Minute)
		reportCheck(h, issued.Text("code"), 1, 2).Want(200)
	})
}

func TestSelfCheckFilesNeedNoHomeAndExpire(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		tester := h.Resident("tester")
		paths := []string{"/api/v1/phone-check/picture", "/api/v1/phone-check/sample.pdf"}
		links := h.Post(tester, "/api/v1/file-links", map[string]any{"paths": paths}).Want(200)
		if pdf := h.Get("", links.Text("items", 1, "url")).Want(200); !bytes.HasPrefix(pdf.Raw, []byte("%PDF")) {
			t.Error("the sample is no PDF")
		}
		picture := h.Get("", links.Text("items", 0, "url")).Want(200).Raw
		upload := "/api/v1/me/files/" + h.Upload(tester, "/api/v1/files", "a.jpg", picture).Want(201).Text("id")
		h.Get(tester, upload).Want(200)
		h.Wait(48*time.Hour + time.Second)
		apitest.Check(t, h.Files.RemoveUnused(t.Context()))
		h.Get(tester, upload).Want(404)
	})
}

func TestScriptErrorsAreScrubbedCountedAndBounded(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		admin := h.Staff(model.RoleAdmin, apitest.Street)
		report := func(message string, line int) apitest.Answer {
			return h.Post("", "/api/v1/public/script-errors", phonecheck.ScriptErrorReport{
				Kind: "vue", Page: "pages/bind/name?name=王测试", Message: message, Device: checkedPhone,
				Stack: fmt.Sprintf("王测试 at index.js:%d:7", line),
			})
		}
		report(strings.Repeat("a", 501), 1).Want(422)
		report(strings.Repeat("a", 17<<10), 1).Want(413)
		for i := range 10 {
			report(fmt.Sprintf("TypeError: voter_id of 王测试 Wang Ceshi 1990000123%d", i), 1).Want(204)
		}
		report("Error", 1).Code(429, "phone_reports_limited")
		shown := h.Get(admin, phoneReportsPath).Want(200)
		const want = `"page":"pages/bind/name","message":"TypeError: voter_id of *","frames":"index.js:1:7"`
		if !bytes.Contains(shown.Raw, []byte(want)) || shown.Number("errors", 0, "times") != 10 {
			t.Errorf("shown: %s", shown.Raw)
		}

		for line := range 100 {
			if line%10 == 0 {
				h.Wait(time.Minute)
			}
			report(strings.Repeat("bad ", 125), line).Want(204)
		}
		shown = h.Get(admin, phoneReportsPath).Want(200)
		if len(shown.At("errors").([]any)) != 100 || bytes.Contains(shown.Raw, []byte(want)) {
			t.Error("the oldest error did not make room")
		}
		h.Do(http.MethodDelete, admin, staffAPI+"system/script-errors", nil).Want(204)
		if left := h.Get(admin, phoneReportsPath).At("errors").([]any); len(left) != 0 {
			t.Errorf("%d errors are left", len(left))
		}
		h.Wait(time.Minute)
		report("Error", 1).Want(204)
		wantReportsToExpire(t, h)
	})
}
