package journey

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/files"
	"gongdi/internal/store/dbtest"
)

func largePDF(size int) []byte {
	return slices.Concat([]byte("%PDF-1.7\n"), make([]byte, size), []byte("\n%%EOF\n"))
}

// sendRaw writes a request to a connection of its own, reads the head of the first response, and leaves the rest.
func sendRaw(t *testing.T, h *apitest.App, request string) (status int) {
	t.Helper()
	conn, err := net.Dial("tcp", strings.TrimPrefix(h.URL, "http://"))
	apitest.Check(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	apitest.Check(t, conn.(*net.TCPConn).SetReadBuffer(4096))
	_, err = io.WriteString(conn, request)
	apitest.Check(t, err)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil) //nolint:bodyclose // closing would read it
	apitest.Check(t, err)
	return response.StatusCode
}

func TestWaitingPhotosLeaveRoomForBallots(t *testing.T) {
	t.Parallel()
	s := open(t, apitest.Open(t, dbtest.SQLite(t), api.NewLocalLimits(1000)))
	motion := s.put("临江花园", nil)
	voter, home := homeOf(s.voters(motion)[0])
	token := s.bind("voter", home, "owner")
	const photoSize = 700_000
	const head = "POST /api/v1/files HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n" +
		"Content-Type: multipart/form-data; boundary=b\r\nContent-Length: %d\r\n"
	statuses := map[int]int{}
	for i := range 6 {
		neighbour := s.Resident(fmt.Sprint("neighbour-", i))
		for range 90 {
			statuses[sendRaw(t, s.App, fmt.Sprintf(head+"Expect: 100-continue\r\n\r\n", neighbour, photoSize))]++
		}
	}
	if statuses[http.StatusContinue] != 128 || statuses[http.StatusServiceUnavailable] != 540-128 {
		t.Errorf("the photos got %v", statuses)
	}
	s.Put(token, "/api/v1/motions/"+motion+"/ballots/"+voter, object{"choice": "agree"}).Want(200)

	// A phone reads the response only after it has sent the whole photo.
	whole := fmt.Sprintf(head+"\r\n%s", token, photoSize, make([]byte, photoSize))
	if status := sendRaw(t, s.App, whole); status != http.StatusServiceUnavailable {
		t.Errorf("one more photo gets %d", status)
	}
}

func TestSignedLinksCountForTheirSession(t *testing.T) {
	t.Parallel()
	h := apitest.Open(t, dbtest.SQLite(t), api.NewLocalLimits(1))
	resident := h.Resident("somebody")
	path := "/api/v1/me/files/" + h.Upload(resident, "/api/v1/files", "a.png", photo(t)).Want(201).Text("id")
	link := h.Post(resident, "/api/v1/file-links", object{"paths": []string{path}}).Want(200).Text("items", 0, "url")
	for h.Get("", path+"?key=made-up").Status == http.StatusUnauthorized { // uses up the address's rate
	}
	h.Get("", link).Want(200)
}

func TestADamagedFileNeverArrivesAsAWholeOne(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		resident := h.Resident("somebody")
		whole := largePDF(1 << 20)
		id := h.Upload(resident, "/api/v1/files", "a.pdf", whole).Want(201).Text("id")
		path := "/api/v1/me/files/" + id
		sound := h.Get(resident, path).Want(200)
		if !bytes.Equal(sound.Raw, whole) || sound.Header.Get("Content-Length") != fmt.Sprint(len(whole)) {
			t.Errorf("%d bytes with %v", len(sound.Raw), sound.Header)
		}

		name := filepath.Join(h.FilesFolder, files.PathOf(id))
		stored, err := os.ReadFile(name)
		apitest.Check(t, err)
		stored[len(stored)*5/8] = '!' // in the third piece
		apitest.Check(t, os.WriteFile(name, stored, 0o600))
		h.Do("GET", resident, path, nil, "Range", "bytes=0-1").Want(206).Has("%P")
		h.Do("GET", resident, path, nil, "Range", "bytes=600000-600001").Code(500, "internal_error")
		for _, ranges := range []string{"", "bytes=0-"} {
			request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.URL+path, nil)
			apitest.Check(t, err)
			request.Header = http.Header{"Authorization": {"Bearer " + resident}, "Range": {ranges}}
			response, err := h.Client.Do(request)
			apitest.Check(t, err)
			got, err := io.ReadAll(response.Body)
			apitest.Check(t, response.Body.Close())
			if !errors.Is(err, io.ErrUnexpectedEOF) || !bytes.HasPrefix(whole[:512<<10], got) {
				t.Errorf("%q: %d bytes, %v", ranges, len(got), err)
			}
		}

		apitest.Check(t, os.Truncate(name, int64(len(stored)/2)))
		h.Get(resident, path).Code(500, "internal_error")
	})
}
