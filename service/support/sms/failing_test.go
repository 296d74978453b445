package sms_test

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/sms/standin"
	"gongdi/service/support/sms"
	"gongdi/service/system"
)

// wantFailing wants some words in the alarm; for none, no alarm.
func (f *fixture) wantFailing(words string) {
	f.T.Helper()
	active, err := f.System.NewWatch().RaiseAlarms(f.T.Context())
	apitest.Check(f.T, err)
	if text := active[system.SMSFailing]; (text == "") != (words == "") || !strings.Contains(text, words) {
		f.T.Fatalf("alarm %q, want %q", text, words)
	}
}

func TestARunThatMostlyFailsIsReportedWithItsReason(t *testing.T) {
	each(t, func(t *testing.T, f *fixture) {
		for _, number := range phones(0, 5) {
			f.Texts.SetPhone(number, standin.OutOfService)
		}
		f.enqueue(phones(0, 2)...) // too few
		f.enqueue(phones(2, 6)...) // only half
		f.send(0)
		f.pull(time.Minute)
		f.wantFailing("")

		f.Texts.BlockAtCarriers("DB:0107 签名未报备 +8619900000010" + strings.Repeat("。", 200))
		apitest.Check(t, f.SMS.SendTest(t.Context(), standin.Account, phone(9), "1", []string{"0"}))
		f.enqueue(phones(10, 7)...)
		f.send(0)
		f.pull(time.Minute)
		f.wantFailing("7 条短信中有 7 条发送失败，主要原因：运营商回执为接收失败（DB:0107 签名未报备 +****。")
		f.wantTold(sms.Undelivered)
		f.pull(24 * time.Hour)
		f.wantFailing("")

		for _, number := range phones(20, 3) {
			f.Texts.SetPhone(number, standin.Blacklisted)
		}
		f.enqueue(phones(20, 5)...)
		f.send(0)
		f.wantFailing("5 条短信中有 3 条")
		f.wantTold(sms.Blacklisted)
	})
}

func TestARefusalOfTheHourIsRetriedHourly(t *testing.T) {
	each(t, func(_ *testing.T, f *fixture) {
		refusal := standin.Fault{Code: "FailedOperation.MarketingSendTimeConstraint"}
		f.Texts.Fail(refusal)
		run := f.enqueue(phone(1))
		f.send(0)
		f.send(59 * time.Minute)
		f.want(run, sms.Running, sms.MarketingHours, sms.Counts{Queued: 1})
		f.send(time.Minute)
		f.want(run, sms.Done, "", sms.Counts{Accepted: 1, Parts: 1})
		f.enqueue(phone(2))
		for range 3 {
			f.Texts.Fail(refusal)
			f.send(time.Hour)
		}
		f.wantAlarm(sms.MarketingHours)
	})
}

func TestOnlyAClearRefusalKeepsAMessageQueued(t *testing.T) {
	each(t, func(_ *testing.T, f *fixture) {
		for code, cause := range map[string]sms.Cause{
			"FailedOperation.FailResolvePacket":      sms.Refused,
			"FailedOperation.JsonParseFail":          sms.Refused,
			"InternalError.RestApiInterfaceNotExist": sms.Refused,
			"InternalError.SigFieldMissing":          sms.KeyRefused,
			"InternalError.SigVerificationFail":      sms.KeyRefused,
			"IpNotInWhitelist":                       sms.KeyRefused,
		} {
			f.Texts.Fail(standin.Fault{Code: code})
			run := f.enqueue(phone(1))
			f.send(0)
			f.want(run, sms.Stopped, cause, sms.Counts{Queued: 1})
		}
		for _, code := range []string{"Timeout", "SendAndRecvFail", "OtherError", "ParseBackendResponseFail"} {
			f.Texts.Fail(standin.Fault{Code: "InternalError." + code})
			run := f.enqueue(phone(1))
			f.send(0)
			f.want(run, sms.Done, "", sms.Counts{Unknown: 1})
		}
	})
}
