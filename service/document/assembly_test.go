package document

import (
	"bytes"
	"fmt"
	"image"
	"io"
	"slices"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/service/document/papertest"
)

func companies() *Selection {
	return &Selection{Options: []Option{
		{Label: "栖桐物业服务有限公司", Detail: "每月每平方米0.8元", Votes: figure(3), Standing: NotElected, Rank: 1},
		{Label: "澄溪物业服务有限公司", Detail: "每月每平方米0.9元", Votes: figure(14), Standing: Elected},
		{Label: "禾邻物业服务有限公司", Votes: figure(1), Standing: NotElected, Rank: 2},
	}}
}

func candidates() *Selection {
	c := &Selection{Election: true, Seats: 5, Alternates: 2}
	standings := []OptionResult{Elected, Elected, Elected, Elected, Tied, Tied, NotElected}
	for i, name := range []string{"文启明", "田桂芳", "陈静宜", "谭永康", "吴承志", "周雅琴", "罗正国"} {
		c.Options = append(c.Options, Option{
			Label: name, Building: fmt.Sprintf("%d栋", i+1), Detail: "退休教师，热心公益。", Standing: standings[i], Rank: i,
			Votes: figure([]int64{18, 17, 16, 15, 12, 12, 4}[i]),
		})
	}
	return c
}

func firstAssemblyPapers() Papers {
	p := papers(3)
	p.Title, p.BallotBox, p.Telephone, p.ByPhone = "临江花园首次业主大会", "社区党群服务中心一楼", "0857-7230000", true
	closes := p.Motions[0].Closes
	p.Motions = []PaperMotion{
		{Question: "是否同意《临江花园业主大会议事规则》", Closes: closes}, {Question: "是否同意《临江花园管理规约》", Closes: closes},
		{Title: "选聘物业服务企业", Selection: companies(), Closes: closes},
		{Title: "选举业主委员会委员", Selection: candidates(), Closes: closes},
	}
	return p
}

func firstAssembly() Result {
	r := liftMotion()
	r.Kind, r.Approval.Ratio, r.Subject, r.Uncorrected = Ordinary, Ratio{1, 2, true}, "", Passed
	rules, company, election := r, r, r
	rules.Title, rules.Text = "管理规约", "是否同意《春晖小区管理规约》？"
	company.Title, company.Text, company.Selection = "选聘物业服务企业", "请从下列企业中选择一家。", companies()
	election.Title, election.Text, election.Selection = "选举业主委员会委员", "任期五年。", candidates()
	election.Outcome, election.Uncorrected = PartlyElected, PartlyElected
	r.Title, r.Questions = "春晖小区首次业主大会", []Result{rules, company, election}
	r.Text = ""
	r.Holds = []Hold{{Cause: Restored, From: at(20, 2), Until: at(21, 10), Decisions: []Decision{
		{At: at(21, 11), What: "延长表决", Reason: "服务器故障，请业主核对并补投。", By: "王敏"},
	}}}
	return r
}

func hasCornerMarks(page image.Image) bool {
	const near, scale = markInset + markSide/2, 3
	for _, x := range []int{near, pageWidth - near} {
		for _, y := range []int{near, pageHeight - near} {
			if grey, _, _, _ := page.At(x*scale, y*scale).RGBA(); grey != 0 {
				return false
			}
		}
	}
	return true
}

func TestAssemblyBallot(t *testing.T) {
	long := firstAssemblyPapers()
	long.Voters = long.Voters[:1]
	long.Motions = slices.Repeat(long.Motions, 3)
	crowd := candidates()
	crowd.Options = slices.Repeat(crowd.Options, 5)
	crowd.Options[0].Label = strings.Repeat("名字很长", 15)
	long.Motions[11].Selection = crowd

	for name, c := range map[string]struct {
		papers Papers
		pages  int
	}{"four-questions": {firstAssemblyPapers(), 1}, "twelve-questions": {long, 4}} {
		var file bytes.Buffer
		if err := WriteBallotPapers(&file, c.papers); err != nil {
			t.Fatal(err)
		}
		keep(t, "assembly-ballot-"+name+".pdf", file.Bytes())
		pages, pictures := read(t, file.Bytes())[1:], squares(t, file.Bytes())[1:] // after the list to sign
		if len(pages) != c.pages*len(c.papers.Voters) {
			t.Fatalf("%s: %d pages for %d voters", name, len(pages), len(c.papers.Voters))
		}
		for i, page := range pages {
			v := c.papers.Voters[i/c.pages]
			if code := readCode(t, pictures[i]); code != v.Code || !hasCornerMarks(pictures[i]) {
				t.Errorf("%s: page %d reads %q, or lacks a corner mark", name, i+1, code)
			}
			checkBallotPage(t, page, v.Code, v.Homes[0].Label, fmt.Sprintf("第%d页/共%d页", i%c.pages+1, c.pages), "产权人签名")
		}
	}
}

