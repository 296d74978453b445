package robot

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"gongdi/internal/robot/robottest"
)

func TestATextArrivesOrTheRefusalIsNamedWithoutTheKey(t *testing.T) {
	group := &robottest.Group{}
	web, gone := httptest.NewServer(group), httptest.NewServer(group)
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("{}")) }))
	defer web.Close()
	defer other.Close()
	gone.Close()
	for name, c := range map[string]struct {
		robot   Robot
		refusal string
	}{
		"WeCom takes it":              {Robot{Webhook: web.URL + robottest.WeCom}, ""},
		"DingTalk takes it signed":    {Robot{Webhook: web.URL + robottest.DingTalk, Secret: robottest.Secret}, ""},
		"DingTalk wants a signature":  {Robot{Webhook: web.URL + robottest.DingTalk}, "310000"},
		"a removed robot refuses":     {Robot{Webhook: web.URL + robottest.WeCom + "x"}, "93000"},
		"status 200 alone is no word": {Robot{Webhook: other.URL + robottest.WeCom}, "无法识别"},
		"nobody answers":              {Robot{Webhook: gone.URL + robottest.WeCom}, "无法连接"},
	} {
		err := c.robot.Send(t.Context(), strings.Repeat("共缔", 400))
		got := group.Drain()
		if c.refusal == "" && (err != nil || !slices.Equal(got, []string{strings.Repeat("共缔", 341)})) {
			t.Errorf("%s: %v, %v", name, got, err)
		}
		if c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal) || strings.Contains(err.Error(), "robot-key")) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
