package journey

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence/evidencetest"
)

func TestFromAListInExcelToACheckedResult(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		h.Upload(h.Staff(model.RoleStreet, apitest.Street), "/api/v1/staff/roster-imports", "list.xlsx", roster(t)).Code(422,
			"roster_has_errors")
		s := open(t, h)
		again := s.Upload(s.clerk, "/api/v1/staff/roster-imports?accept_valid=true", "list.xlsx", roster(t)).Want(201)
		if again.Number("changes", "created") != 0 {
			t.Errorf("the same list again made homes: %s", again.Raw)
		}
		motion := s.put("东门新村", nil)
		path := "/api/v1/motions/" + motion
		voters := s.voters(motion)
		var mine, myVoter string
		for i, v := range voters {
			voter, home := homeOf(v)
			if i == 0 {
				mine, myVoter = s.bind("owner", home, "owner"), voter
				s.Put(mine, path+"/ballots/"+voter, map[string]any{"choice": "oppose"}).Want(200)
				s.Put(mine, path+"/ballots/"+voter, map[string]any{"choice": "agree", "comment": "好"}).Want(200)
				continue
			}
			if i%4 == 3 {
				continue
			}
			s.Put(s.clerk, "/api/v1/staff/motions/"+motion+"/ballots/"+voter, map[string]any{
				"channel": "paper", "choice": "agree", "signed_on": s.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly),
			}).Want(200)
		}
		for _, token := range []string{s.clerk, h.Staff(model.RoleCounty, "520523")} {
			if hidden := s.Get(token, "/api/v1/staff/motions/"+motion+"/tally").Want(200); hidden.At("agree") != nil ||
				hidden.At("outcome") != nil {
				t.Errorf("shown while voting runs: %s", hidden.Raw)
			}
		}
		s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/result.pdf").Code(409, "motion_not_closed")
		_, other := homeOf(s.voters(s.put("石岭小区", nil))[0])
		stranger := s.bind("stranger", other, "owner")
		s.Get(stranger, path).Code(404, "not_found")
		for _, body := range []string{`{"choice":"agree"}`, `{"choice":"maybe"}`, "{", "\xff", strings.Repeat(" ", 300<<10)} {
			s.Put(stranger, path+"/ballots/"+myVoter, body).Code(403, "not_your_ballot")
		}

		s.Wait(3 * time.Hour)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street) // the office's log-in has idled out
		s.Put(mine, path+"/ballots/"+myVoter, map[string]any{"choice": "agree"}).Code(409, "motion_not_open")
		tally := s.Get(mine, path+"/tally").Want(200)
		if tally.Text("status") != "closed" || tally.Text("outcome") != "passed" {
			t.Errorf("%s", tally.Raw)
		}
		for _, file := range []string{"result.pdf", "result.xlsx"} {
			if got := s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/"+file).Want(200); len(got.Raw) < 1000 {
				t.Errorf("%s has %d bytes", file, len(got.Raw))
			}
		}
		s.grantEvidence(mine, motion)
		proof := s.Get(mine, path+"/evidence.zip").Want(200)
		report, err := evidencetest.Verify(bytes.NewReader(proof.Raw), int64(len(proof.Raw)), nil)
		apitest.Check(t, err)
		if !report.IsValid() || float64(report.Tally.Agree.Heads) != tally.Number("agree", "heads") {
			t.Errorf("%+v", report.Findings)
		}
	})
}

func TestAVoteThatEndedEarlySaysWhen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		_, home := homeOf(s.voters(motion)[0])
		owner := s.bind("owner", home, "owner")
		addresses := []string{"/api/v1/motions/" + motion, "/api/v1/public/motions/" + motion}
		for _, address := range addresses {
			if running := s.Get(owner, address).Want(200); running.At("ended_early_at") != nil {
				t.Errorf("%s", running.Raw)
			}
		}
		sealed := s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/close", map[string]any{"reason": "都投了"}).Want(200)
		h.Wait(365 * 24 * time.Hour) // long after the day on which it should have closed
		for _, address := range addresses {
			if ended := s.Get(h.Resident("owner"), address).Want(200); ended.Text("ended_early_at") != sealed.Text("sealed_at") {
				t.Errorf("%s", ended.Raw)
			}
		}
	})
}

