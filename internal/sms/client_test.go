package sms

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/internal/sms/standin"
)

const number = "19900000001"

func serve(t *testing.T, h http.Handler) Client {
	web := httptest.NewServer(h)
	t.Cleanup(web.Close)
	c, err := NewLocal(web.URL)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func newStandin(t *testing.T) (*standin.Provider, Client, Request) {
	now := time.Now()
	p := standin.New(func() time.Time { return now })
	p.Approve("1", "{1}业主")
	return p, serve(t, p), Request{Numbers: []string{number}, TemplateID: "1", Params: []string{"临江花园二期"}}
}

func TestTheStandinRefusesWhatTheProviderDoes(t *testing.T) {
	var (
		p *standin.Provider
		c Client
		a Account
		r Request
	)
	for _, test := range []struct {
		code   string
		change func()
	}{
		{OK, func() { r.Numbers = slices.Repeat(r.Numbers, 200) }},
		{"PhoneNumberCountLimit", func() { r.Numbers = slices.Repeat(r.Numbers, 201) }},
		{"SignatureFailure", func() { a.SecretKey += "x" }},
		{"SecretIdNotFound", func() { a.SecretID += "x" }},
		{"SmsSdkAppIdVerifyFail", func() { a.AppID = "1" }},
		{"UnsupportedRegion", func() { a.Region = "ap-jinsha" }},
		{"SignatureIncorrectOrUnapproved", func() { a.SignName = "别处" }},
		{"TemplateIncorrectOrUnapproved", func() { r.TemplateID = "2" }},
		{"TemplateIncorrectOrUnapproved", func() { r.Params = nil }},
		{"TemplateIncorrectOrUnapproved", func() { r.Params = []string{"一", "二"} }},
		{"TemplateParameterLengthLimit", func() { r.Params[0] += "东" }},
		{"ProhibitedUseUrlInTemplateParameter", func() { r.Params[0] = "a.test" }},
		{"ContentLengthLimit", func() { p.Approve("1", "{1}"+strings.Repeat("字", 486)) }},
		{"IncorrectPhoneNumber", func() { r.Numbers[0] = "1990" }},
		{"InsufficientBalanceInSmsPackage", func() { p.SetBalance(0) }},
		{"PhoneNumberThirtySecondLimit", func() { c.Send(t.Context(), a, r) }},
	} {
		p, c, r = newStandin(t)
		a = standin.Account
		test.change()
		for i := 1; i < len(r.Numbers); i++ {
			r.Numbers[i] = fmt.Sprint(19900001000 + i)
		}
		if got := c.Send(t.Context(), a, r)[0]; !strings.HasSuffix(got.Code, test.code) {
			t.Errorf("%+v, want %s", got, test.code)
		}
	}
}

func TestThePreviewIsWhatIsSentAndBilled(t *testing.T) {
	for length, parts := range map[int]int{70: 1, 71: 2, 134: 2, 135: 3, 500: 8} {
		p, c, r := newStandin(t)
		template := "{1}{2}" + strings.Repeat("字", length-14)
		p.Approve("1", template)
		r.Params = []string{"{2}", "𠮷"}
		text, status := Render(standin.Account.SignName, template, r.Params), c.Send(t.Context(), standin.Account, r)[0]
		if Parts(text) != parts || status.Fee != parts || p.Sent()[0].Text != text {
			t.Errorf("%d characters: %d parts, %+v, %v", length, Parts(text), status, p.Sent())
		}
	}
	for text, want := range map[string]bool{"见a.test": true, "http://": true, "127.0.0.1": true, "12.29 18:00": false} {
		if HasLink(text) != want {
			t.Errorf("%s: want %t", text, want)
		}
	}
}

func TestAnUnclearAnswerIsNeitherRepeatedNorQuoted(t *testing.T) {
	for _, answer := range []struct {
		status int
		body   string
	}{
		{307, "{}"}, {502, number}, {200, number}, {200, `{"Response":{"SendStatusSet":[],"RequestId":"r"}}`},
		{200, `{"Response":{"Error":{"Code":"` + number + `"},"RequestId":"r"}}`},
	} {
		var requests atomic.Int32
		c := serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			requests.Add(1)
			w.Header().Set("Location", "/again")
			w.WriteHeader(answer.status)
			fmt.Fprint(w, answer.body)
		}))
		got := c.Send(t.Context(), standin.Account, Request{Numbers: []string{number}})[0]
		if got != (Status{Code: NoAnswer}) || requests.Load() != 1 {
			t.Errorf("%v: %+v after %d requests", answer, got, requests.Load())
		}
	}
}

func TestATimeoutIsToldFromARequestThatNeverLeft(t *testing.T) {
	p, c, r := newStandin(t)
	p.Fail(standin.Fault{Process: true, Hang: true})
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		for len(p.Sent()) == 0 && ctx.Err() == nil {
			time.Sleep(time.Millisecond)
		}
		cancel()
	}()
	for _, want := range []string{NoAnswer, NotConnected} {
		if got := c.Send(ctx, standin.Account, r)[0]; got.Code != want || len(p.Sent()) != 1 {
			t.Errorf("%+v, want %s", got, want)
		}
	}
}

func TestAStandinsAddressIsALoopbackOne(t *testing.T) {
	for _, address := range []string{"", "http://", "http://sms.invalid", "127.0.0.1:1", "http://127.0.0.1:1/x"} {
		if c, err := NewLocal(address); err == nil || c != (Client{}) {
			t.Errorf("%q is accepted", address)
		}
	}
}
