package server_test

import (
	"reflect"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/api/server"
)

// isHook reports whether a service's field holds functions other than the clock.
func isHook(field reflect.StructField) bool {
	kind := field.Type.Kind()
	if kind == reflect.Slice || kind == reflect.Map {
		kind = field.Type.Elem().Kind()
	}
	return kind == reflect.Func && field.IsExported() && field.Name != "Clock" && field.Name != "Now"
}

func TestEachUnwiredHookIsRefusedByName(t *testing.T) {
	t.Parallel()
	s := apitest.SQLite(t).Server
	wantRefusal := func(service any, name string) {
		hook := reflect.ValueOf(service).Elem().FieldByName(name)
		defer hook.Set(reflect.ValueOf(hook.Interface()))
		hook.SetZero()
		if err := server.CheckHooks(s); err == nil || !strings.Contains(err.Error(), "."+name) {
			t.Errorf("without %s of %T, checkHooks returns %v", name, service, err)
		}
	}
	wantRefusal(s.Endings, "Events")
	wantRefusal(s.Lifts, "Pledges")
	wantRefusal(s.Voting.Assembly, "Committees")
	services := reflect.ValueOf(s.Services)
	for i := range services.NumField() {
		service := services.Field(i).Interface()
		if service == s.System { // its functions come later, from a process that has them
			continue
		}
		for _, field := range reflect.VisibleFields(reflect.TypeOf(service).Elem()) {
			if isHook(field) {
				wantRefusal(service, field.Name)
			}
		}
	}
	apitest.Check(t, server.CheckHooks(s))
}
