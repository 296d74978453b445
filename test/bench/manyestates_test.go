package bench

import (
	"bytes"
	"fmt"
	"net/http"
	"runtime/debug"
	"testing"
	"time"
)

// BenchmarkManyEstates publishes and prints a willingness vote in 10 and in 100 estates of 40 homes, with the requests
// of the console's batch, while an owner of another estate votes every 20 ms. It reports the ratio of the two times,
// the peak of memory, and the slowest ballot in relation to one estate's time.
func BenchmarkManyEstates(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 2000, 1)
		estates := t.importSmallEstates(111)
		t.askEstates(estates[:1]) // loads the font
		debug.FreeOSMemory()
		stop, peak, slowest := make(chan struct{}), make(chan uint64), make(chan time.Duration)
		go watchMemory(stop, peak)
		go t.watchBallots(stop, slowest)
		ten := t.askEstates(estates[1:11])
		hundred := t.askEstates(estates[11:])
		close(stop)
		b.ReportMetric(float64(hundred)/float64(ten), "hundred/ten")
		b.ReportMetric(float64(hundred.Milliseconds())/100, "ms/estate")
		b.ReportMetric(float64(<-peak)/(1<<20), "MiB")
		b.ReportMetric(100*float64(<-slowest)/float64(hundred), "slowest-ballot/estate")
	})
}

func (t *town) importSmallEstates(n int) (ids []string) {
	list := bytes.NewBufferString("小区,楼栋,单元,房号,建筑面积,产权人\n")
	for i := range 40 * n {
		fmt.Fprintf(list, "测试%d号院,%d栋,1单元,%d0%d,80,测试%c\n", i/40+1, i%40/10+1, i%10/2+1, i%2+1, '一'+rune(i))
	}
	imported := t.Upload(t.clerk, "/api/v1/staff/roster-imports", "list.csv", list.Bytes()).Want(http.StatusCreated)
	for i := range n {
		ids = append(ids, imported.Text("estates", i, "id"))
	}
	return ids
}

func (t *town) askEstates(ids []string) time.Duration {
	const staff = "/api/v1/staff"
	began := time.Now()
	for _, id := range ids {
		page := staff + "/estates/" + id + "/page"
		t.Get(t.clerk, page).Want(http.StatusOK)
		motionID := t.Post(t.clerk, staff+"/motions", object{"scope": object{"type": "estate", "id": id}, "kind": "willingness",
			"title": "改造意愿征询", "text": "是否愿意？", "opens_at": began, "closes_at": began.Add(time.Hour)}).Want(http.StatusCreated).Text("id")
		motion := staff + "/motions/" + motionID
		t.Get(t.clerk, motion+"/preflight").Want(http.StatusOK)
		t.Post(t.clerk, motion+"/publish", nil).Want(http.StatusOK)
		for _, path := range []string{page, motion + "/notice.pdf", page, motion + "/print-check"} {
			t.Get(t.clerk, path).Want(http.StatusOK)
		}
		t.Post(t.clerk, staff+"/sheets/print", object{"motion_ids": []string{motionID}}).Want(http.StatusOK)
	}
	return time.Since(began)
}

func (t *town) watchBallots(stop <-chan struct{}, slowest chan<- time.Duration) {
	var most time.Duration
	for i := int64(0); ; i++ {
		began := time.Now()
		if err := t.cast(t.motions[0], i); err != nil {
			t.T.Error(err)
		}
		most = max(most, time.Since(began))
		select {
		case <-stop:
			slowest <- most
			return
		case <-time.After(20 * time.Millisecond):
		}
	}
}
