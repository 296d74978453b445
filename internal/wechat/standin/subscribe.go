package standin

import (
	"context"
	"errors"
	"maps"
	"slices"
)

// Subscribe simulates a user's answers to the mini-program's prompt for subscribe messages. results maps each template
// to "accept" (permits one more message, or any number for a long-term template), "reject" (changes nothing) or "ban"
// (withdraws all permissions for that template). The event is pushed to the server if a push URL is set.
func (p *Platform) Subscribe(ctx context.Context, openID string, results map[string]string) error {
	for _, result := range results {
		if result != "accept" && result != "reject" && result != "ban" {
			return errors.New("a result is accept, reject or ban")
		}
	}
	if len(results) == 0 || !openIDShaped(openID) {
		return errors.New("openid and results are needed")
	}
	return p.notifyOf(ctx, "subscribe_msg_popup_event", openID, func(u *user) []map[string]any {
		var list []map[string]any
		for _, template := range slices.Sorted(maps.Keys(results)) {
			u.grants[template] = max(0, u.grants[template]+map[string]int{"accept": 1}[results[template]])
			if results[template] == "ban" {
				u.grants[template] = 0
			}
			list = append(list, map[string]any{"TemplateId": template, "SubscribeStatusString": results[template],
				"PopupScene": "0"})
		}
		return list
	})
}

// Unsubscribe simulates a user who withdraws permission in WeChat's settings for the named templates, or for all if
// none is named. The event is pushed to the server if it concerns any template and a push URL is set.
func (p *Platform) Unsubscribe(ctx context.Context, openID string, templates ...string) error {
	if !openIDShaped(openID) {
		return errOpenID
	}
	return p.notifyOf(ctx, "subscribe_msg_change_event", openID, func(u *user) []map[string]any {
		if len(templates) == 0 {
			templates = slices.Sorted(maps.Keys(u.grants))
		}
		var list []map[string]any
		for _, template := range templates {
			u.grants[template] = 0
			list = append(list, map[string]any{"TemplateId": template, "SubscribeStatusString": "reject"})
		}
		return list
	})
}

// notifyOf changes a user's permissions for subscribe messages through the given function. If that returns any entries
// and a push URL is set, it pushes them to the server as an event.
func (p *Platform) notifyOf(ctx context.Context, event, openID string, change func(*user) []map[string]any) error {
	p.mu.Lock()
	u := p.findUser(openID)
	u.heard = true
	list := change(u)
	told, listens := p.subscribeEvent(openID, event, list), p.pushTo != ""
	p.mu.Unlock()
	if !listens || len(list) == 0 {
		return nil
	}
	return p.Push(ctx, told)
}

// subscribeEvent returns the push payload of an event about subscribe messages.
func (p *Platform) subscribeEvent(openID, event string, list any) map[string]any {
	return map[string]any{
		"ToUserName": originalID, "FromUserName": openID, "CreateTime": p.cfg.Now().Unix(), "MsgType": "event",
		"Event": event, "List": list,
	}
}

// subscribeOrder is the control API's request with a user's answers to a subscription prompt, by template.
type subscribeOrder struct {
	OpenID  string            `json:"openid"`
	Results map[string]string `json:"results"`
}

func (p *Platform) orderSubscribe(o subscribeOrder) (any, error) {
	return map[string]bool{"ok": true}, p.Subscribe(p.closed, o.OpenID, o.Results)
}

func (p *Platform) orderUnsubscribe(o subscribeOrder) (any, error) {
	return map[string]bool{"ok": true}, p.Unsubscribe(p.closed, o.OpenID, slices.Sorted(maps.Keys(o.Results))...)
}
