package server_test

import (
	"reflect"
	"testing"

	"gongdi/api/apitest"
	"gongdi/api/app"
	"gongdi/api/server"
)

func TestEachNilHookIsRefusedByName(t *testing.T) {
	t.Parallel()
	services := &apitest.SQLite(t).Services
	hooks := server.FindHooks(services)
	// The hooks of a service, of one that it embeds, and of one that only it points to.
	for _, name := range []string{"lifts.Hooks.Pledges", "motion.Hooks.Code", "assembly.Hooks.Committees"} {
		if !hooks[name].IsValid() {
			t.Errorf("%s is not found", name)
		}
	}
	for name, hook := range hooks {
		set := reflect.ValueOf(hook.Interface())
		hook.SetZero()
		if err := server.CheckHooks(services); err == nil || err.Error() != "hooks are not set: "+name {
			t.Errorf("without %s, checkHooks returns %v", name, err)
		}
		hook.Set(set)
	}
	apitest.Check(t, server.CheckHooks(services))
}

// isCallback reports whether a field holds functions other than the clock.
func isCallback(field reflect.StructField) bool {
	kind := field.Type.Kind()
	if kind == reflect.Slice || kind == reflect.Map {
		kind = field.Type.Elem().Kind()
	}
	return kind == reflect.Func && field.IsExported() && field.Name != "Clock" && field.Name != "Now"
}

func TestNoServiceHasAHookOutsideItsHooks(t *testing.T) {
	t.Parallel()
	for service := range reflect.TypeFor[app.Services]().Fields() {
		for field := range service.Type.Elem().Fields() {
			if isCallback(field) {
				t.Errorf("%s.%s belongs in Hooks, where the start checks it", service.Name, field.Name)
			}
		}
	}
}
