package journey

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

// consentCase is an estate of six homes with one history, and what every report must say of it.
type consentCase struct {
	name      string
	state     string // as the board counts it
	matter    string // the county's sheet's 来源
	counts    string // roll, participants and agreement, as far as they are known
	rates     string // the four rates of the workbook's details
	result    string
	attention string
	happen    func(estate string)
}

func (r recorder) listConsentCases() []consentCase {
	poll := func(choices string) func(string) {
		return func(e string) { r.sealWith(r.put(e, fields{"paper_check": "single"}), strings.Split(choices, " ")...) }
	}
	vote := func(choices string) func(string) {
		return func(e string) { r.sealWith(r.openSchemeVote(e), strings.Split(choices, " ")...) }
	}
	byBuilding := func(choice string) func(string) {
		return func(e string) {
			building := r.column("SELECT id FROM buildings WHERE estate_id = ?", r.estates[e])[0]
			r.voteInBuilding(building, nil, slices.Repeat([]string{choice}, 6)...)
		}
	}
	survey := func(homes int, answer string) func(string) {
		return func(e string) { r.fillSurvey(r.askByTemplate(e), e, homes, fields{"agree": answer}) }
	}
	const none = "— — — —"
	return []consentCase{
		{"截止里", "running", "意愿征询", "6 4", "66.66% 未计票 — —", "进行中\n已截止", "", func(e string) {
			terms := fields{"paper_check": "single", "closes_at": r.Now().Add(2 * time.Minute)}
			r.enterChoices(r.put(e, terms), "agree", "agree", "agree", "oppose")
		}},
		{"愿意里", "passed", "意愿征询", "6 5 4", "83.33% 80.00% — —", "通过", "", poll("agree agree agree agree oppose")},
		{"不愿里", "not_passed", "意愿征询", "6 5 3", "83.33% 60.00% — —", "未通过", "同意不足2/3",
			poll("agree agree agree oppose oppose")},
		{"人少里", "not_passed", "意愿征询", "6 1 1", "16.66% 100.00% — —", "未通过", "参与不足", poll("agree")},
		{"无人里", "not_passed", "意愿征询", "6 0 0", "0.00% — — —", "未通过", "参与不足", poll("")},
		{"在问里", "running", "意愿征询", "6 2", "33.33% 未计票 — —", "进行中", "参与还差2户",
			func(e string) { r.enterChoices(r.put(e, fields{"paper_check": "single"}), "agree", "oppose") }},
		{"票成里", "passed", "业主表决", "6 5 4", "83.33% 80.00% 77.77% 85.71%", "通过", "",
			vote("oppose agree agree agree agree")},
		{"差地里", "not_passed", "业主表决", "6 5 3", "83.33% 60.00% 82.22% 48.64%", "未通过", "同意面积未过半",
			vote("agree agree agree  oppose oppose")},
		{"在投里", "running", "业主表决", "6 3", "50.00% 未计票 40.00% 未计票", "进行中", "参与还差1户",
			func(e string) { r.enterChoices(r.openSchemeVote(e), "agree", "agree", "oppose") }},
		{"作废里", "not_asked", "业主表决", "", none, "尚无结论\n已撤销", "", func(e string) {
			id := r.openSchemeVote(e)
			r.sealWith(id, slices.Repeat([]string{"agree"}, 6)...)
			r.annulDecision(id)
		}},
		{"栋成里", "passed", "意愿征询", "", "各栋分别表决，已通过1/1栋", "通过", "", byBuilding("agree")},
		{"栋否里", "not_passed", "意愿征询", "", "各栋分别表决，已通过0/1栋", "未通过", "1栋未通过", byBuilding("oppose")},
		{"卷成里", "passed", "问卷", "6 4 4", "66.66% 100.00% — —", "通过", "", survey(4, "agree")},
		{"卷否里", "not_passed", "问卷", "6 6 0", "100.00% 0.00% — —", "未通过", "同意不足2/3", survey(6, "oppose")},
		{"卷少里", "not_asked", "问卷", "6 3 3", "50.00% 100.00% — —", "尚无结论\n作答不足", "", survey(3, "agree")},
		{"在填里", "running", "问卷", "6 0", "0.00% 未计票 — —", "进行中", "", func(e string) { r.askByTemplate(e) }},
		{"无名里", "not_asked", "问卷", "", none, "尚无结论\n匿名，不计入", "", func(e string) { r.askAnonymously(e, true) }},
		{"隐去里", "not_asked", "问卷", "", none, "尚无结论\n匿名，不显示", "", func(e string) {
			r.fillSurvey(r.survey(e, fields{"questions": consentAndRate, "anonymous": true}), e, 4, fields{"c": true})
		}},
		{"纸愿里", "passed", "意愿征询\n※线下登记", "6 5 5", "83.33% 100.00% — —", "通过", "",
			func(e string) { r.record(e, "willingness", nil) }},
		{"纸票里", "passed", "业主表决\n※线下登记", "6 5 4", "83.33% 80.00% 88.88% 75.00%", "通过", "",
			func(e string) { r.record(e, "scheme", fields{"agree": newCount(4, 300)}) }},
		{"纸否里", "not_passed", "业主表决\n※线下登记", "6 5 3", "83.33% 60.00% 88.88% 75.00%", "未通过", "同意不足3/4",
			func(e string) { r.record(e, "scheme", fields{"agree": newCount(3, 300), "special": true}) }},
		{"收回里", "not_asked", "意愿征询\n※线下登记", "", none, "尚无结论\n已撤销", "",
			func(e string) { r.takeBack(r.record(e, "willingness", nil).Text("id")) }},
		{"停办里", "not_passed", "意愿征询", "6 4 0", "66.66% 0.00% — —", "未通过\n同意不足2/3", "", func(e string) {
			poll("oppose oppose oppose oppose")(e)
			r.openProject(e)
			r.exec("UPDATE projects SET stopped_on = ? WHERE estate_id = ?", r.day(0), r.estates[e])
		}},
		{"太新里", "not_asked", "—", "", none, "尚未征询", "", func(e string) {
			r.Do("PATCH", r.clerk, staffAPI+"estates/"+r.estates[e], fields{"built_year": 2005, "reason": "档案"}).Want(200)
		}},
	}
}

