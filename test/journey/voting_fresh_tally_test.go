package journey

import (
	"slices"
	"testing"

	"gongdi/api/apitest"
	"gongdi/service/support/endings"
)

func TestATallyReadJustBeforeAnEndingCommitsIsNotKept(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		id := e.decide("agree", 12, fields{"kind": "ordinary"})
		read := func(*endings.Run) error {
			_, err := h.Voting.Tally(t.Context(), id)
			return err
		}
		for i := range h.Endings.Events {
			event := &h.Endings.Events[i]
			event.Consequences = append(slices.Clone(event.Consequences), endings.Consequence{Apply: read, Revert: read})
		}
		ending := e.annulDecision(id)
		e.wantDecisionEnded(id, "annulled")
		e.revertAnnulment(ending)
		e.wantDecisionEnded(id, nil)

		e.sealWith("agree", 12, fields{"kind": "ordinary", "replaces": id})
		e.wantDecisionEnded(id, "replaced")
	})
}