func TestOneBallotAVoterHoweverManyTap(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		path := "/api/v1/motions/" + motion + "/ballots/"
		type phone struct{ token, voter string }
		var phones []phone
		for i, v := range s.voters(motion) {
			if voter, home := homeOf(v); i < 24 {
				phones = append(phones, phone{s.bind(fmt.Sprint("phone-", i), home, "tenant"), voter})
			}
		}
		var taps sync.WaitGroup
		start := make(chan struct{})
		for i := range 64 {
			taps.Go(func() {
				<-start
				p := phones[i%len(phones)]
				for n := range 3 {
					key := []string{}
					if i%2 == 0 {
						key = []string{"Idempotency-Key", fmt.Sprintf("k%d", n)}
					}
					a := s.Do(http.MethodPut, p.token, path+p.voter, `{"choice":"agree"}`, key...)
					if a.Status != http.StatusOK {
						t.Errorf("%d %s", a.Status, a.Raw)
					}
				}
			})
		}
		close(start)
		taps.Wait()
		tally := s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/tally").Want(200)
		if got := tally.Number("participating", "heads"); got != float64(len(phones)) {
			t.Errorf("%v took part, want %d", got, len(phones))
		}
		p := phones[0]
		first := s.Do(http.MethodPut, p.token, path+p.voter, `{"choice":"oppose"}`, "Idempotency-Key", "once").Want(200)
		repeat := s.Do(http.MethodPut, p.token, path+p.voter, `{"choice":"oppose"}`, "Idempotency-Key", "once").Want(200)
		if !bytes.Equal(first.Raw, repeat.Raw) {
			t.Errorf("%s then %s", first.Raw, repeat.Raw)
		}
		s.Do(http.MethodPut, p.token, path+p.voter, `{"choice":"abstain"}`, "Idempotency-Key", "once").Code(409,
			"idempotency_key_reused")
	})
}

// TestWhatIsAcknowledgedAtTheCloseIsCounted casts while the clock passes the
// close: what was answered 200 is in the sealed result, and nothing else.
func TestWhatIsAcknowledgedAtTheCloseIsCounted(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"closes_at": s.Now().Add(10 * time.Minute),
			"count_until": s.Now().Add(10 * time.Minute)})
		path := "/api/v1/motions/" + motion + "/ballots/"
		var mu sync.Mutex
		counted := 0
		var taps sync.WaitGroup
		for i, v := range s.voters(motion) {
			voter, home := homeOf(v)
			if i >= 32 {
				break
			}
			token := s.bind(fmt.Sprint("late-", i), home, "tenant")
			taps.Go(func() {
				time.Sleep(time.Duration(i) * time.Millisecond)
				switch a := s.Put(token, path+voter, map[string]any{"choice": "agree"}); {
				case a.Status == http.StatusOK:
					mu.Lock()
					counted++
					mu.Unlock()
				case a.Body["code"] != "motion_not_open":
					t.Errorf("%d %s", a.Status, a.Raw)
				}
			})
			if i == 31 {
				s.Wait(10 * time.Minute)
			}
		}
		taps.Wait()
		apitest.Check(t, s.Voting.SealDue(context.Background()))
		if got := s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/tally").Want(200).Number("agree",
			"heads"); got != float64(counted) {
			t.Errorf("%v counted, %d acknowledged", got, counted)
		}
	})
}

func FuzzCast(f *testing.F) {
	for _, body := range []string{`{"choice":"agree"}`, `{"choice":"invalid"}`, `{`, `null`, `[]`,
		`{"choice":"agree","items":["x"]}`, "{\"choice\":\"agree\",\"comment\":\"\\u0000😀\"}"} {
		f.Add([]byte(body))
	}
	s := open(f, apitest.SQLite(f))
	motion := s.put("东门新村", nil)
	voter, home := homeOf(s.voters(motion)[0])
	token := s.bind("fuzz", home, "tenant")
	f.Fuzz(func(t *testing.T, body []byte) {
		s.T = t
		a := s.Do(http.MethodPut, token, "/api/v1/motions/"+motion+"/ballots/"+voter, bytes.NewReader(body))
		if a.Status >= 500 || a.Status != 200 && a.Header.Get("Content-Type") != "application/problem+json" {
			t.Errorf("%d %s", a.Status, a.Raw)
		}
	})
}
