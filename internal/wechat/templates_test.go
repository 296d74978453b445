package wechat_test

import (
	"errors"
	"reflect"
	"testing"

	"gongdi/internal/wechat"
)

func TestTemplatesAreListedWithTheirKeywords(t *testing.T) {
	templates, err := open(t).ListTemplates(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	want := wechat.Template{ID: "standin-community", Title: "社区事务提醒", LongTerm: true, Keywords: []wechat.Keyword{
		{Key: "thing2", Label: "事项名称"}, {Key: "thing5", Label: "提醒内容"},
		{Key: "enum_string1", Label: "消息类型", Options: []string{"缴费提醒", "社区通知"}},
		{Key: "name7", Label: "发布单位"}, {Key: "time3", Label: "发布时间"},
	}}
	if templates[0].LongTerm || !reflect.DeepEqual(templates[1], want) {
		t.Errorf("%+v", templates[:2])
	}
}

func TestANoteMustHaveTheKeysOfItsTemplate(t *testing.T) {
	o := open(t)
	o.platform.Grant(openID, "standin-community", 1)
	send := func(change func(data map[string]string)) error {
		data := map[string]string{"thing2": "停水", "thing5": "请储水", "enum_string1": "社区通知", "name7": "社区",
			"time3": "15:01"}
		change(data)
		_, err := o.Notify(t.Context(), wechat.SubscribeMessage{To: openID, Template: "standin-community", Data: data})
		return err
	}
	for name, change := range map[string]func(map[string]string){
		"a missing key":                 func(data map[string]string) { delete(data, "name7") },
		"another key":                   func(data map[string]string) { data["thing9"] = "多余" },
		"a value beyond the enumerated": func(data map[string]string) { data["enum_string1"] = "别的" },
	} {
		if err := send(change); !errors.Is(err, wechat.ErrMessageRejected) || wechat.Code(err) != 47003 {
			t.Errorf("%s: %v", name, err)
		}
	}
	for range 2 { // one consent to a long-term template lasts
		if err := send(func(map[string]string) {}); err != nil {
			t.Error(err)
		}
	}
}
