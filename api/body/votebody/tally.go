package votebody

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	"gongdi/api"
	"gongdi/internal/cache"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
)

// Tally is the vote count (计票) of a motion, for both residents and staff. Counts that are secret until the result is
// sealed (封存) are null before then.
type Tally struct {
	MotionID      string               `json:"motion_id"`
	Status        model.Status         `json:"status" enum:"scheduled,open,counting,closed,cancelled"`
	AsOf          time.Time            `json:"as_of"`
	Rule          Rule                 `json:"rule"`
	Roll          Count                `json:"roll"`
	Participating Count                `json:"participating"`
	Agree         api.Maybe[Count]     `json:"agree"`
	Oppose        api.Maybe[Count]     `json:"oppose"`
	Abstain       api.Maybe[Count]     `json:"abstain"`
	Invalid       api.Maybe[Count]     `json:"invalid"`
	QuorumMet     bool                 `json:"quorum_met"`
	Approved      *bool                `json:"approved" nullable:"true"`
	Passed        *bool                `json:"passed" nullable:"true"`
	Outcome       *vote.Outcome        `json:"outcome" nullable:"true" enum:"@outcome"`
	Shortfall     api.Maybe[Shortfall] `json:"shortfall"`
	ByBuilding    []PartTally          `json:"by_building" nullable:"true"`
	ByUnit        []PartTally          `json:"by_unit" nullable:"true"`
	ByChannel     []ChannelTally       `json:"by_channel" nullable:"true"`
	ByReason      []ReasonTally        `json:"invalid_by_reason" nullable:"true"`
	Items         []ItemTally          `json:"items" nullable:"true"`
	ByProof       []ProofTally         `json:"by_proof" nullable:"true"`
	Readings      api.Maybe[Readings]  `json:"readings"`
	Papers        api.Maybe[Papers]    `json:"papers" doc:"the counts of paper ballots, for a sealed result"`
	Voided        *Count               `json:"voided,omitempty" doc:"for a sealed result: the voters whose ballot was voided (作废) and who have not voted again"`
	Altered       bool                 `json:"records_altered,omitempty" doc:"true if the stored ballots differ from the signed result; the tally then has no breakdowns"`
	Cancelled     *Cancelled           `json:"cancelled,omitempty"`

	Options   []OptionTally  `json:"options" nullable:"true" doc:"the tally of each option, in printed order; null if the motion has no options"`
	OpenSeats *int           `json:"open_seats" nullable:"true" doc:"for an election: the number of seats that are not filled"`
	NextStep  count.NextStep `json:"next_step,omitempty" enum:"@next_step" doc:"the next step that is offered for a sealed motion with open seats"`
	Lot       *DrawnLot      `json:"lot,omitempty" doc:"the lot (抽签) that was drawn to break a tie; the options' standing, open_seats and outcome already reflect it"`

	Rates    Rates      `json:"rates"`
	Quorum   *Threshold `json:"quorum_threshold,omitempty"`
	Approval *Threshold `json:"approval_threshold,omitempty" doc:"the approval threshold of a yes/no motion whose choices are shown. Unlike shortfall, it is based on the actual participants"`

	Doubts *ResultDoubts `json:"doubts,omitempty" doc:"the summary of a sealed vote's doubted ballots (待核实), if there are any; for an assembly, only in the overall tally"`

	Irregularities []string `json:"irregularities,omitempty" doc:"Chinese sentences on the departures from procedure that were known at the seal, such as an agent with too many papers; for an assembly, only in the overall tally"`

	PhoneAnswers TallyPhoneAnswers `json:"phone_answers,omitzero" doc:"the counts of unverified residents' answers, for a sealed poll that had any"`

	DecisionEnd
}

// Cancelled holds the time and reason of a motion's cancellation.
type Cancelled struct {
	At     time.Time `json:"at"`
	Reason string    `json:"reason"`
}

// CancelledAt returns the time and reason of a motion's cancellation, or nil if at is nil.
func CancelledAt(at *time.Time, reason string) *Cancelled {
	if at == nil {
		return nil
	}
	return &Cancelled{At: api.Time(*at), Reason: reason}
}

// Papers counts a vote's paper ballots: those recorded in the receipt log (收票登记), those that were counted, and the
// voters whose paper staff entered after voting ended.
type Papers struct {
	Logged    int64 `json:"logged" doc:"the number of sheets in the receipt log (收票登记)"`
	Counted   int64 `json:"counted" doc:"the number of paper ballots that are their voter's current ballot, including invalid ones"`
	TypedLate int64 `json:"typed_after_close"`
	LateCount int64 `json:"counted_of_after_close" doc:"the number of paper ballots entered after the close that are their voter's current ballot"`
}

