package way

import (
	"path"
	"slices"
	"strings"
)

// ChecklistWarning is an open matter, or a warning that sealing (封存) the vote would raise, with a link to the page that
// fixes it.
type ChecklistWarning struct {
	Code    string   `json:"code" doc:"the warning's code, the same as in the preflight check of the seal"`
	Message string   `json:"message"`
	Homes   []string `json:"homes"`
	Button  string   `json:"button"`
	Link    string   `json:"link" doc:"the console address where the problem can be fixed"`
}

// remedy tells the clerk where to fix a warning shown before a vote's result is made final (封存). It names the checklist
// item that shows the warning, and links to the console page for fixing it. A link without a leading slash is relative
// to the vote's page.
type remedy struct {
	line         LineCode
	button, link string
	isNote       bool // the clerk cannot clear the warning, so it does not keep its item open
}

const toTyping = "?do=enter_papers"

var remedies = map[string]remedy{
	"unserved":           {ServeHomes, "查看名单", "?tab=reach&state=unserved", false},
	"papers_unentered":   {EnterPapers, "去录入", toTyping, false},
	"receipt_log_empty":  {EnterPapers, "收票登记", "?tab=receipts", false},
	"receipt_missing":    {EnterPapers, "补办登记", toTyping, false},
	"papers_above_log":   {EnterPapers, "核对登记", "?tab=receipts", false},
	"paper_unconfirmed":  {EnterPapers, "去核对", "?do=check_papers", false},
	"paper_spoiled":      {EnterPapers, "重新录入", toTyping, true},
	"numbers_changed":    {ResolveDoubts, "查看各户", "?tab=reach", true},
	"paper_conflict":     {ResolveDoubts, "去处理", "?tab=conflicts", false},
	"sheets_differ":      {ResolveDoubts, "去处理", "?tab=conflicts", false},
	"ballot_disputed":    {ResolveDoubts, "去处理", "?tab=conflicts", false},
	"proxy_agent_barred": {ResolveDoubts, "更正录入", toTyping, true},
	"proxy_agent_many":   {ResolveDoubts, "更正录入", toTyping, true},
	"denial_open":        {ResolveDoubts, "去核实", "/doubts", false},
	"doubt_open":         {ResolveDoubts, "去核实", "/doubts", false},
	"candidate_in_doubt": {ResolveDoubts, "去核实", "/doubts", false},
	"ending_waiting":     {ResolveDoubts, "去复核", "/endings", false},
	"owner_questioned":   {ResolveDoubts, "去确认", "/estates/{estate}/roll", false},
	"answers_waiting":    {ResolveDoubts, "去核对", waitingAnswersOf, false},
	"correction_waiting": {ResolveDoubts, "去复核", "", false},

	"paper_no_longer_late": {EnterPapers, "重新录入", toTyping, false},
}

// optionalGuards are the warnings of the seal about photos and spot checks. Neither is required, so they put nothing on
// the checklist.
var optionalGuards = []string{"papers_without_scan", "owners_not_told"}

func findRemedy(code string) remedy {
	if r, isKnown := remedies[code]; isKnown {
		return r
	}
	return remedy{line: ResolveDoubts, button: "去查看", isNote: true}
}

func (r remedy) linkFrom(page string) string {
	switch {
	case r.link == waitingAnswersOf:
		return r.link + path.Base(page)
	case strings.HasPrefix(r.link, "/"):
		return r.link
	}
	return page + r.link
}

// listWarnings returns the vote's open matters, followed by its warnings. That no printed paper is typed is left out,
// because the checklist's item for entering papers says so itself.
func (w VoteWork) listWarnings() (warnings []ChecklistWarning) {
	for _, m := range w.Matters.Open {
		if m.Code != PapersUntyped {
			warnings = append(warnings, ChecklistWarning{Code: string(m.Code), Message: m.Message, Homes: m.Homes})
		}
	}
	for _, warning := range w.Warnings {
		if !slices.Contains(optionalGuards, warning.Code) {
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// addWarnings attaches each of the vote's open matters and warnings to the checklist item that deals with it. It adds
// the item for investigating doubts about ballots (核实疑问) where it is needed. page is the console URL of the vote.
func (w VoteWork) addWarnings(list Checklist, page string) Checklist {
	list = append(list, ChecklistLine{Code: ResolveDoubts, Title: "核实疑问", Done: true, Detail: "出结果前请核实"})
	for _, warning := range w.listWarnings() {
		r := findRemedy(warning.Code)
		warning.Button = r.button
		warning.Link = strings.ReplaceAll(r.linkFrom(page), "{estate}", w.EstateID)
		line := list.find(r.line)
		line.Warnings = append(line.Warnings, warning)
		line.Done = line.Done && r.isNote
		if line.Link == "" && !r.isNote {
			line.Link = warning.Link
		}
	}
	return slices.DeleteFunc(list, func(line ChecklistLine) bool {
		return line.Code == ResolveDoubts && len(line.Warnings) == 0
	})
}
