package document

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model/quantity"
)

// A Selection is what a motion offers in place of yes and no: one of several options, or
// candidates for seats.
type Selection struct {
	Election          bool
	Options           []Option // in the order of the ballot
	Seats, Alternates int
	BySumOfShares     bool // ranked by share of heads plus share of area, not by heads and then area
	TiesByLot         bool
	Lot               *Lot // nil unless one was drawn

	ElectedUncorrected []string // who the roll as published would have elected, where it was corrected
}

// Standing is what became of an option.
type Standing string

// The standings, by the codes of the API.
const (
	Elected    Standing = "elected"
	Alternate  Standing = "alternate"
	Tied       Standing = "tied"
	NotElected Standing = "not_elected"
)

// An Option is a candidate or a proposal. Votes, Standing and Rank are known after the seal.
type Option struct {
	Label, Detail string
	Financing     string // the part of Detail that stands on the ballot too
	Building      string // of a candidate; may be empty
	Withdrawn     bool
	Withdrawal    Decision // when and why; zero in a notice
	Votes         Figure
	Standing      Standing
	Rank          int // its place in the count's order
}

// A Lot decided a tie after the seal (抽签).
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

// ranked returns the options in the count's order.
func (c *Selection) ranked() []Option {
	return slices.SortedStableFunc(slices.Values(c.Options), func(a, b Option) int { return cmp.Compare(a.Rank, b.Rank) })
}

// labels returns the names of the options of a standing, in the count's order.
func (c *Selection) labels(standing Standing) (names []string) {
	for _, o := range c.ranked() {
		if o.Standing == standing {
			names = append(names, o.Label)
		}
	}
	return names
}

// ruleText states how the options are ticked, ranked and seated.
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

// outcomeText is the verdict of a motion, after its caveat.
func (r *Result) outcomeText() string {
	if r.Caveat != "" {
		return r.Caveat + "（原为" + r.signedOutcomeText() + "）"
	}
	return r.signedOutcomeText()
}

// signedOutcomeText is the verdict as it was counted, with its winner or its seats.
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

// explainSelection says who was elected, or why nobody was.
func (r *Result) explainSelection() string {
	c := r.Selection
	if !c.Election && r.Outcome == Passed {
		return "其得票人数和专有部分面积都达到了法定要求。"
	}
	var text strings.Builder
	for _, group := range []struct {
		standing Standing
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

// thresholdText says how many votes an option needs.
func (r *Result) thresholdText() string {
	ratio, base := r.Approval.Ratio, r.Participating
	if base.Heads == 0 {
		return ""
	}
	return fmt.Sprintf("得票应达到参与表决的%s，即至少%d人，且至少%s。", ratio, ratio.leastNumber(base.Heads),
		formatArea(quantity.Area(ratio.leastNumber(int64(base.Area)))))
}

// optionStanding is an option's standing; none is announced where the outcome is undetermined.
func (r *Result) optionStanding(o Option) string {
	if (r.Outcome == Undetermined || r.IsSuspended) && !o.Withdrawn {
		return "待定"
	}
	return r.Selection.standingText(o)
}

// voteTable lists each option with its heads, area, both shares of those taking part, and standing.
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

// drawVotes sets the votes of each option.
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

// drawOptions lists what can be chosen, each with what is said of it.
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
	return t.filled()
}

// writeVotes lists the options of all motions that have some.
func (b *book) writeVotes(motions []Result) {
	if !slices.ContainsFunc(motions, func(r Result) bool { return r.Selection != nil }) {
		return
	}
	t := b.newSheet("得票", field{"议题", 30}, field{"候选人或选项", 30}, field{"人数", 10}, field{"占参与人数", 14},
		field{"面积（㎡）", 16}, field{"占参与面积", 14}, field{"结果", 12})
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
