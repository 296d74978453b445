package document

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/model/rule/opinion"
)

// ofOwnersVotes are the words that no paper of a poll says, except in the foot of its result.
var ofOwnersVotes = regexp.MustCompile(`表决票|纸质票|纸票|送达|封存|召集人|见证人|监票人|专有部分|\d套`)

func pollPapers(homes int) Papers {
	r := usualPoll()
	p := papers(homes)
	p.Estate = r.Estate
	p.BallotBox = r.BallotBox
	p.Address = r.Address
	p.Telephone = r.Telephone
	p.PhoneCode = codePicture
	p.DoorList = true
	p.Motions = []PaperMotion{
		{Kind: Willingness, Title: r.Title, Question: r.Question, Summary: r.Summary, Text: r.Text, Closes: r.Period.Closes},
	}
	for i := range p.Voters {
		p.Voters[i].Homes = homesOf(fmt.Sprintf("1栋%d单元%d01", i/10+1, i%10+1))
	}
	return p
}

func joinTexts(pages ...[]placed) string {
	var all strings.Builder
	for _, p := range slices.Concat(pages...) {
		all.WriteString(p.Text)
	}
	return squeeze(all.String())
}

// printCounted prints papers, and fails unless CountPages has foretold their length.
func printCounted(t *testing.T, name string, p Papers) ([][]placed, PageCount) {
	t.Helper()
	var file bytes.Buffer
	if err := WriteBallotPapers(&file, p); err != nil {
		t.Fatal(err)
	}
	keep(t, name+".pdf", file.Bytes())
	pages := read(t, file.Bytes())
	count, err := CountPages(p)
	if err != nil || count.Pages != len(pages) {
		t.Errorf("%s has %d pages, and %d were counted: %v", name, len(pages), count.Pages, err)
	}
	return pages, count
}

func TestAPollsFormIsHalfAPage(t *testing.T) {
	pages, count := printCounted(t, "forms", pollPapers(164))
	if len(pages) != 82 || !count.IsHalfPage {
		t.Fatalf("164 forms take %d pages: %+v", len(pages), count)
	}
	for i, home := range []string{"1栋1单元101", "1栋1单元201"} {
		isOther := func(p placed) bool { return (p.Y > halfPage) != (i == 0) }
		text := joinTexts(slices.DeleteFunc(slices.Clone(pages[0]), isOther))
		for _, once := range []string{"邮电局宿舍改造意愿征询表" + home, "您家同意改造本小区吗？", "屋面防水", NoMoneyNote, "签名",
			"2027年1月15日星期五下午6点前交到临江社区居民委员会办公室（临江路18号）", "19900000100", "7K3M-Q9TX", "微信扫一扫"} {
			if strings.Count(text, once) != 1 {
				t.Errorf("%q does not stand once on %s", once, text)
			}
		}
		if word := ofOwnersVotes.FindString(text); word != "" {
			t.Errorf("a form says %s", word)
		}
	}
}

func TestALongFormTakesWhatItNeeds(t *testing.T) {
	questions := []opinion.Question{{Code: "wish", Type: opinion.Text, Label: "您还有什么想说的话？"}}
	for name, c := range map[string]struct {
		change func(p *Papers)
		pages  int
	}{
		"odd":        {func(*Papers) {}, 2},
		"paper-only": {func(p *Papers) { p.PhoneCode = nil }, 2},
		"rare":       {func(p *Papers) { p.Motions[0].Summary = "改造\U00030EDF屋面。" }, 2},
		"sentences":  {func(p *Papers) { p.Motions[0].Text = strings.Repeat(pollSentence, 2) }, 2},
		"items":      {func(p *Papers) { p.Motions[0].Items = papers(0).Motions[1].Items }, 2},
		"long":       {func(p *Papers) { p.Motions[0].Text = strings.Repeat(pollSentence, 6) }, 3},
		"endless":    {func(p *Papers) { p.Motions[0].Text = strings.Repeat(pollSentence, 20) }, 6},
		"questions":  {func(p *Papers) { p.Motions[0].Form = &PaperForm{Title: "入户问卷", Questions: questions} }, 3},
		"mixed":      {func(p *Papers) { p.Voters[1].Notes = map[int]string{0: strings.Repeat(pollSentence, 6)} }, 3},
		"by-post":    {func(p *Papers) { p.Mailing = &Mailing{To: make([]Addressee, 3)} }, 8},
	} {
		p := pollPapers(3)
		c.change(&p)
		pages, count := printCounted(t, "forms-"+name, p)
		if len(pages) != c.pages || count.IsHalfPage != (c.pages == 2) {
			t.Errorf("%s takes %d pages: %+v", name, len(pages), count)
		}
		if text := joinTexts(pages...); strings.Count(text, "签名＿") != 3 || strings.Count(text, "只选一个") != 3 {
			t.Errorf("%s has not one choice and one signature for each home", name)
		}
	}
}

