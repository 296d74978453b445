package resident

import (
	"fmt"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
	"gongdi/service/reporting"
)

// liftStageBody is the progress of a lift plan for residents: the same stage that staff see, with the texts that the
// phone displays. It identifies no home.
type liftStageBody struct {
	Stage    lift.Stage `json:"stage" enum:"@lift_stage"`
	Name     string     `json:"name" example:"签字"`
	Number   int        `json:"number" doc:"the number of the stage, starting at 1; 0 for a withdrawn plan, and greater than stages for a finished lift"`
	Stages   int        `json:"stages" doc:"the total number of stages"`
	Detail   string     `json:"detail,omitempty" example:"已签6户，还差4户"`
	Then     string     `json:"then,omitempty" example:"签齐后公示"`
	MotionID string     `json:"motion_id,omitempty" doc:"the id of the published vote on this version, or of the assembly that includes the vote"`
	NoticeID string     `json:"notice_id,omitempty" doc:"the id of the plan's publicity notice (公示)"`

	PaidWithoutWorks bool `json:"paid_without_works" doc:"true if at least half of the cost has been spent, neither a step nor a settlement shows any construction, and the plan is not withdrawn" example:"false"`

	Advance quantity.Fen `json:"advance_fen,omitempty" doc:"if paid_without_works is true: the amount spent from the lift's account" example:"30000000"`
}

var afterLiftStages = map[lift.Stage]string{
	lift.Planning: "定好后投票", lift.Voting: "通过后签字", lift.Signing: "签齐后公示", lift.Publicising: "公示后交款",
	lift.Paying: "交齐后报批", lift.Approval: "批准后施工", lift.Works: "完工后验收", lift.Acceptance: "验收后结算",
}

func newLiftStage(w *reporting.LiftWay) liftStageBody {
	body := liftStageBody{Stage: w.Stage, Name: w.StageName, Number: slices.Index(lift.Stages, w.Stage) + 1,
		Stages: slices.Index(lift.Stages, lift.Done), NoticeID: w.Facts.Publicity.NoticeID,
		PaidWithoutWorks: w.PaidWithoutWorks, Advance: w.Advance()}
	if w.Facts.Vote.PublishedOn != "" {
		body.MotionID = w.Facts.Vote.ID
	}
	if !w.State.HasEnded() {
		body.Detail = describeLiftStage(w)
		body.Then = afterLiftStages[w.Stage]
	}
	return body
}

func describeLiftStage(w *reporting.LiftWay) string {
	switch f := w.Facts; {
	case w.State.IsSuspended():
		return "暂停了，在等街道处理"
	case f.AwaitsOldSheets:
		return "在等社区登记纸上的签字"
	case f.AwaitsSignatures():
		return fmt.Sprintf("已签%d户，还差%d户", w.State.CountSigned(), len(f.Agreement.Missing))
	case f.Vote.State == way.Open:
		return f.Vote.ClosesOn.Words() + "截止"
	case f.Vote.IsRunning():
		return "在等投票结果"
	case f.Vote.State == way.Undetermined:
		return "投票没能定下来"
	case w.Stage == lift.Publicising && f.Publicity.EndsOn == "":
		return "在等社区贴出公示"
	case w.Stage == lift.Publicising && f.Publicity.EndsOn >= f.Today:
		return "公示到" + f.Publicity.EndsOn.Words()
	case w.Stage == lift.Publicising:
		return "正在商量不同意见"
	case w.Stage == lift.Paying && !f.Money.HasAccount && f.Money.Paid == 0:
		return "在等社区公布账户"
	case w.Stage == lift.Paying && f.Money.OwingHomes > 0:
		return fmt.Sprintf("还差%d户交齐", f.Money.OwingHomes)
	case w.Stage == lift.Approval && len(f.Agreement.Denied) > 0:
		return "有签字还在核实"
	case w.Stage == lift.Done && !f.IsInspected():
		return "账结清了，社区还没登记电梯检验"
	}
	return ""
}
