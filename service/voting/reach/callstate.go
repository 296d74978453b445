package reach

import (
	"time"

	"gorm.io/gorm"

	"gongdi/model"
)

// CallState is one voter's status in the telephone reminder list (电话提醒).
type CallState struct {
	Outcome       model.CallOutcome // The outcome of the latest call; empty if there was none.
	At            time.Time
	PaperWantedAt time.Time // When the voter asked for a paper ballot; zero if never, or if the voter has declined since.
	Due           bool      // True if the call list would show one of the voter's numbers now.
}

// ReadCallStates returns each voter's status in the call list, keyed by voter id. It reveals no phone numbers.
func (s *Service) ReadCallStates(db *gorm.DB, caller model.Caller, m *model.Motion,
	voters []Voter) (map[string]CallState, error) {
	q, err := s.readQueue(db, caller, m, voters)
	if err != nil {
		return nil, err
	}
	states := make(map[string]CallState, len(voters))
	for i := range voters {
		states[voters[i].ID] = q.summarizeCalls(&voters[i])
	}
	for _, e := range q.entries {
		state := states[e.voter.ID]
		state.Due = state.Due || q.isDue(e)
		states[e.voter.ID] = state
	}
	return states, nil
}

func (q *queue) summarizeCalls(v *Voter) (state CallState) {
	last := -1
	for _, contact := range v.Contacts {
		for _, i := range q.byOwner[contact.OwnerID] {
			c := &q.calls[i]
			if c.Outcome != "" {
				last = max(last, i)
			}
			if c.Outcome == model.CallWantsPaper && c.At.After(state.PaperWantedAt) {
				state.PaperWantedAt = c.At
			}
		}
	}
	if last >= 0 {
		state.Outcome = q.calls[last].Outcome
		state.At = q.calls[last].At
	}
	if state.Outcome == model.CallDeclined {
		state.PaperWantedAt = time.Time{}
	}
	return state
}
