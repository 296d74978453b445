package way

import (
	"maps"
	"time"

	"gongdi/model/quantity"
)

// LineCode identifies an item on the checklist of a running vote or survey (办理清单).
type LineCode string

// The items on the staff's checklist for running a vote, in order. The last two appear only when a vote needs them.
const (
	PostNotice    LineCode = "post_notice"
	PrintPapers   LineCode = "print_papers"
	TellGroup     LineCode = "tell_group"
	ServeHomes    LineCode = "serve_homes"
	EnterPapers   LineCode = "enter_papers"
	TellOwners    LineCode = "tell_owners"
	ResolveDoubts LineCode = "resolve_doubts"
)

// Tick records that a checklist item was done. Its JSON is a stored format.
type Tick struct {
	StaffID string    `json:"staff,omitempty"` // empty for papers printed before ticks were stored
	At      time.Time `json:"at,omitzero"`
	Places  int       `json:"places,omitempty"` // number of places where the notice is posted; 0 if not stated
	// ConfirmedBy is the colleague who confirmed that no paper came back in an owners' vote.
	ConfirmedBy string `json:"confirmed_by,omitempty"`
}

// Ticks holds the ticked checklist items of a vote or survey.
type Ticks map[LineCode]Tick

// Has reports whether the checklist item is ticked.
func (t Ticks) Has(code LineCode) bool {
	_, has := t[code]
	return has
}

// With returns a copy of t with the checklist item ticked, or unticked if tick is nil.
func (t Ticks) With(code LineCode, tick *Tick) Ticks {
	changed := Ticks{}
	maps.Copy(changed, t)
	delete(changed, code)
	if tick != nil {
		changed[code] = *tick
	}
	return changed
}

// preparation is a checklist item for the start of a published vote or survey, such as posting the notice or printing
// the papers.
type preparation struct {
	code                         LineCode
	title, advice, button, again string
}

// posting is the only preparation that is a next step (下一步). A vote's page prints its papers beside it.
var posting = preparation{PostNotice, "张贴公告", "打印公告，贴到各单元门口", "张贴公告", "补登照片"}

var surveyPreparations = []preparation{
	posting,
	{PrintPapers, "打印纸质问卷", "供不用手机的住户填写", "打印纸质问卷", "补打"},
	{TellGroup, "发到群里", "复制写好的通知，发到居民群", "复制通知", "再发一次"},
}

func linkToLine(page string, code LineCode) string { return page + "?do=" + string(code) }

// leadToPosting makes the next step (下一步) of a published vote or survey point to posting its notice, unless that is
// ticked. It replaces the step's text and link, and clears Waiting.
func (s *Step) leadToPosting(name string, ticks Ticks) {
	if ticks.Has(PostNotice) {
		return
	}
	s.Title = posting.title
	s.Detail = name + "已发布。" + posting.advice + "。"
	s.Button = posting.button
	s.Link = linkToLine(s.Link, PostNotice)
	s.Waiting = false
}

// Survey holds the stored data from which a running survey's next step is computed.
type Survey struct {
	ID       string
	Title    string
	ClosesOn quantity.Date
	Ticks    Ticks
	ByStreet bool // the survey covers several communities, so only the street can tick its checklist

	HasAnswers  bool // existing answers show that the notice was already posted
	IsAnonymous bool // its papers have no door

	CountEndsOn quantity.Date // the day on which its counting ends by itself; empty unless it is being counted
}

// CountAnswers is the code of the next step for a survey that has closed and is being counted.
const CountAnswers = "count_answers"

// Next returns the staff's next step for a published survey. Until the close its code is CollectAnswers. At first the
// step asks staff to post the survey's notice. Once they have ticked that off on the checklist, or answers have
// arrived, the step is marked as waiting for responses.
func (v Survey) Next() *Step {
	name := "“" + v.Title + "”"
	if v.CountEndsOn != "" {
		step := &Step{Code: CountAnswers, Title: "录完问卷，出结果", Detail: name + "已截止。纸质问卷录完后，请点“出结果”。",
			Role: Community, DueOn: v.CountEndsOn, TargetID: v.ID, Button: "去录入", Link: "/surveys/" + v.ID}
		if v.ByStreet {
			step.Role = Street
		}
		return step
	}
	step := &Step{Code: CollectAnswers, Title: "录入问卷", Detail: name + "已发布。收回的问卷，请按门牌录入。",
		Role: Community, Waiting: true, DueOn: v.ClosesOn, TargetID: v.ID, Button: "去录入", Link: "/surveys/" + v.ID}
	if v.IsAnonymous {
		step.Detail = name + "已发布。收回的问卷，请逐份录入，不记门牌。"
	}
	if !v.HasAnswers {
		step.leadToPosting(name, v.Ticks)
	}
	if step.Waiting {
		step.Link = linkToLine(step.Link, EnterPapers)
	} else if v.ByStreet {
		step.Role = Street
	}
	return step
}
