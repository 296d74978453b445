package journey

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/width"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

type secrecy int

const (
	allowsCalls secrecy = iota
	allowsNoCalls
	keptSecret
	aboutCommunity
)

// canary is a reporter with a name, a door and a number that nobody else in the story has.
type canary struct {
	way                string
	secrecy            secrecy
	isDanger           bool
	name, door, number string
	home, token        string
	remark             string // a part of her words in the survey, which gives her away like the number of her case

	id                     string
	marks                  []string // the ids and numbers of her case, and of those that it is merged or split into
	personForms, doorForms *regexp.Regexp
}

var spokenFigures = strings.NewReplacer(strings.Fields("0 零 1 幺 2 二 3 三 4 四 5 五 6 六 7 七 8 八 9 九")...)

// fill writes her details into a text.
func (c *canary) fill(text string) string {
	groups := []string{c.number[:3], c.number[3:7], c.number[7:]}
	return strings.NewReplacer("{name}", c.name, "{door}", c.door, "{number}", c.number,
		"{wide door}", width.Widen.String(c.door), "{spoken door}", spokenFigures.Replace(c.door),
		"{spaced number}", strings.Join(groups, " "), "{hyphened number}", strings.Join(groups, "-"),
		"{wide number}", width.Widen.String(c.number), "{spoken number}", spokenFigures.Replace(c.number),
	).Replace(text)
}

const (
	canaryWords   = "我叫{name}，住3栋2单元{door}，下水道堵了，电话{spaced number}"
	canaryUnnamed = "下水道堵了，{name}家{spoken door}进水，打{wide number}或{hyphened number}"
	canaryMessage = "{wide door}门口又积水了，找{name}，{spoken number}"
	canaryAnswer  = "已到{door}{name}家查看，并致电{number}"
	canaryPlace   = "3-2-{door}"
)

var canaryNames = strings.Fields("王试兰 李试梅 张试竹 刘试菊 陈试松 杨试柏 黄试桂 赵试荷 吴试莲 周试桃 徐试杏 孙试枫 马试榕 朱试桐 胡试樱 郭试柳 何试楠" +
	" 罗试杉 梁试榆")

// canaryStory is an estate under works, whose owners report in every way.
type canaryStory struct {
	*street
	t                                *testing.T
	estate, area                     string
	department, community, neighbour string
	helper                           string // a co-handler, who reads what the department writes
	canaries, merged                 []*canary
	things                           map[string][]string // ids by kind; the first of each is one that many may read
}

func canaryDoor(i int) string { return fmt.Sprint(41+i, "07") }

func openCanaryStory(t *testing.T, h *apitest.App) *canaryStory {
	s := &canaryStory{t: t, street: &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}}
	list := "社区,小区,楼栋,单元,房号,登记面积,产权人|试验社区,雀鸣里,3栋,2单元,101,80,测试甲"
	for i, name := range canaryNames {
		list += "|试验社区,雀鸣里,3栋,2单元," + canaryDoor(i) + ",80," + name
	}
	s.estate = s.Upload(s.clerk, importsPath+"?accept_valid=true", "list.csv", textTable(list)).Want(201).
		Text("estates", 0, "id")
	s.estates = map[string]string{"雀鸣里": s.estate}
	s.area = s.column("SELECT area_code FROM estates WHERE id = ?", s.estate)[0]
	s.community = s.Staff(model.RoleCommunity, s.area)
	s.department = s.Department("water", apitest.Street)
	s.helper = s.Department("power_supply", apitest.Street)
	s.neighbour = s.bind("neighbour", s.findHome("101"), "tenant")
	s.Post(s.clerk, projects, object{"estate_id": s.estate, "batch_year": 2026, "contractor": "测试建筑公司",
		"dates": object{"started": object{"actual": s.day(-10)}}}).Want(201)
	return s
}

func (s *canaryStory) findHome(door string) string {
	return s.column("SELECT id FROM properties WHERE room = ?", door)[0]
}

// addCanary adds a reporter whose account does not have her listed name.
func (s *canaryStory) addCanary(way string, level secrecy) *canary {
	i := len(s.canaries)
	c := &canary{way: way, secrecy: level, name: canaryNames[i], door: canaryDoor(i), number: fmt.Sprint("199000077", 11+i)}
	c.home = s.findHome(c.door)
	c.token = s.bind(fmt.Sprint("canary-", i), c.home, "family")
	c.personForms = regexp.MustCompile(c.fill(`{name}|{number}|{spaced number}|{hyphened number}|{wide number}|` +
		`{spoken number}|\*` + c.number[7:]))
	c.doorForms = regexp.MustCompile(c.fill(`(?:^|[^\w."]|: ?"){door}(?:\W|$)|{wide door}|{spoken door}|` + c.home))
	s.canaries = append(s.canaries, c)
	return c
}

func (s *canaryStory) mark(c *canary, id string) {
	if c.id == "" {
		c.id = id
	}
	c.marks = append(c.marks, id, s.column("SELECT number FROM complaints WHERE id = ?", id)[0])
}

