package cmd

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/cmd/demo"
	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/document/papertest"
)

// clerk asks the API as the demo's street does.
type clerk struct {
	*testing.T
	api   http.Handler
	token string
}

func (c *clerk) call(method, path string, body any) *httptest.ResponseRecorder {
	c.Helper()
	text, err := json.Marshal(body)
	if err != nil {
		c.Fatal(err)
	}
	request := httptest.NewRequestWithContext(c.Context(), method, path, bytes.NewReader(text))
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+c.token)
	answer := httptest.NewRecorder()
	c.api.ServeHTTP(answer, request)
	return answer
}

func (c *clerk) read(method, path string, body, into any) {
	c.Helper()
	answer := c.call(method, path, body)
	if err := json.Unmarshal(answer.Body.Bytes(), into); answer.Code > 299 || err != nil {
		c.Fatalf("%s: %d %s", path, answer.Code, answer.Body)
	}
}

// list gives the ids of a list.
func (c *clerk) list(path string) (ids []string) {
	c.Helper()
	var page struct{ Items []struct{ ID, Code string } }
	c.read(http.MethodGet, path, nil, &page)
	for _, item := range page.Items {
		ids = append(ids, item.ID+item.Code)
	}
	return ids
}

// newClerk logs the demo's street in.
func newClerk(t *testing.T, h *app) *clerk {
	t.Helper()
	c := &clerk{T: t, api: h.API.Handler()}
	var session struct{ Token string }
	c.read(http.MethodPost, "/api/v1/staff/session", map[string]string{"username": "demo-street",
		"password": "Gong-Di-2026"}, &session)
	c.token = session.Token
	return c
}

const ofStaff = "/api/v1/staff/"

// bulletin is the one paper that the demo has nothing for; TestNoPaperSaysWhatAnOfficeWouldNotPost
// writes it.
const bulletin = ofStaff + "assessments/{period}/bulletin.pdf"

// auditExport is never posted: it is the auditor's, and holds account names and action codes on purpose.
const auditExport = ofStaff + "audit.xlsx"

// purposes are what money is gathered for, as lists of it ask.
func (c *clerk) purposes() (out []string) {
	c.Helper()
	for kind, list := range map[string]string{"estate": "estates", "lift": "lift-plans"} {
		for _, id := range c.list(ofStaff + list + "?page_size=50") {
			out = append(out, "?purpose_type="+kind+"&purpose_id="+id)
		}
	}
	return out
}

