// Package liftbody holds the HTTP request and response bodies of lift plans that several API packages share.
package liftbody

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/lifts"
	"gongdi/service/voting"
)

// LiftTermsBody holds the terms of a lift plan (加装电梯方案): cost, subsidy, cost sharing, works and clauses.
type LiftTermsBody struct {
	Title        string              `json:"title" minLength:"1" maxLength:"100"`
	Cost         quantity.Fen        `json:"cost_fen" minimum:"0" maximum:"1000000000000"`
	Items        []LiftItemBody      `json:"cost_items,omitempty" maxItems:"100" doc:"the line items of the cost, which must add up to cost_fen"`
	Compensation quantity.Fen        `json:"compensation_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the total compensation for the lower floors, which is added to the amount that the homes share"`
	Subsidy      *LiftSubsidyBody    `json:"subsidy,omitempty"`
	Other        quantity.Fen        `json:"other_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"funding from other sources (其他资金), which is deducted from the amount that the homes share"`
	Sharing      LiftSharingBody     `json:"sharing"`
	Households   []LiftHouseholdBody `json:"households,omitempty" maxItems:"2000" doc:"the settings for individual homes. Unlisted homes take part on their floor's terms; unlisted parking spaces and storage rooms do not take part"`
	Running      *LiftRunningBody    `json:"running,omitempty" doc:"the lift's yearly running cost; omitted if unknown, in which case every yearly_fen is 0"`
	Works        *LiftWorksBody      `json:"works,omitempty" doc:"the description of the lift to be built; changing it creates a new version of the plan"`
	Clauses      []string            `json:"clauses,omitempty" maxItems:"20" doc:"additional clauses that are signed as part of the agreement, at most 500 characters each"`
	DrawingIDs   []string            `json:"drawing_ids,omitempty" maxItems:"9" doc:"the file ids of the uploaded drawings (pictures or PDFs); changing them creates a new version. In a revision, omit the field to keep them, or send [] to remove them"`

	AdvancedBy model.Advancer `json:"advanced_by,omitempty" enum:"@lift_advancer" example:"homes" doc:"who pays the subsidy in advance. With homes, each paying home is billed its share_fen and its back_fen. Omitted, the agreement does not say; ignored without a subsidy"`
	WholeYuan  bool           `json:"whole_yuan,omitempty" example:"true" doc:"whether the computed shares and advances are whole yuan; the amounts to divide must then be whole yuan too"`
}

// LiftWorksBody describes the lift to be built: its location, size, drawings and supplier.
type LiftWorksBody struct {
	Place    string `json:"place,omitempty" maxLength:"200" doc:"the location of the lift"`
	Size     string `json:"size,omitempty" maxLength:"200" doc:"the dimensions of the shaft and car, and the lift's stops"`
	Drawings string `json:"drawings,omitempty" maxLength:"200" doc:"the number and date of the drawings"`
	Supplier string `json:"supplier,omitempty" maxLength:"200"`
}

// LiftItemBody is one line item of a lift's cost.
type LiftItemBody struct {
	Name string       `json:"name" minLength:"1" maxLength:"100"`
	Fen  quantity.Fen `json:"amount_fen" minimum:"0" maximum:"1000000000000"`
}

// LiftSubsidyBody is the rule by which a lift's subsidy (补贴) is calculated.
type LiftSubsidyBody struct {
	Mode        share.SubsidyMethod `json:"mode" enum:"@lift_grant"`
	Amount      *quantity.Fen       `json:"amount_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"for mode fixed: the subsidy per lift"`
	Percent     *int64              `json:"percent_bp,omitempty" minimum:"0" maximum:"1000000" doc:"for mode percent: the subsidy in basis points of cost_fen; the resulting amount is rounded down"`
	Cap         *quantity.Fen       `json:"cap_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"for mode percent: the maximum amount of the subsidy"`
	LeastFloors int                 `json:"least_floors,omitempty" minimum:"0" maximum:"200" doc:"the minimum number of floors that the stairwell must have to qualify for the subsidy"`
}

// LiftSharingBody is the rule by which a lift's cost is divided among the homes.
type LiftSharingBody struct {
	Mode         share.Mode       `json:"mode" enum:"@share_mode"`
	Coefficients map[string]int64 `json:"coefficients,omitempty" doc:"each floor's coefficient (楼层系数) in hundredths, keyed by the floor counted from the entrance"`
	Percents     map[string]int64 `json:"percent_bp,omitempty" doc:"each floor's part of the total in basis points, adding up to 10000; the paying homes on a floor share its part equally"`
}

