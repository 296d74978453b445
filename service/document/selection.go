package document

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model/quantity"
)

// A Selection holds the choices of a motion that is not a yes-or-no question: either options of which one is chosen, or
// the candidates in an election.
type Selection struct {
	Election          bool
	Options           []Option // in ballot order
	Seats, Alternates int
	BySumOfShares     bool // rank by share of voters plus share of area, instead of by voters and then by area
	TiesByLot         bool
	Lot               *Lot // the drawing of lots that broke a tie; nil if there was none

	// ElectedUncorrected lists who would have been elected under the voter roll as first published. It is set if the roll
	// was corrected.
	ElectedUncorrected []string
}

// OptionResult is the result for one option or candidate: elected, alternate, tied or not elected.
type OptionResult string

// The results for an option or candidate. The values are the API's codes.
const (
	Elected    OptionResult = "elected"
	Alternate  OptionResult = "alternate"
	Tied       OptionResult = "tied"
	NotElected OptionResult = "not_elected"
)

// An Option is a candidate or a proposal on a ballot. Standing is its result, such as elected or tied. Votes, Standing
// and Rank are set only after the result is sealed (封存).
type Option struct {
	Label, Detail string
	Financing     string // the part of Detail that is also printed on the ballot
	Building      string // the candidate's building; may be empty
	Withdrawn     bool
	Withdrawal    Decision // when and why the option was withdrawn; zero in the notice of a vote
	Votes         Figure
	Standing      OptionResult
	Rank          int // position in the ranking by votes
}

// A Lot is a drawing of lots (抽签) that broke a tie after the result was sealed.
type Lot struct {
	On        quantity.Date
	Winners   []string
	Witnesses []string
}

func (o Option) name() string {
	if o.Building == "" {
		return o.Label
	}
	return o.Label + "（" + o.Building + "）"
}

func (c *Selection) noun() string {
	if c.Election {
		return "候选人"
	}
	return "选项"
}

func (c *Selection) standingText(o Option) string {
	switch {
	case o.Withdrawn:
		return "已退出"
	case o.Standing == Elected:
		return "当选"
	case o.Standing == Alternate:
		return "候补"
	case o.Standing == Tied:
		return "票数相同"
	}
	return "未当选"
}

// ranked returns the options sorted by their rank in the count.
func (c *Selection) ranked() []Option {
	return slices.SortedStableFunc(slices.Values(c.Options), func(a, b Option) int { return cmp.Compare(a.Rank, b.Rank) })
}

// labels returns the names of the options that have the given result, in rank order.
func (c *Selection) labels(standing OptionResult) (names []string) {
	for _, o := range c.ranked() {
		if o.Standing == standing {
			names = append(names, o.Label)
		}
	}
	return names
}

// ruleText returns the printed rule on how many options may be ticked, how they are ranked and how seats are filled.
func (c *Selection) ruleText(approval Ratio) string {
	majority := fmt.Sprintf("得票人数和面积均应占参与表决的%s", approval)
	if !c.Election {
		return "每票限选一项，也可以都不同意或者弃权。一个选项的" + majority + "，方为当选；仅得票最多的不当选。"
	}
	order, tie := "按得票人数排序，人数相同的按得票面积排序", "再次投票"
	if c.BySumOfShares {
		order = "按得票人数占名册人数的比例与得票面积占名册面积的比例之和排序"
	}
	if c.TiesByLot {
		tie = "在见证人面前抽签"
	}
	return fmt.Sprintf("每票最多选%d人，也可以都不同意或者弃权；超选的，本议题无效。每名候选人的%s。达到要求的，%s，依次当选或者候补；"+
		"末位票数相同的，%s。达到要求的人数不足的，其余名额空缺。", c.Seats, majority, order, tie)
}

func (c *Selection) seatsText() string {
	if !c.Election {
		return ""
	}
	text := fmt.Sprintf("候选人%d名，应选%d名", len(c.Options), c.Seats)
	if c.Alternates > 0 {
		text += fmt.Sprintf("，候补至多%d名", c.Alternates)
	}
	return text
}

// outcomeText returns a motion's outcome as printed. If the decision is annulled, replaced or challenged, that label
// comes first.
func (r *Result) outcomeText() string {
	if r.Caveat != "" {
		return r.Caveat + "（原为" + r.signedOutcomeText() + "）"
	}
	return r.signedOutcomeText()
}

// signedOutcomeText returns a motion's outcome as it was counted, ignoring any later annulment or challenge. For a
// motion with options or candidates, it gives the winning option or the number of seats filled, unless the outcome is
// undetermined.
func (r *Result) signedOutcomeText() string {
	c := r.Selection
	if c == nil || r.Outcome == Undetermined {
		return r.Outcome.outcomeText()
	}
	elected := c.labels(Elected)
	switch {
	case !c.Election && len(elected) == 0:
		return "未通过，没有选项当选"
	case !c.Election:
		return "通过，" + elected[0] + "当选"
	case len(elected) == 0:
		return "无人当选"
	case len(elected) < c.Seats:
		return fmt.Sprintf("当选%d名，空缺%d名", len(elected), c.Seats-len(elected))
	}
	return fmt.Sprintf("当选%d名", len(elected))
}

