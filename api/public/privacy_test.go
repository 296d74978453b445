package public_test

import (
	"net/http"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func TestThePrivacyNoticeNamesWhatIsKeptAndTheOfficesPeriod(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	before := h.Get("", "/api/v1/public/privacy").Want(http.StatusOK)
	for _, want := range []string{"投诉报修", "录音", "异议", "问卷", "认缴", "内容安全检查", "备份", "面积可能暴露", "办结后3年"} {
		if !strings.Contains(before.Text("text"), want) {
			t.Errorf("the notice does not mention %s", want)
		}
	}
	h.Identity.RetentionDays = 400
	after := h.Get("", "/api/v1/public/privacy").Want(http.StatusOK)
	if text := after.Text("text"); !strings.Contains(text, "办结后400天") || strings.Contains(text, "3年") ||
		strings.Contains(text, "{{") || after.Text("version") == before.Text("version") {
		t.Errorf("got %s", after.Raw)
	}
}

func TestThePrivacyNoticeEndsWithTheServiceAgreement(t *testing.T) {
	t.Parallel()
	notice := apitest.SQLite(t).Get("", "/api/v1/public/privacy").Want(http.StatusOK)
	agreement := notice.Text("agreement")
	if !strings.HasPrefix(agreement, "# 用户服务协议") || !strings.HasSuffix(notice.Text("text"), agreement) {
		t.Errorf("got %s", notice.Raw)
	}
}

func TestThePrivacyNoticeIsForEveryone(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	notice := h.Get("", "/api/v1/public/privacy").Want(http.StatusOK)
	if notice.Text("version") == "" || !strings.Contains(notice.Text("text"), "金沙县鼓场街道办事处") {
		t.Errorf("got %s", notice.Raw)
	}
}
