package journey

import (
	"bytes"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

var pathParameter = regexp.MustCompile(`\{\w+\}`)

// readAllRoutes requests every GET route under a prefix whose path can be filled in, and returns the JSON answers by
// path. The argument values holds the candidates for a parameter by its name or, for {id}, by the word before it.
func (s *street) readAllRoutes(token string, isWanted func(api.Route) bool, values map[string][]string) map[string]string {
	answers := map[string]string{}
	for _, r := range s.API.Routes() {
		if r.Method != http.MethodGet || !isWanted(r) {
			continue
		}
		paths := []string{r.Path}
		for _, parameter := range pathParameter.FindAllString(r.Path, -1) {
			key := parameter
			if parameter == "{id}" {
				before, _, _ := strings.Cut(r.Path, "/{id}")
				key = before[strings.LastIndex(before, "/")+1:]
			}
			var filled []string
			for _, path := range paths {
				for _, value := range values[key] {
					filled = append(filled, strings.Replace(path, parameter, value, 1))
				}
			}
			paths = filled
		}
		for _, path := range paths {
			if got := s.Get(token, path); got.Status == http.StatusOK && bytes.HasPrefix(got.Raw, []byte("{")) {
				answers[path] = string(got.Raw)
			}
		}
	}
	return answers
}

func isStaffRoute(r api.Route) bool { return strings.HasPrefix(r.Path, staffAPI) }

func TestStaffSeeTheDayOnWhichAHomeOpenedOrCastItsBallot(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		motion, survey := v.form("十二家", fields{"closes_at": v.Now().Add(48 * time.Hour),
			"count_until": v.Now().Add(49 * time.Hour)})
		var voters, homes, phones []string
		for _, voter := range v.voters(motion)[:3] {
			id, home := homeOf(voter)
			voters = append(voters, id)
			homes = append(homes, home)
			phones = append(phones, v.bind("phone"+id, home, "owner"))
		}
		coOwner := v.bind("co-owner", homes[2], "owner")
		path := "/api/v1/motions/" + motion

		v.Wait(5 * time.Minute)
		from := v.Now().Add(-time.Second)
		for _, phone := range phones {
			v.Get(phone, path).Want(200)
		}
		for i := 1; i < 3; i++ {
			v.Put(phones[i], path+"/ballots/"+voters[i],
				fields{"choice": "oppose", "answers": fields{"w": []string{"lift"}}}).Want(200)
		}
		v.Post(coOwner, path+"/ballots/"+voters[2]+"/dispute", fields{"reason": "没有商量"}).Want(201)
		until := v.Now().Add(time.Second)
		v.Wait(5 * time.Minute)

		timedIDs := v.column("SELECT id FROM deliveries UNION SELECT id FROM ballots UNION SELECT id FROM disputes")
		values := map[string][]string{"motions": {motion}, "surveys": {survey}, "properties": homes,
			"estates": {v.estates["十二家"]}, "{voter_id}": voters, "{property_id}": homes,
			"{number}": v.column("SELECT SUBSTR(digest, 1, 8) FROM ballots")}
		instant := regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|\+08:00)`)
		sweep := func() {
			t.Helper()
			for _, token := range []string{v.clerk, v.Staff(model.RoleAuditor, "520523")} {
				for address, answer := range v.readAllRoutes(token, isStaffRoute, values) {
					for _, text := range instant.FindAllString(answer, -1) {
						at, err := time.Parse(time.RFC3339, text)
						apitest.Check(t, err)
						if at.After(from) && at.Before(until) {
							t.Errorf("%s has the time %s: %s", address, text, answer)
						}
					}
					if slices.ContainsFunc(timedIDs, func(id string) bool { return strings.Contains(answer, id) }) {
						t.Errorf("%s has an id that holds the time: %s", address, answer)
					}
				}
			}
		}
		sweep()
		opened := v.Get(v.clerk, staffMotion(motion)+"/voters/"+voters[0]+"/contacts").Want(200)
		wantText(t, "the opening", opened.Text("deliveries", 0, "at"), v.today()+"T00:00:00+08:00")

		dispute := v.Get(v.clerk, staffMotion(motion)+"/disputes").Want(200).Text("items", 0, "id")
		wantText(t, "the dispute's id", dispute, store.WithoutTime(v.column("SELECT id FROM disputes")[0]))
		v.Do(http.MethodDelete, coOwner, path+"/ballots/"+voters[2]+"/dispute", nil).Want(204)
		v.Post(v.clerk, staffMotion(motion)+"/close", fields{"reason": "提前结束"}).Want(200)
		sweep()
	})
}

func TestAnOpeningIsWithdrawnByTheIDThatStaffSee(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.hold("motions", rulesQuestion)
		v.Get(v.bind("reader", v.homes[0], "owner"), v.phone).Want(200)
		door := v.staff + "/voters/" + v.voterIDs[0]
		id := v.Get(v.clerk, door+"/contacts").Want(200).Text("deliveries", 0, "id")
		wantText(t, "the served voter's delivery", v.Get(v.clerk, v.staff+"/service/voters").Text("items", 0, "delivery_id"), id)
		withdrawn := v.Post(v.clerk, door+"/deliveries/"+id+"/withdraw", fields{"cause": "mistake", "reason": "不是本人"})
		wantText(t, "the withdrawn delivery", withdrawn.Want(200).Text("id"), id)
		v.Get(v.clerk, v.staff+"/service/voters").Lacks(`"state":"served"`)
	})
}

func TestOnePhonesChoiceIsInNoPartOfATally(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.hold("motions", rulesQuestion)
		for owner := 1; owner <= 9; owner++ {
			v.enter(owner, fields{"choice": "agree"}).Want(200)
		}
		v.Put(v.bind("against", v.homes[11], "owner"), v.phone+"/ballots/"+v.voterIDs[11], fields{"choice": "oppose"}).Want(200)
		v.seal()

		tally := v.Get(v.clerk, v.staff+"/tally").Want(200)
		if tally.Number("oppose", "heads") != 1 || tally.Number("by_building", 0, "agree", "heads") != 9 {
			t.Errorf("the totals, and the only building, stay: %s", tally.Raw)
		}
		for i, heads := range []float64{1, 9} {
			isHidden := tally.At("by_channel", i, "oppose") == nil && tally.At("by_channel", i, "agree") == nil
			if !isHidden || tally.Number("by_channel", i, "participating", "heads") != heads {
				t.Errorf("channel %d: %v", i, tally.At("by_channel", i))
			}
		}
		for _, row := range table(t, v.Get(v.clerk, v.staff+"/result.xlsx").Want(200).Raw, "渠道")[1:3] {
			wantText(t, row[0]+"'s choices", strings.Join(row[7:], ""), strings.Repeat("不显示", 8))
		}

		community := v.Staff(model.RoleCommunity, v.column("SELECT area_code FROM estates")[0])
		v.Get(community, v.staff).Want(200).Has("export_result").Lacks("export_evidence")
		v.Get(community, v.staff+"/evidence.zip").Want(403)
		v.Get(v.clerk, v.staff+"/evidence.zip").Want(200)
		if n := v.count("SELECT COUNT(*) FROM audit_log WHERE action = 'evidence.export.zip' AND outcome = 'done'"); n != 1 {
			t.Errorf("%d downloads are logged", n)
		}
	})
}
