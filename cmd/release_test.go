package cmd

import (
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store/dbtest"
	"gongdi/model/quantity"
	"gongdi/service/document/papertest"
	"gongdi/service/support/backup"
)

// eachRelease runs a test on the fixtures of each released commit; testdata/releases/record.mjs makes them.
func eachRelease(t *testing.T, test func(t *testing.T, folder string)) {
	t.Helper()
	backups, err := filepath.Glob("testdata/releases/*/backup.age")
	if err != nil || len(backups) < 10 {
		t.Fatalf("fixtures of %d releases: %v", len(backups), err)
	}
	for _, path := range backups {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) { test(t, filepath.Dir(path)) })
	}
}

// isEarlyRelease reports whether a release had neither nightly backups nor a county administrator.
func isEarlyRelease(folder string) bool {
	return slices.Contains([]string{"00c3fcf", "c8b6ff9"}, filepath.Base(folder))
}

// hasFormatsOf020 reports whether a release made incremental backups, and signed annulments and records of service.
func hasFormatsOf020(folder string) bool {
	return !isEarlyRelease(folder) && filepath.Base(folder) != "64ffd6d"
}

func readFixture(t *testing.T, folder, name string) []byte {
	t.Helper()
	file, err := os.Open(filepath.Join(folder, name))
	apitest.Check(t, err)
	defer file.Close()
	var from io.Reader = file
	if strings.HasSuffix(name, ".gz") {
		from, err = gzip.NewReader(file)
		apitest.Check(t, err)
	}
	content, err := io.ReadAll(from)
	apitest.Check(t, err)
	return content
}

func openTestApp(t *testing.T, now func() time.Time) *app {
	t.Helper()
	settings, err := config.Read("")
	apitest.Check(t, err)
	h, err := openApp(t.Context(), settings, true, now)
	apitest.Check(t, err)
	t.Cleanup(func() { apitest.Check(t, h.closeAll()) })
	return h
}

// recording is what a release answered about the data in its backup.
type recording struct {
	At           time.Time
	Tokens       map[string]string
	Plan, Sealed string            // a lift with a refunded pledge; a sealed vote
	Uploads      map[string]string // SHA-256 by path
	Answers      []struct {
		Who, Path string
		Body      any
	}
}

func TestReleasedBackupsRestoreWithTheSameAnswers(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	eachRelease(t, func(t *testing.T, folder string) {
		checkReleasedBackup(t, folder, "backup.age", "a passphrase of tests")
	})
}

func TestReleasedNightlyBackupsRestoreWithTheirPassphraseAlone(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	eachRelease(t, func(t *testing.T, folder string) {
		if isEarlyRelease(folder) {
			t.Skip("this release made no nightly backups")
		}
		checkReleasedBackup(t, folder, "nightly.age", "a passphrase of nights")
	})
}

func TestReleasedIncrementalBackupsRestoreWithTheirFolderOfUploads(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	eachRelease(t, func(t *testing.T, folder string) {
		if !hasFormatsOf020(folder) {
			t.Skip("this release made no incremental backups")
		}
		checkReleasedBackup(t, folder, incrementalBackup, "a passphrase of nights")
	})
}

// incrementalBackup is the second of its folder: an earlier backup stored some of its uploads.
const incrementalBackup = "incremental/nightly.age"

// checkReleasedBackup restores one backup into an empty installation on each engine and compares it with the recording.
func checkReleasedBackup(t *testing.T, folder, name, passphrase string) {
	t.Helper()
	var recorded recording
	apitest.Check(t, json.Unmarshal(readFixture(t, folder, "answers.json.gz"), &recorded))
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			data, command := install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			t.Setenv("GONGDI_RATE_LIMIT", "0")
			restoreReleasedBackup(t, command, folder, name, passphrase)
			h := openTestApp(t, func() time.Time { return recorded.At })
			web := httptest.NewServer(h.API.Handler())
			defer web.Close()
			client := &apitest.App{Server: h.Server, T: t, URL: web.URL}
			logInAgain(client, recorded)
			for _, a := range recorded.Answers {
				if removedFromAPI.has(a.Path + " ") {
					continue
				}
				got := readAgain(client, recorded.Tokens[a.Who], a.Path)
				if a.Path == "/api/v1/inbox" {
					dropHeldVotes(a.Body.(map[string]any), got.Body)
				}
				dropStepBehindHold(a.Body, got.Body)
				for _, difference := range compareAnswers(a.Path+" ", a.Body, got.Body, removedFromAPI) {
					if line := filepath.Base(folder) + " " + difference; !isIntended(line) {
						t.Error(line)
					}
				}
			}
			for path, want := range recorded.Uploads {
				content := client.Get(recorded.Tokens["street"], path).Want(http.StatusOK).Raw
				if got := fmt.Sprintf("%x", sha256.Sum256(content)); got != want {
					t.Errorf("%s has SHA-256 %s, and had %s", path, got, want)
				}
			}
			checkReleasedWays(t, client, recorded, filepath.Base(folder))
			checkReleasedAgreement(t, client, recorded, filepath.Base(folder))
			checkReleasedPledges(t, client, recorded)
			if isEarlyRelease(folder) {
				checkStreetIsAdded(t, client)
			}
			checkSignedRecords(t, command, folder, folder)
			saveSignedRecords(t, client, recorded, data)
			checkSignedRecords(t, command, folder, data)
		})
	}
}

