package simulation

import (
	"fmt"
	"time"
)

var surveyKinds = []string{
	"consent: a paper", "consent: a paper after the close", "consent: a phone answer", "consent: a waiting answer",
	"consent: an accepted answer", "consent: a denial at the counter", "consent: a denial on the phone",
	"named: a paper", "named: a paper after the close", "named: a phone answer", "named: an accepted answer",
	"anonymous: a paper", "anonymous: a paper after the close", "anonymous: a phone answer",
}

// shuffledSurvey is a named survey with a consent question, a named one without, or an anonymous one.
type shuffledSurvey struct {
	name string
	// building is the audience, or nil for the estate. Only a consent survey's base follows the register, so the others
	// ask the building in which no home is added or retired.
	building *stairwell
}

func (m *month) drawSurveys() {
	steady := m.estate.stairs[0]
	for _, s := range []*shuffledSurvey{{name: "consent"}, {"named", steady}, {"anonymous", steady}} {
		m.subjects = append(m.subjects, s)
		m.add(&fact{kind: "the publication", subject: s.name, at: publication, isFixed: true, enter: s.publish})
		for _, f := range m.flats {
			switch {
			case s.building != nil && s.building != f.stairwell:
			case s.name == "anonymous":
				m.drawAnonymousAnswers(s, f)
			default:
				m.drawNamedAnswers(s, f)
			}
		}
	}
}

func (m *month) drawAnswers(s *shuffledSurvey) object {
	if s.name == "consent" {
		return object{"q": m.oneOf("agree", "agree", "oppose")}
	}
	return object{"q": m.oneOf("very_satisfied", "satisfied", "dissatisfied")}
}

// drawNamedAnswers gives a home at most one paper or waiting answer of each rank, and any answers from its phones.
func (m *month) drawNamedAnswers(s *shuffledSurvey, f *flat) {
	owners := m.drawEntry(s, f, "owner")
	if m.oneIn(2) {
		m.drawEntry(s, f, "tenant")
	}
	keepsOwner := f.trouble == "" || f.trouble == homeResized || f.trouble == homeAdded
	isDenied := s.name == "consent" && owners != nil && keepsOwner && m.oneIn(4)
	if isDenied {
		m.addDenial(f, s, &fact{subject: s.name, at: owners.at + 2*day, needs: []*fact{owners}})
	}
	for _, p := range f.phones {
		isTenant := p.relation == "tenant"
		if m.oneIn(2) || isDenied && !isTenant {
			continue
		}
		at := m.between(p.from, p.until)
		if isTenant && (isDenied || f.trouble != "") {
			at = publication + time.Minute // before any owner's answer that may yet fall
		}
		m.drawPhoneAnswer(s, f, p, at)
	}
}

// drawEntry draws a paper or a waiting answer for staff to enter, or returns nil.
func (m *month) drawEntry(s *shuffledSurvey, f *flat, relation string) *fact {
	switch n := m.IntN(8); {
	case n < 5:
		return m.drawSurveyPaper(s, f, relation)
	case n < 7 && f.trouble != homeRetired:
		return m.addWaitingAnswer(f, s, s.name, relation, object{"answers": m.drawAnswers(s)})
	}
	return nil
}

func (m *month) drawPhoneAnswer(s *shuffledSurvey, f *flat, p *phone, at time.Duration) {
	answers := m.drawAnswers(s)
	act := &fact{kind: "a phone answer", subject: s.name, at: at,
		detail: fmt.Sprint(answers, " by ", p.relation, " ", p.person.name, ", ended later: ", p.isEnded),
		enter: func(r *replay) bool {
			body := object{"property_id": r.ids[f], "answers": answers}
			sent := r.try(r.tokens[p], "PUT /surveys/"+r.ids[s]+"/response", body, "owner_has_answered")
			return sent.isOK() || p.relation == "tenant"
		}}
	m.addAct(f, p, act)
	if f.buyer != nil && p.person == f.listed { // a seller keeps her vote, but not her surveys
		f.change.needs = append(f.change.needs, act)
	}
}

