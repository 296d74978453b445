package bench

import (
	"cmp"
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
	"staff/properties":           {"incomplete=any", "room=101", "building=1&unit=1", "q=1-2-301"},
	"staff/bindings":             {"status=pending"},
	"staff/projects":             {"step=evaluation"},
	"staff/motions":              {"status=closed"},
	"staff/motions/{id}/voters":  {"status=none", "q=1-2-301"},
	"staff/notices/{id}/readers": {"missing=true", "missing=true&building=" + url.QueryEscape("1栋")},
	"staff/surveys/{id}/doors":   {"open=true", "open=true&building=" + url.QueryEscape("1栋")},
	"staff/search":               {"q=1-2-301", "kind=home&q=1-2-301", "q=" + url.QueryEscape("小区0001")},
}

// requiredQueries are what a list cannot be read without.
var requiredQueries = map[string]string{
	"staff/calendar/holidays": "year={year}",
	"staff/pledges":           "purpose_type=estate&purpose_id={estate}",
	"staff/maintenance-funds": "purpose_type=estate&purpose_id={estate}",
}

// unmeasured are skipped, by "LIST?FILTER" or "READER/LIST?FILTER", with the reason. Any other error fails.
var unmeasured = map[string]string{
	"staff/search?": "a search needs words",
	"county/staff/search?kind=home&q=1-2-301": "the county may not search for homes",
	"staff/bank-lists/{id}?":                  "the generated county has no bank lists",
	"motions/{id}/papers?":                    "the resident is no scrutineer",
	"schemes/{id}/suggestions?":               "the resident's estate has no scheme",

	"motions/{id}/participation?":                  "the vote shows no list of doors",
	"staff/motions/{id}/sms/{run_id}/messages?":    "the generated county sends no SMS",
	"street/staff/units/{unit_id}/missing-floors?": "the unit is in the large estate, where it is measured",
}

// measureLists reads the first, the middle and the last page of every list: as the county, the large
// street, the street with the largest estate and vote, and a resident.
func (t *town) measureLists(b *testing.B) {
	street := t.Staff(model.RoleStreet, largeStreet)
	t.addressWholeStreet(b, street)
	var pledged, unit string
	db := t.DB.Read(b.Context())
	apitest.Check(b, db.Raw("SELECT estate_id FROM pledges WHERE area_code LIKE ? LIMIT 1", largeStreet+"%").Row().Scan(&pledged))
	apitest.Check(b, db.Raw("SELECT unit_id FROM properties WHERE estate_id = ? AND room = '0'", t.estate).Row().Scan(&unit))
	year, month := t.Now().Format("2006"), t.Now().Format("2006-01")
	fill := func(estate string) *strings.Replacer {
		return strings.NewReplacer("{estate}", estate, "{unit_id}", unit, "{year}", year, "{period}", month,
			"{number}", "0123ABCD", "/v1/estates/{id}/schemes", "/v1/estates/"+estate+"/schemes")
	}
	for _, who := range []reader{
		{"county", t.Staff(model.RoleCounty, "520523"), model.RoleCounty, fill(pledged)},
		{"street", street, model.RoleStreet, fill(pledged)},
		{"large-estate", t.clerk, model.RoleStreet, fill(t.estate)},
		{"resident", t.tokens[0], "", fill(t.estate)},
	} {
		for _, r := range t.API.Routes() {
			if !who.mayUse(r) || !t.isList(r) {
				continue
			}
			name := strings.TrimPrefix(r.Path, "/api/v1/")
			for _, filter := range append([]string{""}, filters[name]...) {
				query := name + "?" + filter
				b.Run(who.name+"/"+query, func(b *testing.B) {
					if why := cmp.Or(unmeasured[query], unmeasured[who.name+"/"+query]); why != "" {
						b.Skip(why)
					}
					t.measureList(b, who.token, t.fillPath(b, who, r.Path)+"&"+filter)
				})
			}
		}
	}
}

type reader struct {
	name, token string
	role        model.Role // empty for a resident
	parameters  *strings.Replacer
}

func (who reader) mayUse(r api.Route) bool {
	if r.Audience != api.Staff {
		return who.role == ""
	}
	return who.role != "" && (r.Right == "" || who.role.May(r.Right))
}

// isList reports whether the API's description gives a route's answer items and a total.
func (t *town) isList(r api.Route) bool {
	if r.Method != http.MethodGet {
		return false
	}
	described := t.API.Description()
	answer := described.Paths[r.Path].Get.Responses["200"]
	if answer == nil || answer.Content["application/json"] == nil {
		return false
	}
	schema := described.Components.Schemas.SchemaFromRef(answer.Content["application/json"].Schema.Ref)
	return schema != nil && schema.Properties["total"] != nil && schema.Properties["items"] != nil
}

func (t *town) measureList(b *testing.B, token, path string) {
	total := t.readList(b, token, path).Total
	b.ReportMetric(float64(total), "rows")
	for at, page := range map[string]int{"first": 1, "middle": total/100 + 1, "last": max(total/50, 1)} {
		b.ReportMetric(t.medianMilliseconds(b, token, fmt.Sprint(path, "&page=", page)), at+"-ms")
	}
}

type list struct {
	Total int
	Items []struct{ ID string }
}

func (t *town) readList(b *testing.B, token, path string) (l list) {
	answer := t.Get(token, path)
	if answer.Status != http.StatusOK {
		b.Fatalf("%s: %d %s", path, answer.Status, answer.Raw)
	}
	apitest.Check(b, json.Unmarshal(answer.Raw, &l))
	return l
}

// fillPath adds a list's required query and fills in its parameters; {id} is the first entry of the list above it.
func (t *town) fillPath(b *testing.B, who reader, path string) string {
	path = who.parameters.Replace(path + "?" + requiredQueries[strings.TrimPrefix(path, "/api/v1/")])
	above, below, found := strings.Cut(path, "/{id}")
	if !found {
		return path
	}
	listed := strings.Replace(above, "/checklists", "/motions", 1) // a checklist has the id of its vote
	items := t.readList(b, who.token, t.fillPath(b, who, listed)).Items
	if len(items) == 0 {
		b.Skipf("%s is empty", above)
	}
	return above + "/" + items[0].ID + below
}

// addressWholeStreet publishes a notice and a survey to the large street.
// Three homes in five are bound, read and answer.
func (t *town) addressWholeStreet(b *testing.B, clerk string) (notice, survey string) {
	publish := func(kind string, body map[string]any) string {
		body["title"], body["audience"] = "致全体居民", map[string]any{"type": "street", "id": largeStreet}
		id := t.Post(clerk, "/api/v1/staff/"+kind, body).Want(http.StatusCreated).Text("id")
		t.Post(clerk, "/api/v1/staff/"+kind+"/"+id+"/publish", map[string]any{}).Want(http.StatusOK)
		return id
	}
	now := t.Now().UTC()
	notice = publish("notices", map[string]any{"kind": "publicity", "body": "改造方案", "publicity_days": 7})
	survey = publish("surveys", map[string]any{"unit": "household", "anonymous": false, "by_door": true, "opens_at": now,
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
	return notice, survey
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
