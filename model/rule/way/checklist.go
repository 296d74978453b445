package way

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/model/quantity"
)

// The codes of the next steps (下一步) that are shown to staff together with the checklist of a vote or survey.
const (
	CollectBallots = "collect_ballots"
	CollectAnswers = "collect_answers"
	CountAndSeal   = "count_and_seal"
)

// ChecklistLine is one item on the office's checklist for a vote or survey. An open item does not itself block any
// action by staff.
type ChecklistLine struct {
	Code     LineCode           `json:"code" enum:"post_notice,print_papers,tell_group,serve_homes,enter_papers,tell_owners,resolve_doubts"`
	Title    string             `json:"title" example:"上门送票"`
	Done     bool               `json:"done"`
	Current  bool               `json:"current" doc:"true if this is the first unfinished line that staff can work on now"`
	Tickable bool               `json:"tickable" doc:"true if the clerk can tick or untick this line now"`
	Detail   string             `json:"detail" doc:"a description of what was done, or of what to do"`
	Progress *ChecklistProgress `json:"progress,omitempty"`
	Button   string             `json:"button,omitempty" doc:"the label of the line's button; omitted if there is nothing to open now"`
	Link     string             `json:"link,omitempty" doc:"the console address where the line's action is done"`
	FileIDs  []string           `json:"file_ids,omitempty" doc:"the file ids of the photos of the posted notice"`
	Warnings []ChecklistWarning `json:"warnings,omitempty" doc:"this line's open matters, and the warnings that sealing the vote would raise"`
}

// ChecklistProgress is the progress of one checklist item.
type ChecklistProgress struct {
	Done    int    `json:"done"`
	Total   int    `json:"total"`
	Unit    string `json:"unit" example:"户"`
	Lacking string `json:"lacking,omitempty" example:"20 户未送"`
}

// Checklist is the office's checklist for one vote or survey.
type Checklist []ChecklistLine

// BuildingCount says how many of one building's voters have neither received their ballot nor been listed in a public
// notice.
type BuildingCount struct {
	Building string
	Heads    int
}

// VoteWork holds the stored data from which the office's checklist for a published vote is built.
type VoteWork struct {
	Vote
	EstateID  string
	HasOpened bool
	Photos    []string // file IDs of photos of the posted notice

	Heads    int             // number of voters on the roll
	Unserved []BuildingCount // voters without delivery or announcement, by building in walking order
	Entered  int             // number of voters whose paper ballot is entered

	Matters  Matters
	Warnings []ChecklistWarning // the warnings that sealing the result (封存) would raise, with code, message and homes
}

// Checklist returns the office's checklist (办理清单) for a running vote. For a vote that has ended, it returns only the
// ticked preparation items, such as posting the notice.
func (w VoteWork) Checklist() Checklist {
	page := "/motions/" + w.ID
	if w.IsPoll {
		return w.pollChecklist(page)
	}
	list := listPreparations(page, []preparation{posting}, w.Ticks, w.Photos, w.State == Open)
	if !w.IsRunning() {
		return append(list, w.listSpotCheck()...).keepDone()
	}
	list = append(list, w.serveHomes(page), w.enterPapers(page))
	list = w.addWarnings(append(list, w.listSpotCheck()...), page)
	list.markCurrent()
	return list
}

// listSpotCheck returns the item for the spot check of paper ballots (抽查), once staff have recorded one.
func (w VoteWork) listSpotCheck() Checklist {
	if !w.Ticks.Has(TellOwners) {
		return nil
	}
	detail := joinDetails(w.Ticks[TellOwners].describe(), "电话或上门向业主核实")
	return Checklist{{Code: TellOwners, Title: "抽查纸质票", Done: true, Tickable: true, Detail: detail}}
}