func (m *month) drawSurveyPaper(s *shuffledSurvey, f *flat, relation string) *fact {
	body := object{"visit": "answered", "relation": relation, "answers": m.drawAnswers(s)}
	return m.add(&fact{kind: "a paper", subject: s.name, home: f.label(), detail: fmt.Sprint(body["answers"], relation),
		at: m.between(publication+time.Hour, closing), enter: func(r *replay) bool {
			if r.ids[f] == "" {
				return false
			}
			request := "PUT " + s.path(r) + "/responses/" + r.ids[f]
			return s.typePaper(r, request, body, "owner_has_answered", "not_found")
		}})
}

// drawAnonymousAnswers gives a home a paper or an answer from one phone, or neither.
func (m *month) drawAnonymousAnswers(s *shuffledSurvey, f *flat) {
	if len(f.phones) > 0 && !m.oneIn(3) {
		p := f.phones[0]
		m.drawPhoneAnswer(s, f, p, m.between(p.from, p.until))
		return
	}
	if m.oneIn(5) {
		return
	}
	body := object{"answers": m.drawAnswers(s)}
	m.add(&fact{kind: "a paper", subject: s.name, at: m.between(publication+time.Hour, closing),
		enter: func(r *replay) bool { return s.typePaper(r, "POST "+s.path(r)+"/papers", body) }})
}

func (s *shuffledSurvey) typePaper(r *replay, request string, body object, refusals ...string) bool {
	isTaken := r.try(r.clerk, request, body, refusals...).isOK()
	if isTaken && r.now >= closing {
		r.met[s.name+": a paper after the close"]++
	}
	return isTaken
}

func (s *shuffledSurvey) path(r *replay) string { return "/staff/surveys/" + r.ids[s] }

// publish opens the survey and prints its form.
func (s *shuffledSurvey) publish(r *replay) bool {
	audience := object{"type": "estate", "id": r.estateID}
	if s.building != nil {
		audience = object{"type": "building", "id": r.ids[s.building]}
	}
	question := object{"code": "q", "label": "对改造总体是否满意", "type": "satisfaction", "overall": true}
	if s.name == "consent" {
		question = object{"code": "q", "label": "是否同意改造", "type": "single", "consent": true,
			"options": []object{{"code": "agree", "label": "同意"}, {"code": "oppose", "label": "不同意"}}}
	}
	r.ids[s] = r.must(r.clerk, "POST /staff/surveys", object{"title": s.name, "unit": "household", "audience": audience,
		"anonymous": s.name == "anonymous", "opens_at": instantOf(publication), "closes_at": instantOf(closing),
		"questions": []object{question}}).text("id")
	r.must(r.clerk, "POST "+s.path(r)+"/publish", nil)
	return r.must(r.clerk, "GET "+s.path(r)+"/questionnaire.pdf", nil).isOK()
}

// work finds nothing: a survey's doubts are in the common list, and its waiting answers are facts.
func (s *shuffledSurvey) work(*replay) bool { return false }

const countedAnswers = "SELECT property_id, answers AS answer, channel FROM survey_responses WHERE survey_id = ?"

func (s *shuffledSurvey) finish(r *replay) {
	r.refuseWaitingAnswers("survey_id=" + r.ids[s])
	r.must(r.clerk, "POST "+s.path(r)+"/close", nil)
	results := r.must(r.clerk, "GET "+s.path(r)+"/results", nil)
	if results.number("base") == 0 || results.number("responses") == 0 {
		r.t.Fatalf("no figures: %s", results)
	}
	r.noteFigures(s.name, results.object, "base", "responses", "response_rate", "channels", "suppressed",
		"phones_left_out", "lacks_rate", "questions", "consent")
	if s.name != "anonymous" {
		r.noteHomes(s.name, countedAnswers, r.ids[s])
	}
}
