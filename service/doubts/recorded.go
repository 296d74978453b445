package doubts

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/lifts"
	"gongdi/service/voting/motion"
)

// Recorded describes the content of a staff-entered act, in the everyday Chinese shown on the phone.
type Recorded struct {
	What    string   `json:"what" example:"您家的纸质票" doc:"the name of what was entered, as a Chinese phrase to show after 社区登记了"`
	Says    string   `json:"says,omitempty" example:"同意" doc:"the recorded choice or amount, in Chinese; omitted for a voided ballot"`
	Details []string `json:"details,omitempty" doc:"further lines of the entry, such as each answer on an assembly's paper ballot"`
}

func (s *Service) readRecorded(db *gorm.DB, a *model.Act) (Recorded, error) {
	switch a.Kind {
	case model.ActBallot:
		return readPaper(db, a)
	case model.ActAnswer:
		says, err := s.Surveys.ReadEnteredConsent(db, a)
		return Recorded{What: "您家问卷上的改造意愿", Says: says}, err
	case model.ActCandidacy:
		return readCandidate(db, a)
	case model.ActPledge:
		return readPledge(db, a)
	case model.ActTopUp:
		return Recorded{What: "您家答应补交", Says: "一共出" + a.Amount.Words()}, nil
	case model.ActCompensation:
		return readCompensation(db, a)
	default:
		return readSignature(db, a)
	}
}

func readPledge(db *gorm.DB, a *model.Act) (Recorded, error) {
	r := Recorded{What: "您家答应出的钱或力", Says: a.Amount.Words()}
	if a.Amount > 0 {
		return r, nil
	}
	var p model.Pledge
	if err := db.Raw("SELECT offer, note FROM pledges WHERE id = ?", a.ID).Scan(&p).Error; err != nil {
		return r, fmt.Errorf("read offer %s: %w", a.ID, err)
	}
	r.Says = p.Offer.DescribeInKind()
	if p.Note != "" {
		r.Details = []string{p.Note}
	}
	return r, nil
}

func readSignature(db *gorm.DB, a *model.Act) (Recorded, error) {
	var accepts bool
	if err := db.Raw("SELECT accept FROM lift_signatures WHERE id = ?", a.ID).Row().Scan(&accepts); err != nil {
		return Recorded{}, fmt.Errorf("read signature %s: %w", a.ID, err)
	}
	r := Recorded{What: "您家签的电梯协议", Says: "同意"}
	if a.Kind == model.ActConsent {
		r.What = "电梯占用您家地方的签字"
	}
	if !accepts {
		r.Says = "不同意"
	} else if a.Amount > 0 {
		r.Says = "出" + a.Amount.Words()
	}
	return r, nil
}

func readCompensation(db *gorm.DB, a *model.Act) (Recorded, error) {
	const query = "SELECT * FROM lift_compensations WHERE id = ?"
	row, err := store.One[model.LiftCompensation](db, "the answer on compensation "+a.ID, query, a.ID)
	if err != nil {
		return Recorded{}, err
	}
	return Recorded{What: "您家签的电梯补偿协议", Says: lifts.DescribeAnswer(row)}, nil
}

func readCandidate(db *gorm.DB, a *model.Act) (Recorded, error) {
	m, err := motion.Read(db, a.MotionID)
	if err != nil {
		return Recorded{}, err
	}
	return Recorded{What: "您家有人当候选人", Says: nameOptions(m.FindMotion(a.QuestionID), []string{a.ID})}, nil
}

func readPaper(db *gorm.DB, a *model.Act) (Recorded, error) {
	const query = `SELECT b.channel, b.choice, b.marks, m.kind = 'willingness' AS in_poll
FROM ballots b JOIN motions m ON m.id = b.motion_id WHERE b.motion_id = ? AND b.voter_id = ? AND b.id = ?`
	r := Recorded{What: "您家的纸质票"}
	var b struct {
		model.Ballot
		InPoll bool
	}
	if err := db.Raw(query, a.MotionID, a.VoterID, a.ID).Scan(&b).Error; err != nil {
		return r, fmt.Errorf("read ballot %s: %w", a.ID, err)
	}
	if b.InPoll {
		r.What = "您家的征询表"
	}
	if b.Channel == vote.Proxy {
		r.What = "别人替您家交的票"
	}
	if a.IsAccepted {
		r.What = "您家用手机交的回答"
	}
	r.Says = choiceWords[b.Choice]
	if len(b.Marks) == 0 || b.Choice == vote.Invalid {
		return r, nil
	}
	m, err := motion.Read(db, a.MotionID)
	if err != nil {
		return r, err
	}
	m = m.Masked()
	if !m.IsAssembly() {
		r.Says = sayMark(m, &b.Ballot)
		return r, nil
	}
	r.Says = fmt.Sprintf("共%d题", len(m.Questions))
	for _, q := range m.Motions() {
		r.Details = append(r.Details, q.Title+"："+sayMark(q, &b.Ballot))
	}
	return r, nil
}

var choiceWords = map[vote.Choice]string{vote.Agree: "同意", vote.Oppose: "不同意", vote.Abstain: "弃权", vote.Invalid: "废票"}

func sayMark(q *model.Motion, b *model.Ballot) string {
	switch mark := vote.MarkOn(q.ID, b.Choice, b.Marks); {
	case q.HasOptions() && mark.Choice == vote.Agree:
		return nameOptions(q, mark.Options)
	case q.HasOptions() && mark.Choice == vote.Oppose:
		return "都不同意"
	default:
		return choiceWords[mark.Choice]
	}
}

func nameOptions(q *model.Motion, codes []string) string {
	var labels []string
	for _, o := range q.Contest.Options {
		if slices.Contains(codes, o.Code) {
			labels = append(labels, o.Label)
		}
	}
	return strings.Join(labels, "、")
}