func listPreparations(page string, preparations []preparation, ticks Ticks, photos []string, isOpen bool) Checklist {
	var list Checklist
	for _, p := range preparations {
		line := ChecklistLine{Code: p.code, Title: p.title, Done: ticks.Has(p.code), Tickable: true, Detail: p.advice,
			Button: p.button, Link: linkToLine(page, p.code)}
		if line.Done {
			line.Detail = ticks[p.code].describe()
			line.Button = p.again
		} else if !isOpen {
			line.Detail = "没有登记"
		}
		if !isOpen {
			line.Button = ""
			line.Link = ""
		}
		list = append(list, line)
	}
	if line := list.find(PostNotice); line.Done && len(photos) > 0 {
		line.Detail = joinDetails(line.Detail, "有照片")
		line.FileIDs = photos
		line.Button = "看照片"
		line.Link = linkToLine(page, PostNotice)
	}
	return list
}

func (t Tick) describe() string {
	var day, places string
	if !t.At.IsZero() {
		day = quantity.DateOf(t.At).Words()
	}
	if t.Places > 0 {
		places = fmt.Sprintf("%d 处", t.Places)
	}
	return joinDetails(day, places)
}

func joinDetails(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " · ")
}

// mostBuildings is the maximum number of buildings named in a checklist item.
const mostBuildings = 4

func (w VoteWork) serveHomes(page string) ChecklistLine {
	left := 0
	var places []string
	for _, b := range w.Unserved {
		left += b.Heads
		places = append(places, fmt.Sprintf("%s还有 %d 户", b.Building, b.Heads))
	}
	line := ChecklistLine{Code: ServeHomes, Title: "上门送票", Done: left == 0, Detail: "每户都已送达或公告",
		Progress: &ChecklistProgress{Done: w.Heads - left, Total: w.Heads, Unit: "户"},
		Button:   "看各户", Link: page + "?tab=reach"}
	if line.Done {
		return line
	}
	if len(places) > mostBuildings {
		places = append(places[:mostBuildings], fmt.Sprintf("另有 %d 栋没有送完", len(places)-mostBuildings))
	}
	line.Detail = strings.Join(places, "，")
	line.Progress.Lacking = fmt.Sprintf("%d 户未送", left)
	line.Button = "登记送票"
	line.Link = linkToLine(page, ServeHomes)
	return line
}

// enterPapers returns the checklist item for entering a vote's paper ballots. Once any paper is logged or entered, the
// item is done if no logged paper is left to enter. If papers were printed but none was returned, the clerk can tick
// the item by hand after voting closes, and a colleague confirms that.
func (w VoteWork) enterPapers(page string) ChecklistLine {
	line := ChecklistLine{Code: EnterPapers, Title: "录入表决票", Button: "去录入", Link: linkToLine(page, EnterPapers)}
	unentered := w.Matters.Count(PapersUnentered)
	switch {
	case unentered > 0 || w.Entered > 0:
		line.Done = unentered == 0
		line.Detail = "照着表决票，按门牌录入"
		line.Progress = &ChecklistProgress{Done: w.Entered, Total: w.Entered + unentered, Unit: "张"}
		if !line.Done {
			line.Progress.Lacking = fmt.Sprintf("%d 张收回未录", unentered)
		}
	case !w.HasOpened:
		line.Detail = w.OpensOn.Words() + "开始投票后录入"
		line.Button = ""
		line.Link = ""
	case w.State == Open:
		line.Detail = "收回后登记张数，再按门牌录入"
	case w.Matters.Count(PapersUntyped) > 0:
		line.Tickable = true
		line.Detail = "请开箱，登记张数，再按门牌录入"
		line.Button = "开箱计票"
	case w.Ticks.Has(EnterPapers):
		line.Done = true
		line.Tickable = true
		line.Detail = joinDetails(w.Ticks[EnterPapers].describe(), "没有收回纸质票")
	default:
		line.Done = true
		line.Detail = "没有要录入的纸质票"
	}
	return line
}

// SurveyWork holds the stored data from which the office's checklist for a published survey is built.
type SurveyWork struct {
	Survey
	HasOpened, HasEnded bool
	Photos              []string // file IDs of photos of the poster
	Homes               int      // number of homes; 0 in a per-person or anonymous survey, which has no home visits
	Left                int      // homes that have neither answered nor refused
}

