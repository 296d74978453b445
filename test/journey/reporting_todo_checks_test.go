package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestNobodyIsToldToCheckHerOwnPaper(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", fields{"paper_check": "double"})
		voter, _ := homeOf(s.voters(motion)[0])
		s.Put(s.clerk, staffMotion(motion)+"/ballots/"+voter,
			fields{"channel": "paper", "choice": "agree", "signed_on": s.today()}).Want(200)
		s.wantLeftToOthers(s.clerk, "papers")

		colleague := h.Staff(model.RoleStreet, apitest.Street)
		totalOf := func(token string) float64 { return s.Get(token, "/api/v1/staff/todo").Want(200).Number("total") }
		if totalOf(colleague) != totalOf(s.clerk)+1 {
			t.Errorf("the menu counts %v for her and %v for her colleague", totalOf(s.clerk), totalOf(colleague))
		}
		for token, isListed := range map[string]bool{s.clerk: false, colleague: true} {
			sheet := printedWords(t, s.Get(token, "/api/v1/staff/todo.pdf?estate_id="+s.estates["临江花园"]))
			if strings.Contains(sheet, "征询表待复核") != isListed {
				t.Errorf("the sheet lists the check: want %t", isListed)
			}
		}
	})
}

func TestACommunityIsNotToldOfWhatOnlyTheStreetDecides(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "东门新村"
		area := s.Get(s.clerk, "/api/v1/staff/estates?id="+s.estates[estate]).Text("items", 0, "area")
		community := h.Staff(model.RoleCommunity, area)
		s.carry(estate, nil)
		vote := s.Get(s.clerk, "/api/v1/staff/motions").Want(200).Text("items", 0, "id")
		s.Post(s.clerk, decisionPath+vote+"/annul", s.judgment()).Want(200)
		s.wantLeftToOthers(community, "endings")

		s.put(estate, nil)
		s.Wait(2 * time.Minute)
		_, err := s.Voting.HoldRestored(t.Context(), s.Now().Add(-time.Minute))
		apitest.Check(t, err)
		s.wantLeftToOthers(community, "holds")
	})
}
