package journey

import (
	"bytes"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/cache"
	"gongdi/internal/files"
	"gongdi/internal/robot/robottest"
	"gongdi/internal/store"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/service/evidence/evidencetest"
)

func (s *street) folder() files.Storage {
	s.T.Helper()
	folder, err := files.OpenFolder("file:" + s.FilesFolder)
	apitest.Check(s.T, err)
	s.T.Cleanup(func() { apitest.Check(s.T, folder.Close()) })
	return folder
}

// startMariaDB starts a server of the test's own, with the empty database gongdi, and returns root's connection.
func startMariaDB(t *testing.T, address string, more ...string) *sql.DB {
	t.Helper()
	me, err := user.Current()
	apitest.Check(t, err)
	data := t.TempDir()
	options := []string{"--no-defaults", "--user=" + me.Username, "--datadir=" + data, "--tmpdir=" + t.TempDir()}
	startProgram(t, data, nil, slices.Concat([]string{"mariadb-install-db"}, options,
		[]string{"--auth-root-authentication-method=normal", "--skip-test-db"})...).wantExit(0, "")
	apitest.Check(t, os.Mkdir(filepath.Join(data, "gongdi"), 0o700))
	host, port, _ := strings.Cut(address, ":")
	server := startProgram(t, data, nil, slices.Concat([]string{"mariadbd"}, options,
		[]string{"--socket=socket", "--bind-address=" + host, "--port=" + port}, more)...)
	root, err := sql.Open("mysql", "root@tcp("+address+")/")
	apitest.Check(t, err)
	t.Cleanup(func() { root.Close() })
	server.await("MariaDB", func() bool { return root.Ping() == nil })
	return root
}

// program is a process whose output a test reads. It is stopped when the test ends.
type program struct {
	t      *testing.T
	cmd    *exec.Cmd
	output string // a file
	exited chan struct{}
}

func startProgram(t *testing.T, folder string, env []string, args ...string) *program {
	t.Helper()
	p := &program{t, exec.Command(args[0], args[1:]...), filepath.Join(t.TempDir(), "output"), make(chan struct{})}
	output, err := os.Create(p.output)
	apitest.Check(t, err)
	defer output.Close()
	p.cmd.Dir, p.cmd.Env, p.cmd.Stdout, p.cmd.Stderr = folder, append(os.Environ(), env...), output, output
	p.cmd.Stdin = strings.NewReader(apitest.Password + "\n")
	apitest.Check(t, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // wantExit reads the code
		close(p.exited)
	}()
	t.Cleanup(p.terminate)
	return p
}

func (p *program) terminate() {
	_ = p.cmd.Process.Signal(syscall.SIGTERM) // it may have exited
	<-p.exited
}

func (p *program) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

func (p *program) readOutput() string {
	text, err := os.ReadFile(p.output)
	apitest.Check(p.t, err)
	return string(text)
}

func (p *program) await(what string, done func() bool) {
	p.t.Helper()
	for begun := time.Now(); !done(); time.Sleep(50 * time.Millisecond) {
		if p.hasExited() && !done() || time.Since(begun) > 3*time.Minute {
			p.t.Fatalf("waited in vain for %s:\n%s", what, p.readOutput())
		}
	}
}

func (p *program) awaitOutput(text string) {
	p.t.Helper()
	p.await(text, func() bool { return strings.Contains(p.readOutput(), text) })
}

func (p *program) awaitStatus(url string, status int) {
	p.t.Helper()
	p.await(url, func() bool {
		response, err := http.Get(url)
		return err == nil && response.Body.Close() == nil && response.StatusCode == status
	})
}

func (p *program) wantExit(code int, text string) {
	p.t.Helper()
	p.await("the exit", p.hasExited)
	if got := p.cmd.ProcessState.ExitCode(); got != code || !strings.Contains(p.readOutput(), text) {
		p.t.Fatalf("exit %d, want %d with %q:\n%s", got, code, text, p.readOutput())
	}
}

