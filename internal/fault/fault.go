// Package fault defines the errors that may be shown to users. Each has a stable code for programs and a Chinese
// message for people. Any other error is internal, and the API does not reveal it.
package fault

import (
	"errors"
	"maps"
	"time"

	"gongdi/internal/slicex"
)

// Kind is the category of an Error. The API chooses the HTTP status by it.
type Kind int

// The kinds of error, in the order of their HTTP statuses.
const (
	Unreadable      Kind = iota + 1 // the request cannot be parsed
	Unauthenticated                 // the caller is not logged in, or the session has ended
	Forbidden                       // the caller lacks the right to do this
	NotFound                        // the resource does not exist, or is not visible to the caller
	Conflict                        // the resource's current state does not allow the action
	Stale                           // the resource has changed since the caller read it
	TooLarge                        // a size limit is exceeded
	Invalid                         // the request can be parsed, but a value is invalid
	TooMany                         // the caller has tried too often
	Unavailable                     // the server is busy, or something that it depends on has failed
)

// Field describes one invalid field of a request: its location, such as "body.closes_at", and a message in Chinese.
type Field struct {
	Location string
	Message  string
	Allowed  []string // the codes that the field accepts, if it was given an unknown one; for programs
}

// Error is an error that may be shown to a user. Declare it once, as a sentinel, at the top of the file that returns
// it. errors.Is compares by Code.
type Error struct {
	Kind       Kind
	Code       string
	Detail     string
	Fields     []Field
	RetryAfter time.Duration
	Extra      map[string]any // extra members of the API's error response (problem details)
}

// New returns an Error with the given kind, code and Chinese message, to be declared as a sentinel.
func New(kind Kind, code, detail string) *Error {
	return &Error{Kind: kind, Code: code, Detail: detail}
}

// Error returns only the code, so that logs contain nothing more.
func (e *Error) Error() string { return e.Code }

// Is reports whether target is an Error with the same code, regardless of its message and fields.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Code == e.Code
}

// At returns a copy of e with a field error added for the given location, such as "body.title".
func (e *Error) At(location, message string) *Error {
	return e.With(Field{Location: location, Message: message})
}

// With returns a copy of e with the field error f added.
func (e *Error) With(f Field) *Error {
	c := *e
	c.Fields = append(append([]Field(nil), e.Fields...), f)
	return &c
}

// WithDetailOf returns a copy of e that takes its message from cause, if cause is an Error.
func (e *Error) WithDetailOf(cause error) *Error {
	c := *e
	if refused, ok := errors.AsType[*Error](cause); ok {
		c.Detail = refused.Detail
	}
	return &c
}

// WithDetail returns a copy of e with a more specific message for the user.
func (e *Error) WithDetail(detail string) *Error {
	c := *e
	c.Detail = detail
	return &c
}

// WithRetryAfter returns a copy of e that tells the client how long to wait before it retries.
func (e *Error) WithRetryAfter(wait time.Duration) *Error {
	c := *e
	c.RetryAfter = wait
	return &c
}

// WithExtra returns a copy of e that adds a named value to the API's error response.
func (e *Error) WithExtra(name string, value any) *Error {
	c := *e
	c.Extra = maps.Clone(e.Extra)
	if c.Extra == nil {
		c.Extra = map[string]any{}
	}
	c.Extra[name] = value
	return &c
}

// Errors that all services share.
var (
	ErrNotFound  = New(NotFound, "not_found", "没有找到，或者您无权查看")
	ErrForbidden = New(Forbidden, "forbidden", "您没有权限进行这项操作")
	ErrInvalid   = New(Invalid, "invalid_request", "填写的内容有误，请检查后重试")
)

// InvalidField returns ErrInvalid with a message for the field at a location, such as body.title.
func InvalidField(location, message string) *Error { return ErrInvalid.At(location, message) }

// UnknownCode returns ErrInvalid for a field whose value is not one of the allowed codes, and lists those codes for
// programs. Screens show only the message.
func UnknownCode[Code ~string](location, message string, allowed []Code) *Error {
	codes := slicex.Map(allowed, func(c Code) string { return string(c) })
	return ErrInvalid.With(Field{Location: location, Message: message, Allowed: codes})
}

// First returns the first *Error among joined or wrapped errors, or err itself if there is none.
func First(err error) error {
	if refused, ok := errors.AsType[*Error](err); ok {
		return refused
	}
	return err
}