// LiftHouseholdBody holds the settings of a lift plan that apply to one home.
type LiftHouseholdBody struct {
	PropertyID   string       `json:"property_id" minLength:"1" maxLength:"64"`
	Joins        *bool        `json:"joins,omitempty" doc:"whether the home takes part in the lift; defaults to true"`
	Coefficient  *int64       `json:"coefficient,omitempty" minimum:"0" maximum:"100000" doc:"the home's own coefficient in hundredths, which replaces that of its floor in the modes coefficient and coefficient_area; 0 exempts the home from paying in every mode"`
	Fixed        quantity.Fen `json:"fixed_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the amount that the home pays in the sharing mode fixed"`
	Compensation quantity.Fen `json:"compensation_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the compensation that the home receives; the homes' amounts, if given, must add up to the plan's compensation_fen"`
	Occupied     bool         `json:"occupied,omitempty" doc:"whether the lift occupies part of the home (专有部分), which requires the home's own consent"`
}

// LiftRunningBody is a lift's yearly running cost and how it is shared.
type LiftRunningBody struct {
	Yearly  quantity.Fen     `json:"yearly_fen" minimum:"0" maximum:"1000000000000"`
	Sharing *LiftSharingBody `json:"sharing,omitempty" doc:"how the running cost is shared; defaults to the rule for sharing the lift's cost"`
}

// mostCoefficient is the largest floor coefficient (楼层系数), in hundredths.
const mostCoefficient = 100_000

// Terms validates the body and converts it to the terms of a lift plan.
func (b *LiftTermsBody) Terms() (model.LiftTerms, error) {
	t := model.LiftTerms{Bill: share.Bill{Cost: b.Cost, Compensation: b.Compensation,
		Other: b.Other}, DrawingIDs: b.DrawingIDs, AdvancedBy: b.AdvancedBy, WholeYuan: b.WholeYuan}
	var err error
	if t.Bill.Subsidy, err = b.Subsidy.toSubsidy(); err != nil {
		return t, err
	}
	if t.Sharing, err = b.Sharing.Sharing("body.sharing"); err != nil {
		return t, err
	}
	t.Items = slicex.Map(b.Items, func(item LiftItemBody) model.CostItem { return model.CostItem(item) })
	for _, h := range b.Households {
		t.Households = append(t.Households, model.LiftHousehold{
			PropertyID: h.PropertyID, Out: h.Joins != nil && !*h.Joins, Coefficient: h.Coefficient, Fixed: h.Fixed,
			Compensation: h.Compensation, Occupied: h.Occupied,
		})
	}
	if t.Clauses, err = readClauses(b.Clauses); err != nil {
		return t, err
	}
	if b.Works != nil {
		t.Works = model.LiftWorks(*b.Works)
	}
	if b.Running == nil {
		return t, nil
	}
	t.Running.Yearly = b.Running.Yearly
	t.Running.Free = b.Running.Yearly == 0
	if b.Running.Sharing != nil {
		t.Running.Sharing, err = b.Running.Sharing.Sharing("body.running.sharing")
	}
	return t, err
}

func readClauses(typed []string) (clauses []string, _ error) {
	for i, clause := range typed {
		clause = strings.TrimSpace(strings.ReplaceAll(clause, "\r\n", "\n"))
		if clause == "" || len([]rune(clause)) > 500 {
			return nil, fault.InvalidField("body.clauses["+strconv.Itoa(i)+"]", "每条补充条款应为 1 到 500 个字")
		}
		clauses = append(clauses, clause)
	}
	return clauses, nil
}

func (b *LiftSubsidyBody) toSubsidy() (share.Subsidy, error) {
	if b == nil {
		return share.Subsidy{Grant: share.NoGrant}, nil
	}
	s := share.Subsidy{Grant: b.Mode, LeastFloors: b.LeastFloors}
	switch {
	case s.Grant == share.FixedGrant && b.Amount == nil:
		return s, fault.InvalidField("body.subsidy.amount_fen", "请填写补贴金额")
	case s.Grant == share.PercentGrant && b.Percent == nil:
		return s, fault.InvalidField("body.subsidy.percent_bp", "请填写补贴比例")
	}
	if b.Amount != nil {
		s.Amount = *b.Amount
	}
	if b.Percent != nil {
		s.Percent = *b.Percent
	}
	s.Cap = b.Cap
	return s, nil
}

// Sharing validates the body and converts it to a cost-sharing rule. The argument at is the body's location in the
// request, for error messages.
func (b *LiftSharingBody) Sharing(at string) (share.Sharing, error) {
	s := share.Sharing{Mode: b.Mode}
	var err error
	if s.Coefficients, err = byFloor(b.Coefficients, mostCoefficient, at+".coefficients."); err != nil {
		return s, err
	}
	s.Percents, err = byFloor(b.Percents, 10_000, at+".percent_bp.")
	return s, err
}

