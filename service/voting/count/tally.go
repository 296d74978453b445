// Package count says how a motion stands (计票): one sum over the voters of its roll,
// which the law then decides. Begin with Votes. Whether enough took part (quorum) and
// enough agreed is decided by vote.Rule.Decide in model/rule/vote, beside its articles.
package count

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/waiting/answercount"
)

// Tally is a count at an instant (计票).
type Tally struct {
	MotionID  string
	Method    vote.Method
	Status    model.Status
	AsOf      time.Time
	Rule      vote.Rule
	Totals    vote.Totals
	Result    vote.Result
	Buildings []Part
	Units     []Part
	Channels  []Channel
	Reasons   []Reason
	Items     []Item
	Proofs    []Proof
	Bases     []Basis        `json:",omitempty"`
	Silence   *SilentReading `json:",omitempty"`

	// Of a motion with options, in printed order, and only while Open.
	Options   []Option `json:",omitempty"`
	OpenSeats int      `json:",omitempty"`
	Lot       *Lot     `json:",omitempty"`
	Next      NextStep `json:",omitempty"`
	// Motions are an assembly's questions. Its own Totals say who handed in a ballot, all as abstaining.
	Motions []*Tally `json:",omitempty"`
	// Uncorrected is a sealed question's verdict on the roll as published, where that was corrected.
	Uncorrected *evidence.Uncorrected `json:",omitempty"`

	// Papers is there once the result is sealed.
	Papers *evidence.Papers `json:",omitempty"`
	// Altered says that the stored ballots differ from the signed result, which is then given without breakdowns.
	Altered bool `json:",omitempty"`
	// Ended is the motion, if a decision of it has a caveat.
	Ended *model.Motion `json:"-"`
	// Doubts is set for a sealed vote with open or struck acts; never for one of its questions.
	Doubts *ResultDoubts `json:"-"`
	// PhoneAnswers is set for a sealed poll.
	PhoneAnswers answercount.PhoneAnswers `json:"-"`
	// Why and when the motion was cancelled.
	CancelledAt  *time.Time `json:",omitempty"`
	CancelReason string     `json:",omitempty"`
	// Open is true when everything may be shown; before the seal a motion
	// that shows participation keeps the rest to itself.
	Open bool
}

// Part is the count of one building or unit. A voter with homes in several
// counts in the first one's.
type Part struct {
	Building, Unit string
	Totals         vote.Totals
}

// Channel is the count of one way of casting.
type Channel struct {
	Channel vote.Channel
	Totals  vote.Totals // without a roll
}

// Reason is how many papers were invalid for one reason.
type Reason struct {
	Reason model.InvalidReason
	Count  vote.Count
}

// Item is how many voters ticked an item.
type Item struct {
	model.Item
	Heads int64
}

type tallyRow struct {
	Building, Unit string
	Channel        vote.Channel
	Choice         vote.Choice
	InvalidReason  model.InvalidReason
	Count          vote.Count `gorm:"embedded"`
}

// One sum over the roll by a covering index: nothing is kept beside the roll
// that could drift from it.
const tallyRows = `SELECT building, unit, channel, choice, invalid_reason, COUNT(*) AS heads, SUM(area) AS area
FROM roll_voters WHERE motion_id = ?
GROUP BY building, unit, channel, choice, invalid_reason`

// Votes computes a motion's tally from its roll.
func Votes(tx *gorm.DB, m *model.Motion, now time.Time) (*Tally, error) {
	t := &Tally{MotionID: m.ID, Method: m.Method, Status: m.StatusAt(now), AsOf: now, Rule: m.Rule(),
		CancelledAt: m.CancelledAt, CancelReason: m.CancelReason}
	undecided := m.HoldReason != "" && t.Status == model.StatusCounting // the street decides without knowing the choices
	t.Open = m.LiveTally == model.LiveFull && !undecided || t.Status == model.StatusClosed
	count := t.countChoices
	if !m.IsPlain() {
		count = t.countMarked
	}
	if err := count(tx, m); err != nil || !t.Open {
		return t, err
	}
	var err error
	if t.Bases, err = countBases(tx, m); err != nil {
		return nil, err
	}
	silent, err := countSilent(tx, m)
	if silent != nil {
		t.addSilence(*m.Silence, *silent)
	}
	return t, err
}

