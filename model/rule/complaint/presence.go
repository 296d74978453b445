package complaint

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Distances, in characters, for deciding that a mentioned danger is not current. A missed danger is worse than a false
// alarm. So each rule here dismisses one mention, never the whole text, and most rules are cancelled by a word that
// shows the danger to be real or present.

const (
	// frameReach is how many characters before a danger keyword are searched for words which show that the danger was at
	// another time or in another place.
	frameReach = 48
	// sequelReach is how many characters of a complaint's text are searched, after it mentions a past danger, for a sign
	// that the danger continues.
	sequelReach = 80
	// timeTail helps to decide whether a time expression in an earlier clause of a complaint says when a danger or
	// injury happened. It is the most characters, including punctuation, that may follow the expression for it to count
	// as the end of its clause. For example, in the clause 2011年冬天， only three characters follow the year.
	timeTail = 4
)

// exactDay matches a month and day at the start of a text, such as 3月5日. It is applied to the text that follows a
// long-past year in a complaint. A year alone suggests that the danger is only an old memory. A full date does not,
// unless the danger is a fire.
var exactDay = regexp.MustCompile(`^\d+月\d+`)

// mention is one occurrence of a danger keyword in a complaint's text. Such a keyword usually names a dangerous state,
// such as 裂开 (cracked), which is why the field with its position is called state.
type mention struct {
	*reading
	kind  string // gas, fire, lift, electric, falling, injury or shaft
	state span
	// before and after are the parts of the clause on either side of the danger keyword. They are at most frameReach
	// and negationReach characters long, respectively.
	before, after span
}

func (r *reading) newMention(kind string, state span) mention {
	clause := r.clause[state.start]
	return mention{reading: r, kind: kind, state: state,
		before: span{max(clause.start, state.start-frameReach), state.start},
		after:  span{state.end, max(state.end, min(clause.end, state.end+negationReach))}}
}

// findLast returns the last keyword of the named group that lies wholly within the given span of a resident's complaint
// text.
func (r *reading) findLast(group string, part span) (span, bool) {
	for _, p := range slices.Backward(r.within(r.lists[group], part)) {
		if p.end <= part.end {
			return p, true
		}
	}
	return span{}, false
}

// follows reports whether the danger keyword comes after a word that still affects its meaning, such as "if" or "last
// year". The parameters group and ending name lists of words, such as "@past" and "@now", and part is the stretch of
// text to search. The result is true if that stretch contains a word from group, and no word from ending starts between
// the last such word and the keyword, or where the keyword starts.
func (m mention) follows(group, ending string, part span) bool {
	word, found := m.findLast(group, part)
	return found && !m.holds(ending, span{word.end, m.state.start + 1})
}

// lead returns the part of the danger keyword's own sentence that precedes the keyword, limited to the last frameReach
// characters.
func (m mention) lead() span {
	return span{max(m.sentence[m.state.start].start, m.state.start-frameReach), m.state.start}
}

// previousClause returns the clause before the danger keyword's clause. It returns an empty span at the start of a
// sentence, or if that clause is out of reach (frameReach).
func (m mention) previousClause() span {
	if m.before.start <= m.lead().start {
		return span{m.before.start, m.before.start}
	}
	return m.clause[m.before.start-1]
}

// isRemote reports whether a danger mentioned in a complaint is not here and now: it happened somewhere else, or it
// happened in the past and is over.
func (m mention) isRemote() bool {
	return m.isElsewhere() || m.isLongAgo() && m.hasEnded() || m.isFormerFire() || m.wasPutRight()
}

// wasPutRight reports whether a complaint's text describes a danger (险情) that is over: the text places it in the past,
// and then mentions its repair or, for a fire, its aftermath.
func (m mention) wasPutRight() bool {
	rest := span{m.state.end, m.state.end + sequelReach}
	if !m.follows("@formerly", "@onwards", m.lead()) || m.holds("@unresolved", rest) || m.holds("@removed", m.state) {
		return false
	}
	if m.holds("@blaze", m.state) && m.holds("@aftermath", rest) {
		return true
	}
	return slices.ContainsFunc(m.within(m.lists["@cleared"], rest), func(p span) bool {
		before := span{m.clause[p.start].start, p.start}
		return !m.holds("@doubt", before) && !m.namesOtherThing(before)
	})
}

// isFormerFire reports whether a fire is described as a past experience, even without a date: 曾发生火灾.
func (m mention) isFormerFire() bool {
	return m.kind == "fire" && m.holds("@blaze", m.state) && m.follows("@once", "@now", m.before) &&
		!m.holds("@now", m.before)
}

// continuesRemote reports whether this fire keyword in a complaint's text only continues the story of a past or distant
// fire, and so is no present danger. An example is 火势很大 in 前年起火，火势很大.
func (m mention) continuesRemote() bool {
	return m.kind == "fire" && slices.ContainsFunc(m.within(m.lists["@blaze"], m.lead()), func(fire span) bool {
		return !m.holds("@return", span{fire.start, m.after.end}) && m.newMention(m.kind, fire).isRemote()
	})
}

func (m mention) isElsewhere() bool {
	if m.holds("@reported", m.after) && !m.holds("@return", m.before) {
		return true
	}
	return m.follows("@far", "@return", m.before) ||
		m.follows("@news", "@return", m.lead()) && m.follows("@somewhere", "@return", m.before)
}