// ProofTally is the participation of the voters who proved their identity by one method. Small groups are withheld from
// residents, as in GroupTally.
type ProofTally struct {
	Proof         model.Proof      `json:"proof,omitempty" enum:"@proof" doc:"omitted for agents who have neither a bound home nor a confirmed phone number"`
	Withheld      bool             `json:"withheld,omitempty"`
	Participating api.Maybe[Count] `json:"participating"`
}

// Readings compares three ways of counting the same ballots:
//   - Literal says whether the motion passes as the ballots stand.
//   - Disputable ballots, such as invalid papers from entitled owners, could arguably count as participation. If that
//     would reverse the result, the outcome is undetermined (待定).
//   - Silence applies the rule that non-voters follow the majority (从多数), for information only.
type Readings struct {
	Literal    bool               `json:"literal"`
	Disputable Count              `json:"disputable" doc:"the voters whose ballot is an entitled owner's invalid paper, or is in an open dispute between co-owners"`
	Silence    api.Maybe[Silence] `json:"silence" doc:"the result under the estate's own silence rule (从多数), if it has one; for information only"`
}

// Silence is the result under the silence rule (从多数), by which non-voters follow the majority.
type Silence struct {
	Rule      string `json:"rule"`
	Clause    string `json:"clause"`
	Silent    Count  `json:"silent" doc:"the voters who provably received the ballot and did not answer"`
	Follows   bool   `json:"follows" doc:"whether the silent voters were added to the majority; false if neither side leads in both heads and area"`
	Agree     Count  `json:"agree"`
	Oppose    Count  `json:"oppose"`
	QuorumMet bool   `json:"quorum_met"`
	Passed    bool   `json:"passed"`
}

func readingsOf(t *count.Tally) Readings {
	out := Readings{Literal: t.Result.Passed, Disputable: CountOf(t.Totals.Disputable)}
	if r := t.Silence; r != nil {
		out.Silence = api.Some(Silence{
			Rule: r.Rule.Rule, Clause: r.Rule.Clause, Silent: CountOf(r.Silent), Follows: r.Follows,
			Agree: CountOf(r.Totals.Agree), Oppose: CountOf(r.Totals.Oppose), Passed: r.Passed,
			QuorumMet: t.Rule.Decide(r.Totals).QuorumMet,
		})
	}
	return out
}

// Count is a number of voters (户) and their floor area.
type Count struct {
	Heads int64         `json:"heads"`
	Area  quantity.Area `json:"area_m2"`
}

// Rule is the decision rule of a motion. Its quorum and approval ratios are [numerator, denominator].
type Rule struct {
	Code     string    `json:"code" enum:"@motion_kind"`
	Quorum   [2]int64  `json:"quorum"`
	Approval [2]int64  `json:"approval"`
	Strict   bool      `json:"approval_strict" doc:"true if approval needs more than the fraction in approval; false if reaching that fraction is enough"`
	Base     vote.Base `json:"agree_base" enum:"@agree_base"`
	Citation string    `json:"citation"`
}

// Shortfall holds the voters and floor area that a motion still lacks to pass. The quorum fields are always set,
// because they depend only on who took part. The other fields depend on how people voted. They are null while that is
// secret, and for a motion with options or a whole owners' assembly (业主大会).
type Shortfall struct {
	QuorumHeads   int64          `json:"quorum_heads"`
	QuorumArea    quantity.Area  `json:"quorum_area_m2"`
	ApprovalHeads *int64         `json:"approval_heads" nullable:"true"`
	ApprovalArea  *quantity.Area `json:"approval_area_m2" nullable:"true"`
	ToPassHeads   *int64         `json:"to_pass_heads" nullable:"true"`
	ToPassArea    *quantity.Area `json:"to_pass_area_m2" nullable:"true"`
	Reachable     *bool          `json:"reachable" nullable:"true"`
}

// GroupTally is the vote count of one building, stairwell or channel. For residents, Agree, Oppose and the other
// choices are null. If Withheld is set, the choices are null for staff too, and Participating is null for residents.
// This protects ballot secrecy in groups of fewer than five participants (see count.Tally.Withheld).
type GroupTally struct {
	Withheld      bool             `json:"withheld,omitempty" doc:"true if fewer than five took part here, or the choices of so few could be found by subtraction; the choices are then null for staff too"`
	Participating api.Maybe[Count] `json:"participating"`
	Agree         api.Maybe[Count] `json:"agree"`
	Oppose        api.Maybe[Count] `json:"oppose"`
	Abstain       api.Maybe[Count] `json:"abstain"`
	Invalid       api.Maybe[Count] `json:"invalid"`
}

