package journey

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// overrunWords are in the second edition's agreement, or on its signature sheet.
var overrunWords = regexp.MustCompile("超过本户签署金额的部分，须经本户另行同意|关于超支和补贴不足的约定")

// digestAsReleased computes the present version's digest as 0.4.0 did.
func (f *fiveHomes) digestAsReleased() string {
	state, err := f.Lifts.StateIn(f.DB.Read(f.T.Context()), f.plan, 0)
	apitest.Check(f.T, err)
	p := state.Plan
	text, err := json.Marshal(struct {
		Plan, Title string
		Version     int
		Terms       model.LiftTerms
		Shares      []model.LiftShare
	}{p.Plan.ID, p.As.Title, p.As.Version, p.As.Terms, p.Shares})
	apitest.Check(f.T, err)
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// storeAsReleased leaves the plan as the migration leaves one of 0.4.0, and returns its digest.
func (f *fiveHomes) storeAsReleased() string {
	digest := f.digestAsReleased()
	f.exec("UPDATE lift_plan_versions SET edition = 1, digest = ? WHERE plan_id = ?", digest, f.plan)
	return digest
}

func (f *fiveHomes) readShare(home int) apitest.Answer {
	return f.Get(f.owners[home], "/api/v1/lift-plans/"+f.plan+"/my-share").Want(200)
}

// wantOverrunClause checks the present version on paper and on the phone, and returns its digest.
func (f *fiveHomes) wantOverrunClause(t *testing.T, version float64, want bool) string {
	t.Helper()
	plan := f.Get(f.clerk, f.path("")).Want(200)
	if plan.Number("version") != version {
		t.Fatalf("want version %v: %s", version, plan.Raw)
	}
	own := "/api/v1/lift-plans/" + f.plan
	for where, text := range map[string]string{
		"the office's print":  printedWords(t, f.Get(f.clerk, f.path("/agreement.pdf"))),
		"the signature sheet": printedWords(t, f.Get(f.clerk, f.path("/signatures.pdf"))),
		"the phone's print":   printedWords(t, f.Get(f.owners[0], own+"/agreement.pdf")),
		"the phone's text":    string(f.Get(f.owners[0], own+"/agreement").Want(200).Raw),
	} {
		if overrunWords.MatchString(text) != want || !strings.Contains(text, plan.Text("digest")) {
			t.Errorf("%s of version %v, want the clause: %v: %s", where, version, want, text)
		}
	}
	if share := f.readShare(0); strings.Contains(string(share.Raw), "请各家补") != want {
		t.Errorf("the plain lines of version %v, want the clause: %v: %s", version, want, share.Raw)
	}
	return plan.Text("digest")
}

func TestAnOldPlanKeepsItsClausesUntilItsTermsChange(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		if f.wantOverrunClause(t, 1, true) == f.digestAsReleased() {
			t.Error("a new version's digest does not cover its edition")
		}
		old := f.storeAsReleased()
		for _, change := range []fields{nil, {"title": "五户均摊"}} {
			f.revise(change)
			if f.wantOverrunClause(t, 1, false) != old {
				t.Errorf("saving %v changed the digest", change)
			}
		}
		f.another(nil).wantOverrunClause(t, 1, true) // a copy is a new plan
		f.revise(fields{"cost_fen": 310_000_00})
		f.wantOverrunClause(t, 2, true)
	})
}

func TestHomesThatJoinSignTheEditionThatTheOthersSigned(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		old := f.storeAsReleased()
		f.decide("agree")
		if receipt := f.declare("agreement", 0, true).Want(200).Text("receipt", "text"); !strings.Contains(receipt, old) {
			t.Errorf("the receipt does not name %s: %s", old, receipt)
		}
		f.sign(1, 2, 3, 4)
		for i, revise := range []func(){
			func() { f.admit(fields{}, 5) },
			func() { f.cancelJoining().Want(200); f.confirmRevision().Want(200) },
			func() { f.admit(fields{"price_fen": 30_000_00}, 5) },
		} {
			revise()
			if f.wantOverrunClause(t, float64(i+2), false) != f.digestAsReleased() {
				t.Errorf("version %d has a digest of the new kind", i+2)
			}
			f.readShare(5).Lacks("请各家补")
		}

		f.revise(f.terms(4, nil)) // raises shares
		f.wantOverrunClause(t, 4, false)
		f.confirmRevision().Want(200)
		f.wantOverrunClause(t, 5, true)
		f.decide("agree")
		f.sign(0, 1, 2, 3)
		f.admit(fields{}, 4)
		f.wantOverrunClause(t, 6, true)
	})
}

func TestTheAgreementIsReadInFiveLinesAndInItsOwnOrder(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		f.revise(fields{"subsidy": fields{"mode": "fixed", "amount_fen": 100_000_00},
			"running": fields{"yearly_fen": 3_684_20}, "clauses": []string{"一楼住户不承担电费。"}})
		f.decide("agree")
		share := f.readShare(0).Has(`"share_fen":4000000`, "电费、维护估计736.84元", "装好登记后才发",
			`"clauses":["一楼住户不承担电费。"]`, "5户都签了才生效，现在不用交钱", "5户签齐以前，还可以收回")
		var topics, headings []string
		for i := range share.Items("summary", "lines") {
			topics = append(topics, share.Text("summary", "lines", i, "topic"))
		}
		text := f.Get(f.owners[0], "/api/v1/lift-plans/"+f.plan+"/agreement").Want(200)
		for i := range text.Items("blocks") {
			if text.Text("blocks", i, "style") == "heading" {
				headings = append(headings, text.Text("blocks", i, "text"))
			}
		}
		if !slices.Equal(topics, []string{"每年", "补贴", "超支", "卖房"}) ||
			!slices.Equal(headings, []string{"一、方案和概算", "二、分摊办法和各户出资", "三、约定", "四、补充条款", "五、签署和生效"}) {
			t.Errorf("lines %v, headings %v", topics, headings)
		}

		f.sign(0, 1, 2, 3)
		f.readShare(3).Has("还可以收回").Lacks("只差您家了")
		f.readShare(4).Has(`"withdrawal":"只差您家了，签了就不能收回"`).Lacks("还可以收回", "现在不用交钱")
		f.sign(4)
		f.readShare(4).Has("不能自己收回").Lacks("只差您家了")
		f.readShare(5).Has("按从头参加算钱").Lacks("请各家补")
		f.admit(fields{}, 5)
		f.readShare(5).Has("您家是后加入的", "请各家补", "只差您家了")
	})
}

func TestAnOwnPaperAgreementIsNotSummarizedAsOurText(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, sixOf(50_000)...)
		l.recordOutside("lift")
		l.signOnOldSheet(0, 1)
		path := "/api/v1/lift-plans/" + l.plan + "/my-share"
		l.Get(l.owners[0], path).Want(200).Lacks(`"summary"`)
		l.Get(l.owners[5], path).Want(200).Has("有人签的是另一份纸质协议", "以前在纸上签过的，不用再签")
	})
}
