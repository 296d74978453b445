package wechat_test

import (
	"testing"

	"gongdi/internal/wechat"
)

func TestMessagesOpenTheTrialVersionUntilTheRelease(t *testing.T) {
	platform := open(t).platform
	for _, state := range []string{"trial", "formal"} {
		if err := platform.Subscribe(t.Context(), state, map[string]string{"t1": "accept"}); err != nil {
			t.Fatal(err)
		}
		note := wechat.SubscribeMessage{To: state, Template: "t1", Data: map[string]string{"thing1": "表决"}}
		if _, err := dial(t, platform, wechat.Config{Trial: state == "trial"}).Notify(t.Context(), note); err != nil {
			t.Fatal(err)
		}
		if got := platform.Messages(state)[0].State; got != state {
			t.Errorf("%s, want %s", got, state)
		}
	}
}