var portsTried atomic.Int64

// findFreeAddress returns a port below those that the kernel hands out, so that no parallel test's
// server or connection takes it before the program does.
func findFreeAddress(t *testing.T) string {
	t.Helper()
	const first, count = 12000, 8000
	for range count {
		address := fmt.Sprint("127.0.0.1:", first+(int64(os.Getpid())*1000+portsTried.Add(1))%count)
		if listener, err := net.Listen("tcp", address); err == nil {
			apitest.Check(t, listener.Close())
			return address
		}
	}
	t.Fatal("no port is free")
	return ""
}

func skipUnlessInstalled(t *testing.T, name string) {
	if _, err := exec.LookPath(name); err != nil {
		t.Skip(name + " is not installed")
	}
}

// countedPhone is a resident of the estate 变迁里 whose requests are counted.
type countedPhone struct {
	*households
	token  string
	counts map[string][]int64 // of statements, by request, one for each time that it was sent
}

func newCountedPhone(h *apitest.App) *countedPhone {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
	imported := s.Upload(s.clerk, importsPath, "list.csv", householdList("甲")).Want(201)
	s.estates = map[string]string{"变迁里": imported.Text("estates", 0, "id")}
	return &countedPhone{households: &households{stairwell: s.stairwell("变迁里")}, counts: map[string][]int64{}}
}

// as returns another resident's phone, whose requests go into the same counts.
func (p *countedPhone) as(token string) *countedPhone {
	return &countedPhone{p.households, token, p.counts}
}

var routeParameter = regexp.MustCompile(`\{\w+\}`)

// send counts a request, given as a method, a route and an optional remark. The ids fill the route's parameters.
func (p *countedPhone) send(request string, body any, ids ...string) apitest.Answer {
	p.T.Helper()
	words := strings.Fields(request)
	path := words[1]
	for _, id := range ids {
		path = strings.Replace(path, routeParameter.FindString(path), id, 1)
	}
	return p.measure(request, func() apitest.Answer { return p.Do(words[0], p.token, "/api/v1"+path, body) })
}

// read counts a GET of each of some routes, which spaces separate.
func (p *countedPhone) read(routes string, ids ...string) {
	p.T.Helper()
	for route := range strings.FieldsSeq(routes) {
		p.send("GET "+route, nil, ids...)
	}
}

// officeTexts are the answers that quote a record or paper. All others must use the phone's everyday words.
var officeTexts = []string{"GET /me/data", "GET /pledges/{id}/certificate", "GET /lift-plans/{id}/agreement"}

// measure first lets the caches expire, so that no count depends on the speed of the test.
func (p *countedPhone) measure(request string, do func() apitest.Answer) apitest.Answer {
	p.T.Helper()
	p.Wait(cache.TTL)
	before := p.DB.CountStatements()
	answer := do()
	if answer.Status >= 300 {
		p.T.Errorf("%s: %s", request, answer.Raw)
	}
	p.counts[request] = append(p.counts[request], p.DB.CountStatements()-before)
	if !slices.Contains(officeTexts, request) {
		shown := answer
		shown.Raw = []byte(strings.ReplaceAll(string(answer.Raw), `"notice":"认缴`, "")) // no page shows a pledge's notice
		shown.Lacks("认缴", "封存", "核验材料", "诉求", "绑定")
	}
	return answer
}

// visit sends the seven requests of an owner's first visit.
func (p *countedPhone) visit(account, motion string, home int, owner inventedPerson) (voter string) {
	p.token = p.send("POST /auth/wechat", object{"code": p.Wechat.LoginCode(account)}).Text("token")
	p.read("/estates/{id}/properties?building=1&unit=1", p.estates["变迁里"])
	p.send("POST /me/bindings", object{"property_id": p.home(home), "relation": "owner", "name": owner.name(),
		"id_last6": owner.document()[12:], "privacy_version": p.Get("", "/api/v1/public/privacy").Text("version")})
	voter = p.send("GET /motions/{id}", nil, motion).Text("my_ballots", 0, "voter_id")
	p.send("PUT /motions/{id}/ballots/{voter_id}", object{"choice": "agree"}, motion, voter)
	p.read("/motions/{id}/tally", motion)
	p.send("GET /me/home (newcomer)", nil)
	return voter
}