func byFloor(in map[string]int64, most int64, at string) (map[int]int64, error) {
	if len(in) == 0 {
		return nil, nil
	}
	out := map[int]int64{}
	for _, key := range slices.Sorted(maps.Keys(in)) {
		floor, err := strconv.Atoi(key)
		switch {
		case err != nil || strconv.Itoa(floor) != key || floor < -99 || floor > 999:
			return nil, fault.InvalidField(at+store.Truncate(key, 20), "楼层应为整数")
		case in[key] < 0 || in[key] > most:
			return nil, fault.InvalidField(at+key, "数值应在 0 到 "+strconv.FormatInt(most, 10)+" 之间")
		}
		out[floor] = in[key]
	}
	return out, nil
}

// LiftPlanBody is one version of a lift plan (加装电梯方案), with its terms and each home's share.
type LiftPlanBody struct {
	ID       string          `json:"id,omitempty" doc:"the id of the lift plan; omitted in a preview"`
	EstateID string          `json:"estate_id"`
	UnitID   string          `json:"unit_id"`
	Unit     string          `json:"unit"`
	Version  int             `json:"version"`
	Status   model.LiftStage `json:"status" enum:"@plan_status"`
	LiftTermsBody
	SubsidyFen quantity.Fen    `json:"subsidy_fen" doc:"the computed amount of the subsidy"`
	ToShare    quantity.Fen    `json:"to_share_fen" doc:"the amount that the homes share: cost_fen plus compensation_fen, less subsidy_fen and other_fen"`
	Shares     []LiftShareBody `json:"shares" doc:"the share of every home in the stairwell, sorted by building, stairwell, floor and room"`
	MotionID   string          `json:"motion_id,omitempty" doc:"the id of the motion for the owners' vote on this version"`
	Reason     string          `json:"reason,omitempty" doc:"the reason why this version replaced the previous one"`
	Digest     string          `json:"digest,omitempty" doc:"the SHA-256 digest of the content that the owners sign"`
	CreatedAt  time.Time       `json:"created_at"`

	SharesHidden bool `json:"shares_hidden,omitempty" doc:"true if shares, households and clauses are withheld because the caller is a tenant" example:"true"`

	Warnings []LiftWarningBody `json:"warnings" doc:"warnings about settings for individual homes that have no effect; if revision is present, they refer to the revision"`

	SignedTitle string            `json:"signed_title,omitempty" doc:"the title in the signed content; present once the plan's title or the name of a cost item has been corrected"`
	CorrectedAt *time.Time        `json:"corrected_at,omitempty" doc:"when the title or the name of a cost item was last corrected; a correction does not change the signed content"`
	Revision    *LiftRevisionBody `json:"revision,omitempty" doc:"for staff: a proposed new version that awaits a second person's confirmation, normally because this version has been signed, voted on or paid for"`
}

// LiftWarningBody warns that a lift plan's setting for one home has no effect.
type LiftWarningBody struct {
	Code       string `json:"code" doc:"the kind of warning: fixed_ignored or coefficient_ignored"`
	Message    string `json:"message"`
	PropertyID string `json:"property_id"`
}

// LiftWarnings returns a warning for each home's fixed amount or own coefficient in the terms t that has no effect. The
// terms are the lift plan's current or proposed ones.
func LiftWarnings(p *lifts.Plan, t *model.LiftTerms) []LiftWarningBody {
	return slicex.Map(p.WarnOfTerms(t), func(w lifts.TermWarning) LiftWarningBody { return LiftWarningBody(w) })
}

// LiftRevisionBody is a proposed new version of a lift plan (待审核的修改), with the signatures, vote and payments that it
// would affect.
type LiftRevisionBody struct {
	LiftTermsBody
	Reason     string         `json:"reason"`
	ProposedBy string         `json:"proposed_by"`
	Proposer   api.StaffName  `json:"staff" doc:"the member of staff who proposed the revision"`
	ProposedAt time.Time      `json:"proposed_at"`
	Signatures int            `json:"touches_signatures" doc:"the number of homes that have signed and would have to sign again; except for a buy-in, paper signatures awaiting their check count too"`
	MotionID   string         `json:"touches_motion_id,omitempty" doc:"the id of the motion on the current version; that vote does not decide the new version"`
	Verdict    voting.Verdict `json:"touches_verdict" enum:"@verdict"`
	Received   quantity.Fen   `json:"touches_received_fen" doc:"the amount received, less refunds; 0 if joining is present. Each home's money is held for it, and is refundable on request until the home has signed the new version"`

	Joining  *LiftJoiningBody `json:"joining,omitempty" doc:"present if the revision only lets homes join later (后加入) or cancels such a buy-in; the vote, publicity period and payments stay valid"`
	Outdated bool             `json:"outdated,omitempty" doc:"true if the revision was proposed as a buy-in (后加入) and can no longer be confirmed"`
}