func (t *Tally) countMarked(tx *gorm.DB, m *model.Motion) error {
	voters, err := readMarkedVoters(tx, m.ID, t.Open)
	t.countMarks(m, voters, vote.Count{})
	return err
}

func (t *Tally) countChoices(tx *gorm.DB, m *model.Motion) (err error) {
	var rows []tallyRow
	if err := tx.Raw(tallyRows, m.ID).Scan(&rows).Error; err != nil {
		return fmt.Errorf("count motion %s: %w", m.ID, err)
	}
	for _, row := range rows {
		t.addRow(row)
	}
	t.sortParts()
	if t.Result = t.Rule.Decide(t.Totals); !t.Open {
		return nil
	}
	if t.Proofs, err = countProofs(tx, m); err == nil && len(m.Items) > 0 {
		t.Items, err = countItems(tx, m)
	}
	return err
}

func (t *Tally) addRow(row tallyRow) {
	addTo(&t.Totals, row)
	addTo(partIn(&t.Buildings, row.Building, ""), row)
	addTo(partIn(&t.Units, row.Building, row.Unit), row)
	if row.Channel != "" {
		totals := channelIn(&t.Channels, row.Channel)
		addTo(totals, row)
		totals.Roll = vote.Count{}
	}
	if row.Choice == vote.Invalid {
		for i := range t.Reasons {
			if t.Reasons[i].Reason == row.InvalidReason {
				t.Reasons[i].Count = t.Reasons[i].Count.Add(row.Count)
				return
			}
		}
		t.Reasons = append(t.Reasons, Reason{Reason: row.InvalidReason, Count: row.Count})
	}
}

// sortParts gives the parts one order, however the rows came.
func (t *Tally) sortParts() {
	byPlace := func(a, b Part) int {
		return cmp.Or(InWalkingOrder(a, b), cmp.Compare(a.Building, b.Building), cmp.Compare(a.Unit, b.Unit))
	}
	slices.SortFunc(t.Buildings, byPlace)
	slices.SortFunc(t.Units, byPlace)
	slices.SortFunc(t.Channels, func(a, b Channel) int { return cmp.Compare(a.Channel, b.Channel) })
	slices.SortFunc(t.Reasons, func(a, b Reason) int {
		return slices.Index(model.InvalidReasons, a.Reason) - slices.Index(model.InvalidReasons, b.Reason)
	})
}

// InWalkingOrder puts 2栋 before 10栋.
func InWalkingOrder(a, b Part) int {
	if a.Building != b.Building {
		if order := cmp.Compare(roster.SortKey(a.Building), roster.SortKey(b.Building)); order != 0 {
			return order
		}
	}
	return cmp.Compare(roster.SortKey(a.Unit), roster.SortKey(b.Unit))
}

func addTo(t *vote.Totals, row tallyRow) {
	t.Roll = t.Roll.Add(row.Count)
	switch row.Choice {
	case vote.Agree:
		t.Agree = t.Agree.Add(row.Count)
	case vote.Oppose:
		t.Oppose = t.Oppose.Add(row.Count)
	case vote.Abstain:
		t.Abstain = t.Abstain.Add(row.Count)
	case vote.Invalid:
		t.Invalid = t.Invalid.Add(row.Count)
		if row.InvalidReason.Disputable() {
			t.Disputable = t.Disputable.Add(row.Count)
		}
	}
}

func partIn(parts *[]Part, building, unit string) *vote.Totals {
	for i := len(*parts) - 1; i >= 0; i-- { // rows come part by part
		if p := &(*parts)[i]; p.Building == building && p.Unit == unit {
			return &p.Totals
		}
	}
	*parts = append(*parts, Part{Building: building, Unit: unit})
	return &(*parts)[len(*parts)-1].Totals
}

func channelIn(channels *[]Channel, channel vote.Channel) *vote.Totals {
	for i := range *channels {
		if c := &(*channels)[i]; c.Channel == channel {
			return &c.Totals
		}
	}
	*channels = append(*channels, Channel{Channel: channel})
	return &(*channels)[len(*channels)-1].Totals
}

const standingItems = `SELECT b.items FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = ? AND v.choice IN ('agree', 'oppose', 'abstain') AND b.items <> '[]'`

