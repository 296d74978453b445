package journey

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// households is a stairwell whose first home is 甲's, the second 乙's and 丙's, and the last two 丁's.
type households struct {
	*stairwell
	second string
}

// inventedPerson is a name whose document and phone follow from its place in inventedPeople.
type inventedPerson string

const inventedPeople = "甲乙丙丁戊己"

func (p inventedPerson) name() string { return "测试" + string(p) }

func (p inventedPerson) phone() string {
	return fmt.Sprintf("199000007%02d", strings.Index(inventedPeople, string(p)))
}

func (p inventedPerson) document() string {
	number, sum := "522424195001019"+p.phone()[9:], 0
	for _, digit := range number {
		sum = (sum + int(digit-'0')) * 2 % 11
	}
	return number + string("10X98765432"[sum])
}

func (p inventedPerson) asOwner() []any {
	return []any{map[string]any{"name": p.name(), "document": p.document()}}
}

func householdList(first inventedPerson) []byte {
	list := "小区名称,楼栋,单元,房号,楼层,专有部分面积,产权人,身份证号,联系电话\n"
	for i, p := range []inventedPerson{first, "乙", "丁", "丁"} {
		list += fmt.Sprintf("变迁里,1栋,1单元,%d01,%[1]d,80,%s,%s,%s\n", i+2, p.name(), p.document(), p.phone())
	}
	return []byte(list)
}

func eachHouseholds(t *testing.T, test func(t *testing.T, w *households)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		done := s.Upload(s.clerk, importsPath, "list.csv", householdList("甲")).Want(201)
		s.estates = map[string]string{"变迁里": done.Text("estates", 0, "id")}
		w := &households{stairwell: s.stairwell("变迁里"), second: h.Staff(model.RoleStreet, apitest.Street)}
		w.correct(1, "", append(inventedPerson("乙").asOwner(), inventedPerson("丙").asOwner()...)...)
		test(t, w)
	})
}

func (w *households) page(home int) apitest.Answer {
	return w.Get(w.clerk, staffHomes+w.home(home)+"/page").Want(200)
}

func (w *households) owner(home int) string { return w.page(home).Text("home", "owners", 0, "id") }

func (w *households) correct(home int, query string, owners ...any) apitest.Answer {
	w.T.Helper()
	return w.Do("PATCH", w.clerk, staffHomes+w.home(home)+query, map[string]any{"owners": owners, "reason": "核对证件"}).Want(200)
}

func (w *households) transfer(home int, query string, to inventedPerson) apitest.Answer {
	w.T.Helper()
	return w.Post(w.clerk, staffHomes+w.home(home)+"/transfer"+query,
		map[string]any{"owners": to.asOwner(), "transferred_on": w.day(0), "reason": "新证"}).Want(200)
}

// claim asks for a home as an owner, by "phone" alone or by "document", and wants a status.
func (w *households) claim(account string, home int, p inventedPerson, by, want string) (token, binding string) {
	w.T.Helper()
	token = w.Resident(account)
	body := map[string]any{"property_id": w.home(home), "relation": "owner",
		"privacy_version": w.Get("", "/api/v1/public/privacy").Text("version")}
	if by == "phone" {
		body["phone_code"] = w.Wechat.PhoneCode(account, p.phone())
	} else {
		body["name"], body["id_last6"] = p.name(), p.document()[12:]
	}
	got := w.Post(token, "/api/v1/me/bindings", body).Want(201)
	if got.Text("status") != want {
		w.T.Fatalf("%s is not %s: %s", account, want, got.Raw)
	}
	return token, "/api/v1/staff/bindings/" + got.Text("id")
}

func (w *households) openVote() string {
	return w.put("变迁里", map[string]any{"kind": "ordinary", "subject": "scheme"})
}

func (w *households) cast(token, motion string, home int, choice string) apitest.Answer {
	voter, _ := homeOf(w.voters(motion)[home])
	return w.Put(token, "/api/v1/motions/"+motion+"/ballots/"+voter, map[string]any{"choice": choice})
}