// PartTally is the vote count of one building or stairwell.
type PartTally struct {
	Building string `json:"building"`
	Unit     string `json:"unit,omitempty"`
	Roll     Count  `json:"roll"`
	GroupTally
}

// ChannelTally is the vote count of one channel: online, paper or proxy.
type ChannelTally struct {
	Channel vote.Channel `json:"channel" enum:"online,paper,proxy"`
	GroupTally
}

// ReasonTally counts the voters, and their floor area, whose ballots are invalid for one reason.
type ReasonTally struct {
	Reason model.InvalidReason `json:"reason"`
	Count
}

// ItemTally counts the voters who ticked one item on the ballot.
type ItemTally struct {
	Code  string `json:"code"`
	Label string `json:"label"`
	Heads int64  `json:"heads"`
}

// CountOf converts a count of voters and area to its response body.
func CountOf(c vote.Count) Count { return Count(c) }

// RuleOf converts a decision rule to its response body.
func RuleOf(r vote.Rule) Rule {
	return Rule{
		Code: r.Code, Quorum: [2]int64{r.Quorum.Num, r.Quorum.Den}, Approval: [2]int64{r.Approval.Num, r.Approval.Den},
		Strict: r.Approval.Strict, Base: r.Base, Citation: r.Citation,
	}
}

// TallyOf converts a tally to its response body, without the counts that are still secret and the choices of small
// groups.
func TallyOf(motionID string, t *count.Tally) Tally {
	out := Tally{
		Doubts: newResultDoubts(t.Doubts), Irregularities: t.Irregularities,
		PhoneAnswers: newTallyPhoneAnswers(t.PhoneAnswers),
		MotionID:     motionID, Status: t.Status, AsOf: api.Time(t.AsOf), Rule: RuleOf(t.Rule),
		Roll: CountOf(t.Totals.Roll), Participating: CountOf(t.Totals.Participating()), QuorumMet: t.Result.QuorumMet,
		Cancelled: CancelledAt(t.CancelledAt, t.CancelReason), Altered: t.Altered, DecisionEnd: endOf(t.Ended),
	}
	out.addRates(t)
	short := t.Result.Shortfall
	if !t.Open {
		out.Shortfall = api.Some(Shortfall{QuorumHeads: short.QuorumHeads, QuorumArea: short.QuorumArea})
		return out
	}
	if p := t.Papers; p != nil {
		out.Papers = api.Some(Papers{Logged: p.Logged, Counted: p.Counted, TypedLate: p.TypedLate, LateCount: p.LateCounting})
	}
	out.Agree, out.Oppose = api.Some(CountOf(t.Totals.Agree)), api.Some(CountOf(t.Totals.Oppose))
	out.Abstain, out.Invalid = api.Some(CountOf(t.Totals.Abstain)), api.Some(CountOf(t.Totals.Invalid))
	if t.Totals.Voided.Heads > 0 {
		out.Voided = new(CountOf(t.Totals.Voided))
	}
	result := t.Result
	out.Approved, out.Passed, out.Outcome = &result.Approved, &result.Passed, &result.Outcome
	out.Shortfall = api.Some(shortfallOf(short))
	out.addParts(t)
	out.addOptions(t)
	out.Readings, out.ByProof = api.Some(readingsOf(t)), []ProofTally{}
	for _, p := range t.Proofs {
		out.ByProof = append(out.ByProof, ProofTally{Proof: p.Proof, Participating: api.Some(CountOf(p.Count))})
	}
	return out
}

func (out *Tally) addParts(t *count.Tally) {
	buildings, units := t.Withheld()
	out.ByBuilding = partsOf(t.Buildings, buildings)
	out.ByUnit = partsOf(t.Units, units)
	out.ByChannel, out.ByReason, out.Items = []ChannelTally{}, []ReasonTally{}, []ItemTally{}
	for i, isWithheld := range t.WithheldChannels() {
		c := t.Channels[i]
		out.ByChannel = append(out.ByChannel, ChannelTally{Channel: c.Channel, GroupTally: groupOf(c.Totals, isWithheld)})
	}
	for _, r := range t.Reasons {
		out.ByReason = append(out.ByReason, ReasonTally{Reason: r.Reason, Count: CountOf(r.Count)})
	}
	for _, i := range t.Items {
		out.Items = append(out.Items, ItemTally{Code: i.Code, Label: roster.MaskNumbersIn(i.Label), Heads: i.Heads})
	}
}

func shortfallOf(s vote.Shortfall) Shortfall {
	return Shortfall{
		QuorumHeads: s.QuorumHeads, QuorumArea: s.QuorumArea, ApprovalHeads: &s.ApprovalHeads,
		ApprovalArea: &s.ApprovalArea, ToPassHeads: &s.ToPassHeads, ToPassArea: &s.ToPassArea, Reachable: &s.Reachable,
	}
}

