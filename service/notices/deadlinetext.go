package notices

import (
	"regexp"
	"strings"
	"time"

	"gongdi/model/quantity"
)

// statedDeadline is the end of a period as a text states it: a day, or else a length.
type statedDeadline struct {
	quote           string
	day             quantity.Date
	clock           *time.Duration // since the start of day; nil if the text names no hour
	days            int
	isInWorkingDays bool
}

// topic recognises the clauses of a text that speak of one period, such as the publicity period.
type topic struct {
	cue   *regexp.Regexp // a word for the period, or for what residents do in it
	label *regexp.Regexp // a cue so clear that even a past day is meant as the deadline
	other *regexp.Regexp // a word for something else that has dates
}

const (
	otherMatters = `施工|[开动完竣]工|工期|进场|实施|答复|回复|处理|[缴交]纳?[费款]|缴纳|报名|召开|开会|停[水电气]|任期|质保|保修`
	rangeMark    = `(?:至|到|[-—–－~～]+)`
	weekday      = `(?:[(（][^()（）]{1,8}[)）])?`
	timeOfDay    = `(上午|中午|下午|晚上?|傍晚)? ?` + number + `(?:[:：](\d\d)|[点时](?:(\d{1,2})分?|(半)|整)?)`
)

var (
	publicityTopic = topic{
		cue:   regexp.MustCompile(`公示|异议|(?:提|反馈|征求|征集|有)意见|意见(?:反馈|征集)|前.{0,16}(?:反映|反馈|提出)`),
		label: regexp.MustCompile(`公示(?:期|时间|日期|起止|截止)`),
		other: regexp.MustCompile(otherMatters + `|投票|表决`),
	}
	votingTopic = topic{
		cue:   regexp.MustCompile(`投票|表决|征询|征求意见|[交收]回|回收|投入|^[#|\s]*截止(?:时间|日期)`),
		label: regexp.MustCompile(`(?:投票|表决|征询)(?:期|时间|日期|起止|截止)`),
		other: regexp.MustCompile(otherMatters + `|公示|[计唱开]票|核对|送达|发放|公布|公告|委托|异议|撤销|成本|资金`),
	}

	clauseEnd = regexp.MustCompile(`[，,。；;！!\n]`)
	// notThisPeriod matches a clause about an earlier period, about the time after this one, or about a legal minimum.
	notThisPeriod = regexp.MustCompile(`原(?:定|计划|公示|投票|表决)|上一?[次轮]|前次|此前|曾于?|已于|` +
		`(?:期满|届满|结束|通过|截止|无异议)[之以]?[后前]|(?:公示|投票|表决)(?:开始)?[之以]?[后前]|不得?少于|至少|提前`)
	// objectBefore matches the words before a cue that say what is publicised or voted on, which has its own dates.
	objectBefore = regexp.MustCompile(`的|(?:^|[^前])将|情况`)
	// periodWords matches what a clause may have besides dates, and still only continue the clause before it.
	periodWords = regexp.MustCompile(`为期|时间|期限|截止|日期|发布|之日|即日|[自从即起至到止共计为含内请于在前]|[\s\p{P}\p{S}]`)

	// monthless matches a range whose end has no month, such as 1月5日至19日.
	monthless = regexp.MustCompile(`(?:(\d{4}) ?年 ?)?` + number + ` ?月 ?` + number + ` ?[日号]?` + weekday +
		`(?:` + timeOfDay + `)?起? ?` + rangeMark + ` ?(` + number + ` ?[日号])`)
	endBefore = regexp.MustCompile(`(?:` + rangeMark + `|(?:截止|截至|结束)(?:时间|日期)?[为是于：:|\s]*)\s*$`)
	endAfter  = regexp.MustCompile(`^` + weekday + ` ?(?:` + timeOfDay + `)?` + weekday + `(?:[之以]?前|为?止|截止|结束)`)
	clockNext = regexp.MustCompile(`^` + weekday + ` ?` + timeOfDay)
	anyClock  = regexp.MustCompile(timeOfDay + `|[(（](?:周|星期).[)）]`)
	length    = regexp.MustCompile(`(\d{1,3}|` + number + `) ?(个?工作日|个?自然日|天|日|周)`)

	wideDigits = strings.NewReplacer("０", "0", "１", "1", "２", "2", "３", "3", "４", "4", "５", "5", "６", "6", "７", "7",
		"８", "8", "９", "9")
)