func checkBallotPage(t *testing.T, page []placed, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(body([][]placed{page})+feet(page), want) {
			t.Errorf("%q is missing from %s", want, body([][]placed{page}))
		}
	}
	for _, p := range page {
		isForClerk := p.Text == "社区录入用" || p.Text == wants[0] && p.Y < signingTop
		if p.Size < 12 && !isForClerk {
			t.Errorf("%q is set in %v points", p.Text, p.Size)
		}
	}
}

func TestPapersOfASelection(t *testing.T) {
	assembly := firstAssembly()
	election := assembly.Questions[2]
	undetermined, lot := election, election
	undetermined.Outcome = Undetermined
	lot.Selection = candidates()
	lot.Selection.Options[6].Withdrawn = true
	lot.Selection.Options[6].Withdrawal = Decision{At: at(20, 9), Reason: "迁居外地"}
	lot.Selection.Lot = &Lot{On: "2026-10-01", Winners: []string{"周雅琴"}, Witnesses: []string{"王敏", "赵刚"}}
	// 21 took part: 18 of them are 85.71 %.
	votes := []string{"文启明（1栋）1885.71%1,440.9085.71%当选", "周雅琴（6栋）1257.14%960.6057.14%票数相同", "19.04%未当选",
		"当选4名，空缺1名", "至少11人，且至少840.53㎡"}
	rules := []string{"候选人7名，应选5名，候补至多2名", "人数相同的按得票面积排序", "末位票数相同的，再次投票", "退休教师"}
	for name, c := range map[string]struct {
		write func(io.Writer, Result) error
		of    Result
		wants []string
	}{
		"assembly-result":       {writeWholeResult, assembly, append(votes, "通过，澄溪物业服务有限公司当选", "特别说明")},
		"assembly-notice":       {WriteVoteNotice, assembly, append(rules, "每月每平方米0.8元", "仅得票最多的不当选")},
		"election-result":       {writeWholeResult, election, votes},
		"election-notice":       {WriteVoteNotice, election, rules},
		"election-undetermined": {writeWholeResult, undetermined, []string{"表决结果：待定", "85.71%待定"}},
		"election-lot":          {writeWholeResult, lot, []string{"经抽签，周雅琴当选", "见证人：王敏、赵刚", "19.04%已退出", "原因：迁居外地"}},
	} {
		var file bytes.Buffer
		if err := c.write(&file, c.of); err != nil {
			t.Fatal(err)
		}
		keep(t, name+".pdf", file.Bytes())
		papertest.CheckPDF(t, name, file.Bytes())
		pages := read(t, file.Bytes())
		keepsMargins(t, pages)
		for _, want := range c.wants {
			if !strings.Contains(body(pages), want) {
				t.Errorf("%s lacks %q", name, want)
			}
		}
	}
}

func TestAssemblyWorkbook(t *testing.T) {
	var file bytes.Buffer
	if err := ResultWorkbook(&file, firstAssembly(), nil, model.Provenance{}); err != nil {
		t.Fatal(err)
	}
	cells := strings.Join(papertest.Cells(t, file.Bytes()), "|")
	for _, want := range []string{"议题三|选举业主委员会委员|21|1,681.05|当选4名，空缺1名", "吴承志（5栋）|12|57.14%|960.60|57.14%|票数相同"} {
		if !strings.Contains(cells, want) {
			t.Errorf("the workbook lacks %q: %s", want, cells)
		}
	}
}