func groupOf(t vote.Totals, isWithheld bool) GroupTally {
	g := GroupTally{Withheld: isWithheld, Participating: api.Some(CountOf(t.Participating()))}
	if !isWithheld {
		g.Agree = api.Some(CountOf(t.Agree))
		g.Oppose = api.Some(CountOf(t.Oppose))
		g.Abstain = api.Some(CountOf(t.Abstain))
		g.Invalid = api.Some(CountOf(t.Invalid))
	}
	return g
}

func partsOf(parts []count.Part, withheld []bool) []PartTally {
	out := make([]PartTally, 0, len(parts))
	for i, p := range parts {
		out = append(out, PartTally{
			Building: p.Building, Unit: p.Unit, Roll: CountOf(p.Totals.Roll), GroupTally: groupOf(p.Totals, withheld[i]),
		})
	}
	return out
}

// hideFromResidents removes from a tally the details that could reveal how a home voted. It removes the counts of each
// choice from the breakdowns by building, stairwell and channel, because the total floor area of a few voters would
// identify their homes. For small groups it removes the turnout too.
func (out *Tally) hideFromResidents(t *count.Tally) {
	out.hideChoicesOfParts()
	for _, g := range out.listGroups() {
		if g.Withheld {
			g.Participating = api.Maybe[Count]{}
		}
	}
	for i, hidden := range t.WithheldProofs() {
		if hidden {
			out.ByProof[i] = ProofTally{Proof: out.ByProof[i].Proof, Withheld: true}
		}
	}
}

func (out *Tally) hideChoicesOfParts() {
	for _, g := range out.listGroups() {
		*g = GroupTally{Withheld: g.Withheld, Participating: g.Participating}
	}
}

// listGroups returns the counts of all buildings, stairwells and channels, to be changed in place.
func (out *Tally) listGroups() (groups []*GroupTally) {
	for _, parts := range [][]PartTally{out.ByBuilding, out.ByUnit} {
		for i := range parts {
			groups = append(groups, &parts[i].GroupTally)
		}
	}
	for i := range out.ByChannel {
		groups = append(groups, &out.ByChannel[i].GroupTally)
	}
	return groups
}

// TallyPages briefly caches the encoded JSON and ETag of each tally, so that repeated requests need not encode it
// again.
type TallyPages struct {
	// ForResidents prepares the tally for residents: it hides how each subgroup voted, and the turnout of small subgroups.
	ForResidents bool

	pages cache.Cache[*count.Tally, tallyPage]
}

type tallyPage struct {
	tag  string
	body []byte
}

// TallyAnswer is the HTTP response with an encoded tally, or an empty 304 response.
type TallyAnswer struct {
	Status       int
	ETag         string `header:"ETag"`
	CacheControl string `header:"Cache-Control"`
	ContentType  string `header:"Content-Type"`
	Body         []byte
}

// BodyType returns the type Tally, for the OpenAPI description. It implements api.EncodedAnswer.
func (TallyAnswer) BodyType() reflect.Type { return reflect.TypeFor[Tally]() }

// Answer returns the response with the encoded tally. The argument known is the client's ETag; if it is still current,
// the response is an empty 304.
func (p *TallyPages) Answer(motionID string, t *count.Tally, known string) (*TallyAnswer, error) {
	page, err := p.renderTally(motionID, t)
	if err != nil {
		return nil, err
	}
	out := &TallyAnswer{Status: 200, ETag: page.tag, CacheControl: "private, no-cache", ContentType: "application/json",
		Body: page.body}
	if known == page.tag {
		out.Status, out.Body = 304, nil
	}
	return out, nil
}

func (p *TallyPages) renderTally(motionID string, t *count.Tally) (tallyPage, error) {
	page, ticket, ok := p.pages.Get(t, time.Now())
	if ok {
		return page, nil
	}
	shaped := TallyOf(motionID, t)
	if p.ForResidents && t.Open {
		shaped.hideFromResidents(t)
	}
	body, err := json.Marshal(shaped)
	if err != nil {
		return tallyPage{}, fmt.Errorf("write tally: %w", err)
	}
	shaped.AsOf = time.Time{} // Leave the time out of the ETag, so that an unchanged count keeps its ETag.
	same, err := json.Marshal(shaped)
	if err != nil {
		return tallyPage{}, fmt.Errorf("write tally: %w", err)
	}
	digest := sha256.Sum256(same)
	page = tallyPage{tag: `"` + hex.EncodeToString(digest[:12]) + `"`, body: body}
	p.pages.Put(t, page, ticket)
	return page, nil
}