func (s *canaryStory) reportByPhone(way string, level secrecy, text string, more ...any) *canary {
	c := s.addCanary(way, level)
	body := word(append(more, "text", c.fill(text), "place", c.fill(canaryPlace), "estate_id", s.estate,
		"category", "water_drain_works")...)
	if body["contact"] == "phone" {
		body["phone"] = c.number
	}
	s.mark(c, s.Post(c.token, ownCasesPath, body).Want(201).Text("id"))
	return c
}

func (s *canaryStory) write(c *canary, text string) {
	s.Post(c.token, ownCasesPath+"/"+c.id+"/messages", object{"text": c.fill(text)}).Want(201)
}

func (s *canaryStory) act(token string, c *canary, step string, more ...any) apitest.Answer {
	return s.Post(token, cases+c.id+"/"+step, word(append(more, "text", c.fill(canaryAnswer))...))
}

// handOver has a neighbour join a case, and gives it to the department. Every step names the reporter.
func (s *canaryStory) handOver(c *canary) {
	s.Post(s.neighbour, ownCasesPath+"/"+c.id+"/me-too", nil).Want(200)
	s.act(s.clerk, c, "accept", "category", "water_drain_works").Want(200)
	s.act(s.clerk, c, "assign", "department", "water", "co", []string{"power_supply"}).Want(200)
	s.act(s.department, c, "take").Want(200)
}

// passOn has the street pass on all that is held of a reporter, as it is proposed.
func (s *canaryStory) passOn(c *canary) {
	var additions []object
	for _, id := range s.column("SELECT id FROM complaint_steps WHERE complaint_id = ? AND held", c.id) {
		additions = append(additions, object{"step_id": id})
	}
	s.Post(s.clerk, cases+c.id+"/pass-on", object{"additions": append([]object{}, additions...)}).Want(200)
}

func (s *canaryStory) plantCanaries() {
	s.plantPhoneReports()
	s.plantOfficeReports()
	s.plantRemarks()
	s.plantMergedReports()
	s.plantJoinedReport()
	s.plantCommunityCase()
	for _, c := range s.canaries {
		if c.secrecy >= keptSecret {
			s.passOn(c)
		}
	}
	export := s.Post(s.clerk, exportOffice, object{"kind": "complaints"}).Want(202).Text("id")
	apitest.Check(s.t, s.Jobs.RunQueued(s.t.Context(), store.NewID()))
	s.things = map[string][]string{
		"cases":   s.column("SELECT id FROM complaints ORDER BY id <> ?, id", s.canaries[0].id),
		"steps":   s.column("SELECT id FROM complaint_steps WHERE step IN ('answer', 'accept', 'take') ORDER BY id"),
		"homes":   s.column("SELECT id FROM properties ORDER BY room"),
		"exports": {export},
	}
	for _, table := range []string{"estates", "surveys", "projects", "mediations"} {
		s.things[table] = s.column("SELECT id FROM " + table)
	}
}

func (s *canaryStory) plantPhoneReports() {
	ticks := s.reportByPhone("ticks", keptSecret, canaryUnnamed, "secret", true, "contact", "phone")
	s.write(ticks, canaryMessage)
	s.handOver(ticks)
	s.mark(ticks, s.act(s.clerk, ticks, "split", "category", "water_drain_works").Want(201).Text("id"))
	s.Post(s.clerk, cases+ticks.marks[2]+"/accept", word()).Want(200)
	s.Post(s.clerk, cases+ticks.marks[2]+"/assign", word("department", "water", "co", []string{"power_supply"})).Want(200)
	s.act(s.department, ticks, "answer").Want(200)
	s.Post(ticks.token, ownCasesPath+"/"+ticks.id+"/reopen", object{"reason": ticks.fill(canaryMessage)}).Want(200)

	silent := s.reportByPhone("allows no calls", allowsNoCalls, canaryUnnamed)
	s.handOver(silent)
	s.act(s.department, silent, "answer").Want(200)
	s.Post(silent.token, ownCasesPath+"/"+silent.id+"/rating",
		object{"resolved": true, "words": silent.fill(canaryMessage)}).Want(200)

	s.handOver(s.reportByPhone("allows calls", allowsCalls, canaryUnnamed, "contact", "phone"))
	s.handOver(s.reportByPhone("asks in her words", keptSecret, canaryWords+"，请保密"))

	later := s.reportByPhone("asks later", keptSecret, canaryWords, "contact", "phone")
	s.handOver(later)
	s.write(later, "别告诉楼上是我说的")

	danger := s.reportByPhone("reports a danger", keptSecret, canaryWords, "secret", true, "danger", "injury")
	danger.isDanger = true
	s.handOver(danger)

	accuses := s.reportByPhone("accuses the community", aboutCommunity, canaryUnnamed, "about_community", true,
		"contact", "phone")
	s.write(accuses, canaryMessage)
	s.Post(s.clerk, cases+accuses.id+"/corrections",
		object{"reason": "补全", "values": object{"place": accuses.fill("3栋2单元{door}室")}}).Want(204)
	s.Post(s.clerk, cases+accuses.id+"/mediations", object{"held_on": s.day(0), "place": "街道", "outcome": "agreed",
		"present": []string{accuses.name, "测试甲"}, "facts": accuses.fill(canaryAnswer), "agreement": "疏通"}).Want(201)
	s.handOver(accuses)
	s.act(s.department, accuses, "answer").Want(200)
}

