package bench

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/files/filestest"
	"gongdi/internal/store/dbtest"
)

const largeFile = 20_000_000

// BenchmarkCrowds measures what many residents behind one address do at once, with the default limits on SQLite.
func BenchmarkCrowds(b *testing.B) {
	path := buildProgram(b)
	start := func(b *testing.B, settings ...string) *program {
		return startProgram(b, path, dbtest.EmptyAddresses(b)["sqlite"], append(settings, "GONGDI_RATE_LIMIT=50")...)
	}
	b.Run("folder", func(b *testing.B) { measureDownloads(start(b)) })
	b.Run("bucket", func(b *testing.B) {
		bucket := httptest.NewServer(&filestest.FakeBucket{Objects: map[string][]byte{}})
		b.Cleanup(bucket.Close)
		measureDownloads(start(b, "GONGDI_FILES=s3://uploads/street?region=cn&endpoint="+bucket.URL,
			"GONGDI_FILES_ACCESS_KEY=access", "GONGDI_FILES_SECRET_KEY=secret"))
	})
	b.Run("evening", func(b *testing.B) { // the slow download lasts 200 seconds, so the other crowds come meanwhile
		p := start(b)
		var slow sync.WaitGroup
		defer slow.Wait()
		token, file := p.storePDF("slow", largeFile)
		slow.Go(func() {
			if err := p.download(token, file, "", 100_000); err != nil {
				b.Errorf("at 0.8 Mbit/s: %v", err)
			}
		})
		measureNewcomerCrowd(p.openVote(0, 2000, "participation"))
		measurePhotoCrowd(p.openVote(1, 500, "participation"))
	})
}

func (p *program) logIn(openID string) (token string, err error) {
	var session struct{ Token string }
	err = p.call("POST /auth/wechat", "", object{"code": p.wechat.LoginCode(openID)}, &session)
	return session.Token, err
}

// storePDF uploads a PDF as a resident, and returns her token and the file's path.
func (p *program) storePDF(openID string, size int) (token, path string) {
	token, err := p.logIn(openID)
	apitest.Check(p.b, err)
	var file struct{ ID string }
	content := slices.Concat([]byte("%PDF-1.7\n"), make([]byte, size), []byte("\n%%EOF\n"))
	apitest.Check(p.b, p.call("POST /files", token, content, &file))
	return token, "/me/files/" + file.ID
}

// download reads a file or a range of it, at most perSecond bytes a second, and compares it with its Content-Length.
func (p *program) download(token, path, ranges string, perSecond int64) error {
	request, err := http.NewRequestWithContext(p.b.Context(), http.MethodGet, p.url+path, nil)
	if err != nil {
		return err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Range": {ranges}}
	response, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var arrived int64
	for second := time.Tick(time.Second); ; <-second {
		n, err := io.CopyN(io.Discard, response.Body, perSecond)
		arrived += n
		if err == nil {
			continue
		}
		if !errors.Is(err, io.EOF) || response.StatusCode >= 300 || arrived != response.ContentLength {
			return fmt.Errorf("status %d, %d of %d bytes: %w", response.StatusCode, arrived, response.ContentLength, err)
		}
		return nil
	}
}

func measureDownloads(p *program) {
	const memory = "process_resident_memory_bytes"
	token, large := p.storePDF("reader", largeFile)
	_, small := p.storePDF("reader", largeFile/10)
	p.restart() // The upload's garbage would raise the idle memory.
	idle := p.readMetric(memory)
	var running atomic.Int64
	for range 150 {
		running.Add(1)
		go func() {
			defer running.Add(-1)
			if err := p.download(token, large, "", 4<<20); err != nil {
				p.b.Error(err)
			}
		}()
	}
	peak := idle
	for ; running.Load() > 0; time.Sleep(100 * time.Millisecond) {
		peak = max(peak, p.readMetric(memory))
	}
	p.b.ReportMetric((peak-idle)/(1<<20), "MiB-above-idle")

	took := map[string][]float64{}
	for range 51 {
		for _, path := range []string{large, small} {
			time.Sleep(25 * time.Millisecond) // within the session's rate
			began := time.Now()
			apitest.Check(p.b, p.download(token, path, "bytes=1000000-1000001", largeFile))
			took[path] = append(took[path], time.Since(began).Seconds())
		}
	}
	p.b.ReportMetric(median(took[large])*1000, "range-ms")
	p.b.ReportMetric(median(divide(took[large], took[small])), "range-20MB/2MB")
}

// runSpread starts jobs evenly over a period, without waiting for the earlier ones, and returns their errors.
func runSpread(count int, period time.Duration, job func(i int) error) []error {
	failures := make([]error, count)
	var group sync.WaitGroup
	began := time.Now()
	for i := range count {
		time.Sleep(time.Until(began.Add(period * time.Duration(i) / time.Duration(count))))
		group.Go(func() { failures[i] = job(i) })
	}
	group.Wait()
	return slices.DeleteFunc(failures, func(err error) bool { return err == nil })
}

// measureNewcomerCrowd counts the newcomers who meet a refusal. Unlike a phone, they do not try again.
func measureNewcomerCrowd(v *openVote) {
	scene := "m:" + strings.TrimPrefix(v.motion, "/motions/")
	failures := runSpread(len(v.owners), time.Minute, func(i int) error {
		for _, path := range []string{"/codes/" + scene, v.motion, "/site", "/privacy"} {
			if err := v.call("GET /public"+path, "", nil, nil); err != nil {
				return err
			}
		}
		return v.visit(v.owners[i])
	})
	v.b.ReportMetric(float64(len(failures)), "newcomers-refused")
	if len(failures) > 0 {
		v.b.Log(failures[0])
	}
}

// measurePhotoCrowd sends 17 photos a second, while four owners a second come and vote.
func measurePhotoCrowd(v *openVote) {
	const seconds = 45
	picture := image.NewGray(image.Rect(0, 0, 2048, 1536))
	_, _ = rand.Read(picture.Pix[:len(picture.Pix)/3]) // never fails; the noise makes it about 700 kB
	var photo bytes.Buffer
	apitest.Check(v.b, jpeg.Encode(&photo, picture, &jpeg.Options{Quality: 80}))
	var voting sync.WaitGroup
	var unheard []error
	voting.Go(func() {
		unheard = runSpread(4*seconds, seconds*time.Second, func(i int) error { return v.visit(v.owners[i]) })
	})
	refused := runSpread(17*seconds, seconds*time.Second, func(i int) error {
		token, err := v.logIn(fmt.Sprint("reporter-", i))
		if err != nil {
			return err
		}
		return v.call("POST /files", token, photo.Bytes(), nil)
	})
	voting.Wait()
	v.b.ReportMetric(float64(len(unheard)), "voters-refused")
	v.b.ReportMetric(float64(len(refused)), "photos-to-send-again")
	for _, err := range refused {
		if !strings.Contains(err.Error(), `"code":"busy"`) {
			v.b.Fatalf("a photo is not told to come again: %v", err)
		}
	}
}