func (w *households) grant(principal, motion string, home int) (agent string) {
	voter, _ := homeOf(w.voters(motion)[home])
	offer := w.Post(principal, "/api/v1/me/grants", map[string]any{"voter_id": voter, "until": w.Now().Add(time.Hour)}).Want(201)
	agent = w.Resident("agent")
	w.Post(agent, "/api/v1/grants/"+offer.Text("token")+"/accept",
		map[string]any{"phone_code": w.Wechat.PhoneCode("agent", "19900000790")}).Want(200)
	return agent
}

func (w *households) act(token, ending, verb string) apitest.Answer {
	return w.Post(token, "/api/v1/staff/endings/"+ending+"/"+verb, map[string]any{"reason": "已核实"})
}

// actTogether asks for something that needs two people, and confirms it.
func (w *households) actTogether(ending, verb string) apitest.Answer {
	w.T.Helper()
	return w.act(w.second, w.act(w.clerk, ending, verb).Want(200).Text("id"), "confirm").Want(200)
}

func (w *households) endings(home int) apitest.Answer {
	return w.Get(w.clerk, "/api/v1/staff/endings?of="+w.home(home)).Want(200)
}

func (w *households) reportDeath(home, daysAgo int) apitest.Answer {
	return w.Post(w.clerk, staffHomes+w.home(home)+"/deaths",
		map[string]any{"owner_id": w.owner(home), "on": w.day(-daysAgo), "reason": "死亡证明"})
}

func (w *households) applyAs(token, relation string) (id string) {
	return w.applyFor(token, object{"relation": relation, "contact_phone": leftNumber}).Want(201).Text("id")
}

// applyFor sends a request for the first home, by default as its owner 测试戊, whom the list does not have.
func (w *households) applyFor(token string, fields object) apitest.Answer {
	body := object{"property_id": w.home(0), "relation": "owner", "name": "测试戊",
		"privacy_version": w.Get("", "/api/v1/public/privacy").Text("version")}
	maps.Copy(body, fields)
	return w.Post(token, ownBindings, body)
}

func (w *households) uploadTitle(token string) string {
	return w.Upload(token, "/api/v1/files", "title.png", photo(w.T)).Want(201).Text("id")
}

func (w *households) addDetails(token, id string, fields object) apitest.Answer {
	return w.Post(token, ownBindings+"/"+id+"/details", fields)
}