func (s *canaryStory) plantOfficeReports() {
	caller := s.addCanary("calls the office", keptSecret)
	s.mark(caller, s.Post(s.community, staffAPI+"complaints", object{"text": caller.fill(canaryUnnamed), "anonymous": true,
		"name": caller.name, "phone": caller.number, "estate_id": s.estate, "place": caller.fill(canaryPlace),
		"category": "water_drain_works"}).Want(201).Text("id"))
	s.handOver(caller)

	ticket := s.addCanary("calls the hotline", keptSecret)
	table := "工单编号,联系电话,小区,地址,诉求内容|T1,{number},雀鸣里,3栋2单元{door},市民{name}反映：下水道堵了，打{hyphened number}（信息保密）"
	s.mark(ticket, s.Upload(s.clerk, imports, "a.csv", textTable(ticket.fill(table))).Want(201).Text("items", 0, "id"))
	s.handOver(ticket)

	speaks := s.addCanary("speaks", keptSecret)
	voice := s.Upload(speaks.token, "/api/v1/files", "voice.amr", recording(4000)).Want(201).Text("id")
	s.mark(speaks, s.Post(speaks.token, ownCasesPath, object{"voice_id": voice, "estate_id": s.estate}).Want(201).Text("id"))
	s.Post(s.clerk, cases+speaks.id+"/summary",
		object{"text": speaks.fill("{door}{name}家进水，电话{number}，要求保密")}).Want(200)
	s.handOver(speaks)
}

// plantRemarks makes secret cases of remarks in a survey that is read by door.
func (s *canaryStory) plantRemarks() {
	survey := staffAPI + "surveys/" + s.survey("雀鸣里", object{"by_door": true, "questions": remarkQuestions})
	file := func(way string, level secrecy, words, token string) *canary {
		c := s.addCanary(way, level)
		c.remark = words
		s.Put(s.community, survey+"/responses/"+c.home, object{"visit": "answered", "relation": "owner",
			"answers": object{"s": "dissatisfied", "t": c.fill(canaryUnnamed + "，" + words)}}).Want(200)
		decision := object{"outcome": "case", "about_community": level == aboutCommunity}
		s.mark(c, s.Post(token, survey+"/remarks/"+c.home, decision).Want(200).Text("complaint_id"))
		return c
	}
	s.handOver(file("remarks in a survey", keptSecret, "不要透露我的姓名", s.clerk))
	s.handOver(file("remarks on the community", aboutCommunity, "说了半年没有下文", s.community))
	later := file("remarks, and is made secret later", keptSecret, "地板都泡坏了", s.community)
	s.Post(s.clerk, cases+later.id+"/mark-secret", object{}).Want(200)
	s.handOver(later)
}

// plantMergedReports merges a secret case and one about the community into an ordinary one, whose answer names all.
func (s *canaryStory) plantMergedReports() {
	host := s.reportByPhone("has others merged in", allowsCalls, canaryUnnamed, "contact", "phone")
	s.merged = []*canary{
		host,
		s.reportByPhone("is merged", keptSecret, canaryUnnamed, "secret", true),
		s.reportByPhone("accuses the community and is merged", aboutCommunity, canaryWords, "about_community", true),
	}
	answer := host.fill(canaryAnswer)
	for _, c := range s.merged[1:] {
		s.Post(s.clerk, cases+c.id+"/merge", word("into", host.id)).Want(200)
		s.mark(c, host.id)
		s.write(c, canaryMessage)
		answer += "；" + c.fill(canaryAnswer)
	}
	s.handOver(host)
	s.Post(s.department, cases+host.id+"/answer", object{"text": answer}).Want(200)
}

// plantCommunityCase gives a secret case to the community. The street's steps name the reporter.
func (s *canaryStory) plantCommunityCase() {
	c := s.reportByPhone("is served by the community", keptSecret, canaryWords, "secret", true, "contact", "phone")
	s.act(s.clerk, c, "accept").Want(200)
	s.act(s.clerk, c, "assign", "department", "community", "co", []string{"power_supply"}).Want(200)
	s.write(c, canaryMessage)
	s.steps(s.community, c.id, "take", "answer")
}

// plantJoinedReport has a neighbour who asks for secrecy add her own words to an open case with 我也遇到.
func (s *canaryStory) plantJoinedReport() {
	host := s.canaries[0] // It is open again, and with the department.
	c := s.addCanary("writes and taps 我也遇到", keptSecret)
	body := object{"text": c.fill(canaryUnnamed), "place": c.fill(canaryPlace), "secret": true, "contact": "phone",
		"phone": c.number}
	s.mark(c, s.Post(c.token, ownCasesPath+"/"+host.id+"/me-too", body).Want(200).Text("case", "id"))
	s.mark(c, host.id)
	s.write(c, canaryMessage)
}
