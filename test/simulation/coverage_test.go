package simulation

import (
	"fmt"
	"net/http"
	"path"
	"regexp"
	"strings"

	"gongdi/api"
)

// coverage is what one run has met.
type coverage struct {
	happened   map[string]int  // by action
	doubted    map[string]int  // by kind of doubt and decision
	refused    map[string]int  // by predicted code
	answered   map[string]int  // by phase of a poll and what happened to a waiting answer
	reached    map[string]int  // by situation of a vote
	operations map[string]bool // each writing operation, as "POST /pledges/*/top-up", and whether it succeeded
}

func newCoverage() *coverage {
	return &coverage{happened: map[string]int{}, doubted: map[string]int{}, refused: map[string]int{},
		answered: map[string]int{}, reached: map[string]int{}, operations: map[string]bool{}}
}

// listOperations takes the writing operations from the server's routes.
func (c *coverage) listOperations(routes []api.Route) {
	parameter := regexp.MustCompile(`\{\w+\}`)
	for _, r := range routes {
		pattern := r.Method + " " + parameter.ReplaceAllString(strings.TrimPrefix(r.Path, "/api/v1"), "*")
		if r.Method != http.MethodGet && !c.operations[pattern] {
			c.operations[pattern] = false
		}
	}
}

// noteCall marks the operation that a request matches most closely.
func (c *coverage) noteCall(request string) error {
	request, _, _ = strings.Cut(request, "?")
	closest := ""
	for pattern := range c.operations {
		matches, err := path.Match(pattern, request)
		if err != nil {
			return err
		}
		if matches && len(pattern) > len(closest) {
			closest = pattern
		}
	}
	if closest == "" {
		return fmt.Errorf("the API does not describe %s", request)
	}
	c.operations[closest] = true
	return nil
}

func (c *coverage) countCalled() (n int) {
	for _, isCalled := range c.operations {
		if isCalled {
			n++
		}
	}
	return n
}
