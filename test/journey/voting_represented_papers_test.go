package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
)

func TestAPaperOffersItsApprovedRepresentativesAndRemembersWhoSigned(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		voters := s.voters(motion)
		voter, home := homeOf(voters[0])
		s.Post(s.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{motion}}).Want(200)
		codes := codesOf(t, h, motion)
		hers := staffAPI + "sheets/" + codes[0]
		neighbours := staffAPI + "sheets/" + codes[1]
		byDoor := staffAPI + "motions/" + motion + "/voters/" + voter + "/paper"

		guardian := s.Post(s.clerk, staffAPI+"representations", object{"property_id": home, "basis": "guardian",
			"name": "监护某", "words": "产权人未成年", "file_ids": []string{s.paperPicture(t)}}).Want(201).Text("id")
		paper := object{"channel": "paper", "signed_on": quantity.DateOf(h.Now()), "representation_id": guardian,
			"entries": []object{{"motion_id": motion, "choice": "agree"}}}
		if line := s.Get(s.clerk, byDoor).Want(200); line.At("representatives") != nil {
			t.Errorf("before the approval: %s", line.Raw)
		}
		s.Post(s.clerk, hers, paper).Code(422, "invalid_request")

		colleague := h.Staff(model.RoleStreet, apitest.Street)
		s.Post(colleague, staffAPI+"representations/"+guardian+"/approve", nil).Want(200)
		line := s.Get(s.clerk, byDoor).Want(200)
		if len(line.Items("representatives")) != 1 || line.Text("representatives", 0, "id") != guardian ||
			line.Text("representatives", 0, "basis") != "guardian" ||
			line.Text("representatives", 0, "name_masked") != "监*某" || line.At("representation_id") != nil {
			t.Errorf("by door: %s", line.Raw)
		}
		if sheet := s.Get(s.clerk, hers).Want(200); sheet.Text("lines", 0, "representatives", 0, "id") != guardian {
			t.Errorf("by code: %s", sheet.Raw)
		}
		if sheet := s.Get(s.clerk, neighbours).Want(200); sheet.At("lines", 0, "representatives") != nil {
			t.Errorf("of the neighbour: %s", sheet.Raw)
		}

		s.Post(s.clerk, neighbours, paper).Code(422, "invalid_request")
		s.Post(s.clerk, hers, paper).Want(200)
		if line := s.Get(s.clerk, byDoor).Want(200); line.Text("representation_id") != guardian {
			t.Errorf("after its entry: %s", line.Raw)
		}
	})
}

func TestThePendingPapersAreFilteredByVoter(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", object{"paper_check": "double"})
		staff := staffAPI + "motions/" + motion
		voters := s.voters(motion)
		first, _ := homeOf(voters[0])
		second, _ := homeOf(voters[1])
		untyped, _ := homeOf(voters[2])
		paper := object{"channel": "paper", "choice": "agree", "signed_on": quantity.DateOf(h.Now())}
		s.Put(s.clerk, staff+"/ballots/"+first, paper).Want(200)
		s.Put(s.clerk, staff+"/ballots/"+second, paper).Want(200)

		colleague := h.Staff(model.RoleStreet, apitest.Street)
		find := func(voter string) apitest.Answer {
			return s.Get(colleague, staff+"/papers?unchecked=true&voter_id="+voter).Want(200)
		}
		if found := find(second); found.Number("total") != 1 || found.Text("items", 0, "voter_id") != second {
			t.Errorf("a typed paper: %s", found.Raw)
		}
		s.Post(colleague, staff+"/ballots/"+second+"/confirm", nil).Want(200)
		for _, voter := range []string{second, untyped} {
			if found := find(voter); found.Number("total") != 0 {
				t.Errorf("nothing of %s waits: %s", voter, found.Raw)
			}
		}
	})
}
