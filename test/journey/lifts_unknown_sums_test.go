package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/migration"
)

func TestARunningCostThatWasLeftOutIsNotPrintedAsZero(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w := open(t, h).stairwell("供电局家属院")
		id := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		agreement := lifts + "/" + id + "/agreement.pdf"
		wantPrinted(t, w.Get(w.clerk, agreement), "合计350,000.00未估算", "运行费用尚未估算")
		wantPrinted(t, w.Get(w.clerk, lifts+"/"+id+"/shares.pdf"), "合计350,000.00未估算")

		free := w.saveVariant(id, fields{"running": fields{"yearly_fen": 0}})
		if !strings.Contains(string(free.Raw), `"running":{"yearly_fen":0}`) {
			t.Errorf("a stated 0 is lost: %s", free.Raw)
		}
		wantPrinted(t, w.Get(w.clerk, agreement), "合计350,000.000.00")
		w.saveVariant(id, fields{"running": fields{"yearly_fen": 720000}})
		wantPrinted(t, w.Get(w.clerk, agreement), "合计350,000.007,200.00")
	})
}

func TestAnAgreementSignedBeforeTheUpgradeKeepsItsWords(t *testing.T) {
	t.Parallel()
	steps, err := migration.Steps()
	if err != nil {
		t.Fatal(err)
	}
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w := open(t, h).stairwell("供电局家属院")
		signed := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		unsigned := w.Post(w.clerk, lifts, w.variant(fields{"title": "方案二"})).Want(201).Text("id")
		w.Put(w.bind("owner", w.home(5), "owner"), "/api/v1/lift-plans/"+signed+"/agreement/"+w.home(5),
			fields{"accept": true, "agreement_version": 1}).Want(200)
		for _, step := range steps {
			if step.Version == 606002 {
				w.exec(step.Statement)
			}
		}
		wantPrinted(t, w.Get(w.clerk, lifts+"/"+signed+"/agreement.pdf"), "合计350,000.000.00")
		wantPrinted(t, w.Get(w.clerk, lifts+"/"+unsigned+"/agreement.pdf"), "合计350,000.00未估算")

		again := w.saveVariant(signed, fields{"title": "甲方案", "running": fields{"yearly_fen": 0}})
		if again.Text("title") != "甲方案" || again.Number("version") != 1 {
			t.Errorf("the signed 0, sent again, counts as a revision: %s", again.Raw)
		}
	})
}

func TestASchemeSaysWhatIsNotEstimated(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for _, c := range []struct {
			estate, printed, summary string
			roof                     int
		}{
			{"供电局家属院", "估算合计：未估算", "费用还没有估算", 0},
			{"临江花园", "估算合计：至少80,000.00元", "预计花80,000元（不含还没有估算的内容）", 8000000},
		} {
			contents := []any{fields{"code": "drainage"}, planned("roof", 100, c.roof)}
			path := schemeOffice + "/" + s.scheme(c.estate, fields{"contents": contents}).Text("id")
			s.Post(s.clerk, path+"/publish", nil).Want(200)
			wantPrinted(t, s.Get(s.clerk, path+"/scheme.pdf"), c.printed, "—未估算")
			vote := s.Post(s.clerk, path+"/motion",
				fields{"kind": "ordinary", "opens_at": h.Now(), "closes_at": h.Now().Add(time.Hour)}).Want(201)
			if !strings.Contains(vote.Text("summary"), c.summary) {
				t.Errorf("want %q: %s", c.summary, vote.Raw)
			}
		}
	})
}