// watchedVote is an open vote with one voter, in a street that has a group robot.
type watchedVote struct {
	*street
	group                 robottest.Group
	motion, owner, ballot string
}

func openWatchedVote(t *testing.T, h *apitest.App) *watchedVote {
	v := &watchedVote{street: open(t, h)}
	robot := httptest.NewServer(&v.group)
	t.Cleanup(robot.Close)
	h.System.Robot.Webhook = robot.URL + robottest.WeCom
	v.motion = v.put("临江花园", object{"closes_at": h.Now().Add(20 * time.Hour), "count_until": h.Now().Add(21 * time.Hour)})
	voter, home := homeOf(v.voters(v.motion)[0])
	v.owner = v.bind("owner", home, "owner")
	v.ballot = "/api/v1/motions/" + v.motion + "/ballots/" + voter
	apitest.Check(t, h.Voting.StartHeartbeat(t.Context()))
	return v
}

func (v *watchedVote) cast() apitest.Answer {
	return v.Put(v.owner, v.ballot, object{"choice": "agree", "comment": store.NewID()})
}

func (v *watchedVote) wantSent(times int, words string) {
	v.T.Helper()
	if sent := strings.Join(v.group.Drain(), "\n"); strings.Count(sent, words) != times {
		v.T.Fatalf("the robot has %q, want %d times %q", sent, times, words)
	}
}

// checkLock keeps the database locked for 40 minutes under two replicas.
func (v *watchedVote) checkLock(lock, unlock func(), code, reason string) {
	v.T.Helper()
	ctx := v.T.Context()
	first := v.System.NewWriteWatch()
	second := v.System.NewWriteWatch()
	look := func(after time.Duration, want bool) {
		v.T.Helper()
		v.Wait(after)
		second.ProbeDatabase(ctx)
		if writable, err := first.ProbeDatabase(ctx); writable != want || (err == nil) != want {
			v.T.Fatalf("writable: %t, %v", writable, err)
		}
		if err := v.Voting.SealDue(ctx); (err == nil) != want {
			v.T.Fatalf("the heartbeat: %v", err)
		}
	}
	admin := v.Staff(model.RoleAdmin, "520523")
	look(time.Minute, true)
	lock()
	look(time.Minute, false)
	v.wantSent(0, "数据库")
	look(time.Minute, false)
	v.wantSent(2, reason)
	v.Get("", "/readyz").Code(503, code)
	v.Get(v.owner, "/api/v1/motions/"+v.motion).Want(200)
	v.Get(admin, staffRoot+"system/status").Want(200).Has(reason)
	v.wantCastRefused(code)
	look(19*time.Minute, false)
	look(19*time.Minute, false)
	v.wantSent(0, "数据库")

	unlock()
	v.Get("", "/readyz").Want(200)
	admin = v.Staff(model.RoleAdmin, "520523")
	look(0, true)
	_, err := v.System.NewWatch().RaiseAlarms(ctx)
	apitest.Check(v.T, err)
	v.wantSent(1, "数据库已恢复写入")
	v.Get(admin, staffRoot+"inbox").Want(200).Has("数据库已恢复写入")
	v.cast().Want(200)
	clerk := v.Staff(model.RoleStreet, apitest.Street)
	v.Get(clerk, staffRoot+"motions/"+v.motion).Want(200).Has(`"reason":"outage"`)
	v.Post(clerk, staffRoot+"motions/"+v.motion+"/resume", object{"reason": "已恢复"}).Want(200)
}