// wantContacts compares what votes read of a home, with the last digit of each number.
func wantContacts(t *testing.T, h *apitest.App, id, want string) {
	t.Helper()
	homes, err := registry.ReadContacts(h.DB.Read(t.Context()), h.Registry.Vault, []string{id})
	apitest.Check(t, err)
	got := string(homes[id].Occupancy)
	for _, o := range homes[id].Owners {
		got += " " + o.Name + o.Address
		for _, n := range o.Numbers {
			got += " " + n.Phone[10:] + map[bool]string{true: "wrong"}[n.Wrong] + map[bool]string{true: "nosms"}[n.NoSMS]
		}
	}
	if got = strings.TrimSpace(got); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// addTypedRecords adds, by the first word of their paths, the records that hang under other things.
func (s *street) addTypedRecords(ids map[string]string) {
	s.T.Helper()
	add := func(kind, under, part string, body object) {
		ids[kind] = s.Post(s.clerk, staffRoot+under+"/"+ids[under]+part, body).Want(201).Text("id")
	}
	add("mediations", "complaints", "/mediations", object{"held_on": s.day(0), "place": "院内",
		"present": []string{"甲", "乙"}, "facts": "漏水", "outcome": "failed"})
	add("project-problems", "projects", "/problems", object{"text": "井盖松动", "owner": "施工队", "due_on": s.day(3)})
	add("project-papers", "projects", "/papers", object{"kind": "other", "title": "合同", "on": s.day(0),
		"file_ids": []string{s.paperPicture(s.T)}})
	add("lift-hearings", "lift-plans", "/hearings", object{"text": "挡光", "heard_on": s.day(0)})
	add("project-reports", "projects", "/reports", object{"on": s.day(0), "works_done_bp": 3000, "paid_bp": 1000})
	s.Post(s.clerk, cases+ids["complaints"]+"/accept", word()).Want(200)
	ids["complaint-steps"] = s.Get(s.clerk, cases+ids["complaints"]).Text("steps", 1, "id")
	ids["publicity"] = s.publicity("临江花园", nil)
	notice := office + "/" + ids["publicity"]
	ids["objections"] = s.Post(s.clerk, notice+"/objections", object{"name": "老某", "text": "挡光"}).Want(201).Text("id")
	ids["objection-steps"] = s.answerObjection(notice, "accepted")
	ids["suggestions"] = s.Post(s.Resident("asker"), "/api/v1/notices/"+ids["publicity"]+"/suggestions",
		object{"text": "多种树"}).Want(201).Text("id")
	s.Post(s.clerk, notice+"/suggestions/"+ids["suggestions"]+"/answer",
		object{"status": "adopted", "answer": "好"}).Want(200)
	ids["notice-postings"] = s.Post(s.clerk, notice+"/postings", object{"place": "门口",
		"posted_on": s.day(0), "file_ids": []string{s.paperPicture(s.T)}}).Want(201).Text("id")
	ids["roll-reports"] = store.NewID() // as if answered while the vote was a draft
	s.exec(`INSERT INTO roll_reports (id, motion_id, property_id, resident_id, words, status, answer, answered_by, at)
SELECT ?, ?, property_id, resident_id, '', 'kept', '无误', '', at FROM data_requests WHERE id = ?`,
		ids["roll-reports"], ids["motions"], ids["data-requests"])
	ids["evidence-requests"] = store.NewID()
	s.exec(`INSERT INTO evidence_requests (id, motion_id, resident_id, home, reason, status, answer, answered_by, at)
SELECT ?, motion_id, resident_id, '', '', 'granted', '', '', at FROM roll_reports WHERE id = ?`,
		ids["evidence-requests"], ids["roll-reports"])
	attendance := staffRoot + "meetings/" + ids["meetings"] + "/attendance"
	s.Post(s.clerk, attendance, object{"attendees": []object{{"name": "老某"}}}).Want(204)
	ids["meeting-attendees"] = s.Get(s.clerk, attendance).Text("items", 0, "id")
}

// answerObjection takes a step with the first objection to a notice, and returns the step's id.
func (s *street) answerObjection(notice, status string) string {
	s.T.Helper()
	list := notice + "/objections"
	before := s.Get(s.clerk, list).Want(200)
	s.Post(s.clerk, list+"/"+before.Text("items", 0, "id")+"/steps", object{"status": status, "words": "原答复"}).Want(200)
	return s.Get(s.clerk, list).Text("items", 0, "steps", len(before.Items("items", 0, "steps")), "id")
}

func (s *street) correctRecord(path string, values object) apitest.Answer {
	s.T.Helper()
	return s.correctAs(s.clerk, path, values)
}

func (s *street) relocate(token, estate string, body object) apitest.Answer {
	s.T.Helper()
	body["reason"] = "区划调整"
	return s.Do(http.MethodPatch, token, staffAPI+"estates/"+estate, body)
}

func (s *street) takeBackChange(ending string) apitest.Answer {
	s.T.Helper()
	return s.Post(s.clerk, staffAPI+"endings/"+ending+"/revert", object{"reason": "登记有误"})
}

const staffHomes = "/api/v1/staff/properties/"

const importsPath = "/api/v1/staff/roster-imports"

// finds are the kinds that a word finds, and the homes of the people.
func (s *street) finds(token, q string) (kinds, homes []string) {
	s.T.Helper()
	got := s.Get(token, "/api/v1/staff/search?q="+url.QueryEscape(q)).Want(200)
	for i := range got.Items("items") {
		kind := got.Text("items", i, "kind")
		kinds = append(kinds, kind)
		if kind == "person" {
			homes = append(homes, got.Text("items", i, "id"))
		}
		if strings.Contains(string(got.Raw), "欧阳某某") {
			s.T.Errorf("%s shows who", got.Raw)
		}
	}
	return kinds, homes
}

// owned gives a home one owner.
func (s *street) owned(home string, owner map[string]any) {
	s.T.Helper()
	s.Do("PATCH", s.clerk, "/api/v1/staff/properties/"+home, map[string]any{"owners": []any{owner},
		"reason": "补正"}).Want(200)
}

func (s *street) correctAs(token, path string, values object) apitest.Answer {
	s.T.Helper()
	return s.Post(token, staffRoot+path+"/corrections", object{"values": values, "reason": "登记有误"})
}

// placesFixture is an estate of two buildings with four homes each, and a second clerk.
type placesFixture struct {
	*street
	second, estate string
}

const placesEstate = "门牌小区"

func eachWithPlaces(t *testing.T, test func(*testing.T, *placesFixture)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		f := &placesFixture{street: &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)},
			second: h.Staff(model.RoleStreet, apitest.Street)}
		f.estate = f.importList("1栋", "5011").Text("estates", 0, "id")
		f.estates = map[string]string{placesEstate: f.estate}
		test(t, f)
	})
}

