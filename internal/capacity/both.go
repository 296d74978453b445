package capacity

import (
	"errors"
	"fmt"
	"runtime/debug"
)

// RunBoth runs two independent functions at the same time, and returns their errors. A panic in the first becomes its
// error, because no request's recovery covers that goroutine. The panic's value may be personal data, and is left out.
func RunBoth(first, second func() error) error {
	done := make(chan error, 1)
	go func() {
		defer func() {
			if cause := recover(); cause != nil {
				done <- fmt.Errorf("panic of kind %T: %s", cause, debug.Stack())
			}
		}()
		done <- first()
	}()
	err := second()
	return errors.Join(err, <-done)
}