// wantCastRefused allows for the few ballots that still fit into the pages of a full database.
func (v *watchedVote) wantCastRefused(code string) {
	v.T.Helper()
	answer := v.cast()
	for code == "storage_full" && answer.Body["code"] == nil {
		answer = v.cast()
	}
	answer.Code(503, code)
}

// checkResult seals a motion, and holds its tally against the rows and its
// evidence against itself.
func (v *victim) checkResult(clerk, motion string, db *store.DB) {
	v.t.Helper()
	staff := "/api/v1/staff/motions/" + motion
	if status := v.post(v.t.Context(), clerk, staff+"/close", map[string]any{"reason": "核对"},
		nil); status != http.StatusOK {
		v.t.Fatalf("the result is not sealed: %d", status)
	}
	var tally struct{ Agree, Oppose struct{ Heads int64 } }
	v.get(v.t.Context(), clerk, staff+"/tally", &tally)
	for choice, counted := range map[string]int64{"agree": tally.Agree.Heads, "oppose": tally.Oppose.Heads} {
		var stands int64
		apitest.Check(v.t, db.Read(v.t.Context()).Raw("SELECT COUNT(*) FROM roll_voters WHERE motion_id = ? AND choice = ?",
			motion, choice).Scan(&stands).Error)
		if stands != counted {
			v.t.Errorf("%s: %d counted, %d stand", choice, counted, stands)
		}
	}
	request, err := http.NewRequestWithContext(v.t.Context(), http.MethodGet, v.url+staff+"/evidence.zip", nil)
	apitest.Check(v.t, err)
	request.Header.Set("Authorization", "Bearer "+clerk)
	response, err := http.DefaultClient.Do(request)
	apitest.Check(v.t, err)
	defer response.Body.Close()
	proof, err := io.ReadAll(response.Body)
	apitest.Check(v.t, err)
	report, err := evidencetest.Verify(bytes.NewReader(proof), int64(len(proof)), nil)
	apitest.Check(v.t, err)
	if !report.IsValid() {
		v.t.Errorf("the evidence is not sound: %+v", report.Findings)
	}
}

// victim is a server of its own process.
type victim struct {
	t                         *testing.T
	binary, database, keyFile string
	url                       string
	settings                  []string // beside the usual
	mayWait                   bool     // a 503 is an answer: its database is being replaced
	process                   *exec.Cmd
	tookBallot                atomic.Bool // since its last start
}

func (v *victim) start() {
	v.t.Helper()
	v.tookBallot.Store(false)
	address := findFreeAddress(v.t)
	v.url = "http://" + address
	v.process = exec.CommandContext(v.t.Context(), v.binary, "serve")
	v.process.Env = append(os.Environ(), "GONGDI_LISTEN="+address, "GONGDI_DATABASE="+v.database, "GONGDI_RATE_LIMIT=0",
		"GONGDI_LOG_LEVEL=error", "GONGDI_DATA_KEY_FILE="+v.keyFile, "GONGDI_VOTE_VERSIONS_A_DAY=100000")
	v.process.Env = append(v.process.Env, v.settings...)
	v.process.Stderr = os.Stderr
	apitest.Check(v.t, v.process.Start())
	for range 3000 { // a machine may be busy
		if response, err := http.Get(v.url + "/readyz"); err == nil {
			_ = response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return
			}
		}
		time.Sleep(20 * time.Millisecond)
	}
	v.t.Fatal("the server did not come up")
}

// awaitBallot waits until this process has acknowledged a ballot, so that a kill meets it at work on any machine.
func (v *victim) awaitBallot() {
	v.t.Helper()
	waitUntil(v.t, "the server acknowledges a ballot", v.tookBallot.Load)
}

func (v *victim) kill() {
	v.t.Helper()
	apitest.Check(v.t, v.process.Process.Kill())
	_ = v.process.Wait()
}

// cast answers the version that was acknowledged.
func (v *victim) cast(ctx context.Context, token, path, choice string) (int, bool) {
	return v.submit(ctx, token, path, `{"choice":"`+choice+`"}`)
}

