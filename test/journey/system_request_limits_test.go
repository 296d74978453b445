package journey

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
)

// beginUpload sends the head of an upload and waits until the server asks for
// the rest, or refuses.
func beginUpload(t *testing.T, h *apitest.App, token string) (answer string) {
	t.Helper()
	conn, err := net.Dial("tcp", strings.TrimPrefix(h.URL, "http://"))
	apitest.Check(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	_, err = fmt.Fprintf(conn, "POST /api/v1/files HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: "+
		"multipart/form-data; boundary=b\r\nContent-Length: %d\r\nExpect: 100-continue\r\n\r\n",
		token, api.LargestUpload)
	apitest.Check(t, err)
	answer, err = bufio.NewReader(conn).ReadString('\n')
	apitest.Check(t, err)
	return answer
}

// TestUnfinishedUploadsOfOnePersonLeaveRoomForOthers begins many and finishes none.
func TestUnfinishedUploadsOfOnePersonLeaveRoomForOthers(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	attacker, other := h.Resident("attacker"), h.Resident("other")
	taken := 0
	for range 101 {
		switch answer := beginUpload(t, h, attacker); {
		case strings.Contains(answer, "100 Continue"):
			taken++
		case !strings.Contains(answer, "503"):
			t.Fatal(answer)
		}
	}
	if taken != 10 {
		t.Errorf("%d unfinished uploads are held", taken)
	}
	if refused := h.Upload(attacker, "/api/v1/files", "a.png",
		photo(t)); refused.Status != 201 { // a small one still finds room
		refused.Code(503, "busy")
		if refused.Header.Get("Retry-After") == "" {
			t.Error("it is not said when to try again")
		}
	}
	h.Upload(other, "/api/v1/files", "a.png", photo(t)).Want(201)
}

// TestAMadeUpSessionCountsForItsAddress sends a new header each time.
func TestAMadeUpSessionCountsForItsAddress(t *testing.T) {
	t.Parallel()
	h := apitest.Open(t, dbtest.SQLite(t), api.NewLocalLimits(1))
	known := h.Resident("known")
	refused := 0
	for i := range 40 {
		token := fmt.Sprintf("%043d", i)
		if h.Get(token, "/api/v1/me").Status == http.StatusTooManyRequests {
			refused++
		}
	}
	if refused == 0 {
		t.Error("forty requests with forty made-up sessions were let through at one a second")
	}
	h.Get(known, "/api/v1/me").Want(200) // behind the same address
}

// TestWhatAResidentSentIsOnlySaved asks for it as the office does.
func TestWhatAResidentSentIsOnlySaved(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	resident := h.Resident("somebody")
	id := h.Upload(resident, "/api/v1/files", "a.png", photo(t)).Want(201).Text("id")
	shown := h.Get(resident, "/api/v1/me/files/"+id).Want(200)
	if how := shown.Header.Get("Content-Disposition"); !strings.HasPrefix(how, "attachment") {
		t.Error(how)
	}
}

// TestTheProxyLetsEveryLargeRequestThrough holds the delivered configuration
// against the routes.
func TestTheProxyLetsEveryLargeRequestThrough(t *testing.T) {
	t.Parallel()
	proxy, err := os.ReadFile("../../deploy/nginx.conf")
	apitest.Check(t, err)
	rule := regexp.MustCompile(`location ~ (\S+) \{`).FindSubmatch(proxy)
	if rule == nil {
		t.Fatal("no rule for large requests")
	}
	large := regexp.MustCompile(string(rule[1]))
	for _, r := range apitest.SQLite(t).API.Routes() {
		path := regexp.MustCompile(`\{[^}]+\}`).ReplaceAllString(r.Path, "x")
		if r.MaxBody > 256<<10 != large.MatchString(path) && r.Method == http.MethodPost {
			t.Errorf("%s %s takes %d bytes, and the proxy lets %v through", r.Method, r.Path, r.MaxBody, large.MatchString(path))
		}
		if r.MaxBody > 21<<20 {
			t.Errorf("%s takes more than the proxy", r.Path)
		}
	}
}