// places are all addresses of a paper: one for each thing that it can be of.
func (c *clerk) places(path string) (out []string) {
	c.Helper()
	kind, _, _ := strings.Cut(strings.TrimPrefix(path, ofStaff), "/")
	switch {
	case strings.Contains(path, "{mediation_id}"):
		var held struct{ ID string }
		path = strings.Replace(path, "{id}", c.list(ofStaff + kind)[0], 1)
		c.read(http.MethodPost, strings.Replace(path, "/{mediation_id}/agreement.pdf", "", 1), map[string]any{
			"held_on": "2026-01-05", "place": "社区", "present": []string{"住户甲", "住户乙"}, "outcome": "agreed",
			"facts": "楼上漏水，楼下天花板受损。", "agreement": "楼上一周内修好水管。"}, &held)
		out = []string{strings.Replace(path, "{mediation_id}", held.ID, 1)}
	case strings.Contains(path, "{body_id}"):
		for _, id := range c.list(ofStaff + kind + "?page_size=50") {
			var page struct{ Bodies []struct{ ID string } }
			c.read(http.MethodGet, ofStaff+kind+"/"+id+"/committee", nil, &page)
			for _, body := range page.Bodies {
				out = append(out, strings.NewReplacer("{id}", id, "{body_id}", body.ID).Replace(path))
			}
		}
	case strings.Contains(path, "{settlement_id}"):
		for _, id := range c.list(ofStaff + kind) {
			for _, settlement := range c.list(ofStaff + kind + "/" + id + "/settlements") {
				out = append(out, strings.NewReplacer("{id}", id, "{settlement_id}", settlement).Replace(path))
			}
		}
	case strings.HasSuffix(path, "/preview.pdf"):
		var draft struct{ ID string }
		c.read(http.MethodPost, ofStaff+kind, map[string]any{"kind": "announcement", "title": "停水通知",
			"body": "1~3栋上午停水。", "audience": map[string]string{"type": "estate", "id": c.list(ofStaff + "estates")[0]}},
			&draft)
		out = []string{strings.Replace(path, "{id}", draft.ID, 1)}
	case kind == "codes":
		for _, of := range []string{"estate", "motion", "survey", "notice"} {
			for _, id := range c.list(ofStaff + of + "s?page_size=50") {
				out = append(out, strings.NewReplacer("{type}", of, "{id}", id).Replace(path))
			}
		}
	case kind == "survey-templates":
		for _, code := range c.list(ofStaff + kind) {
			out = append(out, path+"?code="+code)
		}
	case kind == "todo.pdf":
		for _, id := range c.list(ofStaff + "estates?page_size=50") {
			out = append(out, path+"?estate_id="+id)
		}
	case kind == "pledges":
		for _, of := range c.purposes() {
			for _, id := range c.list(ofStaff + kind + of) {
				out = append(out, strings.Replace(path, "{id}", id, 1))
			}
		}
	case strings.HasPrefix(kind, "pledges.") || kind == "certificates.pdf":
		for _, of := range c.purposes() {
			out = append(out, path+of)
		}
	case strings.Contains(path, "{id}"):
		for _, id := range c.list(ofStaff + kind + "?page_size=50") {
			out = append(out, strings.Replace(path, "{id}", id, 1))
		}
	default:
		out = []string{path}
	}
	return out
}

// readPapers makes every paper that the API offers and notes which there are.
func (c *clerk) readPapers(made map[string]int) {
	c.Helper()
	var api struct{ Paths map[string]map[string]any }
	c.read(http.MethodGet, "/openapi.json", nil, &api)
	for path, methods := range api.Paths {
		pdf, book := strings.HasSuffix(path, ".pdf"), strings.HasSuffix(path, ".xlsx")
		if !strings.HasPrefix(path, ofStaff) || methods["get"] == nil || !pdf && !book || path == bulletin ||
			path == auditExport {
			continue
		}
		made[path] += 0
		for _, place := range c.places(path) {
			made[path] += c.check(place, c.call(http.MethodGet, place, nil))
			if draft, ok := strings.CutSuffix(place, "/preview.pdf"); ok { // a draft has no other papers
				if answer := c.call(http.MethodDelete, draft, nil); answer.Code != http.StatusNoContent {
					c.Fatalf("%s: %d %s", draft, answer.Code, answer.Body)
				}
			}
		}
	}
	for _, id := range c.list(ofStaff + "motions?page_size=50") {
		const sheets = ofStaff + "sheets/print"
		made[sheets] += c.check(sheets+" "+id, c.call(http.MethodPost, sheets, map[string]any{"motion_ids": []string{id}}))
	}
}

// checkEstateFile reads the papers of an estate's file (一小区一档).
func (c *clerk) checkEstateFile(h *app, estate string) (papers int) {
	c.Helper()
	var job struct{ ID string }
	c.read(http.MethodPost, ofStaff+"exports", map[string]string{"kind": "estate_file", "id": estate}, &job)
	if err := h.Jobs.RunQueued(c.Context(), store.NewID()); err != nil {
		c.Fatal(err)
	}
	file := c.call(http.MethodGet, ofStaff+"exports/"+job.ID+"/file", nil).Body.Bytes()
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		c.Fatalf("%v: %.200s", err, file)
	}
	for _, entry := range archive.File {
		if !strings.HasSuffix(entry.Name, ".pdf") && !strings.HasSuffix(entry.Name, ".xlsx") {
			continue
		}
		content, err := fs.ReadFile(archive, entry.Name)
		if err != nil {
			c.Fatal(err)
		}
		answer := httptest.NewRecorder()
		answer.Body.Write(content)
		papers += c.check(entry.Name, answer)
	}
	return papers
}