// findDeadlines returns the deadlines that a text states for the topic's period, which begins on the given day.
func (t topic) findDeadlines(text string, begins quantity.Date) (found []statedDeadline) {
	for _, passage := range t.listPassages(wideDigits.Replace(text)) {
		d, isFound := readLastDay(passage, begins)
		if !isFound {
			d, isFound = readLength(passage)
		}
		isBackground := d.day != "" && d.day < begins && !t.label.MatchString(passage)
		if isFound && !isBackground {
			found = append(found, d)
		}
	}
	return found
}

// listPassages returns the clauses about the topic's period, each with the bare dates and lengths that follow it.
func (t topic) listPassages(text string) (passages []string) {
	isOpen := false
	for _, clause := range clauseEnd.Split(text, -1) {
		if isOpen && isBarePeriod(clause) {
			passages[len(passages)-1] += " " + clause
			continue
		}
		cue := t.cue.FindStringIndex(clause)
		if label := t.label.FindStringIndex(clause); label != nil {
			cue = label
		}
		isOpen = cue != nil && !notThisPeriod.MatchString(clause) && !t.other.MatchString(clause[cue[1]:])
		if !isOpen {
			continue
		}
		if before := clause[:cue[0]]; objectBefore.MatchString(before) || t.other.MatchString(before) {
			clause = clause[cue[0]:]
		}
		passages = append(passages, clause)
	}
	return passages
}

func isBarePeriod(clause string) bool {
	for _, part := range []*regexp.Regexp{saidDay, anyClock, length, periodWords} {
		clause = part.ReplaceAllString(clause, "")
	}
	return clause == ""
}

// readLastDay returns the last date of a passage that is written as an end, such as 至1月19日 or 1月19日前.
func readLastDay(passage string, begins quantity.Date) (d statedDeadline, isFound bool) {
	for _, at := range saidDay.FindAllStringIndex(passage, -1) {
		if endBefore.MatchString(passage[:at[0]]) || endAfter.MatchString(passage[at[1]:]) {
			words := passage[at[0]:at[1]]
			d = newDeadline(words, readDay(saidDay.FindStringSubmatch(words), begins.Start()), passage[at[1]:])
			isFound = true
		}
	}
	found := monthless.FindStringSubmatch(passage)
	if isFound || found == nil {
		return d, isFound
	}
	words := found[len(found)-2]
	day := readDay([]string{"", found[1], found[2], found[len(found)-1], "", "", ""}, begins.Start())
	_, rest, _ := strings.Cut(passage, found[0])
	return newDeadline(words, day, rest), true
}

// newDeadline returns the deadline on a day, at the hour with which rest begins, if it does.
func newDeadline(quote string, day quantity.Date, rest string) statedDeadline {
	found := clockNext.FindStringSubmatch(rest)
	if found == nil {
		return statedDeadline{quote: quote, day: day}
	}
	hour := readNumber(found[2])
	minute := readNumber(found[3] + found[4])
	if found[5] != "" {
		minute = 30
	}
	isEvening := strings.Contains(found[1], "晚") && hour <= 12
	isAfternoon := found[1] == "下午" && hour < 12
	if isEvening || isAfternoon {
		hour += 12
	}
	clock := time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute
	return statedDeadline{quote: quote + found[0], day: day, clock: &clock}
}

// readLength returns the length of a period in a passage, such as 10天 or 五个工作日.
func readLength(passage string) (statedDeadline, bool) {
	found := length.FindStringSubmatch(saidDay.ReplaceAllString(passage, "/"))
	if found == nil {
		return statedDeadline{}, false
	}
	unit := found[3]
	d := statedDeadline{quote: found[0], days: readNumber(found[1]), isInWorkingDays: strings.HasSuffix(unit, "工作日")}
	if unit == "周" {
		d.days *= 7
	}
	return d, d.days > 0
}
