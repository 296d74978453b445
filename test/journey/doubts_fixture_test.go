package journey

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence/evidencetest"
)

const decisionPath = "/api/v1/staff/motions/"

func (s *street) judgment() fields {
	return fields{"by": "court", "document": "（2026）测0101民初1号判决书", "on": s.day(0), "reason": "测试甲起诉，程序违法"}
}

// annulDecision records an annulment with two people and returns the ending.
func (s *street) annulDecision(id string) apitest.Answer {
	s.T.Helper()
	ending := s.Post(s.clerk, decisionPath+id+"/annul", s.judgment()).Want(200).Text("id")
	return s.Post(s.Staff(model.RoleStreet, apitest.Street), staffAPI+"endings/"+ending+"/confirm", nil).Want(200)
}

func (s *street) revertAnnulment(ending apitest.Answer) {
	s.T.Helper()
	path := "/api/v1/staff/endings/" + ending.Text("id")
	s.Post(s.clerk, path+"/revert", fields{"reason": "登记错了"}).Want(200)
	s.Post(s.Staff(model.RoleStreet, apitest.Street), path+"/confirm", nil).Want(200)
}

// wantDecisionEnded checks what the office, the tally and the public page say; nil for a decision that stands.
func (s *street) wantDecisionEnded(id string, want any) {
	s.T.Helper()
	for _, path := range []string{decisionPath + id, decisionPath + id + "/tally", "/api/v1/public/motions/" + id} {
		got := s.Get(s.clerk, path).Want(200)
		if got.At("ended") != want || (got.At("annulled") != nil) != (want == "annulled") {
			s.T.Errorf("%s is %v, want %v", path, got.At("ended"), want)
		}
	}
}

func (m *money) asHouseholds() *households {
	return &households{stairwell: m.stairwell, second: m.colleague}
}

func (m *money) confirmAtStreet(proposal apitest.Answer) {
	m.T.Helper()
	m.asHouseholds().act(m.Staff(model.RoleStreet, apitest.Street), proposal.Text("id"), "confirm").Want(200)
}

func (m *money) revertAtStreet(ending string) {
	m.T.Helper()
	m.confirmAtStreet(m.takeBackChange(ending).Want(200))
}

// rerunUpgrades runs the data upgrades that follow version 0.3.0's decisions, and checks that they change no voucher,
// ballot or result.
func (s *street) rerunUpgrades(t *testing.T) {
	t.Helper()
	dump := func() (text string) {
		for _, table := range []string{"vouchers", "ledger_lines", "ballots", "results"} {
			var rows []map[string]any
			apitest.Check(t, s.DB.Read(t.Context()).Table(table).Order("1, 2").Find(&rows).Error)
			encoded, err := json.Marshal(rows)
			apitest.Check(t, err)
			text += string(encoded)
		}
		return text
	}
	before := dump()
	for _, step := range s.DataUpgrades().Steps[9:12] {
		apitest.Check(t, step.Run(t.Context()))
	}
	wantText(t, "the records", dump(), before)
}

const ownEntries = "/api/v1/me/entries"

// entryOf returns the id of what staff entered for a home in a vote or on a lift plan. It prefers an undecided entry.
func (s *street) entryOf(home, matter string) (id string) {
	s.T.Helper()
	list := s.Get(s.clerk, staffHomes+home+"/entries").Want(200)
	for i := range list.Items("items") {
		if list.At("items", i, "motion_id") != matter && list.At("items", i, "lift_plan_id") != matter {
			continue
		}
		id = list.Text("items", i, "id")
		if list.At("items", i, "decided_at") == nil {
			return id
		}
	}
	if id == "" {
		s.T.Fatalf("nothing was entered on %s: %s", matter, list.Raw)
	}
	return id
}

// denyEntry has a resident deny what entryOf finds.
func (s *street) denyEntry(token, home, matter string) apitest.Answer {
	s.T.Helper()
	return s.Post(token, ownEntries+"/"+s.entryOf(home, matter)+"/denial", fields{"words": "我在外地"})
}

func (w *households) deny(token, motion string, home int) apitest.Answer {
	w.T.Helper()
	_, id := homeOf(w.voters(motion)[home])
	return w.denyEntry(token, id, motion)
}

func (w *households) denyAtCounter(token, motion string, home int, p inventedPerson) apitest.Answer {
	w.T.Helper()
	_, id := homeOf(w.voters(motion)[home])
	return w.Post(token, staffHomes+id+"/entries/"+w.entryOf(id, motion)+"/denial", fields{"name": p.name()})
}

func (w *households) closeAndVerify(motion string, printed ...string) {
	w.T.Helper()
	w.Post(w.clerk, decisionPath+motion+"/close", fields{"reason": "都投了"}).Want(200)
	w.verifyResult(motion, printed...)
}

