package bench

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/wechat/standin"
)

// program is a built gongdi that serves in a process of its own, so that it can be of another release and
// its processor time is apart from the client's.
type program struct {
	b            *testing.B
	url, metrics string
	clerk        string
	wechat       *standin.Platform
	client       *http.Client
	command      func(args ...string) *exec.Cmd
	stop         func() // ends the running server
}

func buildProgram(b *testing.B) string {
	path := filepath.Join(b.TempDir(), "gongdi")
	if out, err := exec.Command("go", "build", "-o", path, "../..").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	return path
}

func freeAddress(b *testing.B) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	apitest.Check(b, err)
	defer listener.Close()
	return listener.Addr().String()
}

// newProgram prepares a program for a database, with further settings as NAME=VALUE.
func newProgram(b *testing.B, path, database string, settings ...string) *program {
	listen, folder := freeAddress(b), b.TempDir()
	p := &program{b: b, url: "http://" + listen + "/api/v1", metrics: freeAddress(b),
		wechat: standin.New(standin.Config{AppID: "wx-test", Secret: "secret", Now: time.Now}),
		client: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 128}}}
	wechat := httptest.NewServer(p.wechat)
	b.Cleanup(wechat.Close)
	b.Cleanup(p.wechat.Close)
	p.command = func(args ...string) *exec.Cmd {
		c := exec.Command(path, args...)
		c.Dir, c.Stdin = folder, strings.NewReader(apitest.Password)
		c.Env = []string{"GONGDI_DATABASE=" + database, "GONGDI_LISTEN=" + listen, "GONGDI_METRICS_LISTEN=" + p.metrics,
			"GONGDI_RATE_LIMIT=0", "GONGDI_WECHAT_APPID=wx-test", "GONGDI_WECHAT_SECRET=secret",
			"GONGDI_WECHAT_BASE_URL=" + wechat.URL, "GONGDI_BACKUP_AUTOSTART=false"}
		c.Env = append(c.Env, settings...)
		return c
	}
	return p
}

// serve starts the server, waits until it answers, and returns its process id.
func (p *program) serve() int {
	server := p.command("serve")
	apitest.Check(p.b, server.Start())
	p.stop = sync.OnceFunc(func() {
		p.client.CloseIdleConnections()
		apitest.Check(p.b, server.Process.Signal(os.Interrupt))
		apitest.Check(p.b, server.Wait())
	})
	p.b.Cleanup(p.stop)
	var err error
	for range 600 {
		time.Sleep(100 * time.Millisecond)
		if err = p.call("GET /public/privacy", "", nil, nil); err == nil {
			break
		}
	}
	apitest.Check(p.b, err)
	return server.Process.Pid
}

func (p *program) restart() {
	p.stop()
	p.serve()
}

// startProgram serves a database and logs a new clerk in.
func startProgram(b *testing.B, path, database string, settings ...string) *program {
	p := newProgram(b, path, database, settings...)
	out, err := p.command("staff", "create", "--username", "clerk", "--role", "street", "--area", apitest.Street).CombinedOutput()
	if err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	p.serve()
	var session struct{ Token string }
	apitest.Check(b, p.call("POST /staff/session", "", object{"username": "clerk", "password": apitest.Password}, &session))
	p.clerk = session.Token
	return p
}

type object = map[string]any

// call sends an object as JSON, or bytes as an uploaded list, and decodes a successful answer.
func (p *program) call(route, token string, body, answer any) error {
	var content bytes.Buffer
	contentType := "application/json"
	switch body := body.(type) {
	case object:
		json.NewEncoder(&content).Encode(body)
	case []byte:
		form := multipart.NewWriter(&content)
		file, _ := form.CreateFormFile("file", "list.csv")
		file.Write(body)
		form.Close()
		contentType = form.FormDataContentType()
	}
	method, path, _ := strings.Cut(route, " ")
	request, err := http.NewRequest(method, p.url+path, &content)
	if err != nil {
		return err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {contentType}}
	response, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	switch {
	case err == nil && response.StatusCode >= 300:
		return fmt.Errorf("%s: %s", route, text)
	case err != nil || answer == nil:
		return err
	}
	return json.Unmarshal(text, answer)
}

func (p *program) readMetric(name string) float64 {
	response, err := p.client.Get("http://" + p.metrics + "/metrics")
	apitest.Check(p.b, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	apitest.Check(p.b, err)
	found := regexp.MustCompile(`(?m)^` + name + ` (.*)$`).FindSubmatch(text)
	if found == nil {
		p.b.Fatalf("the server does not report %s", name)
	}
	value, err := strconv.ParseFloat(string(found[1]), 64)
	apitest.Check(p.b, err)
	return value
}

// listPrograms returns this program and the one that GONGDI_BENCH_BASELINE names, by the prefix of their figures.
func listPrograms(b *testing.B) map[string]string {
	programs := map[string]string{"": buildProgram(b)}
	if baseline := os.Getenv("GONGDI_BENCH_BASELINE"); baseline != "" {
		programs["baseline-"] = baseline
	}
	return programs
}

// reportMedians reports each figure's median over the rounds, and its median ratio to the baseline's.
func reportMedians(b *testing.B, measured map[string][]float64) {
	for unit, values := range measured {
		b.ReportMetric(median(values), unit)
		if baseline := measured["baseline-"+unit]; baseline != nil {
			b.ReportMetric(median(divide(values, baseline)), unit+"/baseline")
		}
	}
}
