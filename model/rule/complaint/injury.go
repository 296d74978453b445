package complaint

import (
	_ "embed" // the words are a file of their own
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

//go:embed injuries.txt
var injuriesFile string

var injuries = loadLexicon(injuriesFile, true)

var (
	// deniedHarm matches the text allowed between a negation and the injury that it negates: 没有[造成人员]受伤.
	deniedHarm = regexp.MustCompile(`^(有|得|是|再|见|被|遭|让|把|发生|造成|出现|什么|怎么|用|需|人员?|老人|孩子|小孩|[摔砸撞])*$`)
	// notAnEvent matches text after an injury keyword that makes it a past experience, a duration or an attribute: 摔倒[过],
	// 骨折[三个月], 倒在[门口的垃圾].
	notAnEvent = regexp.MustCompile(`^([去来人]?过([^去来程道路]|$)|的[^很厉不好满头]|了?[0-9一两二三四五六几半多]+个?多?[年月]|` +
		`.{0,2}[去来面口边上]的[^上里下中内边旁了井坑沟池塘河洞道]*$|[以之]后)`)
	// dumpedBefore matches a text up to a 倒了 that means "dumped": it is about rubbish, and says that somebody did it
	// again, as in 楼道的垃圾才扫干净，他又[倒了].
	dumpedBefore   = regexp.MustCompile(`(?:垃圾|渣土|[脏污泔]水|剩[饭菜]|一堆).*(?:他|她|他们|她们|有人|那家|楼上)[又还再]$`)
	signOfCollapse = regexp.MustCompile(`没有?反应|[不没]动|[起爬站]不|[叫喊]不[醒应]|[昏晕]|血|救|扶|喘|抽|病|老伴|我[爸妈]|120`)
	// writtenDate matches a year, a month or a day.
	writtenDate = regexp.MustCompile(`(?:(\d{4})年)?(\d{1,2})月(\d{1,2})|\d{4}年|[\d一二三四五六七八九十腊正]月`)
)

// findInjury returns the first mention in the text of a person who has just been injured.
func (l *passage) findInjury() (danger, bool) {
	r := l.findWords(injuries())
	for _, state := range r.found[r.lists["@harm"]] {
		m := r.newMention("injury", state)
		if !m.isToldAsEvent() || m.isUnreal() || m.isOldHarm() || m.isDumping() || !m.hasVictim() {
			continue
		}
		for _, t := range r.rankTerms() {
			if len(r.within(t.needs[0], m.surroundings())) > 0 {
				return danger{t, l.textAt(state)}, true
			}
		}
	}
	return danger{}, false
}

// isDumping reports whether the mention is a 倒了 that means "dumped", and not "collapsed".
func (m mention) isDumping() bool {
	isAboutRubbish := dumpedBefore.MatchString(m.textAt(span{0, m.state.start}))
	return m.textAt(m.state) == "倒了" && isAboutRubbish && !signOfCollapse.MatchString(string(m.text))
}

// isWordOf reports whether the word at the given position belongs to the named keyword group.
func (r *reading) isWordOf(group string, word span) bool {
	return slices.Contains(r.within(r.lists[group], word), word)
}

func (m mention) is(group string) bool { return m.isWordOf(group, m.state) }

func (m mention) surroundings() span {
	return span{max(0, m.state.start-frameReach), m.state.end + frameReach}
}

// isUnreal reports whether the mentioned injury is not an actual event, for example because it is negated, feared,
// narrowly avoided, habitual or a figure of speech.
func (m mention) isUnreal() bool {
	no, found := m.findLast("@not", m.before)
	if found && deniedHarm.MatchString(m.textAt(span{no.end, m.state.start})) {
		return true
	}
	near := span{max(m.before.start, m.state.start-negationReach), m.state.start}
	switch {
	case m.follows("@unreal", "@fresh", near), m.holds("@figure", span{near.start, m.after.end}),
		notAnEvent.MatchString(m.textAt(m.after)),
		m.holds("@averted", m.previousClause()) && strings.Contains(m.textAt(m.before), "就"):
		return true
	case m.holds("@fresh", m.before), m.holds("@pressing", m.after):
		return false
	}
	return m.holds("@then", m.after) || !m.isCompleted() && (m.holds("@liable", near) || m.isConditional())
}

// isConditional reports whether the mentioned injury is only supposed, as after a condition or in some questions:
// 掉下去怎么办.
func (m mention) isConditional() bool {
	if m.is("@cry") && m.before.start == m.state.start {
		return false
	}
	return m.follows("@if", "@fresh", m.previousClause()) || m.follows("@suppose", "@fresh", m.lead()) ||
		m.holds("@question", m.after) && !m.is("@hurt") && !m.is("@dizzy")
}

func (m mention) isCompleted() bool {
	return strings.ContainsAny(m.textAt(span{m.state.start, m.after.end}), "了啦咯喽")
}

// isToldAsEvent reports whether the injury is told as an actual event (老人摔倒了), rather than as a general risk, such as
// 老人摔倒 given as the reason for a handrail. In a short text, nearly every mention counts as an event.
func (m mention) isToldAsEvent() bool {
	switch {
	case m.holds("@fresh", m.lead()), m.holds("@pressing", m.surroundings()):
		return true
	case m.is("@slight") && m.holds("@yesterday", m.lead()):
		return false
	case m.isCompleted(), len(m.text) <= shortText:
		return true
	case m.is("@slight"):
		return strings.ContainsAny(m.textAt(span{m.state.start, m.state.end + 1}), "在到") || m.holds("@agent", m.before) ||
			m.holds("@immobile", m.surroundings())
	}
	near := span{m.previousClause().start, m.after.end}
	return !m.is("@hurt") || m.holds("@person", near) || m.holds("@body", near)
}

// isOldHarm reports whether an injury mentioned in a complaint needs no help now. That is so if the text gives it an
// earlier date (see isDatedEarlier). It is normally also so if the text describes its aftermath or says that nobody was
// hurt, but not if a sign of urgency, such as 快来 or 救命, follows.
func (m mention) isOldHarm() bool {
	if m.isDatedEarlier() {
		return true
	}
	rest := span{m.state.start, m.surroundings().end}
	if m.holds("@pressing", rest) {
		return false
	}
	around := span{m.lead().start, rest.end}
	hasSequel := m.holds("@aftermath", around) || m.holds("@claim", around) && !m.isCompleted()
	return m.holds("@unhurt", rest) || hasSequel && !m.holds("@fresh", m.lead())
}

// isDatedEarlier reports whether a complaint's text says that the mentioned injury happened some days ago or earlier,
// as with 上周 or 去年. Words for the news or for another place, such as 新闻 or 外地, count too. A past date that describes
// the injury's cause does not count: in 去年挖的沟, it is the ditch that dates from last year. If the text mentions two
// injuries close together, a date given for the first can also apply to the second, even in a new sentence.
func (m mention) isDatedEarlier() bool {
	part := m.lead()
	if earlier, found := m.findLast("@harm", span{m.state.start - subjectReach, part.start}); found {
		part.start = m.newMention(m.kind, earlier).lead().start
	}
	when, found := m.findLast("@past", part)
	if !found {
		when, found = m.findPastDate(part)
	}
	if !found || m.holds("@fresh", span{when.end, m.state.start}) {
		return false
	}
	if cause, found := m.findLast("@since", span{when.end, m.state.start}); found {
		return m.holds("@harm", span{when.end, cause.start})
	}
	isNear := when.end > m.previousClause().start || m.clause[when.start].end-when.end <= timeTail
	isAttribute := m.text[when.end] == '的' && !strings.ContainsRune("一时某事", m.text[when.end+1])
	datesOtherHarm := m.holds("@harm", span{when.end, min(m.before.start, m.clause[when.start].end+negationReach)})
	return m.isWordOf("@news", when) || !isAttribute && (isNear || datesOtherHarm)
}

// findPastDate returns the position of the last date in a part of a complaint's text. It returns false if there is no
// date, or if that date is in Arabic numerals and names the day of writing or the day before.
func (l *passage) findPastDate(part span) (span, bool) {
	text := l.textAt(part)
	if !strings.ContainsAny(text, "年月") {
		return span{}, false
	}
	dates := writtenDate.FindAllStringSubmatch(text, -1)
	if dates == nil {
		return span{}, false
	}
	date := dates[len(dates)-1]
	fits := func(digits string, n int) bool { return strings.TrimPrefix(digits, "0") == strconv.Itoa(n) }
	for _, day := range []time.Time{l.written, l.written.AddDate(0, 0, -1)} {
		if (date[1] == "" || fits(date[1], day.Year())) && fits(date[2], int(day.Month())) && fits(date[3], day.Day()) {
			return span{}, false
		}
	}
	start := part.start + len([]rune(text[:strings.LastIndex(text, date[0])]))
	return span{start, start + len([]rune(date[0]))}, true
}