// logInAgain replaces the recorded tokens of staff, whose sessions a restore ends.
func logInAgain(h *apitest.App, recorded recording) {
	h.T.Helper()
	for who, username := range map[string]string{"street": "demo-street", "checker": "checker", "admin": "demo-admin"} {
		if token := recorded.Tokens[who]; token != "" {
			h.Get(token, sessionPath).Want(http.StatusUnauthorized)
			login := map[string]any{"username": username, "password": "Gong-Di-2026"}
			recorded.Tokens[who] = h.Post("", sessionPath, login).Want(http.StatusOK).Text("token")
		}
	}
}

// dropStepBehindHold removes a recorded next step where the restore has put that step's vote on hold.
func dropStepBehindHold(released any, got map[string]any) {
	way, _ := got["way"].(map[string]any)
	if next, _ := way["next"].(map[string]any); next["code"] == "end_hold" {
		recordedWay, _ := released.(map[string]any)["way"].(map[string]any)
		delete(recordedWay, "next")
	}
}

// releasedWays are the stages and next steps of the demo's estates in the backups of 7d6a9f1 and c0571d2.
// A restore puts the running votes on hold. 东门新村 answered the street's survey, and one building of 供电局家属院 voted.
var releasedWays = map[string]string{
	"临江花园": "vote end_hold", "纺织厂宿舍": "works finished", "东门新村": "evaluation management",
	"石岭小区": "willingness end_hold", "供电局家属院": "vote post_result",
}

// checkReleasedWays reads the way of every restored estate.
func checkReleasedWays(t *testing.T, h *apitest.App, recorded recording, release string) {
	t.Helper()
	clerk, got := recorded.Tokens["street"], map[string]string{}
	estates := h.Get(clerk, "/api/v1/staff/estates").Want(http.StatusOK)
	for i := range estates.Items("items") {
		page := h.Get(clerk, "/api/v1/staff/estates/"+estates.Text("items", i, "id")+"/page").Want(http.StatusOK)
		stands := page.Text("way", "stage")
		if page.At("way", "next") != nil {
			stands += " " + page.Text("way", "next", "code")
		}
		got[page.Text("estate", "name")] = stands
	}
	for name, want := range releasedWays {
		if (release == "7d6a9f1" || release == "c0571d2") && got[name] != want {
			t.Errorf("%s is at %q, want %q", name, got[name], want)
		}
	}
}

// readAgain requests what a release answered at a path. The signatures on a lift plan are now a part of its page.
func readAgain(client *apitest.App, token, path string) apitest.Answer {
	plan, isAgreement := strings.CutSuffix(path, "/agreement")
	if !isAgreement {
		return client.Get(token, path).Want(http.StatusOK)
	}
	page := client.Get(token, plan+"/page").Want(http.StatusOK)
	page.Body = page.At("agreement").(map[string]any)
	return page
}

// checkReleasedAgreement prints a restored lift's agreement, which has the clauses of its release and no later one.
func checkReleasedAgreement(t *testing.T, h *apitest.App, recorded recording, release string) {
	t.Helper()
	pdf := h.Get(recorded.Tokens["street"], "/api/v1/staff/lift-plans/"+recorded.Plan+"/agreement.pdf")
	var printed strings.Builder
	for _, piece := range slices.Concat(papertest.Pages(t, pdf.Want(http.StatusOK).Raw)...) {
		printed.WriteString(piece.Text)
	}
	text := printed.String()
	hasOverruns := !slices.Contains([]string{"00c3fcf", "c8b6ff9", "64ffd6d", "7d6a9f1", "c0571d2", "325ca88"}, release)
	if !strings.Contains(text, "向人民法院起诉") || strings.Contains(text, "超出概算") != hasOverruns {
		t.Errorf("not the release's edition: %s", text)
	}
}

