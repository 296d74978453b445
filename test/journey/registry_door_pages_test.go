package journey

import (
	"fmt"
	"slices"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// wantPages reads a list seven entries at a time, and wants a field of them to be the given values.
func (s *street) wantPages(token, path, field string, want []string) {
	s.T.Helper()
	var got []string
	for page := range len(want)/7 + 2 {
		answer := s.Get(token, fmt.Sprint(path, "&page_size=7&page=", page+1)).Want(200)
		if int(answer.Number("total")) != len(want) {
			s.T.Fatalf("%s, page %d: the total is %v, not %d", path, page+1, answer.Number("total"), len(want))
		}
		for i := range answer.Items("items") {
			got = append(got, answer.Text("items", i, field))
		}
	}
	if len(want) == 0 || !slices.Equal(got, want) {
		s.T.Errorf("%s lists %v, not %v", path, got, want)
	}
}

// dwellingsOfArea lists the dwellings of an area in walking order.
func (s *street) dwellingsOfArea(area string) []string {
	return s.column(`SELECT p.id FROM properties p JOIN estates e ON e.id = p.estate_id
WHERE e.area_code LIKE ? AND p.property_use = 'residential' ORDER BY e.name, e.id, p.sort_key, p.id`, area+"%")
}

func TestPagesOfDoorsRunThroughTheEstatesOfAStreet(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		s.exec("UPDATE properties SET property_use = 'parking' WHERE property_use <> 'residential'")
		all := s.dwellingsOfArea(apitest.Street)
		everybody := map[string]any{"type": "street", "id": apitest.Street}
		notice := office + "/" + s.publicity("临江花园", map[string]any{"audience": everybody})
		var done []string
		for i := 0; i < len(all); i += len(all) / 9 {
			done = append(done, all[i])
		}
		isDone := func(id string) bool { return slices.Contains(done, id) }
		left := slices.DeleteFunc(slices.Clone(all), isDone)

		s.Post(s.clerk, notice+"/readers", map[string]any{"property_ids": done}).Want(204)
		s.wantPages(s.clerk, notice+"/readers?", "property_id", all)
		s.wantPages(s.clerk, notice+"/readers?missing=true", "property_id", left)
		community := apitest.Street + "001"
		ofCommunity := slices.DeleteFunc(s.dwellingsOfArea(community), isDone)
		if len(ofCommunity) >= len(left) {
			t.Fatal("one community is the whole street")
		}
		clerk := s.Staff(model.RoleCommunity, community)
		s.wantPages(clerk, notice+"/readers?missing=true", "property_id", ofCommunity)
		units, missing := s.Get(clerk, notice+"/readers/units").Want(200), 0
		for i := range units.Items("items") {
			missing += int(units.Number("items", i, "missing"))
		}
		if missing != len(ofCommunity) {
			t.Errorf("the units of the community miss %d homes, not %d", missing, len(ofCommunity))
		}

		survey := "/api/v1/staff/surveys/" + s.survey("临江花园", map[string]any{"audience": everybody})
		s.Put(s.clerk, survey+"/responses/"+left[0], map[string]any{"visit": "nobody_home"}).Want(200)
		s.Put(s.clerk, survey+"/responses/"+done[0], map[string]any{"visit": "refused"}).Want(200)
		for _, home := range done[1:] {
			s.Put(s.clerk, survey+"/responses/"+home,
				map[string]any{"visit": "answered", "answers": map[string]any{"s": "satisfied"}}).Want(200)
		}
		s.wantPages(s.clerk, survey+"/doors?", "property_id", all)
		s.wantPages(s.clerk, survey+"/doors?open=true", "property_id", left)
		s.wantPages(clerk, survey+"/doors?open=true", "property_id", ofCommunity)
	})
}

func TestPagesOfBindingsAreOldestFirst(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for i, home := range s.dwellingsOfArea(apitest.Street)[:17] {
			s.bind(fmt.Sprint("tenant", i), home, "tenant")
		}
		s.wantPages(s.clerk, "/api/v1/staff/bindings?", "id", s.column("SELECT id FROM bindings ORDER BY created_at, id"))
	})
}

func TestAnswersInWordsAreListedWithTheirBuildings(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		survey := "/api/v1/staff/surveys/" + s.survey("临江花园", nil)
		doors := s.Get(s.clerk, survey+"/doors?page_size=200").Want(200)
		last := len(doors.Items("items")) - 1
		for i, answers := range map[int]map[string]any{
			0: {"s": "satisfied", "t": "楼道太暗"}, 1: {"s": "satisfied"}, last: {"s": "satisfied", "t": "屋顶漏水"},
		} {
			s.Put(s.clerk, survey+"/responses/"+doors.Text("items", i, "property_id"),
				map[string]any{"visit": "answered", "answers": answers}).Want(200)
		}
		s.wantPages(s.clerk, survey+"/texts?", "question", []string{"t", "t"})
		s.wantPages(s.clerk, survey+"/texts?q=漏水", "building", []string{"临江花园" + doors.Text("items", last, "building")})
	})
}

func TestTheDoorsOfAQuestionnaireFollowItsVoteToAnotherCommunity(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		elsewhere := s.column(`SELECT name FROM estates WHERE area_code <> (SELECT area_code FROM estates WHERE id = ?)
ORDER BY name`, s.estates["临江花园"])[0]
		motion := s.Post(s.clerk, "/api/v1/staff/motions", s.motionFor("临江花园", nil)).Want(201).Text("id")
		survey := s.Post(s.clerk, "/api/v1/staff/surveys",
			s.surveyFor("临江花园", map[string]any{"motion_id": motion, "questions": wished})).Want(201).Text("id")
		s.Put(s.clerk, "/api/v1/staff/motions/"+motion, s.motionFor(elsewhere, nil)).Want(200)
		s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/publish", nil).Want(200)
		s.wantPages(s.clerk, "/api/v1/staff/surveys/"+survey+"/doors?", "property_id", s.column(`SELECT p.id
FROM roll_properties r JOIN properties p ON p.id = r.property_id WHERE r.motion_id = ? ORDER BY p.sort_key, p.id`, motion))
	})
}