// Checklist returns the office's checklist (办理清单) for a running survey. For a survey that has ended, it returns only
// the ticked preparation items, such as posting the notice.
func (w SurveyWork) Checklist() Checklist {
	page := "/surveys/" + w.ID
	list := listPreparations(page, surveyPreparations, w.Ticks, w.Photos, !w.HasEnded)
	if w.HasEnded {
		return list.keepDone()
	}
	if w.Homes > 0 {
		list = append(list, w.enterAnswers(page))
	}
	list.markCurrent()
	return list
}

func (w SurveyWork) enterAnswers(page string) ChecklistLine {
	line := ChecklistLine{Code: EnterPapers, Title: "入户并录入", Done: w.Left == 0 || w.Ticks.Has(EnterPapers),
		Tickable: w.Left > 0, Detail: "不用手机的住户，请入户填写后录入",
		Progress: &ChecklistProgress{Done: w.Homes - w.Left, Total: w.Homes, Unit: "户"}}
	if !line.Done {
		line.Progress.Lacking = fmt.Sprintf("%d 户未问到", w.Left)
	}
	if w.HasOpened {
		line.Button = "去录入"
		line.Link = page + "/doors"
	}
	return line
}

func (c Checklist) find(code LineCode) *ChecklistLine {
	if i := slices.IndexFunc(c, func(line ChecklistLine) bool { return line.Code == code }); i >= 0 {
		return &c[i]
	}
	return nil
}

// keepDone returns only the completed items, made read-only.
func (c Checklist) keepDone() Checklist {
	c = slices.DeleteFunc(c, func(line ChecklistLine) bool { return !line.Done })
	for i := range c {
		c[i].Tickable = false
	}
	return c
}

// markCurrent sets Current on the first unfinished checklist item that staff can work on now. An item that only waits
// for paper forms to be returned is chosen only if there is no such item.
func (c Checklist) markCurrent() {
	isOpen := func(line ChecklistLine) bool { return !line.Done && line.Link != "" }
	i := slices.IndexFunc(c, func(line ChecklistLine) bool {
		return isOpen(line) && (line.Tickable || line.Progress != nil || len(line.Warnings) > 0)
	})
	if i < 0 {
		i = slices.IndexFunc(c, isOpen)
	}
	if i >= 0 {
		c[i].Current = true
	}
}

// UpdateStep makes the "next step" hint (下一步) of a vote or survey more specific, using its checklist:
//   - A hint that only says to wait is changed to name the current checklist item, if that item has a count of missing
//     work or a warning. See FollowsChecklist.
//   - If an owners' vote is being counted and no item is left to work on, the hint is changed to finalising the result
//     (封存).
//
// It does not change step.Waiting.
func (c Checklist) UpdateStep(step *Step) {
	i := slices.IndexFunc(c, func(line ChecklistLine) bool { return line.Current })
	switch {
	case step.Code == CountAndSeal && i < 0 && !step.IsPoll:
		step.Detail = "投票已截止，各项都已办完，可以出结果；计票期满，系统自动出结果。"
		step.Button = "出结果"
		step.Link += "?do=seal"
	case i >= 0 && step.FollowsChecklist():
		c[i].lead(step)
	}
}

// FollowsChecklist reports whether UpdateStep may change the step's title. That of an open poll stays: the board lists
// many polls at once, and must name the same step without reading the warnings of each.
func (s *Step) FollowsChecklist() bool {
	isCollecting := s.Code == CollectBallots || s.Code == CollectAnswers
	return isCollecting && s.Waiting && !s.IsPoll
}

func (l ChecklistLine) lead(step *Step) {
	switch {
	case l.Progress != nil && l.Progress.Lacking != "":
		step.Title = fmt.Sprintf("%s，还有 %d %s", l.Title, l.Progress.Total-l.Progress.Done, l.Progress.Unit)
		step.Detail = l.Detail + "。"
		step.Button = l.Button
		step.Link = l.Link
	case len(l.Warnings) > 0:
		step.Title = l.Title
		step.Detail = l.Warnings[0].Message + "。"
		step.Button = l.Warnings[0].Button
		step.Link = l.Warnings[0].Link
	}
}
