package way

import (
	"time"

	"gongdi/model/quantity"
)

// LineCode names a line of the checklist of a running vote or survey (办理清单).
type LineCode string

// The lines, in their order. The last two appear only when a vote needs them.
const (
	PostNotice    LineCode = "post_notice"
	PrintPapers   LineCode = "print_papers"
	TellGroup     LineCode = "tell_group"
	ServeHomes    LineCode = "serve_homes"
	EnterPapers   LineCode = "enter_papers"
	TellOwners    LineCode = "tell_owners"
	ResolveDoubts LineCode = "resolve_doubts"
)

// Tick records that a line was done. Its JSON is stored.
type Tick struct {
	StaffID string    `json:"staff,omitempty"` // empty for papers printed before ticks were stored
	At      time.Time `json:"at,omitzero"`
	Places  int       `json:"places,omitempty"` // where the notice hangs; 0 if not stated
}

// Ticks are the stored ticks of a vote or survey.
type Ticks map[LineCode]Tick

// Has reports whether a line is ticked.
func (t Ticks) Has(code LineCode) bool {
	_, has := t[code]
	return has
}

// With returns a copy with a line ticked, or unticked if tick is nil.
func (t Ticks) With(code LineCode, tick *Tick) Ticks {
	changed := Ticks{}
	for other, kept := range t {
		if other != code {
			changed[other] = kept
		}
	}
	if tick != nil {
		changed[code] = *tick
	}
	return changed
}

// preparation is a line that must be done before the office can wait for residents.
type preparation struct {
	code                         LineCode
	title, advice, button, again string
}

var votePreparations = []preparation{
	{PostNotice, "张贴公告", "打印公告贴到各单元门口，并拍照留存", "张贴公告", "补登照片"},
	{PrintPapers, "打印表决票", "一户一张，供不用手机的住户填写", "打印表决票", "补打"},
	{TellGroup, "发到群里", "复制写好的通知，发到居民群", "复制通知", "再发一次"},
}

var surveyPreparations = []preparation{
	pollPreparations[0],
	{PrintPapers, "打印纸质问卷", "供不用手机的住户填写", "打印纸质问卷", "补打"},
	{TellGroup, "发到群里", "复制写好的通知，发到居民群", "复制通知", "再发一次"},
}

func linkToLine(page string, code LineCode) string { return page + "?do=" + string(code) }

// leadToPreparation turns a waiting step into the task of the first preparation that is not ticked, if there is one.
func (s *Step) leadToPreparation(name string, preparations []preparation, ticks Ticks) {
	for _, p := range preparations {
		if !ticks.Has(p.code) {
			s.Title = p.title
			s.Detail = name + "已发布。" + p.advice + "。"
			s.Button = p.button
			s.Link = linkToLine(s.Link, p.code)
			s.Waiting = false
			return
		}
	}
}

// Survey is what is stored about a running survey, as far as its step depends on it.
type Survey struct {
	ID       string
	Title    string
	ClosesOn quantity.Date
	Ticks    Ticks
	ByStreet bool // it reaches several communities, so only the street can tick its lines

	HasAnswers bool // they show that the posting is past
}

// Next returns collect_answers. As in a poll, it is waiting once the notice hangs.
func (v Survey) Next() *Step {
	name := "“" + v.Title + "”"
	step := &Step{Code: CollectAnswers, Title: "录入问卷", Detail: name + "已发布。收回的问卷，请按门牌录入。",
		Role: Community, Waiting: true, DueOn: v.ClosesOn, TargetID: v.ID, Button: "去录入", Link: "/surveys/" + v.ID}
	if !v.HasAnswers {
		step.leadToPreparation(name, pollPreparations, v.Ticks)
	}
	if step.Waiting {
		step.Link = linkToLine(step.Link, EnterPapers)
	} else if v.ByStreet {
		step.Role = Street
	}
	return step
}