// importList imports the estate with a label for its first building and for that one's top room.
func (f *placesFixture) importList(building, top string) apitest.Answer {
	f.T.Helper()
	list := "小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人,建成年份\n"
	for i, room := range []string{"201", "301", "401", top, "201", "301", "401", "501"} {
		list += fmt.Sprintf("%s,临江社区,%s,1单元,%s,%s,住宅,%d,测试%c,1995\n", placesEstate,
			[]string{building, "2栋"}[i/4], room[:1], room, 80+i, []rune("甲乙丙丁戊己庚辛")[i])
	}
	return f.Upload(f.clerk, "/api/v1/staff/roster-imports", "list.csv", []byte(list)).Want(201)
}

func (f *placesFixture) get(path string) apitest.Answer {
	f.T.Helper()
	return f.Get(f.clerk, "/api/v1/staff"+path).Want(200)
}

// post sends a reason and pairs of a field and its value.
func (f *placesFixture) post(path string, fields ...string) apitest.Answer {
	f.T.Helper()
	body := map[string]any{"reason": "现场核对"}
	for i := 0; i < len(fields); i += 2 {
		body[fields[i]] = fields[i+1]
	}
	return f.Post(f.clerk, "/api/v1/staff"+path, body)
}

func (f *placesFixture) confirm(path string) apitest.Answer {
	f.T.Helper()
	return f.Post(f.second, "/api/v1/staff"+path+"/confirm", nil)
}

func (f *placesFixture) retire(place string, fields ...string) (ending string) {
	f.T.Helper()
	ending = "/endings/" + f.post(place+"/retire", fields...).Want(200).Text("id")
	f.confirm(ending).Want(200)
	return ending
}

func (f *placesFixture) renumber(place string, fields ...string) (ending string) {
	f.T.Helper()
	return "/endings/" + f.post(place+"/renumber", fields...).Want(200).Text("id")
}

func (f *placesFixture) revert(ending string) {
	f.T.Helper()
	if f.post(ending+"/revert").Want(200).Text("status") != "reverted" {
		f.confirm(ending).Want(200)
	}
}

func (f *placesFixture) building(i int) string {
	return f.get("/estates/"+f.estate+"/buildings").Text("items", i, "id")
}

func (f *placesFixture) expect(what string, got, want any) {
	f.T.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.T.Errorf("%s: %v, want %v", what, got, want)
	}
}

const clerksList = "社区,小区,楼栋,单元,房号,登记面积,产权人|东试社区,甲试花园,1栋,1单元,101,80,赵甲|" +
	"东试社区,甲试花园,1栋,1单元,102,81,钱乙|东试社区,甲试花园,1栋,1单元,5011,82,孙丙|东试社区,甲试花园,2栋,1单元,201,83,李丁"

// listDesk is a street that has imported clerksList, and an estate in a second community.
type listDesk struct {
	*apitest.App
	t                    *testing.T
	clerk, first, estate string
}

func eachListDesk(t *testing.T, test func(*testing.T, *listDesk)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := &listDesk{App: h, t: t, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		first := d.send(d.clerk, "").Want(201)
		d.first, d.estate = first.Text("id"), first.Text("estates", 0, "id")
		d.send(d.clerk, "", clerksList, "社区,小区,楼栋,房号,登记面积,产权人|西试社区,乙试新村,9栋,901,70,周戊").Want(201)
		test(t, d)
	})
}