func countItems(tx *gorm.DB, m *model.Motion) ([]Item, error) {
	var ballots []model.Ballot
	if err := tx.Raw(standingItems, m.ID).Scan(&ballots).Error; err != nil {
		return nil, fmt.Errorf("count the items of motion %s: %w", m.ID, err)
	}
	heads := map[string]int64{}
	for _, b := range ballots {
		for _, code := range b.Items {
			heads[code]++
		}
	}
	counts := make([]Item, 0, len(m.Items))
	for _, item := range m.Items {
		counts = append(counts, Item{Item: item, Heads: heads[item.Code]})
	}
	return counts, nil
}

// Withheld says which of a tally's buildings and units residents are not shown:
// small groups, and what would give them away by subtraction. Buildings are
// weighed beside the whole, units beside their building; a hidden building's
// units are hidden with it.
func (t *Tally) Withheld() (buildings, units []bool) {
	buildings, units = partsToHide(totalsOf(t.Buildings)), make([]bool, len(t.Units))
	hidden := map[string]bool{}
	for i, withheld := range buildings {
		hidden[t.Buildings[i].Building] = withheld
	}
	for first := 0; first < len(t.Units); {
		building, next := t.Units[first].Building, first+1
		for next < len(t.Units) && t.Units[next].Building == building {
			next++
		}
		for i, shown := range vote.Shown(totalsOf(t.Units[first:next])) {
			units[first+i] = !shown || hidden[building]
		}
		first = next
	}
	return buildings, units
}

// WithheldChannels says which of a tally's channels residents are not shown.
func (t *Tally) WithheldChannels() []bool {
	totals := make([]vote.Totals, 0, len(t.Channels))
	for _, c := range t.Channels {
		totals = append(totals, c.Totals)
	}
	return partsToHide(totals)
}

// WithheldProofs says which levels of proof residents are not shown.
func (t *Tally) WithheldProofs() []bool {
	totals := make([]vote.Totals, 0, len(t.Proofs))
	for _, p := range t.Proofs {
		totals = append(totals, vote.Totals{Agree: p.Count}) // who took part; what they chose is not told
	}
	return partsToHide(totals)
}

// Basis is how many of those taking part were voted for on one basis.
type Basis struct {
	Basis model.Basis
	Heads int64
}

const standingBases = `SELECT r.basis, COUNT(*) AS heads FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
JOIN representations r ON r.id = b.representation_id
WHERE v.motion_id = ? AND v.choice IN ('agree', 'oppose', 'abstain') GROUP BY r.basis ORDER BY r.basis`

func countBases(tx *gorm.DB, m *model.Motion) ([]Basis, error) {
	var rows []Basis
	if err := tx.Raw(standingBases, m.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the representatives of motion %s: %w", m.ID, err)
	}
	return rows, nil
}

const openVoters = `SELECT choice, invalid_reason, COUNT(*) AS heads, SUM(area) AS area FROM roll_voters
WHERE motion_id = ? AND (unconfirmed > 0 OR open_conflict > 0 OR invalid_reason IN ('disputed', 'spoiled'))
GROUP BY choice, invalid_reason`

// DependsOnUnresolved reports whether the outcome differs with what the voters in
// question might come to: all agree, all oppose, or none takes part.
func DependsOnUnresolved(db *gorm.DB, m *model.Motion) (bool, error) {
	if !m.IsPlain() {
		return marksDependOnUnresolved(db, m)
	}
	var all, open []tallyRow
	err := db.Raw(tallyRows, m.ID).Scan(&all).Error
	if err == nil {
		err = db.Raw(openVoters, m.ID).Scan(&open).Error
	}
	if err != nil {
		return false, fmt.Errorf("weigh what is open in motion %s: %w", m.ID, err)
	}
	var whole, doubtful vote.Totals
	for _, r := range all {
		addTo(&whole, r)
	}
	for _, r := range open {
		addTo(&doubtful, r)
	}
	none := vote.Totals{
		Roll: whole.Roll, Agree: whole.Agree.Sub(doubtful.Agree), Oppose: whole.Oppose.Sub(doubtful.Oppose),
		Abstain: whole.Abstain.Sub(doubtful.Abstain),
		Invalid: whole.Invalid.Sub(doubtful.Invalid), Disputable: whole.Disputable.Sub(doubtful.Disputable),
	}
	agree, oppose := none, none
	agree.Agree, oppose.Oppose = agree.Agree.Add(doubtful.Roll), oppose.Oppose.Add(doubtful.Roll)
	outcome := m.Rule().Decide(none).Outcome
	return m.Rule().Decide(agree).Outcome != outcome || m.Rule().Decide(oppose).Outcome != outcome, nil
}
