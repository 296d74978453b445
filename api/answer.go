package api

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"time"

	"gongdi/internal/slicex"
)

// StaffName identifies a member of staff in a response. The handler usually sets only the ID; the missing names of a
// response are filled in with one query before it is sent.
type StaffName struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// StaffOf returns a StaffName for the staff ID, or nil if the ID is empty.
func StaffOf(id string) *StaffName {
	if id == "" {
		return nil
	}
	return &StaffName{ID: id}
}

// finishAnswer post-processes a handler's successful response. It converts times to the office's time zone, fills in
// staff names, and turns nil lists into [] unless their fields are optional or nullable. It does not look inside maps.
func (a *API) finishAnswer(ctx context.Context, out any) error {
	var unnamed []*StaffName
	finishValue(reflect.ValueOf(out), &unnamed)
	if len(unnamed) == 0 {
		return nil
	}
	ids := slicex.Map(unnamed, func(s *StaffName) string { return s.ID })
	names, err := a.sessions.Names(ctx, ids)
	if err != nil {
		return fmt.Errorf("name the staff of an answer: %w", err)
	}
	for _, s := range unnamed {
		s.Name = names[s.ID]
	}
	return nil
}

// NormalizeValue prepares a value for use in an error response: as in a normal response, times are converted to the
// office's time zone and nil lists become [].
func NormalizeValue[T any](value T) T {
	finishValue(reflect.ValueOf(&value), new([]*StaffName))
	return value
}

func finishValue(v reflect.Value, unnamed *[]*StaffName) {
	switch v.Kind() { //nolint:exhaustive // the others hold nothing
	case reflect.Pointer:
		if v.IsNil() {
			return
		}
		if v.Type().Elem() == instant { // Replace the pointer: it may point into a row that other requests read.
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

// answerFields caches the results of fieldsToFinish by type, because reading a struct's tags costs more than encoding
// the struct.
var answerFields sync.Map

// fieldsToFinish returns the fields of a struct type that finishAnswer must visit in order to convert times, turn nil
// lists into [] and fill in staff names. These are the exported pointers, slices and structs.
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