func TestAFormIsMeasuredAsItWasPrinted(t *testing.T) {
	p := pollPapers(1)
	for _, p.IsFullLength = range []bool{false, true} {
		layout, err := MeasureBallot(p)
		if err != nil || len(layout.Pages) != 1 || len(layout.Pages[0].Bands) != 2 {
			t.Fatalf("%+v, %v", layout, err)
		}
		if signature := layout.Pages[0].Bands[1]; (signature.Top > halfPage) != p.IsFullLength {
			t.Errorf("full length is %t, and the signature stands at %+v", p.IsFullLength, signature)
		}
	}
}

func TestAPollsResultIsOneSheet(t *testing.T) {
	extend := func(r *Result, times int) {
		for range times {
			from := r.Period.Closes
			r.Period.Closes = from.Add(24 * time.Hour)
			r.Period.Extensions = append(r.Period.Extensions, Extension{from, r.Period.Closes, "参与户数不足"})
		}
	}
	for name, c := range map[string]struct {
		change  func(r *Result)
		verdict string
		wants   []string
	}{
		"usual": {func(*Result) {}, "通过", []string{"邮电局宿舍改造意愿征询结果", "共24户，20户参与，17户同意", "83.33%", "即16户", "85.00%",
			"手机作答5户手机作答，社区核对7户填征询表8户", "8份由工作人员按征询表录入", "改录或撤回的1份，录入后被业主否认的2份"}},
		"failed": {func(r *Result) {
			r.Outcome = NotPassed
			r.Roll = figure(40)
			r.Quorum.HeadsMet = false
			extend(r, 2)
		}, "未通过", []string{"未通过的原因：参与户数为20户", "原定2027年1月15日18:00截止，延长到2027年1月16日18:00，又延长到2027年1月17日"}},
		"longest": {func(r *Result) {
			for _, text := range []*string{&r.Title, &r.Question, &r.Convener, &r.Scope} {
				*text = pollSentence + pollSentence
			}
			extend(r, 12)
		}, "通过", []string{"延长到2027年1月27日"}},
	} {
		r := sealedPoll()
		c.change(&r)
		var file bytes.Buffer
		if err := WriteResult(&file, r, WallOnly); err != nil {
			t.Fatal(err)
		}
		keep(t, "poll-result-"+name+".pdf", file.Bytes())
		pages := read(t, file.Bytes())
		isOff := func(p placed) bool { return p.Y < pageHeight-pollBottom }
		if len(pages) != 2 || slices.ContainsFunc(pages[0], isOff) || !strings.Contains(joinTexts(pages[1]), "列入2户") {
			t.Fatalf("%s is not one sheet and the list of doors", name)
		}
		if !slices.ContainsFunc(pages[0], func(p placed) bool { return p.Text == c.verdict && p.Size >= 50 }) {
			t.Errorf("%s lacks its verdict in large type", name)
		}
		for _, want := range append(c.wants, r.RollDigest, r.ChainHead, r.KeyDigest, "公示期到") {
			if text := joinTexts(pages[0]); !strings.Contains(text, want) {
				t.Errorf("%s lacks %q: %s", name, want, text)
			}
		}
		aboveFoot := slices.DeleteFunc(pages[0], func(p placed) bool { return p.Size == pollPrintSize })
		if word := ofOwnersVotes.FindString(joinTexts(aboveFoot, pages[1])); word != "" {
			t.Errorf("%s says %s", name, word)
		}
	}
}

func sealedPoll() Result {
	r := usualPoll()
	r.Outcome = Passed
	r.Quorum.HeadsMet = true
	r.Approval.HeadsMet = true
	r.Participating = figure(20)
	r.Agree = figure(17)
	r.Oppose = figure(2)
	r.Abstain = figure(1)
	r.Doubts = PaperDoubts{StaffEntries: StaffEntries{Counted: 8, Unscanned: 8, Replaced: 1, AllDenied: 2}, Accepted: 7, Denied: 1}
	r.Period.Sealed = r.Period.Closes.AddDate(0, 0, 13)
	r.Signed = "2027-01-28"
	r.ChainHead = strings.Repeat("9b04e6d1", 8)
	r.Publicity = []string{"公示期到2027年2月12日为止，含当日。", "对内容有异议的，请在公示期内书面提出，交到临江社区居民委员会。"}
	r.Doors = []ListedDoor{{"1栋", "1单元", "101", 1, OnPaper}, {"1栋", "1单元", "102", 1, Absent}}
	return r
}