// LiftJoiningBody is the effect of a proposal that lets homes join a lift later (后加入), or cancels such a joining: the
// new shares, and whether the paying homes must consent.
type LiftJoiningBody struct {
	NeedsConsent bool            `json:"needs_consent" doc:"true if all paying homes must sign, because the buy-in price does not follow from the signed version"`
	Judgment     string          `json:"judgment,omitempty" doc:"the court judgment that sets the buy-in price in place of the paying homes' consent"`
	Shares       []LiftShareBody `json:"shares"`
}

func liftJoining(p *lifts.Plan) *LiftJoiningBody {
	if p == nil {
		return nil
	}
	return &LiftJoiningBody{NeedsConsent: p.NeedsConsent(), Judgment: p.As.Joining.Judgment, Shares: LiftPlan(p).Shares}
}

// LiftRevision converts a proposed version of a lift plan to its response body. It returns nil if r is nil.
func LiftRevision(r *model.LiftRevision, on lifts.Impact) *LiftRevisionBody {
	if r == nil {
		return nil
	}
	return &LiftRevisionBody{
		LiftTermsBody: liftTerms(&model.LiftPlanVersion{Title: r.Title, Terms: r.Terms}), Reason: r.Reason,
		ProposedBy: r.ProposedBy, Proposer: api.StaffName{ID: r.ProposedBy}, ProposedAt: r.ProposedAt,
		Signatures: on.Signatures, MotionID: on.MotionID, Verdict: on.Verdict, Received: on.Received,
		Joining: liftJoining(on.Joining), Outdated: on.Outdated,
	}
}

// LiftShareBody is one home's share of a lift's cost (分摊额).
type LiftShareBody struct {
	PropertyID   string         `json:"property_id"`
	Label        string         `json:"label"`
	Floor        int            `json:"floor" doc:"the home's floor, counted from the entrance; 0 if the registry has none, in which case a sharing that needs this home's floor is rejected"`
	Area         *quantity.Area `json:"area_m2" nullable:"true"`
	Joins        bool           `json:"joins"`
	Weight       int64          `json:"weight" doc:"the home's weight, to which its share is proportional. A coefficient is in hundredths, times the area in 0.01 m² where area counts; in mode floor_then_area, the weight is in parts of 10¹²"`
	Fen          quantity.Fen   `json:"share_fen"`
	Yearly       quantity.Fen   `json:"yearly_fen"`
	Compensation quantity.Fen   `json:"compensation_fen"`
	Occupied     bool           `json:"occupied"`

	Advance quantity.Fen `json:"back_fen" example:"1960800" doc:"the part of the subsidy that the home pays on top of share_fen, and gets back when the subsidy arrives; 0 unless advanced_by is homes"`
}

// LiftPlan converts a lift plan to its response body.
func LiftPlan(p *lifts.Plan) LiftPlanBody {
	return LiftPlanBody{
		ID: p.Plan.ID, UnitID: p.Plan.UnitID, Unit: p.Plan.UnitLabel, Version: p.As.Version, Status: p.Plan.Stage,
		EstateID: p.Plan.EstateID, LiftTermsBody: liftTerms(&p.As), SubsidyFen: p.As.Subsidy, ToShare: p.As.ToShare,
		Shares:   slicex.Map(p.Shares, LiftShare),
		MotionID: p.As.MotionID, Reason: p.As.Reason, Digest: p.As.Digest, CreatedAt: p.As.CreatedAt,
		SignedTitle: p.As.SignedTitle, CorrectedAt: p.As.CorrectedAt, Warnings: LiftWarnings(p, &p.As.Terms),
	}
}

// LiftShare converts one home's share of a lift's cost to its response body.
func LiftShare(s model.LiftShare) LiftShareBody {
	floor := 0
	if s.Floor != nil {
		floor = *s.Floor
	}
	return LiftShareBody{
		PropertyID: s.PropertyID, Label: s.Label, Floor: floor, Area: s.Area, Joins: s.Joins, Weight: s.Weight,
		Fen:    s.Fen,
		Yearly: s.Yearly, Compensation: s.Compensation, Occupied: s.Occupied, Advance: s.Advance,
	}
}

