package bench

import (
	"crypto/rand"
	"errors"
	"io"
	"net/http"
	"runtime/debug"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/service/projects"
)

// BenchmarkEstateFile writes and downloads the file of an estate with 1 GiB of scans, and reports the peak of memory.
func BenchmarkEstateFile(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 2000, 1)
		estate := t.importSmallEstates(1)[0]
		for range 128 {
			scan := make([]byte, 8<<20)
			_, _ = rand.Read(scan) // never fails
			_, err := t.Files.Store(b.Context(), files.NewFile{About: projects.ManagementPapers(estate), MediaType: "image/jpeg", Content: scan})
			apitest.Check(b, err)
		}
		debug.FreeOSMemory()
		stop, peak := make(chan struct{}), make(chan uint64)
		go watchMemory(stop, peak)
		b.ResetTimer()
		id := t.Post(t.clerk, "/api/v1/staff/exports", object{"kind": "estate_file", "id": estate}).Want(http.StatusAccepted).Text("id")
		apitest.Check(b, t.Jobs.RunQueued(b.Context(), store.NewID()))
		request, err := http.NewRequestWithContext(b.Context(), http.MethodGet, t.URL+"/api/v1/staff/exports/"+id+"/file", nil)
		apitest.Check(b, err)
		request.Header.Set("Authorization", "Bearer "+t.clerk)
		response, err := t.Client.Do(request)
		apitest.Check(b, err)
		size, err := io.Copy(io.Discard, response.Body)
		apitest.Check(b, errors.Join(err, response.Body.Close()))
		close(stop)
		if size < 1<<30 {
			b.Errorf("the file has %d bytes", size)
		}
		b.ReportMetric(float64(<-peak)/(1<<20), "MiB")
	})
}