// commandRunner runs the program with some input, and returns its exit code and output.
type commandRunner func(input string, args ...string) (int, string)

// restoreReleasedBackup restores a copy of the file alone. An incremental one must fail without its uploads.
func restoreReleasedBackup(t *testing.T, command commandRunner, folder, name, passphrase string) {
	t.Helper()
	place := t.TempDir()
	path := filepath.Join(place, filepath.Base(name))
	apitest.Check(t, os.WriteFile(path, readFixture(t, folder, name), 0o600))
	if name == incrementalBackup {
		if code, _ := command(passphrase, "restore", "--replace", path); code == 0 {
			t.Fatal("it restores without its folder, so it is not incremental")
		}
		pool := os.DirFS(filepath.Join(folder, filepath.Dir(name), backup.PoolFolder))
		apitest.Check(t, os.CopyFS(filepath.Join(place, backup.PoolFolder), pool))
	}
	if code, said := command(passphrase, "restore", "--replace", path); code != 0 {
		t.Fatalf("restore: %s", said)
	}
}

// saveSignedRecords downloads what record.mjs saved of the sealed vote, as far as the vote has it.
func saveSignedRecords(t *testing.T, h *apitest.App, recorded recording, to string) {
	t.Helper()
	clerk, path := recorded.Tokens["street"], "/api/v1/staff/motions/"+recorded.Sealed
	annulment, err := json.Marshal(h.Get(clerk, path).Want(http.StatusOK).At("annulled"))
	apitest.Check(t, err)
	for name, content := range map[string][]byte{
		"evidence.zip":        h.Get(clerk, path+"/evidence.zip").Want(http.StatusOK).Raw,
		"service-record.json": h.Get(clerk, path+"/service-record.json").Raw,
		"annulment.json":      annulment,
	} {
		apitest.Check(t, os.WriteFile(filepath.Join(to, name), content, 0o600))
	}
}

// checkSignedRecords verifies the bundle in a folder, with the other records that its release signed.
func checkSignedRecords(t *testing.T, command commandRunner, release, folder string) {
	t.Helper()
	args := []string{"verify", filepath.Join(folder, "evidence.zip")}
	if hasFormatsOf020(release) {
		args = append(args, "--annulment", filepath.Join(folder, "annulment.json"),
			"--service", filepath.Join(folder, "service-record.json"))
	}
	if code, said := command("", args...); code != 0 {
		t.Errorf("%v: %s", args, said)
	}
}

// dropHeldVotes removes from both inboxes the votes that the restore put on hold: that message is now their newest.
func dropHeldVotes(released, got map[string]any) {
	held := map[string]bool{}
	for _, item := range got["items"].([]any) {
		if message := item.(map[string]any); message["kind"] == "motion_held" {
			held[fmt.Sprint(message["about"])] = true
		}
	}
	for _, inbox := range []map[string]any{released, got} {
		inbox["items"] = slices.DeleteFunc(inbox["items"].([]any), func(item any) bool {
			message := item.(map[string]any)
			if !held[fmt.Sprint(message["about"])] {
				return false
			}
			inbox["total"] = inbox["total"].(float64) - 1
			if message["read_at"] == nil {
				inbox["unread"] = inbox["unread"].(float64) - 1
			}
			return true
		})
	}
}

// checkReleasedPledges reads a restored lift's pledges, and checks that the home that paid is not reminded.
func checkReleasedPledges(t *testing.T, h *apitest.App, recorded recording) {
	t.Helper()
	const staff = "/api/v1/staff"
	clerk, lift := recorded.Tokens["street"], map[string]any{"type": "lift", "id": recorded.Plan}
	reminded := h.Post(clerk, staff+"/ledger/remind", map[string]any{"purpose": lift}).Want(http.StatusOK)
	if reminded.Number("reminded") != 0 {
		t.Errorf("a home that has paid is reminded: %s", reminded.Raw)
	}
	pledges := h.Get(clerk, staff+"/pledges?purpose_type=lift&purpose_id="+recorded.Plan).Want(http.StatusOK)
	if pledges.Text("items", 0, "status") != "refunded" || pledges.Text("items", 1, "status") != "received" {
		t.Errorf("refunded, pledged again and paid: %s", pledges.Raw)
	}
	checkReleasedPayer(t, h, recorded, pledges.Text("items", 1, "id"))
	h.Get(clerk, staff+"/ledger/totals?by=lift").Want(http.StatusOK)
}

