package bench

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// largeStreet is the first street of the generated county.
const largeStreet = "520523002"

// filters are measured beside the whole of a list.
var filters = map[string][]string{
	"staff/complaints": {"list=mine", "list=overdue", "status=archived", "department=water", "kind=help", "from=2020-01-01",
		"q=" + url.QueryEscape("小区0001"), "q=" + url.QueryEscape("水务"), "q=" + url.QueryEscape("小区"),
		"kind=complaint&q=" + url.QueryEscape("1栋")},
	"staff/properties":           {"incomplete=any", "room=101", "building=1&unit=1"},
	"staff/bindings":             {"status=pending"},
	"staff/projects":             {"step=evaluation"},
	"staff/motions":              {"status=closed"},
	"staff/motions/{id}/voters":  {"status=none"},
	"staff/notices/{id}/readers": {"missing=true", "missing=true&building=" + url.QueryEscape("1栋")},
	"staff/surveys/{id}/doors":   {"open=true", "open=true&building=" + url.QueryEscape("1栋")},
	"staff/search":               {"q=1-2-301", "kind=home&q=1-2-301", "q=" + url.QueryEscape("小区0001")},
}

// measureLists reads the first, the middle and the last page of every list: as the county, the large
// street, the street with the largest estate and vote, and a resident.
func (t *town) measureLists(b *testing.B) {
	street := t.Staff(model.RoleStreet, largeStreet)
	t.addressWholeStreet(b, street)
	for who, reader := range map[string]string{"county": t.Staff(model.RoleCounty, "520523"), "street": street,
		"large-estate": t.clerk, "resident": t.tokens[0]} {
		for _, r := range t.API.Routes() {
			if r.Method != http.MethodGet || (r.Audience == api.Staff) == (who == "resident") ||
				strings.Contains(r.Path, ".") {
				continue
			}
			name, path := strings.TrimPrefix(r.Path, "/api/v1/"), t.fillPath(reader, r.Path)
			for _, filter := range append([]string{""}, filters[name]...) {
				total := t.readList(reader, path+"?"+filter).Total
				if total == nil {
					continue
				}
				b.Run(who+"/"+name+"?"+filter, func(b *testing.B) {
					b.ReportMetric(float64(*total), "rows")
					for at, page := range map[string]int{"first": 1, "middle": *total/100 + 1, "last": max(*total/50, 1)} {
						b.ReportMetric(t.medianMilliseconds(b, reader, fmt.Sprint(path, "?page=", page, "&", filter)), at+"-ms")
					}
				})
			}
		}
	}
}

type list struct {
	Total *int
	Items []struct{ ID string }
}

// readList gives no total where the answer is not a list.
func (t *town) readList(reader, path string) (l list) {
	if json.Unmarshal(t.Get(reader, path).Raw, &l) != nil {
		return list{}
	}
	return l
}

// fillPath puts the first entry of the list above a path in the place of {id}.
func (t *town) fillPath(reader, path string) string {
	above, below, found := strings.Cut(path, "/{id}")
	if !found {
		return path
	}
	items := t.readList(reader, above).Items
	if len(items) == 0 {
		return path
	}
	return above + "/" + items[0].ID + below
}

// addressWholeStreet publishes a notice and a survey to the large street.
// Three homes in five are bound, read and answer.
func (t *town) addressWholeStreet(b *testing.B, clerk string) {
	publish := func(kind string, body map[string]any) string {
		body["title"], body["audience"] = "致全体居民", map[string]any{"type": "street", "id": largeStreet}
		id := t.Post(clerk, "/api/v1/staff/"+kind, body).Want(http.StatusCreated).Text("id")
		t.Post(clerk, "/api/v1/staff/"+kind+"/"+id+"/publish", map[string]any{}).Want(http.StatusOK)
		return id
	}
	now := t.Now().UTC()
	notice := publish("notices", map[string]any{"kind": "publicity", "body": "改造方案", "publicity_days": 7})
	survey := publish("surveys", map[string]any{"unit": "household", "anonymous": false, "opens_at": now,
		"closes_at": now.Add(24 * time.Hour), "questions": []any{map[string]any{"code": "y", "type": "yesno", "label": "是否满意"}}})
	var homes []model.SurveyHome
	apitest.Check(b, t.DB.Read(b.Context()).Where("survey_id = ?", survey).Find(&homes).Error)
	var bindings []model.Binding
	var reads []model.NoticeRead
	var responses []model.SurveyResponse
	for i, h := range homes {
		if i%5 >= 3 {
			continue
		}
		bindings = append(bindings, model.Binding{
			ID: store.NewID(), ResidentID: store.NewID(), PropertyID: h.PropertyID, EstateID: h.EstateID,
			Relation: model.RelationOwner, Status: model.BindingVerified, Proof: model.ProofDocument, CreatedAt: now,
		})
		reads = append(reads, model.NoticeRead{NoticeID: notice, PropertyID: h.PropertyID, Version: 1, ReadAt: &now})
		responses = append(responses, model.SurveyResponse{
			ID: store.NewID(), SurveyID: survey, PartyID: h.PropertyID, PropertyID: h.PropertyID, EstateID: h.EstateID,
			BuildingID: h.BuildingID, UnitID: h.UnitID, FloorGroup: h.FloorGroup, Channel: model.SurveyByPhone,
			Answers: `{"y":true}`, Version: 1, AnsweredAt: now, UpdatedAt: now,
		})
	}
	apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
		return errors.Join(store.InsertAll(tx, bindings), store.InsertAll(tx, reads), store.InsertAll(tx, responses))
	}))
}

func (t *town) medianMilliseconds(b *testing.B, token, path string) float64 {
	took := make([]float64, rounds)
	for i := range took {
		began := time.Now()
		apitest.Check(b, t.send(http.MethodGet, token, path, "", http.StatusOK))
		took[i] = time.Since(began).Seconds() * 1000
	}
	return median(took)
}