func liftTerms(v *model.LiftPlanVersion) LiftTermsBody {
	t := v.Terms
	b := LiftTermsBody{
		Title: v.Title, Cost: t.Bill.Cost, Compensation: t.Bill.Compensation, Other: t.Bill.Other,
		Subsidy: subsidyOf(t.Bill.Subsidy), Sharing: SharingOf(t.Sharing), Clauses: t.Clauses, DrawingIDs: t.DrawingIDs,
		AdvancedBy: t.AdvancedBy, WholeYuan: t.WholeYuan,
	}
	if t.Works != (model.LiftWorks{}) {
		b.Works = new(LiftWorksBody(t.Works))
	}
	b.Items = slicex.Map(v.Items(), func(item model.CostItem) LiftItemBody { return LiftItemBody(item) })
	for _, h := range t.Households {
		joins := !h.Out
		b.Households = append(b.Households, LiftHouseholdBody{
			PropertyID: h.PropertyID, Joins: &joins, Coefficient: h.Coefficient, Fixed: h.Fixed,
			Compensation: h.Compensation, Occupied: h.Occupied,
		})
	}
	if t.Running.IsKnown() {
		b.Running = &LiftRunningBody{Yearly: t.Running.Yearly}
		if t.Running.Sharing.Mode != "" {
			b.Running.Sharing = new(SharingOf(t.Running.Sharing))
		}
	}
	return b
}

func subsidyOf(s share.Subsidy) *LiftSubsidyBody {
	b := &LiftSubsidyBody{Mode: s.Grant, Cap: s.Cap, LeastFloors: s.LeastFloors}
	switch s.Grant {
	case share.FixedGrant:
		b.Amount = &s.Amount
	case share.PercentGrant:
		b.Percent = &s.Percent
	case share.NoGrant:
	}
	return b
}

// SharingOf converts a cost-sharing rule to its response body.
func SharingOf(s share.Sharing) LiftSharingBody {
	words := func(in map[int]int64) map[string]int64 {
		out := map[string]int64{}
		for floor, n := range in {
			out[strconv.Itoa(floor)] = n
		}
		return out
	}
	return LiftSharingBody{Mode: s.Mode, Coefficients: words(s.Coefficients), Percents: words(s.Percents)}
}

// LiftCountsBody counts the households' non-binding opinions on a lift (意愿摸底) by stance, willingness to pay and
// concern.
type LiftCountsBody struct {
	Stance   map[string]int `json:"stance"`
	WillPay  map[string]int `json:"will_pay"`
	Concerns map[string]int `json:"concerns"`
}

// LiftCounts converts the counts of opinions on a lift to their response body. Every code is present, even with a count
// of 0.
func LiftCounts(in *lifts.Intents) LiftCountsBody {
	b := LiftCountsBody{Stance: map[string]int{}, WillPay: map[string]int{}, Concerns: map[string]int{}}
	for _, s := range []model.Stance{model.StanceWant, model.StanceNeutral, model.StanceAgainst} {
		b.Stance[string(s)] = in.Stances[s]
	}
	for _, w := range []model.WillPay{model.WouldPay, model.WouldNotPay, model.UnsureToPay} {
		b.WillPay[string(w)] = in.WillPay[w]
	}
	for _, c := range model.Concerns {
		b.Concerns[string(c)] = in.Concerns[c]
	}
	return b
}

// LiftIntentBody is one household's non-binding opinion on a lift (意愿摸底).
type LiftIntentBody struct {
	PropertyID string          `json:"property_id"`
	Label      string          `json:"label"`
	Floor      *int            `json:"floor" nullable:"true"`
	Stance     model.Stance    `json:"stance" enum:"@stance"`
	WillPay    model.WillPay   `json:"will_pay" enum:"@will_pay"`
	MaxFen     *quantity.Fen   `json:"max_fen" nullable:"true"`
	Concerns   []model.Concern `json:"concerns" enum:"@lift_concern"`
	At         time.Time       `json:"at"`
	IsNoted    bool            `json:"noted,omitempty" doc:"true if a clerk noted the answer for the home (代记)"`
}

// LiftIntent converts one household's opinion on a lift to its response body.
func LiftIntent(s lifts.HomeIntent) LiftIntentBody {
	return LiftIntentBody{
		PropertyID: s.PropertyID, Label: s.Label, Floor: s.Floor, Stance: s.Stance, WillPay: s.WillPay,
		MaxFen: s.MaxFen, Concerns: s.Concerns, At: s.At, IsNoted: s.NotedBy != "",
	}
}