// send uploads clerksList with pairs of replacements.
func (d *listDesk) send(token, query string, replacements ...string) apitest.Answer {
	d.Wait(time.Second)
	list := strings.NewReplacer(replacements...).Replace(clerksList)
	return d.Upload(token, "/api/v1/staff/roster-imports?"+query, "a.csv", textTable(list))
}

func (d *listDesk) read(query string, args ...any) (text string) {
	apitest.Check(d.t, d.DB.Read(d.t.Context()).Raw(query, args...).Scan(&text).Error)
	return text
}

func (d *listDesk) home(room string) string {
	return d.read("SELECT id FROM properties WHERE room = ?", room)
}

// post sends a reason and pairs of further fields.
func (d *listDesk) post(token, path string, fields ...any) apitest.Answer {
	body := map[string]any{"reason": "核对过"}
	for i := 0; i < len(fields); i += 2 {
		body[fields[i].(string)] = fields[i+1]
	}
	return d.Post(token, "/api/v1/staff"+path, body)
}

// record stores an ending, with a second person where it needs one.
func (d *listDesk) record(path string, fields ...any) {
	d.t.Helper()
	ending := d.post(d.clerk, path, fields...).Want(200)
	if ending.At("needs_second") == true {
		d.post(d.Staff(model.RoleStreet, apitest.Street), "/endings/"+ending.Text("id")+"/confirm").Want(200)
	}
}

// wantReport compares the counts that are not zero, and the kinds of warning.
func (d *listDesk) wantReport(report apitest.Answer, want string) {
	d.t.Helper()
	got := ""
	for _, count := range []string{"created", "updated", "missing", "kept", "skipped", "buildings"} {
		if n := report.Number("changes", count); n > 0 {
			got += fmt.Sprint(count, "=", n, " ")
		}
	}
	for i := range report.Items("warnings") {
		if code := report.Text("warnings", i, "code") + " "; !strings.Contains(got, code) {
			got += code
		}
	}
	wantText(d.t, "report", strings.TrimSpace(got), want)
}

// verifiedPhone is a resident whose phone the platform vouches for, and who
// asked for somebody else's home.
func (s *street) verifiedPhone(openID, phone, home string) string {
	s.T.Helper()
	token := s.Resident(openID)
	s.Post(token, "/api/v1/me/bindings", map[string]any{
		"property_id": home, "name": "某某某", "relation": "family", "phone_code": s.Wechat.PhoneCode(openID, phone),
		"privacy_version": s.Get("", "/api/v1/public/privacy").Text("version"),
	}).Want(201)
	return token
}

const (
	secondStreet = "520523002"
	staffAPI     = "/api/v1/staff/"
)

// twoStreets are two streets that each have a clerk and an estate 临江里, and the county's administrator.
type twoStreets struct {
	first, second *street
	admin         string
}

func listIn(t *testing.T, community string) []byte {
	return workbook(t, []any{"社区", "小区名称", "楼栋", "房号", "专有部分面积", "产权人", "建成年份"},
		[]any{community, "临江里", "1栋", "101", "80.50", "测试甲", 2003})
}

func openTwo(t *testing.T, h *apitest.App) twoStreets {
	t.Helper()
	w := twoStreets{admin: h.Staff(model.RoleAdmin, apitest.Street[:6])}
	h.Post(w.admin, staffAPI+"areas", object{"code": secondStreet, "name": "岩孔镇"}).Want(http.StatusCreated)
	begin := func(code string) *street {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, code)}
		list := h.Upload(s.clerk, importsPath, "list.xlsx", listIn(t, "新城社区")).Want(http.StatusCreated)
		s.estates = map[string]string{"临江里": list.Text("estates", 0, "id")}
		return s
	}
	w.first, w.second = begin(apitest.Street), begin(secondStreet)
	return w
}

func (s *street) onlyHome() string {
	return s.Get(s.clerk, staffAPI+"properties?estate_id="+s.estates["临江里"]).Text("items", 0, "id")
}

const (
	ownBindings   = "/api/v1/me/bindings"
	leftNumber    = "19900000788"
	leftNumberEnd = "199****0788"
)
