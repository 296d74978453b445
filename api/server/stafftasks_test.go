package server_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/api/reference"
)

func TestEveryStaffOperationHasOneTaskAndAChineseSummaryOfItsOwn(t *testing.T) {
	t.Parallel()
	doc, texts := readReference(t)
	listed := map[string]int{}
	for _, task := range texts.StaffTasks {
		for _, o := range task.Operations {
			listed[o.ID]++
		}
	}
	idBySummary := map[string]string{}
	for id, o := range reference.IndexOperations(doc) {
		if !strings.HasPrefix(o.Path, "/api/v1/staff/") {
			if listed[id] > 0 {
				t.Errorf("%s is in api/reference/staff.yaml, but is no staff operation", id)
			}
			continue
		}
		if listed[id] != 1 || !chinese.MatchString(o.Summary) {
			t.Errorf("%s needs one line with a Chinese summary in api/reference/staff.yaml; it has %d, and reads %q",
				id, listed[id], o.Summary)
		}
		if other, taken := idBySummary[o.Summary]; taken {
			t.Errorf("%s and %s have the same summary %q", id, other, o.Summary)
		}
		idBySummary[o.Summary] = id
	}
}

func TestAPublishedDescriptionListsTheTasksOfItsOwnOperations(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	for _, address := range []string{"/openapi.json", "/openapi-resident.json"} {
		var doc struct {
			Paths map[string]map[string]struct{ OperationID string }
			Tasks []struct {
				Audience   string
				Operations []string
			} `json:"x-tasks"`
		}
		apitest.Check(t, json.Unmarshal(h.Get("", address).Want(http.StatusOK).Raw, &doc))
		audiences := map[string]string{}
		for _, task := range doc.Tasks {
			for _, id := range task.Operations {
				audiences[id] = task.Audience
			}
		}
		for path, operations := range doc.Paths {
			want := "resident"
			if strings.HasPrefix(path, "/api/v1/staff/") {
				want = "staff"
			}
			for _, o := range operations {
				if got := audiences[o.OperationID]; got != want {
					t.Errorf("%s: %s is in a task for %q, want %q", address, o.OperationID, got, want)
				}
				delete(audiences, o.OperationID)
			}
		}
		if len(audiences) > 0 {
			t.Errorf("%s has tasks with operations that it does not describe: %v", address, audiences)
		}
	}
}
