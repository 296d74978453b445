package journey

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/wechat"
	"gongdi/service/support/safety"
)

// panickingJudge panics at the first text, and passes the others on to WeChat's stand-in.
type panickingJudge struct {
	safety.ContentChecker
	texts atomic.Int32
}

func (j *panickingJudge) CheckText(ctx context.Context, openID, text string) (wechat.Verdict, error) {
	if j.texts.Add(1) == 1 {
		panic("in moderation")
	}
	return j.ContentChecker.CheckText(ctx, openID, text)
}

func TestModerationGoesOnAfterAPanic(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	f := openForum(t, h)
	judge := &panickingJudge{ContentChecker: h.Safety.Judge}
	h.Safety.Judge = judge
	f.suggest("多种几棵树")

	ctx, stop := context.WithCancel(t.Context())
	var jobs sync.WaitGroup
	defer jobs.Wait()
	defer stop()
	jobs.Go(func() { h.RunClockJobs(ctx) })
	awaitJob(t, "the first check", func() bool { return judge.texts.Load() > 0 })
	h.Wait(5 * time.Minute) // the check's lease ends
	awaitJob(t, "the second check", func() bool { return f.shows(f.reader, "多种几棵树") })
}

func awaitJob(t *testing.T, what string, isDone func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !isDone(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("%s did not happen", what)
		}
	}
}
