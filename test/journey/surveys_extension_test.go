package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
)

func TestAnExtendedSurveyAsksTheSilentAgainAndAnEndedOneStaysEnded(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		homes := s.dwellingsIn("临江花园")
		early := s.bind("early", homes[0]["property_id"].(string), "owner")
		silent := s.bind("silent", homes[1]["property_id"].(string), "owner")
		reply := map[string]any{"answers": map[string]any{"s": "satisfied"}}
		extend := func(id string, until time.Time, reason string) apitest.Answer {
			return s.Post(s.clerk, "/api/v1/staff/surveys/"+id+"/extend", map[string]any{"closes_at": until, "reason": reason})
		}
		for _, anonymous := range []bool{false, true} {
			id := s.survey("临江花园", map[string]any{"anonymous": anonymous, "closes_at": s.Now().Add(4 * time.Minute)})
			apitest.Check(t, h.Surveys.Deliver(t.Context()))
			s.Put(early, "/api/v1/surveys/"+id+"/response", reply).Want(200)
			until := s.Now().Add(10 * time.Minute)
			extend(id, until, "　").Code(422, "invalid_request")
			extend(id, s.Now(), "返乡").Code(422, "invalid_request")
			extend(id, until.AddDate(10, 0, 0), "返乡").Code(422, "invalid_request")
			extend(id, until, strings.Repeat("返乡", 100)).Want(200)
			apitest.Check(t, h.Surveys.Deliver(t.Context()))
			apitest.Check(t, h.Surveys.Deliver(t.Context()))
			if n := s.count("SELECT COUNT(*) FROM resident_tidings WHERE about_id = ?", id); n != 3 {
				t.Errorf("%d messages, want two invitations and one extension", n)
			}

			h.Wait(5 * time.Minute)
			inbox := s.Get(silent, "/api/v1/inbox").Want(200)
			if !strings.Contains(string(inbox.Raw), quantity.InstantWords(until)+"截止。原因：返乡") ||
				inbox.At("items", 0, "asks") != true {
				t.Errorf("after the former close: %s", inbox.Raw)
			}
			apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
			if anonymous && s.count("SELECT COUNT(*) FROM survey_tallies WHERE survey_id = ?", id) != 0 {
				t.Error("the former close made an anonymous survey's figures final")
			}
			s.Put(silent, "/api/v1/surveys/"+id+"/response", reply).Want(200)
			for _, left := range []time.Duration{30 * time.Second, -time.Second} {
				h.Wait(until.Sub(s.Now()) - left)
				extend(id, until.Add(time.Hour), "返乡").Code(409, "survey_ended")
			}
		}

		nextWeek := s.Now().AddDate(0, 0, 7)
		id := s.Post(s.clerk, "/api/v1/staff/surveys", s.surveyFor("临江花园", nil)).Want(201).Text("id")
		extend(id, nextWeek, "返乡").Code(409, "survey_not_published")
		s.Post(s.clerk, "/api/v1/staff/surveys/"+id+"/publish", nil).Want(200)
		s.Post(s.clerk, "/api/v1/staff/surveys/"+id+"/close", nil).Want(200)
		extend(id, nextWeek, "返乡").Code(409, "survey_ended")
		log := s.Get(h.Staff(model.RoleAuditor, apitest.Street), "/api/v1/staff/audit?page_size=100").Want(200)
		if n := strings.Count(string(log.Raw), "延至"); n != 2 {
			t.Errorf("%d extensions in the audit log: %s", n, log.Raw)
		}
	})
}
