package voting

import (
	"slices"

	"gongdi/model"
)

// officeActions lists the usual actions that staff can take on a motion, each with its API name, the required right and
// the statuses in which it is normally allowed. Allowed applies the exceptions, such as those for a motion on hold.
var officeActions = []struct {
	name   string
	right  model.Right
	states []model.Status
}{
	{"edit", model.DraftMotions, []model.Status{model.StatusDraft}},
	{"discard", model.DraftMotions, []model.Status{model.StatusDraft}},
	{"roll_check", model.DraftMotions, []model.Status{model.StatusDraft}},
	{"publish", model.ConductMotions, []model.Status{model.StatusDraft}},
	{"copy", model.DraftMotions, []model.Status{model.StatusDraft, model.StatusScheduled, model.StatusOpen,
		model.StatusCounting, model.StatusClosed, model.StatusCancelled}},
	{"extend", model.ConductMotions, []model.Status{model.StatusScheduled, model.StatusOpen}},
	{"cancel", model.ConductMotions, []model.Status{model.StatusScheduled, model.StatusOpen, model.StatusCounting}},
	{"visit", model.VisitDoors, []model.Status{model.StatusScheduled, model.StatusOpen, model.StatusCounting}},
	{"print_papers", model.PrintPapers, []model.Status{model.StatusScheduled, model.StatusOpen}},
	{"enter_paper", model.EnterPaper, []model.Status{model.StatusOpen, model.StatusCounting}},
	{"check_paper", model.CheckPaper, []model.Status{model.StatusOpen, model.StatusCounting}},
	{"close", model.ConductMotions, []model.Status{model.StatusOpen, model.StatusCounting}},
	{"export_result", model.ExportResult, []model.Status{model.StatusClosed}},
	{"export_evidence", model.ExportEvidence, []model.Status{model.StatusClosed}},
}

// Allowed returns the actions that the UI should offer the caller on a motion now. It goes by the caller's role and the
// motion's status and hold (暂缓封存), so an action's own checks may still reject it.
func (s *Service) Allowed(caller model.Caller, m *model.Motion) []string {
	status, allowed := m.StatusAt(s.Now()), []string{}
	if m.AssemblyID != "" { // These actions apply to the assembly, not to its questions.
		return allowed
	}
	for _, d := range officeActions {
		if !caller.Role.May(d.right) || !slices.Contains(d.states, status) {
			continue
		}
		if d.name == "close" && status == model.StatusOpen && caller.Role != model.RoleStreet {
			continue // Only the street office may close a vote early (提前截止).
		}
		if m.HoldReason == "" || d.name != "close" && d.name != "extend" {
			allowed = append(allowed, d.name)
		}
	}
	if m.HoldReason == model.HoldDenialOpen {
		return allowed
	}
	if m.HoldReason != "" && caller.Role == model.RoleStreet {
		allowed = append(allowed, "resume", "extend", "void_ballots")
		if status != model.StatusScheduled {
			allowed = append(allowed, "close")
		}
	}
	return allowed
}
