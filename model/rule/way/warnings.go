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

var remedies = map[string]remedy{
	"unserved":            {ServeHomes, "查看名单", "?tab=reach&state=unserved", false},
	"papers_unentered":    {EnterPapers, "去录入", "papers", false},
	"receipt_log_empty":   {EnterPapers, "收票登记", "receipts", false},
	"receipt_missing":     {EnterPapers, "补办登记", "receipts", false},
	"papers_above_log":    {EnterPapers, "核对登记", "receipts", false},
	"papers_without_scan": {EnterPapers, "补传照片", "?do=add_scans", false},
	"paper_unconfirmed":   {EnterPapers, "去核对", "checks", false},
	"paper_spoiled":       {EnterPapers, "重新录入", "papers", true},
	"owners_not_told":     {TellOwners, "登记抽查", "?do=tell_owners", false},
	"numbers_changed":     {ResolveDoubts, "查看各户", "?tab=reach", true},
	"paper_conflict":      {ResolveDoubts, "去处理", "conflicts", false},
	"ballot_disputed":     {ResolveDoubts, "去处理", "conflicts", false},
	"proxy_agent_barred":  {ResolveDoubts, "更正录入", "papers", true},
	"proxy_agent_many":    {ResolveDoubts, "更正录入", "papers", true},
	"denial_open":         {ResolveDoubts, "去核实", "/doubts", false},
	"doubt_open":          {ResolveDoubts, "去核实", "/doubts", false},
	"candidate_in_doubt":  {ResolveDoubts, "去核实", "/doubts", false},
	"answers_waiting":     {ResolveDoubts, "去核对", waitingAnswersOf, false},
	"correction_waiting":  {ResolveDoubts, "去复核", "", false},
	"homes_restored":      {ResolveDoubts, "更正名册", "", false},

	"paper_no_longer_late": {EnterPapers, "重新录入", "?do=enter_papers", false},
}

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
	case r.link == "" || strings.HasPrefix(r.link, "?"):
		return page + r.link
	}
	return page + "/" + r.link
}

// listWarnings returns the vote's open matters, followed by its warnings. That no printed paper is typed is left out,
// because the checklist's item for entering papers says so itself.
func (w VoteWork) listWarnings() (warnings []ChecklistWarning) {
	for _, m := range w.Matters.Open {
		if m.Code != PapersUntyped {
			warnings = append(warnings, ChecklistWarning{Code: string(m.Code), Message: m.Message, Homes: m.Homes})
		}
	}
	return append(warnings, w.Warnings...)
}

// addWarnings attaches each of the vote's open matters and warnings to the checklist item that deals with it. It adds
// the items for spot-checking paper ballots (抽查纸质票) and for investigating doubts about ballots (核实疑问) where they are
// needed. page is the console URL of the vote.
func (w VoteWork) addWarnings(list Checklist, page string) Checklist {
	list = append(list,
		ChecklistLine{Code: TellOwners, Title: "抽查纸质票", Done: true, Tickable: w.Ticks.Has(TellOwners),
			Detail: joinDetails(w.Ticks[TellOwners].describe(), "电话或上门向业主核实")},
		ChecklistLine{Code: ResolveDoubts, Title: "核实疑问", Done: true, Detail: "封存前请核实"})
	for _, warning := range w.listWarnings() {
		r := findRemedy(warning.Code)
		warning.Button = r.button
		warning.Link = r.linkFrom(page)
		line := list.find(r.line)
		line.Warnings = append(line.Warnings, warning)
		line.Done = line.Done && r.isNote
		if line.Link == "" && !r.isNote {
			line.Link = warning.Link
		}
	}
	return slices.DeleteFunc(list, func(line ChecklistLine) bool {
		isOptional := line.Code == TellOwners || line.Code == ResolveDoubts
		return isOptional && len(line.Warnings) == 0 && !line.Tickable
	})
}
