package document

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// longest has the longest texts and the most candidates that the API accepts, and every peculiarity.
func longest(questions int) Result {
	r, long := extreme(), strings.Repeat("名称很长的", 20)
	r.Convener, r.Scope, r.KeyDigest, r.Altered = long, long, r.RollDigest, true
	r.Question = strings.Repeat("问题很长的", 20)
	r.Caveat, r.CaveatText = "已被取代", "已被取代："+strings.Repeat(long+"\n", 12)
	r.Holds, r.VoidedMissing, r.Unlogged = firstAssembly().Holds, &Figure{}, r.Conflicts
	r.Outcome, r.Selection = PartlyElected, &Selection{Election: true, Seats: 60, Lot: &Lot{},
		Options: slices.Repeat([]Option{{Label: long, Standing: Elected, Votes: figure(18)}}, 59)}
	r.Questions = slices.Repeat([]Result{r}, questions)
	return r
}

func TestTheResultForTheWallKeepsToItsPages(t *testing.T) {
	four, twelve, crowd, annulled := firstAssembly(), firstAssembly(), firstAssembly().Questions[2], liftMotion()
	four.Questions = append(four.Questions, four.Questions[0])
	twelve.Questions = slices.Repeat(twelve.Questions, 4)
	crowd.Selection.Options = append(crowd.Selection.Options, slices.Repeat(crowd.Selection.Options[6:], 53)...)
	annulled.Caveat, annulled.CaveatText = "已撤销", "已撤销：人民法院判决。"
	lift := liftMotion()
	lift.Question = "您是否同意加装电梯？"
	for i := range four.Questions {
		four.Questions[i].Question = "您是否同意" + four.Questions[i].Title + "？"
	}
	const elected = "文启明（1栋）1885.71%1,440.9085.71%当选"
	for name, c := range map[string]struct {
		of    Result
		pages int
		wants []string
	}{
		"lift":       {lift, 1, []string{"表决问题：您是否同意加装电梯？", "表决结果：通过", "同意1885.71%1,440.9085.71%达到", "不同意29.52%", "曾延期"}},
		"annulled":   {annulled, 1, []string{"人民法院判决", "已撤销（原为通过）"}},
		"extreme":    {extreme(), 1, []string{"表决结果：待定", "提前截止", SubjectOf(extreme().Title)}},
		"crowd":      {crowd, 1, []string{elected, "另有56个候选人"}},
		"four":       {four, 1, []string{"您是否同意管理规约？", elected, "19.04%未当选", "不同意29.52%", "四、管理规约：通过", "曾暂缓封存"}},
		"twelve":     {twelve, 2, []string{elected, "十二、选举业主委员会委员：当选4名，空缺1名"}},
		"longest":    {longest(0), 1, []string{longest(0).Question, "已被取代（原为当选59名，空缺1名）"}},
		"longest-4":  {longest(4), 1, []string{"已被取代（原为当选59名，空缺1名）"}},
		"longest-12": {longest(12), 2, []string{"十二、"}},
	} {
		c.of.Service = &DeliveryCounts{Served: figure(17), Announced: figure(3), Unserved: figure(1)}
		var file bytes.Buffer
		if err := WriteResult(&file, c.of, WallOnly); err != nil {
			t.Fatal(err)
		}
		keep(t, "wall-"+name+".pdf", file.Bytes())
		pages := read(t, file.Bytes())
		keepsMargins(t, pages)
		if len(pages) != c.pages {
			t.Errorf("%s takes %d pages", name, len(pages))
		}
		if strings.Contains(body(pages), c.of.RollDigest) {
			t.Errorf("%s gives room to a whole fingerprint", name)
		}
		for _, served := range []string{"已送达17", "已公告3", "未送达1"} {
			if !strings.Contains(body(pages), served) {
				t.Errorf("%s lacks %q", name, served)
			}
		}
		for _, want := range append(c.wants, "（盖章处）", "2026年10月1日", c.of.RollDigest[:20]) {
			if !strings.Contains(body(pages), want) {
				t.Errorf("%s lacks %q", name, want)
			}
		}
	}
}