// checkReleasedPayer sells a home whose payment was stored without a payer: the payment stays the seller's.
func checkReleasedPayer(t *testing.T, h *apitest.App, recorded recording, pledgeID string) {
	t.Helper()
	clerk, pledge := recorded.Tokens["street"], "/api/v1/staff/pledges/"+pledgeID
	before := h.Get(clerk, pledge).Want(http.StatusOK)
	h.Post(clerk, "/api/v1/staff/properties/"+before.Text("contributor", "property_id")+"/transfer", map[string]any{
		"owners": []any{map[string]any{"name": "测试买方"}}, "transferred_on": quantity.DateOf(recorded.At), "reason": "买卖",
	}).Want(http.StatusOK)
	seller, paid := before.Text("payer", "names"), h.Get(clerk, pledge+"/receipts")
	if seller == "" || paid.Text("items", 0, "payer", "names") != seller || h.Get(clerk, pledge).Text("payer", "names") == seller {
		t.Errorf("%q paid, and sold the share: %s", seller, paid.Raw)
	}
}

// intendedDifferences are patterns for "RELEASE PATH MEMBER …" where an answer may differ, with the reason.
var intendedDifferences = map[string]string{
	`/motions.*\.hold is .*reason:restored.*was <nil>`:                                                      "a restore puts open votes on hold",
	`^(c8b6ff9|64ffd6d|7d6a9f1|c0571d2|325ca88|719b96f|93e890a|b9fd718|c24df1e) .*/motions.*\.allowed has `: "the street may decide on a restored vote's hold",
	`^(7d6a9f1|c0571d2) .*/pledges\?.*\.payer\.(ids |names is 某)`:                                           "its signer was passed without being on the list",
	`\.notice is 认缴是意向，到账以前可以撤回。`:                                                                           "an estate's pledge carried a lift's notice",
	`\.as_of `:                           "the time of the request",
	`\.receipt\.signature `:              "SM2 signatures are randomised",
	`\.steps\.missing`:                   "what a project's step needs is advice, not data",
	`^00c3fcf .*\.out_fen `:              "refunds and reversals were counted as spending",
	`^00c3fcf .*\.lapses_when `:          "the same causes in another order",
	`^00c3fcf .*\.rule\.citation `:       "the quotation was completed",
	`^00c3fcf .*\.shortfall .*was <nil>`: "the missing participation shows while choices are hidden",
	`^00c3fcf .*/complaints.* \.(items\.due_at|due_at|promise|steps has)`: "a deadline fell on New Year's Day",
	`^00c3fcf .*/complaints/.* \.steps\.department `:                      "a step names who took it",
	`^00c3fcf /api/v1/inbox \.(items has|total|unread)`:                   "the inbox shows the newest message of each thing",

	`/staff/bindings\?\S* \.items\.name is \S*\*`: "the list masks applicants' names",

	`provisional is (false|<nil>), and was true$`: "the holidays of 2027 have come",
	`\.promise is .*日, and was .*日（暂定）$`:          "the holidays of 2027 have come",

	`^c0571d2 .*/complaints/.* \.actions has (4 items, and had 3|2 items, and had 1)$`: "direct answers, and messages in merged cases",

	`/staff/complaints/\w+ \.actions has `: "absorb, mark-secret and pass-on",

	`/staff/notices/\w+ \.households_read is 1, and was 0$`: "the home that objected counts as a reader",

	`^c0571d2 .*/projects/.* \.steps\.links\.satisfaction is <nil>`: "the street's survey counts for each estate",

	`\.links\.satisfaction is .*template=satisfaction_short,`: "the short questionnaire is proposed",

	`/staff/motions/.* \.waiting\.unserved is 0, and was 48$`: "a willingness poll waits for no serving",
	`\.headline is .*意愿征询.*, and was .*意愿调查`:                  "a poll has one name",

	`/staff/schemes/\w+ \.publicity\.text is `: "the proposed text of a publicity names each sum once",

	`/staff/.*/tally \.(motions\.)?by_(building|unit|channel)\.((agree|oppose|abstain|invalid)\.\w+ is <nil>),`: "small parts show no choices",

	`/projects/.* \.way\.next\.(waiting is true,|detail is .*完工后再登记。,)`: "完工后登记 waits during the works",

	`/projects/.* \S+ is (去公示, and was 起草结果公示|/motions/\w+, and was /notices/new\?motion=\w+)$`: "a vote's page posts its result",

	`/projects/.* \.steps\.links\.willingness is /motions/new\S+, and was \S+do=ask_willingness$`: "a poll has one form",

	`agreement\.words is 同意 \S+ 户业主`: "an owners' vote names its base",

	`/staff/projects/\w+ \.allowed has 6 items, and had 5$`: "stop replaces may_stop",

	`/projects/.* is /estates/\w+\?project=\S+, and was /projects/`: "a project is on its estate's page",
	`/staff/projects/\w+ \.(allowed|completion)[ .]`:                "send_back, and only the street's own steps are offered",

	`/pledges\S* \.items\.sources\.received_fen is [1-9]\S*, and was 0$`: "a refund stands beside 已收, and is not taken off",

	`/lift-plans/\w+/page \.steps\.items\.status is \w+, and was waiting$`: "the records complete a lift's early steps",
	`/lift-plans/\w+/page \.steps\.items\.(needs|unmet) has `:              "those steps need no entry, and hold up no later one",
	`\.way\.next\.button is 登记验收和移交, and was 登记验收$`:                        "acceptance and handover are one form",
	`\.way\.next\.link is /lifts/\S+, and was /funds/lift/`:                "a lift's page holds its money",
}