// readShownRows returns a sheet's cells as they are shown.
func readShownRows(t *testing.T, content []byte, sheet string) [][]string {
	t.Helper()
	book, err := excelize.OpenReader(bytes.NewReader(content))
	apitest.Check(t, err)
	rows, err := book.GetRows(sheet)
	apitest.Check(t, err)
	return rows
}

func findRow(t *testing.T, rows [][]string, cell string) []string {
	t.Helper()
	i := slices.IndexFunc(rows, func(row []string) bool { return slices.Contains(row, cell) })
	if i < 0 {
		t.Fatalf("no row has %s: %v", cell, rows)
	}
	return append(slices.Clone(rows[i]), make([]string, 20)...)
}

func joinCells(cells []string) string {
	return strings.Join(strings.Fields(strings.Join(cells, " ")), " ")
}

func dropSpaces(text string) string { return strings.Join(strings.Fields(text), "") }

// describeCount returns the sheet's cell 同意/全部.
func (c consentCase) describeCount() string {
	counts := strings.Fields(c.counts)
	base := "/6户"
	if strings.HasPrefix(c.matter, "业主表决") {
		base = "/6户业主"
	}
	switch {
	case strings.HasPrefix(c.rates, "各栋"):
		return strings.TrimPrefix(c.rates, "各栋分别表决，已通过") + "\n各栋分别表决"
	case len(counts) == 0:
		return "—"
	case len(counts) == 2:
		return "未计票\n参与" + counts[1] + base
	case counts[1] < "4":
		return counts[2] + base + "\n参与" + counts[1] + "户"
	}
	return counts[2] + base
}

// describeResult returns the sheet's cell 结果, which says why an estate has not passed.
func (c consentCase) describeResult() string {
	if c.result == "未通过" {
		return c.result + "\n" + c.attention
	}
	return c.result
}

// listKnownRates returns the four rates as a report without the table's words has them.
func (c consentCase) listKnownRates() []string {
	if strings.HasPrefix(c.rates, "各栋") {
		return []string{"—", "—", "—", "—"}
	}
	return strings.Fields(strings.ReplaceAll(c.rates, "未计票", "—"))
}

func (r recorder) wantOnBoard(t *testing.T, c consentCase) {
	t.Helper()
	row := r.Get(r.clerk, boardPath+"?estate_ids="+r.estates[c.name]).Want(200)
	var counts []string
	if bar, has := row.At("items", 0, "bar").(map[string]any); has && bar["participating"] != nil {
		counts = []string{fmt.Sprint(bar["roll"]), fmt.Sprint(bar["participating"]), fmt.Sprint(cmp.Or(bar["agree"], ""))}
	}
	needsAttention := row.Number("summary", "attention") == 1
	if joinCells(counts) != c.counts || row.Text("items", 0, "consent_state") != c.state ||
		needsAttention != (c.attention != "") {
		t.Errorf("%s: the board has %s", c.name, row.Raw)
	}
}