// isLongAgo reports whether a complaint's text says that the mentioned danger happened years ago. A date that gives the
// building's age, or the start of a continuing problem, does not count.
func (m mention) isLongAgo() bool {
	previous := m.previousClause()
	dates := func(time span) bool {
		return time.end >= previous.end-timeTail && !m.holds("@now", span{time.end, m.after.end}) &&
			!m.holds("@since", span{max(m.clause[time.start].start, time.start-objectReach), m.state.start})
	}
	part := span{max(previous.start, m.lead().start), m.state.start}
	if time, found := m.findLast("@longago", part); found && dates(time) {
		return true
	}
	for end := part.start + 1; end <= part.end; end++ {
		year := span{max(0, end-5), end}
		if m.text[end-1] == '年' && m.isYearLongPast(m.textAt(year)) && dates(year) {
			return m.kind == "fire" || !exactDay.MatchString(m.textAt(span{end, part.end}))
		}
	}
	return false
}

// isYearLongPast reports whether words such as 2014年 name a year before last year. Last year is excluded because it may
// have ended yesterday.
func (l *passage) isYearLongPast(words string) bool {
	year, err := strconv.Atoi(strings.TrimSuffix(words, "年"))
	return err == nil && year >= 1900 && year < l.written.Year()-1
}

// hasEnded reports whether a danger mentioned long ago can be assumed to be over. A fire goes out, but a crack stays.
func (m mention) hasEnded() bool {
	if m.kind == "fire" {
		return true
	}
	once := m.text[m.state.end] == '过'
	lasts := slices.Contains(m.within(m.lists["@lasting"], m.state), m.state)
	return (once || !lasts) && !m.holds("@persists", span{m.state.end, m.state.end + sequelReach})
}

// isImagined reports whether the mentioned danger is not real, for example because it is hypothetical, planned, feared
// or a figure of speech.
func (m mention) isImagined() bool {
	return m.isSupposed() || m.isPlanned() || m.isFeared() || m.isFigurative() || m.isNuisance() ||
		m.kind == "fire" && m.follows("@staged", "@real", m.lead())
}

// isNuisance reports whether the smoke mentioned in a resident's report is everyday smoke from a stove, rather than a
// sign of fire.
func (m mention) isNuisance() bool {
	return m.holds("@smoke", m.state) && m.holds("@stove", m.lead()) && m.follows("@habit", "@real", m.lead())
}

// isPlanned reports whether a complaint's text says that removing part of a building is only intended, asked about or
// forbidden, rather than done. An example is 承重墙能不能拆 (may the load-bearing wall be removed?).
func (m mention) isPlanned() bool {
	return m.holds("@removed", m.state) && m.follows("@intends", "@done", m.before) &&
		!strings.Contains(m.textAt(span{m.state.start, m.after.end}), "了")
}

// isSupposed reports whether a danger mentioned in a resident's text is only hypothetical. It recognises a condition in
// the previous clause, and a condition implied without a word for "if", as in 着火时.
func (m mention) isSupposed() bool {
	if m.holds("@fact", span{m.before.start, m.state.end}) || strings.Contains(m.textAt(m.after), "了") &&
		!m.holds("@outcome", m.after) {
		return false
	}
	previous := m.previousClause()
	if m.holds("@accident", m.state) && m.follows("@suppose", "@outcome", previous) {
		return true
	}
	concluded := m.holds("@then", span{m.state.end, min(m.after.end, m.state.end+3)})
	verb, found := m.findLast("@happens", span{max(m.before.start, m.state.start-objectReach), m.state.start + 1})
	if !found {
		return concluded || m.holds("@when", span{m.state.end, m.state.end + 1}) && !m.holds("@now", m.before)
	}
	// A fire that is reported has a place or a time before its verb.
	unplaced := m.kind == "fire" && verb.start == m.before.start &&
		(m.holds("@hazard", previous) || m.holds("@then", span{m.state.end, m.state.end + objectReach}))
	return unplaced || concluded || m.text[m.state.end] == '时'
}

// isFeared reports whether a complaint's text only fears the danger that it mentions (as with 怕 or 担心), rather than
// reporting it. A fear that something will fall still counts as a report in some cases: for example, if the fall is
// imminent, or if the text also describes existing damage.
func (m mention) isFeared() bool {
	near := span{max(m.before.start, m.state.start-negationReach), m.state.start}
	suspected := m.text[m.state.end-1] == '了' && m.after.end-m.after.start <= 1 // 怕煤气漏了
	if suspected || !m.follows("@fear", "@fact", near) {
		return false
	}
	if m.kind != "falling" {
		return true
	}
	if m.holds("@imminent", span{near.start, m.state.end}) || m.text[m.state.end] == '的' ||
		m.holds("@cladding", near) {
		return false
	}
	around := span{m.state.start - sequelReach, m.state.end + sequelReach}
	return !slices.ContainsFunc(m.within(m.lists["@damage"], around), func(sign span) bool {
		before := span{max(m.clause[sign.start].start, sign.start-negationReach), sign.start}
		return !m.holds("@fear", before) && !m.isDenied(before)
	})
}

// isFigurative reports whether the danger keyword is only a simile for a nuisance or a feeling: 灰尘像浓烟一样.
func (m mention) isFigurative() bool {
	near := span{max(m.before.start, m.state.start-objectReach), m.state.start}
	return m.kind != "lift" && m.follows("@like", "@fact", near) && m.holds("@alike", m.after) &&
		m.holds("@nuisance", m.lead())
}

// isBelonging reports whether the object named at the given span is part of a car or similar possession, and not of the
// building.
func (r *reading) isBelonging(thing span) bool {
	sentence := r.sentence[thing.start]
	return r.holds("@movable", thing) && !r.holds("@overhead", sentence) &&
		r.holds("@belonging", span{max(sentence.start, thing.start-negationReach), thing.end})
}
