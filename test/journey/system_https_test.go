package journey

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/tlstest"
	"gongdi/service/evidence/evidencetest"
)

// trustPair has every request of a test trust one certificate.
func trustPair(t *testing.T, pair tlstest.Pair) {
	before := http.DefaultClient
	http.DefaultClient = pair.NewClient()
	t.Cleanup(func() { http.DefaultClient = before })
}

// startOffice serves a new database with the real program, and makes the account of a clerk.
// The App lends it its stand-in for WeChat, and sends its requests to url.
func startOffice(t *testing.T, binary, url string, env ...string) (*program, *apitest.App) {
	h, folder := apitest.OpenAtPresent(t, dbtest.SQLite(t)), t.TempDir()
	h.URL = url
	h.Client = nil // trustPair replaces the default one
	platform := httptest.NewServer(h.Wechat)
	t.Cleanup(platform.Close)
	server := startProgram(t, folder, append(env, "GONGDI_WECHAT_APPID=wx-test", "GONGDI_WECHAT_SECRET=secret",
		"GONGDI_WECHAT_BASE_URL="+platform.URL, "GONGDI_RATE_LIMIT=1000"), binary, "serve")
	server.awaitOutput(`"serving"`)
	startProgram(t, folder, nil, binary, "staff", "create", "--username", "clerk", "--role", "street",
		"--area", apitest.Street).wantExit(0, "")
	return server, h
}

// runMainJob imports a list, publishes a vote, casts ballots by phone and verifies the sealed result.
func runMainJob(t *testing.T, h *apitest.App) {
	session := h.Post("", "/api/v1/staff/session", map[string]any{"username": "clerk", "password": apitest.Password})
	if session.Want(200).Header.Get("Strict-Transport-Security") == "" {
		t.Error("no HSTS")
	}
	s := &street{App: h, clerk: session.Text("token")}
	imported := s.Upload(s.clerk, "/api/v1/staff/roster-imports?accept_valid=true", "list.xlsx", roster(t)).Want(201)
	s.estates = map[string]string{}
	for i := range imported.Items("estates") {
		s.estates[imported.Text("estates", i, "name")] = imported.Text("estates", i, "id")
	}
	motion := s.put("临江花园", nil)
	for _, v := range s.voters(motion)[:5] {
		voter, home := homeOf(v)
		s.Put(s.bind(voter, home, "tenant"), "/api/v1/motions/"+motion+"/ballots/"+voter, `{"choice":"agree"}`).Want(200)
	}
	s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/close", map[string]any{"reason": "核对"}).Want(200)
	proof := s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/evidence.zip").Want(200).Raw
	report, err := evidencetest.Verify(bytes.NewReader(proof), int64(len(proof)), nil)
	apitest.Check(t, err)
	if !report.IsValid() || report.Tally.Agree.Heads != 5 {
		t.Errorf("%d agree: %+v", report.Tally.Agree.Heads, report.Findings)
	}
}

// wantCompressedScript fetches the console's script.
func wantCompressedScript(t *testing.T, h *apitest.App, protocol string) {
	script := regexp.MustCompile(`assets/[^"]+\.js`).Find(h.Get("", "/office/").Want(200).Raw)
	response, err := http.Get(h.URL + "/office/" + string(script))
	apitest.Check(t, err)
	defer response.Body.Close()
	if script == nil || !response.Uncompressed || response.Proto != protocol {
		t.Errorf("%s by %s, gzipped: %t", script, response.Proto, response.Uncompressed)
	}
}

func TestTheMainJobRunsOverHTTPS(t *testing.T) {
	binary, folder, address := programPath(t), t.TempDir(), findFreeAddress(t)
	old, next := tlstest.NewPair(t, 10), tlstest.NewPair(t, 90)
	mismatched := tlstest.Pair{Cert: next.Cert, Key: old.Key}
	cert, key := mismatched.WriteFiles(t, folder)
	env := []string{"GONGDI_LISTEN=" + address, "GONGDI_TLS_CERT=" + cert, "GONGDI_TLS_KEY=" + key}
	startProgram(t, folder, env, binary, "serve").wantExit(1, "GONGDI_TLS_KEY")

	old.WriteFiles(t, folder)
	metrics := findFreeAddress(t)
	server, h := startOffice(t, binary, "https://"+address, append(env, "GONGDI_METRICS_LISTEN="+metrics)...)
	server.awaitOutput(h.URL + "/office/#/setup?code=")
	server.awaitStatus("http://"+address, 400)

	mismatched.WriteFiles(t, folder)
	server.awaitOutput("the previous certificate stays in use")
	trustPair(t, old)
	runMainJob(t, h)
	wantCompressedScript(t, h, "HTTP/1.1")
	scraped, err := http.Get("http://" + metrics + "/metrics")
	apitest.Check(t, err)
	defer scraped.Body.Close()
	if text, err := io.ReadAll(scraped.Body); !bytes.Contains(text, []byte(`gongdi_alarm{cause="certificate_expiry"} 1`)) {
		t.Errorf("a certificate with ten days left is no alarm: %v", err)
	}

	next.WriteFiles(t, folder)
	trustPair(t, next)
	server.awaitStatus(h.URL+"/readyz", 200)
	server.terminate()
	server.wantExit(0, "")
	if log := server.readOutput(); strings.Contains(log, "handshake") {
		t.Errorf("failed handshakes are logged:\n%s", log)
	}
}

func TestTheMainJobRunsBehindNginx(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	skipUnlessInstalled(t, "nginx")
	binary := programPath(t)
	for _, file := range []string{"nginx-site.conf", "nginx.conf"} {
		t.Run(file, func(t *testing.T) {
			front, back := findFreeAddress(t), findFreeAddress(t)
			server, h := startOffice(t, binary, "https://"+front, "GONGDI_LISTEN="+back, "GONGDI_TRUSTED_PROXIES=127.0.0.1")
			startNginx(t, file, front, back).awaitStatus(h.URL+"/readyz", 200)
			runMainJob(t, h)
			wantCompressedScript(t, h, "HTTP/2.0")
			server.terminate()
			h.Get("", "/office/").Code(503, "outcome_unknown")
		})
	}
}

// startNginx runs a sample with nothing changed but its addresses and folders.
func startNginx(t *testing.T, file, front, back string) *program {
	folder, pair := t.TempDir(), tlstest.NewPair(t, 90)
	pair.WriteFiles(t, folder)
	trustPair(t, pair)
	sample, err := os.ReadFile("../../deploy/" + file)
	text, upstream := string(sample), "api:8080"
	if file == "nginx-site.conf" { // inside a distribution's configuration, beside its default site
		upstream = "127.0.0.1:8080"
		text = "events {}\nhttp {\ngzip on; ssl_protocols TLSv1.2; access_log access.log;\n" +
			"server { listen 80 default_server; }\n" + text + "}"
	}
	text = strings.NewReplacer("listen 80", "listen "+findFreeAddress(t), "listen 443", "listen "+front, upstream, back,
		"/etc/gongdi/tls", folder, "/etc/nginx/tls", folder,
		"http {", "http { client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; "+
			"uwsgi_temp_path tmp; scgi_temp_path tmp;").Replace(text)
	apitest.Check(t, errors.Join(err, os.WriteFile(filepath.Join(folder, file), []byte(text), 0o600)))
	return startProgram(t, folder, nil, "nginx", "-p", folder, "-c", file, "-g", "daemon off; pid nginx.pid;")
}