func (c consentCase) wantInBook(t *testing.T, book []byte) {
	t.Helper()
	row := findRow(t, readShownRows(t, book, "进展表"), c.name)
	counts := joinCells(slices.DeleteFunc(slices.Clone(row[20:23]), func(cell string) bool { return cell == "—" }))
	got := []string{row[4], row[5], row[6], counts}
	if want := []string{c.matter, c.describeCount(), c.describeResult(), c.counts}; !slices.Equal(got, want) {
		t.Errorf("%s: the first sheet has %q, want %q", c.name, got, want)
	}
	detail := findRow(t, readShownRows(t, book, "小区"), c.name)
	for i, rate := range c.listKnownRates() {
		if got := cmp.Or(detail[[]int{8, 10, 9, 11}[i]], "—"); got != rate {
			t.Errorf("%s: the sheet 小区 has %s for %s", c.name, got, rate)
		}
	}
}

func (r recorder) wantInSummary(t *testing.T, c consentCase) {
	t.Helper()
	matter := "改造意愿"
	if strings.HasPrefix(c.matter, "业主表决") {
		matter = "改造方案"
	}
	book := r.Get(r.clerk, staffAPI+"estates/"+r.estates[c.name]+"/consent.xlsx").Want(200).Raw
	row := findRow(t, readShownRows(t, book, "全小区的结论"), matter)
	if !slices.Equal(row[3:7], c.listKnownRates()) {
		t.Errorf("%s: the summary has %q, want %q", c.name, row, c.listKnownRates())
	}
	if counts := strings.Fields(c.counts); len(counts) == 3 && !strings.Contains(row[2], counts[2]+"/"+counts[0]) {
		t.Errorf("%s: the summary has %q, want %s", c.name, row[2], c.counts)
	}
	wantPrinted(t, r.getSummary(c.name), dropSpaces(strings.Join(row, "")))
}

func TestBoardCountySheetWorkbookAndSummaryHaveTheSameFigures(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		cases := r.listConsentCases()
		byState := map[string][]string{}
		for _, c := range cases {
			maps.Copy(r.estates, openBoard(r.App, c.name).estates)
			c.happen(c.name)
			byState[c.state] = append(byState[c.state], c.name)
		}
		pdf := r.Get(r.clerk, boardPath+".pdf")
		printed := dropSpaces(printedWords(t, pdf))
		book := r.Get(r.clerk, boardPath+".xlsx").Want(200).Raw
		for _, c := range cases {
			r.wantOnBoard(t, c)
			c.wantInBook(t, book)
			r.wantInSummary(t, c)
			stage := findRow(t, table(t, book, "进展表"), c.name)[3]
			want := dropSpaces(c.name + "社区6" + stage + c.matter + c.describeCount() + c.describeResult())
			if !strings.Contains(printed, want) {
				t.Errorf("the print lacks %s: %s", want, printed)
			}
		}

		const counts = "合计（24个）144表决通过2个，意愿通过4个未通过7个，进行中4个，尚无结论6个已终止1个"
		if got := dropSpaces(joinCells(findRow(t, table(t, book, "进展表"), "合计（24个）")[:7])); got != counts {
			t.Errorf("the workbook counts %s", got)
		}
		wantPrinted(t, pdf, counts)
		for state, names := range byState {
			slices.Sort(names)
			var listed []string
			for page := 1; page <= 3; page++ {
				board := r.Get(r.clerk, fmt.Sprint(boardPath, "?page_size=3&consent_state=", state, "&page=", page)).Want(200)
				wantAt(t, board, "map[not_asked:6 not_passed:8 passed:6 running:4]", "summary", "consent_states")
				wantAt(t, board, len(names), "total")
				for i := range board.Items("items") {
					listed = append(listed, board.Text("items", i, "name"))
				}
			}
			if slices.Sort(listed); !slices.Equal(listed, names) {
				t.Errorf("%s lists %v, want %v", state, listed, names)
			}
		}
		r.Get(r.clerk, boardPath+"?consent_state=annulled").Want(422)
	})
}

func TestADisputedOrPartialResultIsCountedAsRunning(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.strikePaper(c.voteOnScheme(nil, "agree", "agree", "agree"), 1)
		s, buildings := openBuildings(c.App, "三栋苑")
		s.voteInBuilding(buildings[0], nil, "agree", "agree")
		wantPrinted(t, c.Get(c.clerk, boardPath+".pdf"), "通过0个未通过0个，进行中2个", "进行中待定", "1/3栋各栋分别表决进行中")
	})
}

func TestTheMarkOfAnOutsideRecordStandsOnItsOwnRow(t *testing.T) {
	names := strings.Fields("一里 二里 三里 四里 五里 六里 七里 八里 九里")
	eachRecorder(t, func(t *testing.T, r recorder) {
		r.carry("一里", nil)
		if printed := printedWords(t, r.Get(r.clerk, boardPath+".pdf")); strings.Contains(printed, "线下登记") {
			t.Errorf("nothing was recorded: %s", printed)
		}
		r.record("五里", "willingness", nil)
		pdf := r.Get(r.clerk, boardPath+".pdf")
		wantPrinted(t, pdf, "合计（9个）54表决通过0个，意愿通过2个", "五里社区6意愿意愿征询※线下登记5/6户通过", "第1页，共1页")
		rows, below, _ := strings.Cut(dropSpaces(printedWords(t, pdf)), "合计（9个）")
		if strings.Count(rows, "线下登记") != 1 || !strings.Contains(below, "※"+outsideMark+"：数字按纸质材料登记。") {
			t.Errorf("the table reads %s, and below it %s", rows, below)
		}
	}, names...)
}

