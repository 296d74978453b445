package server

import (
	"fmt"
	"slices"
	"strings"
)

// checkHooks returns an error that names the required hooks that are not set. A hook is a field, usually a function, by
// which a service calls another service that it cannot import. Services call most hooks without checking them for nil.
func (s *Server) checkHooks() error {
	var missing []string
	for name, isWired := range map[string]bool{
		"Calendar.Changed":           len(s.Calendar.Changed) > 0,
		"Codes.Telephone":            s.Codes.Telephone != nil,
		"Collections.ReadConsent":    s.Collections.ReadConsent != nil,
		"Complaints.DangerReported":  s.Complaints.DangerReported != nil,
		"Endings.AfterCommit":        s.Endings.AfterCommit != nil,
		"Endings.Events":             len(s.Endings.Events) > 0,
		"Endings.OtherThan":          s.Endings.OtherThan != nil,
		"Funds.ListDoubtedActs":      s.Funds.ListDoubtedActs != nil,
		"Lifts.Pledges":              s.Lifts.Pledges != nil,
		"Lifts.TextOwners":           s.Lifts.TextOwners != nil,
		"Notices.ListConcerns":       s.Notices.ListConcerns != nil,
		"Notices.NewAuthorFilter":    s.Notices.NewAuthorFilter != nil,
		"Registry.NumbersChanged":    s.Registry.NumbersChanged != nil,
		"Registry.OwnerBound":        s.Registry.OwnerBound != nil,
		"Registry.RequestChanged":    s.Registry.RequestChanged != nil,
		"Registry.Voted":             s.Registry.Voted != nil,
		"SMS.Check":                  s.SMS.Check != nil,
		"SMS.ReadConfig":             s.SMS.ReadConfig != nil,
		"Surveys.AcceptedChanged":    s.Surveys.AcceptedChanged != nil,
		"Surveys.FindReports":        s.Surveys.FindReports != nil,
		"Surveys.ReadWaiting":        s.Surveys.ReadWaiting != nil,
		"Voting.Assembly.Committees": s.Voting.Assembly.Committees != nil,
		"Ballots.AcceptedChanged":    s.Voting.Ballots.AcceptedChanged != nil,
		"Voting.CaveatHooks":         len(s.Voting.CaveatHooks) > 0,
		"Voting.Code":                s.Voting.Code != nil || s.Codes.OnPaper,
		"Voting.DoorListCode":        s.Voting.DoorListCode != nil || s.Codes.OnPaper,
		"Voting.Lifts":               s.Voting.Lifts != nil,
		"Voting.Links":               len(s.Voting.Links) > 0,
		"Voting.ListDoubtMatters":    s.Voting.ListDoubtMatters != nil,
		"Voting.OutcomeHooks":        len(s.Voting.OutcomeHooks) > 0,
		"Voting.SummarizeDoubts":     s.Voting.SummarizeDoubts != nil,
		"Voting.TextOwners":          s.Voting.TextOwners != nil,
		"Voting.Unlinks":             len(s.Voting.Unlinks) > 0,
		"Voting.Versions":            len(s.Voting.Versions) > 0,
	} {
		if !isWired {
			missing = append(missing, name)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	slices.Sort(missing)
	return fmt.Errorf("hooks are not wired: %s", strings.Join(missing, ", "))
}