// explainSelection returns the sentences that explain the outcome of a motion with options or candidates, such as who
// was elected or why nobody was.
func (r *Result) explainSelection() string {
	c := r.Selection
	if !c.Election && r.Outcome == Passed {
		return "其得票人数和专有部分面积都达到了法定要求。"
	}
	var text strings.Builder
	for _, group := range []struct {
		standing OptionResult
		form     string
	}{{Elected, "当选：%s。"}, {Alternate, "候补：%s。"}, {Tied, "%s票数相同，名额待定。"}} {
		if names := c.labels(group.standing); len(names) > 0 {
			fmt.Fprintf(&text, group.form, joinLabels(names))
		}
	}
	if text.Len() == 0 {
		return fmt.Sprintf("没有%s的得票人数和面积均达到法定要求。", c.noun())
	}
	return text.String()
}

// thresholdText returns the sentence that says how many votes an option needs.
func (r *Result) thresholdText() string {
	ratio, base := r.Approval.Ratio, r.Participating
	if base.Heads == 0 {
		return ""
	}
	return fmt.Sprintf("得票应达到参与表决的%s，即至少%d人，且至少%s。", ratio, ratio.leastNumber(base.Heads),
		formatArea(quantity.Area(ratio.leastNumber(int64(base.Area)))))
}

// optionStanding returns the printed result of one option or candidate, such as 当选. It is 待定 while the vote's outcome
// is undetermined or suspended, unless the option was withdrawn.
func (r *Result) optionStanding(o Option) string {
	if (r.Outcome == Undetermined || r.IsSuspended) && !o.Withdrawn {
		return "待定"
	}
	return r.Selection.standingText(o)
}

// voteTable returns the table of each option's votes by voters and by area, both also as percentages of the
// participants, and its result.
func (r *Result) voteTable() table {
	t := table{columns: []column{
		{r.Selection.noun(), 6, flushLeft}, {"人数（人）", 3, centred}, {"人数占比", 3, centred},
		{"面积（㎡）", 4, centred}, {"面积占比", 3, centred}, {"结果", 3, centred},
	}}
	for _, o := range r.Selection.ranked() {
		t.rows = append(t.rows, []string{
			o.name(), numberText(o.Votes.Heads), percentText(o.Votes.Heads, r.Participating.Heads),
			o.Votes.Area.Grouped(), percentText(int64(o.Votes.Area), int64(r.Participating.Area)), r.optionStanding(o),
		})
	}
	return t
}

func (c *Selection) lotText() string {
	if c == nil || c.Lot == nil {
		return ""
	}
	return fmt.Sprintf("末位票数相同，%s经抽签，%s当选（见证人：%s）。抽签不改变封存的票数。",
		dayText(c.Lot.On), joinLabels(c.Lot.Winners), joinLabels(c.Lot.Witnesses))
}

// drawVotes draws the votes for each option.
func (s *sheet) drawVotes(r *Result) {
	if text := r.thresholdText(); text != "" {
		s.needHeight(bodyLead * 4)
		s.drawPlain(text)
	}
	s.drawTable(r.voteTable())
	if text := r.Selection.lotText(); text != "" {
		s.drawParagraph(text)
	}
	for _, o := range r.Selection.Options {
		if w := o.Withdrawal; !w.At.IsZero() {
			s.drawParagraph(fmt.Sprintf("%s于%s退出，照常计票，不参与名额分配。原因：%s", o.Label, instantText(w.At), w.Reason))
		}
	}
}

// drawOptions draws the table of a motion's options or candidates with their descriptions.
func (s *sheet) drawOptions(c *Selection) {
	if c == nil {
		return
	}
	s.skipHeight(4)
	s.drawTable(c.optionTable())
}

func (c *Selection) optionTable() table {
	t := table{columns: []column{{"序号", 1, centred}, {c.noun(), 4, flushLeft}, {"简介", 8, flushLeft}}}
	for i, o := range c.Options {
		name := o.name()
		if o.Withdrawn {
			name += "\n已退出，不参与名额分配"
		}
		t.rows = append(t.rows, []string{numberText(int64(i + 1)), name, o.Detail})
	}
	return t.withoutEmptyColumns()
}

// writeVotes writes a worksheet with the votes for each option, for all motions that have options.
func (b *book) writeVotes(motions []Result) {
	if !slices.ContainsFunc(motions, func(r Result) bool { return r.Selection != nil }) {
		return
	}
	t := b.newSheet("得票", Head{"议题", 30}, Head{"候选人或选项", 30}, Head{"人数", 10}, Head{"占参与人数", 14},
		Head{"面积（㎡）", 16}, Head{"占参与面积", 14}, Head{"结果", 12})
	for i := range motions {
		r := &motions[i]
		if r.Selection == nil {
			continue
		}
		for _, o := range r.Selection.ranked() {
			t.addRow(r.Title, o.name(), o.Votes.Heads, proportion{o.Votes.Heads, r.Participating.Heads},
				squareMetres(o.Votes.Area), proportion{int64(o.Votes.Area), int64(r.Participating.Area)},
				r.optionStanding(o))
		}
	}
	t.finishSheet()
}