func TestAnEstateThatSaysNoNeedsAttentionUntilItIsAskedAgain(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		r.carry("久等里", nil)
		r.sealWith(r.put("说不里", nil), "agree", "oppose", "oppose", "oppose")
		board := r.Get(r.clerk, boardPath).Want(200)
		wantAt(t, board, "说不里", "items", 0, "name")
		wantAt(t, board, "同意不足2/3", "items", 0, "refusal")
		wantAt(t, board, 1, "summary", "attention")
		wantAt(t, board, 1, "summary", "refused")
		wantPrinted(t, r.Get(r.clerk, boardPath+".pdf"), "未通过同意不足2/3")
		r.wantBoardCells("小区", "须关注", "同意不足2/3")

		r.carry("说不里", nil)
		wantAt(t, r.Get(r.clerk, boardPath).Lacks(`"refusal"`), 0, "summary", "attention")
	}, "久等里", "说不里")
}

func TestARecordThatWasTakenBackDoesNotHideTheEstatesOwnPoll(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		for estate, kind := range map[string]string{"甲里": "willingness", "乙里": "scheme"} {
			r.sealWith(r.put(estate, nil), "agree", "agree", "agree", "agree")
			r.takeBack(r.record(estate, kind, fields{"ended_on": r.day(0)}).Text("id"))
			for _, opened := range r.column("SELECT id FROM projects") { // by the scheme's record
				r.Post(r.clerk, projects+"/"+opened+"/withdraw", fields{"reason": "登记有误"}).Want(204)
			}
			r.wantAgreement(r.estates[estate], "vote passed 同意 4/6 户")
			r.wantWay(estate, "willingness post_result")
			wantPrinted(t, r.Get(r.clerk, boardPath+".pdf"), estate+"社区6意愿意愿征询4/6户通过")
			wantPrinted(t, r.getSummary(estate), "改造意愿意愿征询通过同意4/6户")
			book := r.Get(r.clerk, boardPath+".xlsx").Want(200).Raw
			if got := findRow(t, table(t, book, "小区"), estate)[7]; got != "意愿征询通过" {
				t.Errorf("%s: the workbook has %s", estate, got)
			}
		}
		r.takeBack(r.record("丙里", "scheme", nil).Text("id"))
		r.wantSource("丙里", "outside annulled")
	}, "甲里", "乙里", "丙里")
}

func TestTheCountysSheetOfManyEstatesRepeatsItsHeadForEveryReader(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, slices.Repeat([]int{1}, 30)...)
		long := strings.Repeat("国营第二棉纺织印染厂职工宿舍", 3)
		newLiftAccount(h, threeShares...)
		e.exec("UPDATE estates SET name = ? WHERE id = ?", long, e.ids[7])
		for reader, c := range map[string]struct{ token, place string }{
			"community": {h.Staff(model.RoleCommunity, e.community), "小区00临江社区"},
			"county":    {h.Staff(model.RoleCounty, "520523"), "小区00鼓场街道临江社区"},
		} {
			pdf := e.Get(c.token, boardPath+".pdf")
			wantPrinted(t, pdf, c.place, long, "小区29")
			pages := papertest.Pages(t, pdf.Raw)
			for i, page := range pages {
				var text string
				for _, piece := range page {
					text += piece.Text
				}
				if len(pages) < 3 || !strings.Contains(text, "同意/全部") ||
					!strings.HasSuffix(text, fmt.Sprintf("第%d页，共%d页", i+1, len(pages))) {
					t.Errorf("%s: page %d of %d reads %s", reader, i+1, len(pages), text)
				}
			}
		}

		content := e.Get(e.clerk, boardPath+".xlsx").Want(200).Raw
		book, err := excelize.OpenReader(bytes.NewReader(content))
		apitest.Check(t, err)
		if got := joinCells(book.GetSheetList()); got != "进展表 电梯进展表 说明 小区 加装电梯" {
			t.Errorf("the sheets are %s", got)
		}
		const released = "序号 社区 单元 户数 阶段 本阶段天数 事项 来源 应参与户数 参与户数 同意户数 结果 出资率 待办事项 办理单位 截止日期"
		if got := joinCells(table(t, content, "电梯进展表")[1]); got != released {
			t.Errorf("the sheet of lifts has the heads %s", got)
		}
	})
}