// submit is cast with a whole body.
func (v *victim) submit(ctx context.Context, token, path, body string) (int, bool) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, v.url+path, strings.NewReader(body))
	if err != nil {
		return 0, false
	}
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, false // killed meanwhile
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	var answer struct{ Receipt struct{ Version int } }
	if err != nil || json.Unmarshal(content, &answer) != nil {
		return 0, false
	}
	if response.StatusCode == http.StatusServiceUnavailable && v.mayWait {
		return 0, false
	}
	if response.StatusCode != http.StatusOK {
		v.t.Errorf("%d %s", response.StatusCode, content)
		return 0, false
	}
	v.tookBallot.Store(true)
	return answer.Receipt.Version, true
}

// post answers the status; 0 when the server was killed meanwhile.
func (v *victim) post(ctx context.Context, token, path string, body, into any) int {
	content, err := json.Marshal(body)
	if err != nil {
		return 0
	}
	return v.ask(ctx, http.MethodPost, token, path, content, into)
}

func (v *victim) get(ctx context.Context, token, path string, into any) int {
	return v.ask(ctx, http.MethodGet, token, path, nil, into)
}

// upload sends a list until the server is killed.
func (v *victim) upload(ctx context.Context, token, path string, content []byte) {
	var form bytes.Buffer
	w := multipart.NewWriter(&form)
	part, err := w.CreateFormFile("file", "list.xlsx")
	apitest.Check(v.t, err)
	_, err = part.Write(content)
	apitest.Check(v.t, errors.Join(err, w.Close()))
	for ctx.Err() == nil {
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, v.url+path, bytes.NewReader(form.Bytes()))
		if err != nil {
			return
		}
		request.Header.Set("Authorization", "Bearer "+token)
		request.Header.Set("Content-Type", w.FormDataContentType())
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return
		}
		_ = response.Body.Close()
		if response.StatusCode != http.StatusCreated {
			v.t.Errorf("%s: %d", path, response.StatusCode)
			return
		}
	}
}

func (v *victim) ask(ctx context.Context, method, token, path string, content []byte, into any) int {
	request, err := http.NewRequestWithContext(ctx, method, v.url+path, bytes.NewReader(content))
	if err != nil {
		return 0
	}
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	if into != nil && json.NewDecoder(response.Body).Decode(into) != nil {
		return 0
	}
	if response.StatusCode >= http.StatusInternalServerError {
		v.t.Errorf("%s: %d", path, response.StatusCode)
	}
	return response.StatusCode
}

// useSlowPlatform has the server send its messages to a stand-in that takes so long for each.
// The phones have allowed one notice a kill, and its repetitions.
func (v *victim) useSlowPlatform(delay time.Duration, phones, kills int) (platform *standin.Platform, url string) {
	platform = standin.New(standin.Config{AppID: "wx-test", Secret: "secret"})
	for i := range phones {
		platform.Grant(fmt.Sprint("p-", i), "standin-notice", kills*kills)
	}
	apitest.Check(v.t, platform.Fail(standin.Fault{
		Path: "/cgi-bin/message/subscribe/send", DelayMS: int(delay.Milliseconds()), Times: 1000}))
	web := httptest.NewServer(platform)
	v.t.Cleanup(web.Close)
	v.settings = append(v.settings,
		"GONGDI_WECHAT_APPID=wx-test", "GONGDI_WECHAT_SECRET=secret", "GONGDI_WECHAT_BASE_URL="+web.URL)
	return platform, web.URL
}

// makeReadOnly has SQLite refuse all writes. No rollback undoes the pragma, so it is sent outside a transaction.
func makeReadOnly(t *testing.T, db *store.DB) {
	t.Helper()
	var writer gorm.ConnPool
	apitest.Check(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error {
		writer = tx.ConnPool
		return nil
	}))
	_, err := writer.ExecContext(t.Context(), "PRAGMA query_only = ON")
	apitest.Check(t, err)
}
