package resident

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/service/doubts"
)

// nextStep is one action that a resident is asked to take, with the texts that the phone displays.
type nextStep struct {
	Code       stepCode     `json:"code" example:"sign" doc:"the kind of step; later releases may add codes"`
	Title      string       `json:"title" example:"投票通过了，请您家签出资协议"`
	PropertyID string       `json:"property_id,omitempty" doc:"the id of the home that the step concerns, if it concerns exactly one"`
	TargetID   string       `json:"target_id" doc:"the id of the vote, plan, pledge or other object that the step acts on"`
	Amount     quantity.Fen `json:"amount_fen,omitempty"`

	Topic  string     `json:"topic" example:"加装电梯" doc:"the subject of the step, in a few words"`
	Detail string     `json:"detail,omitempty" example:"已有6户签字"`
	Button string     `json:"button" example:"去签字" doc:"the label of the step's button, without the amount"`
	EndsAt *time.Time `json:"ends_at,omitempty" doc:"the step's deadline"`

	Entry *doubts.OwnEntry `json:"entry,omitempty" doc:"for the code check_entry: the entry that the caller is asked to check"`

	isDanger     bool
	canWait      bool   // a payment or a request to pledge that is not due soon; it sorts after all other steps
	collectionID string // the collection (筹资) that the step's pledge belongs to
}

type stepCode string

// The codes of a resident's next steps. The comment beside each says what the step's TargetID identifies.
const (
	stepReadUrgent     stepCode = "read_urgent"     // notice
	stepCheckEntry     stepCode = "check_entry"     // entry
	stepSettleConflict stepCode = "settle_conflict" // motion
	stepVote           stepCode = "vote"            // motion
	stepHelpVote       stepCode = "help_vote"       // motion
	stepAnswerShare    stepCode = "answer_share"    // lift plan
	stepConsent        stepCode = "consent"         // lift plan
	stepSign           stepCode = "sign"            // lift plan
	stepAnswerTopUp    stepCode = "answer_top_up"   // pledge
	stepPledge         stepCode = "pledge"          // collection
	stepPay            stepCode = "pay"             // pledge
	stepCheckPapers    stepCode = "check_papers"    // motion
	stepAnswerCase     stepCode = "answer_case"     // complaint
	stepAnswerBinding  stepCode = "answer_binding"  // binding
	stepCheckRoll      stepCode = "check_roll"      // motion
	stepReadNotice     stepCode = "read_notice"     // notice
	stepAnswerSurvey   stepCode = "answer_survey"   // survey
	stepRateCase       stepCode = "rate_case"       // complaint
	stepSettleDispute  stepCode = "settle_dispute"  // motion
	stepCollectRefund  stepCode = "collect_refund"  // pledge

	stepAnswerCompensation stepCode = "answer_compensation" // lift plan
	stepReadPlan           stepCode = "read_plan"           // lift plan
)

// stepTiers groups the step codes by priority, the most urgent first. Within a tier, steps are ordered by deadline.
var stepTiers = [][]stepCode{
	{stepReadUrgent},
	{stepCheckEntry},
	{stepVote, stepHelpVote, stepSettleConflict, stepCheckPapers},
	{stepConsent, stepAnswerCompensation, stepAnswerShare},
	{stepSign, stepAnswerTopUp},
	{stepPledge, stepPay, stepSettleDispute},
	{stepAnswerCase, stepAnswerBinding},
	{stepCheckRoll, stepReadNotice, stepAnswerSurvey, stepRateCase},
	{stepCollectRefund},
	{stepReadPlan},
}

func (s *nextStep) findTier() int {
	if s.canWait {
		return len(stepTiers)
	}
	code := s.Code
	if s.isDanger { // A danger (险情) has the priority of stepCheckEntry. It sorts after those steps, which are added first.
		code = stepCheckEntry
	}
	return slices.IndexFunc(stepTiers, func(tier []stepCode) bool { return slices.Contains(tier, code) })
}

func compareSteps(a, b nextStep) int {
	return cmp.Or(cmp.Compare(a.findTier(), b.findTier()), compareEnds(a.EndsAt, b.EndsAt))
}

// taskSteps maps each task action (taskBody.Do) to the template of its next step. A template without a title uses the
// task's question or title.
var taskSteps = map[string]nextStep{
	toVote:           {Code: stepVote, Topic: "您家还没有投票", Button: "去投票"},
	toHelp:           {Code: stepHelpVote, Topic: "帮忙投票", Button: "去帮忙投票"},
	toSettleConflict: {Code: stepSettleConflict, Topic: "投票", Title: "您家投了两次，选的不一样", Button: "去选一个"},
	toSettleDispute:  {Code: stepSettleDispute, Topic: "这一票先不算", Title: "您家的意见还不一样", Button: "看怎么商量"},
	"check":          {Code: stepCheckRoll, Topic: "快要投票了", Title: "您家的面积、姓名，对不对？", Button: "去核对名册"},
	"read":           {Code: stepReadNotice, Topic: "正在公示", Detail: "有意见可以提", Button: "去看看公示"},
	"answer":         {Code: stepAnswerSurvey, Topic: "问卷", Button: "去填问卷"},
	"reply":          {Code: stepAnswerCase, Topic: "办事的人有话问您", Button: "去看看问什么"},
	"rate":           {Code: stepRateCase, Topic: "这件事办好了吗？", Button: "去说一声"},
}

func newTaskStep(task taskBody) nextStep {
	step := taskSteps[task.Do]
	switch {
	case step.Code == stepHelpVote:
		step.Detail = "您替" + strings.Join(task.Homes, "、") + "投"
	case step.Code == stepAnswerCase:
		step.isDanger = task.Urgent
	case task.isConcern:
		step.Topic = "这个答复您接受吗？"
	case task.Urgent:
		step = nextStep{Code: stepReadUrgent, Topic: "紧急通知", Button: "看通知"}
	}
	step.Title = cmp.Or(step.Title, task.Question, task.Title)
	step.Topic = cmp.Or(task.Note, step.Topic)
	step.TargetID = task.ID
	step.PropertyID = task.propertyID
	step.EndsAt = task.EndsAt
	return step
}