func isIntended(difference string) bool {
	for pattern := range intendedDifferences {
		if regexp.MustCompile(pattern).MatchString(difference) {
			return true
		}
	}
	return false
}

// removals are patterns for routes and fields. A pattern must match the whole of "PATH " for a route, or of
// "PATH .member.member" for a field.
type removals []string

// removedFromAPI lists what a release answered and today's API no longer has, as CHANGELOG.md says. Any other missing
// route or field fails the test, because it may be stored data that no longer opens.
var removedFromAPI = removals{
	`\S*/motions\S* \S*\.waiting\.(papers_unlogged|papers_unentered|box_unopened)`,
	`\S*/motions\S* \S*\.registry_changes\.to_correct`,
	`\S*/board\S* \.summary\.(bound_homes|open_willingness_votes|open_owners_votes)`,
	`\S*/staff/projects/\w+ \.(may_stop|consents\.(willingness|scheme|survey|satisfaction))`,
}

func (r removals) has(path string) bool {
	return slices.ContainsFunc(r, func(pattern string) bool {
		return regexp.MustCompile("^(?:" + pattern + ")$").MatchString(path)
	})
}

func TestOnlyAListedFieldMayBeMissingFromAnAnswer(t *testing.T) {
	released := map[string]any{"old": map[string]any{"heads": 3.0}, "older": "x", "kept": "a"}
	removed := removals{`/motions/\w+ \.(old|kept)`}
	got := compareAnswers("/motions/1 ", released, map[string]any{"kept": "b"}, removed)
	slices.Sort(got)
	want := []string{"/motions/1 .kept is b, and was a", "/motions/1 .older is <nil>, and was x"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if removed.has("/motions/1 ") {
		t.Error("a removed field removes its route")
	}
}

// compareAnswers lists where an answer lacks or changes something of a released one. It may have more members, and
// may lack the removed ones.
func compareAnswers(path string, released, got any, removed removals) (differences []string) {
	switch want := released.(type) {
	case map[string]any:
		members, _ := got.(map[string]any)
		for name, value := range want {
			member, isPresent := members[name]
			if isPresent || !removed.has(path+"."+name) {
				differences = append(differences, compareAnswers(path+"."+name, value, member, removed)...)
			}
		}
	case []any:
		items, _ := got.([]any)
		if len(items) != len(want) {
			return []string{fmt.Sprintf("%s has %d items, and had %d", path, len(items), len(want))}
		}
		for i := range want {
			differences = append(differences, compareAnswers(path, want[i], items[i], removed)...)
		}
	default:
		if items, isList := got.([]any); released != got && (released != nil || !isList || len(items) > 0) {
			return []string{fmt.Sprintf("%s is %v, and was %v", path, got, released)}
		}
	}
	return differences
}
