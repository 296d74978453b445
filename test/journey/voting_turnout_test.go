package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestTheTurnoutIsTheSameWhateverWasChosen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", object{"kind": "special", "paper_check": "single"})
		path := staffAPI + "motions/" + motion
		voter, _ := homeOf(s.voters(motion)[0])
		readAfter := func(choice string) apitest.Answer {
			s.Put(s.clerk, path+"/ballots/"+voter,
				object{"channel": "paper", "choice": choice, "signed_on": s.today(), "reason": "更正"}).Want(200)
			return s.Get(s.clerk, path+"/turnout").Want(200)
		}
		agreed := readAfter("agree")
		readAfter("oppose").Has(string(agreed.Raw))
		area := s.Get(s.clerk, path+"/tally").Number("participating", "area_m2")
		if area == 0 || agreed.Number("buildings", 0, "participating", "area_m2") != area {
			t.Errorf("the tally has %v m²: %s", area, agreed.Raw)
		}
		county := s.Get(h.Staff(model.RoleCounty, apitest.Street[:6]), path+"/turnout").Want(200)
		if county.Items("buildings")[0].(object)["participating"] != nil {
			t.Errorf("the county reads the building of a single voter: %s", county.Raw)
		}
	})
}
