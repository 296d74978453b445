package complaint

import (
	_ "embed" // the words are a file of their own
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

//go:embed dangers.txt
var dangersFile string

// dangers returns the lexicon of danger keywords. It allows overlapping words, so that a wrong word segmentation loses
// no danger.
var dangers = loadLexicon(dangersFile, true)

const (
	// subjectReach and objectReach limit the search for the thing that a danger keyword describes, such as 燃气管 for 裂开.
	// The search covers up to subjectReach characters before the keyword, and up to objectReach after it.
	subjectReach, objectReach = 32, 7
	// negationReach is how many characters before a danger keyword are usually searched for a negation or a condition.
	negationReach = 14
)

// denied matches the text allowed between a negation and the danger keyword that it negates: 没有[闻到明显的煤气]味.
var denied = regexp.MustCompile(`^(有|得|是|会|再|见|过|被|的|像|算|属于|发现|发生|出现|存在|造成|闻到|闻见|看到|看见|查出|测出|` +
	`什么|啥|任何|明显|一点|异|([燃煤]|天然|液化)气?|往[下外]|人员?[被受]?|..[和或、])*$`)

// danger is a danger term found in a complaint, with the matched words as the reason.
type danger struct {
	*term
	reason string
}

// kind returns the kind of danger (险情) that the keyword rule t detects. A danger rule's code lists the kind and then
// the categories of case that can deal with it. For the code "falling,daily_repair,quality", kind returns "falling".
func (t *term) kind() string {
	kind, _, _ := strings.Cut(t.code, ",")
	return kind
}

// FindDangers returns the kinds of danger (险情) that it finds in a text. The first is the one that Suggest returns.
func FindDangers(text string, day quantity.Date) []string {
	return slicex.Map(readLetter(text, day).findDangers(), func(d danger) string { return d.kind() })
}

// findDangers returns the kinds of danger (险情) that a complaint's text reports, each with the keyword rule that matched
// best. The highest weight comes first, then an injury, and then an open shaft. Some rules match the mere mention of an
// object, with no sign that it is dangerous. Such a rule is used only if no other danger, apart from an injury, is
// found.
func (l *passage) findDangers() (found []danger) {
	r := l.findWords(dangers())
	shaft, isOpen := r.findOpenShaft()
	for _, t := range r.rankTerms() {
		isNeedless := t.weight == hintWeight && (isOpen || len(found) > 0)
		if isNeedless || slices.ContainsFunc(found, func(d danger) bool { return d.kind() == t.kind() }) {
			continue
		}
		if places := r.findPresent(t); places != nil {
			found = append(found, danger{t, l.quote(places)})
		}
	}
	injury, isHurt := l.findInjury()
	if isHurt {
		found = append(found, injury)
	}
	if !isOpen {
		return found
	}
	// A cover that has broken or dropped also reads as something that falls.
	if i := slices.IndexFunc(found, func(d danger) bool { return d.kind() == "falling" }); i >= 0 && !isHurt {
		return slices.Insert(found, i, shaft)
	}
	return append(found, shaft)
}

// rankTerms returns the keyword rules whose required words all occur in the text, by descending weight.
func (r *reading) rankTerms() (terms []*term) {
	for i := range r.terms {
		if t := &r.terms[i]; r.mayHold(t) {
			terms = append(terms, t)
		}
	}
	slices.SortStableFunc(terms, func(a, b *term) int { return b.weight - a.weight })
	return terms
}

// findPresent searches a complaint's text for the keyword rule t. It returns the positions of the matched words for the
// first match that describes a present danger, or nil.
func (r *reading) findPresent(t *term) []span {
	for _, state := range r.found[t.needs[len(t.needs)-1]] {
		places := r.findThing(t, state)
		if places == nil {
			continue
		}
		m := r.newMention(t.kind(), state)
		if t.weight == hintWeight && !m.readsLikeDanger() {
			continue
		}
		if m.hasSigns(t) && m.isPresent() {
			return places
		}
	}
	return nil
}

// hasSigns reports whether the clauses around a mention state all the further signs that the rule t needs, and no other
// cause of them. In 厨房有股气味，头晕 no clause is a danger alone.
func (m mention) hasSigns(t *term) bool {
	around := span{m.state.start - frameReach, m.state.end + frameReach}
	isStated := func(list int) bool {
		return slices.ContainsFunc(m.within(list, around), func(p span) bool { return m.newMention(m.kind, p).isPresent() })
	}
	isLacking := func(list int) bool { return !isStated(list) }
	return !slices.ContainsFunc(t.signs, isLacking) && !slices.ContainsFunc(t.rivals, isStated)
}

func (m mention) isPresent() bool {
	return m.isStated() && !m.isRemote() && !m.continuesRemote() && !m.isImagined() && !m.isOver(m.state) &&
		!m.isBackground()
}

// findThing completes a match of the keyword rule t in a complaint's text. The parameter state is the position of a
// word for a dangerous state, such as 裂开 (cracked). Some rules also need a word for the thing in that state, such as
// 燃气管 (gas pipe). findThing looks for that word nearby, sometimes even in an earlier clause.
//
// It returns the positions of the matched words, with state last, or nil if t does not match.
func (r *reading) findThing(t *term, state span) []span {
	clause := r.clause[state.start]
	if r.excludes(t, clause) {
		return nil
	}
	if len(t.needs) == 1 {
		return []span{state}
	}
	near := span{state.start - subjectReach, min(clause.end, state.end+objectReach)}
	// A verb of removal has an object of its own (楼板漏水，我打了热线) unless it refers back (被他打了).
	ownObject := t.needs[1] == r.lists["@removed"] && !r.holds("@refers", span{clause.start, state.end})
	if state.end-state.start == 1 || ownObject {
		near.start = max(near.start, clause.start)
	}
	for _, thing := range r.within(t.needs[0], near) {
		between := span{min(thing.end, state.end), max(thing.start, state.start)}
		if !thing.overlaps(state) && !r.namesOtherThing(between) && !r.excludes(t, r.clause[thing.start]) &&
			!r.isBelonging(thing) {
			return []span{thing, state}
		}
	}
	return nil
}

// namesOtherThing reports whether the given part of a complaint's text names a physical object. Callers pass the text
// just before a keyword, to see whether the keyword may describe that object instead. An object is ignored if it is
// only a cause, as in 被树枝 (by a branch), or a place, as in 墙上 (on the wall).
func (r *reading) namesOtherThing(part span) bool {
	return slices.ContainsFunc(r.within(r.lists["@thing"], part), func(p span) bool {
		before := span{max(part.start, r.clause[p.start].start), p.start}
		return p.end <= part.end && !r.holds("@by", before) && !strings.ContainsRune("上下里边外内处那", r.text[p.end])
	})
}

// isStated reports whether a complaint's text says that the danger (险情) really exists. It is usually false if the
// danger keyword is negated (没有倾斜), follows an "if", or is part of the name of something else (火灾演练).
//
// For most dangers, it is also false if the text speaks only of a risk, of fire in general or of a past event. For
// things that fall or collapse, and for a plunging lift, a risk or a past event still counts.
func (m mention) isStated() bool {
	state := m.state
	if whole := m.covering[state.start][0]; whole.end >= state.end {
		state.start = whole.start // 没有倾斜 denies 斜 too
	}
	clause := m.clause[state.start]
	before := span{max(clause.start, state.start-negationReach), state.start}
	after := span{state.end, min(clause.end, state.end+2)}
	if m.isDenied(before) || m.follows("@if", "@already", before) || m.holds("@named", after) ||
		m.holds("@appliance", span{state.end - 1, state.end}) {
		return false
	}
	if m.kind == "falling" || m.kind == "lift" && m.holds("@plunges", m.state) {
		return true
	}
	past := m.follows("@past", "@now", span{max(clause.start, state.start-subjectReach), state.start}) &&
		!m.holds("@still", span{clause.start, len(m.text)})
	risk := m.holds("@risk", after) || m.textAt(m.state) == "火灾" && m.holds("@topic", m.after) &&
		!m.holds("@happens", before) && !m.holds("@fact", before)
	return !risk && !past
}

// isDenied reports whether a keyword in a complaint's text is negated, as in 没有漏气. before is the span of text that
// precedes the keyword; only its last negation word is considered.
func (r *reading) isDenied(before span) bool {
	for _, no := range slices.Backward(r.within(r.lists["@not"], before)) {
		if no.end <= before.end {
			return no.end == before.end || denied.MatchString(r.textAt(span{no.end, before.end}))
		}
	}
	return false
}

// isOver reports whether the text after the danger keyword at the given span says that the danger was fixed, and does
// not say that it came back.
func (r *reading) isOver(state span) bool {
	mended := r.within(r.lists["@mended"], span{state.end, state.end + subjectReach})
	return slices.ContainsFunc(mended, func(p span) bool {
		before := span{max(state.end, r.clause[p.start].start), p.start}
		return !r.holds("@doubt", before) && !r.holds("@doubt", span{p.end, min(p.end+2, r.clause[p.start].end)}) &&
			!r.namesOtherThing(before) && !r.holds("@back", span{p.end, p.end + subjectReach})
	})
}

// putDangerFirst puts a category that can deal with the danger d (险情) first among those suggested for a complaint, and
// marks it with the danger's kind. It takes the likeliest such category if its score is high enough, and otherwise the
// danger's default category. d.code lists the kind, the default category and any other suitable categories, as in
// "falling,daily_repair,quality".
func putDangerFirst(matches []Match, d danger) []Match {
	names := strings.Split(d.code, ",")
	first := Match{Category: names[1], Danger: names[0], Reason: d.reason}
	const enough = 1200 // the minimum score for overriding the default category
	if i := slices.IndexFunc(matches, func(m Match) bool {
		return m.score >= enough && slices.Contains(names[1:], m.Category)
	}); i >= 0 {
		first.Category = matches[i].Category
	}
	return slices.Insert(slices.DeleteFunc(matches, func(m Match) bool { return m.Category == first.Category }), 0, first)
}
