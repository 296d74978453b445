package api

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"
)

// StaffName says which member of staff did something. A handler gives the id;
// the name is added before the answer is sent, with one query for all in it.
type StaffName struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// StaffOf names who did something that may not have been done yet.
func StaffOf(id string) *StaffName {
	if id == "" {
		return nil
	}
	return &StaffName{ID: id}
}

// finishAnswer does for every answer what no handler need think of: instants are in the
// office's zone, a list without members is [], and members of staff have their names.
func (a *API) finishAnswer(ctx context.Context, out any) error {
	var unnamed []*StaffName
	finishValue(reflect.ValueOf(out), &unnamed)
	if len(unnamed) == 0 {
		return nil
	}
	ids := make([]string, 0, len(unnamed))
	for _, s := range unnamed {
		ids = append(ids, s.ID)
	}
	names, err := a.sessions.Names(ctx, ids)
	if err != nil {
		return fmt.Errorf("name the staff of an answer: %w", err)
	}
	for _, s := range unnamed {
		s.Name = names[s.ID]
	}
	return nil
}

// Finished gives a value that a problem carries the zone and the empty lists of an answer.
func Finished[T any](value T) T {
	finishValue(reflect.ValueOf(&value), new([]*StaffName))
	return value
}

func finishValue(v reflect.Value, unnamed *[]*StaffName) {
	switch v.Kind() { //nolint:exhaustive // the others hold nothing
	case reflect.Pointer:
		if v.IsNil() {
			return
		}
		if v.Type().Elem() == instant { // it may point into a row that others read
			v.Set(reflect.ValueOf(new(Time(*v.Interface().(*time.Time)))))
			return
		}
		finishValue(v.Elem(), unnamed)
	case reflect.Slice:
		if v.Type().Elem().Kind() != reflect.Uint8 {
			for i := range v.Len() {
				finishValue(v.Index(i), unnamed)
			}
		}
	case reflect.Struct:
		finishStruct(v, unnamed)
	}
}

func finishStruct(v reflect.Value, unnamed *[]*StaffName) {
	switch s := v.Addr().Interface().(type) {
	case *time.Time:
		if !s.IsZero() {
			*s = Time(*s)
		}
	case *StaffName:
		if s.ID != "" && s.Name == "" {
			*unnamed = append(*unnamed, s)
		}
	default:
		for _, field := range fieldsToFinish(v.Type()) {
			value := v.Field(field.index)
			if field.alwaysList && value.IsNil() {
				value.Set(reflect.MakeSlice(value.Type(), 0, 0))
			}
			finishValue(value, unnamed)
		}
	}
}

type answerField struct {
	index      int
	alwaysList bool
}

// answerFields caches fieldsToFinish: to read a struct's tags costs more than to encode it.
var answerFields sync.Map

// fieldsToFinish are the fields of a struct that may hold a list, an instant or a name.
func fieldsToFinish(t reflect.Type) []answerField {
	if known, ok := answerFields.Load(t); ok {
		return known.([]answerField)
	}
	var fields []answerField
	for f := range t.Fields() {
		kind := f.Type.Kind()
		if f.IsExported() && (kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Struct) {
			fields = append(fields, answerField{f.Index[0], kind == reflect.Slice && isAlwaysList(f.Tag)})
		}
	}
	answerFields.Store(t, fields)
	return fields
}

func isAlwaysList(tag reflect.StructTag) bool {
	name, inJSON := tag.Lookup("json")
	return inJSON && !strings.Contains(name, ",omit") && tag.Get("nullable") == ""
}
