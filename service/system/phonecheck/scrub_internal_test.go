package phonecheck

import (
	"strconv"
	"testing"
	"testing/fstest"
	"time"
)

func TestScrubLeavesTheErrorAndNoPerson(t *testing.T) {
	s, err := NewScrubber(fstest.MapFS{"a.js": {Data: []byte(`Li=e.voter_id;Wu("/me/files","agree")`)}}, "*.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"TypeError: Cannot read properties of undefined (reading 'voter_id')",
		"TypeError: undefined is not an object (evaluating 'e.voter_id')",
		"uploadFile:fail url not in domain list errno 600002",
		"request:fail net::ERR_CERT_DATE_INVALID",
		"HTTP 401 wechat_code_invalid",
	} {
		if got := s.Scrub(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
	for text, want := range map[string]string{
		"invalid 王测试，3栋502":                        "invalid *",
		"invalid Li Ceshi, wangCeshi":              "invalid *, *",
		"invalid ئەلى \u202e\x00":                  "invalid *",
		"invalid %E7%8E%8B":                        "invalid *",
		"invalid 199-0000 1234":                    "invalid *",
		"invalid １９９００００１２３４":                      "invalid *",
		"errno 19900001234":                        "errno *",
		"id 11010519491231002X":                    "id *",
		"token Zk3_x-9Qp0LmN8vB":                   "token *",
		"user name@host.example":                   "user *",
		"fetch /me/files?name=agree failed":        "fetch /me/files* failed",
		"fetch https://user:name@host/me":          "fetch */me",
		"bad {\n\"voter_id\": \"agree\"}\n is bad": "bad *",
	} {
		if got := s.Scrub(text); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
	stack := "王测试\n at f (https://a.example/me-files.Ab3_d-9x.js:1:22)\ng@19900001234.js:3:4"
	if got := s.extractFrames(stack); got != "me-files.js:1:22\n*.js:3:4" {
		t.Errorf("frames: %q", got)
	}
}

func TestADeviceIsAModelAndVersions(t *testing.T) {
	for model, want := range map[string]string{
		"iPhone 13<iPhone14,5>": "iPhone 13<iPhone14,5>", "Redmi 22081212C": "Redmi 22081212C",
		"王测试的 iPhone 199 0000 1234": "iPhone",
	} {
		got := cleanDevice(PhoneDevice{Model: model, Wechat: "8.0.50 王", Library: "19900001234"})
		if got != (PhoneDevice{Model: want, Wechat: "8.0.50"}) {
			t.Errorf("%q became %+v", model, got)
		}
	}
}

func TestManyAddressesShareOneLimit(t *testing.T) {
	var c minuteCounter
	now := time.Now()
	for i := range perReplica + 5 {
		if got := c.admit(strconv.Itoa(i), now, 1); got != (i < perReplica) {
			t.Fatalf("report %d admitted: %v", i, got)
		}
	}
}