// check reads a paper; one that cannot be had as things are is none.
func (c *clerk) check(name string, answer *httptest.ResponseRecorder) int {
	c.Helper()
	switch file := answer.Body.Bytes(); {
	case answer.Code == http.StatusConflict:
		return 0
	case answer.Code != http.StatusOK:
		c.Errorf("%s: %d %s", name, answer.Code, file)
		return 0
	case bytes.HasPrefix(file, []byte("%PDF-")):
		papertest.CheckPDF(c.T, name, file)
	default:
		// An auditor cannot check the index of an estate's file without the name of its digest.
		cells := slices.DeleteFunc(papertest.Cells(c.T, file), func(cell string) bool { return cell == "指纹（SHA-256）" })
		papertest.CheckWords(c.T, name, cells)
	}
	return 1
}

// checkStages fails for each estate or lift that came to its stage past an unfinished one, or is rated too early.
func (c *clerk) checkStages() {
	var rated []string
	for _, list := range []string{"estates", "lift-plans"} {
		for _, id := range c.list(ofStaff + list + "?page_size=50") {
			var page struct {
				Way struct {
					Stage        string
					Lacking      []struct{ Message string }
					Satisfaction *struct{}
				}
			}
			c.read(http.MethodGet, ofStaff+list+"/"+id+"/page", nil, &page)
			if page.Way.Stage == "" || len(page.Way.Lacking) > 0 {
				c.Errorf("one of the %s is in the stage %q and lacks %v", list, page.Way.Stage, page.Way.Lacking)
			}
			if page.Way.Satisfaction != nil {
				rated = append(rated, page.Way.Stage)
			}
		}
	}
	slices.Sort(rated)
	if want := []string{"done", "evaluation"}; !slices.Equal(rated, want) {
		c.Errorf("the estates with a satisfaction survey are in the stages %v, want %v", rated, want)
	}
}

// TestEveryPaperOfTheDemoCanBePosted makes all papers of seven estates: now,
// when what runs now is over, and by an office that has no mini-program.
func TestEveryPaperOfTheDemoCanBePosted(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	if err := startLog("error"); err != nil {
		t.Fatal(err)
	}
	env := &environment{Context: t.Context(), out: io.Discard, now: time.Now}
	platform, address, stop, err := startStandins(env)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	clock, settings := demo.NewClock(time.Now), demoSettings(t.TempDir(), address, 0)
	settings.Database = dbtest.SQLiteAddress(t)
	run := func(then func(h *app)) {
		t.Helper()
		h, err := openApp(env, settings, true, clock.Now)
		if err != nil {
			t.Fatal(err)
		}
		if err := h.db.DisableSync(env); err != nil {
			t.Fatal(err)
		}
		then(h)
		if err := h.closeAll(); err != nil {
			t.Fatal(err)
		}
	}
	made := map[string]int{}
	run(func(h *app) {
		if err := demo.New(h.Server, platform, clock).Seed(env); err != nil {
			t.Fatal(explainRefusal(err))
		}
		c := newClerk(t, h)
		c.checkStages()
		c.checkCountySheet()
		c.readPapers(made)
	})
	settings.Wechat = config.Wechat{}
	clock = demo.NewClock(func() time.Time { return time.Now().AddDate(0, 0, 60) })
	run(func(h *app) {
		if err := h.Voting.SealDue(context.WithoutCancel(env)); err != nil {
			t.Fatal(err)
		}
		c := newClerk(t, h)
		c.readPapers(made)
		for _, id := range c.list(ofStaff + "estates?page_size=50") {
			made["estate files"] += c.checkEstateFile(h, id)
		}
	})
	for path, papers := range made {
		if papers == 0 {
			t.Errorf("nothing was made by %s", path)
		}
	}
}
