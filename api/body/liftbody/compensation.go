package liftbody

import (
	"gongdi/model/quantity"
	"gongdi/service/lifts"
)

// CompensationBody is a home's compensation with its answer. Only staff and the home's owners get it.
type CompensationBody struct {
	Amount     quantity.Fen             `json:"amount_fen" example:"1000000" doc:"the sum that the plan offers the home"`
	Answer     lifts.CompensationAnswer `json:"answer" enum:"@compensation_answer" example:"accepted" doc:"the home's answer on this sum and site"`
	AnsweredOn quantity.Date            `json:"answered_on,omitempty" format:"date" example:"2027-02-09" doc:"the date of the answer"`
	IsOnPaper  bool                     `json:"on_paper,omitempty" example:"true" doc:"true if the answer is the home's 补偿协议, which a clerk entered"`
	IsDenied   bool                     `json:"denied,omitempty" example:"true" doc:"true if an owner denies the home's latest paper; answer then leaves it out"`
	Paid       quantity.Fen             `json:"paid_fen" example:"0" doc:"the expenses that pay this compensation, including unchecked ones"`
	IsClosed   bool                     `json:"closed,omitempty" example:"true" doc:"true if the sum is paid out or the lift is settled, so that the answer is final"`
}

// Compensation converts a home's compensation to its response body.
func Compensation(c *lifts.Compensation) CompensationBody {
	return CompensationBody{Amount: c.Amount, Answer: c.Answer, AnsweredOn: c.AnsweredOn, IsOnPaper: c.IsOnPaper,
		IsDenied: c.IsDenied, Paid: c.Paid, IsClosed: !c.IsOpen()}
}