func (w *households) verifyResult(motion string, printed ...string) {
	w.T.Helper()
	bundle := w.Get(w.clerk, decisionPath+motion+"/evidence.zip").Want(200).Raw
	if report, err := evidencetest.Verify(bytes.NewReader(bundle), int64(len(bundle)), nil); err != nil || len(report.Findings) > 0 {
		w.T.Errorf("%+v, %v", report, err)
	}
	text := printedWords(w.T.(*testing.T), w.Get(w.clerk, decisionPath+motion+"/result.pdf"))
	for _, words := range printed {
		if !strings.Contains(text, words) {
			w.T.Errorf("no %q in %s", words, text)
		}
	}
}

func (w *households) wantTurnout(motion string, heads float64) {
	w.T.Helper()
	if tally := w.Get(w.clerk, decisionPath+motion+"/tally").Want(200); tally.Number("participating", "heads") != heads {
		w.T.Errorf("want %v taking part: %s", heads, tally.Raw)
	}
}

const doubtsPath = staffAPI + "doubts"

// wantDoubts checks the open doubts, each as its act and its cause, and returns their ids.
func (s *street) wantDoubts(want ...string) (ids []string) {
	s.T.Helper()
	list := s.Get(s.clerk, doubtsPath+"?status=open").Want(200)
	var got []string
	for i := range list.Items("items") {
		got = append(got, list.Text("items", i, "act")+" "+list.Text("items", i, "cause"))
		ids = append(ids, list.Text("items", i, "id"))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		s.T.Fatalf("the doubts are %v, want %v: %s", got, want, list.Raw)
	}
	return ids
}

func (s *street) decideDoubt(token, id, outcome string, scans ...string) apitest.Answer {
	return s.Post(token, doubtsPath+"/"+id+"/decide", fields{"outcome": outcome, "reason": "比对了笔迹", "file_ids": append([]string{}, scans...)})
}

func (s *street) strikeTogether(second string, ids ...string) (last apitest.Answer) {
	s.T.Helper()
	for _, id := range ids {
		s.decideDoubt(s.clerk, id, "struck").Want(202)
		s.decideDoubt(s.clerk, id, "struck").Code(403, "own_ending")
		s.decideDoubt(second, id, "stands").Code(409, "ending_waiting")
		last = s.decideDoubt(second, id, "struck").Want(200)
	}
	return last
}

func (w *households) ballotOf(motion string, home int) string {
	voter, _ := homeOf(w.voters(motion)[home])
	return "motions/" + motion + "/ballots/" + voter
}

// enterYes enters a paper and has it checked, and returns the answer to the entry.
func (w *households) enterYes(motion string, home int, more fields) apitest.Answer {
	w.T.Helper()
	paper := fields{"channel": "paper", "choice": "agree", "signed_on": w.day(0)}
	maps.Copy(paper, more)
	entered := w.Put(w.clerk, staffAPI+w.ballotOf(motion, home), paper).Want(200)
	w.Post(w.second, staffAPI+w.ballotOf(motion, home)+"/confirm", nil).Want(200)
	return entered
}

func (w *households) enterSigned(plan string, homes ...int) apitest.Answer {
	w.T.Helper()
	var lines []fields
	for _, home := range homes {
		lines = append(lines, fields{"property_id": w.home(home), "signed_on": w.day(0)})
	}
	sheet := w.Post(w.clerk, lifts+"/"+plan+"/sheets", fields{"kind": "agreement", "agreement_version": 1, "accept": true,
		"homes": lines, "scan_file_ids": []string{w.paperPicture(w.T.(*testing.T))}}).Want(201)
	w.Post(w.second, lifts+"/"+plan+"/sheets/"+sheet.Text("id")+"/confirm", nil).Want(204)
	return sheet
}

func (w *households) sellDaysAgo(home, days int) apitest.Answer {
	w.T.Helper()
	return w.Post(w.clerk, staffHomes+w.home(home)+"/transfer",
		fields{"owners": inventedPerson("戊").asOwner(), "transferred_on": w.day(-days), "reason": "新证"}).Want(200)
}

// wantMessage checks the one message of a kind that a resident's inbox shows, and returns its text.
func (s *street) wantMessage(token, kind string, phrases ...string) string {
	s.T.Helper()
	var texts []string
	for _, item := range s.Get(token, "/api/v1/inbox").Want(200).Items("items") {
		if m := item.(object); m["kind"] == kind {
			texts = append(texts, m["text"].(string))
		}
	}
	if len(texts) != 1 {
		s.T.Fatalf("messages of kind %s: %q", kind, texts)
	}
	for _, phrase := range phrases {
		if !strings.Contains(texts[0], phrase) {
			s.T.Errorf("%q is not in %q", phrase, texts[0])
		}
	}
	return texts[0]
}

const denialAdvice = "不是您签的，请点“不是我签的”"
